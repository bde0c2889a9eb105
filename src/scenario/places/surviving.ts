import { sum } from "d3-array";
import { activeFaults } from "../names.ts";
import { type ServerCounts, totalOf } from "../parts/access.ts";
import type { Scenario } from "../scenario.ts";
import type { ServiceSpec } from "../services/work.ts";
import { campusesTakenBy } from "./locations.ts";
import { withNewServers } from "./new-servers.ts";
import { campusesIn, hostOf, serversPerShard } from "./service-places.ts";

/** The campuses that the faults of a scenario take, and the regions that lose all of theirs. */
export function lostPlaces(scenario: Scenario): string[] {
  const campuses = activeFaults(scenario).flatMap((fault) => campusesTakenBy(fault, scenario));
  const regions = scenario.regions.filter((region) => region.campuses.every((id) => campuses.includes(id)));
  return [...campuses, ...regions.map(({ id }) => id)];
}

/** Numbers of a service's servers by place. A total is divided among the regions, as a run divides it. */
export const byPlace = (
  scenario: Scenario,
  service: ServiceSpec,
  servers: ServerCounts,
): Record<string, number> =>
  typeof servers === "object"
    ? { ...servers }
    : Object.fromEntries(
        scenario.regions
          .map(({ id }, region) => [id, sum(serversPerShard(scenario, region, service, servers))] as const)
          .filter(([, count]) => count > 0),
      );

/** The regions with servers of a service that no fault takes; undefined if that is all of them, or none. */
export function survivingHosts(scenario: Scenario, service: ServiceSpec): string[] | undefined {
  const lost = lostPlaces(scenario);
  const hosts = scenario.regions.filter((_, region) => hostOf(scenario, region, service) === region);
  const left = hosts.flatMap(({ id }) => (lost.includes(id) ? [] : id));
  return left.length === 0 || left.length === hosts.length ? undefined : left;
}

/** The part of some servers of a service that stands in regions which no fault takes. */
export function survivingServers(scenario: Scenario, service: ServiceSpec, servers: ServerCounts): number {
  const hosts = survivingHosts(scenario, service);
  return hosts === undefined
    ? totalOf(servers)
    : sum(scenario.regions, ({ id }, region) =>
        hosts.includes(id) ? sum(serversPerShard(scenario, region, service, servers)) : 0,
      );
}

/**
 * Raises numbers of a service's servers until the regions that no fault takes can share `needed` servers as they share the users. Returns
 * the same value if no number is too low.
 */
export function raisedTo(
  scenario: Scenario,
  service: ServiceSpec,
  servers: ServerCounts,
  needed: number,
): ServerCounts {
  const hosts = survivingHosts(scenario, service);
  if (hosts === undefined && typeof servers === "number") return Math.max(servers, needed);
  const { regions } = scenario;
  const isHost = (region: number) =>
    hostOf(scenario, region, service) === region && (hosts?.includes(regions[region]?.id ?? "") ?? true);
  const users = regions.map((_, host) =>
    isHost(host)
      ? sum(regions, (from, region) => (hostOf(scenario, region, service) === host ? from.users : 0))
      : 0,
  );
  // Standby regions share the users equally.
  const weights = sum(users) > 0 ? users : regions.map((_, region) => Number(isHost(region)));
  const places = byPlace(scenario, service, servers);
  const raised = regions.flatMap(({ id }, region) => {
    const wanted = Math.ceil((needed * (weights[region] ?? 0)) / sum(weights) - 1e-9);
    const now = sum(serversPerShard(scenario, region, service, servers));
    if (wanted <= now) return [];
    const campuses = campusesIn(scenario, region, places);
    if (campuses.length === 0) return [[id, wanted] as const];
    const counts = withNewServers(scenario, campuses, wanted, service.scaling?.max);
    return campuses.map(([campus, count], i) => [campus, counts[i] ?? count] as const);
  });
  return raised.length === 0 ? servers : { ...places, ...Object.fromEntries(raised) };
}
