import { expect, test } from "vitest";
import type { Executor } from "../../../src/analysis/execute/executor.ts";
import type { Task } from "../../../src/analysis/execute/task.ts";
import { withEstimate } from "../../../src/cli/sweep/with-estimate.ts";
import { fakeTerminal } from "../fake-terminal.ts";

/** The messages of a search with these steps, each of whose runs takes `eachMs` of CPU time. */
async function messagesOf(steps: readonly number[], eachMs: number, atATime: number): Promise<string> {
  const terminal = fakeTerminal();
  let workedMs = 0;
  const executor: Executor = {
    execute: async (tasks) => {
      workedMs += tasks.length * eachMs;
      return [];
    },
    close: async () => undefined,
  };
  const watched = withEstimate(
    { executor, endProgress: () => undefined },
    { search: "limit", atATime, workedMs: () => workedMs },
    terminal,
  );
  for (const runs of steps) await watched.execute(Array.from({ length: runs }, () => ({}) as Task));
  return terminal.printed.stderr;
}

test("A search prints once how long it will take, estimated from its first runs.", async () => {
  // The steps of the ticket sale: 42 runs, of which 33 come after its ends are known.
  const steps = [2, 4, 2, 1, 1, 1, 1, 8, 10, 10, 1, 1];
  expect(await messagesOf(steps, 1500, 2)).toBe("About 30 s left on 2 idle cores\n");
  expect(await messagesOf(steps, 60_000, 1)).toBe("About 26 min left on 1 idle core\n");
});

test("A search prints no estimate if it takes only some seconds, or if its range may contain no limit.", async () => {
  expect(await messagesOf([2, 1, 1, 1, 8, 10], 100, 2)).toBe("");
  expect(await messagesOf([2, 8], 60_000, 2)).toBe("");
});
