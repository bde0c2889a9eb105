import { expect, test } from "vitest";
import { trendOf } from "../../../src/report/capacity/trend.ts";
import { LOAD } from "../../../src/result/capacity/axis.ts";
import type { CapacityBudget } from "../../../src/result/capacity/capacity-result.ts";

const LATENCY = { unit: "ms", max: 3000, min: null } as CapacityBudget;
const AVAILABILITY = { unit: "share", max: null, min: 0.5 } as CapacityBudget;
const THROUGHPUT = { ...AVAILABILITY, unit: "count", min: 100 } as CapacityBudget;

const pointsOf = (values: number[], seeds: number[] = []) =>
  values.map((y, i) => ({ y, seeds: seeds[i] ?? 1 }));

test("The line of a latency never falls with more traffic, and stays near the points with most seeds.", () => {
  expect(trendOf(LOAD, LATENCY, pointsOf([2500, 1500, 2800, 9000], [9]))).toEqual([2400, 2400, 2800, 9000]);
});

test("The line of an availability never rises with more traffic.", () => {
  expect(trendOf(LOAD, AVAILABILITY, pointsOf([0.5, 1, 0.25], [1, 3]))).toEqual([0.875, 0.875, 0.25]);
});

test.each([
  ["a miss below a load that is met", LATENCY, [1000, 4000, 1200, 9000], [1, 1, 5]],
  ["a met load above a miss", LATENCY, [1000, 9000, 1200, 9000], []],
  ["an availability", AVAILABILITY, [1, 0.25, 1, 0], []],
])("The line is beyond the budget exactly where the points are: %s", (_, budget, values, seeds) => {
  expect(trendOf(LOAD, budget, pointsOf(values, seeds))).toEqual(values);
});

test.each([
  ["a throughput over the load", LOAD, THROUGHPUT, [100, 200, 50]],
  ["a latency over the threads", "services.web.threads", LATENCY, [9000, 200, 5000]],
])("A metric that may turn keeps its measured values: %s", (_, axis, budget, values) => {
  expect(trendOf(axis, budget, pointsOf(values))).toEqual(values);
});
