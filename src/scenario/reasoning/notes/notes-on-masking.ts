import { campusesOfSets } from "../../places/locations.ts";
import type { Scenario } from "../../scenario.ts";
import { hasNewOrders } from "../../services/cells.ts";
import { needsSets } from "../../services/work.ts";

/** Whether requests would avoid a failing set, if their region had another. */
export const usesMasking = (scenario: Scenario): boolean =>
  scenario.sets.health.maskedMax > 0 && hasNewOrders(scenario) && needsSets(scenario);

/** Notes on regions whose only set cannot be replaced, although other regions have sets. */
export function notesOnMasking(scenario: Scenario): string[] {
  const { sets, regions } = scenario;
  const homes = campusesOfSets(scenario);
  if (homes.length === 1 || !usesMasking(scenario)) return [];
  const remedy = sets.in === undefined ? "Raise sets.count" : "Change sets.in or raise sets.count";
  return regions.flatMap(({ id, users, campuses }) =>
    users > 0 && homes.filter((home) => campuses.includes(home)).length === 1
      ? `sets.count: ${id} has only one set, and masking stays within a region, so no other set takes its new data if it fails. ${remedy} until each region has two sets`
      : [],
  );
}
