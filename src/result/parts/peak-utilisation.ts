/**
 * Finds a component's peak utilisation, by a multiscale scan. With few requests, single time windows are busy by chance. So all moving averages
 * over 1, 2, 4, 8 ... windows are compared by their lower confidence bounds: a short span wins only if it is busier than noise explains.
 */
import { mean, pairs } from "d3-array";
import type { Result } from "../result.ts";
import {
  isSaturated,
  meanUtilisation,
  type Peak,
  prefixSums,
  type Span,
  spansWithData,
  sumBetween,
} from "./load-windows.ts";
import type { PartLoad } from "./part-loads.ts";

/** The utilisation in each window; null without data. */
type Utilisations = readonly (number | null)[];

/** Saturation in this many consecutive windows is not chance. */
const SATURATED_WINDOWS = 3;
/** The median distance between two values of a normal distribution, in standard deviations. */
const MEDIAN_DISTANCE = 0.954;

/** The peak within any of the `searched` spans; undefined if there are none. */
export function peakUtilisation(result: Result, load: PartLoad, searched: readonly Span[]): Peak | undefined {
  const utilisations = load.full;
  const busiest = busiestSpan(utilisations, searched);
  if (busiest === undefined) return undefined;
  // A long span may hide saturation, because it includes the windows in which the load was still rising.
  const showsSaturation = isSaturated(mean(utilisations.slice(...busiest)));
  const span = showsSaturation ? busiest : (firstSaturatedSpan(utilisations, searched) ?? busiest);
  return { span, utilisation: meanUtilisation(result, load, span) };
}

function busiestSpan(utilisations: Utilisations, searched: readonly Span[]): Span | undefined {
  const noise = noiseOf(utilisations, searched);
  let best: { span: Span; lowerBound: number } | undefined;
  for (const [from, to] of searched) {
    const windows = to - from;
    const sums = prefixSums(windows, (offset) => utilisations[from + offset] ?? 0);
    for (let length = 1; length <= windows; length *= 2)
      for (let offset = 0; offset + length <= windows; offset++) {
        const lowerBound = sumBetween(sums, offset, offset + length) / length - noise / Math.sqrt(length);
        if (best === undefined || lowerBound > best.lowerBound)
          best = { span: [from + offset, from + offset + length], lowerBound };
      }
  }
  return best?.span;
}

function firstSaturatedSpan(utilisations: Utilisations, searched: readonly Span[]): Span | undefined {
  const saturatedSpansIn = ([from, to]: Span) =>
    spansWithData(
      utilisations,
      (window) => from <= window && window < to && isSaturated(utilisations[window]),
    );
  return searched.flatMap(saturatedSpansIn).find(([from, to]) => to - from >= SATURATED_WINDOWS);
}

/** How far chance lifts the busiest window above the mean, estimated from the distances between neighbouring values. */
function noiseOf(utilisations: Utilisations, searched: readonly Span[]): number {
  const distances = searched
    .flatMap((span) => pairs(utilisations.slice(...span), (a, b) => Math.abs((b ?? 0) - (a ?? 0))))
    .sort((a, b) => a - b);
  const median = distances[Math.floor(distances.length / 2)] ?? 0;
  const standardDeviation = median / MEDIAN_DISTANCE;
  // The largest of n normal values is about sqrt(2 ln n) standard deviations above their mean. One more is a safety margin.
  return standardDeviation * (1 + Math.sqrt(2 * Math.log(distances.length + 1)));
}
