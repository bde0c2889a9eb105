import { sum } from "d3-array";
import { compileDistribution } from "../../../kernel/compile-distribution.ts";
import { countText, durationText } from "../../../result/number-text.ts";
import { oncePer } from "../../../result/once-per.ts";
import { serviceKey } from "../../../result/service-key.ts";
import { activeActions } from "../../names.ts";
import { SERVER_SIZE_MAX, totalOf } from "../../parts/access.ts";
import { curvesOf, customTraffic } from "../../parts/traffic.ts";
import { generousTimeoutMs, hasTimeout, triesOfUser } from "../../patience.ts";
import { accessServers, serversByCarrier } from "../../places/campus-weights.ts";
import { withoutPartsGivenUp } from "../../rungs.ts";
import type { Scenario } from "../../scenario.ts";
import {
  type CallGraph,
  callCycles,
  callSelector,
  leadingTo,
  traverseCalls,
} from "../../services/call-graph.ts";
import { PERIOD_MS, timeWithLimit } from "../../services/cpu-limit.ts";
import { notesOnGivenUp } from "../../services/given-up.ts";
import { lentThreads } from "../../services/lent-threads.ts";
import { callsOf, callsOfOperation, type WorkStep, workParts } from "../../services/operations.ts";
import { groupCount, shardsCalledBy } from "../../services/shards.ts";
import {
  callersWithTerms,
  listsOf,
  mostServers,
  type ServiceSpec,
  type ServiceSpecs,
  serverCount,
  serviceOf,
} from "../../services/work.ts";
import { peakRps } from "../../traffic-outline.ts";
import { duration } from "../../units/unit.ts";
import { admittedLoad, withinBuckets } from "../flow/admitted-load.ts";
import { busiestOf, loadsByRegion, type PlacedLoad } from "../flow/busiest-region.ts";
import { busyCores, busyPlaces, type LoadEstimate } from "../flow/flow.ts";
import { regionShares } from "../flow/region-shares.ts";
import { outageEffectsOf } from "../flow/silence.ts";
import type { WorkLoad } from "../flow/work-loads.ts";
import { type KindOfNote, type WeighedNote, worstFirst } from "./kind-of-note.ts";

type Terms = NonNullable<ServiceSpec["calls"][string]>;

/** Maximum share of its threads that a service should need when another service stops responding. */
const TARGET_LOAD = 0.8;
/** Minimum ratio of a proposed timeout or pool to the mean need of calls, to leave room for longer calls. */
const ABOVE_MEAN = 2;

/** Warnings about services that wait for each other, by kind, computed without a simulation. */
export function notesOnWaiting(scenario: Scenario, flow = admittedLoad(scenario)): KindOfNote[] {
  const { services = {}, switches = [] } = scenario;
  const context: Context = {
    scenario,
    flow,
    silenceOf: outageEffectsOf(scenario),
    calls: callGraphOf(scenario),
    regionShares: regionShares(scenario, flow),
    needs: ofEach(services, neededByAll),
  };
  return [
    ofAccess(context),
    ...ofServices(services, context),
    notesOnGivenUp(scenario, [...activeActions(scenario), ...switches]),
  ];
}

/** Applies a function to the work of each service. */
const ofEach = (
  services: ServiceSpecs,
  namesIn: (works: readonly (readonly WorkStep[])[]) => string[],
): CallGraph => new Map(Object.entries(services).map(([name, service]) => [name, namesIn(listsOf(service))]));

/** The services and partners that each service calls directly. */
export const callGraphOf = ({ services = {} }: Scenario): CallGraph => ofEach(services, calledIn);

interface Context {
  readonly scenario: Scenario;
  readonly flow: LoadEstimate;
  readonly silenceOf: ReturnType<typeof outageEffectsOf>;
  readonly calls: CallGraph;
  readonly regionShares: ReturnType<typeof regionShares>;
  /** The part of `calls` that a service needs for all its kinds of work. */
  readonly needs: CallGraph;
}

/** The load that is left after all degradation rules. Only this load calls for more workers, threads or cores. */
function degradedLoad(scenario: Scenario, flow: LoadEstimate): LoadEstimate {
  const lighter = withoutPartsGivenUp(scenario);
  return lighter === scenario ? flow : admittedLoad(lighter);
}

