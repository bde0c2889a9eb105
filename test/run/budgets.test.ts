import { expect, test } from "vitest";
import type { WorldSnapshot } from "../../src/model/world-snapshot.ts";
import type { Figure } from "../../src/result/figures/figure.ts";
import type { Result } from "../../src/result/result.ts";
import { goalsOf } from "../../src/run/budgets.ts";
import type { Budget } from "../../src/scenario/scenario.ts";

/** A figure of one minute that was 5 in one part and 3 in another. */
const figure: Figure = {
  id: "lag",
  text: "lag",
  unit: "ms",
  better: "less",
  take: "mean",
  samplesMin: 1,
  badSlices: 0,
  fromMs: 0,
  toMs: 60_000,
  sliceMs: 60_000,
  parts: [5, 3].map((value, i) => ({
    part: `set-0${i}`,
    slices: [{ kind: "level", value, samples: 1 }],
  })),
};

test.each<[limits: string, Partial<Record<"min" | "max", number>>, isKept: boolean]>([
  ["at most what it is", { max: 5 }, true],
  ["at most less", { max: 4.9 }, false],
  ["at least what it is in the lowest part", { min: 3 }, true],
  ["at least more", { min: 3.1 }, false],
  ["between two limits that the highest part keeps", { min: 1, max: 5 }, true],
  ["between two limits, the upper one of which it exceeds", { min: 1, max: 4 }, false],
  ["between two limits, the lower one of which its lowest part misses", { min: 4, max: 6 }, false],
  ["between two limits, and is below both", { min: 6, max: 7 }, false],
])("A goal with a limit on a figure that should be %s is judged by the worst part.", (_, limits, isKept) => {
  const budget = { figure: "lag", severity: "error", ...limits } as Budget;
  // Neither the world nor its result is looked at for a figure of one minute.
  const [goal] = goalsOf(budget, [figure], {} as WorldSnapshot, {} as Result);
  expect(goal?.isKept).toBe(isKept);
});
