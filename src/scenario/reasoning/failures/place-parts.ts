import { mapId } from "../../../result/component-id.ts";
import { isOfDatabase } from "../../../result/service-key.ts";
import { ackTimeoutMs } from "../../databases/ack-timeout.ts";
import { DESCRIBED_BY, isImplied } from "../../implied-components.ts";
import { hasPlacedSets } from "../../names.ts";
import type { DatabaseSpec } from "../../parts/databases.ts";
import { queuesByName } from "../../parts/queues.ts";
import { usesCarriers } from "../../parts/traffic.ts";
import { campusesOfQueue, campusesOfSets, regionOfCampus } from "../../places/locations.ts";
import { namedCampuses, serversPerShard } from "../../places/service-places.ts";
import type { Scenario } from "../../scenario.ts";
import { meanMs } from "../../services/times.ts";
import type { ServiceSpec } from "../../services/work.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { MODES } from "./modes.ts";
import type { Part } from "./part.ts";

/** Campuses, regions, lines and the entries of carriers. */
export const placeParts = (scenario: Scenario): Part[] => [
  ...campusParts(scenario),
  ...regionParts(scenario),
  ...lineParts(scenario),
  ...carrierParts(scenario),
];

/** The longest time until health checks have found a server that froze just after a check [ms]. */
export const detectionMs = ({ health }: ServiceSpec): number =>
  health.answeredBy === "nobody"
    ? 0
    : health.every + (health.failures - 1) * Math.max(health.every, health.timeout) + health.timeout;

/** After a failover, calls to the lost part are still open for a moment [ms]. */
const SWITCH_MS = 5000;

/** The time until callers have moved; 0 if they never do. */
export const failoverMs = (afterMs: number = NO_LIMIT): number =>
  afterMs === NO_LIMIT ? 0 : afterMs + SWITCH_MS;

/** A new primary may have to wait for a synchronous replica that is gone. */
export const promotionMs = (database: DatabaseSpec): number =>
  failoverMs(database.failover) + (ackTimeoutMs(database) ?? 0);

export const electionMs = ({ storage: { failover } }: Scenario["sets"]): number =>
  failoverMs(meanMs(failover.detection) + meanMs(failover.election));

/** A place may hold any part, so the slowest failover counts. */
const slowestMs = ({ services = {}, databases = {}, access, sets, queues }: Scenario): number =>
  Math.max(
    ...Object.values(services).map(detectionMs),
    ...Object.values(services).map(({ health }) => failoverMs(health.nodeMonitorGracePeriod)),
    ...Object.values(databases).map(promotionMs),
    electionMs(sets),
    ...Array.from(queuesByName(queues).values(), ({ brokers }) => failoverMs(brokers.failover)),
    ...[access.failover, sets.elsewhere].map(failoverMs),
  );

/** The campuses of the queues that all sets share. */
const sharedQueueCampuses = (scenario: Scenario): string[] =>
  [...queuesByName(scenario.queues).values()].flatMap((queue) =>
    queue.isShared ? campusesOfQueue(scenario, queue) : [],
  );

/**
 * Equal for a pair of regions with the same users and sizes. A database or a shared queue makes a region unique. So do placed sets,
 * and a third region, because routes and detours then differ.
 */
export function likenessOfRegion(scenario: Scenario, region: number): string {
  const { regions, access, services = {}, databases } = scenario;
  const { id = "", name: _, campuses = [], ...settings } = regions[region] ?? {};
  const isHere = (campus: string) => regionOfCampus(scenario, campus) === region;
  const isUnique = sharedQueueCampuses(scenario).some(isHere) || regions.some(({ orders }) => orders === id);
  if (regions.length > 2 || databases !== undefined || isUnique || hasPlacedSets(scenario)) return id;
  return JSON.stringify([
    settings,
    campuses.length,
    typeof access.servers === "number" ? 0 : access.servers[id],
    campusesOfSets(scenario).filter(isHere).length,
    Object.values(services).map((service) =>
      serversPerShard(scenario, region, service).filter((count) => count > 0),
    ),
  ]);
}

