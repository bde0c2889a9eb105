/**
 * Estimates the load of each component without a simulation, by operational analysis: rates of work (`work-loads.ts`), multiplied by the time
 * that the work takes, and compared with the component's limits.
 *
 *     estimateLoad         at the peak of all traffic: how large must a component be?
 *     estimateLowestLoad   a lower bound for a period: is a component overloaded all the time?
 *
 * Both assume that rate limits admit every request; `admitted-load.ts` applies those limits. In names, a *part* is a component, and a *place*
 * is what a request holds there: a thread, worker, connection or consumer. A *set* is a cell with logic servers and a built-in database.
 */
import { maxIndex, range, sum } from "d3-array";
import { oncePer } from "../../../result/once-per.ts";
import { serviceKey } from "../../../result/service-key.ts";
import type { Span } from "../../../result/span.ts";
import { queryKind } from "../../databases/queries.ts";
import { type QueueSpec, queueCount } from "../../parts/queues.ts";
import { accessServers, coresOf } from "../../places/campus-weights.ts";
import type { Scenario } from "../../scenario.ts";
import { commitsOf, logicMs, readsOf, type WorkStep } from "../../services/operations.ts";
import { meanMs } from "../../services/times.ts";
import { serverCount } from "../../services/work.ts";
import { ADMIT_ALL, type Admission } from "./admission.ts";
import { regionShares } from "./region-shares.ts";
import {
  definedQueues,
  type LoadBound,
  type OfferedLoad,
  publishedRps,
  type WorkLoad,
  type WorkLoads,
  workLoads,
} from "./work-loads.ts";

/** A component with all its servers: its load, and its limits. */
export interface PartLoad<Kind extends OfferedLoad = OfferedLoad> {
  /** Its scenario key: "services.shop". */
  readonly key: string;
  readonly loads: readonly Kind[];
  /** Limits of concurrent requests (`places`), of busy cores, and of requests per second; Infinity without a limit. */
  readonly places: number;
  readonly cores: number;
  readonly limitRps: number;
}

/** The requests of all kinds that a component gets [1/s]. */
export const rateOf = (part: Pick<PartLoad, "loads"> | undefined): number =>
  sum(part?.loads ?? [], ({ rateRps }) => rateRps);

interface DatabaseLoad {
  /** The load of the primary, and then that of each replica. */
  readonly instances: readonly PartLoad<WorkLoad>[];
  /** The index of the busiest of these. */
  readonly busiest: number;
  readonly writesRps: number;
}

/** The load of all components, computed without a simulation and without retries. */
export interface LoadEstimate {
  readonly access: PartLoad<WorkLoad>;
  /** Work of the scenario's requests in logic servers. */
  readonly logic: PartLoad;
  /** Commits of requests and services in the sets' databases. */
  readonly storage: PartLoad;
  /** Reads that miss the caches. This is an upper bound, because requests may share a read, so it proves no overload. */
  readonly reads: PartLoad;
  /** For a database, the load of its busiest instance. */
  readonly services: ReadonlyMap<string, PartLoad<WorkLoad>>;
  readonly databases: ReadonlyMap<string, DatabaseLoad>;
  /** External services, with their load by caller: the names of queues, and "" for all other callers together. */
  readonly partners: ReadonlyMap<string, PartLoad>;
  /** The queues that the scenario defines. */
  readonly queues: ReadonlyMap<string, PartLoad>;
}

/** All components whose load can prove an overload, beginning with the components that every request uses. */
export const partsOfFlow = ({
  access,
  logic,
  storage,
  services,
  partners,
  queues,
}: LoadEstimate): PartLoad[] => [
  access,
  logic,
  storage,
  ...[services, partners, queues].flatMap((parts) => [...parts.values()]),
];

/** Whether any request reads or writes the built-in database. */
export const usesDatabase = ({ storage, reads }: LoadEstimate): boolean =>
  [...storage.loads, ...reads.loads].some(({ rateRps }) => rateRps > 0);

