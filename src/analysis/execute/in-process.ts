import { type ExecuteOptions, type Executor, ProgressTally } from "./executor.ts";
import { perform } from "./perform.ts";
import type { Task, TaskOutcome } from "./task.ts";

/**
 * Executes tasks one after another in this process, even those of several lists, so that memory holds only one simulation.
 */
export function inProcess(): Executor {
  let before: Promise<unknown> = Promise.resolve();
  return {
    execute: async (tasks, options = {}) => {
      if (options.yieldsTo) await Promise.allSettled([options.yieldsTo]);
      const outcomes = before.then(() => executeInSequence(tasks, options));
      before = outcomes.catch(() => undefined);
      return outcomes;
    },
    close: async () => {},
  };
}

async function executeInSequence(
  tasks: readonly Task[],
  { onProgress, onOutcome, forget, signal }: ExecuteOptions,
): Promise<TaskOutcome[]> {
  const tally = new ProgressTally(tasks.length, onProgress);
  const outcomes: TaskOutcome[] = [];
  const keep = (outcome: TaskOutcome): void => {
    if (forget !== true) outcomes.push(outcome);
  };
  for (const [i, task] of tasks.entries()) {
    if (signal?.aborted) {
      keep({ kind: "skipped" });
      continue;
    }
    tally.moved(i, { share: 0, events: 0 });
    const outcome = await perform(task, {
      onProgress: (progress) => tally.moved(i, progress),
      shouldStop: () => signal?.aborted === true,
    });
    await onOutcome?.(outcome, i);
    keep(outcome);
    tally.ended(i);
  }
  return outcomes;
}
