import { figureHas, isOn } from "../../result/figures/budget-figures.ts";
import type { Budget } from "../scenario.ts";

/** The age at which a message counts against a budget on its queue [ms]; Infinity if the budget is not about time. */
export function allowedAgeOf(budget: Budget, allowedLagMs: number): number {
  if (!figureHas(budget, "about", "messages")) return Number.POSITIVE_INFINITY;
  return isOn(budget, "message age") ? (budget.max ?? 0) : allowedLagMs;
}