/** A warning if access servers have too few workers for the peak, even when all services respond normally. */
export function notesOnWorkers(scenario: Scenario, flow = admittedLoad(scenario)): string[] {
  if (!scenario.access.blocking) return [];
  const { access } = degradedLoad(scenario, flow);
  const byCarrier = serversByCarrier(scenario);
  const regions = scenario.regions.map(({ id, users }, region) => ({
    region: id,
    loads: access.loads.map((load) => ({ ...load, rateRps: load.rateRps * users })),
    servers: sum(byCarrier[region] ?? []),
  }));
  const admitted = regions.map((region) => withinBuckets(region, scenario.access.overload));
  const busiest = busiestOf({ loads: access.loads, servers: accessServers(scenario) }, admitted, busyPlaces);
  const needed = busyPlaces(busiest);
  const workers = busiest.servers * scenario.access.workers;
  if (needed <= workers) return [];
  return [
    `access.workers: ${shortageText(needed, workers, "workers", busiest)}: ` +
      `${sizeAdvice("access.workers", withReserve(needed, scenario) / busiest.servers, busiest)}, or set access.blocking=false if waiting requests take no worker`,
  ];
}

/** "at the peak, requests in us need 29 cores, but there are 24" */
const shortageText = (needed: number, available: number, what: string, { region }: PlacedLoad): string =>
  `at the peak, requests${region === undefined ? "" : ` in ${region}`} need ${countText(Math.ceil(needed))} ${what}, but there are ${countText(available)}`;

/** Warnings about services and partners that can block all workers of the access servers. */
function ofAccess(context: Context): string[] {
  const { scenario, flow } = context;
  const { access, partners = {}, client } = scenario;
  if (!access.blocking || notesOnWorkers(scenario, flow).length > 0) return [];
  const loads = flow.access.loads.filter(({ rateRps }) => rateRps > 0);
  const servers = accessServers(scenario);
  const { places: workers } = flow.access;
  return nearestProblems(loads, context, (to) => {
    const patienceMs = Math.min(partners[to]?.timeout ?? Number.POSITIVE_INFINITY, patienceOf(client));
    const blocked = blockedBy(to, loads, workers, context, patienceMs);
    if (blocked === undefined) return undefined;
    const { others, callsRps } = blocked;
    const enoughMs = rounded((1000 * (TARGET_LOAD * workers - others)) / callsRps);
    const callMs = partners[to] === undefined ? 0 : compileDistribution(partners[to].serviceTime).mean;
    const cures = [
      ...(partners[to] !== undefined && enoughMs >= ABOVE_MEAN * callMs
        ? [`set partners.${to}.timeout=${durationText(enoughMs).replace(" ", "")}`]
        : []),
      sizeAdvice("access.workers", (others + blocked.waiting) / TARGET_LOAD / servers),
    ];
    return (
      `${blockedText(to, "workers of the access servers", workers, blocked)}. ` +
      `To limit the impact, ${cures.join(" or ")}, or set access.blocking=false if waiting requests take no worker`
    );
  });
}

/** The longest time that users wait for an attempt [ms]. */
const patienceOf = ({ timeout }: Scenario["client"]): number => Math.max(timeout.wifi, timeout.cellular);

/** The services and partners that some work calls directly. */
const calledIn = (works: readonly (readonly WorkStep[])[]): string[] => [
  ...new Set(works.flatMap((work) => callsOf(work).map(({ to }) => serviceOf(to)))),
];

/** The services and partners that every kind of the work calls for every request. */
function neededByAll(works: readonly (readonly WorkStep[])[]): string[] {
  const [first = [], ...others] = works.map((work) => {
    const certain = workParts(work).flatMap(({ share, operations }) =>
      share < 1 ? [] : operations.flatMap(callsOfOperation),
    );
    return certain.flatMap(({ to, inTurn }) => (inTurn < 1 ? [] : [serviceOf(to)]));
  });
  return first.filter((name) => others.every((called) => called.includes(name)));
}

