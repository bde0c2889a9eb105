import { memberId } from "../../result/component-id.ts";
import { homesOfSets, setNames } from "../../scenario/names.ts";
import { clusterServers, clustersOfCampus } from "../../scenario/places/campus-weights.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { needsSets } from "../../scenario/services/work.ts";
import { EVERY_ENTRY } from "../access/access-layer.ts";
import type { RegionIndex } from "../base/numbers.ts";
import { ACCESS_TYPES } from "../carriers/access-type.ts";
import { entryWeights } from "../carriers/carrier.ts";

/** One access cluster: where it is and how many real servers it has. */
export interface PlannedCluster {
  id: string;
  region: RegionIndex;
  /** The carrier entry whose users it takes, or `EVERY_ENTRY`. */
  entry: number;
  idc: string;
  servers: number;
}

/** One set of the plan: its name and home. */
export interface PlannedSet {
  index: number;
  name: string;
  region: RegionIndex;
  /** Index of the home IDC over all regions. */
  idc: number;
  /** When it begins to take new orders [ms]; 0 for a set that exists from the start. */
  joinsAtMs: number;
}

export interface PlannedIdc {
  id: string;
  region: RegionIndex;
  /** Index among the campuses of its region. */
  place: number;
}

/**
 * The locations of all parts, computed once from the scenario, and equal for every district and scale. The access
 * servers are spread over the clusters of each campus.
 */
export interface SitePlan {
  idcs: readonly PlannedIdc[];
  sets: readonly PlannedSet[];
  clusters: readonly PlannedCluster[];
  /** By region: the region whose sets take its users' orders. */
  ordersIn: readonly number[];
  /** By region: share of its users by carrier entry, summing to 1. */
  entryShare: readonly (readonly number[])[];
  /** By region and entry: users by access type. */
  entryWeights: readonly (readonly (readonly number[])[])[];
}

export function makeSitePlan(scenario: Scenario): SitePlan {
  const idcs = scenario.regions.flatMap((region, index) =>
    region.campuses.map((id, place): PlannedIdc => ({ id, region: index, place })),
  );
  // If no request needs sets, the system has no sets.
  const planned = needsSets(scenario) ? scenario.sets : { ...scenario.sets, count: 0, joins: [] };
  const { count, joins } = planned;
  const joinTimes = joins.flatMap((join) => new Array<number>(join.count).fill(join.at));
  const homes = homesOfSets({ ...scenario, sets: planned });
  const sets = setNames({ sets: planned }).map((name, index): PlannedSet => {
    const idc = homes[index];
    const { region } = idcs[idc];
    return { index, name, idc, region, joinsAtMs: index < count ? 0 : joinTimes[index - count] };
  });
  const { carriers, regions } = scenario;
  const weights = regions.map(({ mix = carriers.mix }) => {
    const byType = ACCESS_TYPES.map((type) => mix[type]);
    return carriers.entries.map((entry) => entryWeights(byType, entry));
  });
  return {
    idcs,
    sets,
    clusters: spreadServers(scenario, idcs),
    ordersIn: scenario.regions.map(({ orders }, region) =>
      orders === undefined ? region : scenario.regions.findIndex(({ id }) => id === orders),
    ),
    entryShare: weights.map(sharesOf),
    entryWeights: weights,
  };
}

/** Share of each entry, given its users by access type. */
function sharesOf(weights: readonly (readonly number[])[]): number[] {
  const sums = weights.map((byType) => byType.reduce((sum, share) => sum + share, 0));
  const total = sums.reduce((sum, share) => sum + share, 0);
  return sums.map((share) => share / total);
}

function spreadServers(scenario: Scenario, idcs: readonly PlannedIdc[]): PlannedCluster[] {
  const clusters = clustersOfCampus(scenario);
  const servers = clusterServers(scenario);
  const isForAll = scenario.access.balancing === "region";
  const planned = idcs.flatMap((idc, campus) =>
    clusters.map(
      (cluster, index): PlannedCluster => ({
        id: memberId(idc.id, cluster),
        region: idc.region,
        entry: isForAll ? EVERY_ENTRY : index,
        idc: idc.id,
        servers: servers[campus * clusters.length + index],
      }),
    ),
  );
  // A load balancer does not need a server in each campus.
  return isForAll ? planned.filter((cluster) => cluster.servers > 0) : planned;
}

/** Sets of one region that begin to take new orders at the same time. */
interface Join {
  atMs: number;
  count: number;
}

/** The joins after startMs, in the order of time; `sets` must be in the order in which they join. */
export function joinsOf(sets: readonly PlannedSet[], startMs: number): Join[] {
  const joins: Join[] = [];
  for (const { joinsAtMs } of sets) {
    const last = joins.at(-1);
    if (joinsAtMs <= startMs) continue;
    if (last?.atMs === joinsAtMs) last.count++;
    else joins.push({ atMs: joinsAtMs, count: 1 });
  }
  return joins;
}
