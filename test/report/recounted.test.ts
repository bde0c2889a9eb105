import { expect, test } from "vitest";
import { viewOf } from "../../src/report/view.ts";
import type { Result } from "../../src/result/result.ts";
import { sampleResult } from "../result/sample-result.ts";

test("the goals of a stored result of an earlier release count who was still waiting at its end", () => {
  const goal = {
    figure: "availability",
    text: "",
    unit: "share",
    value: 1,
    max: null,
    min: 0.99,
    severity: "error",
    isKept: true,
    worst: null,
  } as const;
  const result: Result = sampleResult({
    engine: { name: "hongbao", version: "0.6.4" },
    goals: [
      { ...goal, id: "all" },
      { ...goal, id: "in-time" },
    ],
  });
  result.scenario.resolved = {
    budgets: [
      { id: "all", figure: "availability", steps: "core" },
      { id: "in-time", figure: "availability", steps: "core", slices: { each: 1000 } },
    ],
  };
  Object.assign(result.totals.shake, { answered: { full: 400, degraded: 0 }, inFlight: 600 });
  const goals = (stored: Result) => viewOf(stored).result.goals?.map(({ value, isKept }) => [value, isKept]);
  expect(goals(result)).toEqual([
    [0.4, false],
    [1, true],
  ]);
  expect(goals({ ...result, engine: { name: "hongbao", version: "0.7.0" } })).toEqual([
    [1, true],
    [1, true],
  ]);
});
