import { sum } from "d3-array";
import { compileDistribution } from "../../kernel/compile-distribution.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { countText, durationText, rateText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { architectureOf, byKind } from "../../scenario/by-kind.ts";
import {
  mostWorkingConsumers,
  type QueueSpec,
  queueCount,
  queuesByName,
} from "../../scenario/parts/queues.ts";
import { accessServers, coresOf, serversByCarrier } from "../../scenario/places/campus-weights.ts";
import { admittedLoad } from "../../scenario/reasoning/flow/admitted-load.ts";
import { busyCores, type LoadEstimate, utilisationOf } from "../../scenario/reasoning/flow/flow.ts";
import { regionShares } from "../../scenario/reasoning/flow/region-shares.ts";
import { inBusiestSetRps } from "../../scenario/reasoning/flow/set-loads.ts";
import { loadsByShard } from "../../scenario/reasoning/flow/shard-loads.ts";
import type { OfferedLoad } from "../../scenario/reasoning/flow/work-loads.ts";
import { callGraphOf, maxWaiting } from "../../scenario/reasoning/notes/notes-on-waiting.ts";
import { withoutPartsGivenUp } from "../../scenario/rungs.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import { traverseCalls } from "../../scenario/services/call-graph.ts";
import { messagesTo, operationsOf } from "../../scenario/services/operations.ts";
import { shardNoun } from "../../scenario/services/shards.ts";
import { meanMs } from "../../scenario/services/times.ts";
import { callsOfAccess, callsOfService, serverCount, serviceOf } from "../../scenario/services/work.ts";
import type { Doubt } from "../left-open/doubt.ts";
import { type Demand, demandsOf } from "./demand.ts";
import { isHelped } from "./helped.ts";
import { replicasAsked } from "./replication.ts";
import { serversWanted } from "./scale-down.ts";

/** A sentence for each overloaded part of a lab, with its maximum load. Empty for an architecture. */
export function overloadsOf(scenario: AnyScenario): string[] {
  return byKind<AnyScenario, Demand[]>(scenario, { architecture: () => [], lab: demandsOf })
    .filter(({ settles }) => settles === "no")
    .map(overloadText);
}

/** A sentence on the permanently overloaded parts of a scenario, if it has any. */
export function overloadNotes(scenario: AnyScenario): string[] {
  const architecture = architectureOf(scenario);
  if (architecture === undefined) return overloadsOf(scenario);
  const { begin, to } = architecture.run;
  const message = overloadMessage(withoutPartsGivenUp(architecture), { fromMs: begin, toMs: to });
  return message === undefined ? [] : [message];
}

/** "desk receives 110/s and can serve 100/s, so its queue grows without limit" */
export function overloadText({
  id,
  leastRps,
  capacityRps,
  isTemporary,
}: Pick<Demand, "id" | "leastRps" | "capacityRps" | "isTemporary">): string {
  const [asked, can] = ratesApart(leastRps, capacityRps);
  return isTemporary
    ? `at the end of the run, ${id} receives ${asked} and can serve ${can}: its queue is growing`
    : `${id} receives ${asked} and can serve ${can}, so its queue grows without limit`;
}

/** Two rates as text, with enough digits to be different. */
export function ratesApart(a: number, b: number): [string, string] {
  const printed = (digits: number) => [a, b].map((x) => rateText(x, digits));
  const digits = [3, 4, 5, 6].find((candidate) => new Set(printed(candidate)).size === 2) ?? 3;
  return printed(digits) as [string, string];
}

/** A load above this multiple of a capacity is no rounding error. */
const CERTAINLY_MORE = 1 + 1e-9;