const selectorOf = oncePer((names: readonly string[]) => callSelector(names, (name) => name));
const calledByWork = oncePer((work: readonly WorkStep[]) => calledIn([work]));

/** Those of some services and partners that the work of loads calls directly. */
const calledAmong = (names: ReadonlySet<string>, loads: readonly Pick<WorkLoad, "work">[]): string[] => [
  ...new Set(loads.flatMap(({ work }) => selectorOf(calledByWork(work))(names))),
];

const worksOf = (loads: readonly WorkLoad[]) => loads.map(({ work }) => work);

/**
 * Warnings about the services that some work calls, directly or through other services. Behind a service with a warning, further
 * services get none: they block the same threads. A service that all the work needs gets none, because no other requests suffer.
 */
function nearestProblems<Note>(
  loads: readonly WorkLoad[],
  { calls, needs }: Context,
  noteOn: (to: string) => Note | undefined,
): Note[] {
  const called = calledIn(worksOf(loads));
  const settled = new Set(traverseCalls(neededByAll(worksOf(loads)), needs).met);
  const notes: Note[] = [];
  for (const to of new Set([...called, ...traverseCalls(called, calls).met])) {
    const note = settled.has(to) ? undefined : noteOn(to);
    if (note === undefined) continue;
    notes.push(note);
    for (const behind of traverseCalls([to], calls).met) settled.add(behind);
  }
  return notes;
}

/** Threads of a caller that are blocked when a service stops responding. */
interface BlockedThreads {
  /** Threads held by requests that do not need the service. */
  readonly others: number;
  /** Threads that would wait for the service, if the caller had enough. */
  readonly waiting: number;
  /** Rate of attempts that need the service, including users' retries [1/s]. */
  readonly callsRps: number;
  /** Rate of first attempts that need the service [1/s]. Retries only follow after a timeout. */
  readonly firstRps: number;
}

/**
 * @param threads number of the caller's threads
 * @param patienceMs longest time that callers wait
 * @returns undefined if the threads suffice, if they are too few even without this service, or if all requests need it
 */
function blockedBy(
  to: string,
  loadsOfAll: readonly WorkLoad[],
  threads: number,
  { scenario, silenceOf, calls }: Context,
  patienceMs = Number.POSITIVE_INFINITY,
): BlockedThreads | undefined {
  const service = scenario.services?.[loadsOfAll[0]?.service ?? ""];
  const silence = silenceOf(to);
  const loads = loadsOfAll.map((load) => {
    const { needed, waitMs, fails } = silence(load.work, service);
    const tries = fails ? triesOfUser(scenario.client) + load.moreTries : 1;
    return { ...load, needed, callsRps: load.rateRps * needed * tries, waitMs: Math.min(patienceMs, waitMs) };
  });
  if (loads.every(({ needed }) => needed >= 1)) return undefined;
  const others = sum(loads, ({ rateRps, heldMs, needed }) => (rateRps * heldMs * (1 - needed)) / 1000);
  const held = sum(loads, ({ callsRps, waitMs }) => (callsRps === 0 ? 0 : (callsRps * waitMs) / 1000));
  // If the other requests alone need all threads, the note on too few threads says so.
  if (others >= threads || others + held <= threads) return undefined;
  const callsRps = sum(loads, (load) => load.callsRps);
  const waiting = Math.min(held, maxWaiting(loadsOfAll, to, callsRps, scenario, calls));
  if (others + waiting <= threads) return undefined;
  return {
    others,
    waiting,
    callsRps,
    firstRps: sum(loads, ({ rateRps, needed }) => rateRps * needed),
  };
}

