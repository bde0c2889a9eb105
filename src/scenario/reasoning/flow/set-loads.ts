/**
 * How load is divided among sets. Estimates treat sets as equal, apart from a few that call `busiestSetShare` or `inBusiestSetRps`. Once
 * `sets.in` has moved a set, they all follow its users.
 */
import { max, sum } from "d3-array";
import { hasPlacedSets } from "../../names.ts";
import { busiestSetShare, quietestSetShare } from "../../places/sets.ts";
import type { Scenario } from "../../scenario.ts";
import { operationsOf, type WorkStep } from "../../services/operations.ts";
import { isInCells } from "../../services/shards.ts";
import type { ServiceSpec } from "../../services/work.ts";
import { busyPlaces, type LoadEstimate, type PartLoad } from "./flow.ts";
import { regionShares } from "./region-shares.ts";
import { loadsByShard } from "./shard-loads.ts";

/** The loads of the busiest and the quietest set, as multiples of the mean. Both are 1 unless the sets are placed. */
export function skewOfSets(scenario: Scenario): { busiest: number; quietest: number } {
  if (!hasPlacedSets(scenario)) return { busiest: 1, quietest: 1 };
  const { count } = scenario.sets;
  return {
    busiest: count * busiestSetShare(scenario),
    quietest: Math.min(1, count * quietestSetShare(scenario)),
  };
}

/** The load of a service if all its servers were as busy as those of its busiest set. It is unchanged unless it runs in placed sets. */
export function asInBusiestSet(
  scenario: Scenario,
  flow: LoadEstimate,
  service: ServiceSpec,
  total: PartLoad,
): PartLoad {
  if (!isInCells(service) || !hasPlacedSets(scenario)) return total;
  const sets = loadsByShard(scenario, service, total.loads, regionShares(scenario, flow));
  const mean = busyPlaces(total) / sum(sets, ({ servers }) => servers);
  const factor = max(sets, (set) => busyPlaces(set) / set.servers / mean) ?? 1;
  return { ...total, loads: total.loads.map((load) => ({ ...load, rateRps: factor * load.rateRps })) };
}

/** The number of commits, reads or messages that some work makes. */
type CountIn = (work: readonly WorkStep[]) => number;

/** The rate of commits or reads in the busiest of placed sets, or else in an average set. */
export function perSetRps(scenario: Scenario, flow: LoadEstimate, part: PartLoad, countIn: CountIn): number {
  const totalRps = sum(part.loads, ({ rateRps }) => rateRps);
  return hasPlacedSets(scenario)
    ? inBusiestSetRps(scenario, flow, totalRps, countIn)
    : totalRps / scenario.sets.count;
}

/**
 * The rate of commits, reads or messages in the busiest set. Work that names an item runs in the set of its row, wherever the user is.
 *
 * @param totalRps the rate in all sets together
 */
export function inBusiestSetRps(
  scenario: Scenario,
  { access, services }: LoadEstimate,
  totalRps: number,
  countIn: CountIn,
): number {
  const byRowsRps = sum(
    [access, ...services.values()].flatMap(({ loads }) => loads),
    ({ rateRps, work }) => (namesItem(work) ? rateRps * countIn(work) : 0),
  );
  return byRowsRps / scenario.sets.count + (totalRps - byRowsRps) * busiestSetShare(scenario);
}

const namesItem = (work: readonly WorkStep[]): boolean =>
  operationsOf(work).some(
    ({ operation: { read, write, take } }) => typeof (take ?? write ?? read) === "string",
  );
