/** Rare long work, such as an export, that makes other calls wait: it takes the last free thread or connection, or blocks an event loop. */

import { max, range, sum } from "d3-array";
import { BUDGET_FIGURES } from "../../../result/figures/budget-figures.ts";
import { namedSteps } from "../../../result/figures/target.ts";
import { oncePer } from "../../../result/once-per.ts";
import { timeoutOf } from "../../patience.ts";
import type { Budget, Scenario } from "../../scenario.ts";
import { traverseCalls } from "../../services/call-graph.ts";
import { callsOf, operationsOf, type WorkStep } from "../../services/operations.ts";
import { quantileMs, timesNeeded } from "../../services/times.ts";
import { callsOfKinds, type ServiceSpec, serverCount, serviceOf } from "../../services/work.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { busyCores, busyPlaces, estimateLoad, type PartLoad, rateOf } from "../flow/flow.ts";
import type { WorkLoad } from "../flow/work-loads.ts";
import { withDormantWork } from "./dormant-work.ts";

/** More frequent work is in every second, so a mean over runs does not hide it. */
const RARE_RPS = 1;
/** A stall counts if a run has at least this many, on average. */
const STALLS_MIN = 0.01;
/** Chance never brings more rare calls to a server at once. */
const COINCIDING_MAX = 16;
/** The tail of a distribution counts if its longest time in a run is this many times its p99. */
const TAIL_FACTOR = 2;
/** A briefer stall refuses too few calls to matter, however short the queue is [ms]. */
const OVERFLOW_MIN_MS = 100;

export interface Stall {
  /** The service whose calls wait, and its kind of work that makes them wait. */
  readonly service: string;
  readonly kind: string;
  /** What is rare: the calls of that kind, a feature of it, or a long time of one of its steps. */
  readonly cause: "kind" | "feature" | "tail";
  readonly lengthMs: number;
  /** The time after which the waiting calls no longer fit into their queue [ms]. */
  readonly overflowMs: number;
}

/** Whether one rare call can hold up the calls that a budget depends on: beyond a timeout or the budget's limit, or until their queue is full. */
export function mayStall(scenario: Scenario, budget: Budget): boolean {
  const stalls = stallsOf(scenario);
  if (stalls.length === 0) return false;
  const { access, requests = {}, services = {} } = scenario;
  const covered = requestsOf(scenario, budget);
  // All request types share the workers of blocking access servers.
  const called =
    covered === undefined || access.blocking
      ? callsOfKinds(services).keys()
      : covered.flatMap((type) => callsOf(requests[type]?.does ?? []).map(({ to }) => to));
  const path = new Set([...traverseCalls(called, callsOfKinds(services)).met].map(serviceOf));
  const limitMs = Math.min(
    BUDGET_FIGURES[budget.figure].unit === "ms" ? (budget.max ?? NO_LIMIT) : NO_LIMIT,
    ...(covered ?? Object.keys(requests)).flatMap((type) => Object.values(timeoutOf(scenario, type))),
  );
  return stalls.some(
    ({ service, lengthMs, overflowMs }) =>
      path.has(service) && lengthMs > Math.min(limitMs, overflowMs, timeoutOnWayMs(scenario, path, service)),
  );
}

/** Undefined if the budget may depend on any service. */
function requestsOf({ requests = {} }: Scenario, budget: Budget): readonly string[] | undefined {
  const types = namedSteps(budget);
  return Array.isArray(types) && types.every((type) => Object.hasOwn(requests, type)) ? types : undefined;
}

/** The shortest timeout of the calls by which some services reach one of them [ms]. */
function timeoutOnWayMs({ services = {} }: Scenario, path: ReadonlySet<string>, name: string): number {
  let shortestMs = NO_LIMIT;
  // The loop also visits the callers that it adds.
  const waiting = new Set([name]);
  for (const called of waiting)
    for (const [kind, callees] of callsOfKinds(services)) {
      const caller = serviceOf(kind);
      if (!path.has(caller) || !callees.map(serviceOf).includes(called)) continue;
      shortestMs = Math.min(shortestMs, services[caller]?.calls[called]?.timeout ?? NO_LIMIT);
      waiting.add(caller);
    }
  return shortestMs;
}

