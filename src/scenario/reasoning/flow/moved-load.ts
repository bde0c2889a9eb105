/**
 * Estimates the most load that faults and actions move to a component: users of a lost region, orders of a masked set, calls of lost
 * servers, and the misses of a lost cache. Each move is assumed to meet the peak of the traffic. Retries and backlogs are not included.
 */
import { max, min, sum } from "d3-array";
import { hasTrait } from "../../../result/fault-traits.ts";
import { activeActions, activeFaults, setNames } from "../../names.ts";
import { faultTarget, ofServers } from "../../parts/faults.ts";
import {
  campusesOfSets,
  campusesTakenBy,
  hasReplicasAbroad,
  regionOfCampus,
} from "../../places/locations.ts";
import { namedCampuses, serversPerShard } from "../../places/service-places.ts";
import type { Action, Fault, Scenario } from "../../scenario.ts";
import { hasNewOrders, setsHitBy } from "../../services/cells.ts";
import { isInCells } from "../../services/shards.ts";
import type { ServiceSpec } from "../../services/work.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { loadsByRegion } from "./busiest-region.ts";
import { estimateLoad, type LoadEstimate, type PartLoad, rateOf } from "./flow.ts";
import { regionShares } from "./region-shares.ts";

/** The faults and actions that are in force at one time. */
interface Situation {
  readonly faults: readonly Fault[];
  readonly actions: readonly Action[];
}

const UNDISTURBED: Situation = { faults: [], actions: [] };

/** The situation at the start of each fault and action. Their ends only move load back. */
function situationsOf(scenario: Scenario): Situation[] {
  const faults = activeFaults(scenario);
  const actions = activeActions(scenario);
  const startsMs = new Set([...faults, ...actions].map(({ at }) => at).filter((at) => at < scenario.run.to));
  return [...startsMs].map((atMs) => {
    const isInForce = (change: Fault | Action) =>
      change.at <= atMs && atMs < change.at + (change.for ?? NO_LIMIT);
    return { faults: faults.filter(isInForce), actions: actions.filter(isInForce) };
  });
}

/** The highest load in any situation, as a multiple of the load without faults and actions; at least 1. */
function worstFactor(scenario: Scenario, loadIn: (situation: Situation) => number): number {
  const usual = loadIn(UNDISTURBED);
  return usual === 0 ? 1 : Math.max(usual, ...situationsOf(scenario).map(loadIn)) / usual;
}

const lostCampuses = (scenario: Scenario, { faults }: Situation): string[] =>
  faults.flatMap((fault) => campusesTakenBy(fault, scenario));

/** By region: whether all its data centres are lost. */
function lostRegions(scenario: Scenario, situation: Situation): boolean[] {
  const lost = lostCampuses(scenario, situation);
  return scenario.regions.map(({ campuses }) => campuses.every((campus) => lost.includes(campus)));
}

/** By region: the share of all users that it takes over from lost regions, as in `model/places/moved-users.ts`. */
function guestShares(scenario: Scenario, situation: Situation): number[] {
  const { regions, access } = scenario;
  const isLost = lostRegions(scenario, situation);
  const hosts = regions.filter((_, region) => !isLost[region]);
  const staying = sum(hosts, ({ users }) => users);
  const moving = access.elsewhere === NO_LIMIT ? 0 : sum(regions, ({ users }, i) => (isLost[i] ? users : 0));
  return regions.map(({ users }, region) => {
    if (isLost[region]) return 0;
    return staying === 0 ? moving / hosts.length : (moving * users) / staying;
  });
}

// Sets

/** The most load that a set gets, as a multiple of the usual load of the busiest set; 1 if nothing moves load to a set. */
export const movedToSet = (scenario: Scenario): number =>
  worstFactor(scenario, (situation) => busiestSetShareIn(scenario, situation));

function busiestSetShareIn(scenario: Scenario, situation: Situation): number {
  const { regions, sets } = scenario;
  // Users keep sets that have replicas abroad.
  const guests = guestShares(scenario, hasReplicasAbroad(scenario) ? UNDISTURBED : situation);
  const homes = campusesOfSets(scenario).map((campus) => regionOfCampus(scenario, campus));
  const first = setNames(scenario).slice(0, sets.count);
  const avoided = avoidedSets(scenario, situation);
  const shares = regions.map((home, region) => {
    const users = sum(regions, ({ id, orders = id, users }, i) =>
      orders === home.id ? users + (guests[i] ?? 0) : 0,
    );
    const left = first.filter((set, i) => homes[i] === region && !avoided.includes(set));
    return left.length === 0 ? 0 : users / left.length;
  });
  return max(shares) ?? 0;
}

/** The sets whose new orders may go to the other sets of their region. */
function avoidedSets(scenario: Scenario, { faults, actions }: Situation): string[] {
  if (!hasNewOrders(scenario)) return [];
  const byHand = actions.flatMap(({ set, to }) => (set === "sets.masked" ? String(to) : []));
  return [...byHand, ...faults.flatMap((fault) => setsHitBy(fault, scenario))];
}

// Services, named databases and external services

/** The most load that a server of a service or an instance of a database gets, as a multiple of the usual load of the busiest; at least 1. */
export function movedToService(scenario: Scenario, name: string): number {
  const service = scenario.services?.[name];
  if (service === undefined) return 1;
  const byCaches = growthWithoutCaches(scenario, (flow) => flow.services.get(name));
  if (Object.hasOwn(scenario.databases ?? {}, name)) return byCaches * movedToInstance(scenario, name);
  const byServers = worstFactor(scenario, (situation) =>
    busiestServerShareIn(scenario, name, service, situation),
  );
  return byCaches * byServers * (isInCells(service) ? movedToSet(scenario) : 1);
}

