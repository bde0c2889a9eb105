/**
 * When a service or database is light. A scaled run then keeps all its real servers, gives them a k-th of the calls, and counts each call
 * k times in its utilisation. Calls hardly ever wait there, so the real ones must hardly wait, either.
 */
import { min, sum } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import { busyCores, busyPlaces, estimateLoad, type PartLoad } from "../flow/flow.ts";
import { growthWithoutCaches } from "../flow/moved-load.ts";
import { shardLoads } from "../flow/shard-loads.ts";
import { activeActions, activeFaults } from "../names.ts";
import { planOfRung } from "../rungs.ts";
import type { Fault, Scenario } from "../scenario.ts";
import { shardCount } from "../services/shards.ts";
import { type ServiceSpec, serverCount } from "../services/work.ts";
import { NO_LIMIT } from "../units/unit.ts";
import { hitsCampus } from "./divided.ts";
import { withDormantWork } from "./dormant-work.ts";
import {
  lightScaleOf,
  loadWithoutRefusals,
  loadWithShortWaits,
  NEVER_LIGHT,
  type ResourceLoad,
} from "./light-load.ts";
import { shortestPatienceMs } from "./services.ts";

/** Simulated calls between two readings of an autoscaler. Its readings then vary by half of its tolerance. */
const READING_MIN = 400;
/** Simulated tokens in the bucket of each server. */
const TOKENS_MIN = 4;

/** What a service's calls may wait for. `places` is the number in each server. */
export type ServiceResource = ResourceLoad & { readonly places: number } & (
    | { readonly kind: "cores" | "threads" }
    | { readonly kind: "pool"; readonly callee: string }
  );

interface Service {
  readonly scenario: Scenario;
  readonly name: string;
  readonly spec: ServiceSpec;
}

/** The coarsest scale at which a service may keep its real size. */
export function lightScaleOfService(scenario: Scenario, name: string): number {
  const spec = scenario.services?.[name];
  if (spec === undefined || dependsOnCallsOfEachServer({ scenario, name, spec })) return NEVER_LIGHT;
  const resources = resourcesOf(scenario, name);
  if (overflowsInPause({ scenario, name, spec }) || isBusyWithoutCaches(scenario, name, resources))
    return NEVER_LIGHT;
  const scales = resources.map(lightScaleOf);
  if (spec.overload?.kind === "tokenBucket") scales.push(spec.overload.burst / TOKENS_MIN);
  if (spec.scaling !== undefined) {
    const rateRps = min(shardLoads(scenario, estimateLoad(scenario), name), rateOf) ?? 0;
    scales.push((rateRps * spec.scaling.every) / 1000 / READING_MIN);
  }
  return Math.min(...scales);
}

/** A run may overlook the backlog of a fault that is shorter than this [ms]. */
const BRIEF_MS = 3000;
/** A frozen server shows no load. After this time, most callers have given up, whether it refuses them or not [ms]. */
const LONG_FREEZE_MS = 30_000;

/** Whether a real server would refuse some of the calls that pile up in a pause. A light server has room for its k-th of them. */
function overflowsInPause({ scenario, name, spec }: Service): boolean {
  const freezes = grayFaults(scenario, name).filter(({ frozen }) => frozen === true);
  const pausesMs = [
    ...activeFaults(scenario).flatMap(({ for: forMs = NO_LIMIT }) => (forMs < BRIEF_MS ? forMs : [])),
    ...freezes.flatMap(({ for: forMs = NO_LIMIT }) => (forMs < LONG_FREEZE_MS ? forMs : [])),
  ];
  const load = estimateLoad(scenario).services.get(name);
  if (load === undefined) return false;
  // The load of a database is that of its busiest instance.
  const servers = Object.hasOwn(scenario.databases ?? {}, name) ? 1 : serverCount(spec, scenario);
  return pausesMs.some((pauseMs) => {
    const held = busyPlaces(load) + (rateOf(load) * pauseMs) / 1000;
    return held / servers > roomInServer(spec, pauseMs);
  });
}

/** The number of calls that a server can hold during a pause without refusing one. */
function roomInServer({ threads, queue = NO_LIMIT, overload, calls }: ServiceSpec, pauseMs: number): number {
  const working = threads === "none" ? NO_LIMIT : threads;
  const mayShed = !["none", "tokenBucket"].includes(overload?.kind ?? "none");
  const limit = overload?.kind === "concurrencyLimit" ? overload.limit : NO_LIMIT;
  const pools = Object.values(calls).flatMap((terms) => {
    const outlastsPause = terms?.whenFull === "wait" && (terms.poolTimeout ?? NO_LIMIT) > pauseMs;
    return outlastsPause ? [] : (terms?.pool ?? []);
  });
  return Math.min(mayShed ? working : working + queue, limit, ...pools);
}

