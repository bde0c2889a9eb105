import type { Figure } from "../../result/figures/figure.ts";
import { decisive, judgeable } from "../../result/figures/worst.ts";
import { tQuantile } from "../../stats/student.ts";
import type { Bounds } from "./bounds.ts";
import { alignedRunsOf, type MergedSlice, mergedSlicesOf } from "./merged-slice.ts";

/** An estimate from all replications, and the bounds of the true value. */
export interface Estimate {
  value: number;
  /** The true value is below `low` with a probability of at most alpha, and above `high` with a probability of at most alpha. */
  low: number;
  high: number;
  /** Simulated samples in the slice that the value comes from. */
  samples: number;
  /** Slices with too few samples are not judged. */
  slicesJudged: number;
  slices: number;
  /** The part and slice that the value comes from. */
  part: string;
  slice: number;
}

export interface EstimateOptions {
  /** Number of limits that are judged together. */
  readonly limits?: number;
  /** Gives the bounds that this number of runs would have, with the same value and scatter. They prove nothing. */
  readonly forecastSeeds?: number;
}

/**
 * Merges the replications of a figure and bounds it.
 *
 * A budget may cover many parts (components or regions) and slices of time, and allow b bad slices. The figure is then the value of the worst part in the (b + 1)-th
 * worst slice. Many parts and slices make a wrong verdict more likely, so alpha is divided:
 * - A verdict is a wrong fail if any part in any slice looks too bad by chance, for any limit of the check. So this bound gets
 *   alpha / (parts x slices x limits).
 * - A verdict is a wrong pass if one of b + 1 truly bad slices looks good. So this bound gets alpha / (b + 1). Other limits cost
 *   nothing here, because a check passes only if each of its missed limits passes.
 *
 * @param alpha the probability with which each bound may be wrong
 * @returns undefined if no slice has enough samples
 */
export function estimateOf(
  figures: readonly Figure[],
  alpha: number,
  { limits = 1, forecastSeeds = figures.length }: EstimateOptions = {},
): Estimate | undefined {
  const [figure] = figures;
  if (figure === undefined) return undefined;
  const mergedSlices = mergedSlicesOf(figures);
  const judged = judgeable(mergedSlices, figure);
  const deciding = decisive(judged, figure);
  if (deciding === undefined) return undefined;

  // A fail needs even the optimistic bound beyond the limit. A pass needs even the pessimistic bound within it.
  const isMoreBetter = figure.better === "more";
  const decidingBound = (end: keyof Bounds, boundAlpha: number) => {
    const bounds = boundsOf(judged, boundAlpha, figures.length, forecastSeeds);
    return decisive(judged, figure, (i) => bounds[i]?.[end] ?? Number.NaN)?.value;
  };
  const optimistic = decidingBound(isMoreBetter ? "high" : "low", alpha / (judged.length * limits));
  const pessimistic = decidingBound(isMoreBetter ? "low" : "high", alpha / (figure.badSlices + 1));
  if (optimistic === undefined || pessimistic === undefined) return undefined;

  const { samples, part, slice } = judged[deciding.at] as MergedSlice;
  return {
    value: deciding.value,
    low: isMoreBetter ? pessimistic : optimistic,
    high: isMoreBetter ? optimistic : pessimistic,
    samples,
    slicesJudged: countSlices(judged),
    slices: countSlices(mergedSlices),
    part,
    slice,
  };
}

/** A slice counts once, however many parts it has. */
const countSlices = (mergedSlices: readonly MergedSlice[]): number =>
  new Set(mergedSlices.map(({ slice }) => slice)).size;

function boundsOf(
  mergedSlices: readonly MergedSlice[],
  alpha: number,
  replications: number,
  forecastSeeds: number,
): Bounds[] {
  // With one replication the scatter is unknown.
  if (replications < 2)
    return mergedSlices.map(() => ({ low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY }));
  // The interval of a forecast narrows with the square root of the seeds. With 1e9 degrees of freedom, t is the normal distribution.
  const shrink = Math.sqrt(replications / forecastSeeds);
  const reach = {
    t: shrink * tQuantile(1 - alpha, forecastSeeds - 1),
    z: shrink * tQuantile(1 - alpha, 1e9),
  };
  return mergedSlices.map((merged) => merged.bounds(reach));
}

/** A figure of several replications, with the values that a comparison of two such figures needs. */
export interface Jackknifed {
  /** The value over all replications. */
  value: number;
  /** For each replication, the value over all others. */
  without: readonly number[];
  /** The value of each replication; NaN if it has none. */
  each: readonly number[];
  /** Number of simulated samples in all replications. */
  samples: number;
  /** Number of yes-or-no trials in each replication; 0 if the figure is not a share of counted trials. */
  trials: readonly number[];
}

/**
 * Merges the replications of a figure like a verdict, and also computes the value without each replication. With several parts or
 * slices, it uses the worst part in the worst slice that the budget does not ignore.
 *
 * @returns undefined if there are too few samples
 */
export function jackknifed(figures: readonly Figure[]): Jackknifed | undefined {
  const [figure] = figures;
  if (figure === undefined) return undefined;
  const mergedSlices = judgeable(mergedSlicesOf(figures), figure);
  const worst = decisive(mergedSlices, figure);
  if (worst === undefined) return undefined;
  const valuesWithoutRun = mergedSlices.map((merged) => merged.without());
  const decidingSlice = mergedSlices[worst.at] as MergedSlice;
  const singleRuns = alignedRunsOf(figures).map(({ parts }) =>
    valueOfRun({ ...figure, parts }, decidingSlice),
  );
  return {
    value: worst.value,
    without: figures.map(
      (_, run) =>
        decisive(mergedSlices, figure, (i) => valuesWithoutRun[i]?.[run] ?? Number.NaN)?.value ?? Number.NaN,
    ),
    each: singleRuns.map(({ value }) => value),
    samples: decidingSlice.samples,
    trials: singleRuns.map(({ trials }) => trials),
  };
}

/** The value of one replication in the part and slice that decides. */
function valueOfRun(figure: Figure, { part, slice }: MergedSlice): { value: number; trials: number } {
  const value = mergedSlicesOf([figure]).find(
    (merged) => merged.part === part && merged.slice === slice,
  )?.value;
  const observation = figure.parts.find((observation) => observation.part === part)?.slices[slice];
  const isCounted = observation?.kind === "ratio" && observation.whole === observation.samples;
  return { value: value ?? Number.NaN, trials: isCounted ? observation.whole : 0 };
}
