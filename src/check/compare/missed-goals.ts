import type { Replication } from "../../result/figures/figure.ts";
import { budgetIdOf } from "../../result/first/goal-words.ts";
import { judge } from "../judge.ts";
import { alphaOf, isJudged, type Limit } from "../limit.ts";

/** Ids of the goals that the runs of one side miss beyond chance. The better side may miss goals, too. */
export function missedGoals(limits: readonly Limit[], runs: readonly Replication[]): string[] {
  return (runs[0]?.budgets ?? []).flatMap(({ id }) => {
    const index = limits.findIndex((limit) => limit.id === budgetIdOf({ id }));
    const budget = limits[index];
    if (budget === undefined || !isJudged(budget)) return [];
    const { verdict } = judge({ budget, index }, id, runs, alphaOf(budget.confidence, 1, limits.length));
    return verdict === "fail" ? id : [];
  });
}
