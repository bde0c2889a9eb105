import { isOn } from "../../result/figures/budget-figures.ts";
import { countsErrors, endingsOf } from "../../result/figures/figure-groups.ts";
import type { LossRule } from "../../result/figures/measures.ts";
import { limitedQueue } from "../../result/figures/target.ts";
import { usersTimeout } from "../patience.ts";
import type { Budget, Scenario } from "../scenario.ts";
import { namesOf } from "../steps.ts";
import type { BudgetOn } from "./budget-on.ts";
import { budgetSpan } from "./budget-span.ts";

type LatencyBudget = BudgetOn<"response time">;
type ShareBudget = BudgetOn<"responses" | "refusals" | "failures", "share">;

/** A loss counts with at least this many times the limit. So a limit on the mean is missed if half of the requests fail. */
export const BEYOND = 2;

/** Whether a budget has a limit that a system could meet by dropping slow work. */
export const hasUpperLimit = ({ max, maxIncrease, maxIncreaseBy }: Budget): boolean =>
  (max ?? maxIncrease ?? maxIncreaseBy) !== undefined;

/** How a latency counts errors, or a queue's age lost messages; undefined if they never count. */
export function lossRuleOf(budget: Budget, scenario: Scenario): LossRule | undefined {
  if (!hasUpperLimit(budget)) return undefined;
  const beyondMs = BEYOND * (budget.max ?? 0);
  // A budget that only warns cannot take over the losses of one that fails the check.
  const others = scenario.budgets.filter(
    ({ severity }) => severity === "error" || severity === budget.severity,
  );
  if (isOn(budget, "message age", "peak"))
    return { kinds: others.some((other) => limitsLost(other, budget.queue)) ? [] : ["lost"], asMs: beyondMs };
  if (!isOn(budget, "response time") || budget.errors === "ignore") return undefined;
  const isLimited = (kind: "refused" | "failed") =>
    others.some(
      (other) =>
        countsErrors(other) && endingsOf(other).includes(kind) && limitsSameRequests(other, budget, scenario),
    );
  const { wifi, cellular } = usersTimeout(scenario, budget.step);
  return {
    kinds: (["refused", "failed"] as const).filter((kind) => budget.errors === "slow" || !isLimited(kind)),
    asMs: Math.max(wifi, cellular, beyondMs),
  };
}

/** Whether a budget covers the request type of a latency budget alone, for all its users and in the same period. */
function limitsSameRequests(budget: ShareBudget, latency: LatencyBudget, scenario: Scenario): boolean {
  const { max, min, when, steps, regions, carriers } = budget;
  const limitOnErrors = isOn(budget, "responses") ? min : max;
  if (limitOnErrors === undefined || steps === "won" || steps === "packets") return false;
  const spanOf = (period: ShareBudget["when"]) => JSON.stringify(budgetSpan(period, scenario));
  const hasAll = (wider: readonly string[] | undefined, narrower: readonly string[] | undefined) =>
    wider === undefined || (narrower?.every((name) => wider.includes(name)) ?? false);
  return (
    namesOf(steps, scenario).every((step) => step === latency.step) &&
    hasAll(regions, latency.regions) &&
    hasAll(carriers, latency.carriers) &&
    (when === latency.when || spanOf(when) === spanOf(latency.when))
  );
}

/** Whether a budget limits the missing messages of a queue. */
function limitsLost(budget: Budget, queue: string): boolean {
  const countsMissing = isOn(budget, "late messages", "share") || isOn(budget, "wrong records");
  return countsMissing && budget.max !== undefined && limitedQueue(budget) === queue;
}