/** A small cache fills again before a run notices the overload that its misses cause. */
function isBusyWithoutCaches(scenario: Scenario, name: string, resources: readonly ResourceLoad[]): boolean {
  const growth = growthWithoutCaches(scenario, (flow) => flow.services.get(name));
  return resources.some(({ load, loadMax }) => growth * load > loadMax);
}

/** Whether something reacts to the number or the overlap of a single server's calls, of which a light server sees only a k-th. */
function dependsOnCallsOfEachServer(service: Service): boolean {
  const { health, crowding = 0, threadsPerPeer, routing } = service.spec;
  return (
    crowding > 0 ||
    routing === "sameZone" ||
    (threadsPerPeer ?? health.passive ?? health.needs) !== undefined ||
    health.answeredBy === "threads" ||
    hasSensitiveControl(service.spec) ||
    hasSensitiveCalls(service) ||
    isBalancedByLoadInFault(service) ||
    thawsWithBacklog(service) ||
    isWatchedByRule(service)
  );
}

/** Controls that watch the queue for threads stay idle in a light server. Without threads, they would see the short waits for a core. */
function hasSensitiveControl({ overload, threads }: ServiceSpec): boolean {
  const kind = overload?.kind ?? "none";
  if (kind === "none" || kind === "tokenBucket" || kind === "concurrencyLimit") return false;
  return kind === "adaptiveLimit" || kind === "gradient" || threads === "none";
}

function hasSensitiveCalls({ scenario, name, spec }: Service): boolean {
  const changesPool = activeActions(scenario).some(
    ({ set }) => set.startsWith(`services.${name}.calls.`) && set.endsWith(".pool"),
  );
  const hasStateInServer = Object.values(spec.calls).some(
    (terms) => terms?.breaker?.location === "server" || terms?.cache?.location === "server",
  );
  // Such a pool keeps as many connections open as its server has used at once.
  const hasGrowingPool = Object.entries(spec.calls).some(([callee, terms]) => {
    const isLimited = scenario.services?.[callee]?.maxConnections !== undefined;
    return isLimited && terms?.poolMin !== undefined && terms.poolMin < (terms.pool ?? 0);
  });
  return changesPool || hasStateInServer || hasGrowingPool;
}

/** A balancer that counts open calls finds nearly none, so it cannot tell a broken server from the others. */
function isBalancedByLoadInFault({ scenario, name, spec }: Service): boolean {
  if (spec.choose !== "leastBusy" && spec.choose !== "twoChoices") return false;
  return activeFaults(scenario).some((fault) => hitsSomeServers(fault, name));
}

const hitsSomeServers = (fault: Fault, name: string): boolean =>
  hitsCampus(fault, name) || ("servers" in fault && fault.service === name && fault.servers !== undefined);

/** A frozen server fills its threads and its queue. The mean of all servers hides that backlog, so it must drain quickly. */
function thawsWithBacklog(service: Service): boolean {
  const { scenario, name, spec } = service;
  const thaws = grayFaults(scenario, name).some(
    (fault) => fault.frozen === true && fault.for !== undefined && hitsSomeServers(fault, name),
  );
  const load = estimateLoad(scenario).services.get(name);
  if (!thaws || load === undefined) return false;
  const { threads, queue = Number.POSITIVE_INFINITY, cores = Number.POSITIVE_INFINITY } = spec;
  if (threads === "none") return true;
  const busyServers = Math.max(busyCores(load) / cores, busyPlaces(load) / threads);
  const drainMs = ((threads + queue) * 1000 * busyServers) / rateOf(load);
  return drainMs > deadlineMs(service);
}

/** A degradation rule acts on single readings, which vary too much in a small sample. */
const isWatchedByRule = ({ scenario, name }: Service): boolean =>
  scenario.ladder.rungs.some((rung) => {
    const { watched } = planOfRung(rung, scenario);
    return watched?.kind === "service" && watched.name === name;
  });

const grayFaults = (scenario: Scenario, name: string) =>
  activeFaults(scenario).flatMap((fault) =>
    hasTrait(fault, "degrades servers") && fault.service === name ? fault : [],
  );

const rateOf = ({ loads }: PartLoad): number => sum(loads, ({ rateRps }) => rateRps);

/** The resources of a service's shards at the peak, during its own worst faults, and with all fallbacks in use. */
export function resourcesOf(written: Scenario, name: string): ServiceResource[] {
  const scenario = withDormantWork(written);
  const spec = scenario.services?.[name];
  if (spec === undefined) return [];
  const service = { scenario, name, spec };
  const shards = shardLoads(scenario, estimateLoad(scenario), name).filter((shard) => rateOf(shard) > 0);
  return [
    ...shards.flatMap((shard) => coresOf(service, shard)),
    ...shards.flatMap((shard) => threadsOf(service, shard, shards.length)),
    ...poolsOf(service),
  ];
}

