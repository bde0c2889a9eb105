import { expect, test } from "vitest";
import { figuresAtRest } from "../../../src/analysis/fit/at-rest.ts";
import type { Gauge } from "../../../src/analysis/fit/dashboard.ts";
import { stretchOf } from "../../../src/analysis/fit/stretches.ts";

const MINUTE = 60_000;
const LOADS = [5, 5, 40, 40, 50, 90];
const rows = LOADS.map((load, i) => ({
  fromMs: i * MINUTE,
  toMs: (i + 1) * MINUTE,
  load,
  rates: new Map([["page", load]]),
}));
const at = (values: Readonly<Record<number, number>>) =>
  new Map(Object.entries(values).map(([i, value]) => [Number(i) * MINUTE, value]));

/** The p99 at low load of a page whose p50 is given for each minute, as far as its p99 was measured. */
function slowAtRest(p50: readonly number[], p99: Readonly<Record<number, number>>): number | undefined {
  const curve = [[0.5, at({ ...p50 })] as const, [0.99, at(p99)] as const];
  const gauge: Gauge = {
    name: "page p99",
    whose: "page",
    what: "clientP99Ms",
    unit: "ms",
    quantile: 0.99,
    values: at(p99),
    curve,
  };
  return figuresAtRest(stretchOf(rows.slice(0, 2)), rows.slice(0, 5))(gauge);
}

test("A figure is taken from the quiet period, or else from the quietest minutes that have it.", () => {
  const even = [20, 20, 20, 20, 20, 20];
  expect(slowAtRest(even, { 0: 60, 1: 60, 2: 90, 3: 90 })).toBeCloseTo(60, 0);
  expect(slowAtRest(even, { 2: 90, 3: 90, 5: 500 })).toBeCloseTo(90, 0);
});

test("Latencies at low load are not taken from minutes in which all requests were slow, or from the peak.", () => {
  expect(slowAtRest([20, 20, 60, 20, 20, 20], { 2: 900, 3: 90, 5: 500 })).toBeCloseTo(90, 0);
  expect(slowAtRest([20, 20, 20, 20, 20, 20], { 5: 500 })).toBeUndefined();
});
