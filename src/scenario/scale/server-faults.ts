/**
 * Faults that hit only some servers of a service. A simulated server represents many real ones, so such a fault is rounded. But a few dead
 * servers do no work, and only their share of the calls matters. So each of them is simulated as a *single server* that gets this share.
 */

import { min, sum } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import { estimateLoad } from "../flow/flow.ts";
import { shardLoads } from "../flow/shard-loads.ts";
import { withSteadyTraffic } from "../flow/steady.ts";
import { activeFaults } from "../names.ts";
import { faultTarget, ofServers } from "../parts/faults.ts";
import { placesOfCells, serversPerShard } from "../places/service-places.ts";
import type { Fault, Scenario } from "../scenario.ts";
import { isInCells, namedShard } from "../services/shards.ts";
import type { ServiceSpec } from "../services/work.ts";
import { changesServers, divisionOf, hasPoolsToEachServer, hasStateInEachServer } from "./divided.ts";
import { type NamedLimits, ROUNDED_MIN, serviceComponent } from "./pools.ts";

/** A service in one region. */
interface Target {
  readonly scenario: Scenario;
  readonly name: string;
  readonly service: ServiceSpec;
  readonly region: number;
}

type ServerFault = Extract<Fault, { kind: "loseServers" | "grayService" }>;

/** Largest share of a shard's servers that may be single servers. While they work, they are less busy than the others. */
const SINGLE_SHARE_MAX = 0.05;

export function ofServerFaults(scenario: Scenario): NamedLimits[] {
  return Object.entries(scenario.services ?? {}).flatMap(([name, service]): NamedLimits[] => {
    const cause = `a fault of some servers of ${name}`;
    const targets = scenario.regions.map((_, region) => ({ scenario, name, service, region }));
    const ofWhole = targets.flatMap((target) => [
      ...ofLostCampuses(target),
      ...(singleServersNeeded(target) === 0 ? [ofRounding(target)] : []),
    ]);
    return [
      [cause, ofWhole, serviceComponent(scenario, name)],
      [cause, targets.map(ofCallsToVictims)],
    ];
  });
}

/** The number of single servers that each shard of a service has in a region at scale 1/k; 0 if its faults take whole simulated servers. */
export function singleServersAt(scenario: Scenario, name: string, region: number, k: number): number {
  const service = scenario.services?.[name];
  if (service === undefined) return 0;
  const target = { scenario, name, service, region };
  return k > Math.max(1, ofRounding(target)) ? singleServersNeeded(target) : 0;
}

/** Single servers, and the servers of a light service, get only a k-th of their real calls. */
function ofCallsToVictims(target: Target): number {
  const rounded = ofRounding(target);
  if (rounded === Number.POSITIVE_INFINITY) return rounded;
  return Math.max(rounded, Math.min(...countedFaults(target).map((fault) => ofShareOfCalls(fault, target))));
}

/** The coarsest scale at which all faults that give a number of servers can take whole simulated servers. */
const ofRounding = (target: Target): number =>
  Math.min(
    ...faultsOf(target).flatMap((fault) => {
      const shards = shardsInReach(fault, target);
      return serversHit(fault, sum(shards)).flatMap((hit) => ofWholeServers(hit, shards));
    }),
  );

/** Each shard loses whole simulated servers. A fault of none or of all servers needs no rounding. */
const ofWholeServers = (hit: number, shards: readonly number[]): number[] =>
  hit > 0 && Math.ceil(hit) < sum(shards) ? [hit / shards.length / ROUNDED_MIN] : [];

/** A lost data centre takes its share of each shard, unless it takes whole sets, or a piece of each divided shard. */
function ofLostCampuses({ scenario, name, service, region }: Target): number[] {
  const campuses = scenario.regions[region]?.campuses ?? [];
  const isHit = activeFaults(scenario)
    .map(faultTarget)
    .some(({ to, names }) => to === "campus" && campuses.some((campus) => names.includes(campus)));
  if (!isHit) return [];
  const isExact = isInCells(service)
    ? placesOfCells(scenario, service).every((set) => set.region !== region || set.campus !== undefined)
    : divisionOf(scenario, name)?.pieces[region] === campuses.length;
  if (isExact) return [];
  const shards = serversPerShard(scenario, region, service).filter((servers) => servers > 0);
  return ofWholeServers(sum(shards) / campuses.length, shards);
}

const faultsOf = ({ scenario, name, region }: Target): Fault[] =>
  activeFaults(scenario).filter((fault) => {
    if (!("service" in fault) || fault.service !== name) return false;
    return (
      !("region" in fault) || fault.region === undefined || fault.region === scenario.regions[region]?.id
    );
  });

