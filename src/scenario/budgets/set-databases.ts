import { isOn } from "../../result/figures/budget-figures.ts";
import { OF_FAILOVER } from "../../result/figures/figure-groups.ts";
import { setNames } from "../names.ts";
import type { Budget, Scenario } from "../scenario.ts";

/** The value of `of` for the databases of all sets. */
export const ALL_SETS = "sets";

/** The sets whose databases a budget on `rto`, `rpo` or `lostWrites` covers. A named database takes precedence over sets of that name. */
export function setsCoveredBy(budget: Budget, scenario: Scenario): string[] {
  if (!isOn(budget, OF_FAILOVER)) return [];
  const { of } = budget;
  if (Object.hasOwn(scenario.databases ?? {}, of)) return [];
  return setNames(scenario).filter((name) => of === ALL_SETS || of === name);
}

/** Whether a run measures the outages and losses of each set. That keeps the time of every write, so it takes a budget that needs them. */
export const measuresSetDatabases = (scenario: Scenario): boolean =>
  scenario.budgets.some((budget) => budget.severity !== "off" && setsCoveredBy(budget, scenario).length > 0);