/** Whether faults or actions give a shard of a service, or an instance of a database, more calls than usual. */
export function movesCalls(scenario: Scenario, name: string): boolean {
  if (growthWithoutCaches(scenario, (flow) => flow.services.get(name)) > 1) return true;
  if (Object.hasOwn(scenario.databases ?? {}, name)) return movedToInstance(scenario, name) > 1;
  if (isInCells(scenario.services?.[name]) && movedToSet(scenario) > 1) return true;
  return situationsOf(scenario).some((situation) => sum(guestShares(scenario, situation)) > 0);
}

/** The most load that an external service gets, as a multiple of its usual load. All regions share it, so only lost caches add load. */
export const movedToPartner = (scenario: Scenario, name: string): number =>
  growthWithoutCaches(scenario, (flow) => flow.partners.get(name));

/** One instance may get the queries of all. */
function movedToInstance(scenario: Scenario, name: string): number {
  const losesInstance = activeFaults(scenario).some(
    (fault) => campusesTakenBy(fault, scenario).length > 0 || faultTarget(fault).names.includes(name),
  );
  return losesInstance ? 1 + (scenario.databases?.[name]?.replicas.length ?? 0) : 1;
}

/** The factor by which the calls of a component grow while the caches that faults hit are empty. */
function growthWithoutCaches(
  scenario: Scenario,
  partOf: (flow: LoadEstimate) => PartLoad | undefined,
): number {
  const losses = activeFaults(scenario).filter((fault) => hasTrait(fault, "stops callCache"));
  const usualRps = rateOf(partOf(estimateLoad(scenario)));
  if (losses.length === 0 || usualRps === 0) return 1;
  const services = structuredClone(scenario.services ?? {});
  for (const { service } of losses)
    for (const call of Object.values(services[service]?.calls ?? {}))
      Object.assign(call ?? {}, { cache: undefined });
  const growth = rateOf(partOf(estimateLoad({ ...scenario, services }))) / usualRps;
  return (
    1 +
    (growth - 1) *
      Math.min(
        1,
        sum(losses, ({ share }) => share),
      )
  );
}

/** The share of a service's calls that its busiest server gets, if shards are equal. */
function busiestServerShareIn(
  scenario: Scenario,
  name: string,
  service: ServiceSpec,
  situation: Situation,
): number {
  const sizes = situation.actions.flatMap(({ set, to }) =>
    set === `services.${name}.servers` ? Number(to) : [],
  );
  const perServer = callShares(scenario, name, service, situation).map((share, region) => {
    const shards = serversPerShard(scenario, region, service, min(sizes)).filter((servers) => servers > 0);
    const lostShare = sum(situation.faults, (fault) => lostShareOf(scenario, name, region, shards, fault));
    const left = sum(shards) * (1 - lostShare);
    return left > 0 ? share / left : 0;
  });
  return max(perServer) ?? 0;
}

/** By region: the highest share of a service's calls that its servers get. `movedToSet` has the moves between sets. */
function callShares(scenario: Scenario, name: string, service: ServiceSpec, situation: Situation): number[] {
  const flow = estimateLoad(scenario);
  const total = flow.services.get(name);
  const regions = loadsByRegion(scenario, service, total?.loads ?? [], regionShares(scenario, flow));
  const usual = regions.map((region) => rateOf(region) / (rateOf(total) || 1));
  if (isInCells(service) || !lostRegions(scenario, situation).includes(true)) return usual;
  // The regions without servers call the nearest that are left.
  if (regions.some(({ servers }) => servers === 0)) return usual.map(() => 1);
  const guests = guestShares(scenario, situation);
  return usual.map((share, region) => Math.min(1, share + (guests[region] ?? 0)));
}

/** The share of a shard's servers in a region that a fault takes, while the others get their calls. A gray server may get no calls either. */
function lostShareOf(
  scenario: Scenario,
  name: string,
  region: number,
  shards: readonly number[],
  fault: Fault,
): number {
  const servers = sum(shards);
  if (!("service" in fault)) return shareInLostCampuses(scenario, name, region, fault);
  if (fault.service !== name) return 0;
  if (hasTrait(fault, "restarts servers"))
    return fault.batches === undefined
      ? ofServers(fault.maxUnavailable ?? "25%", servers) / servers
      : 1 / fault.batches;
  if (!hasTrait(fault, "stops servers", "degrades servers") || fault.servers === undefined) return 0;
  if (fault.region !== undefined && fault.region !== scenario.regions[region]?.id) return 0;
  const shardsHit = (fault.cell ?? fault.shard) === undefined ? (fault.shards ?? shards.length) : 1;
  return Math.ceil(fault.servers / Math.min(shardsHit, shards.length)) / (min(shards) ?? 1);
}

/** The servers of a set are lost together with the set, which leaves the servers of other sets as they are. */
function shareInLostCampuses(scenario: Scenario, name: string, region: number, fault: Fault): number {
  const service = scenario.services?.[name];
  if (service === undefined || isInCells(service)) return 0;
  const taken = campusesTakenBy(fault, scenario);
  const named = namedCampuses(scenario, region, service);
  const evenly = (scenario.regions[region]?.campuses ?? []).map((campus): [string, number] => [campus, 1]);
  const weights = named.length > 0 ? named : evenly;
  return (
    sum(weights, ([campus, weight]) => (taken.includes(campus) ? weight : 0)) /
    sum(weights, ([, weight]) => weight)
  );
}