const isOfServers = (fault: Fault): fault is ServerFault =>
  fault.kind === "loseServers" || fault.kind === "grayService";

const countedFaults = (target: Target): ServerFault[] =>
  faultsOf(target)
    .filter(isOfServers)
    .filter(({ servers }) => servers !== undefined);

/** Real servers of each shard that a fault may hit. */
function shardsInReach(fault: Fault, { scenario, service, region }: Target): number[] {
  const all = serversPerShard(scenario, region, service);
  if (!isOfServers(fault)) return all.filter((servers) => servers > 0);
  const named = namedShard(fault, scenario);
  return all.filter((servers, shard) => servers > 0 && (named ?? shard) === shard).slice(0, fault.shards);
}

/** How many servers a fault takes or adds at a time, if it gives a number. */
function serversHit(fault: Fault, servers: number): number[] {
  if (!hasTrait(fault, "restarts servers")) return "servers" in fault ? [fault.servers ?? servers] : [];
  const { batches, maxSurge = "25%", maxUnavailable = "25%" } = fault;
  return batches === undefined
    ? [ofServers(maxSurge, servers), ofServers(maxUnavailable, servers)]
    : [servers / batches];
}

/** Single servers of each shard, enough for all faults at once; 0 if the service or one of these faults needs whole servers. */
function singleServersNeeded(target: Target): number {
  const { scenario, service, region } = target;
  const faults = countedFaults(target);
  if (!faults.every(isIndependentOfLoad) || !allowsSingleServers(target)) return 0;
  const needed = sum(faults, (fault) => {
    const shards = shardsInReach(fault, target).length;
    return shards === 0 ? 0 : Math.ceil((fault.servers ?? 0) / shards);
  });
  const sizes = [undefined, service.scaling?.min].flatMap((size) =>
    serversPerShard(scenario, region, service, size),
  );
  const fewest = min(sizes.filter((servers) => servers > 0)) ?? 0;
  return needed <= SINGLE_SHARE_MAX * fewest ? needed : 0;
}

/** A slow or frozen server fills its threads and its queue, which takes all of a real server's calls. */
const isIndependentOfLoad = (fault: ServerFault): boolean =>
  fault.in === undefined &&
  (fault.kind === "loseServers" || ((fault.slower ?? fault.delay) === undefined && fault.frozen !== true));

function allowsSingleServers({ scenario, name, service }: Target): boolean {
  const hasFixedShares =
    (service.choose === "inTurn" || service.choose === "random") && service.health.passive === undefined;
  // Single servers are not part of the fleet that restarts, actions and autoscalers change.
  const replacesServers = service.scaling?.replaceAfter !== undefined || changesServers(scenario, name);
  return (
    hasFixedShares &&
    !replacesServers &&
    !Object.hasOwn(scenario.databases ?? {}, name) &&
    !hasStateInEachServer(service) &&
    !hasPoolsToEachServer(scenario, name) &&
    !usesLimitedConnections(scenario, service)
  );
}

/** Whether a service has a pool to one with `maxConnections`, where a single server would count with a whole pool. */
const usesLimitedConnections = ({ services = {} }: Scenario, { calls }: ServiceSpec): boolean =>
  Object.entries(calls).some(
    ([called, terms]) => terms?.pool !== undefined && services[called]?.maxConnections !== undefined,
  );

/** A single server must get some simulated calls before its fault ends, or health checks take it out. */
function ofShareOfCalls(fault: ServerFault, { scenario, name, service, region }: Target): number {
  const { answeredBy, every, failures, nodeMonitorGracePeriod = Number.POSITIVE_INFINITY } = service.health;
  const checkedMs = answeredBy === "nobody" ? Number.POSITIVE_INFINITY : every * (failures - 0.5);
  const faultMs = Math.min(fault.for ?? Number.POSITIVE_INFINITY, scenario.run.to - fault.at);
  const exposedMs = Math.min(faultMs, checkedMs, nodeMonitorGracePeriod);
  if (exposedMs <= 0) return Number.POSITIVE_INFINITY;
  const steady = withSteadyTraffic(scenario, { fromMs: fault.at, toMs: fault.at + exposedMs });
  const loads = shardLoads(steady, estimateLoad(steady), name, scenario.regions[region]?.id);
  const shardRps = min(loads, (shard) => sum(shard.loads, ({ rateRps }) => rateRps)) ?? 0;
  const servers = Math.max(...serversPerShard(scenario, region, service));
  return ((shardRps / servers) * exposedMs) / 1000 / ROUNDED_MIN;
}