/** Whether the file names campuses, or puts anything into a campus. */
function describesCampuses(scenario: Scenario): boolean {
  const { services = {}, databases = {}, queues } = scenario;
  return (
    !isImplied(scenario, DESCRIBED_BY.campuses) ||
    Object.values(databases).some(({ replicas }) => replicas.length > 0) ||
    Object.values(services).some(
      (service) =>
        !isOfDatabase(service) &&
        (service.routing !== undefined || namedCampuses(scenario, 0, service).length > 0),
    ) ||
    [...queuesByName(queues).values()].some((queue) => queue.in !== undefined)
  );
}

/** The loss of all campuses of a region with this share of the users. */
function regionLoss(scenario: Scenario, users: number) {
  const { regions, access } = scenario;
  return {
    share: regions.length > 1 && access.elsewhere !== NO_LIMIT ? 0 : users,
    takeoverMs: Math.max(slowestMs(scenario), failoverMs(access.elsewhere)),
  };
}

/** The loss of one of a region's campuses. The others take over its servers, but its sets only with `sets.elsewhere`. */
const campusLoss = (scenario: Scenario, hasSets: boolean) => ({
  share: hasSets && scenario.sets.elsewhere === NO_LIMIT ? 1 : 0,
  isOfSets: hasSets,
  takeoverMs: slowestMs(scenario),
});

function campusParts(scenario: Scenario): Part[] {
  const isAssumed = !describesCampuses(scenario);
  const homes = campusesOfSets(scenario);
  const ofQueues = sharedQueueCampuses(scenario);
  // Campuses hold different servers of each service, and different replicas if the file places them or their sets.
  const areUnlike =
    Object.keys(scenario.services ?? {}).length > 0 ||
    scenario.sets.storage.placement !== undefined ||
    hasPlacedSets(scenario);
  return scenario.regions.flatMap(({ id, campuses, users }, region) =>
    campuses.map((idc) => ({
      group: "campus",
      part: idc,
      title: `Data centre ${idc}`,
      owner: mapId("campuses", idc),
      ...(campuses.length > 1 ? campusLoss(scenario, homes.includes(idc)) : regionLoss(scenario, users)),
      isAssumed,
      modes: MODES.campus,
      targets: [{ idc }],
      region: id,
      likeness:
        areUnlike || ofQueues.includes(idc)
          ? undefined
          : `${likenessOfRegion(scenario, region)} ${homes.filter((home) => home === idc).length}`,
    })),
  );
}

const regionParts = (scenario: Scenario): Part[] =>
  scenario.regions.map(({ id, users }, region) => ({
    group: "region",
    part: id,
    title: `Region ${id}`,
    owner: mapId("regions", id),
    ...regionLoss(scenario, users),
    isAssumed: scenario.regions.length === 1,
    modes: MODES.region,
    targets: [{ region: id }],
    region: id,
    likeness: likenessOfRegion(scenario, region),
  }));

const lineParts = ({ lines, routes }: Scenario): Part[] =>
  lines.map(({ id }) => ({
    group: "line",
    part: id,
    title: `Line ${id}`,
    owner: mapId("lines", id),
    share: routes.some((route) => route.lines.join() === id && route.via.length === 0) ? 1 : 0,
    takeoverMs: failoverMs(
      Math.max(0, ...routes.map(({ hello, switchTime }) => hello.every * hello.dead + switchTime)),
    ),
    modes: MODES.line,
    targets: [{ line: id }],
  }));

function carrierParts(scenario: Scenario): Part[] {
  if (!usesCarriers(scenario)) return [];
  const { regions, carriers, access } = scenario;
  const isAssumed = isImplied(scenario, DESCRIBED_BY.carriers);
  return regions.flatMap(({ id: region, users }, number) =>
    carriers.entries.map(({ id: carrier }) => ({
      group: "carrier",
      part: `${region}.${carrier}`,
      title: `Carrier ${carrier} in ${region}`,
      owner: mapId("carriers", region, carrier),
      share: carriers.entries.length > 1 ? 0 : users,
      takeoverMs: failoverMs(access.failover),
      isAssumed,
      modes: MODES.carrier,
      targets: [{ region, carrier }],
      region,
      likeness: `${likenessOfRegion(scenario, number)} ${carrier}`,
    })),
  );
}
