/** Finds the calls that hold up their callers, and the timeouts that calls should have. */
import { group, max } from "d3-array";
import { callId } from "../../../result/component-id.ts";
import { REPORTED_SHARE_MIN } from "../../../result/derived/loss-windows.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import type { Result } from "../../../result/result.ts";
import { maxAt } from "../../../result/text/message.ts";
import { activeFaults, isActiveFault } from "../../../scenario/names.ts";
import { faultTarget } from "../../../scenario/parts/faults.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import type { ServiceWork } from "../../../scenario/parts/services.ts";
import { hasTimeout, timeoutOf, usersTimeout, usualMs } from "../../../scenario/patience.ts";
import { estimateLoad, utilisationOf } from "../../../scenario/reasoning/flow/flow.ts";
import type { Fault, Scenario } from "../../../scenario/scenario.ts";
import { callsOf } from "../../../scenario/services/operations.ts";
import { quantileMs } from "../../../scenario/services/times.ts";
import { callsForRequests, type ServiceSpec, serviceOf } from "../../../scenario/services/work.ts";
import { duration, NO_LIMIT } from "../../../scenario/units/unit.ts";
import { twoDigits } from "../../search/limit/boundary.ts";
import { type TimeoutEdit, timeoutEdit } from "../change.ts";
import { partsWithoutHeadroom } from "../lacking.ts";
import { partsHit, partsToSpare } from "./disturbed-parts.ts";

/** A timeout should be this many times the usual response time. */
const USUAL_TIME_FACTOR = 8;
/** Maximum time by which a timeout exceeds the usual response time [ms]. */
const EXCESS_MAX_MS = 10_000;
/** A shorter timeout, as a multiple of the usual response time, fails many calls even if their callee is not saturated. */
export const TOO_SHORT = 1.5;
/** Advised timeouts are at least this long, because garbage collections and lost messages delay fast responses, too [ms]. */
const TIMEOUT_MIN_MS = 50;
/** A timeout gets this multiple of the time that a slow call takes. */
const SLOW_CALL_MARGIN = 1.3;
/** At a higher utilisation, no timeout is long enough for the waits at a service. */
const UTILISATION_MAX = 0.95;
/** Maximum factor by which a timeout grows for a slowed component. */
const GROWTH_MAX = 3;

/** A timeout that is long enough for the usual responses of a component [ms]. */
export function enoughFor(scenario: Scenario, callee: string): number {
  const meanMs = usualMs(scenario, callee);
  // The mean hides rare slow calls. A shorter timeout would fail them every day.
  const slowMs = SLOW_CALL_MARGIN * usualMs(scenario, callee, quantileMs(0.99));
  return twoDigits(Math.min(Math.max(USUAL_TIME_FACTOR * meanMs, slowMs), meanMs + EXCESS_MAX_MS));
}

/** The timeout of one service's calls to a component, and a longer one [ms] with its override. */
export interface LongerTimeout {
  readonly from: string;
  readonly to: string;
  readonly timeout: number;
  readonly enoughMs: number;
  readonly set: string;
}

const longerTimeout = (from: string, to: string, timeout: number, enoughMs: number): LongerTimeout => ({
  from,
  to,
  timeout,
  enoughMs,
  set: `services.${from}.calls.${to}.timeout=${duration.print(enoughMs)}`,
});

/** Calls that often fail because their timeout is short, and not because their callee is overloaded. */
export function shortTimeouts(scenario: Scenario, result: Result): LongerTimeout[] {
  const saturatedServices = partsWithoutHeadroom(result, "services");
  const timeouts: LongerTimeout[] = [];
  for (const [caller, { calls }] of Object.entries(scenario.services ?? {})) {
    for (const [callee, { timeout, retries = 0 } = {}] of Object.entries(calls)) {
      const failedShare = maxAt(
        result,
        "series",
        "parts",
        "calls",
        callId(caller, callee),
        "failShare",
      ).value;
      if (timeout === undefined || failedShare <= REPORTED_SHARE_MIN) continue;
      const neededMs = saturatedServices.has(callee)
        ? neededIfSaturated(scenario, callee, timeout, retries > 0)
        : enoughFor(scenario, callee);
      if (neededMs === "overloaded") continue;
      const enoughMs = withinPatience(scenario, twoDigits(neededMs), timeout);
      if (timeout < enoughMs) timeouts.push(longerTimeout(caller, callee, timeout, enoughMs));
    }
  }
  return timeouts;
}

