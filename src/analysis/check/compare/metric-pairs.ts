import { budgetIdOf } from "../../../findings/first-screen/budget-words.ts";
import type { Figure, Replication } from "../../../result/figures/figure.ts";
import { isComparable } from "../../../result/figures/measures.ts";
import { metricText } from "../../../result/figures/metric-text.ts";
import { describedIn, figuresByKey } from "../figures-of-runs.ts";

/** The runs of two sides, in the order of seeds. */
export interface PairedRuns {
  readonly a: readonly Replication[];
  readonly b: readonly Replication[];
  /** Budgets of B that were not measured on both sides, by id, and why. */
  readonly misfits?: ReadonlyMap<string, string> | undefined;
}

/** A metric in each run of both sides. */
export interface MetricPair {
  readonly isBudget: boolean;
  /** The metric in B's first run, or in A's if only A has it. */
  readonly figure: Figure;
  readonly a: readonly Figure[];
  readonly b: readonly Figure[];
  /** Why the sides cannot be compared; undefined if they can. */
  readonly why: string | undefined;
}

/** The metrics of a comparison, for its table and for its gate: in the order of A, then those that only B has. */
export function metricPairs(runs: PairedRuns): MetricPair[] {
  const ofA = figuresByKey(runs.a);
  const ofB = figuresByKey(runs.b);
  return [...new Set([...ofA.keys(), ...ofB.keys()])].map((key) => {
    const a = ofA.get(key) ?? [];
    const b = ofB.get(key) ?? [];
    const figure = (b[0] ?? a[0]) as Figure;
    const isBudget = key.startsWith("budgets/");
    const misfit = isBudget ? runs.misfits?.get(budgetIdOf(figure)) : undefined;
    return { isBudget, figure, a, b, why: misfit ?? whyNotComparable(a, b) };
  });
}

function whyNotComparable(a: readonly Figure[], b: readonly Figure[]): string | undefined {
  const [ofA] = a;
  const [ofB] = b;
  if (ofA === undefined) return "only B has this metric";
  if (ofB === undefined) return "only A has this metric";
  if (ofA.unit !== ofB.unit || !isComparable(describedIn(a), describedIn(b)))
    return `A measures “${metricText(ofA)}”, but B measures “${metricText(ofB)}”`;
  return a.length === b.length ? undefined : "some runs do not have this metric";
}