/** Minimum load and capacity of a part [1/s], and the number of requests that can wait for it. */
interface Overload {
  id: string;
  /** The shard or region that the rates are of, if they are not those of the whole part: "a shard of store". */
  label?: string;
  leastRps: number;
  capacityRps: number;
  room: number;
  /** The queue that grows, if it is not the part's own. */
  queue?: string | undefined;
  /** The line that limits the stream to a replica. */
  line?: string;
  /** Whether `room` are calls that a rate limit allows in advance. Further calls are rejected. */
  isBurst?: boolean;
  /** Whether it is a replica of a named database that applies its writes. No request waits for that, unless the replica is promoted. */
  isReplay?: boolean;
}

/**
 * The doubt if steady traffic alone overloads the access servers, a service, a partner, a bounded queue or an item during the whole run, and its queue is still not
 * full at the end: then figures depend on the length of the run. Short peaks and full queues raise no doubt, because the figures show
 * them.
 *
 * @param run a finished run, in which chance may have filled a queue sooner than its mean load does
 * @param isOfRequests whether to leave out overloads that no request waits for
 */
export function steadyOverload(
  scenario: Scenario,
  window: Span,
  run?: Result,
  isOfRequests = false,
): Doubt | undefined {
  const hasFailedOver = (id: string) =>
    run?.timeline.some(({ kind, part }) => kind === "failover" && part === id);
  const wasFull = (id: string) => (run?.services?.[id]?.refused ?? 0) >= REPORTED_MIN * (run?.scale.k ?? 1);
  const minimumLoad = admittedLoad(scenario, window);
  const calledForUsers = traverseCalls(callsOfAccess(scenario), callGraphOf(scenario)).met;
  const asks: Overload[] = [
    ...accessAsked(scenario, minimumLoad),
    // If only consumers call a service, it is their queue that grows.
    ...servicesAsked(scenario, minimumLoad).filter(({ id }) => calledForUsers.has(id)),
    ...partnersAsked(scenario, minimumLoad),
    ...refusingQueuesAsked(scenario, minimumLoad),
    ...itemsAsked(scenario, minimumLoad),
    ...replicasAsked(scenario, minimumLoad),
  ];
  const overloaded = asks.find(
    ({ id, leastRps, capacityRps, room, isReplay }) =>
      leastRps >= capacityRps &&
      !(isOfRequests && isReplay && !hasFailedOver(id)) &&
      (1000 * room) / (leastRps - capacityRps) >= window.toMs - window.fromMs &&
      !isHelped(id, scenario) &&
      !wasFull(id),
  );
  if (overloaded === undefined) return undefined;
  const { id, label = id, leastRps, capacityRps, room, queue, line, isBurst } = overloaded;
  const about = [id, queue ?? [], line ?? []].flat();
  const [asked, can] = ratesApart(leastRps, capacityRps);
  if (isBurst !== true)
    return {
      why: `${label} receives ${asked} and can serve ${can}, so ${queue === undefined ? "its queue" : `the queue ${queue}`} grows ${Number.isFinite(room) ? "until it is full" : "without limit"}`,
      about,
    };
  const lastsMs = (1000 * room) / (leastRps - capacityRps);
  return {
    why: `${id} receives ${asked} with a limit of ${can}, so its quota of ${countText(room)} calls (\`burst\`) runs out after ${durationText(lastsMs, 2)}`,
    about,
  };
}

export const overloadMessage = (scenario: Scenario, window: Span): string | undefined =>
  steadyOverload(scenario, window)?.why;

