/** What a run includes of the time before it, if it begins in the middle of its scenario. */
import { dependsOnBacklog } from "../../../result/figures/figure-groups.ts";
import type { Budget, Scenario } from "../../scenario.ts";
import { hasOnlyCustomRequests } from "../../steps.ts";

/** The first budget on an age or a lag. The backlog behind it may last for hours, whatever has caused it. */
export const budgetOnBacklog = ({ budgets }: Pick<Scenario, "budgets">): Budget | undefined =>
  budgets.find((budget) => budget.severity !== "off" && dependsOnBacklog(budget));

/**
 * Whether a partial run from `fromMs` on also simulates an earlier fault at `atMs`. A storm of retries can outlast a fault for any time.
 * The gala's evening is too long to simulate for each of its minutes, so it does that only for a budget on a backlog.
 */
export const isRemembered = (scenario: Scenario, atMs: number, fromMs: number): boolean =>
  atMs < fromMs && (hasOnlyCustomRequests(scenario) || budgetOnBacklog(scenario) !== undefined);
