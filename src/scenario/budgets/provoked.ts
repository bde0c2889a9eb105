import { figureHas } from "../../result/figures/budget-figures.ts";
import type { Budget, Scenario } from "../scenario.ts";

/** The budgets that can get their verdicts from the failures which provoke them. */
export const provokedBudgets = ({ budgets }: Scenario): Budget[] =>
  budgets.filter(
    (budget) =>
      figureHas(budget, "isProvoked", true) &&
      budget.severity !== "off" &&
      !("when" in budget && budget.when),
  );

/** A budget that only a failure can test has no data at any scale, and gets its verdict from the scenario's gate. */
export function withoutProvoked<Judged extends { readonly id: string; readonly verdict: string }>(
  verdicts: readonly Judged[],
  scenario: Scenario | undefined,
): Judged[] {
  const provoked = scenario?.failures === undefined ? [] : provokedBudgets(scenario).map(({ id }) => id);
  return verdicts.filter(({ id, verdict }) => verdict !== "no data" || !provoked.includes(id));
}
