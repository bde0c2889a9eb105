import { isOn } from "../../result/figures/budget-figures.ts";
import { estimateLoad, usesDatabase } from "../flow/flow.ts";
import { setNames } from "../names.ts";
import type { Budget, Scenario } from "../scenario.ts";
import { setsCoveredBy } from "./set-databases.ts";

/** Whether a budget counts the lost writes of all sets and databases together. */
export const countsAllLostWrites = (budget: Budget): boolean =>
  isOn(budget, "counter") && budget.of === "staleness.lostWrites";

/** Whether a budget is about lost writes: those of this database, or of any. */
export const isOnLostWrites = (budget: Budget, database?: string): boolean =>
  isOn(budget, "lost writes") ? budget.of === (database ?? budget.of) : countsAllLostWrites(budget);

export const isOnLostWritesOfSet = (budget: Budget, set: string, scenario: Scenario): boolean =>
  countsAllLostWrites(budget) || (isOnLostWrites(budget) && setsCoveredBy(budget, scenario).includes(set));

/** Whether these budgets allow some lost writes, and limit them wherever a failover can lose any. */
export function allowLostWrites(budgets: readonly Budget[], scenario: Scenario): boolean {
  if (!budgets.some((one) => isOnLostWrites(one) && one.max !== 0)) return false;
  const replicated = Object.entries(scenario.databases ?? {}).filter(
    ([, { replicas }]) => replicas.length > 0,
  );
  const sets = usesDatabase(estimateLoad(scenario)) ? setNames(scenario) : [];
  return (
    replicated.every(([name]) => budgets.some((one) => isOnLostWrites(one, name))) &&
    sets.every((set) => budgets.some((one) => isOnLostWritesOfSet(one, set, scenario)))
  );
}
