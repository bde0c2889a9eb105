import { isBeyond } from "../../findings/capacity/curves.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityBudget } from "../../result/capacity/capacity-result.ts";
import { isotonicFit } from "../../stats/isotonic.ts";

interface Dot {
  readonly y: number;
  readonly seeds: number;
}

/**
 * The values of the line through a budget's points. More traffic rarely improves a metric, so the line is the nearest one that never improves,
 * and a point counts once for each seed. A throughput, or a metric over another key, may rise and then fall, so its line joins the measured values.
 */
export function trendOf(axis: string, budget: CapacityBudget, points: readonly Dot[]): number[] {
  const values = points.map(({ y }) => y);
  if (axis !== LOAD) return values;
  const stretches = stretchesOf(budget, points);
  if (budget.min === null) return stretches.flatMap(risingFit);
  const isFallingShare = budget.max === null && budget.unit === "share";
  return isFallingShare ? stretches.flatMap(fallingFit) : values;
}

/** Neighbouring points on one side of the budget's limit. A fit across the limit could hide a miss, or draw one at a load that is met. */
function stretchesOf(budget: CapacityBudget, points: readonly Dot[]): Dot[][] {
  const starts = [...points.keys()].filter(
    (i) => i === 0 || isBeyond(budget, points[i]?.y) !== isBeyond(budget, points[i - 1]?.y),
  );
  return starts.map((start, i) => points.slice(start, starts[i + 1]));
}

const risingFit = (points: readonly Dot[]): number[] =>
  isotonicFit(
    points.map(({ y }) => y),
    points.map(({ seeds }) => seeds),
  );

const fallingFit = (points: readonly Dot[]): number[] => risingFit(points.toReversed()).toReversed();
