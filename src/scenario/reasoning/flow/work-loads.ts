/**
 * Computes how often access servers and services do each kind of work, by the traffic equations of a queueing network: the rate of a piece of
 * work is the sum of the rates at which its callers call it. A *kind* of work is a request type, a service, or an operation of a service.
 *
 *     clients -> access servers -> services -> other services and external services (`partners`)
 *                      |            |   ^
 *                      v            v   |
 *                          queues -> consumers
 *
 * Calls have no cycles, so one pass adds them up. Queues can close a cycle, so the pass is repeated until the consumers' rates stop growing.
 */

import { sum } from "d3-array";
import { STEPS } from "../../../result/result.ts";
import type { Span } from "../../../result/span.ts";
import { cachedShare } from "../../databases/queries.ts";
import { activeActions, valuesByHand } from "../../names.ts";
import { settingOfQueue } from "../../parts/actions.ts";
import { isBuiltIn, mostConsumers, type QueueSpec, queueCount, queuesByName } from "../../parts/queues.ts";
import { retriesOf, triesOfUser } from "../../patience.ts";
import type { Scenario } from "../../scenario.ts";
import { traverseCalls } from "../../services/call-graph.ts";
import { callsOf, logicMs, messagesTo, type WorkStep } from "../../services/operations.ts";
import { meanMs, timesHeld } from "../../services/times.ts";
import { callsOfKinds, kindsOfWork, serviceOf } from "../../services/work.ts";
import { accessTimeOf } from "../../steps.ts";
import { type Admission, admittedWorkIn } from "./admission.ts";
import { begunIn, type StartRates } from "./rates.ts";

/** Which load to estimate: that at the peak of all traffic or at given rates of requests, or a lower bound for a period. */
export type LoadBound =
  { readonly kind: "peak"; readonly rates?: StartRates } | { readonly kind: "lowest"; readonly during: Span };

/** The load that a kind of work puts on a component. */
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
  /** Mean number of extra attempts after errors, because a request type overrides the retries of `client`. */
  readonly moreTries: number;
}

export interface WorkLoads {
  readonly atAccess: readonly WorkLoad[];
  readonly atServices: readonly WorkLoad[];
  /** Rate at which access servers and services call an external service. */
  calledRps(partner: string): number;
}

/** Stands for the access servers where the name of a service is expected. */
const ACCESS = "";

/** Maximum number of queues that a message passes in the estimate. Each return to the same queue counts. */
const HOPS_MAX = 50;
/** The consumers' rates have converged if a pass multiplies them by at most this factor. */
const CONVERGED_GROWTH = 1.001;

/** @param admission the shares of the load that rate limits let through */
export function workLoads(scenario: Scenario, bound: LoadBound, admission: Admission): WorkLoads {
  const rules = callRules(scenario, bound, admission);
  const atAccess = accessLoads(scenario, bound, rules);
  let loads = followCalls(scenario, rules, atAccess, []);
  let previousRps = 0;
  for (let hop = 0; hop < HOPS_MAX; hop++) {
    const calls = consumerCalls(scenario, bound, loads);
    const callsRps = sum(calls, ({ rps }) => rps);
    if (callsRps <= previousRps * CONVERGED_GROWTH) break;
    previousRps = callsRps;
    loads = followCalls(scenario, rules, atAccess, calls);
  }
  return loads;
}

/** The calls that some loads make to a service [1/s]. */
export const callsRpsTo = (service: string, loads: readonly WorkLoad[]): number =>
  sum(loads, ({ rateRps, work }) =>
    sum(callsOf(work), ({ to, times }) => (serviceOf(to) === service ? rateRps * times : 0)),
  );

/** The queues that a scenario defines, without the built-in queues. */
export const definedQueues = (scenario: Scenario): [string, QueueSpec][] =>
  [...queuesByName(scenario.queues)].filter(([name, spec]) => !isBuiltIn(name, spec));

