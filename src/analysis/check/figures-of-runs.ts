import { sum } from "d3-array";
import type { Figure, Replication } from "../../result/figures/figure.ts";

/** The figures of several replications: first figures of budgets, then standard figures. Both may have the same id. */
export function figuresByKey(replications: readonly Replication[]): Map<string, Figure[]> {
  const byKey = new Map<string, Figure[]>();
  for (const kind of ["budgets", "figures"] as const)
    for (const { [kind]: of } of replications)
      for (const figure of of) {
        const key = figureKey(kind, figure.id);
        byKey.set(key, [...(byKey.get(key) ?? []), figure]);
      }
  return byKey;
}

export function figureKey(kind: "budgets" | "figures", id: string): string {
  return `${kind}/${id}`;
}

/** The values of a budget's figure in each replication. */
export function budgetFigures(replications: readonly Replication[], id: string): Figure[] {
  return replications.flatMap(({ budgets }) => budgets.filter((figure) => figure.id === id));
}

/** The share of all requests that got an answer, in all these runs together. */
export function answeredIn(runs: readonly Replication[]): number {
  const total = (kind: "asked" | "unanswered") =>
    sum(runs, ({ people }) => sum(Object.values(people?.[kind] ?? {})));
  return 1 - total("unanswered") / Math.max(1, total("asked"));
}
