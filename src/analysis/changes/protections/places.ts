/** Protections against the loss of a place: a data centre or a region. */
import { sum } from "d3-array";
import { durationText } from "../../../result/number-text.ts";
import { withWrittenServices } from "../../../result/service-key.ts";
import { listText } from "../../../result/text/listed.ts";
import { serversOverride } from "../../../scenario/parts/access.ts";
import { confinedServices } from "../../../scenario/places/confined-services.ts";
import { hasReplicasAbroad, regionOfCampus } from "../../../scenario/places/locations.ts";
import { namedCampuses, serversPerShard } from "../../../scenario/places/service-places.ts";
import { byPlace, lostPlaces } from "../../../scenario/places/surviving.ts";
import { homesInUse, partsInUse } from "../../../scenario/reasoning/tested/parts-in-use.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { isInCells } from "../../../scenario/services/shards.ts";
import { firstServers, type ServiceSpec, serverCount } from "../../../scenario/services/work.ts";
import { hasOnlyCustomRequests } from "../../../scenario/steps.ts";
import { duration, NO_LIMIT } from "../../../scenario/units/unit.ts";
import { combined } from "../change.ts";
import { allOf, type Condition, onlyIf } from "../condition.ts";
import type { SettingChange } from "../settings/change.ts";
import { mayHoldData } from "../settings/essential-work.ts";
import {
  afterText,
  FAILOVER_MS,
  failoverTimesMs,
  omittedIf,
  type Protection,
  type Symptoms,
} from "./protection.ts";

export const isDataCentreLost = ({ scenario }: Symptoms): boolean => lostPlaces(scenario).length > 0;

/** Whether some users lose their region, and another region is left. */
export function isRegionLost({ scenario }: Symptoms): boolean {
  const lostRegions = scenario.regions.filter(({ id }) => lostPlaces(scenario).includes(id));
  return lostRegions.length < scenario.regions.length && lostRegions.some(({ users }) => users > 0);
}

/** What the key `elsewhere` of each section moves. */
const MOVES = {
  sets: "databases to their replicas in another data centre",
  access: "users to another region",
};

/**
 * New or faster failovers. If the scenario has a failover, the first change only adds the prerequisites.
 *
 * @param prerequisites changes without which a failover does not help
 * @param dataCondition what the failover assumes about the data at its target
 */
function failovers(
  scenario: Scenario,
  section: keyof typeof MOVES,
  prerequisites: readonly SettingChange[],
  dataCondition?: Condition,
): SettingChange[] {
  const { elsewhere } = scenario[section];
  const todayMs = elsewhere === NO_LIMIT ? undefined : elsewhere;
  const changes: SettingChange[] = [];
  if (todayMs !== undefined && prerequisites.length > 0)
    changes.push({ ...combined(prerequisites), condition: dataCondition });
  for (const ms of failoverTimesMs(todayMs)) {
    const isFast = ms < (todayMs ?? FAILOVER_MS);
    const failover = {
      what: `a failover of ${MOVES[section]} ${afterText(ms, todayMs)}`,
      overrides: [`${section}.elsewhere=${duration.print(ms)}`],
      condition: allOf(dataCondition, isFast ? onlyIf("fastFailover") : undefined),
    };
    changes.push(combined([failover, ...prerequisites]));
  }
  return changes;
}

/** A failover of the sets in lost data centres. `sets.elsewhere` moves only a set's database, so the set also needs servers in a second data centre. */
export function movedSets({ scenario }: Symptoms): Protection[] {
  const inUse = partsInUse(scenario);
  const lost = lostPlaces(scenario);
  const lostHomes = homesInUse(inUse).filter((dataCentre) => lost.includes(dataCentre));
  if (lostHomes.length === 0) return [];
  const regionOf = (dataCentre: string) => scenario.regions[regionOfCampus(scenario, dataCentre)]?.id ?? "";
  const mustLeaveRegion = lostHomes.some((dataCentre) => lost.includes(regionOf(dataCentre)));
  // The servers of a set cannot run in another region.
  if (mustLeaveRegion && [...inUse.called].some((name) => isInCells(scenario.services?.[name]))) return [];

  const spreadServers: SettingChange[] = [];
  for (const { name, override } of confinedServices(scenario, inUse.called)) {
    if (override === undefined) continue;
    spreadServers.push({
      what: `spreading each set’s servers of ${name} over data centres`,
      overrides: [override],
    });
  }
  const lacksOnlyFailover = scenario.sets.elsewhere === NO_LIMIT && spreadServers.length === 0;
  const dataCondition = mustLeaveRegion ? remoteDataCondition(scenario) : undefined;
  return [
    ...omittedIf(lacksOnlyFailover, "sets.elsewhere"),
    ...failovers(scenario, "sets", spreadServers, dataCondition),
  ];
}

/** Without replicas in another region, a run assumes that the sets' data is there. */
const remoteDataCondition = (scenario: Scenario): Condition | undefined =>
  hasReplicasAbroad(scenario) ? undefined : onlyIf("hasDataInOtherRegion");

