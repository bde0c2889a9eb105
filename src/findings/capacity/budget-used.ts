import type { CapacityBudget, CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { SweepResult } from "../../result/sweep/sweep-result.ts";

/** A budget that a search evaluated. */
type SearchedBudget = Pick<CapacityBudget, "id" | "max" | "min" | "unit">;

/** The used share of a budget's limit at a tested value. */
interface UsedShare {
  readonly text: string;
  readonly value: number;
}

/** The used share of a budget's limit at all tested values. Values without a figure are left out. */
export function sharesOfLimit(tested: SweepResult, budget: SearchedBudget): UsedShare[] {
  const at = tested.figures.findIndex(({ id, budgeted }) => budgeted && id === budget.id);
  const share = shareUsed(budget);
  return tested.points.flatMap(({ figures }, i) => {
    const figure = figures[at];
    if (figure === null || figure === undefined) return [];
    return [{ text: tested.plan.points[i]?.values[0] ?? "", value: share(figure.estimate) }];
  });
}

/** Required budgets that are missed at every tested value. */
export const brokenThroughout = ({ tested, budgets }: CapacityResult): CapacityBudget[] =>
  budgets.filter((budget) => {
    const shares = sharesOfLimit(tested, budget);
    return budget.severity === "error" && shares.length > 0 && shares.every(({ value }) => value > 1);
  });

/** With a limit of 0, a figure of 0 uses none of it, and any other figure is infinitely beyond it. */
const partOf = (used: number, limit: number): number => (used === 0 ? 0 : used / limit);

export function shareUsed({ max, min, unit }: SearchedBudget): (value: number) => number {
  const ofMax = (value: number) => (max === null ? 0 : partOf(value, max));
  const ofMin = (value: number) =>
    min === null
      ? 0
      : unit === "share" && min > 0.5 && min < 1
        ? partOf(1 - value, 1 - min)
        : partOf(min, value);
  return (value) => Math.max(ofMax(value), ofMin(value));
}
