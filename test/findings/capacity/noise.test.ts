import { expect, test } from "vitest";
import { noiseOf, trendsIn } from "../../../src/findings/capacity/noise.ts";
import type { CapacityBudget } from "../../../src/result/capacity/capacity-result.ts";

const BUDGET = { id: "fast", unit: "ms", max: 3000, min: null } as CapacityBudget;

test("A quantile that leaps between two steps gets a line only where it leaves them.", () => {
  const [today, bought] = [
    [2505, 1386, 2510, 2527, 2774, 13_335],
    [2560, 1356, 2545, 16_347],
  ];
  const noise = noiseOf(BUDGET, [], [today, bought]);
  expect([trendsIn(today, noise), trendsIn(bought, noise)]).toEqual([[[4, 5]], [[2, 3]]]);
});

test("A steady rise is joined in steps that are larger than the differences between seeds.", () => {
  const values = [500, 600, 700, 800, 900, 2000];
  expect(trendsIn(values, noiseOf(BUDGET, [[620, 770, 700]], [values]))).toEqual([
    [0, 2],
    [2, 4],
    [4, 5],
  ]);
});

test("A seed that collapses beyond the budget is no measure of noise.", () => {
  expect(noiseOf(BUDGET, [[200, 210, 15_000]], [[200, 15_000, 220]])).toBe(10);
});

test("No line shows a latency that falls with more traffic.", () => {
  expect(trendsIn([500, 4400, 3500, 15_000], 100, 1)).toEqual([
    [0, 1],
    [2, 3],
  ]);
});
