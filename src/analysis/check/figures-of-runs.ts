import { sum } from "d3-array";
import type { Figure, Replication } from "../../result/figures/figure.ts";
import type { Described, Measures } from "../../result/figures/measures.ts";
import { canonicalJson, type Json } from "../../result/json/canonical-json.ts";

/** The figures of several replications: first figures of budgets, then standard figures. Both may have the same id. */
export function figuresByKey(replications: readonly Replication[]): Map<string, Figure[]> {
  const byKey = new Map<string, Figure[]>();
  for (const kind of ["budgets", "figures"] as const)
    for (const { [kind]: of } of replications)
      for (const figure of of) byKey.getOrInsert(figureKey(kind, figure.id), []).push(figure);
  return byKey;
}

export function figureKey(kind: "budgets" | "figures", id: string): string {
  return `${kind}/${id}`;
}

/** The values of a budget's figure in each replication. */
export function budgetFigures(replications: readonly Replication[], id: string): Figure[] {
  return replications.flatMap(({ budgets }) => budgets.filter((figure) => figure.id === id));
}

/** What a figure measures in these runs. */
export function describedIn(figures: readonly Figure[]): Described {
  // Stored runs may have their members in another order.
  const measures: Measures | null = JSON.parse(canonicalJson((figures[0]?.measures ?? null) as Json));
  const [lossesCountAsMs] = figures.flatMap(
    (figure) => figure.errorsCountAsMs ?? figure.lostCountAsMs ?? figure.stoppedCountAsMs ?? [],
  );
  return { ...(measures && { measures }), ...(lossesCountAsMs !== undefined && { lossesCountAsMs }) };
}

/** The share of all requests that got an answer, in all these runs together. */
export function answeredIn(runs: readonly Replication[]): number {
  const total = (kind: "asked" | "unanswered") =>
    sum(runs, ({ people }) => sum(Object.values(people?.[kind] ?? {})));
  return 1 - total("unanswered") / Math.max(1, total("asked"));
}
