import { expect, test } from "vitest";
import { type Executor, Tally } from "../../../src/analysis/execute/executor.ts";
import type { Task } from "../../../src/analysis/execute/task.ts";
import { ProgressLine } from "../../../src/cli/terminal/progress-line.ts";
import { RunsProgress } from "../../../src/cli/terminal/runs-progress.ts";
import { fakeTerminal } from "../fake-terminal.ts";

/** A search on one worker, whose runs take a minute each. `run` returns the line that is shown in the middle of its last run. */
function search() {
  const terminal = fakeTerminal();
  const oneWorker: Executor = {
    execute: async (tasks, options) => {
      const tally = new Tally(tasks.length, options?.onProgress);
      for (const i of tasks.keys()) {
        terminal.nowMs += 30_000;
        tally.moved(i, { share: 0.5, events: 0 });
        terminal.nowMs += 30_000;
        tally.ended(i);
      }
      return [];
    },
    close: async () => undefined,
  };
  const progress = new RunsProgress(new ProgressLine(terminal), true);
  const executor = progress.watching(oneWorker);
  const run = async (runs: number) => {
    await executor.execute(Array.from({ length: runs }, () => ({}) as Task));
    return terminal.printed.stderr.split("\n").at(-3);
  };
  return { progress, run, terminal };
}

test("Only runs that have a worker count as running.", async () => {
  const { run, terminal } = search();
  await run(20);
  expect(new Set(terminal.printed.stderr.match(/\d+ running/g))).toEqual(new Set(["1 running"]));
});

test("The time left is that of the runs so far, for the runs that the search expects.", async () => {
  const { progress, run } = search();
  progress.expect(40);
  expect(await run(10)).toMatch(/^9 of about 40 runs.* about 3[01] min left/);
  progress.expect(12);
  expect(await run(2)).toMatch(/^11 of about 22 runs.* about 1[01] min left/);
});

test("A search that needs more runs than it expected still shows a time left.", async () => {
  const { progress, run } = search();
  progress.expect(10);
  await run(40);
  expect(await run(1)).toMatch(/^40 of about 50 runs.* about (9|10) min left/);
});
