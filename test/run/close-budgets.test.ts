import { expect, test } from "vitest";
import type { WorldSnapshot } from "../../src/model/world-snapshot.ts";
import type { Figure, Observation } from "../../src/result/figures/figure.ts";
import type { Result } from "../../src/result/result.ts";
import { goalsOf } from "../../src/run/budgets.ts";
import type { Budget } from "../../src/scenario/scenario.ts";

const figureOf = (seen: Observation, rest: Partial<Figure>): Figure => ({
  id: "goal",
  text: "goal",
  unit: "share",
  better: "more",
  take: "mean",
  samplesMin: 1,
  badSlices: 0,
  fromMs: 0,
  toMs: 60_000,
  sliceMs: 60_000,
  parts: [{ part: "", slices: [seen] }],
  ...rest,
});

const judged = (figure: Figure, limits: Partial<Record<"min" | "max", number>>) =>
  goalsOf(
    { figure: "availability", severity: "error", ...limits } as Budget,
    [figure],
    {} as WorldSnapshot,
    {} as Result,
  )[0];

test("a budget on a share of requests has a verdict only if another seed would probably give the same", () => {
  const answered = (lost: number) =>
    judged(figureOf({ kind: "ratio", part: 100_000 - lost, whole: 100_000, samples: 100_000 }, {}), {
      min: 0.99,
    });
  expect([0, 800, 950, 1050, 1200].map((lost) => answered(lost)?.isKept)).toEqual([
    true,
    true,
    null,
    null,
    false,
  ]);
  expect(answered(950)?.isTooClose).toBe(true);
});

test("a budget on a quantile has a verdict if the number of slow requests, not the quantile, is far from its limit", () => {
  // A time of 2^x ms for bin x: 1000 of 100,000 are slow by far, so one more or less moves the 99th of 100 from 8 ms to 1 s.
  const slowest = (slow: number) =>
    judged(
      figureOf(
        { kind: "times", binsAnOctave: 1, bins: [13, 100_000 - slow, 20, slow], samples: 100_000 },
        { unit: "ms", better: "less", take: 0.99 },
      ),
      { max: 100 },
    );
  expect([500, 990, 1010, 2000].map((slow) => slowest(slow)?.isKept)).toEqual([true, null, null, false]);
});
