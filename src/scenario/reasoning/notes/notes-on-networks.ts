import { sum } from "d3-array";
import { isOn } from "../../../result/figures/budget-figures.ts";
import { durationText } from "../../../result/number-text.ts";
import { quantileText } from "../../../result/text/quantile-text.ts";
import type { BudgetOn } from "../../budgets/budget-on.ts";
import { isOfClosedClients } from "../../parts/traffic.ts";
import type { Scenario } from "../../scenario.ts";
import { NETWORK_TYPES, type Networks, networkMeanMs, networkQuantileMs } from "../../users-networks.ts";

type LatencyBudget = BudgetOn<"response time">;

/** Notes on latency budgets that no servers can meet, because the users' networks alone take longer. */
export function notesOnNetworks(scenario: Scenario): string[] {
  return scenario.budgets.flatMap((budget) => {
    if (!isOn(budget, "response time")) return [];
    const { id, max, clock, severity, step } = budget;
    if (max === undefined || clock !== "client" || severity === "off" || hasNoNetwork(scenario, step))
      return [];
    const networks = networksOf(budget, scenario);
    if (sum(Object.values(networks.mix)) === 0) return [];
    const [ms, statistic] = isOn(budget, "response time", "quantile")
      ? [networkQuantileMs(networks, budget.quantile), `at ${quantileText(budget.quantile)}`]
      : [networkMeanMs(networks), "on average"];
    // The quantile is exact only to a millisecond.
    if (ms <= max + 1) return [];
    return (
      `budgets.${id}: the users' networks alone take ${durationText(ms)} ${statistic}, and the limit is ${durationText(max)}. ` +
      `To measure at the servers, set budgets.${id}.clock=service`
    );
  });
}

const hasNoNetwork = (scenario: Scenario, step: string): boolean =>
  scenario.silent?.includes("carriers") === true && isOfClosedClients(scenario, step);

/** The networks of the users that a budget covers. */
function networksOf(budget: LatencyBudget, { regions, carriers }: Scenario): Networks {
  const covered = regions.filter(({ id }) => budget.regions?.includes(id) ?? true);
  const entries = carriers.entries.filter(({ id }) => budget.carriers?.includes(id) ?? true);
  const usersOf = (type: (typeof NETWORK_TYPES)[number]) =>
    sum(covered, ({ users, mix = carriers.mix }) => users * mix[type]) *
    sum(entries, ({ wifi, cellular }) => (type === "wifi" ? wifi : cellular));
  const mix = Object.fromEntries(NETWORK_TYPES.map((type) => [type, usersOf(type)])) as Networks["mix"];
  return { mix, access: carriers.access };
}
