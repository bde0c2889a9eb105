import { serversPerShard } from "../../places/service-places.ts";
import type { Scenario } from "../../scenario.ts";
import { type ServiceSpec, shardShares } from "../../services/work.ts";
import type { LoadEstimate, PartLoad } from "./flow.ts";
import { regionShares } from "./region-shares.ts";

export interface ShardLoad extends PartLoad {
  readonly servers: number;
}

/**
 * The load of each shard of a service, in one region or in each. For a database, the load of its busiest instance.
 *
 * @param size the service's servers, if an autoscaler or an action has changed them
 */
export function shardLoads(
  scenario: Scenario,
  flow: LoadEstimate,
  name: string,
  region?: string,
  size?: ServiceSpec["servers"],
): ShardLoad[] {
  const service = scenario.services?.[name];
  const total = flow.services.get(name);
  if (service === undefined || total === undefined) return [];
  if (flow.databases.has(name)) return [{ ...total, servers: 1 }];
  const { threads, cores = Number.POSITIVE_INFINITY } = service;
  return loadsByShard(scenario, service, total.loads, regionShares(scenario, flow), size)
    .filter(({ regionId }) => (region ?? regionId) === regionId)
    .map(({ servers, loads }) => ({
      ...total,
      servers,
      places: threads === "none" ? total.places : servers * threads,
      cores: servers * cores,
      loads,
    }));
}

/**
 * Divides the loads of a service. Calls go to the nearest region with servers, and to the shard with their user's data.
 *
 * @param size the service's servers, if an autoscaler has changed them
 */
export function loadsByShard(
  scenario: Scenario,
  service: ServiceSpec,
  loads: PartLoad["loads"],
  inRegions: ReturnType<typeof regionShares>,
  size?: ServiceSpec["servers"],
) {
  return scenario.regions.flatMap(({ id: regionId }, region) => {
    const shards = serversPerShard(scenario, region, service, size).filter((servers) => servers > 0);
    const shares = shardShares(shards.length, service.largest);
    return shards.map((servers, shard) => ({
      regionId,
      isOnlyShard: shards.length === 1,
      servers,
      loads: loads.map((load) => ({
        ...load,
        rateRps: load.rateRps * ((inRegions.get(load.kind)?.[region] ?? 0) * (shares[shard] ?? 0)),
      })),
    }));
  });
}
