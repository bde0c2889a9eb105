/** The coarsest scales at which a budget on `lag` sees a replica fall behind. */

import { sum } from "d3-array";
import { actsOn } from "../../../result/fault-traits.ts";
import { isOn } from "../../../result/figures/budget-figures.ts";
import type { BudgetOn } from "../../budgets/budget-on.ts";
import { activeFaults } from "../../names.ts";
import { faultTarget } from "../../parts/faults.ts";
import { quietestSetShare } from "../../places/sets.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { estimateLoad, type LoadEstimate } from "../flow/flow.ts";
import { withSteadyTraffic } from "../flow/steady.ts";

type LagBudget = BudgetOn<"replica lag">;

/** Simulated writes needed within the limit. The first then comes after a tenth of the limit, on average. */
const WRITES_MIN = 10;

/** Lag counts from the first simulated write that a replica misses, so the gap between two such writes is its error. */
export const ofLag = (scenario: Scenario): number[] =>
  scenario.budgets.flatMap((budget) => {
    if (!isOn(budget, "replica lag") || budget.severity === "off" || !budget.max) return [];
    const limitMs = budget.max;
    const faults = activeFaults(scenario).filter(({ at }) => at < scenario.run.to);
    return faults.flatMap((fault) => {
      const steady = withSteadyTraffic(scenario, { fromMs: fault.at, toMs: fault.at + limitMs / WRITES_MIN });
      const flow = estimateLoad(steady);
      const ratesRps = [
        ...writesOfSet(scenario, flow, budget, fault),
        ...writesOfDatabases(flow, budget, fault),
      ];
      return ratesRps
        .filter((rateRps) => rateRps > 0)
        .map((rateRps) => (rateRps * limitMs) / 1000 / WRITES_MIN);
    });
  });

const hitsPlacesOrPaths = (fault: Fault): boolean => actsOn(fault, "dataCentre", "region", "line");

/** The writes of the quietest set, if the budget covers sets and the fault can hold back their replicas. */
function writesOfSet(
  scenario: Scenario,
  { storage }: LoadEstimate,
  budget: LagBudget,
  fault: Fault,
): number[] {
  const isHit = hitsPlacesOrPaths(fault) || actsOn(fault, "replica", "setDatabase");
  if (budget.of !== undefined || !isHit) return [];
  return [quietestSetShare(scenario) * sum(storage.loads, ({ rateRps }) => rateRps)];
}

/** The writes of each named database that the budget covers, and whose replicas the fault can hold back. */
function writesOfDatabases({ databases }: LoadEstimate, budget: LagBudget, fault: Fault): number[] {
  if (budget.sets !== undefined) return [];
  return [...databases].flatMap(([name, { writesRps }]) => {
    const isHit = hitsPlacesOrPaths(fault) || faultTarget(fault).names.includes(name);
    return isHit && (budget.of ?? name) === name ? writesRps : [];
  });
}
