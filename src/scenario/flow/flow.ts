import { group, maxIndex, range, sum } from "d3-array";
import { STEPS } from "../../result/result.ts";
import { serviceKey } from "../../result/service-key.ts";
import type { Span } from "../../result/span.ts";
import { cachedShare, queryKind } from "../databases/queries.ts";
import { activeActions } from "../names.ts";
import { isBuiltIn, type QueueSpec, queueCount, queuesByName } from "../parts/queues.ts";
import { retriesOf, triesOfUser } from "../patience.ts";
import { accessServers, coresOf } from "../places/campus-weights.ts";
import type { Scenario } from "../scenario.ts";
import { callsOfKinds, kindsOfWork, serverCount, serviceOf } from "../services/work.ts";
import { accessTimeOf } from "../steps.ts";
import { ADMIT_ALL, type Admission, admittedWorkIn } from "./admission.ts";
import { traverseCalls } from "./call-graph.ts";
import { callsOf, commitsOf, logicMs, messagesTo, readsOf, type WorkStep } from "./operations.ts";
import { begunIn } from "./rates.ts";
import { regionShares } from "./region-shares.ts";
import { meanMs, timesHeld } from "./times.ts";

/** The load that a kind of request puts on a part. */
export interface OfferedLoad {
  readonly kind: string;
  readonly rateRps: number;
  /** Time that each request holds a thread, worker or connection. */
  readonly heldMs: number;
  /** The part of `heldMs` for which it needs a core. */
  readonly workMs: number;
}

/** The load of access servers or a service, with the work that causes further calls. */
export interface WorkLoad extends OfferedLoad {
  /** "" for access servers. */
  readonly service: string;
  readonly work: readonly WorkStep[];
  /** Mean number of attempts of a user without an answer, minus the attempts that `client` allows. */
  readonly moreTries: number;
}

/** A part with all its servers: its load, and its limits. */
export interface PartLoad<Kind extends OfferedLoad = OfferedLoad> {
  /** Its scenario key: "services.shop". */
  readonly key: string;
  readonly loads: readonly Kind[];
  /** Limits of concurrent requests (`places`), of busy cores, and of requests per second; Infinity without a limit. */
  readonly places: number;
  readonly cores: number;
  readonly limitRps: number;
}

/** The load of all parts, computed without a simulation and without retries. */
export interface LoadEstimate {
  readonly access: PartLoad<WorkLoad>;
  /** Work of the scenario's requests in logic servers; commits of requests and services in databases. */
  readonly logic: PartLoad;
  readonly storage: PartLoad;
  /** Reads that miss the caches. This is an upper bound, because requests may share a read, so it proves no overload. */
  readonly reads: PartLoad;
  /** For a database, the load of its busiest instance. */
  readonly services: ReadonlyMap<string, PartLoad<WorkLoad>>;
  /** The number of that instance, and the rate of writes. */
  readonly databases: ReadonlyMap<string, { readonly busiest: number; readonly writesRps: number }>;
  /** Load by caller: the names of queues, and "" for all other callers together. */
  readonly partners: ReadonlyMap<string, PartLoad>;
  /** The queues that the scenario defines. */
  readonly queues: ReadonlyMap<string, PartLoad>;
}

/** All parts whose load can prove an overload, beginning with the parts that every request uses. */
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

/** Mean number of places held in a part, and of busy cores (Little's law). */
export const busyPlaces = ({ loads }: Pick<PartLoad, "loads">): number =>
  sum(loads, ({ rateRps, heldMs }) => rateRps * heldMs) / 1000;
export const busyCores = ({ loads }: Pick<PartLoad, "loads">): number =>
  sum(loads, ({ rateRps, workMs }) => rateRps * workMs) / 1000;

/** Share of a part's places that are held. */
export const inPlaces = (part: PartLoad | undefined): number =>
  part === undefined ? 0 : busyPlaces(part) / part.places;