/** The doubt if steady traffic alone gives the consumers of a queue more than they can do during the whole run. */
export function queueOverload(queue: string, scenario: Scenario, window: Span): Doubt | undefined {
  const flow = admittedLoad(scenario, window);
  const spec = queuesByName(scenario.queues).get(queue);
  const consumers = spec && consumersAsked(queue, spec, scenario, flow);
  if (spec === undefined || consumers === undefined) return undefined;
  const { label = queue, leastRps, capacityRps } = consumers;
  const { depthMax, whenFull, ttl = Number.POSITIVE_INFINITY, calls = "" } = spec;
  // Messages that are spilled to disks wait as they would in a queue without a limit.
  if ((depthMax !== undefined && whenFull !== "spill") || isHelped(queue, scenario)) return undefined;
  // A run that is much longer than the `ttl` shows the losses that limit the backlog.
  if (2 * ttl < window.toMs - window.fromMs) return undefined;
  const behind = traverseCalls([serviceOf(calls)], callGraphOf(scenario)).met;
  const service = servicesAsked(scenario, flow).find(
    (one) =>
      behind.has(one.id) && one.leastRps > CERTAINLY_MORE * one.capacityRps && !isHelped(one.id, scenario),
  );
  if (service !== undefined) {
    const [asked, can] = ratesApart(service.leastRps, service.capacityRps);
    return {
      why: `${service.label} receives ${asked} and can serve ${can}, so the queue ${queue} grows without limit`,
      about: [service.id, queue],
    };
  }
  // With random arrivals, a backlog also grows if consumers can do exactly as much as comes.
  if (CERTAINLY_MORE * leastRps <= capacityRps) return undefined;
  const partner = flow.partners.get(calls);
  // Requests that fail at an overloaded service publish nothing, so the run may show a lower rate.
  const isHeldBack = servicesAsked(scenario, flow).some(
    (one) => !behind.has(one.id) && one.leastRps > one.capacityRps && !isHelped(one.id, scenario),
  );
  if (partner === undefined || utilisationOf(partner) <= (CERTAINLY_MORE * leastRps) / capacityRps)
    return {
      why: `${isHeldBack ? "once all requests succeed, " : ""}${overloadText({ id: label, leastRps, capacityRps, isTemporary: false })}`,
      about: [queue],
    };
  // The partner is full before the consumers are, so more of them would not help.
  const calledRps = sum(partner.loads, ({ rateRps }) => rateRps);
  const [asked, can] = ratesApart(calledRps, calledRps / utilisationOf(partner));
  return {
    why: `${calls}, which the consumers of ${queue} call, receives ${asked} and can serve ${can}`,
    about: [queue],
  };
}

function accessAsked(scenario: Scenario, flow: LoadEstimate): Overload[] {
  const { access } = scenario;
  // An overload control keeps queues short.
  if (access.overload.kind !== "none") return [];
  const { loads } = flow.access;
  const places = {
    id: "access",
    threads: access.blocking ? access.workers : Number.POSITIVE_INFINITY,
    cores: coresOf(access),
    queue: access.queueMax,
    // If workers block, a request that waits for a core occupies a worker.
    waiting: access.queueMax + (access.blocking ? access.workers : 0),
  };
  const perRegion = serversByCarrier(scenario).flatMap((servers, region) => {
    const regionLoad = sharedBy(loads, scenario.regions[region]?.users ?? 0);
    return askedOf(regionLoad, { ...places, servers: sum(servers) });
  });
  return [...askedOf(loads, { ...places, servers: accessServers(scenario) }), ...perRegion];
}

const sharedBy = (asked: readonly OfferedLoad[], share: number): OfferedLoad[] =>
  asked.map((load) => ({ ...load, rateRps: load.rateRps * share }));