/** Maximum number of threads that can wait for a service that does not respond, as pools and the services in between limit it. */
export function maxWaiting(
  loads: readonly Pick<WorkLoad, "service" | "work">[],
  to: string,
  callsRps: number,
  scenario: Scenario,
  calls: CallGraph,
): number {
  const { services = {} } = scenario;
  const first = loads[0]?.service ?? "";
  // In a call cycle, a call back to a service on the path adds no waiting calls.
  const waiting = new Map([[first, 0]]);
  const from = (name: string, called: readonly string[]): number =>
    sum(called, (next) => {
      const service = services[name];
      const behind = services[next];
      const inPool =
        service === undefined ? Number.POSITIVE_INFINITY : poolLimit(service, next, callsRps, scenario);
      if (next === to) return inPool;
      if (behind === undefined) return 0;
      const { threads, queue } = behind;
      const capacity =
        threads === "none" ? Number.POSITIVE_INFINITY : (threads + queue) * serverCount(behind, scenario);
      return Math.min(inPool, capacity, waiting.get(next) ?? 0);
    });
  const onTheWay = leadingTo([to], calls);
  const callsOnTheWay = new Map(
    [...onTheWay].map((name) => [name, selectorOf(calls.get(name) ?? [])(onTheWay)]),
  );
  const called = calledAmong(onTheWay, loads);
  for (const name of traverseCalls(called, callsOnTheWay, waiting).calledFirst)
    waiting.set(name, from(name, callsOnTheWay.get(name) ?? []));
  return from(first, called);
}

/** Maximum number of calls that have a connection of a service's pool or wait for one; Infinity without a pool, or if it does not limit the wait. */
function poolLimit(service: ServiceSpec, to: string, callsRps: number, scenario: Scenario): number {
  const { pool, whenFull, poolTimeout, retries = 0 } = service.calls[to] ?? {};
  const waitMs = whenFull === "fail" ? 0 : poolTimeout;
  if (pool === undefined || waitMs === undefined) return Number.POSITIVE_INFINITY;
  const pools = serverCount(service, scenario) * shardsCalledBy(service, scenario.services?.[to], scenario);
  return pool * pools + (callsRps * (1 + retries) * waitMs) / 1000;
}

/** When all threads of a caller are blocked, after a service stopped responding [ms]. */
const blockedAfterMs = (threads: number, { others, firstRps }: BlockedThreads): number =>
  rounded((1000 * (threads - others)) / firstRps);

/** "if cards stops responding, it blocks all threads of front within 3 s, and requests that do not need cards fail, too" */
function blockedText(to: string, threads: string, count: number, blocked: BlockedThreads): string {
  return `if ${to} stops responding, it blocks all ${threads} within ${durationText(blockedAfterMs(count, blocked))}, and requests that do not need ${to} fail, too`;
}

/** The load of a service, by kind of its work. */
const loadsOf = (flow: LoadEstimate, service: string): WorkLoad[] =>
  (flow.services.get(service)?.loads ?? []).filter(({ rateRps }) => rateRps > 0);

function ofServices(services: ServiceSpecs, context: Context): KindOfNote[] {
  const { flow, scenario, calls } = context;
  const cycles = callCycles(calls);
  const callers = callersWithTerms(services);
  const all = Object.entries(services).map(([name, service]) => {
    return { name, service, loads: loadsOf(flow, name) };
  });
  const allCalls = all.flatMap(({ name, service, loads }) =>
    calledIn(worksOf(loads)).map((to) => ({ name, to, terms: service.calls[to] })),
  );
  const blocked = all.flatMap(({ name, service, loads }) =>
    nearestProblems(loads, context, (to) =>
      to === name ? undefined : blocksAllThreads({ name, service, to, loads, context }),
    ),
  );
  const degraded = { ...context, flow: degradedLoad(scenario, flow) };
  const kinds = [
    all.flatMap(({ name, service }) => fewThreads(name, service, degraded)),
    all.flatMap(({ name, service, loads }) => threadsOfAllServers(name, service, loads, scenario)),
    all.flatMap(({ name, service }) => fewCores(name, service, degraded)),
    all.flatMap(({ name, service, loads }) => lowCpuLimit(name, service, loads)),
    blocked,
    allCalls.flatMap(({ name, to, terms }) => lateCalls(name, to, terms, services, callers)),
    allCalls.flatMap(({ name, to, terms }) => queueTooLong(name, to, terms, services, flow)),
  ];
  return [
    ...kinds.map(worstFirst),
    all.flatMap(({ name, service }) => deadlock(name, service, services, cycles)),
  ];
}

interface Dependency {
  name: string;
  service: ServiceSpec;
  to: string;
  loads: readonly WorkLoad[];
  context: Context;
}