/** The timeout that calls to a saturated service need [ms], if their present timeout may be the problem. */
function neededIfSaturated(
  scenario: Scenario,
  callee: string,
  timeoutMs: number,
  hasRetries: boolean,
): number | "overloaded" {
  // A very short timeout is a problem in any case. With retries it may even be why the callee is saturated, so the limit is higher.
  const tooShortMs = (hasRetries ? 2 : 1) * TOO_SHORT * usualMs(scenario, callee);
  if (timeoutMs <= tooShortMs) return enoughFor(scenario, callee);

  // If there is no fault, and the traffic alone fits, only retries can have saturated the callee. The timeout must then cover its usual queueing.
  const load = estimateLoad(scenario).services.get(callee);
  const utilisation = load === undefined ? 1 : utilisationOf(load);
  const isSaturatedByRetries = hasRetries && utilisation < UTILISATION_MAX && partsHit(scenario).size === 0;
  return isSaturatedByRetries ? enoughFor(scenario, callee) / (1 - utilisation) : "overloaded";
}

/** A longer timeout need not outlast the most patient user, unless consumers of queues call services, or the timeout does so already. */
function withinPatience(scenario: Scenario, neededMs: number, timeoutMs: number): number {
  const { requests = {}, services = {}, queues } = scenario;
  const userTimeouts = Object.keys(requests).flatMap((requestType) =>
    Object.values(timeoutOf(scenario, requestType)),
  );
  const patienceMs = Math.max(0, ...userTimeouts);
  const hasConsumers = [...queuesByName(queues).values()].some(
    ({ calls = "" }) => serviceOf(calls) in services,
  );
  return hasConsumers || patienceMs <= timeoutMs ? neededMs : Math.min(neededMs, twoDigits(patienceMs));
}

/** Calls whose timeout is a little shorter than the time that a fault makes their callee take. */
export function timeoutsBelowDelay(scenario: Scenario): LongerTimeout[] {
  const timeouts: LongerTimeout[] = [];
  for (const fault of scenario.faults.filter(isActiveFault)) {
    if (!hasTrait(fault, "degrades partner", "degrades servers")) continue;
    const [callee = ""] = faultTarget(fault).names;
    const slowMs = usualMs(scenario, callee) * (fault.slower ?? 1) + (fault.delay ?? 0);
    const enoughMs = twoDigits(SLOW_CALL_MARGIN * slowMs);
    for (const { from, terms } of callsTo(scenario, callee)) {
      const timeout = terms?.timeout;
      if (timeout !== undefined && timeout < slowMs && enoughMs <= GROWTH_MAX * timeout)
        timeouts.push(longerTimeout(from, callee, timeout, enoughMs));
    }
  }
  return timeouts;
}

/** The calls of one service to a component, and their settings, such as timeout and pool. */
export interface BlockingCalls {
  readonly from: string;
  readonly to: string;
  readonly terms: ServiceSpec["calls"][string];
}

/** A service that waits for a call for more than this share of its threads' time is blocked by it. */
const BLOCKED_SHARE = 0.3;

/**
 * The calls to failing or saturated components that services waited for to answer requests, grouped by callee: first the callee that blocked the
 * most threads. A callee that only waited for another one is left out, because limits help most where the waiting begins.
 */
export function blockingCalls(scenario: Scenario, result: Result): BlockingCalls[][] {
  const saturatedServices = partsWithoutHeadroom(result, "services");
  const failingComponents = partsToSpare(scenario, result);
  const allCalls = Object.entries(scenario.services ?? {}).flatMap(([from, service]) =>
    callsForRequests(scenario, from).map((to) => {
      const threadsShare = maxAt(result, "series", "parts", "calls", callId(from, to), "threadsShare").value;
      return { from, to, terms: service.calls[to], threadsShare };
    }),
  );
  const slowCalls = allCalls.filter(
    ({ to, threadsShare }) => failingComponents.has(to) || (saturatedServices.has(to) && threadsShare > 0),
  );
  const onlyWaits = (service: string) =>
    !failingComponents.has(service) &&
    slowCalls.some(({ from, threadsShare }) => from === service && threadsShare > BLOCKED_SHARE);
  const rootCalls = slowCalls.filter(({ to }) => !onlyWaits(to));
  const largestShare = (calls: typeof allCalls) => Math.max(...calls.map(({ threadsShare }) => threadsShare));
  return [...group(rootCalls, ({ to }) => to).values()].sort((a, b) => largestShare(b) - largestShare(a));
}

