import { range } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import { homesOfSets, idcIds } from "../names.ts";
import type { QueueSpec } from "../parts/queues.ts";
import type { CacheSpec } from "../parts/services.ts";
import type { Fault, Scenario } from "../scenario.ts";

/** A location is a region's edge or a campus. Edges have the numbers of their regions, and the campuses follow, region by region. */
export const locationOfCampus = (scenario: Scenario, campus: string): number =>
  scenario.regions.length + idcIds(scenario).indexOf(campus);

/** By location: its region. */
export const regionsOfLocations = ({ regions }: Scenario): number[] => [
  ...regions.keys(),
  ...regions.flatMap(({ campuses }, region) => campuses.map(() => region)),
];

/** The number of the region that a campus is in, or that has this identifier itself; -1 if there is none. */
export function regionOfPlace({ regions }: Pick<Scenario, "regions">, place: string): number {
  const region = regions.findIndex(({ id }) => id === place);
  return region >= 0 ? region : regionOfCampus({ regions }, place);
}

export const regionOfCampus = ({ regions }: Pick<Scenario, "regions">, campus: string): number =>
  regions.findIndex(({ campuses }) => campuses.includes(campus));

/** The campus of each set. */
export function campusesOfSets(scenario: Scenario): string[] {
  const campuses = idcIds(scenario);
  return homesOfSets(scenario).flatMap((home) => campuses[home] ?? []);
}

/**
 * The campus of each replica of the sets in `home`. The scenario gives its distance from there, in campuses and in regions with sets, and
 * both wrap around. By default, replica n is n campuses away.
 */
export function campusesOfReplicas({ regions: all, sets }: Scenario, home: string): string[] {
  const { replicas, placement, regions } = sets.storage;
  const homes = all.filter(({ id, orders = id }) => orders === id);
  const region = homes.findIndex(({ campuses }) => campuses.includes(home));
  const place = homes[region]?.campuses.indexOf(home) ?? 0;
  return range(replicas).map((replica) => {
    const campuses = homes[(region + (regions?.[replica] ?? 0)) % homes.length]?.campuses ?? [];
    return campuses[(place + (placement?.[replica] ?? replica)) % campuses.length] ?? home;
  });
}

/** Whether sets have replicas in other regions than their own. */
export const hasReplicasAbroad = (scenario: Scenario): boolean =>
  [...new Set(campusesOfSets(scenario))].some((home) =>
    campusesOfReplicas(scenario, home).some(
      (campus) => regionOfCampus(scenario, campus) !== regionOfCampus(scenario, home),
    ),
  );

/** The campuses with the brokers and consumers of a queue. */
export const campusesOfQueue = (scenario: Scenario, queue: QueueSpec): readonly string[] =>
  queue.in ?? [...new Set(campusesOfSets(scenario).slice(0, queue.isShared ? 1 : undefined))];

/** The campuses that a call's cache names: one in each region of the caller, or none. */
export const campusesOfCache = (cache: CacheSpec | undefined): string[] => [cache?.in ?? []].flat();

/** The campuses that a fault takes away from users and from all other campuses. */
export function campusesTakenBy(fault: Fault, { regions }: Pick<Scenario, "regions">): readonly string[] {
  if (hasTrait(fault, "stops dataCentre", "cuts dataCentre")) return [fault.idc];
  return hasTrait(fault, "stops region")
    ? (regions.find(({ id }) => id === fault.region)?.campuses ?? [])
    : [];
}

/** The lines between two regions, in either direction. */
export const linesBetween = ([a, b]: readonly [string, string], { lines }: Scenario): Scenario["lines"] =>
  lines.filter(({ between }) => between.includes(a) && between.includes(b));

/** One-way delay of the main line between two regions [ms]. */
export const mainDelayMs = (scenario: Scenario, from: number, to: number): number =>
  mainLine(scenario, from, to)?.delay ?? 0;

export function mainLine({ regions, routes, lines }: Scenario, from: number, to: number) {
  if (from === to) return undefined;
  const ends = [from, to].map((region) => regions[region]?.id ?? "");
  const route = routes.find(({ between }) => ends.every((id) => between.includes(id)));
  return lines.find(({ id }) => id === route?.lines[0]);
}