/** Mean number of places held in a component, and of busy cores (Little's law). */
export const busyPlaces = ({ loads }: Pick<PartLoad, "loads">): number =>
  sum(loads, ({ rateRps, heldMs }) => rateRps * heldMs) / 1000;
export const busyCores = ({ loads }: Pick<PartLoad, "loads">): number =>
  sum(loads, ({ rateRps, workMs }) => rateRps * workMs) / 1000;

/** Share of a component's places that are held. */
export const inPlaces = (part: PartLoad | undefined): number =>
  part === undefined ? 0 : busyPlaces(part) / part.places;

/** Load of a component as a share of its tightest limit: from 1 on, it is overloaded. */
export const utilisationOf = (part: PartLoad): number =>
  Math.max(
    inPlaces(part),
    busyCores(part) / part.cores,
    sum(part.loads, ({ rateRps }) => rateRps) / part.limitRps,
  );

/** The load at the peak of all traffic. Each run needs it several times. */
export const estimateLoad = oncePer((scenario: Scenario) =>
  computeLoad(scenario, { kind: "peak" }, ADMIT_ALL),
);

/** A lower bound of the load during a period: the lowest traffic, with the fewest and shortest calls. */
export const estimateLowestLoad = (scenario: Scenario, during: Span): LoadEstimate =>
  computeLoad(scenario, { kind: "lowest", during }, ADMIT_ALL);

/** @param admission the shares of the load that rate limits let through */
export function computeLoad(scenario: Scenario, bound: LoadBound, admission: Admission): LoadEstimate {
  const loads = workLoads(scenario, bound, admission);
  return withBusiestInstances(scenario, {
    access: accessLoad(scenario, loads),
    ...setLoads(scenario, loads),
    services: serviceLoads(scenario, loads),
    partners: partnerLoads(scenario, loads),
    queues: queueLoads(scenario, loads),
  });
}

const NO_LIMIT = Number.POSITIVE_INFINITY;
const UNLIMITED = { places: NO_LIMIT, cores: NO_LIMIT, limitRps: NO_LIMIT };

function accessLoad(scenario: Scenario, { atAccess }: WorkLoads): PartLoad<WorkLoad> {
  const { access } = scenario;
  const servers = accessServers(scenario);
  const places = access.blocking ? servers * access.workers : NO_LIMIT;
  return { ...UNLIMITED, key: "access", loads: atAccess, places, cores: servers * coresOf(access) };
}

function setLoads(
  { sets }: Scenario,
  { atAccess, atServices }: WorkLoads,
): Pick<LoadEstimate, "logic" | "storage" | "reads"> {
  const logicLoads = atAccess.map(({ kind, rateRps, work }) => {
    const workMs = logicMs(work);
    return { kind, rateRps, heldMs: workMs, workMs };
  });
  const queryLoads = (queriesOf: (work: readonly WorkStep[]) => number) =>
    [...atAccess, ...atServices].map(({ kind, rateRps, work }) => {
      return { kind, rateRps: rateRps * queriesOf(work), heldMs: 0, workMs: 0 };
    });
  return {
    logic: { ...UNLIMITED, key: "sets.logic", loads: logicLoads, cores: sets.count * sets.logic.servers },
    storage: {
      ...UNLIMITED,
      key: "sets.storage",
      loads: queryLoads(commitsOf),
      limitRps: sets.count * sets.storage.commits,
    },
    reads: {
      ...UNLIMITED,
      key: "sets.storage.reads",
      loads: queryLoads((work) => readsOf(work, sets.cache.hit)),
      limitRps: sets.count * (sets.storage.reads ?? NO_LIMIT),
    },
  };
}

function serviceLoads(scenario: Scenario, { atServices }: WorkLoads): LoadEstimate["services"] {
  const byService = Map.groupBy(atServices, ({ service }) => service);
  return mapByName(scenario.services ?? {}, (name, service) => {
    const { threads, cores = NO_LIMIT } = service;
    const count = serverCount(service, scenario);
    return {
      ...UNLIMITED,
      key: serviceKey(name, service),
      loads: byService.get(name) ?? [],
      places: threads === "none" ? NO_LIMIT : count * threads,
      cores: count * cores,
    };
  });
}

