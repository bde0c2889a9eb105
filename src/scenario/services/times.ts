import { greatest, range, sum } from "d3-array";
import { compileDistribution } from "../../kernel/compile-distribution.ts";
import type { DistributionSpec } from "../../kernel/distribution.ts";
import { power } from "../../kernel/power.ts";
import type { Scenario } from "../scenario.ts";
import { traverseCalls } from "./call-graph.ts";
import { timeWithLimit } from "./cpu-limit.ts";
import { callsOfOperation, operationsOf, type WorkStep } from "./operations.ts";
import { setTimeMs } from "./set-times.ts";
import { callsOfKinds, kindsOfWork, serviceOf } from "./work.ts";

type Statistic = (distribution: DistributionSpec) => number;

/** Time that work takes while no part is full [ms]. */
export interface WorkTimes {
  /** Time of a call to a partner, or to a kind of a service's work: "cards/visa". */
  readonly ofCall: (called: string) => number;
  /** @param service does the work; "" for the access servers */
  readonly ofWork: (work: readonly WorkStep[], service?: string) => number;
}

/** Total time of the work and all its calls, without timeouts. */
export function timesNeeded(scenario: Scenario, msOf: Statistic): WorkTimes {
  return timesOf(scenario, msOf, (_from, _to, ms) => ms);
}

/**
 * Mean time that work holds its thread. Timeouts, caches and `made` shorten it.
 *
 * @param madeShare the share of its calls to a partner or a kind of work that a service makes
 * @param isLeast asks for a lower bound
 */
export function timesHeld(
  scenario: Scenario,
  madeShare: (from: string, to: string, hit?: number) => number,
  isLeast: boolean,
): WorkTimes {
  const kinds = kindsOfWork(scenario.services ?? {});
  const longestStepOf = (to: string) =>
    scenario.partners?.[to]?.serviceTime ??
    greatest(kinds.get(to)?.work.flatMap(({ logic, wait }) => logic ?? wait ?? []) ?? [], meanMs);
  const callMs = (from: string, to: string, ms: number, hit?: number) => {
    const terms = scenario.services?.[from]?.calls[serviceOf(to)];
    const { timeout = Number.POSITIVE_INFINITY, retries = 0, network = 0 } = terms ?? {};
    const attemptMs = Math.min(timeout, (scenario.partners?.[to]?.timeout ?? timeout) + network);
    const step = isLeast && Number.isFinite(attemptMs) ? longestStepOf(to) : undefined;
    const variedMs =
      step === undefined ? ms + network : meanWithTimeoutMs(ms + network, step, attemptMs, retries);
    return madeShare(from, to, hit) * Math.min(attemptMs * (1 + retries), ms + network, variedMs);
  };
  return timesOf(scenario, meanMs, callMs, (work, service) => setTimeMs(scenario, work, service, isLeast));
}

const PERCENTILES = range(100).map((i) => (i + 0.5) / 100);

/** Mean time of all attempts of a call that needs `callMs` on average, and varies as much as one of its steps. */
function meanWithTimeoutMs(
  callMs: number,
  step: DistributionSpec,
  timeoutMs: number,
  retries: number,
): number {
  const distribution = compileDistribution(step);
  const restMs = callMs - distribution.mean;
  const lateShare = 1 - distribution.cdf(timeoutMs - restMs);
  if (lateShare < 1 / PERCENTILES.length) return callMs;
  const attemptMs =
    sum(PERCENTILES, (p) => Math.min(timeoutMs, restMs + distribution.quantile(p))) / PERCENTILES.length;
  return attemptMs * sum(range(1 + retries), (retry) => power(lateShare, retry));
}

export const meanMs: Statistic = (distribution) => compileDistribution(distribution).mean;
export const quantileMs =
  (share: number): Statistic =>
  (distribution) =>
    compileDistribution(distribution).quantile(share);

/** Roughly the share of the calls to a partner or a kind of work that take longer than a time, because one of their steps does. */
export function shareOfCallsOver(scenario: Scenario, called: string, ms: number): number {
  const stepMs = ms - timesNeeded(scenario, meanMs).ofCall(called);
  if (!Number.isFinite(stepMs)) return Number(stepMs < 0);
  // Shares of steps add up like their times.
  const ofSteps = timesOf(
    scenario,
    (step) => 1 - compileDistribution(step).cdf(stepMs + meanMs(step)),
    (_from, _to, share) => share,
  );
  return Math.min(1, ofSteps.ofCall(called));
}

function timesOf(
  scenario: Scenario,
  msOf: Statistic,
  callMs: (from: string, to: string, ms: number, hit?: number) => number,
  setMs: (work: readonly WorkStep[], service: string) => number = () => 0,
): WorkTimes {
  const { services = {}, partners = {}, items = {} } = scenario;
  const kinds = kindsOfWork(services);
  const times = new Map<string, number>();
  const calls = callsOfKinds(services);
  const ofCall = (called: string): number => {
    if (!times.has(called))
      for (const kind of traverseCalls([called], calls, times).calledFirst) {
        // In a call cycle, a call back adds no time.
        times.set(kind, 0);
        const partner = partners[kind];
        const { service, work = [] } = kinds.get(kind) ?? {};
        times.set(kind, partner === undefined ? ofWork(work, service) : msOf(partner.serviceTime));
      }
    return times.get(called) as number;
  };
  const ofWork = (work: readonly WorkStep[], service = ""): number => {
    const cores = services[service]?.cores;
    const operationsMs = sum(operationsOf(work), ({ share, operation }) => {
      const { logic, wait, take, write } = operation;
      const turn = items[take ?? String(write)]?.turn;
      const calls = callsOfOperation(operation).map(
        ({ to, inTurn, hit }) => inTurn * callMs(service, to, ofCall(to), hit),
      );
      return (
        share *
        ((logic === undefined ? 0 : timeWithLimit(msOf(logic), cores)) +
          (wait === undefined ? 0 : msOf(wait)) +
          (turn === undefined ? 0 : msOf(turn)) +
          Math.max(0, ...calls))
      );
    });
    return operationsMs + setMs(work, service);
  };
  return { ofCall, ofWork };
}
