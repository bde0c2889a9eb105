import { greatest, sum } from "d3-array";
import type { ServerCounts } from "../../parts/access.ts";
import { serversPerShard } from "../../places/service-places.ts";
import type { Scenario } from "../../scenario.ts";
import type { ServiceSpec } from "../../services/work.ts";
import type { OfferedLoad } from "./work-loads.ts";

/** A load, and the servers that get it. */
export interface PlacedLoad {
  /** The id of the region; undefined for all regions together. */
  readonly region?: string;
  readonly loads: readonly OfferedLoad[];
  readonly servers: number;
}

/** Servers are whole numbers, so a region that is busier than the mean by less than this factor is not worth naming. */
const BUSIER = 1.05;

/** The region whose servers have the most load each, or the whole if the load is even. Servers do not help those of another region. */
export function busiestOf(
  whole: PlacedLoad,
  regions: readonly PlacedLoad[],
  busy: (load: PlacedLoad) => number,
): PlacedLoad {
  const perServer = (load: PlacedLoad) => (load.servers === 0 ? 0 : busy(load) / load.servers);
  const busiest = greatest(regions, perServer);
  return busiest !== undefined && perServer(busiest) > BUSIER * perServer(whole) ? busiest : whole;
}

/**
 * The load of a service in each region.
 *
 * @param shares the result of `regionShares`
 * @param servers all its servers; by default those with which it begins
 */
export function loadsByRegion(
  scenario: Scenario,
  service: ServiceSpec,
  loads: readonly OfferedLoad[],
  shares: ReadonlyMap<string, readonly number[]>,
  servers?: ServerCounts,
): PlacedLoad[] {
  return scenario.regions.map(({ id }, region) => ({
    region: id,
    loads: loads.map((load) => ({ ...load, rateRps: load.rateRps * (shares.get(load.kind)?.[region] ?? 0) })),
    servers: sum(serversPerShard(scenario, region, service, servers)),
  }));
}
