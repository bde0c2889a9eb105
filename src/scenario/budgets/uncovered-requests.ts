import { isOn } from "../../result/figures/budget-figures.ts";
import { OUTCOMES } from "../../result/figures/figure-groups.ts";
import { listedNames } from "../finding.ts";
import type { Scenario } from "../scenario.ts";

/** The requests whose answers these budgets demand: names, "core" or "whole". */
export const coveredSteps = (budgets: Scenario["budgets"]): string[] =>
  budgets.flatMap((budget): readonly string[] => {
    if (isOn(budget, OUTCOMES)) return [budget.steps].flat();
    // A request without an answer counts as too slow for a latency's `max`.
    return "clock" in budget && budget.max !== undefined && budget.errors !== "ignore" ? [budget.step] : [];
  });

/** Names the requests that could fail without breaking a budget: requests with `core: false` that no budget lists. */
export function notesOnUncoveredRequests({
  requests = {},
  budgets,
}: Pick<Scenario, "requests" | "budgets">): string[] {
  if (budgets.length === 0) return [];
  const covered = coveredSteps(budgets);
  const uncovered = Object.entries(requests).flatMap(([name, { core }]) =>
    core || covered.some((step) => step === name || step === "whole") ? [] : [name],
  );
  if (uncovered.length === 0) return [];
  return [
    `no budget is missed even if all ${listedNames(uncovered)} requests fail: set core: true, or add a budget with these request types in steps`,
  ];
}