/** Load of a part as a share of its tightest limit: from 1 on, it is overloaded. */
export const utilisationOf = (part: PartLoad): number =>
  Math.max(
    inPlaces(part),
    busyCores(part) / part.cores,
    sum(part.loads, ({ rateRps }) => rateRps) / part.limitRps,
  );

const NO_LIMIT = Number.POSITIVE_INFINITY;

/** Loads at the peak. Each run needs its scenario's load several times. */
const peakLoads = new WeakMap<Scenario, LoadEstimate>();

/**
 * The load if rate limits admit every request. `admittedLoad` applies them.
 *
 * @param during estimates the lowest load in this period, instead of the load at the peak of all traffic
 */
export function estimateLoad(scenario: Scenario, during?: Span): LoadEstimate {
  if (during !== undefined) return computeLoad(scenario, during);
  const load = peakLoads.get(scenario) ?? computeLoad(scenario);
  peakLoads.set(scenario, load);
  return load;
}

export function computeLoad(scenario: Scenario, during?: Span, admission = ADMIT_ALL): LoadEstimate {
  const whole = wholeLoad(scenario, during, admission);
  const shares = scenario.databases && regionShares(scenario, whole);
  const services = new Map(whole.services);
  const databases = mapped(scenario.databases ?? {}, (name, { replicas }) => {
    const part = services.get(name) as PartLoad<WorkLoad>;
    const instances = range(1 + replicas.length).map((i) => ({
      ...part,
      loads: part.loads.map((load) => ({
        ...load,
        rateRps: load.rateRps * (shares?.get(load.kind)?.[i] ?? 0),
      })),
    }));
    const busiest = maxIndex(instances, utilisationOf(part) > 0 ? utilisationOf : busyPlaces);
    services.set(name, instances[busiest] ?? part);
    const writes = part.loads.filter(({ kind }) => queryKind(scenario, kind) === "writes");
    return { busiest, writesRps: sum(writes, ({ rateRps }) => rateRps) };
  });
  return { ...whole, services, databases };
}

function wholeLoad(
  scenario: Scenario,
  during: Span | undefined,
  admission: Admission,
): Omit<LoadEstimate, "databases"> {
  const { access, sets, services = {}, partners = {} } = scenario;
  const queues = [...queuesByName(scenario.queues)].filter(([name, spec]) => !isBuiltIn(name, spec));
  const { atAccess, atServices, calledRps } = withConsumers(scenario, during, admission, queues);
  const all = [...atAccess, ...atServices];
  const messagesRps = (queue: string) => sum(all, ({ rateRps, work }) => rateRps * messagesTo(queue, work));
  const byService = group(atServices, ({ service }) => service);
  const servers = accessServers(scenario);
  const unlimited = { places: NO_LIMIT, cores: NO_LIMIT, limitRps: NO_LIMIT };
  return {
    access: {
      ...unlimited,
      key: "access",
      loads: atAccess,
      places: access.blocking ? servers * access.workers : NO_LIMIT,
      cores: servers * coresOf(access),
    },
    logic: {
      ...unlimited,
      key: "sets.logic",
      loads: atAccess.map(({ kind, rateRps, work }) => {
        const workMs = logicMs(work);
        return { kind, rateRps, heldMs: workMs, workMs };
      }),
      cores: sets.count * sets.logic.servers,
    },
    storage: {
      ...unlimited,
      key: "sets.storage",
      loads: all.map(({ kind, rateRps, work }) => {
        return { kind, rateRps: rateRps * commitsOf(work), heldMs: 0, workMs: 0 };
      }),
      limitRps: sets.count * sets.storage.commits,
    },
    reads: {
      ...unlimited,
      key: "sets.storage.reads",
      loads: all.map(({ kind, rateRps, work }) => {
        return { kind, rateRps: rateRps * readsOf(work, sets.cache.hit), heldMs: 0, workMs: 0 };
      }),
      limitRps: sets.count * (sets.storage.reads ?? NO_LIMIT),
    },
    services: mapped(services, (name, service) => {
      const { threads, cores = NO_LIMIT } = service;
      const count = serverCount(service, scenario);
      return {
        ...unlimited,
        key: serviceKey(name, service),
        loads: byService.get(name) ?? [],
        places: threads === "none" ? NO_LIMIT : count * threads,
        cores: count * cores,
      };
    }),
    partners: mapped(partners, (name, { serviceTime, connections = NO_LIMIT, limit = NO_LIMIT }) => {
      const byQueues = queues.filter(([, { calls }]) => calls === name);
      const heldMs = meanMs(serviceTime);
      return {
        ...unlimited,
        key: `partners.${name}`,
        loads: [
          { kind: "", rateRps: calledRps(name), heldMs, workMs: 0 },
          ...byQueues.map(([kind]) => ({ kind, rateRps: messagesRps(kind), heldMs, workMs: 0 })),
        ],
        places: connections,
        limitRps: limit,
      };
    }),
    queues: mapped(Object.fromEntries(queues), (name, spec) => {
      const { consumers, batch, calls = "" } = spec;
      const service = atServices.find(({ kind }) => kind === calls);
      const ownMs =
        batch.serviceTime === undefined ? meanMs(spec.serviceTime) : meanMs(batch.serviceTime) / batch.size;
      const partner = partners[calls];
      const heldMs = service?.heldMs ?? (partner === undefined ? ownMs : meanMs(partner.serviceTime));
      return {
        ...unlimited,
        key: `queues.${name}`,
        loads: [{ kind: name, rateRps: messagesRps(name), heldMs, workMs: 0 }],
        places: queueCount(spec, scenario) * consumers,
      };
    }),
  };
}

