import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityBudget } from "../../result/capacity/capacity-result.ts";
import { isotonicFit } from "../../stats/isotonic.ts";

/**
 * The values of the line through a budget's points. More traffic does not improve a metric, so the line is the nearest one that never improves,
 * and a point counts once for each seed. A throughput, or a metric over another key, may rise and then fall, so its line joins the measured values.
 */
export function trendOf(
  axis: string,
  budget: CapacityBudget,
  points: readonly { readonly y: number; readonly seeds: number }[],
): number[] {
  const values = points.map(({ y }) => y);
  const seeds = points.map((point) => point.seeds);
  if (axis !== LOAD) return values;
  if (budget.min === null) return isotonicFit(values, seeds);
  const isFallingShare = budget.max === null && budget.unit === "share";
  return isFallingShare ? isotonicFit(values.toReversed(), seeds.toReversed()).toReversed() : values;
}