/** The load of services, as long as all parts respond. */
function servicesAsked(scenario: Scenario, flow: LoadEstimate): Overload[] {
  const inRegions = regionShares(scenario, flow);
  return Object.entries(scenario.services ?? {}).flatMap(([id, service]) => {
    const { cores, queue, scaling, overload } = service;
    // An overload control keeps queues short.
    if ((overload?.kind ?? "none") !== "none") return [];
    // A scaling rule may add servers, up to its maximum. A rule that measures cores adds none for waiting threads.
    const load = flow.services.get(id);
    const isFixed =
      scaling === undefined ||
      (load && serversWanted(scenario, service, busyCores(load)) <= serverCount(service, scenario));
    const most = isFixed ? undefined : scaling.max;
    const threads = service.threads === "none" ? Number.POSITIVE_INFINITY : service.threads;
    const serviceLoad = load?.loads ?? [];
    const places = { id, threads, cores: cores ?? threads, queue, waiting: queue + threads };
    // Consumers that keep all threads busy call no more often: then messages wait, not calls.
    const isFedByQueue = Array.from(queuesByName(scenario.queues).values()).some(
      ({ calls }) => calls !== undefined && serviceOf(calls) === id,
    );
    const labelled = (loads: readonly OfferedLoad[], servers: number, label: string) =>
      askedOf(loads, { ...places, servers })
        .filter(({ leastRps, capacityRps }) => !isFedByQueue || leastRps > CERTAINLY_MORE * capacityRps)
        .map((overload) => ({ ...overload, label }));
    const { busiest } = flow.databases.get(id) ?? {};
    if (busiest !== undefined)
      return labelled(serviceLoad, 1, `${busiest === 0 ? "the primary" : "a replica"} of ${id}`);
    return loadsByShard(scenario, service, serviceLoad, inRegions, most).flatMap((shard) => {
      const label = `${shard.isOnlyShard ? "" : `a ${shardNoun(service)} of `}${id}${scenario.regions.length > 1 ? ` in ${shard.regionId}` : ""}`;
      return labelled(shard.loads, shard.servers, label);
    });
  });
}

/** The load of queues that refuse messages once they are full, which fails the requests that publish them. */
function refusingQueuesAsked(scenario: Scenario, flow: LoadEstimate): Overload[] {
  return [...queuesByName(scenario.queues)].flatMap(([id, spec]) => {
    if (spec.depthMax === undefined || spec.whenFull !== "refuse") return [];
    const asked = consumersAsked(id, spec, scenario, flow);
    return asked !== undefined && asked.leastRps > CERTAINLY_MORE * asked.capacityRps ? asked : [];
  });
}

/** The load of a queue's consumers: in all sets together, or in the busiest set if they differ. */
function consumersAsked(
  id: string,
  spec: QueueSpec,
  scenario: Scenario,
  flow: LoadEstimate,
): Overload | undefined {
  const [load] = flow.queues.get(id)?.loads ?? [];
  if (load === undefined) return undefined;
  const count = queueCount(spec, scenario);
  const ofSets = (sets: number) => ({
    id,
    capacityRps: (1000 * sets * mostWorkingConsumers(spec)) / load.heldMs,
    room: sets * (spec.depthMax ?? Number.POSITIVE_INFINITY),
  });
  const busiestRps =
    count === 1
      ? load.rateRps
      : inBusiestSetRps(scenario, flow, load.rateRps, (work) => messagesTo(id, work));
  return count * busiestRps > CERTAINLY_MORE * load.rateRps
    ? { ...ofSets(1), leastRps: busiestRps, label: `${id} in its busiest set` }
    : { ...ofSets(count), leastRps: load.rateRps };
}

/** The load of the busiest rows of items. Only a request's first use of an item is certain, because it may find nothing left. */
function itemsAsked(scenario: Scenario, flow: LoadEstimate): Overload[] {
  return Object.entries(scenario.items ?? {}).flatMap(([id, { count, turn, hot }]) => {
    if (turn === undefined) return [];
    const lockingRps = sum(flow.access.loads, ({ rateRps, work }) => {
      const first = operationsOf(work).find(({ operation: { read, write, take } }) =>
        [read, write, take].includes(id),
      );
      return first === undefined || first.operation.read === id ? 0 : first.share * rateRps;
    });
    const rows = Math.min(count, hot?.count ?? count);
    const leastRps = (lockingRps * (hot?.share ?? 1)) / rows;
    const capacityRps = 1000 / meanMs(turn);
    const label = count > 1 ? `a row of ${id}` : id;
    return [{ id, label, leastRps, capacityRps, room: Number.POSITIVE_INFINITY }];
  });
}

