import type { Replication } from "../../result/figures/figure.ts";
import type { ExecuteOptions, Executor } from "./executor.ts";
import type { Task } from "./task.ts";

/** Evaluates replications. `wanted` is their total number for the next evaluation; undefined when no more are needed. */
export interface Evaluator {
  readonly wanted: number | undefined;
  see(replications: readonly Replication[]): void;
}

export interface ReplicationOutcome {
  replications: Replication[];
  /** Whether the user interrupted the runs. */
  interrupted: boolean;
  /** The error of a failed run, with its seed; null if none failed. No run follows a failed one. */
  error: string | null;
  /** Whether the scenario caused the error; undefined for a bug. */
  blame?: "scenario" | undefined;
}

/** Runs replications of a scenario until the evaluator needs no more. */
export async function replicate(
  task: Omit<Task, "seed">,
  seedsOf: (replications: number) => readonly string[],
  evaluator: Evaluator,
  executor: Executor,
  options: ExecuteOptions = {},
): Promise<ReplicationOutcome> {
  const replications: Replication[] = [];
  for (;;) {
    const { wanted } = evaluator;
    if (wanted === undefined) return { replications, interrupted: false, error: null };
    const seeds = seedsOf(wanted).slice(replications.length);
    const outcomes = await executor.execute(
      seeds.map((seed) => ({ ...task, seed })),
      options,
    );
    for (const [i, outcome] of outcomes.entries()) {
      if (outcome.kind === "failed")
        return {
          replications,
          interrupted: false,
          error: `seed ${seeds[i]}: ${outcome.message}`,
          blame: outcome.blame,
        };
      if (outcome.kind === "done") replications.push(outcome.replication);
    }
    // After an interruption, the last runs are not evaluated, because it would be chance which of them are complete.
    if (options.signal?.aborted) return { replications, interrupted: true, error: null };
    evaluator.see(replications);
  }
}