export const publishedRps = (queue: string, { atAccess, atServices }: WorkLoads): number =>
  sum([...atAccess, ...atServices], ({ rateRps, work }) => rateRps * messagesTo(queue, work));

/** Which calls are made and admitted, and how long they take. */
interface CallRules {
  readonly admission: Admission;
  /** Share of a caller's calls that are neither turned off nor served by a cache with the hit rate `hit`. */
  readonly madeShare: (caller: string, calledKind: string, hit?: number) => number;
  /** The steps of some work that remain after rate limits, and the share of requests that complete them. */
  readonly admitted: ReturnType<typeof admittedWorkIn>;
  /** How long work holds its thread. */
  readonly heldTimes: ReturnType<typeof timesHeld>;
}

function callRules(scenario: Scenario, bound: LoadBound, admission: Admission): CallRules {
  const { services = {}, partners = {} } = scenario;
  const enabledShare = enabledShares(scenario, bound);
  const madeShare = (caller: string, calledKind: string, hit?: number): number => {
    const callee = serviceOf(calledKind);
    return (
      (1 - cachedShare(scenario, caller, calledKind, hit)) *
      enabledShare(`services.${caller}.calls.${callee}`, services[caller]?.calls[callee]?.made) *
      enabledShare(`services.${callee}`, services[callee]?.made)
    );
  };
  const heldTimes = timesHeld(
    scenario,
    (from, to, hit) => madeShare(from, to, hit) * enabledShare(`partners.${to}`, partners[to]?.made),
    bound.kind === "lowest",
  );
  return { admission, madeShare, heldTimes, admitted: admittedWorkIn(scenario, admission, madeShare) };
}

/**
 * Returns a lookup of the setting `KEY.made`, the share of calls that are turned on. Actions may change the setting during a run, so the peak
 * takes its largest value, and a lower bound its smallest.
 */
function enabledShares(scenario: Scenario, bound: LoadBound) {
  const isPeak = bound.kind === "peak";
  const actions = activeActions(scenario);
  // An operator may never use a switch, so switches count only for the peak.
  const changes = isPeak ? [...actions, ...(scenario.switches ?? [])] : actions;
  const bySetting = Map.groupBy(changes, ({ set }): string => set);
  return (key: string, initial = 1): number => {
    const shares = [initial, ...(bySetting.get(`${key}.made`) ?? []).map(({ to }) => Number(to))];
    return isPeak ? Math.max(...shares) : Math.min(...shares);
  };
}

/** The load of each request type on the access servers: first the scenario's own types, then the built-in types (`STEPS`). */
function accessLoads(scenario: Scenario, bound: LoadBound, rules: CallRules): WorkLoad[] {
  const { requests = {}, chain } = scenario;
  const { admission, admitted, heldTimes } = rules;
  const stepsOf = (request: string) => (requests[request]?.does ?? []) as readonly WorkStep[];
  const succeededShare = (request: string) => admission.access * admitted(stepsOf(request), ACCESS).completed;
  const offered =
    bound.kind === "lowest"
      ? begunIn(scenario, bound.during, succeededShare)
      : (bound.rates ?? begunIn(scenario, undefined, succeededShare));
  const loadOf = (kind: string, offeredRps: number, steps: readonly WorkStep[], moreTries = 0): WorkLoad => {
    const workMs = meanMs(accessTimeOf(kind, scenario));
    const { work } = admitted(steps, ACCESS);
    const heldMs = workMs + heldTimes.ofWork(steps);
    return { kind, rateRps: admission.access * offeredRps, work, moreTries, service: ACCESS, heldMs, workMs };
  };
  const ownTypes = Object.keys(requests).map((kind) =>
    loadOf(kind, offered.requests.get(kind) ?? 0, stepsOf(kind), moreTriesOf(scenario, kind)),
  );
  const builtInTypes = STEPS.map((kind) => {
    const service = chain.calls?.[kind];
    return loadOf(kind, offered.steps[kind], service === undefined ? [] : [{ call: service }]);
  });
  return [...ownTypes, ...builtInTypes];
}

