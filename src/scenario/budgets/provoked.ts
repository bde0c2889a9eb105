import type { Budget, Scenario } from "../scenario.ts";

/** Figures that stay at 0 unless a part fails. */
const PROVOKED: readonly Budget["figure"][] = ["rto", "rpo", "lostWrites", "blastRadius"];

/** The budgets that can get their verdicts from the failures which provoke them. */
export const provokedBudgets = ({ budgets }: Scenario): Budget[] =>
  budgets.filter(
    (budget) =>
      PROVOKED.includes(budget.figure) && budget.severity !== "off" && !("when" in budget && budget.when),
  );
