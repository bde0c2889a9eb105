/** Tells a trend in a budget's metric from chance. A quantile at a step may leap to twice its value from one run to the next. */
import { max, pairs } from "d3-array";
import type { CapacityBudget } from "../../result/capacity/capacity-result.ts";
import { shareUsed } from "./budget-used.ts";

/** One improvement shows only a part of the differences that chance can make. */
const MARGIN = 1.5;

/**
 * The largest difference that counts as chance. The evidence is how far seeds differ at one tested value, and how much the metric improved
 * with more traffic. Values beyond the budget vary far more, so they are left out.
 *
 * @param bySeed the values of the seeds at each tested value
 * @param byLoad the values of each curve over the load, in ascending order
 */
export function noiseOf(
  budget: CapacityBudget,
  bySeed: readonly (readonly number[])[],
  byLoad: readonly (readonly number[])[],
): number {
  const used = shareUsed(budget);
  const within = (values: readonly number[]) => values.filter((value) => used(value) <= 1);
  const spreads = bySeed.map(within).map((values) => Math.max(...values) - Math.min(...values));
  const improvements = byLoad.flatMap((values) =>
    pairs(within(values), (before, after) =>
      used(after) < used(before) ? MARGIN * Math.abs(after - before) : 0,
    ),
  );
  return Math.max(0, max([...spreads, ...improvements]) ?? 0);
}

/**
 * The pairs of indexes to join by a line. Each pair is the nearest one that differs by more than the noise.
 *
 * @param way 1 if only a rise can be a trend, -1 if only a fall can; by default both can
 */
export function trendsIn(
  values: readonly number[],
  noise: number,
  way?: 1 | -1,
): [from: number, to: number][] {
  const differ = (from: number, to: number) => {
    const rise = (values[to] ?? 0) - (values[from] ?? 0);
    return (way ?? Math.sign(rise)) * rise > noise;
  };
  const found: [number, number][] = [];
  for (let end = values.length - 1; end > 0; ) {
    const from = values.findLastIndex((_, i) => i < end && differ(i, end));
    if (from < 0) break;
    found.unshift([from, values.findIndex((_, i) => i > from && differ(from, i))]);
    end = from;
  }
  return found;
}