/**
 * Whether a service that does not respond blocks all threads of its caller: threads needed = calls per second x attempts of the user x
 * attempts of the call x timeout (at most the pool's connections) + threads that other requests hold.
 */
function blocksAllThreads({ name, service, to, loads, context }: Dependency): WeighedNote | undefined {
  const { flow, scenario, calls } = context;
  const { threads } = service;
  if (threads === "none") return undefined;
  const servers = serverCount(service, scenario);
  const count = servers * Math.max(0, threads - reservedForPeers(service, servers, scenario));
  const blocked = blockedBy(to, loads, count, context);
  if (blocked === undefined) return undefined;
  const { services = {}, partners = {} } = scenario;
  // The directly called service that leads to `to`: only its calls have a timeout and pool here.
  const next = calledAmong(leadingTo([to], calls), loads)[0] as string;
  const { retries = 0, pool: ownPool = Number.POSITIVE_INFINITY } = service.calls[next] ?? {};
  const partner = partners[next];
  const callMs = Math.max(
    partner === undefined ? 0 : compileDistribution(partner.serviceTime).mean,
    ...(flow.services.get(next)?.loads ?? []).map(({ heldMs }) => heldMs),
  );
  const triesRps = blocked.callsRps * (1 + retries);
  const free = TARGET_LOAD * count - blocked.others;
  const timeoutMs = rounded((1000 * free) / triesRps);
  const connections = servers * shardsCalledBy(service, services[to], scenario);
  const pool = Math.min(Math.floor(free / connections), lentThreads(threads), ownPool);
  // Without a timeout, unanswered calls would fill the pool for good.
  const poolTerms = hasTimeout(scenario, { to, terms: service.calls[to] })
    ? " and whenFull: fail"
    : `, whenFull: fail and timeout: ${duration.print(generousTimeoutMs(scenario, to))}`;
  const cures = [
    ...(timeoutMs >= ABOVE_MEAN * callMs ? [`timeout: ${durationText(timeoutMs).replace(" ", "")}`] : []),
    // A pool for `next` would also refuse requests that do not need `to`.
    ...(next === to && pool >= 1 && pool * connections * 1000 >= ABOVE_MEAN * triesRps * callMs
      ? [`pool: ${pool}${poolTerms}`]
      : []),
  ];
  const prevention =
    cures.length === 0
      ? `To contain this, limit the calls to ${to} with a pool${poolTerms}. ${name} then needs more threads for its normal load`
      : `To limit the impact, set ${cures.join(", or ")}, in services.${name}.calls.${next}`;
  return {
    text: `${blockedText(to, `threads of ${name}`, count, blocked)}. ${prevention}`,
    weight: 1 / blockedAfterMs(count, blocked),
  };
}

/** Rounds a proposed value down to two digits, so that it is still short enough. */
function rounded(ms: number): number {
  const unit = Number(`1e${Math.floor(Math.log10(Math.max(ms, 1e-3))) - 1}`);
  return Math.floor(ms / unit) * unit;
}

/** Calls that can last longer than the timeout of their caller's callers. */
function lateCalls(
  name: string,
  to: string,
  terms: Terms | undefined,
  services: ServiceSpecs,
  callers: CallGraph,
): WeighedNote[] {
  const { timeout, retries = 0 } = terms ?? {};
  if (timeout === undefined) return [];
  return (callers.get(name) ?? []).flatMap((caller) => {
    const patience = services[caller]?.calls[name]?.timeout;
    if (patience === undefined || patience >= timeout * (1 + retries)) return [];
    const attempts = retries === 0 ? "" : ` (${1 + retries} attempts)`;
    const text = `${caller} gives up on ${name} after ${durationText(patience)}, but ${name} waits up to ${durationText(timeout * (1 + retries))}${attempts} for ${to}: lower the timeout or retries in services.${name}.calls.${to}`;
    return [{ text, weight: (timeout * (1 + retries)) / patience }];
  });
}

