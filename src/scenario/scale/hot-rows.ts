/** The coarsest scales that the rows of items allow. */
import { sum } from "d3-array";
import type { LoadEstimate } from "../flow/flow.ts";
import { operationsOf } from "../flow/operations.ts";
import { meanMs } from "../flow/times.ts";
import type { Scenario } from "../scenario.ts";
import { thinningMax } from "./item-rows.ts";
import { hasBatches } from "./not-sampled.ts";
import { BUSY_MIN, type NamedLimits, ofBacklog, ofPool, shortestGoalMs } from "./pools.ts";

/** Minimum number of simulated rows in a set that keep their own locks. Rounding then changes the time of a lock by a twelfth at most. */
const ROWS_MIN = 6;
/** Simulated requests that the hot rows of a set must be able to serve in a second, so that an unforeseen overload shows. */
const CAPACITY_MIN = 12;

export function ofHotRows(scenario: Scenario, flow: LoadEstimate): NamedLimits[] {
  const { items = {}, sets, budgets } = scenario;
  const goalMs = shortestGoalMs(budgets);
  return Object.entries(items).flatMap(([name, item]): NamedLimits[] => {
    const { count, share } = item.hot ?? { count: item.count, share: 1 };
    const { locksRps, heldMs } = lockLoadOf(scenario, flow, name);
    const load = (share * locksRps * heldMs) / 1000 / count;
    if (load === 0 || (item.hot === undefined && ofPool(1, heldMs, load, goalMs).length === 0)) return [];
    const withOwnLocks = Math.min(thinningMax(item, sets.count), count / sets.count / ROWS_MIN);
    const capacityRps = (1000 * Math.max(1, Math.floor(count / sets.count))) / heldMs;
    const withSample = load < BUSY_MIN ? capacityRps / CAPACITY_MIN : ofBacklog(capacityRps, goalMs);
    const k = Math.max(withOwnLocks, hasBatches(scenario) ? 0 : withSample);
    return [[`items.${name}: its hot rows must get enough simulated requests`, [k]]];
  });
}

/** How often the rows of an item are locked, and the mean length of a lock. */
function lockLoadOf({ items, sets }: Scenario, { access, services }: LoadEstimate, name: string) {
  const loads = [access, ...services.values()].flatMap((part) => part.loads);
  const locksRps = sum(loads, ({ rateRps, work }) =>
    sum(operationsOf(work), ({ share, operation: { write, take } }) =>
      (take ?? write) === name ? rateRps * share : 0,
    ),
  );
  const { work: statements, legs } = sets.storage;
  const turn = items?.[name]?.turn;
  return { locksRps, heldMs: sum(turn === undefined ? [statements, legs.write, legs.ack] : [turn], meanMs) };
}
