/** Faults that hit only some servers of a service. A whole simulated server represents many real ones, so such a fault is rounded. */
import { min, sum } from "d3-array";
import { hasTrait } from "../../../result/fault-traits.ts";
import type { Span } from "../../../result/span.ts";
import { activeFaults } from "../../names.ts";
import { faultTarget, ofServers } from "../../parts/faults.ts";
import { serversPerShard, standsWithSets } from "../../places/service-places.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { isInCells, namedShard } from "../../services/shards.ts";
import type { ServiceSpec } from "../../services/work.ts";
import { estimateLoad, rateOf } from "../flow/flow.ts";
import { requestsInBusiestSecond } from "../flow/rates.ts";
import { shardLoads } from "../flow/shard-loads.ts";
import { withSteadyTraffic } from "../flow/steady.ts";
import { type NamedLimits, ROUNDED_MIN, serviceComponent } from "./pools.ts";
import { unnoticedOutageMs, unnoticedRecoveryMs } from "./unnoticed-errors.ts";

/** A service in one region. */
interface Target {
  readonly scenario: Scenario;
  readonly name: string;
  readonly service: ServiceSpec;
  readonly region: number;
}

type ServerFault = Extract<Fault, { kind: "loseServers" | "grayService" }>;

export function ofServerFaults(scenario: Scenario): NamedLimits[] {
  return Object.entries(scenario.services ?? {}).flatMap(([name, service]): NamedLimits[] => {
    const cause = `a fault of some servers of ${name}`;
    const targets = scenario.regions.map((_, region) => ({ scenario, name, service, region }));
    const ofWhole = targets.flatMap((target) => [...ofLostCampuses(target), ofRounding(target)]);
    return [
      [cause, ofWhole, serviceComponent(scenario, name)],
      [cause, targets.map(ofCallsToVictims)],
    ];
  });
}

/** The real servers of a sampled service get only a k-th of their calls. The errors of a few victims are then rough, which may not matter. */
function ofCallsToVictims(target: Target): number {
  const rounded = ofRounding(target);
  if (rounded === Number.POSITIVE_INFINITY) return rounded;
  const limits = countedFaults(target).map((fault) =>
    Math.max(ofShareOfCalls(fault, target), ofRoughErrors(fault, target)),
  );
  return Math.max(rounded, Math.min(...limits));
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

/** A lost data centre takes its share of each shard, unless it takes whole sets. */
function ofLostCampuses({ scenario, service, region }: Target): number[] {
  const campuses = scenario.regions[region]?.campuses ?? [];
  const isHit = activeFaults(scenario)
    .map(faultTarget)
    .some(({ to, names }) => to === "campus" && campuses.some((campus) => names.includes(campus)));
  if (!isHit) return [];
  if (isInCells(service) && standsWithSets(scenario, service, region)) return [];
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

/** A victim must get some simulated calls before its fault ends, or health checks take it out. */
function ofShareOfCalls(fault: ServerFault, target: Target): number {
  const { scenario, service, region } = target;
  const { answeredBy, every, failures, nodeMonitorGracePeriod = Number.POSITIVE_INFINITY } = service.health;
  const checkedMs = answeredBy === "nobody" ? Number.POSITIVE_INFINITY : every * (failures - 0.5);
  const faultMs = Math.min(fault.for ?? Number.POSITIVE_INFINITY, scenario.run.to - fault.at);
  const exposedMs = Math.min(faultMs, checkedMs, nodeMonitorGracePeriod);
  if (exposedMs <= 0) return Number.POSITIVE_INFINITY;
  const servers = Math.max(...serversPerShard(scenario, region, service));
  const shardRps = min(callsByShard(target, { fromMs: fault.at, toMs: fault.at + exposedMs })) ?? 0;
  return ((shardRps / servers) * exposedMs) / 1000 / ROUNDED_MIN;
}

/** Each victim may get one simulated call more or fewer than its share. No budget may depend on these calls. */
function ofRoughErrors({ servers = 1 }: ServerFault, target: Target): number {
  const { scenario, name, service, region } = target;
  if (Object.hasOwn(scenario.databases ?? {}, name)) return 0;
  const { begin, to } = scenario.run;
  const callsRps = sum(callsByShard(target, { fromMs: begin, toMs: to }));
  const requestsRps = requestsInBusiestSecond(withSteadyTraffic(scenario, { fromMs: begin, toMs: to }));
  const victimsRps = (callsRps * servers) / sum(serversPerShard(scenario, region, service));
  return Math.min(
    (Math.min(callsRps, requestsRps) * unnoticedOutageMs(scenario)) / 1000 / (servers + 1),
    (victimsRps * unnoticedRecoveryMs(scenario)) / 1000 / servers,
  );
}

/** The mean rates in a period [1/s]. */
function callsByShard({ scenario, name, region }: Target, period: Span): number[] {
  const steady = withSteadyTraffic(scenario, period);
  return shardLoads(steady, estimateLoad(steady), name, scenario.regions[region]?.id).map(rateOf);
}
