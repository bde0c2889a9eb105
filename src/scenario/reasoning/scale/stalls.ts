/**
 * A *stall* holds up the calls to a component, so they pile up in the threads and pools of its callers. Sample servers learn of a stall only
 * from the simulated calls that meet it. With too few of these, the callers never overflow.
 */
import { sum } from "d3-array";
import { actsOn, hasTrait, type WithTrait } from "../../../result/fault-traits.ts";
import { oncePer } from "../../../result/once-per.ts";
import { cachedShare } from "../../databases/queries.ts";
import { activeFaults } from "../../names.ts";
import { faultTarget } from "../../parts/faults.ts";
import { queuesByName } from "../../parts/queues.ts";
import { isCalledFromAfar } from "../../places/service-places.ts";
import { remember } from "../../remember.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { traverseCalls } from "../../services/call-graph.ts";
import { callsOf } from "../../services/operations.ts";
import { affectedShardCount, shardCount } from "../../services/shards.ts";
import { meanMs } from "../../services/times.ts";
import { callsOfKinds, kindsOfWork, type ServiceSpec, serviceOf } from "../../services/work.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { brokersName, dependenciesOf, SETS } from "../failures/reach.ts";
import { busyPlaces, estimateLoad, type LoadEstimate, rateOf } from "../flow/flow.ts";
import { type ShardLoad, shardLoads } from "../flow/shard-loads.ts";
import { withSteadyTraffic } from "../flow/steady.ts";
import { type NamedLimits, WHOLE_MIN } from "./pools.ts";
import { shortestPatienceMs } from "./services.ts";

/** Simulated calls that must meet a stall or a loss of capacity. Sample servers notice a change only after about ten. */
export const STALLED_MIN = 50;
/** A pile counts from this share of the room for it, because chance and retries add to it. */
const PILE_SHARE = 0.5;

/** A share of some calls takes longer. */
interface Delay {
  readonly share: number;
  readonly ms: number;
}

export interface Stall extends Delay {
  /** Whether it holds up the calls to a service, a database, an external service, `SETS` or the brokers of a queue. */
  readonly hits: (callee: string) => boolean;
  /** The only region whose callers wait for it, if there is one. */
  readonly region?: string | undefined;
  /** The service whose own threads it holds, too, and in how many servers of a shard. */
  readonly inside?: { readonly service: string; readonly servers: number };
}

export function ofStalls(scenario: Scenario): NamedLimits[] {
  const { run, services } = scenario;
  if (services === undefined) return [];
  // Faults that repeat under the same traffic need the same scale.
  const known = remember<NamedLimits[]>();
  const limits = activeFaults(scenario).map(({ at, name: _, ...keys }) => {
    const forMs = Math.min(keys.for ?? NO_LIMIT, run.to - at);
    const stalls =
      at + forMs > run.begin && forMs > 0
        ? stallsOf(scenario, { ...keys, at }).filter(({ share, ms }) => share > 0 && ms > 0)
        : [];
    if (stalls.length === 0) return [];
    const steady = withSteadyTraffic(scenario, { fromMs: at, toMs: at + forMs });
    return known(JSON.stringify([keys, forMs, steady.traffic]), () =>
      stalls
        .flatMap((stall) =>
          overflowsOf(steady, estimateLoad(steady), { ...stall, ms: Math.min(stall.ms, forMs) }),
        )
        .map(({ shard, stalledRps }) => [
          `a fault that may fill the threads or pools of ${shard.key}`,
          [Math.max((stalledRps * forMs) / 1000 / STALLED_MIN, shard.servers / WHOLE_MIN)],
        ]),
    );
  });
  return [...new Set(limits)].flat();
}

const only = (name: string) => (callee: string) => callee === name;

/** Calls without a response wait until the fault ends, or until they time out. */
const unanswered = (share: number, hits: Stall["hits"]): Stall => ({ share, ms: NO_LIMIT, hits });