/** Threads, cores or connections, of which a call holds one. */
interface Places {
  /** The number in each server, and how many of them are in use on average. */
  readonly size: number;
  readonly busy: number;
  /** The part of some work for which a call holds one. */
  readonly during: (work: readonly WorkStep[]) => readonly WorkStep[];
}

/** All stalls that a run may have, whatever their length. */
export const stallsOf = oncePer((written: Scenario): Stall[] => {
  const scenario = withDormantWork(written);
  const runS = (scenario.run.to - scenario.run.begin) / 1000;
  const { services: loads } = estimateLoad(scenario);
  return Object.entries(scenario.services ?? {}).flatMap(([service, spec]) => {
    const total = loads.get(service);
    if (total === undefined) return [];
    const servers = Object.hasOwn(scenario.databases ?? {}, service) ? 1 : serverCount(spec, scenario);
    const overflowMs = Math.max(OVERFLOW_MIN_MS, (1000 * spec.queue * servers) / rateOf(total));
    return placesOf(scenario, spec, total, servers).flatMap(({ size, busy, during }) =>
      total.loads.flatMap(({ kind, rateRps, work }) =>
        rareWork(scenario, service, during(work), rateRps, runS).flatMap(({ cause, rps, lengthMs }) => {
          const stalls = rps * runS * fillingShare(size - busy, (rps * lengthMs) / 1000 / servers);
          return stalls >= STALLS_MIN ? { service, kind, cause, lengthMs, overflowMs } : [];
        }),
      ),
    );
  });
});

/** Cores on which threads take turns are left out: long work only slows the others there. */
function placesOf(
  scenario: Scenario,
  spec: ServiceSpec,
  total: PartLoad<WorkLoad>,
  servers: number,
): Places[] {
  const { threads, cores = NO_LIMIT, calls } = spec;
  const only = (isHeld: (step: WorkStep) => boolean) => (work: readonly WorkStep[]) =>
    work.flatMap((step) =>
      step.does ? { ...step, does: step.does.filter(isHeld) } : isHeld(step) ? step : [],
    );
  const { ofWork } = timesNeeded(scenario, quantileMs(0.5));
  const pools = Object.entries(calls).flatMap(([callee, terms]) => {
    if (terms?.pool === undefined) return [];
    const during = only((step) => callsOf([step]).some(({ to }) => serviceOf(to) === callee));
    const busy = sum(total.loads, ({ rateRps, work }) => rateRps * ofWork(during(work))) / 1000 / servers;
    return { size: terms.pool, busy, during };
  });
  if (threads !== "none")
    return [...pools, { size: threads, busy: busyPlaces(total) / servers, during: (work) => work }];
  const eventLoop = {
    size: 1,
    busy: busyCores(total) / servers,
    during: only(({ logic }) => logic !== undefined),
  };
  return cores <= 1 ? [...pools, eventLoop] : pools;
}

/** The rare cases of a kind of work, with their rates and times. */
function rareWork(
  scenario: Scenario,
  service: string,
  work: readonly WorkStep[],
  rateRps: number,
  runS: number,
) {
  const { ofWork } = timesNeeded(scenario, quantileMs(0.99));
  const features = work
    .filter(({ share = 1 }) => share < 1)
    .map(({ share = 1, ...step }) => ({ cause: "feature" as const, rps: rateRps * share, work: [step] }));
  const rare = [{ cause: "kind" as const, rps: rateRps, work }, ...features]
    .filter(({ rps }) => rps > 0 && rps < RARE_RPS)
    .map(({ cause, rps, work }) => ({ cause, rps, lengthMs: ofWork(work, service) }));
  const tails = operationsOf(work).flatMap(({ share, operation: { logic, wait } }) => {
    const time = logic ?? wait;
    const calls = share * rateRps * runS;
    if (time === undefined || calls < 1) return [];
    const lengthMs = quantileMs(1 - 1 / calls)(time);
    return lengthMs > TAIL_FACTOR * quantileMs(0.99)(time) ? lengthMs : [];
  });
  const lengthMs = max(tails);
  return lengthMs === undefined ? rare : [...rare, { cause: "tail" as const, rps: 1 / runS, lengthMs }];
}

/** The share of the rare calls that take a server's last free place, if it has `concurrent` of them on average (Poisson). */
function fillingShare(free: number, concurrent: number): number {
  if (free > COINCIDING_MAX) return 0;
  return range(1, Math.ceil(free)).reduce((share, others) => (share * concurrent) / others, 1);
}
