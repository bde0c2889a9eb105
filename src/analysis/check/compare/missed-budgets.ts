import { budgetIdOf } from "../../../findings/first-screen/budget-words.ts";
import type { Replication } from "../../../result/figures/figure.ts";
import { judge, marginOf } from "../judge.ts";
import { alphaOf, isJudged, type Limit } from "../limit.ts";

/** Ids of the goals that the runs of one side miss beyond chance, and that they miss on average or in some run. The better side may miss goals, too. */
export function missedGoals(
  limits: readonly Limit[],
  runs: readonly Replication[],
): Record<"clearly" | "perhaps", string[]> {
  const verdicts = (runs[0]?.budgets ?? []).flatMap(({ id }) => {
    const index = limits.findIndex((limit) => limit.id === budgetIdOf({ id }));
    const budget = limits[index];
    if (budget === undefined || !isJudged(budget)) return [];
    return judge({ budget, index }, id, runs, {
      alpha: alphaOf(budget.confidence, 1),
      limits: limits.length,
    });
  });
  return {
    clearly: verdicts.flatMap(({ id, verdict }) => (verdict === "fail" ? id : [])),
    // A figure that keeps getting worse has no margin.
    perhaps: verdicts.flatMap(({ id, verdict, margin, worst, max, min }) =>
      verdict === "undecided" && ((margin ?? -1) < 0 || (worst && marginOf(worst.value, max, min) < 0))
        ? id
        : [],
    ),
  };
}