/** Queues so long that the last request is served after its caller's timeout. */
function queueTooLong(
  name: string,
  to: string,
  terms: Terms | undefined,
  services: ServiceSpecs,
  flow: LoadEstimate,
): WeighedNote[] {
  const { threads = "none", queue = 0, cores = Number.POSITIVE_INFINITY } = services[to] ?? {};
  const { timeout } = terms ?? {};
  const kinds = loadsOf(flow, to);
  if (timeout === undefined || threads === "none" || kinds.length === 0) return [];
  const meanMs = (time: "heldMs" | "workMs") =>
    sum(kinds, (load) => load.rateRps * load[time]) / sum(kinds, (load) => load.rateRps);
  // A thread that waits for another part needs no core.
  const waitMs = queue * Math.max(meanMs("heldMs") / threads, meanMs("workMs") / cores);
  if (waitMs <= timeout) return [];
  const usefulQueue = Math.floor((queue * timeout) / waitMs);
  const text = `the last of ${countText(queue)} requests in the queue of ${to} waits ${durationText(rounded(waitMs))}, but ${name} gives up after ${durationText(timeout)}: set ${serviceKey(to, services[to])}.queue=${usefulQueue}`;
  return [{ text, weight: waitMs / timeout }];
}

/** A single server with threads for more than this multiple of the service's load probably has the threads of all servers. */
const TOO_MANY = 20;
const SERVERS_MIN = 5;
/** Up to this number of threads is usual for a server, even with little load. */
const THREADS_MIN = 1000;

/** The largest number of free threads that a service can have, and the number of its servers then. */
function mostThreads(service: ServiceSpec, scenario: Scenario): { servers: number; free: number } {
  const { threads, scaling } = service;
  const freeOf = (count: number) =>
    threads === "none"
      ? Number.POSITIVE_INFINITY
      : count * Math.max(0, threads - reservedForPeers(service, count, scenario));
  const least = serverCount(service, scenario);
  const most = totalOf(scaling?.max ?? 0);
  // More servers may have fewer free threads, because each reserves threads for every other server.
  const servers = freeOf(most) > freeOf(least) ? most : least;
  return { servers, free: freeOf(servers) };
}

/** Threads that are too few for the peak even when all services respond normally. */
function fewThreads(name: string, service: ServiceSpec, context: Context): WeighedNote[] {
  const { scenario } = context;
  const { servers, free: allFree } = mostThreads(service, scenario);
  const busiest = busiestLoad(name, service, servers, busyPlaces, context);
  const needed = busyPlaces(busiest);
  const free = (allFree * busiest.servers) / servers;
  if (needed <= free) return [];
  const threads =
    withReserve(needed, scenario) / busiest.servers + reservedForPeers(service, servers, scenario);
  const key = `${serviceKey(name, service)}.threads`;
  const text = `${key}: ${shortageText(needed, free, "threads", busiest)}: ${sizeAdvice(key, threads, busiest)}`;
  return [{ text, weight: needed / free }];
}

/** Threads whose number is probably that of all servers together. */
function threadsOfAllServers(
  name: string,
  service: ServiceSpec,
  loads: readonly WorkLoad[],
  scenario: Scenario,
): WeighedNote[] {
  const { servers, free } = mostThreads(service, scenario);
  const { threads } = service;
  const needed = busyPlaces({ loads });
  if (threads === "none" || threads < THREADS_MIN || servers < SERVERS_MIN) return [];
  if (needed === 0 || needed > free || threads < TOO_MANY * needed) return [];
  const text = `${serviceKey(name, service)}.threads is the number per server: a single one of its ${countText(servers)} servers has threads for ${countText(threads / needed, 1)} times the total load`;
  return [{ text, weight: threads / needed }];
}

/** Threads, workers or cores for a load, with a reserve for chance. Closed clients never need more than their number. */
function withReserve(needed: number, { traffic, requests = {} }: Scenario): number {
  const curves = Object.keys(requests).flatMap((name) => customTraffic(traffic, name) ?? []);
  const clients = sum(
    curves,
    (curve) => curve.closed?.clients ?? (peakRps(curve) > 0 ? Number.POSITIVE_INFINITY : 0),
  );
  return Math.max(needed, Math.min(needed / TARGET_LOAD, (traffic.load ?? 1) * clients));
}

