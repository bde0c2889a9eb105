import { perform } from "../../src/analysis/execute/perform.ts";
import type { Task, TaskOutcome } from "../../src/analysis/execute/task.ts";
import type { Backend } from "../../src/cli/backend.ts";
import { remember } from "../../src/scenario/remember.ts";

/**
 * An executor for tests in which many commands ask for the same runs: each is done once. That a run
 * repeats to the byte is tested elsewhere.
 *
 * @param nameOf runs of one name count as the same
 */
export function remembering(
  nameOf: (task: Task) => string = (task) => JSON.stringify(task),
): Pick<Backend, "executor"> {
  const done = remember<Promise<TaskOutcome>>(1000);
  return {
    executor: async () => ({
      execute: async (tasks, { onOutcome } = {}) => {
        const outcomes: TaskOutcome[] = [];
        for (const [i, task] of tasks.entries()) {
          const outcome = await done(nameOf(task), () => perform(task));
          await onOutcome?.(outcome, i);
          outcomes.push(outcome);
        }
        return outcomes;
      },
      close: async () => {},
    }),
  };
}
