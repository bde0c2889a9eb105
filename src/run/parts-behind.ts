import { countsRequests } from "../scenario/budgets/counts-requests.ts";
import { operationsOf } from "../scenario/flow/operations.ts";
import type { Budget, Scenario } from "../scenario/scenario.ts";
import { asksSet, listsOf, partsMet, serviceOf } from "../scenario/services/work.ts";

/** Stands for all sets among the names of services and partners. */
export const SETS = "sets";

/** The services, partners and sets on which a budget's requests may have to wait: all that they call, directly or through others. */
export function partsBehind(
  budget: Budget,
  { requests = {}, services = {}, access }: Scenario,
): "all" | ReadonlySet<string> {
  const steps = "step" in budget ? [budget.step] : countsRequests(budget) ? budget.steps : "all";
  // Blocking workers are shared by all requests.
  if (typeof steps === "string" || access.blocking) return "all";
  const calls = steps.flatMap((step) =>
    operationsOf(requests[step]?.does ?? []).map(({ operation }) => operation.call),
  );
  const met = partsMet(
    calls.flatMap((call) => (call === undefined ? [] : [serviceOf(call)])),
    services,
  );
  const asks = Object.entries(services).some(
    ([name, service]) => met.has(name) && listsOf(service).some(asksSet),
  );
  return asks || calls.includes(undefined) ? new Set([...met, SETS]) : met;
}
