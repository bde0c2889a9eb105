import { judgeIncreases } from "../baseline/judge-increases.ts";
import { baselineFigure } from "../baseline/measure.ts";
import type { Verdict } from "../check-report.ts";
import { isClearMiss } from "../close-verdict.ts";
import { includesLimit } from "../exact-verdict.ts";
import { judgeOnce } from "../judge.ts";
import type { Limit } from "../limit.ts";
import { metricPairs, type PairedRuns } from "./metric-pairs.ts";

export interface ChangeOptions {
  /** Whether both sides simulate the same scenario, so that no figure can have changed. */
  isSame: boolean;
  /** How to get more seeds, in words: "--seeds 18". */
  ofSeeds(seeds: number): string;
}

/**
 * Judges a change by the budgets of the changed side that limit change: maxIncrease and similar keys, B against A.
 */
export function judgeChanges(
  budgets: readonly Limit[],
  runs: PairedRuns,
  { isSame, ofSeeds }: ChangeOptions,
): Verdict[] {
  const pairs = metricPairs(runs).filter(({ isBudget }) => isBudget);
  return judgeIncreases(budgets, runs.b, {
    since: "from A to B",
    whole: "A",
    ofSeeds,
    replications: runs.a,
    pairOf: (_, { id }) => {
      const { a = [], b = [], why } = pairs.find(({ figure }) => figure.id === id) ?? {};
      if (why !== undefined) return why;
      const before = baselineFigure("budgets", a);
      const now = baselineFigure("budgets", b);
      if (now === undefined) return undefined;
      return before === undefined ? "A has too few samples" : { before, now, isExact: isSame };
    },
  });
}

/**
 * The limits (`max` and `min`) that the change does not break, as passes: B is within them, or A is beyond them, too.
 *
 * @param reported the verdicts of `judgeChanges`
 */
export function unbrokenLimits(
  budgets: readonly Limit[],
  { a, b }: PairedRuns,
  reported: readonly Verdict[],
): Verdict[] {
  const missedAtAnyScale = judgeOnce(budgets, a).filter(
    (before) => before.margin === null || isClearMiss(before),
  );
  return judgeOnce(budgets, b)
    .filter((verdict) => !includesLimit(reported, verdict))
    .map((verdict) => {
      // Without a value, a pass is never close.
      const estimate = includesLimit(missedAtAnyScale, verdict) ? null : verdict.estimate;
      return { ...verdict, verdict: "pass", why: null, estimate };
    });
}
