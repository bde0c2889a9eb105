/** The coarsest scales that the rows of items allow, with their locks and their stock. */
import { sum } from "d3-array";
import type { Scenario } from "../../scenario.ts";
import { operationsOf } from "../../services/operations.ts";
import { meanMs } from "../../services/times.ts";
import { estimateLoad } from "../flow/flow.ts";
import { type Item, thinningMax } from "./item-rows.ts";
import { hasBatches } from "./not-sampled.ts";
import { type NamedLimits, ROUNDED_MIN, shortestGoalMs } from "./pools.ts";
import { slowdownOfSets } from "./set-data.ts";
import { isBusy, ofRate, ofWaits, type StationLoad, togetherAt } from "./stations.ts";

/** Minimum number of simulated rows in a set that keep their own locks. Rounding then changes the time of a lock by a twelfth at most. */
const ROWS_MIN = 6;

export const ofItems = (scenario: Scenario): NamedLimits[] =>
  Object.entries(scenario.items ?? {}).flatMap(([name, item]): NamedLimits[] => [
    [`items.${name}: its hot rows must get enough simulated requests`, ofLocks(scenario, name, item)],
    [`items.${name}.stock`, ofStock(scenario, item)],
  ]);

/** Rows keep their own locks, or have a sample row. The requests of a batch wait for each other, and a sample has only a k-th of them. */
function ofLocks(scenario: Scenario, name: string, item: Item): number[] {
  const { sets, budgets } = scenario;
  const load = hotRowLoad(scenario, name, item);
  if (load.rateRps === 0 || (item.hot === undefined && !isBusy(load))) return [];
  const withOwnLocks = Math.min(
    thinningMax(item, sets.count),
    (item.hot?.count ?? item.count) / sets.count / ROWS_MIN,
  );
  if (hasBatches(scenario)) return [withOwnLocks];
  return [Math.max(withOwnLocks, isBusy(load) ? ofWaits(load, shortestGoalMs(budgets)) : ofRate(load))];
}

/** A row that gets only a part of its requests has the same part of its stock, in whole units. */
const ofStock = ({ sets }: Scenario, item: Item): number[] =>
  item.stock === undefined ? [] : [thinningMax(item, sets.count) * (item.stock / ROUNDED_MIN)];

/** What the sample rows of an item need to know of its real requests, in all sets together. */
export const feedOfItem = (scenario: Scenario, name: string, item: Item) => ({
  peakRps: locksRps(scenario, name),
  together: togetherAt(hotRowLoad(scenario, name, item)),
});

/** The requests of a set with the fewest hot rows, and the rate at which they would saturate these rows. */
function hotRowLoad(scenario: Scenario, name: string, { count, hot, turn }: Item): StationLoad {
  const { sets } = scenario;
  const { work: statements, legs } = sets.storage;
  const heldMs =
    turn === undefined
      ? slowdownOfSets(scenario) * sum([statements, legs.write, legs.ack], meanMs)
      : meanMs(turn);
  const hotRows = Math.min(count, hot?.count ?? count);
  const ofAnyRow = (1 - (hot?.share ?? 0)) / count;
  const ofHotRow = ofAnyRow + (hot?.share ?? 0) / hotRows;
  const inSet = (rows: number) => Math.max(1, Math.floor(rows / sets.count));
  const ofSet = inSet(hotRows) * ofHotRow + (inSet(count) - inSet(hotRows)) * ofAnyRow;
  return { rateRps: ofSet * locksRps(scenario, name), capacityRps: ((1000 / heldMs) * ofSet) / ofHotRow };
}

/** How often the rows of an item are locked at the peak. */
function locksRps(scenario: Scenario, name: string): number {
  const { access, services } = estimateLoad(scenario);
  const loads = [access, ...services.values()].flatMap((part) => part.loads);
  return sum(loads, ({ rateRps, work }) =>
    sum(operationsOf(work), ({ share, operation: { write, take } }) =>
      (take ?? write) === name ? rateRps * share : 0,
    ),
  );
}