/** What a fault holds up, at most. */
function stallsOf(scenario: Scenario, fault: Fault): Stall[] {
  const { services = {}, partners = {}, sets } = scenario;
  if (hasTrait(fault, "degrades partner")) {
    const { partner, slower = 1, delay = 0, silent = 0 } = fault;
    const serviceTime = partners[partner]?.serviceTime;
    const ms = (slower - 1) * (serviceTime === undefined ? 0 : meanMs(serviceTime)) + delay;
    return [{ share: 1, ms, hits: only(partner) }, unanswered(silent, only(partner))];
  }
  if (hasTrait(fault, "degrades calls")) {
    const { to, loss = 0, delay = 0, region } = fault;
    return inRegion(scenario, region, [{ share: 1, ms: delay, hits: only(to) }, unanswered(loss, only(to))]);
  }
  if (hasTrait(fault, "stops table")) {
    const { service } = fault;
    return [{ ...unanswered(1, only(service)), inside: { service, servers: NO_LIMIT } }];
  }
  if (hasTrait(fault, "stops servers", "degrades servers")) {
    const stalls = stallsOfServers(scenario, fault);
    return Object.hasOwn(scenario.databases ?? {}, fault.service)
      ? stalls
      : inRegion(scenario, fault.region, stalls);
  }
  if (hasTrait(fault, "stops broker")) return [unanswered(1, only(brokersName(fault.queue)))];
  if (hasTrait(fault, "degrades setDatabase"))
    return [{ share: 1 / sets.count, ms: fault.delay ?? 0, hits: only(SETS) }];
  if (hasTrait(fault, "stops setDatabase") && !fault.hangs) return [];
  if (actsOn(fault, "setDatabase")) return [unanswered(1 / sets.count, only(SETS))];
  if (actsOn(fault, "replica")) return [unanswered(1, only(SETS))];
  const afar = (callee: string) => mayBeAfar(scenario, callee);
  if (actsOn(fault, "line", "region")) return [unanswered(1, afar)];
  if (!actsOn(fault, "dataCentre")) return [];
  const { names } = faultTarget(fault);
  return scenario.regions
    .filter(({ campuses }) => campuses.some((campus) => names.includes(campus)))
    .flatMap(({ id, campuses }) => [
      unanswered(1 / campuses.length, afar),
      ...inRegion(scenario, id, [
        unanswered(1 / campuses.length, (callee) => Object.hasOwn(services, callee)),
      ]),
    ]);
}

function stallsOfServers(
  scenario: Scenario,
  fault: Extract<Fault, WithTrait<"stops servers" | "degrades servers">>,
): Stall[] {
  const { service: name, servers = NO_LIMIT, region } = fault;
  const service = scenario.services?.[name] as ServiceSpec;
  const flow = estimateLoad(scenario);
  const inRegions = sum(shardLoads(scenario, flow, name, region), (shard) => shard.servers);
  const share = Math.min(
    1,
    (affectedShardCount(fault) ?? NO_LIMIT) / shardCount(service, scenario),
    (servers * (region === undefined ? scenario.regions.length : 1)) / inRegions,
  );
  if (!hasTrait(fault, "degrades servers")) return [unanswered(share, only(name))];
  const { slower = 1, delay = 0, silent = 0, frozen = false } = fault;
  const part = flow.services.get(name);
  const usualMs = part === undefined ? 0 : (1000 * busyPlaces(part)) / (rateOf(part) || 1);
  const ms = frozen ? NO_LIMIT : (slower - 1) * usualMs + delay;
  return [
    { share, ms, hits: only(name), inside: { service: name, servers } },
    unanswered(share * silent, only(name)),
  ];
}

/** Whether calls to a component may leave their region. */
function mayBeAfar(scenario: Scenario, callee: string): boolean {
  const { services = {}, databases = {}, partners = {} } = scenario;
  const service = services[callee];
  if (service === undefined) return !Object.hasOwn(partners, callee);
  return Object.hasOwn(databases, callee) || isCalledFromAfar(scenario, service);
}

/** Limits stalls to a region, unless other regions call its services. */
function inRegion(scenario: Scenario, region: string | undefined, stalls: Stall[]): Stall[] {
  const spreads = Object.values(scenario.services ?? {}).some((service) =>
    isCalledFromAfar(scenario, service),
  );
  return spreads ? stalls : stalls.map((stall) => ({ ...stall, region }));
}

interface Overflow {
  readonly shard: ShardLoad;
  /** The shard's calls that meet the stall [1/s]. */
  readonly stalledRps: number;
}