/** Advises more workers, threads or cores in each server, or more servers if a server cannot have that many. Threads have no maximum. */
function sizeAdvice(key: string, size: number, busiest?: PlacedLoad): string {
  if (size > SERVER_SIZE_MAX && !key.endsWith(".threads")) return "add servers";
  const { servers = 1, region } = busiest ?? {};
  const perServer = `, the number for each of its ${countText(servers)} servers${region === undefined ? "" : " there"}`;
  return `set ${key}=${Math.ceil(size)}${servers > 1 ? perServer : ""}`;
}

/** The load of a service's busiest region, with this number of servers in all regions. */
function busiestLoad(
  name: string,
  service: ServiceSpec,
  servers: number,
  busy: (load: PlacedLoad) => number,
  { scenario, flow, regionShares }: Context,
): PlacedLoad {
  const loads = loadsOf(flow, name);
  // The load of a database is that of its busiest instance already.
  if (flow.databases.has(name)) return { loads, servers };
  const counts = servers === serverCount(service, scenario) ? undefined : service.scaling?.max;
  const regions = loadsByRegion(scenario, service, loads, regionShares, counts);
  const admitted = regions.map((region) => withinBuckets(region, service.overload));
  return busiestOf({ loads, servers }, admitted, busy);
}

/** Too few cores for the work at the peak. Without `cores`, each thread has its own core. */
function fewCores(name: string, service: ServiceSpec, context: Context): WeighedNote[] {
  const { scenario } = context;
  const { cores } = service;
  if (cores === undefined) return [];
  const busiest = busiestLoad(name, service, mostServers(service, scenario), busyCores, context);
  const { servers } = busiest;
  const needed = busyCores(busiest);
  if (needed <= servers * cores) return [];
  const job = curvesOf(scenario.traffic).find(
    ([kind, { closed }]) => closed !== undefined && scenario.requests?.[kind]?.core === false,
  );
  // A job takes what there is, so more cores are not the first thing to try.
  const orFewer = job === undefined ? "" : `, or lower traffic.${job[0]}.closed.clients`;
  const key = `${serviceKey(name, service)}.cores`;
  const text =
    `${key}: ${shortageText(needed, servers * cores, "cores", busiest)}: ` +
    `${sizeAdvice(key, withReserve(needed, scenario) / servers, busiest)}${orFewer}`;
  return [{ text, weight: needed / (servers * cores) }];
}

/** A CPU limit below the work of a single request, which then waits for the next period even on an idle server. */
function lowCpuLimit(name: string, service: ServiceSpec, loads: readonly WorkLoad[]): WeighedNote[] {
  const { cores = 1 } = service;
  const workMs = Math.max(0, ...loads.map((load) => load.workMs));
  const limitMs = cores * PERIOD_MS;
  if (cores >= 1 || workMs <= limitMs) return [];
  const enough = Math.min(1, Math.ceil(workMs / 10) / 10);
  const text =
    `${serviceKey(name, service)}.cores: a request works for ${durationText(workMs)}, but the CPU limit allows ${durationText(limitMs)} of each 100 ms, ` +
    `so it takes about ${durationText(timeWithLimit(workMs, cores), 2)}: set ${serviceKey(name, service)}.cores=${enough}`;
  return [{ text, weight: workMs / limitMs }];
}

/** Threads that each server reserves for the other servers of its shard and region. */
function reservedForPeers(
  { threadsPerPeer = 0, shards }: ServiceSpec,
  servers: number,
  scenario: Scenario,
): number {
  return threadsPerPeer * Math.max(0, servers / groupCount({ shards }, scenario) - 1);
}

/** Services in a call cycle can deadlock: all their threads wait for each other. The warning is given once, for the first of them. */
function deadlock(
  name: string,
  { threads }: ServiceSpec,
  services: ServiceSpecs,
  cycles: readonly ReadonlySet<string>[],
): string[] {
  const members = cycles.find((cycle) => cycle.has(name));
  if (members === undefined || threads === "none") return [];
  if (Object.keys(services).find((service) => members.has(service)) !== name) return [];
  return [
    `${name} calls services that call ${name} again: they deadlock when all threads of ${name} wait for them`,
  ];
}
