import type { BaselineFigure } from "../../../result/compare/baseline.ts";
import type { Replication } from "../../../result/figures/figure.ts";
import { judgeIncreases } from "../baseline/judge-increases.ts";
import { baselineFigures } from "../baseline/measure.ts";
import type { Verdict } from "../check-report.ts";
import type { Limit } from "../limit.ts";

export interface ChangeOptions {
  /** Whether both sides simulate the same scenario, so that no figure can have changed. */
  isSame: boolean;
  /** Budgets for which A has no figure, by id, and why. */
  misfits: ReadonlyMap<string, string>;
  /** How to get more seeds, in words: "--seeds 18". */
  ofSeeds(seeds: number): string;
}

/**
 * Judges a change by the budgets of the changed side that limit change: maxIncrease and similar keys, B against A.
 *
 * @param a runs of side A that measured the budgets of B
 * @param b runs of side B with the same seeds
 */
export function judgeChanges(
  budgets: readonly Limit[],
  a: readonly Replication[],
  b: readonly Replication[],
  { isSame, misfits, ofSeeds }: ChangeOptions,
): Verdict[] {
  const inA = budgetFigures(a);
  const inB = budgetFigures(b);
  return judgeIncreases(budgets, b, {
    since: "from A to B",
    whole: "A",
    ofSeeds,
    replications: a,
    pairOf: (budget, { id }) => {
      const misfit = misfits.get(budget.id);
      if (misfit !== undefined) return misfit;
      const before = inA.get(id);
      const now = inB.get(id);
      if (now === undefined) return undefined;
      return before === undefined
        ? "A does not have this metric, or has too few samples"
        : { before, now, isExact: isSame };
    },
  });
}

function budgetFigures(replications: readonly Replication[]): Map<string, BaselineFigure> {
  const figures = baselineFigures(replications).filter(({ of }) => of === "budgets");
  return new Map(figures.map((figure) => [figure.id, figure]));
}
