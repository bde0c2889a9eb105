import { group, max } from "d3-array";
import { callId } from "../../../result/component-id.ts";
import { REPORTED_SHARE_MIN } from "../../../result/derived/loss-windows.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import type { Result } from "../../../result/result.ts";
import { maxAt } from "../../../result/text/message.ts";
import { estimateLoad, utilisationOf } from "../../../scenario/flow/flow.ts";
import { callsOf } from "../../../scenario/flow/operations.ts";
import { quantileMs } from "../../../scenario/flow/times.ts";
import { activeFaults, isActiveFault } from "../../../scenario/names.ts";
import { faultTarget } from "../../../scenario/parts/faults.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import type { ServiceWork } from "../../../scenario/parts/services.ts";
import { hasTimeout, timeoutOf, usersTimeout, usualMs } from "../../../scenario/patience.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { callsForRequests, type ServiceSpec, serviceOf } from "../../../scenario/services/work.ts";
import { duration, NO_LIMIT } from "../../../scenario/units/unit.ts";
import { twoDigits } from "../../search/limit/boundary.ts";
import { type TimeoutEdit, timeoutEdit } from "../change.ts";
import { partsWithoutHeadroom } from "../lacking.ts";
import { partsHit, partsToSpare } from "./disturbed-parts.ts";

/** A timeout should be this many times the usual response time. */
const PATIENCE = 8;
/** Maximum time by which a timeout exceeds the usual response time [ms]. */
const LONGER_MAX_MS = 10_000;
/** A shorter timeout, as a multiple of the usual response time, fails many calls even if their callee is not saturated. */
export const TOO_SHORT = 1.5;
/** Advised timeouts are at least this long, because garbage collections and lost messages delay fast answers, too [ms]. */
const TIMEOUT_MIN = 50;

/** A timeout that is long enough for usual answers [ms]. */
export function enoughFor(scenario: Scenario, to: string): number {
  const usual = usualMs(scenario, to);
  // The mean hides rare slow calls. A shorter timeout would fail them every day.
  const slowMs = SLOWED_MARGIN * usualMs(scenario, to, quantileMs(0.99));
  return twoDigits(Math.min(Math.max(PATIENCE * usual, slowMs), usual + LONGER_MAX_MS));
}

/** A longer timeout need not outlast the most patient user, unless consumers of queues call services, or the timeout does so already. */
function withinPatience(scenario: Scenario, ms: number, timeout = 0): number {
  const { requests = {}, services = {}, queues } = scenario;
  const waits = Object.keys(requests).flatMap((step) => Object.values(timeoutOf(scenario, step)));
  const hasConsumers = [...queuesByName(queues).values()].some(
    ({ calls = "" }) => serviceOf(calls) in services,
  );
  const longest = Math.max(0, ...waits);
  return hasConsumers || longest <= timeout ? ms : Math.min(ms, twoDigits(longest));
}

const longerTimeout = (from: string, to: string, timeout: number, enoughMs: number) => ({
  from,
  to,
  timeout,
  enoughMs,
  set: `services.${from}.calls.${to}.timeout=${duration.print(enoughMs)}`,
});

/** No timeout is long enough for the waits at a service with a higher load. */
const LOAD_MAX = 0.95;

