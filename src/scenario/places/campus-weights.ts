import { sum } from "d3-array";
import type { Scenario } from "../scenario.ts";
import type { Count } from "../units/unit.ts";

/**
 * How the access servers are spread over the campuses, in the order of the regions: evenly over regions with sets of their own. A region
 * whose orders are elsewhere has as many servers for each user as these regions have on average.
 */
export function campusWeights(regions: Scenario["regions"]): number[] {
  const homes = regions.filter(({ orders }) => orders === undefined);
  const campuses = homes.reduce((sum, region) => sum + region.campuses.length, 0);
  const users = homes.reduce((sum, region) => sum + region.users, 0);
  return regions.flatMap(({ orders, users: regionUsers, campuses: regionCampuses }) =>
    regionCampuses.map(() =>
      orders === undefined ? 1 : ((regionUsers / regionCampuses.length) * campuses) / users,
    ),
  );
}

/** The clusters of access servers in each campus: one for each carrier, or a single cluster. */
export function clustersOfCampus({ carriers, access }: Pick<Scenario, "carriers" | "access">): string[] {
  return access.balancing === "region" ? ["access"] : carriers.entries.map(({ id }) => id);
}

/** Cores of an access server that can work at the same time. */
export function coresOf({ workers, cores = workers }: Scenario["access"]): number {
  return Math.min(workers, cores);
}

/**
 * Real access servers of each cluster, by campus. They are whole numbers and as even as possible: a boundary is the rounded sum
 * of everything before it.
 */
export function clusterServers(scenario: Scenario): number[] {
  const { regions, access } = scenario;
  const { servers } = access;
  const each = clustersOfCampus(scenario).map(() => 1);
  if (typeof servers === "number")
    return spread(
      servers,
      campusWeights(regions).flatMap((weight) => each.map(() => weight)),
    );
  return regions.flatMap(({ id, campuses }) =>
    spread(
      servers[id] ?? 0,
      campuses.flatMap(() => each),
    ),
  );
}

function spread(servers: number, weights: readonly number[]): number[] {
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  let before = 0;
  let given = 0;
  return weights.map((weight) => {
    before += weight;
    const count = Math.floor((before * servers) / total) - given;
    given += count;
    return count;
  });
}

/** Real access servers of each carrier, region by region; a region that only passes traffic on has none. */
export function serversByCarrier(scenario: Scenario): number[][] {
  const carriers = clustersOfCampus(scenario).length;
  const clusters = clusterServers(scenario);
  let first = 0;
  return scenario.regions.map(({ campuses }) => {
    const regionClusters = clusters.slice(first, first + campuses.length * carriers);
    first += regionClusters.length;
    return Array.from({ length: carriers }, (_, carrier) =>
      sum(regionClusters.filter((_, cluster) => cluster % carriers === carrier)),
    );
  });
}

/** Real access servers, by the id of their region. */
export function accessServersByRegion(scenario: Scenario): Record<string, Count> {
  const servers = serversByCarrier(scenario);
  return Object.fromEntries(
    scenario.regions.map(({ id }, region) => [id, sum(servers[region] ?? []) as Count]),
  );
}

/** Real access servers of all regions together. */
export function accessServers({ access: { servers } }: Scenario): number {
  return typeof servers === "number"
    ? servers
    : Object.values(servers).reduce((sum, count) => sum + count, 0);
}
