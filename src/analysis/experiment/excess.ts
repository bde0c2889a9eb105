import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import type { Figure, Replication } from "../../result/figures/figure.ts";
import { forLimit } from "../../result/figures/latency-errors.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import { decisive, judgeable } from "../../result/figures/worst.ts";
import type { Verdict } from "../check/check-report.ts";
import { budgetFigures } from "../check/figures-of-runs.ts";
import { isJudged, type Limit } from "../check/limit.ts";
import { type MergedSlice, mergedSlicesOf } from "../check/merged-slice.ts";

/** Distance of a figure from its limit: at most 0 if the limit holds. */
export interface Excess {
  /** In the unit of the figure. */
  plain: number;
  /** Logarithm of figure / limit; for shares, of the distance from 0 or 1. May be infinite. */
  log: number;
}

/** No data, or an incomplete run: never passes. */
const UNKNOWN: Excess = { plain: Number.POSITIVE_INFINITY, log: Number.POSITIVE_INFINITY };
/** Far beyond the limit: overloaded, or so many losses that the run ended early. */
const OVERLOADED: Excess = { ...UNKNOWN };
/** Whether there is a figure, or no such part. */
export const isExcessKnown = (excess: Excess): boolean => excess !== UNKNOWN;
/** The part exists only at other values, so the budget cannot fail. */
const ABSENT: Excess = { plain: Number.NEGATIVE_INFINITY, log: Number.NEGATIVE_INFINITY };

/** A budget, or one of its parts if each is judged separately. */
export interface Judged {
  id: string;
  limit: Limit;
}

/** All budgets and parts that are judged, in order. */
export function judgedBudgetsOf(limits: readonly Limit[], replication: Replication): Judged[] {
  return limits
    .filter(isJudged)
    .flatMap((limit) =>
      replication.budgets
        .filter(({ id }) => budgetIdOf({ id }) === limit.id)
        .map(({ id }) => ({ id, limit })),
    );
}

/**
 * Distance of a budget from its limit, over all replications; infinite if unknown.
 *
 * @param without index of a replication to leave out, for the jackknife. Slices are judged by the samples of all replications, because otherwise
 *   leaving one out could leave too few.
 */
export function excessOf(
  { id, limit }: Judged,
  replications: readonly Replication[],
  without?: number,
): Excess {
  const figures = budgetFigures(replications, id);
  // An overloaded run may be cut short because its queue takes too long to drain.
  if (unsettledIn(figures) !== undefined) return OVERLOADED;
  if (replications.some(({ lost }) => lost === limit.id)) return OVERLOADED;
  if (replications.length === 0 || replications.some(({ complete }) => !complete)) return UNKNOWN;
  const [figure] = figures;
  if (figure === undefined) return ABSENT;
  const estimateIn = (merged: MergedSlice) =>
    (without === undefined ? merged.value : merged.without()[without]) ?? Number.NaN;
  const excessAt = (bound: number | undefined, better: Figure["better"]) => {
    if (bound === undefined) return undefined;
    const value = estimateValue(figures, better, estimateIn);
    return value === undefined
      ? UNKNOWN
      : (better === "less" ? beyondMax : beyondMin)(value, bound, figure.unit);
  };
  return worseExcess(excessAt(limit.max, "less"), excessAt(limit.min, "more"));
}

/** Distance from the limit of the interval's end that decides whether a budget passes. */
export function excessOfBounds({ low, high, max, min, unit }: Verdict): Excess {
  const ofMax = max === null ? undefined : high === null ? UNKNOWN : beyondMax(high, max, unit);
  const ofMin = min === null ? undefined : low === null ? UNKNOWN : beyondMin(low, min, unit);
  return worseExcess(ofMax, ofMin);
}

function worseExcess(a: Excess | undefined, b: Excess | undefined): Excess {
  if (a === undefined) return b ?? UNKNOWN;
  return b === undefined || a.plain > b.plain ? a : b;
}

/** The estimate of a check, without its bounds, for a limit in this direction. */
function estimateValue(
  figures: readonly Figure[],
  better: Figure["better"],
  estimateIn: (merged: MergedSlice) => number,
): number | undefined {
  const [figure] = figures;
  if (figure === undefined) return undefined;
  const mergedSlices = judgeable(mergedSlicesOf(figures.map((own) => forLimit(own, better))), figure);
  return decisive(mergedSlices, { ...figure, better }, (i) => estimateIn(mergedSlices[i] as MergedSlice))
    ?.value;
}

function beyondMax(value: number, max: number, unit: Figure["unit"]): Excess {
  // For shares near 1, the distance from 1 counts: 2 % lost is twice 1 %.
  if (unit === "share" && max > 0.5) return { plain: value - max, log: Math.log((1 - max) / (1 - value)) };
  return { plain: value - max, log: Math.log(value / max) };
}

function beyondMin(value: number, min: number, unit: Figure["unit"]): Excess {
  if (unit === "share" && min > 0.5) return { plain: min - value, log: Math.log((1 - value) / (1 - min)) };
  return { plain: min - value, log: Math.log(min / value) };
}

/** Distance of a budget from its limit at a value of the axis. */
export interface Reading {
  x: number;
  excess: Excess;
}

/** Maximum extrapolation of the line through two noisy readings, in widths. */
const OUTSIDE_MAX = 2;

/**
 * Estimates where a figure crosses its limit, by a straight line through two readings: of logarithms if possible, because times and losses grow by
 * factors, else of the figures. Without figures, it is the middle.
 */
export function crossing(a: Reading, b: Reading): number {
  for (const scale of ["log", "plain"] as const) {
    const from = a.excess[scale];
    const to = b.excess[scale];
    if (!Number.isFinite(from) || !Number.isFinite(to) || from === to) continue;
    const share = from / (from - to);
    return a.x + Math.min(1 + OUTSIDE_MAX, Math.max(-OUTSIDE_MAX, share)) * (b.x - a.x);
  }
  return (a.x + b.x) / 2;
}

/** Whether two readings determine a crossing, not only the middle. */
export function isMeasured(a: Reading, b: Reading): boolean {
  return Number.isFinite(a.excess.plain) && Number.isFinite(b.excess.plain);
}