/** Calls that often time out because their timeout is short, not because their callee is saturated, with a sufficient timeout [ms]. */
export function shortTimeouts(scenario: Scenario, result: Result) {
  const { services = {} } = scenario;
  const full = partsWithoutHeadroom(result, "services");
  return Object.entries(services).flatMap(([from, { calls }]) =>
    Object.entries(calls).flatMap(([to, { timeout, retries = 0 } = {}]) => {
      // The retries of calls that time out may be why their callee is saturated.
      const shortMs = (retries > 0 ? 2 : 1) * TOO_SHORT * usualMs(scenario, to);
      const isBusy = full.has(to) && timeout !== undefined && timeout > shortMs;
      // Without a fault, only retries saturate a service that has room for its traffic. Its usual waits are then longer than the timeout.
      const called = estimateLoad(scenario).services.get(to);
      const load = called === undefined ? 1 : utilisationOf(called);
      const isOnlyRetried = isBusy && retries > 0 && load < LOAD_MAX && partsHit(scenario).size === 0;
      const neededMs = twoDigits(enoughFor(scenario, to) / (isOnlyRetried ? 1 - load : 1));
      const enoughMs = withinPatience(scenario, neededMs, timeout);
      const failed = maxAt(result, "series", "parts", "calls", callId(from, to), "failShare").value;
      const isOverloaded = isBusy && !isOnlyRetried;
      return timeout === undefined || timeout >= enoughMs || isOverloaded || failed <= REPORTED_SHARE_MIN
        ? []
        : longerTimeout(from, to, timeout, enoughMs);
    }),
  );
}

/** A timeout gets this multiple of the time that a slow call takes. */
const SLOWED_MARGIN = 1.3;
/** Maximum factor by which a timeout grows for a slowed component. */
const GROWTH_MAX = 3;

/** Calls whose timeout is a little shorter than the time that a fault makes their callee take, with a timeout that outlasts it [ms]. */
export const timeoutsBelowDelay = (scenario: Scenario) =>
  scenario.faults.filter(isActiveFault).flatMap((fault) => {
    if (!hasTrait(fault, "degrades partner", "degrades servers")) return [];
    const [to = ""] = faultTarget(fault).names;
    const slowMs = usualMs(scenario, to) * (fault.slower ?? 1) + (fault.delay ?? 0);
    const enoughMs = twoDigits(SLOWED_MARGIN * slowMs);
    return callsTo(scenario, to).flatMap(({ from, terms: { timeout = enoughMs } = {} }) =>
      timeout < slowMs && enoughMs <= GROWTH_MAX * timeout ? longerTimeout(from, to, timeout, enoughMs) : [],
    );
  });

/** Calls of one service to a part that holds it up. */
export interface BlockingCalls {
  readonly from: string;
  readonly to: string;
  readonly terms: ServiceSpec["calls"][string];
}

/** A service that waits for a call for this share of its threads' time is blocked by it. */
const BLOCKED = 0.3;

/**
 * The calls that services waited for to answer requests, by the part they called: first the part that blocked the most threads. A part that
 * only waited for another one is left out, because limits help most where the waiting begins.
 */
export function blockingCalls(scenario: Scenario, result: Result): BlockingCalls[][] {
  const { services = {} } = scenario;
  const full = partsWithoutHeadroom(result, "services");
  const hit = partsToSpare(scenario, result);
  const all = Object.entries(services).flatMap(([from, service]) =>
    callsForRequests(scenario, from).map((to) => {
      const blocked = maxAt(result, "series", "parts", "calls", callId(from, to), "threadsShare").value;
      return { from, to, terms: service.calls[to], blocked };
    }),
  );
  const isSlow = ({ to, blocked }: (typeof all)[number]) => hit.has(to) || (full.has(to) && blocked > 0);
  const isWaiting = (name: string) =>
    !hit.has(name) && all.some((call) => call.from === name && isSlow(call) && call.blocked > BLOCKED);
  const callees = group(
    all.filter((call) => isSlow(call) && !isWaiting(call.to)),
    ({ to }) => to,
  );
  const mostBlocked = (calls: typeof all) => Math.max(...calls.map(({ blocked }) => blocked));
  return [...callees.values()].sort((a, b) => mostBlocked(b) - mostBlocked(a));
}

/** The calls that services make to a part for requests. */
export const callsTo = (scenario: Scenario, to: string): BlockingCalls[] =>
  Object.entries(scenario.services ?? {}).flatMap(([from, { calls }]) =>
    callsForRequests(scenario, from).includes(to) ? [{ from, to, terms: calls[to] }] : [],
  );

