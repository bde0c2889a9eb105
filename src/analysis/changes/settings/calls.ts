import { allDigitsText, durationText, percentText } from "../../../result/number-text.ts";
import type { Overrides } from "../../../result/override-path.ts";
import type { Result } from "../../../result/result.ts";
import { serviceKey } from "../../../result/service-key.ts";
import { listText } from "../../../result/text/listed.ts";
import { generousTimeoutMs, hasTimeout } from "../../../scenario/patience.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { lentThreads } from "../../../scenario/services/lent-threads.ts";
import { shardNoun } from "../../../scenario/services/shards.ts";
import { callsOfService } from "../../../scenario/services/work.ts";
import { duration, share } from "../../../scenario/units/unit.ts";
import { changeText, type Edit, timeoutEdit } from "../change.ts";
import { onlyIf } from "../condition.ts";
import { partsWithoutHeadroom } from "../lacking.ts";
import {
  type BlockingCalls,
  blockingCalls,
  callsTo,
  type LongerTimeout,
  partsLosingCalls,
  shortTimeouts,
  timeoutFor,
  timeoutOfCallsTo,
  timeoutsBelowDelay,
} from "./blocking-calls.ts";
import { breakerChanges, USUAL_BREAKER } from "./breakers.ts";
import type { SettingChange } from "./change.ts";
import { partsHit } from "./disturbed-parts.ts";

/** Threads for each core of a service that only computes. */
const THREADS_PER_CORE = 2;

/** A change of one caller. Its description takes the names of all callers with the same change. */
interface CallerChange {
  readonly what: (callers: string) => Edit;
  readonly overrides: Overrides;
}

/** Changes of the pools, timeouts, circuit breakers and retries of services that wait for others, in the order in which they are tried. */
export function callChanges(scenario: Scenario, result: Result): SettingChange[] {
  const saturatedServices = partsWithoutHeadroom(result, "services");
  return [
    ...blockingCalls(scenario, result).flatMap((calls) =>
      limitsOnWaiting(scenario, calls, saturatedServices),
    ),
    ...breakerChanges(scenario, result),
    ...shortTimeouts(scenario, result).map(lengthenTimeout),
    ...withoutRetries(scenario),
    // A longer timeout holds more threads if the callee becomes still slower.
    ...timeoutsBelowDelay(scenario).map((call) => ({
      ...lengthenTimeout(call),
      condition: onlyIf("noSlower", call.to),
    })),
  ];
}

/** For the calls to one slow component: changes that protect its saturated callers, and then changes that protect the component itself. */
function limitsOnWaiting(
  scenario: Scenario,
  calls: readonly BlockingCalls[],
  saturatedServices: ReadonlySet<string>,
): SettingChange[] {
  const fromSaturated = calls.filter(({ from }) => saturatedServices.has(from));
  const toSaturated = calls.filter(({ to }) => saturatedServices.has(to));
  const worthCancelling = calls.filter(
    (call) =>
      (fromSaturated.includes(call) || toSaturated.includes(call)) && holdsThreadOrConnection(scenario, call),
  );
  return [
    ...forAllCallers(fromSaturated, (call) => bulkhead(scenario, call)),
    ...shorterTimeouts(scenario, fromSaturated),
    ...forAllCallers(worthCancelling, (call) => cancellation(scenario, call)),
    ...loadShedding(scenario, toSaturated),
  ];
}

const callsText = (callers: string, callee: string) => `calls from ${callers} to ${callee}`;

const lengthenTimeout = ({ from, to, timeout, enoughMs, set: override }: LongerTimeout): SettingChange => ({
  what: `a timeout of ${durationText(enoughMs)} instead of ${durationText(timeout)} for ${callsText(from, to)}`,
  overrides: [override],
});

/** One change that removes all retries between services; none if there are no retries. */
function withoutRetries({ services = {} }: Scenario): SettingChange[] {
  const retriedCalls = Object.entries(services)
    .flatMap(([from, { calls }]) => Object.entries(calls).map(([to, terms]) => ({ from, to, terms })))
    .filter(({ terms }) => (terms?.retries ?? 0) > 0);
  if (retriedCalls.length === 0) return [];
  const callees = new Set(retriedCalls.map(({ to }) => to));
  const overrides = retriedCalls.map(({ from, to }) => `services.${from}.calls.${to}.retries=0`);
  return [{ what: `no retries of calls to ${listText([...callees])}`, overrides }];
}

/** Callers that can do without a failing component still wait for its timeout in every call, unless a circuit breaker stops the calls. */
export const missingBreakers = (scenario: Scenario): SettingChange[] =>
  [...partsHit(scenario)].flatMap((callee) => forAllCallers(callsTo(scenario, callee), newBreaker));

function newBreaker({ from, to, terms }: BlockingCalls): CallerChange | undefined {
  const hasFallback = (terms?.whenFailed ?? "fail") !== "fail";
  if (!hasFallback || terms?.breaker !== undefined) return undefined;
  const { failures, minCalls, openMs } = USUAL_BREAKER;
  const breaker = `{location: server, failures: ${share.print(failures)}, minCalls: ${minCalls}, open: ${duration.print(openMs)}}`;
  return {
    what: (callers) =>
      `a circuit breaker that stops ${callsText(callers, to)} while ${percentText(failures)} of them fail`,
    overrides: [`services.${from}.calls.${to}.breaker=${breaker}`],
  };
}