/** A failover of the users of a lost region, with servers for them in another region. */
export function movedUsers({ scenario }: Symptoms): Protection[] {
  const omitted = omittedIf(scenario.access.elsewhere === NO_LIMIT, "access.elsewhere");
  // Users who shake or send packets stay in their region.
  if (!hasOnlyCustomRequests(scenario)) return omitted;
  const { reads, writes, called } = partsInUse(scenario);
  const newServers = serversInOtherRegion(scenario, called);
  let dataCondition: Condition | undefined;
  // A service that runs in one region may keep data that the file does not describe.
  if (newServers.length > 0) dataCondition = onlyIf("hasDataInOtherRegion");
  else if (reads || writes) dataCondition = remoteDataCondition(scenario);
  return [...omitted, ...failovers(scenario, "access", newServers, dataCondition)];
}

/** The services that requests call, and that do not run in each set. */
const sharedServices = (scenario: Scenario, called: ReadonlySet<string>) =>
  Object.entries(withWrittenServices(scenario).services ?? {}).filter(
    ([name, service]) => called.has(name) && !isInCells(service),
  );

const serversByPlace = (scenario: Scenario, service: ServiceSpec) =>
  byPlace(scenario, service, firstServers(service) ?? serverCount(service, scenario));

/** For each shared service that loses all its servers: as many again in a region that is left. */
function serversInOtherRegion(scenario: Scenario, called: ReadonlySet<string>): SettingChange[] {
  const lost = lostPlaces(scenario);
  const { id: spareRegion = "" } = scenario.regions.find(({ id }) => !lost.includes(id)) ?? {};
  const changes: SettingChange[] = [];
  for (const [name, service] of sharedServices(scenario, called)) {
    const places = serversByPlace(scenario, service);
    const survivors = sum(Object.entries(places), ([place, servers]) => (lost.includes(place) ? 0 : servers));
    if (survivors > 0) continue;
    const count = serverCount(service, scenario);
    changes.push({
      what: `${count} more ${count === 1 ? "server" : "servers"} of ${name}, in ${spareRegion}`,
      overrides: [`services.${name}.servers=${serversOverride({ ...places, [spareRegion]: count })}`],
    });
  }
  return changes;
}

/** For each shared service that loses all its servers in a region: as many again in a data centre of that region that is left. */
export function serversInOtherDataCentre({ scenario, result }: Symptoms): Protection[] {
  const lost = lostPlaces(scenario);
  const changes: Protection[] = [];
  for (const [name, service] of sharedServices(scenario, partsInUse(scenario).called)) {
    if (service.scaling !== undefined) continue;
    for (const [region, { id, campuses: dataCentres }] of scenario.regions.entries()) {
      const hosts = dataCentres.filter((dataCentre) =>
        result?.topology.servers?.[name]?.includes(dataCentre),
      );
      const losesAllServers = hosts.length > 0 && hosts.every((host) => lost.includes(host));
      const spare = dataCentres.find((dataCentre) => !lost.includes(dataCentre));
      if (!losesAllServers || spare === undefined) continue;
      const count = sum(serversPerShard(scenario, region, service));
      // A region's servers go to its data centres in turn, unless the file names these.
      const namesDataCentres = namedCampuses(scenario, region, service).length > 0;
      const newCounts = namesDataCentres ? { [spare]: count } : { [id]: 2 * count };
      changes.push(addedServers(scenario, name, service, count, newCounts));
    }
  }
  return changes;
}

/** @param newCounts the numbers of servers in the places that change */
function addedServers(
  scenario: Scenario,
  name: string,
  service: ServiceSpec,
  addedCount: number,
  newCounts: Record<string, number>,
): SettingChange {
  const key = `services.${name}.servers`;
  const today = serverCount(service, scenario);
  const size = {
    what: `servers of ${name}`,
    isCounted: true,
    from: today,
    to: today + addedCount,
    tooFew: today,
  };
  return {
    what: { kind: "size", key, size, isMinimum: false },
    overrides: [`${key}=${serversOverride({ ...serversByPlace(scenario, service), ...newCounts })}`],
    condition: today === 1 && mayHoldData(service) ? onlyIf("isStateless", name) : undefined,
  };
}

/** Clients that reconnect within the usual time of a failover, and within the time that the file allows, need no change. */
export function fasterReconnects({ scenario: { access, failures } }: Symptoms): Protection[] {
  if (access.failover <= Math.min(FAILOVER_MS, failures?.within ?? NO_LIMIT)) return [];
  return failoverTimesMs(access.failover).map((ms) => ({
    what: `clients that reconnect to another data centre ${afterText(ms, access.failover)}`,
    overrides: [`access.failover=${duration.print(ms)}`],
    condition: onlyIf("fastFailover"),
  }));
}

/** How long a server is down before an autoscaler replaces it. */
const REPLACED_MS = 60_000;

/** Autoscalers that replace lost servers, unless the failure is brief. */
export function replacedServers({ scenario: { services = {} }, isBrief }: Symptoms): Protection[] {
  const names = Object.entries(services)
    .filter(([, { scaling }]) => scaling !== undefined && scaling.replaceAfter === undefined)
    .map(([name]) => name);
  if (isBrief || names.length === 0) return [];
  const keys = names.map((name) => `services.${name}.scaling.replaceAfter`);
  return [
    ...keys.map((omitted) => ({ omitted })),
    {
      what: `replacing servers of ${listText(names)} that are down for ${durationText(REPLACED_MS)}`,
      overrides: keys.map((key) => `${key}=${duration.print(REPLACED_MS)}`),
    },
  ];
}
