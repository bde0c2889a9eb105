import { count, maxIndex, median } from "d3-array";
import { answersMin } from "../result/measured/simulated-figure.ts";
import type { Result, Step } from "../result/result.ts";

/** The quantiles that charts show, the highest first. */
export const QUANTILES = [
  { name: "p99", metric: "P99Ms" },
  { name: "p90", metric: "P90Ms" },
  { name: "p50", metric: "P50Ms" },
] as const;
export type Quantile = (typeof QUANTILES)[number];
const MEDIAN = QUANTILES[2];

export type Side = "client" | "service";

/** Share of the windows that a quantile needs to be drawn alone. */
const DENSE = 0.9;

/** A quantile in each window of `series.latency`; null where it has too few responses. Older results lack the number of responses. */
export function quantileOverTime(
  result: Result,
  step: Step,
  side: Side,
  { metric }: Quantile,
): (number | null)[] {
  const { answered = [], [`${side}${metric}`]: recorded = [] } = result.series.latency[step];
  const least = answersMin(metric) * result.scale.k;
  // A rare request type would have no chart at all.
  const isRare = metric === MEDIAN.metric && (median(answered.filter(Boolean)) ?? 0) < least;
  return recorded.map((value, w) => (isRare || (answered[w] ?? least) >= least ? value : null));
}

/** The quantile for charts that show only one: the highest that nearly all windows have, including the slowest, which often has few responses. */
export function singleQuantile(charts: readonly (readonly [Result, Step])[], side: Side): Quantile {
  const isDense = (quantile: Quantile) =>
    charts.every(([result, step]) => {
      const values = quantileOverTime(result, step, side, quantile);
      const medians = quantileOverTime(result, step, side, MEDIAN);
      return count(values) >= DENSE * count(medians) && values[maxIndex(medians)] !== null;
    });
  return QUANTILES.find(isDense) ?? MEDIAN;
}
