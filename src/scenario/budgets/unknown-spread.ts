import { isOn } from "../../result/figures/budget-figures.ts";
import type { Budget, Scenario } from "../scenario.ts";

/** Why a budget on a quantile of a latency has no verdict: only means were measured. Undefined for other budgets. */
export function whyNoQuantile(budget: Budget, { requests }: Pick<Scenario, "requests">): string | undefined {
  if (!isOn(budget, "response time", "quantile") || requests?.[budget.step]?.spread !== "unknown")
    return undefined;
  return `only the mean times of ${budget.step} are known, not their distribution. Estimate it with hongbao fit, or use a budget on meanLatency`;
}
