import { sum } from "d3-array";
import { idcIds } from "../names.ts";
import type { Scenario } from "../scenario.ts";
import type { ServiceSpec } from "../services/work.ts";
import { regionOfCampus } from "./locations.ts";
import { campusesOfService, namedCampuses, serversPerShard } from "./service-places.ts";

/**
 * The share of a cluster's cores that is in some data centres. A scenario does not place its nodes, so they are taken to be spread like
 * the cores that its servers reserve at the start. Standby data centres without any servers count by their number.
 */
export function nodeShare(scenario: Scenario, campuses: readonly string[]): number {
  const all = idcIds(scenario);
  const reservedIn = (campus: string) =>
    sum(Object.entries(scenario.services ?? {}), ([name, service]) => {
      if (scenario.databases?.[name] !== undefined) return 0;
      const { pod, scaling, cores = 1 } = service;
      return (pod?.request || scaling?.request || cores) * serversOfCampus(scenario, service, campus);
    });
  return sum(campuses, reservedIn) / sum(all, reservedIn) || campuses.length / all.length;
}

function serversOfCampus(scenario: Scenario, service: ServiceSpec, campus: string): number {
  const region = regionOfCampus(scenario, campus);
  const named = new Map(namedCampuses(scenario, region, service));
  if (named.size > 0) return named.get(campus) ?? 0;
  // A service with servers for each set lists a data centre once for each of its sets.
  const hosts = campusesOfService(scenario, service).filter((id) => regionOfCampus(scenario, id) === region);
  const share = hosts.filter((id) => id === campus).length / Math.max(1, hosts.length);
  return share * sum(serversPerShard(scenario, region, service));
}
