import { serversIn } from "../places/service-places.ts";
import type { Scenario } from "../scenario.ts";
import { shardShares } from "../services/work.ts";
import type { LoadEstimate, PartLoad } from "./flow.ts";
import { regionShares } from "./region-shares.ts";

/** The load of each shard of a service, in each region. For a database, the load of its busiest instance. */
export function shardLoads(scenario: Scenario, flow: LoadEstimate, name: string): PartLoad[] {
  const service = scenario.services?.[name];
  const total = flow.services.get(name);
  if (service === undefined || total === undefined) return [];
  if (flow.databases.has(name)) return [total];
  const { threads, cores = Number.POSITIVE_INFINITY, largest } = service;
  const inRegions = regionShares(scenario, flow);
  return scenario.regions.flatMap((_, region) => {
    const shards = serversIn(scenario, region, service).filter((servers) => servers > 0);
    const shares = shardShares(shards.length, largest);
    return shards.map((servers, shard) => ({
      ...total,
      places: threads === "none" ? total.places : servers * threads,
      cores: servers * cores,
      loads: total.loads.map((load) => ({
        ...load,
        rateRps: load.rateRps * (inRegions.get(load.kind)?.[region] ?? 0) * (shares[shard] ?? 0),
      })),
    }));
  });
}