const mapped = <From, To>(
  members: Readonly<Record<string, From>>,
  to: (name: string, member: From) => To,
): Map<string, To> => new Map(Object.entries(members).map(([name, member]) => [name, to(name, member)]));

/** Maximum number of queues that a message passes in the estimate, its own queue again and again included. */
const HOPS_MAX = 50;

/** The load with the calls that consumers of queues make to services, which may publish further messages. */
function withConsumers(
  scenario: Scenario,
  during: Span | undefined,
  admission: Admission,
  queues: readonly (readonly [string, QueueSpec])[],
) {
  let loads = loadsOfCallers(scenario, during, admission);
  let before = 0;
  for (let hop = 0; hop < HOPS_MAX; hop++) {
    const { atAccess, atServices } = loads;
    const calls = queues.flatMap(([name, spec]) => {
      const called = atServices.find(({ kind }) => kind === spec.calls);
      if (called === undefined) return [];
      const messagesRps = sum(
        [...atAccess, ...atServices],
        ({ rateRps, work }) => rateRps * messagesTo(name, work),
      );
      const mostRps = (1000 * queueCount(spec, scenario) * spec.consumers) / called.heldMs;
      return [{ to: called.kind, rps: Math.min(messagesRps, mostRps) }];
    });
    const callsRps = sum(calls, ({ rps }) => rps);
    if (callsRps <= before * 1.001) break;
    before = callsRps;
    loads = loadsOfCallers(scenario, during, admission, calls);
  }
  return loads;
}

/**
 * The load of access servers by requests, and of services by access servers and other services.
 *
 * @param byConsumers calls that consumers of queues make to services
 */
