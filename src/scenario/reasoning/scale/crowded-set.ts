import { busiestSetShare } from "../../places/sets.ts";
import type { Scenario } from "../../scenario.ts";
import { movedToSet } from "../flow/moved-load.ts";
import { skewOfSets } from "../flow/set-loads.ts";
import { busiestShareOfRows } from "./item-rows.ts";

/** The most load that a set gets, as a multiple of the mean: because of its place, the rows that it has, or a fault or action. */
export function crowdingOfSets(scenario: Scenario): number {
  const { items = {}, sets } = scenario;
  const moved = movedToSet(scenario);
  const byUsers = moved > 1 ? moved * sets.count * busiestSetShare(scenario) : skewOfSets(scenario).busiest;
  const byRows = Object.values(items).map((item) => sets.count * busiestShareOfRows(item, sets.count));
  return Math.max(byUsers, ...byRows);
}
