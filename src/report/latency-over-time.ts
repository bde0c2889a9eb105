import { count, least, maxIndex, median } from "d3-array";
import { answersMin } from "../result/measured/simulated-figure.ts";
import type { Quantiles, Result, Step } from "../result/result.ts";
import { type SourcedNumber, sumAt } from "../result/text/message.ts";

/** A quantile, or the mean, that a result has for each window. */
export interface Statistic {
  readonly name: string;
  /** The share of the responses that are faster. The mean counts as a median. */
  readonly share: number;
  /** The end of its name in `series.latency`. */
  readonly metric: string;
  /** Its name in `latencyMs`, if it is recorded for the whole run. */
  readonly total?: keyof Quantiles;
}

/** A statistic of the whole run [ms]. */
export const latencyOfRun = (
  result: Result,
  step: string,
  side: "client" | "service",
  name: keyof Quantiles,
): SourcedNumber => sumAt(result, "latencyMs", step, side, name);

/** The quantiles that rows show, the highest first. */
export const QUANTILES = [
  { name: "p99", share: 0.99, metric: "P99Ms", total: "p99" },
  { name: "p90", share: 0.9, metric: "P90Ms", total: "p90" },
  { name: "p50", share: 0.5, metric: "P50Ms", total: "p50" },
] as const satisfies Statistic[];
export type Quantile = (typeof QUANTILES)[number];
const MEDIAN = QUANTILES[2];

const RECORDED_QUANTILES: readonly Statistic[] = [
  ...QUANTILES,
  { name: "p95", share: 0.95, metric: "P95Ms" },
  { name: "p99.9", share: 0.999, metric: "P999Ms", total: "p999" },
];

export const MEAN: Statistic = { name: "mean", share: MEDIAN.share, metric: "MeanMs", total: "mean" };

/**
 * The recorded statistic that is nearest to that of a budget. Older results have fewer quantiles, and no mean.
 *
 * @param quantile absent for the mean
 */
export function nearestStatistic(result: Result, step: Step, quantile?: number): Statistic {
  const isRecorded = ({ metric }: Statistic) => `client${metric}` in result.series.latency[step];
  if (quantile === undefined) return isRecorded(MEAN) ? MEAN : MEDIAN;
  return least(RECORDED_QUANTILES.filter(isRecorded), ({ share }) => Math.abs(share - quantile)) ?? MEDIAN;
}

export type Side = "client" | "service";

/** Share of the windows that a quantile needs to be drawn alone. */
const DENSE = 0.9;

/** A quantile in each window of `series.latency`; null where it has too few responses. Older results lack the number of responses. */
export function quantileOverTime(
  result: Result,
  step: Step,
  side: Side,
  { metric }: Statistic,
): (number | null)[] {
  const { answered = [], [`${side}${metric}`]: recorded = [] } = result.series.latency[step];
  const responsesMin = answersMin(metric) * result.scale.k;
  // A rare request type would have no chart at all.
  const isRare = metric === MEDIAN.metric && (median(answered.filter(Boolean)) ?? 0) < responsesMin;
  return recorded.map((value, w) => (isRare || (answered[w] ?? responsesMin) >= responsesMin ? value : null));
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
