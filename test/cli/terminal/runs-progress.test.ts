import { expect, test } from "vitest";
import { type Executor, ProgressTally } from "../../../src/analysis/execute/executor.ts";
import type { Task } from "../../../src/analysis/execute/task.ts";
import { ProgressLine } from "../../../src/cli/terminal/progress-line.ts";
import { RunsProgress, type RunsStage } from "../../../src/cli/terminal/runs-progress.ts";
import { fakeTerminal } from "../fake-terminal.ts";

/** A command on one worker. `run` executes a list of runs, and returns the lines that are shown in the middle and at the end of each. */
function command(stages: readonly RunsStage[]) {
  const terminal = fakeTerminal();
  let runMs = 0;
  let queue: Promise<unknown> = Promise.resolve();
  const oneWorker: Executor = {
    execute: async (tasks, options) => {
      const tally = new ProgressTally(tasks.length, options?.onProgress);
      queue = queue.then(() => {
        for (const i of tasks.keys()) {
          terminal.nowMs += runMs / 2;
          tally.moved(i, { share: 0.5, events: 0 });
          terminal.nowMs += runMs / 2;
          tally.ended(i);
        }
      });
      await queue;
      return [];
    },
    close: async () => undefined,
  };
  const progress = new RunsProgress(new ProgressLine(terminal), () => terminal.now());
  progress.begin(stages);
  const executor = progress.watching(oneWorker);
  const run = async (runs: number, minutesEach = 2) => {
    runMs = minutesEach * 60_000;
    const before = terminal.printed.stderr.length;
    await executor.execute(Array.from({ length: runs }, () => ({}) as Task));
    return terminal.printed.stderr.slice(before).trimEnd().split("\n");
  };
  return { progress, run };
}

const minutesIn = (lines: readonly string[]) =>
  lines.flatMap((line) => line.match(/\d+(?= min left)/g) ?? []).map(Number);

const SEEDS = { name: "seeds", isForeseen: true };

test("Only runs that have a worker count as running.", async () => {
  const lines = await command([]).run(20);
  expect(new Set(lines.join().match(/\d+ running/g))).toEqual(new Set(["1 running"]));
});

test("The time left of a foreseen stage falls, and stands between its name and the stages that follow.", async () => {
  const lines = await command([SEEDS, { name: "gate" }, { name: "changes" }]).run(3);
  expect(minutesIn(lines)).toEqual([5, 4, 3, 2, 1]);
  expect(lines[1]).toMatch(/^seeds: 1 of 3 runs, about 4 min left; then gate, changes/);
});

test("A stage that cannot be foreseen shows the runs so far, and no time.", async () => {
  const { run } = command([{ name: "search" }]);
  const lines = [...(await run(3)), ...(await run(4))];
  expect(lines.at(-1)).toMatch(/^search: 7 runs so far/);
  expect(lines.join()).not.toMatch(/left| of |%/);
});

test("Lists that are requested together are one stage.", async () => {
  const { run } = command([SEEDS]);
  const [, lines] = await Promise.all([run(1), run(2)]);
  expect(minutesIn(lines)).toEqual([5, 4, 3, 2, 1]);
});

test.each([
  ["the next stage", [SEEDS, { name: "more" }], /^more: 9 runs so far/],
  ["no stage", [SEEDS], /^9 runs so far/],
])("Runs after a foreseen stage belong to %s, and do not raise its total.", async (_, stages, last) => {
  const { run } = command(stages);
  await run(5);
  const lines = await run(4);
  expect(lines.at(-1)).toMatch(last);
  expect(minutesIn(lines)).toEqual([]);
});

test("The time left of a stage does not depend on the speed of earlier stages.", async () => {
  const { progress, run } = command([SEEDS]);
  await run(50, 1);
  progress.begin([{ name: "finer", isForeseen: true }]);
  expect(minutesIn(await run(2, 10))).toEqual([15, 10, 5]);
});

test.each([
  ["a new stage", 0],
  ["a stage whose first items were stored", 50],
])("The time left of %s follows from the items that its runs have finished.", async (_, stored) => {
  const { progress, run } = command([{ name: "matrix" }, { name: "changes" }]);
  const lines: string[] = [];
  for (let done = stored; done < stored + 6; done++) {
    progress.countItems(done, stored + 6, "failures");
    lines.push(...(await run(1)), ...(await run(1)));
  }
  // The first three items give no time, and it does not rise while an item is worked on.
  expect(minutesIn(lines)).toEqual([12, 8, 4].flatMap((minutes) => Array(4).fill(minutes)));
  expect(lines.at(-1)).toMatch(/^matrix: \d*5 of \d*6 failures, about 4 min left; then changes/);
});
