import type { FinishedOutcome } from "../../result/sweep/finished-run.ts";
import type { Executor } from "./executor.ts";
import { finish, type Job, type RunStore } from "./finish.ts";
import { jobOf } from "./job-key.ts";
import type { TaskOutcome } from "./task.ts";

/** Stores runs at least until the question is answered. */
export interface Store extends RunStore {
  read(key: string): Promise<FinishedOutcome | undefined>;
  /** The text of a run's `result.json`, if it was requested. */
  result(key: string): Promise<string | undefined>;
}

/** An executor that reuses stored runs, and stores new ones. */
export const storingExecutor = (executor: Executor, store: Store, version: string): Executor => ({
  close: () => executor.close(),
  async execute(tasks, options) {
    const jobs = tasks.map((task) => jobOf(task, version));
    await finish(jobs, store, executor, options?.signal);
    return Promise.all(jobs.map((job) => storedOutcome(job, store)));
  },
});

async function storedOutcome({ key, task }: Job, store: Store): Promise<TaskOutcome> {
  const outcome = (await store.read(key)) ?? { kind: "skipped" };
  const result = outcome.kind === "done" && task.withResult ? await store.result(key) : undefined;
  return outcome.kind === "done" && result !== undefined ? { ...outcome, result } : outcome;
}
