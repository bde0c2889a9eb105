import { expect, test } from "vitest";
import { doubtsAboutOwnRun } from "../../../src/analysis/search/doubts.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { trialsOf } from "../ask/planted.ts";
import { steady, system } from "../ask/small-system.ts";

const WITHOUT_DATABASE = system(`traffic: {page: ${steady(5)}}
requests: {page: {does: [logic: 1ms]}}
faults: [{kind: slowReplicas, sets: all, factor: 10, at: 10s, for: 10s}]
budgets: [{id: pages, figure: availability, min: 90%}]`);

test("Good news comes with a warning if a fault acts on nothing.", async () => {
  const trials = trialsOf((overrides) => scenarioOf(WITHOUT_DATABASE, overrides), "1");
  expect(await doubtsAboutOwnRun(trials, [])).toMatchObject([
    { caveat: expect.stringContaining("faults.0") },
  ]);
  expect(await doubtsAboutOwnRun(trials.on(["faults.0.off=true"]), [])).toEqual([]);
});
