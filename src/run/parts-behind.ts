import { countedSteps } from "../result/figures/target.ts";
import type { Budget, Scenario } from "../scenario/scenario.ts";
import { callsOf, operationsOf } from "../scenario/services/operations.ts";
import { asksSet, listsOf, partsMet, serviceOf } from "../scenario/services/work.ts";

/** Stands for all sets among the names of services and partners. */
export const SETS = "sets";

/** The services, partners and sets on which a budget's requests may have to wait: all that they call, directly or through others. */
export function partsBehind(budget: Budget, scenario: Scenario): "all" | ReadonlySet<string> {
  const { requests = {}, services = {}, access } = scenario;
  const steps = countedSteps(budget) ?? "all";
  // Blocking workers are shared by all requests.
  if (typeof steps === "string" || access.blocking) return "all";
  const met = partsCalledBy(steps, scenario);
  const visitsSet = (step: string) => {
    const work = requests[step]?.does;
    return work === undefined || operationsOf(work).some(({ operation }) => operation.call === undefined);
  };
  const asks = Object.entries(services).some(
    ([name, service]) => met.has(name) && listsOf(service).some(asksSet),
  );
  return asks || steps.some(visitsSet) ? new Set([...met, SETS]) : met;
}

/** The services and partners that request types call, directly or through others. Built-in types have their calls in `chain`. */
export function partsCalledBy(
  steps: readonly string[],
  { requests = {}, services, chain }: Scenario,
): ReadonlySet<string> {
  const calls = [
    ...steps.flatMap((step) => callsOf(requests[step]?.does ?? []).map(({ to }) => to)),
    ...Object.entries(chain.calls ?? {}).flatMap(([step, to]) => (steps.includes(step) && to) || []),
  ];
  return partsMet(calls.map(serviceOf), services);
}