function moreTriesOf(scenario: Scenario, request: string): number {
  const { client } = scenario;
  return triesOfUser({ ...client, ...retriesOf(scenario, request) }) - triesOfUser(client);
}

interface ConsumerCall {
  readonly to: string;
  readonly rps: number;
}

/** The calls that consumers make to services: one for each message, up to the consumers' capacity. */
function consumerCalls(scenario: Scenario, bound: LoadBound, loads: WorkLoads): ConsumerCall[] {
  return definedQueues(scenario).flatMap(([name, spec]) => {
    const called = loads.atServices.find(({ kind }) => kind === spec.calls);
    if (called === undefined) return [];
    const byHand = bound.kind === "peak" ? valuesByHand(scenario, settingOfQueue(name)) : [];
    const consumers = Math.min(
      Math.max(mostConsumers(spec), ...byHand),
      spec.consumersMax ?? Number.POSITIVE_INFINITY,
    );
    const capacityRps = (1000 * queueCount(spec, scenario) * consumers) / called.heldMs;
    return [{ to: called.kind, rps: Math.min(publishedRps(name, loads), capacityRps) }];
  });
}

/** One pass through the call graph in topological order, so that all callers of a kind are counted before its own calls. */
function followCalls(
  scenario: Scenario,
  rules: CallRules,
  atAccess: readonly WorkLoad[],
  byConsumers: readonly ConsumerCall[],
): WorkLoads {
  const { services = {} } = scenario;
  const { addCalls, rateTo } = callTotals(scenario, rules);
  for (const { work, rateRps: rps, moreTries } of atAccess)
    addCalls(ACCESS, work, { rps, moreTriesRps: rps * moreTries });
  // Like access servers, consumers have no settings for their calls in `services`.
  for (const { to, rps } of byConsumers) addCalls(ACCESS, [{ call: to }], { rps, moreTriesRps: 0 });
  const kinds = kindsOfWork(services);
  const callersFirst = traverseCalls(kinds.keys(), callsOfKinds(services)).calledFirst.toReversed();
  for (const kind of callersFirst) {
    const { service = ACCESS, work = [] } = kinds.get(kind) ?? {};
    addCalls(service, rules.admitted(work, service).work, rateTo(kind));
  }
  const atServices = [...kinds].map(([kind, { service, work: steps }]): WorkLoad => {
    const { work } = rules.admitted(steps, service);
    const { rps, moreTriesRps } = rateTo(kind);
    const heldMs = rules.heldTimes.ofCall(kind);
    const moreTries = moreTriesRps / (rps || 1);
    return { kind, service, work, rateRps: rps, heldMs, workMs: logicMs(work), moreTries };
  });
  return { atAccess, atServices, calledRps: (partner) => rateTo(partner).rps };
}

interface CallRate {
  readonly rps: number;
  /** The rate multiplied by `moreTries`, from which the weighted mean over all callers follows. */
  readonly moreTriesRps: number;
}

/** Running totals of the calls to each kind of work and each external service. */
function callTotals({ services = {} }: Scenario, { madeShare, admission }: CallRules) {
  const totals = new Map<string, CallRate>();
  const rateTo = (kind: string): CallRate => totals.get(kind) ?? { rps: 0, moreTriesRps: 0 };
  // An external service keeps the load that it is offered, so that its overload shows.
  const admittedShare = (callee: string) =>
    services[callee] === undefined ? 1 : (admission.called.get(callee) ?? 1);
  const addCalls = (caller: string, work: readonly WorkStep[], rate: CallRate): void => {
    for (const { to, times, hit } of callsOf(work)) {
      const callsPerRequest = times * madeShare(caller, to, hit) * admittedShare(serviceOf(to));
      const before = rateTo(to);
      totals.set(to, {
        rps: before.rps + rate.rps * callsPerRequest,
        moreTriesRps: before.moreTriesRps + rate.moreTriesRps * callsPerRequest,
      });
    }
  };
  return { addCalls, rateTo };
}