const deadlineMs = ({ scenario, name }: Service): number => shortestPatienceMs(scenario, name);

/** The factors by which faults lengthen a time: in all servers of a shard, and in only some. A run sees only the mean of a shard. */
function slowdownsOf({ scenario, name, spec }: Service, factorOf: (fault: GrayFault) => number) {
  const isDatabase = Object.hasOwn(scenario.databases ?? {}, name);
  const isUneven = (fault: GrayFault) => !isDatabase && hitsSomeServers(fault, name);
  const faults = grayFaults(scenario, name);
  const startsServers = spec.scaling !== undefined || activeFaults(scenario).length > 0;
  return {
    ofAll: Math.max(1, ...faults.filter((fault) => !isUneven(fault)).map(factorOf)),
    ofSome: Math.max(startsServers ? spec.start.slower : 1, ...faults.filter(isUneven).map(factorOf), 1),
  };
}

type GrayFault = ReturnType<typeof grayFaults>[number];

function coresOf(service: Service, shard: PartLoad): ServiceResource[] {
  const { cores } = service.spec;
  if (cores === undefined || busyCores(shard) === 0) return [];
  const { ofAll, ofSome } = slowdownsOf(service, ({ slower = 1 }) => slower);
  // A CPU limit acts like whole cores that are slower or faster.
  const wholeCores = Math.max(1, Math.floor(cores));
  const workMs = (ofAll * ofSome * 1000 * busyCores(shard) * wholeCores) / cores / rateOf(shard);
  const loadMax = loadWithShortWaits(wholeCores, () => workMs, deadlineMs(service)) / ofSome;
  const load = (ofAll * busyCores(shard)) / shard.cores;
  return [{ kind: "cores", places: cores, rateRps: rateOf(shard), load, loadMax }];
}

/** The threads of a server, or the places of its concurrency limit if these are fewer. */
function threadsOf(service: Service, shard: PartLoad, shards: number): ServiceResource[] {
  const { scenario, spec } = service;
  const threads = spec.threads === "none" ? Number.POSITIVE_INFINITY : spec.threads;
  const limit = spec.overload?.kind === "concurrencyLimit" ? spec.overload.limit : Number.POSITIVE_INFINITY;
  const places = Math.min(threads, limit);
  if (!Number.isFinite(places) || busyPlaces(shard) === 0) return [];
  const heldMs = (1000 * busyPlaces(shard)) / rateOf(shard);
  const { ofAll, ofSome } = slowdownsOf(service, ({ slower = 1, delay = 0 }) => slower + delay / heldMs);
  const servers = spec.threads === "none" ? serverCount(spec, scenario) / shards : shard.places / threads;
  const load = (ofAll * busyPlaces(shard)) / servers / places;
  // A short queue, and any overload control, may refuse a call that would have to wait.
  const mayRefuse = (spec.overload?.kind ?? "none") !== "none" || (spec.queue ?? places) < places;
  const loadMax = mayRefuse
    ? loadWithoutRefusals(places)
    : loadWithShortWaits(places, heldAtLoad(ofAll * heldMs, load), deadlineMs(service));
  return [{ kind: "threads", places, rateRps: rateOf(shard), load, loadMax: loadMax / ofSome }];
}

/** Threads and connections fill up because calls take longer, and a wait for them then grows by the same factor. */
const heldAtLoad =
  (usualMs: number, usualLoad: number) =>
  (load: number): number =>
    usualMs * Math.max(1, load / usualLoad);

/** Each pool counts as if it carried all calls to its callee, which is an upper bound. */
function poolsOf(service: Service): ServiceResource[] {
  const { scenario, spec } = service;
  const { services, partners } = estimateLoad(scenario);
  // A run sees only the mean of a region's pools, but a fault may fill those of a single shard.
  const unevenness = activeFaults(scenario).length > 0 ? shardCount(spec, scenario) : 1;
  return Object.entries(spec.calls).flatMap(([callee, terms]): ServiceResource[] => {
    const called = services.get(callee) ?? partners.get(callee);
    if (terms?.pool === undefined || called === undefined || busyPlaces(called) === 0) return [];
    const { pool: places, poolTimeout = Number.POSITIVE_INFINITY } = terms;
    const rateRps = rateOf(called);
    const load = busyPlaces(called) / serverCount(spec, scenario) / places;
    const heldMs = heldAtLoad((1000 * busyPlaces(called)) / rateRps, load);
    const loadMax =
      terms.whenFull === "wait"
        ? loadWithShortWaits(places, heldMs, Math.min(deadlineMs(service), poolTimeout))
        : loadWithoutRefusals(places);
    return [{ kind: "pool", callee, places, rateRps, load, loadMax: loadMax / unevenness }];
  });
}