/** Lets one callee block at most half of a server's threads: further calls fail at once. Undefined if that is so already, or threads are unlimited. */
function bulkhead(scenario: Scenario, call: BlockingCalls): CallerChange | undefined {
  const { from, to, terms } = call;
  const { threads = "none" } = scenario.services?.[from] ?? {};
  const poolMax = threads === "none" ? 0 : lentThreads(threads);
  if (poolMax === 0) return undefined;
  const key = `services.${from}.calls.${to}`;

  if (terms?.pool === undefined || terms.pool > poolMax) {
    const callee = scenario.services?.[to];
    const target = (callee?.shards ?? 1) === 1 ? to : `each ${shardNoun(callee)} of ${to}`;
    const words = (callers: string) =>
      `a limit of ${poolMax} concurrent calls from each server of ${callers} to ${target}`;
    return withTimeout(scenario, call, words, [`${key}.pool=${poolMax}`, `${key}.whenFull=fail`]);
  }
  if (terms.whenFull === "fail") return undefined;
  const words = (callers: string) => `${callsText(callers, to)} that fail at once when their pool is full`;
  return withTimeout(scenario, call, words, [`${key}.whenFull=fail`]);
}

/** Adds a timeout to the change of a pool, if the calls have none. A lost call would otherwise keep its place in the pool forever. */
function withTimeout(
  scenario: Scenario,
  call: BlockingCalls,
  words: (callers: string) => string,
  overrides: Overrides,
): CallerChange {
  if (hasTimeout(scenario, call)) return { what: words, overrides };
  const { from, to } = call;
  // Unless calls get lost, a short timeout would only fail slow calls for which the pool has room.
  const ms = partsLosingCalls(scenario).has(to)
    ? timeoutFor(scenario, call).ms
    : generousTimeoutMs(scenario, to);
  return {
    what: (callers) => timeoutEdit(ms, (time) => `${words(callers)} and a timeout of ${time} for them`),
    overrides: [...overrides, `services.${from}.calls.${to}.timeout=${duration.print(ms)}`],
  };
}

export const shorterTimeouts = (scenario: Scenario, calls: readonly BlockingCalls[]): SettingChange[] =>
  forAllCallers(calls, (call) => shorterTimeout(scenario, call));

function shorterTimeout(scenario: Scenario, call: BlockingCalls): CallerChange {
  const { ms, overrides } = timeoutFor(scenario, call);
  const { timeout } = call.terms ?? {};
  const instead = timeout === undefined ? "" : ` instead of ${durationText(timeout)}`;
  return {
    what: (callers) =>
      timeoutEdit(ms, (time) => `a timeout of ${time}${instead} for ${callsText(callers, call.to)}`),
    overrides,
  };
}

/** Whether a call that its caller has given up still holds a thread of the callee, or a connection to it. */
function holdsThreadOrConnection({ services }: Scenario, { to, terms }: BlockingCalls): boolean {
  const callee = services?.[to];
  return callee !== undefined && (callee.threads !== "none" || terms?.pool !== undefined);
}

/** A timeout that ends the work of the callee, too, such as a database's statement timeout. */
function cancellation(scenario: Scenario, call: BlockingCalls): CallerChange | undefined {
  const { from, to, terms } = call;
  if (terms?.cancel === true) return undefined;
  const { ms, overrides } = timeoutFor(scenario, call);
  return {
    what: (callers) =>
      timeoutEdit(
        ms,
        (time) =>
          `a timeout of ${time} for ${callsText(callers, to)}, after which ${to} stops working on them`,
      ),
    overrides: [...overrides, `services.${from}.calls.${to}.cancel=true`],
  };
}

/**
 * A callee that only computes should accept only as many calls as its cores can finish in time. Otherwise it works on calls that nobody waits for.
 * This is tried alone first, because a shorter timeout may fail calls that the short queue lets through in time.
 */
function loadShedding(scenario: Scenario, calls: readonly BlockingCalls[]): SettingChange[] {
  const callee = calls[0]?.to;
  if (callee === undefined) return [];
  const service = scenario.services?.[callee];
  const { threads = "none", cores } = service ?? {};
  if (threads === "none" || cores === undefined || callsOfService(service).length > 0) return [];
  const limit = Math.ceil(THREADS_PER_CORE * cores);
  if (limit >= threads) return [];

  const key = serviceKey(callee, service);
  const sizes = `${limit} concurrent ${limit === 1 ? "call" : "calls"} instead of ${allDigitsText(threads)}, plus ${limit} waiting`;
  const shedding = {
    what: `load shedding at each server of ${callee} (at most ${sizes})`,
    overrides: [`${key}.threads=${limit}`, `${key}.queue=${limit}`],
  };
  const timeouts = calls.map((call) => timeoutFor(scenario, call));
  const newTimeout = timeouts.find(({ overrides }) => overrides.length > 0);
  if (newTimeout === undefined) return [shedding];
  const withTimeouts = {
    what: [timeoutOfCallsTo(callee, newTimeout.ms), shedding.what],
    overrides: [...timeouts.flatMap(({ overrides }) => overrides), ...shedding.overrides],
  };
  return [shedding, withTimeouts];
}

/** Merges the changes of several callers into one, which names the callers with the same change together. Empty if no caller changes. */
function forAllCallers(
  calls: readonly BlockingCalls[],
  changeOf: (call: BlockingCalls) => CallerChange | undefined,
): SettingChange[] {
  const changes = [];
  for (const call of calls) {
    const change = changeOf(call);
    if (change !== undefined && change.overrides.length > 0) changes.push({ ...change, caller: call.from });
  }
  if (changes.length === 0) return [];
  const textWithoutCallers = ({ what }: CallerChange) => changeText({ what: what("") });
  const edits = [...Map.groupBy(changes, textWithoutCallers)].map(([, sameChanges]) => {
    const callers = sameChanges.map(({ caller }) => caller);
    return (sameChanges[0] as CallerChange).what(listText(callers, callers.length));
  });
  return [{ what: edits, overrides: changes.flatMap(({ overrides }) => overrides) }];
}