/** Length and overrides of a timeout that is long enough for usual answers. The overrides are empty if the calls have a shorter one. */
export function timeoutFor(scenario: Scenario, { from, to, terms }: BlockingCalls) {
  const enoughMs = Math.max(TIMEOUT_MIN, enoughFor(scenario, to), enoughForNetwork(scenario, to));
  const isLong = terms?.timeout === undefined || terms.timeout > enoughMs;
  const ms = isLong ? enoughMs : (terms?.timeout ?? enoughMs);
  return {
    ms,
    isShortened: isLong && terms?.timeout !== undefined && terms.timeout !== NO_LIMIT,
    overrides: isLong ? [`services.${from}.calls.${to}.timeout=${duration.print(enoughMs)}`] : [],
  };
}

/** Calls over a network that delays them for a while get this multiple of their mean time then. */
const DELAYED_MARGIN = 2.5;

/** A timeout that the calls which a bad network delivers stay well below [ms]. One just above their delay would fail all of them on a slightly worse day. */
function enoughForNetwork(scenario: Scenario, to: string): number {
  const delayMs = max(activeFaults(scenario), (fault) =>
    hasTrait(fault, "degrades calls") && fault.to === to && fault.loss ? fault.delay : undefined,
  );
  return delayMs ? twoDigits(DELAYED_MARGIN * (usualMs(scenario, to) + delayMs)) : 0;
}

/** What callers do when a call fails. Its words take "fails or exceeds a new timeout of 300 ms". */
export function whenFailing(
  limits: readonly ReturnType<typeof timeoutFor>[],
  words: (fails: string) => string,
): TimeoutEdit {
  const changed = limits.filter(({ overrides }) => overrides.length > 0);
  const which =
    changed.length === 0 ? "its" : changed.every(({ isShortened }) => isShortened) ? "a shorter" : "a new";
  return timeoutEdit(
    limits.map(({ ms }) => ms),
    (time) => words(`fails or exceeds ${which} timeout of ${time}`),
  );
}

/** Names of the parts whose calls faults lose, so that only a timeout ends them. */
export const partsLosingCalls = ({ faults }: Pick<Scenario, "faults">): ReadonlySet<string> =>
  new Set(
    faults.filter(isActiveFault).flatMap((fault) => {
      const lost = "silent" in fault ? fault.silent : "loss" in fault ? fault.loss : undefined;
      return (lost ?? 0) === 0 ? [] : "to" in fault ? [fault.to] : faultTarget(fault).names;
    }),
  );

/** Timeouts for calls and requests that a fault loses, and that would block their threads or clients for good. */
export const missingTimeouts = (scenario: Scenario) =>
  [...partsLosingCalls(scenario)]
    .flatMap((part) => [...endlessCalls(scenario, part), ...endlessRequests(scenario, part)])
    .map(({ waiting, ms, overrides }) => ({
      what: timeoutEdit(ms, (time) => `a timeout of ${time} for ${waiting}`),
      waiting,
      overrides,
    }));

const endlessCalls = (scenario: Scenario, part: string) =>
  callsTo(scenario, part)
    .filter((calls) => !hasTimeout(scenario, calls))
    .map((calls) => ({ ...timeoutFor(scenario, calls), waiting: `calls from ${calls.from} to ${part}` }));

/** Closed clients wait without end, unless the file gives them a timeout. */
const endlessRequests = (scenario: Scenario, part: string) =>
  Object.entries(scenario.requests ?? {}).flatMap(([step, { does }]) => {
    const isCalled = callsOf(does as readonly ServiceWork[]).some(({ to }) => serviceOf(to) === part);
    if (!isCalled || Number.isFinite(timeoutOf(scenario, step).wifi)) return [];
    const ms = twoDigits(usersTimeout(scenario, step).wifi);
    return {
      waiting: `${step} requests`,
      ms,
      overrides: [`requests.${step}.timeout=${duration.print(ms)}`],
    };
  });

/** A new timeout of all callers of a part. */
export const timeoutOfCallsTo = (to: string, ms: number): TimeoutEdit =>
  timeoutEdit(ms, (time) => `a timeout of ${time} for calls to ${to}`);