function partnerLoads(scenario: Scenario, loads: WorkLoads): LoadEstimate["partners"] {
  const queues = definedQueues(scenario);
  return mapByName(scenario.partners ?? {}, (name, partner) => {
    const { serviceTime, connections = NO_LIMIT, limit = NO_LIMIT } = partner;
    const heldMs = meanMs(serviceTime);
    const byServers = { kind: "", rateRps: loads.calledRps(name), heldMs, workMs: 0 };
    const byConsumers = queues
      .filter(([, { calls }]) => calls === name)
      .map(([queue]) => ({ kind: queue, rateRps: publishedRps(queue, loads), heldMs, workMs: 0 }));
    return {
      ...UNLIMITED,
      key: `partners.${name}`,
      loads: [byServers, ...byConsumers],
      places: connections,
      limitRps: limit,
    };
  });
}

function queueLoads(scenario: Scenario, loads: WorkLoads): LoadEstimate["queues"] {
  return mapByName(Object.fromEntries(definedQueues(scenario)), (name, spec) => {
    const heldMs = messageMs(scenario, spec, loads);
    return {
      ...UNLIMITED,
      key: `queues.${name}`,
      loads: [{ kind: name, rateRps: publishedRps(name, loads), heldMs, workMs: 0 }],
      places: queueCount(spec, scenario) * spec.consumers,
    };
  });
}

/** Mean time that a consumer needs for a message: that of its call, or else of its own work. */
function messageMs({ partners = {} }: Scenario, spec: QueueSpec, { atServices }: WorkLoads): number {
  const { calls = "" } = spec;
  const service = atServices.find(({ kind }) => kind === calls);
  if (service !== undefined) return service.heldMs;
  const partner = partners[calls];
  return partner === undefined ? ownMessageMs(spec) : meanMs(partner.serviceTime);
}

/** Mean time that a consumer without a call works on a message. */
export function ownMessageMs({ batch, serviceTime, prefetch = batch.size }: QueueSpec): number {
  return batch.serviceTime === undefined
    ? meanMs(serviceTime)
    : meanMs(batch.serviceTime) / Math.min(batch.size, prefetch);
}

/** Each of the scenario's `databases` is also a service. Replaces its total load with that of its busiest instance, primary or replica. */
function withBusiestInstances(scenario: Scenario, totals: Omit<LoadEstimate, "databases">): LoadEstimate {
  const shares = scenario.databases && regionShares(scenario, totals);
  const loadOnInstance = (load: WorkLoad, instance: number): WorkLoad => ({
    ...load,
    rateRps: load.rateRps * (shares?.get(load.kind)?.[instance] ?? 0),
  });
  const services = new Map(totals.services);
  const databases = mapByName(scenario.databases ?? {}, (name, { replicas }) => {
    const total = services.get(name) as PartLoad<WorkLoad>;
    const instances = range(1 + replicas.length).map((instance) => ({
      ...total,
      loads: total.loads.map((load) => loadOnInstance(load, instance)),
    }));
    // A database without limits has no utilisation to compare.
    const busiest = maxIndex(instances, utilisationOf(total) > 0 ? utilisationOf : busyPlaces);
    services.set(name, instances[busiest] ?? total);
    const writes = total.loads.filter(({ kind }) => queryKind(scenario, kind) === "writes");
    return { instances, busiest, writesRps: sum(writes, ({ rateRps }) => rateRps) };
  });
  return { ...totals, services, databases };
}

const mapByName = <From, To>(
  members: Readonly<Record<string, From>>,
  to: (name: string, member: From) => To,
): Map<string, To> => new Map(Object.entries(members).map(([name, member]) => [name, to(name, member)]));