/** The load of partners from all their callers, which include consumers of queues. */
function partnersAsked(scenario: Scenario, flow: LoadEstimate): Overload[] {
  return Object.entries(scenario.partners ?? {}).flatMap(([id, partner]) => {
    const { burst, serviceTime, connections, limit, made, timeout } = partner;
    const callers = flow.partners.get(id)?.loads ?? [];
    const leastRps = made * sum(callers, ({ rateRps }) => rateRps);
    if (partner.whenFull === "refuse") {
      return limit !== undefined && burst !== undefined && leastRps > limit
        ? [{ id, leastRps, capacityRps: limit, room: burst, isBurst: true }]
        : [];
    }
    const waitMs = patienceFor(id, timeout, scenario);
    const callMs = Math.min(waitMs, compileDistribution(serviceTime).mean);
    return [connections === undefined ? undefined : (1000 * connections) / callMs, limit].flatMap(
      (capacityRps): Overload[] => {
        // Following all paths to a partner is slow with many services, so it is done only if the partner is overloaded.
        if (capacityRps === undefined || leastRps < capacityRps) return [];
        const places = maxWaiting(flow.access.loads, id, leastRps, scenario, callGraphOf(scenario));
        const inQueues = roomInQueues(callers, timeout, scenario);
        const room = Math.min(places, (capacityRps * waitMs) / 1000) + inQueues;
        // Only consumers wait at the partner. Their messages wait in the queue.
        const [busiest] = callers.toSorted((a, b) => b.rateRps - a.rateRps);
        return [{ id, leastRps, capacityRps, room, queue: busiest?.kind || undefined }];
      },
    );
  });
}

/**
 * Number of messages that can wait for a partner: unlimited, unless there are enough consumers to wait for the timeout of every attempt.
 */
function roomInQueues(callers: readonly OfferedLoad[], timeoutMs: number, scenario: Scenario): number {
  return sum(queuesByName(scenario.queues), ([name, spec]) => {
    const { retries, depthMax = Number.POSITIVE_INFINITY } = spec;
    const consumers = spec.scaling ? mostWorkingConsumers(spec) : spec.consumers;
    const count = queueCount(spec, scenario);
    const { rateRps = 0 } = callers.find(({ kind }) => kind === name) ?? {};
    const tried = (rateRps * (1 + retries) * timeoutMs) / 1000;
    return Math.min(depthMax * count, consumers * count < tried ? Number.POSITIVE_INFINITY : tried);
  });
}

/** How long the most patient caller of a partner waits for its turn and its answer [ms]. */
function patienceFor(partner: string, timeoutMs: number, scenario: Scenario): number {
  const services = Object.values(scenario.services ?? {}).filter((service) =>
    callsOfService(service).includes(partner),
  );
  // Access servers and queues wait until the partner's own timeout.
  if (services.length === 0 || callsOfAccess(scenario).includes(partner)) return timeoutMs;
  return Math.min(timeoutMs, Math.max(...services.map(({ calls }) => calls[partner]?.timeout ?? timeoutMs)));
}

interface Places {
  id: string;
  servers: number;
  /** Threads of each server. */
  threads: number;
  cores: number;
  queue: number;
  /** Requests that can wait for a core. */
  waiting: number;
}

/** The overload of a part's threads and of its cores. A request that waits for a core already has a thread. */
function askedOf(
  loads: readonly OfferedLoad[],
  { id, servers, threads, cores, queue, waiting }: Places,
): Overload[] {
  const leastRps = sum(loads, ({ rateRps }) => rateRps);
  const capacityOf = (places: number, msOf: (load: OfferedLoad) => number) =>
    (leastRps * 1000 * servers * places) / sum(loads, (load) => load.rateRps * msOf(load));
  if (leastRps === 0) return [];
  return [
    { id, leastRps, capacityRps: capacityOf(threads, ({ heldMs }) => heldMs), room: servers * queue },
    { id, leastRps, capacityRps: capacityOf(cores, ({ workMs }) => workMs), room: servers * waiting },
  ];
}
