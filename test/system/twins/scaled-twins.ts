import { mean, range } from "d3-array";
import { expect } from "vitest";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { coarsestScale, sampledServices } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { load } from "../../scenario/small.ts";

const SEEDS = 3;

/** The runs of a system at 1/1, and at a scale at which it is valid and samples a service. */
export interface Twins {
  readonly real: readonly Result[];
  readonly scaled: readonly Result[];
}

/** @param seeds on both sides, for a metric that varies much between runs */
export async function twinsAt(
  k: number,
  text: string,
  overrides: readonly string[] = [],
  seeds?: number,
): Promise<Twins> {
  const scenario = load(text, overrides);
  expect(coarsestScale(scenario)).toBeGreaterThanOrEqual(k);
  expect(sampledServices(scenario, k)).not.toEqual([]);
  const runsAt = (scale: number, count: number) =>
    Promise.all(range(count).map((seed) => run(scenario, { k: scale, seed: String(seed + 1) })));
  return { real: await runsAt(1, seeds ?? 1), scaled: await runsAt(k, seeds ?? SEEDS) };
}

export type Metric = (result: Result) => number | null | undefined;

/** Of the requests `page`. */
export const errors: Metric = ({ totals: { page } }) => page && 1 - page.answered.full / page.offered;
export const meanMs: Metric = ({ latencyMs }) => latencyMs.page?.service.mean;
export const medianMs: Metric = ({ latencyMs }) => latencyMs.page?.service.p50;
export const p99Ms: Metric = ({ latencyMs }) => latencyMs.page?.service.p99;

export const meanOf = (runs: readonly Result[], metric: Metric): number => mean(runs, metric) ?? Number.NaN;

/** @param slack an amount by which the metrics may always differ */
export function expectAlike({ real, scaled }: Twins, metric: Metric, factor: number, slack = 0): void {
  const expected = meanOf(real, metric);
  expect(meanOf(scaled, metric)).toBeGreaterThanOrEqual(expected / factor - slack);
  expect(meanOf(scaled, metric)).toBeLessThanOrEqual(expected * factor + slack);
}
