import type { Executor } from "./executor.ts";
import type { Task, TaskOutcome } from "./task.ts";

/** A run, and the key under which its outcome is stored. */
export interface Job {
  key: string;
  task: Task;
}

/** Where finished runs are stored. */
export interface RunStore {
  /** Whether a successful run is stored. A failed run is repeated, because the machine may have caused the failure. */
  has(job: Job): Promise<boolean>;
  /** Stores a run completely or not at all. @throws if it cannot be stored */
  keep(key: string, outcome: Exclude<TaskOutcome, { kind: "skipped" }>): Promise<void>;
}

/**
 * Executes each job that is not stored yet, and stores its outcome at once, so that a kill loses only running jobs. Interrupted runs are
 * not stored. If the store fails, no further job begins.
 *
 * @returns the number of jobs that were already stored, and of those executed now
 */
export async function finish(
  jobs: readonly Job[],
  store: RunStore,
  executor: Executor,
  signal?: AbortSignal,
): Promise<{ before: number; now: number }> {
  const wanted = [...new Map(jobs.map((job) => [job.key, job])).values()];
  const missing: Job[] = [];
  for (const job of wanted) if (!(await store.has(job))) missing.push(job);
  let now = 0;
  // Runs are stored one after another, so that a full disk makes only one of them fail.
  let kept: Promise<void> = Promise.resolve();
  await executor.execute(
    missing.map(({ task }) => task),
    {
      onOutcome: (outcome, i) => {
        const { key } = missing[i] as Job;
        if (outcome.kind === "skipped") return;
        kept = kept.then(() => store.keep(key, outcome));
        now++;
        return kept;
      },
      forget: true,
      ...(signal === undefined ? {} : { signal }),
    },
  );
  return { before: wanted.length - missing.length, now };
}
