import { sum } from "d3-array";
import { durationText } from "../../../result/number-text.ts";
import { withWrittenServices } from "../../../result/service-key.ts";
import { listText } from "../../../result/text/listed.ts";
import { serversOverride } from "../../../scenario/parts/access.ts";
import { confinedServices } from "../../../scenario/places/confined-services.ts";
import { hasReplicasAbroad, regionOfCampus } from "../../../scenario/places/locations.ts";
import { namedCampuses, serversPerShard } from "../../../scenario/places/service-places.ts";
import { byPlace, lostPlaces } from "../../../scenario/places/surviving.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { isInCells } from "../../../scenario/services/shards.ts";
import { firstServers, serverCount } from "../../../scenario/services/work.ts";
import { hasOnlyCustomRequests } from "../../../scenario/steps.ts";
import { homesInUse, partsInUse } from "../../../scenario/tested/parts-in-use.ts";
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
  const lost = scenario.regions.filter(({ id }) => lostPlaces(scenario).includes(id));
  return lost.length < scenario.regions.length && lost.some(({ users }) => users > 0);
}

const MOVES = {
  sets: "databases to their replicas in another data centre",
  access: "users to another region",
};

/**
 * New or faster failovers.
 *
 * @param needed changes without which a failover does not help
 */
function failovers(
  scenario: Scenario,
  section: keyof typeof MOVES,
  needed: readonly SettingChange[],
  ofData?: Condition,
): SettingChange[] {
  const { elsewhere } = scenario[section];
  const todayMs = elsewhere === NO_LIMIT ? undefined : elsewhere;
  const faster = failoverTimesMs(todayMs).map((ms) => ({
    what: `a failover of ${MOVES[section]} ${afterText(ms, todayMs)}`,
    overrides: [`${section}.elsewhere=${duration.print(ms)}`],
    condition: allOf(ofData, ms < (todayMs ?? FAILOVER_MS) ? onlyIf("fastFailover") : undefined),
  }));
  return [
    ...(todayMs !== undefined && needed.length > 0 ? [{ ...combined(needed), condition: ofData }] : []),
    ...faster.map((failover) => combined([failover, ...needed])),
  ];
}

/** `sets.elsewhere` moves only a set's database, so the set also needs servers in a second data centre. */
export function movedSets({ scenario }: Symptoms): Protection[] {
  const use = partsInUse(scenario);
  const lost = lostPlaces(scenario);
  const homes = homesInUse(use).filter((home) => lost.includes(home));
  const leavesRegion = homes.some((home) =>
    lost.includes(scenario.regions[regionOfCampus(scenario, home)]?.id ?? ""),
  );
  // The servers of a set cannot run in another region.
  const losesServers = leavesRegion && [...use.called].some((name) => isInCells(scenario.services?.[name]));
  if (homes.length === 0 || losesServers) return [];
  const spread = confinedServices(scenario, use.called).flatMap(({ name, override }) =>
    override === undefined
      ? []
      : { what: `spreading each set’s servers of ${name} over data centres`, overrides: [override] },
  );
  const isOmitted = scenario.sets.elsewhere === NO_LIMIT;
  const ofData = leavesRegion ? remoteData(scenario) : undefined;
  return [
    ...omittedIf(isOmitted && spread.length === 0, "sets.elsewhere"),
    ...failovers(scenario, "sets", spread, ofData),
  ];
}

/** Without replicas in another region, a run assumes that the sets' data is there. */
const remoteData = (scenario: Scenario): Condition | undefined =>
  hasReplicasAbroad(scenario) ? undefined : onlyIf("hasDataInOtherRegion");

export function movedUsers({ scenario }: Symptoms): Protection[] {
  const omitted = omittedIf(scenario.access.elsewhere === NO_LIMIT, "access.elsewhere");
  // Users who shake or send packets stay in their region.
  if (!hasOnlyCustomRequests(scenario)) return omitted;
  const { reads, writes, called } = partsInUse(scenario);
  const servers = serversInOtherRegion(scenario, called);
  // A service that runs in one region may keep data that the file does not describe.
  const ofData =
    servers.length > 0 ? onlyIf("hasDataInOtherRegion") : reads || writes ? remoteData(scenario) : undefined;
  return [...omitted, ...failovers(scenario, "access", servers, ofData)];
}

/** For each shared service that loses all its servers: as many again in a region that is left. */
function serversInOtherRegion(scenario: Scenario, called: ReadonlySet<string>): SettingChange[] {
  const lost = lostPlaces(scenario);
  const { id = "" } = scenario.regions.find((region) => !lost.includes(region.id)) ?? {};
  return Object.entries(withWrittenServices(scenario).services ?? {}).flatMap(([name, service]) => {
    const count = serverCount(service, scenario);
    const places = byPlace(scenario, service, firstServers(service) ?? count);
    const left = sum(Object.entries(places), ([place, servers]) => (lost.includes(place) ? 0 : servers));
    if (!called.has(name) || isInCells(service) || left > 0) return [];
    return {
      what: `${count} more ${count === 1 ? "server" : "servers"} of ${name}, in ${id}`,
      overrides: [`services.${name}.servers=${serversOverride({ ...places, [id]: count })}`],
    };
  });
}

/** For each shared service that loses all its servers in a region: as many again in a data centre of that region that is left. */
export function serversInOtherDataCentre({ scenario, result }: Symptoms): Protection[] {
  const lost = lostPlaces(scenario);
  const { called } = partsInUse(scenario);
  return Object.entries(withWrittenServices(scenario).services ?? {}).flatMap(([name, service]) =>
    scenario.regions.flatMap(({ id, campuses }, region) => {
      const homes = campuses.filter((campus) => result?.topology.servers?.[name]?.includes(campus));
      const spare = campuses.find((campus) => !lost.includes(campus));
      const isLost = homes.length > 0 && homes.every((home) => lost.includes(home));
      if (!isLost || spare === undefined || !called.has(name) || isInCells(service) || service.scaling)
        return [];
      const count = sum(serversPerShard(scenario, region, service));
      const total = serverCount(service, scenario);
      // A region's servers go to its data centres in turn, unless the file names these.
      const more =
        namedCampuses(scenario, region, service).length > 0 ? { [spare]: count } : { [id]: 2 * count };
      const places = serversOverride({
        ...byPlace(scenario, service, firstServers(service) ?? total),
        ...more,
      });
      const key = `services.${name}.servers`;
      const size = {
        what: `servers of ${name}`,
        isCounted: true,
        from: total,
        to: total + count,
        tooFew: total,
      };
      return {
        what: { kind: "size", key, size, isMinimum: false },
        overrides: [`${key}=${places}`],
        condition: total === 1 && mayHoldData(service) ? onlyIf("isStateless", name) : undefined,
      } as const;
    }),
  );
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

const REPLACED_MS = 60_000;

export function replacedServers({ scenario: { services = {} }, isBrief }: Symptoms): Protection[] {
  const names = Object.entries(services).flatMap(([name, { scaling }]) =>
    scaling !== undefined && scaling.replaceAfter === undefined ? name : [],
  );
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