function loadsOfCallers(
  scenario: Scenario,
  during: Span | undefined,
  admission: Admission,
  byConsumers: readonly { to: string; rps: number }[] = [],
) {
  const { services = {}, partners = {}, requests = {}, chain } = scenario;
  const madeOf = sharesMade(scenario, during !== undefined);
  const madeShare = (from: string, called: string, hit?: number): number => {
    const to = serviceOf(called);
    const terms = services[from]?.calls[to];
    const hitShare = cachedShare(scenario, from, called, hit);
    return (
      (1 - hitShare) *
      madeOf(`services.${from}.calls.${to}`, terms?.made) *
      madeOf(`services.${to}`, services[to]?.made)
    );
  };
  const times = timesHeld(
    scenario,
    (from, to, hit) => madeShare(from, to, hit) * madeOf(`partners.${to}`, partners[to]?.made),
    during !== undefined,
  );
  const admitted = admittedWorkIn(scenario, admission, madeShare);
  const called = new Map<string, { rps: number; moreRps: number }>();
  const callsTo = (kind: string) => called.get(kind) ?? { rps: 0, moreRps: 0 };
  const call = (
    from: string,
    work: readonly WorkStep[],
    { rps, moreRps }: { rps: number; moreRps: number },
  ) => {
    for (const { to, times, hit } of callsOf(work)) {
      const name = serviceOf(to);
      const share = times * madeShare(from, to, hit);
      // An external service keeps the load that it is offered.
      const passed = services[name] === undefined ? share : share * (admission.called.get(name) ?? 1);
      const before = callsTo(to);
      called.set(to, { rps: before.rps + rps * passed, moreRps: before.moreRps + moreRps * passed });
    }
  };

  const begun = begunIn(
    scenario,
    during,
    (request) =>
      admission.access * admitted((requests[request]?.does ?? []) as readonly WorkStep[], "").completed,
  );
  const atAccess = [
    ...Object.entries(requests).map(([kind, { does }]) => {
      const moreTries = moreTriesOf(scenario, kind);
      return { kind, rateRps: begun.requests.get(kind) ?? 0, work: does as readonly WorkStep[], moreTries };
    }),
    ...STEPS.map((kind) => {
      const service = chain.calls?.[kind];
      const work: readonly WorkStep[] = service === undefined ? [] : [{ call: service }];
      return { kind, rateRps: begun.steps[kind], work, moreTries: 0 };
    }),
  ].map((load): WorkLoad => {
    const workMs = meanMs(accessTimeOf(load.kind, scenario));
    const { work } = admitted(load.work, "");
    const rateRps = admission.access * load.rateRps;
    return { ...load, service: "", rateRps, work, heldMs: workMs + times.ofWork(load.work), workMs };
  });
  for (const { work, rateRps: rps, moreTries } of atAccess) call("", work, { rps, moreRps: rps * moreTries });
  for (const { to, rps } of byConsumers) call("", [{ call: to }], { rps, moreRps: 0 });
  const kinds = kindsOfWork(services);
  // Work has no cycles, so all callers of a kind can be counted before it.
  for (const kind of traverseCalls(kinds.keys(), callsOfKinds(services)).calledFirst.toReversed()) {
    const { service = "", work = [] } = kinds.get(kind) ?? {};
    call(service, admitted(work, service).work, callsTo(kind));
  }
  const atServices = [...kinds].map(([kind, { service, work: steps }]): WorkLoad => {
    const { work } = admitted(steps, service);
    const { rps, moreRps } = callsTo(kind);
    const heldMs = times.ofCall(kind);
    return {
      kind,
      service,
      work,
      rateRps: rps,
      heldMs,
      workMs: logicMs(work),
      moreTries: moreRps / (rps || 1),
    };
  });
  return { atAccess, atServices, calledRps: (partner: string) => callsTo(partner).rps };
}

function moreTriesOf(scenario: Scenario, request: string): number {
  const { client } = scenario;
  return triesOfUser({ ...client, ...retriesOf(scenario, request) }) - triesOfUser(client);
}

/** The share of calls that are made, which actions may change: the largest value in the run, or the smallest with `isLeast`. */
function sharesMade(scenario: Scenario, isLeast: boolean) {
  const actions = activeActions(scenario);
  const switches = scenario.switches ?? [];
  // Switches are optional, so they only count for the largest value.
  const changes = isLeast ? actions : [...actions, ...switches];
  const bySetting = group(changes, ({ set }): string => set);
  return (calls: string, made = 1): number => {
    const shares = [made, ...(bySetting.get(`${calls}.made`) ?? []).map(({ to }) => Number(to))];
    return isLeast ? Math.min(...shares) : Math.max(...shares);
  };
}
