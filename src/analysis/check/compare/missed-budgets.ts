import type { Replication } from "../../../result/figures/figure.ts";
import { judgeOnce, marginOf } from "../judge.ts";
import type { Limit } from "../limit.ts";

/** Ids of the goals that the runs of one side miss beyond chance, and that they miss on average or in some run. The better side may miss goals, too. */
export function missedGoals(
  limits: readonly Limit[],
  runs: readonly Replication[],
): Record<"clearly" | "perhaps", string[]> {
  const verdicts = judgeOnce(limits, runs);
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
