import { isOnLostWrites, isOnLostWritesOfSet } from "../../budgets/lost-writes.ts";
import { setNames } from "../../names.ts";
import type { Budget, Scenario } from "../../scenario.ts";
import { estimateLoad, usesDatabase } from "./flow.ts";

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