/** The calls that services make to a component for requests. */
export const callsTo = (scenario: Scenario, to: string): BlockingCalls[] =>
  Object.entries(scenario.services ?? {})
    .filter(([from]) => callsForRequests(scenario, from).includes(to))
    .map(([from, { calls }]) => ({ from, to, terms: calls[to] }));

/** The timeout to advise for calls: the present one if that is short enough, without overrides, or else one that is just enough for usual responses. */
export function timeoutFor(scenario: Scenario, { from, to, terms }: BlockingCalls) {
  const enoughMs = Math.max(TIMEOUT_MIN_MS, enoughFor(scenario, to), enoughForNetwork(scenario, to));
  const presentMs = terms?.timeout;
  if (presentMs !== undefined && presentMs <= enoughMs)
    return { ms: presentMs, isShortened: false, overrides: [] };
  const isShortened = presentMs !== undefined && presentMs !== NO_LIMIT;
  return {
    ms: enoughMs,
    isShortened,
    overrides: [`services.${from}.calls.${to}.timeout=${duration.print(enoughMs)}`],
  };
}

/** Calls over a network that delays them for a while get this multiple of their mean time then. */
const DELAYED_MARGIN = 2.5;

/** If a fault loses some calls and delays the others: a timeout well above that delay [ms], so that a slightly worse day does not fail them all. Otherwise 0. */
function enoughForNetwork(scenario: Scenario, to: string): number {
  const delayMs = max(activeFaults(scenario), (fault) =>
    hasTrait(fault, "degrades calls") && fault.to === to && fault.loss ? fault.delay : undefined,
  );
  return delayMs ? twoDigits(DELAYED_MARGIN * (usualMs(scenario, to) + delayMs)) : 0;
}

/** Describes what callers do when a call fails. `words` completes a phrase such as "fails or exceeds a new timeout of 300 ms". */
export function whenFailing(
  timeouts: readonly ReturnType<typeof timeoutFor>[],
  words: (fails: string) => string,
): TimeoutEdit {
  const changedTimeouts = timeouts.filter(({ overrides }) => overrides.length > 0);
  let article = "its";
  if (changedTimeouts.length > 0)
    article = changedTimeouts.every(({ isShortened }) => isShortened) ? "a shorter" : "a new";
  return timeoutEdit(
    timeouts.map(({ ms }) => ms),
    (time) => words(`fails or exceeds ${article} timeout of ${time}`),
  );
}

/** Names of the components whose calls faults lose, so that only a timeout ends them. */
export const partsLosingCalls = ({ faults }: Pick<Scenario, "faults">): ReadonlySet<string> =>
  partsHit({ faults: faults.filter((fault) => lostShareOf(fault) > 0) });

function lostShareOf(fault: Fault): number {
  if ("silent" in fault) return fault.silent ?? 0;
  return "loss" in fault ? (fault.loss ?? 0) : 0;
}

/** Timeouts for calls and requests that a fault loses, and that would block their threads or clients forever. */
export const missingTimeouts = (scenario: Scenario) =>
  [...partsLosingCalls(scenario)]
    .flatMap((callee) => [...endlessCalls(scenario, callee), ...endlessRequests(scenario, callee)])
    .map(({ waiting, ms, overrides }) => ({
      what: timeoutEdit(ms, (time) => `a timeout of ${time} for ${waiting}`),
      waiting,
      overrides,
    }));

const endlessCalls = (scenario: Scenario, callee: string) =>
  callsTo(scenario, callee)
    .filter((calls) => !hasTimeout(scenario, calls))
    .map((calls) => ({ ...timeoutFor(scenario, calls), waiting: `calls from ${calls.from} to ${callee}` }));

/** Closed clients wait forever, unless the file gives them a timeout. */
const endlessRequests = (scenario: Scenario, callee: string) =>
  Object.entries(scenario.requests ?? {})
    .filter(([, { does }]) =>
      callsOf(does as readonly ServiceWork[]).some(({ to }) => serviceOf(to) === callee),
    )
    .filter(([requestType]) => !Number.isFinite(timeoutOf(scenario, requestType).wifi))
    .map(([requestType]) => {
      const ms = twoDigits(usersTimeout(scenario, requestType).wifi);
      return {
        waiting: `${requestType} requests`,
        ms,
        overrides: [`requests.${requestType}.timeout=${duration.print(ms)}`],
      };
    });

/** A new timeout of all callers of a component. */
export const timeoutOfCallsTo = (to: string, ms: number): TimeoutEdit =>
  timeoutEdit(ms, (time) => `a timeout of ${time} for calls to ${to}`);
