import { range, sort, sum } from "d3-array";
import { distributeByShares } from "../../result/distribute.ts";
import type { ServerCounts } from "../parts/access.ts";
import type { Scenario } from "../scenario.ts";
import { isInCells } from "../services/shards.ts";
import type { ServiceSpec } from "../services/work.ts";
import { firstServers } from "../services/work.ts";
import { hostsOfCells, serversOfCells } from "./cell-places.ts";
import { campusesOfSets, mainDelayMs, regionOfCampus, regionOfPlace } from "./locations.ts";

type Regions = Pick<Scenario, "regions">;

/** By region: the servers that a service names for it and for its campuses; undefined if the service names no places. */
export function namedServers(
  scenario: Regions,
  { servers }: Pick<ServiceSpec, "servers">,
): number[] | undefined {
  if (typeof servers !== "object") return undefined;
  return scenario.regions.map((_, region) =>
    sum(Object.entries(servers), ([place, count]) => (regionOfPlace(scenario, place) === region ? count : 0)),
  );
}

/**
 * Number of real servers of each shard in a region.
 *
 * @param total servers of all regions together or by place, as a scaling rule or an action sets them; by default as the service begins
 */
export function serversPerShard(
  scenario: Scenario,
  region: number,
  service: ServiceSpec,
  total?: ServerCounts,
): number[] {
  const { shards } = service;
  const all = total ?? firstServers(service);
  if (shards === "sets")
    return serversOfCells(
      scenario,
      region,
      serversForCells(scenario, service, all),
      service.scaling !== undefined,
    );
  const named = namedServers(scenario, typeof all === "object" ? { servers: all } : service)?.[region];
  const own =
    typeof all === "number" && named !== 0
      ? Math.max(shards, distributeByShares(all, sharesOfServers(scenario, service), shards)[region] ?? 0)
      : (named ?? shards);
  return range(shards).map((i) => Math.floor(((i + 1) * own) / shards) - Math.floor((i * own) / shards));
}

/** The servers of a service in cells: by region if the service names places, or else their total. */
function serversForCells(
  scenario: Scenario,
  service: ServiceSpec,
  all: ServerCounts | undefined,
): number[] | number {
  const named = namedServers(scenario, service);
  if (typeof all !== "number") return namedServers(scenario, { servers: all }) ?? 0;
  return named === undefined ? all : distributeByShares(all, sharesOfServers(scenario, service));
}

/** By region: its share of a service's servers. That follows the servers which the service names, or else the users. */
function sharesOfServers(scenario: Scenario, service: ServiceSpec): number[] {
  const named = namedServers(scenario, service);
  return named?.map((servers) => servers / sum(named)) ?? scenario.regions.map(({ users }) => users);
}

/** The regions that take a region's calls to a service, the nearest first; empty if the region has servers of its own. */
export function hostsAfar(scenario: Scenario, region: number, service: ServiceSpec): number[] {
  const named = namedServers(scenario, service);
  if (isInCells(service)) {
    const { id = "", orders = id } = scenario.regions[region] ?? {};
    const set = campusesOfSets(scenario).findIndex(
      (campus) => regionOfCampus(scenario, campus) === regionOfPlace(scenario, orders),
    );
    return [hostsOfCells(scenario, named)[set] ?? region].filter((host) => host !== region);
  }
  if (named === undefined || named[region] !== 0) return [];
  const hosts = range(named.length).filter((other) => named[other] !== 0);
  return sort(hosts, (host) => mainDelayMs(scenario, region, host));
}

/** Whether calls to a service may cross a line. */
export const isCalledFromAfar = (scenario: Regions, service: ServiceSpec): boolean =>
  isInCells(service) ? scenario.regions.length > 1 : (namedServers(scenario, service)?.includes(0) ?? false);

/** The region whose servers take a region's calls to a service, while all lines work. */
export const hostOf = (scenario: Scenario, region: number, service: ServiceSpec): number =>
  hostsAfar(scenario, region, service)[0] ?? region;

/** The campuses of a region that a service names, with their servers; empty if its servers go to all campuses in turn. */
export const namedCampuses = (
  scenario: Regions,
  region: number,
  { servers }: ServiceSpec,
): [string, number][] => campusesIn(scenario, region, servers);

/** The campuses of a region for which some numbers of servers are above 0, with these numbers. */
export function campusesIn(
  { regions }: Regions,
  region: number,
  servers: ServerCounts | undefined,
): [string, number][] {
  return Object.entries(typeof servers === "object" ? servers : {}).filter(
    ([place, count]) =>
      count > 0 && regions[region]?.campuses.includes(place) && !regions.some(({ id }) => id === place),
  );
}

/** The campuses of a region that are sure to begin with a server of a service without shards. */
export function campusesWithServers(scenario: Scenario, region: number, service: ServiceSpec): string[] {
  if (service.shards !== 1) return [];
  const named = namedCampuses(scenario, region, service).map(([campus]) => campus);
  const campuses = named.length > 0 ? named : (scenario.regions[region]?.campuses ?? []);
  return sum(serversPerShard(scenario, region, service)) >= campuses.length ? [...campuses] : [];
}

/** By set: the region with its servers of a service, and their campus. They stand with the set, unless the service names other places. */
export function placesOfCells(
  scenario: Scenario,
  service: ServiceSpec,
): { region: number; campus: string | undefined }[] {
  const homes = campusesOfSets(scenario);
  return hostsOfCells(scenario, namedServers(scenario, service)).map((region, set) => {
    const isAtHome =
      regionOfCampus(scenario, homes[set] ?? "") === region &&
      namedCampuses(scenario, region, service).length === 0;
    return { region, campus: isAtHome ? homes[set] : undefined };
  });
}

/** Whether all servers that a service in sets has in a region are in the data centres of their sets, and so go down with these. */
export const standsWithSets = (scenario: Scenario, service: ServiceSpec, region: number): boolean =>
  placesOfCells(scenario, service).every((cell) => cell.region !== region || cell.campus !== undefined);

/** The campuses that may have servers of a service. */
export const campusesOfService = (scenario: Scenario, service: ServiceSpec): string[] =>
  scenario.regions.flatMap(({ campuses }, region) => {
    if (namedServers(scenario, service)?.[region] === 0) return [];
    const named = namedCampuses(scenario, region, service);
    const spread = named.length === 0 ? campuses : named.map(([campus]) => campus);
    if (!isInCells(service)) return spread;
    return placesOfCells(scenario, service).flatMap((cell) =>
      cell.region === region ? (cell.campus ?? spread) : [],
    );
  });
