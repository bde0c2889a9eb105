import type { BaselineFigure } from "../../../result/compare/baseline.ts";
import { tQuantile } from "../../../stats/student.ts";
import { type Bounds, jackknifeError, type Reach, rareCount, union, valueBounds } from "../bounds.ts";
import type { Jackknifed } from "../estimate.ts";

/** The increase of a figure; negative if it has decreased. */
export interface Increase extends Bounds {
  value: number;
  /** The increase for each seed; NaN if a seed has none. */
  each: number[];
}

/**
 * The increase between two measurements with the same seeds, in the figure's unit or as a share of the earlier value.
 *
 * @param alpha the probability with which each bound may be wrong
 */
export function increaseOf(
  before: BaselineFigure,
  now: BaselineFigure,
  relative: boolean,
  alpha: number,
): Increase {
  const a = jackknifedOf(before);
  const b = jackknifedOf(now);
  const pairs = a.without.length;
  const reach = { t: tQuantile(1 - alpha, pairs - 1), z: tQuantile(1 - alpha, 1e9) };
  return { ...exactIncrease(before, now, relative), ...(relative ? ratioBounds : changeBounds)(a, b, reach) };
}

/** The increase between two exact values, without an interval. */
export function exactIncrease(before: BaselineFigure, now: BaselineFigure, relative: boolean): Increase {
  const increaseOf = (b: number, a: number) => (relative ? shareOf(b, a) : b - a);
  const value = increaseOf(now.value, before.value);
  const each = now.each.map((own, i) => increaseOf(own ?? Number.NaN, before.each[i] ?? Number.NaN));
  return { value, low: value, high: value, each };
}

/** Student's t over pairs of runs. */
function changeBounds(a: Jackknifed, b: Jackknifed, { t, z }: Reach): Bounds {
  const change = b.value - a.value;
  const half = t * jackknifeError(b.without.map((value, i) => value - (a.without[i] ?? Number.NaN)));
  return union({ low: change - half, high: change + half }, countedChange(a, b, z));
}

/** The interval of the ratio B/A by the jackknife over pairs of seeds, as for any positive figure. */
function ratioBounds(a: Jackknifed, b: Jackknifed, reach: Reach): Bounds {
  if (a.value === 0) return increaseFromZero(a, b, reach);
  const ratio = b.value / a.value;
  const ratios = b.without.map((value, i) => (a.without[i] === 0 ? ratio : value / (a.without[i] ?? 1)));
  const { low, high } = valueBounds(ratio, ratios, reach);
  const counted = countedChange(a, b, reach.z);
  const size = Math.abs(a.value);
  const bounds = union(
    { low: low - 1, high: high - 1 },
    counted && { low: counted.low / size, high: counted.high / size },
  );
  // No figure can decrease by more than 100 %.
  return { ...bounds, low: Math.max(-1, bounds.low) };
}

/**
 * The increase of a figure that was 0. It has no share. But the true value may be above 0 if the count was 0 in only a few runs, and
 * this is its upper bound.
 */
function increaseFromZero(a: Jackknifed, b: Jackknifed, reach: Reach): Bounds {
  if (b.value === 0) return { low: 0, high: 0 };
  const counted = countedChange(a, b, reach.z);
  const least = Math.min(valueBounds(b.value, b.without, reach, b.each).low, counted?.low ?? b.value);
  const most = countedChange(a, a, reach.z)?.high ?? 0;
  return {
    low: least > 0 ? least / most - 1 : Number.NEGATIVE_INFINITY,
    high: Number.POSITIVE_INFINITY,
  };
}

function shareOf(value: number, base: number): number {
  if (base !== 0) return value / base - 1;
  return value === 0 ? 0 : Number.POSITIVE_INFINITY;
}

function jackknifedOf({ value, without, each, samples, trials }: BaselineFigure): Jackknifed {
  return { value, without, each: each.map((own) => own ?? Number.NaN), samples, trials };
}

/**
 * Changed outcomes come in clusters, like failures. Until pairs of runs show otherwise, 20 changes are assumed to come together.
 */
const TOGETHER = 20;

/**
 * Bounds for the change of a share, from the trials whose outcome changed in B. Few or no changed trials prove
 * little: if 30 requests failed on both sides, a real increase by a tenth may not show in any of five pairs.
 *
 * @param z quantile of the normal distribution for one bound
 * @returns undefined if the figure is not a share of counted trials
 */
function countedChange(a: Jackknifed, b: Jackknifed, z: number): Bounds | undefined {
  const trials = a.trials.map((n, i) => (n + (b.trials[i] ?? 0)) / 2);
  const all = trials.reduce((sum, n) => sum + n, 0);
  if (all === 0) return undefined;
  const changed = trials.map((n, i) => n * ((b.each[i] || 0) - (a.each[i] || 0)));
  const least = leastTogether(rareCounts(a), rareCounts(b));
  const more = sideOf(changed, least, z);
  const fewer = sideOf(
    changed.map((count) => -count),
    least,
    z,
  );
  const change = more.count - fewer.count;
  // The difference of two counts is as uncertain as both together (Zou and Donner 2008).
  return {
    low: (change - Math.hypot(more.count - more.low, fewer.high - fewer.count)) / all,
    high: (change + Math.hypot(more.high - more.count, fewer.count - fewer.low)) / all,
  };
}

/** Trials whose outcome changed in one direction, over all pairs, and the bounds of their expected number. */
function sideOf(changed: readonly number[], least: number, z: number): Bounds & { count: number } {
  const counts = changed.map((count) => Math.max(0, count));
  const together = Math.max(least, TOGETHER - Math.max(...counts));
  const count = counts.reduce((sum, count) => sum + count, 0);
  const { low, high } = rareCount(count / together, z);
  return { count, low: together * low, high: together * high };
}

/** If some runs have no counted events, all events of another run may have the same cause, and so may their changes. */
function leastTogether(a: readonly number[], b: readonly number[]): number {
  const most = a.map((count, i) => Math.max(count, b[i] ?? 0));
  return most.includes(0) ? Math.max(1, ...most) : 1;
}

/** Counts the exceptions if an outcome is nearly certain, and retries instead of attempts per request. */
function rareCounts({ value, each, trials }: Jackknifed): number[] {
  return each.map((own, i) => {
    const share = Number.isNaN(own) ? value : own;
    return (trials[i] ?? 0) * (value > 1 ? share - 1 : value > 0.5 ? 1 - share : share);
  });
}