/** The shards in which a stall piles up more calls than may fit. */
export function overflowsOf(scenario: Scenario, flow: LoadEstimate, stall: Stall): Overflow[] {
  const delays = delaysOfKinds(scenario, stall);
  return Object.entries(scenario.services ?? {}).flatMap(([name, service]) => {
    const inside = stall.inside?.service === name ? stall.inside : undefined;
    if (!inside && !flow.services.get(name)?.loads.some(({ kind }) => delays.has(kind))) return [];
    const pools = Object.entries(service.calls).flatMap(([callee, terms]) =>
      terms?.pool !== undefined && isDelayed(scenario, stall, delays, callee) ? terms.pool : [],
    );
    return shardLoads(scenario, flow, name, stall.region).flatMap((shard) => {
      const stalled = shard.loads.map(({ kind, rateRps }) => {
        const { share, ms } = inside ? { share: 1, ms: stall.ms } : (delays.get(kind) ?? { share: 0, ms: 0 });
        return { rateRps: share * rateRps, pile: (share * rateRps * ms) / 1000 };
      });
      // A fault of some servers fills these as soon as it would fill all, but fewer calls meet it.
      const hitShare = Math.min(1, (inside?.servers ?? NO_LIMIT) / shard.servers);
      const room = Math.min(roomOf(scenario, name, shard), ...pools.map((pool) => pool * shard.servers));
      const overflows = sum(stalled, ({ pile }) => pile) > PILE_SHARE * room;
      return overflows ? { shard, stalledRps: hitShare * sum(stalled, ({ rateRps }) => rateRps) } : [];
    });
  });
}

const isDelayed = (
  scenario: Scenario,
  { hits }: Stall,
  delays: ReadonlyMap<string, Delay>,
  callee: string,
): boolean =>
  hits(callee) || [...delays.keys()].some((kind) => workOf(scenario).kinds.get(kind)?.service === callee);

/** The further calls that a shard holds before it refuses some, or keeps them waiting for too long. Overload controls differ, so they get none. */
export function roomOf(scenario: Scenario, name: string, shard: ShardLoad): number {
  const { overload, queue = 0 } = scenario.services?.[name] ?? {};
  if ((overload?.kind ?? "none") !== "none") return 0;
  const waiting = (rateOf(shard) * shortestPatienceMs(scenario, name)) / 1000;
  return Math.max(0, shard.places - busyPlaces(shard)) + Math.min(shard.servers * queue, waiting);
}

const workOf = oncePer(({ services = {} }: Scenario) => {
  const kinds = kindsOfWork(services);
  return { kinds, calledFirst: traverseCalls(kinds.keys(), callsOfKinds(services)).calledFirst };
});

/** For each kind of work that waits for a stall, directly or through other services: how its calls are delayed, within their timeouts. */
function delaysOfKinds(scenario: Scenario, stall: Stall): Map<string, Delay> {
  const { services = {}, partners = {}, network } = scenario;
  const { kinds, calledFirst } = workOf(scenario);
  const delays = new Map<string, Delay>();
  for (const kind of calledFirst) {
    const { service = "", work = [] } = kinds.get(kind) ?? {};
    const ofCalls = callsOf(work).flatMap(({ to, times, hit }) => {
      const delay = stall.hits(serviceOf(to)) ? stall : delays.get(to);
      if (delay === undefined) return [];
      const { timeout = NO_LIMIT, retries = 0 } = services[service]?.calls[serviceOf(to)] ?? {};
      const timeoutMs = Math.min(timeout, partners[to]?.timeout ?? NO_LIMIT);
      const share = delay.share * times * (1 - cachedShare(scenario, service, to, hit));
      return { share, ms: Math.min(delay.ms, timeoutMs * (1 + retries)) };
    });
    const ofData = dependenciesOf(work, undefined).flatMap(({ to, isNeeded }) => {
      if (to === SETS)
        return isNeeded && stall.hits(to)
          ? { share: stall.share, ms: Math.min(stall.ms, network.callTimeout) }
          : [];
      return awaitedBrokers(scenario).includes(to) && stall.hits(to) ? stall : [];
    });
    const all = [...ofCalls, ...ofData];
    const share = Math.min(
      1,
      sum(all, ({ share }) => share),
    );
    if (share > 0)
      delays.set(kind, { share, ms: Math.min(stall.ms, sum(all, (one) => one.share * one.ms) / share) });
  }
  return delays;
}

const awaitedBrokers = oncePer(({ queues }: Scenario) =>
  [...queuesByName(queues)].flatMap(([name, { confirms }]) => (confirms === true ? brokersName(name) : [])),
);
