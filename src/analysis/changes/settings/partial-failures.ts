import { max } from "d3-array";
import { hasTrait, takesCampuses } from "../../../result/fault-traits.ts";
import { durationText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import { listText } from "../../../result/text/listed.ts";
import { isDatabase } from "../../../scenario/databases/is-database.ts";
import { activeFaults } from "../../../scenario/names.ts";
import { usersTimeout } from "../../../scenario/patience.ts";
import type { Fault, Scenario } from "../../../scenario/scenario.ts";
import { shardCount } from "../../../scenario/services/shards.ts";
import { kindsOfWork, serverCount } from "../../../scenario/services/work.ts";
import { duration } from "../../../scenario/units/unit.ts";
import { changeText, editsOf, timeoutEdit } from "../change.ts";
import { allOf, onlyIf } from "../condition.ts";
import {
  type BlockingCalls,
  blockingCalls,
  callsTo,
  partsLosingCalls,
  timeoutFor,
  timeoutOfCallsTo,
} from "./blocking-calls.ts";
import { shorterTimeouts } from "./calls.ts";
import type { SettingChange } from "./change.ts";
import { partsHit } from "./disturbed-parts.ts";
import { isEssential, keepsMoney } from "./essential-work.ts";

/** After this many failed calls in a row, callers avoid a server for a while. */
const AVOIDED = { failures: 3, restMs: 30_000 };

/** Where only some servers of a service are slow, fail or are lost, passive health checks take them out, and the others answer. */
export function badServerChanges(scenario: Scenario, result: Result): SettingChange[] {
  const { faults, services = {} } = scenario;
  const blocking = blockingCalls(scenario, result);
  const ofServices = [...partsHit({ faults: faults.filter(areSomeBad) })].flatMap((name) => {
    if (services[name] === undefined || services[name].health.passive !== undefined) return [];
    const calls = blocking.find(([call]) => call?.to === name);
    return [
      withoutBadServers([name]),
      ...(calls === undefined ? [] : [withoutSlowServers(scenario, name, calls)]),
    ];
  });
  // A lost campus takes some servers of every service with it.
  const spread = Object.entries(services).flatMap(([name, service]) =>
    serverCount(service, scenario) > shardCount(service, scenario) && service.health.passive === undefined
      ? [name]
      : [],
  );
  const isCampusLost = activeFaults(scenario).some(({ kind }) => takesCampuses(kind));
  return [
    ...(isCampusLost && spread.length > 0 ? [withoutBadServers(spread)] : []),
    // A balancer needs no timeout, which could fail calls in another disturbance.
    ...toLeastBusy(
      scenario,
      (fault) => areSomeBad(fault) && hasTrait(fault, "degrades servers") && (fault.failures ?? 0) === 0,
    ),
    ...ofServices,
  ];
}

/** A slow server gets fewer requests if the load balancer counts those in progress. One that fails at once would get more. */
function toLeastBusy(scenario: Scenario, slowsSome: (fault: Fault) => boolean): SettingChange[] {
  return [
    ...new Set(
      activeFaults(scenario).flatMap((fault) =>
        "service" in fault && slowsSome(fault) ? (fault.service ?? []) : [],
      ),
    ),
  ]
    .filter((name) => ["inTurn", "random"].includes(scenario.services?.[name]?.choose ?? ""))
    .map((name) => ({
      what: `a load balancer that sends each request to the least busy server of ${name}`,
      overrides: [`services.${name}.choose=leastBusy`],
    }));
}

/** The new servers of a deployment are slow while they warm up. */
export const warmUpChanges = (scenario: Scenario): SettingChange[] =>
  toLeastBusy(
    scenario,
    (fault) =>
      hasTrait(fault, "restarts servers") && (scenario.services?.[fault.service]?.start.slower ?? 1) > 1,
  );

/** Where a network or a service loses a few calls, callers call again. */
export function lostCallChanges(scenario: Scenario, result: Result): SettingChange[] {
  const hit = partsHit({ faults: scenario.faults.filter(areSomeLost) });
  return blockingCalls(scenario, result).flatMap((calls) => {
    const [{ to = "" } = {}] = calls;
    if (!hit.has(to)) return [];
    return [...retriesAfterTimeouts(scenario, calls), ...earlierRetries(scenario, calls)].map((change) => ({
      ...change,
      ...conditionOfRetries(scenario, to),
    }));
  });
}

/** Where a part answers some calls with an error at once, callers call again. More retries are tried, too, because the first often fails. */
export const failedCallChanges = (scenario: Scenario): SettingChange[] =>
  [...partsHit({ faults: scenario.faults.filter(failsSomeAtOnce) })].flatMap((to) =>
    [1, 2, 3]
      .flatMap((retries) => retriesOf(callsTo(scenario, to), retries))
      .map((change) => ({ ...change, ...conditionOfRetries(scenario, to) })),
  );

/** Whether a fault fails some of the calls to a part, or takes some of its servers, so that the next attempt may reach another one. */
function failsSomeAtOnce(fault: Fault): boolean {
  const hasErrors = "failures" in fault && (fault.failures ?? 0) > 0;
  if (areSomeBad(fault)) return hasTrait(fault, "stops servers") || hasErrors;
  const isSlow =
    ("slower" in fault && fault.slower !== undefined) || ("delay" in fault && fault.delay !== undefined);
  return hasErrors && !isSlow && failingShare(fault) <= FAILING.max;
}

const areSomeBad = (fault: Fault): boolean =>
  hasTrait(fault, "degrades servers", "stops servers") && (fault.servers ?? 0) > 0;

/** Whether a fault loses single calls, so that the next attempt may succeed. */
const areSomeLost = (fault: Fault): boolean =>
  partsLosingCalls({ faults: [fault] }).size > 0 && failingShare(fault) <= FAILING.max;

/** The share of its calls that a fault fails or loses. */
function failingShare(fault: Fault): number {
  if (hasTrait(fault, "degrades calls")) return fault.loss ?? 0;
  const isGray = hasTrait(fault, "degrades servers", "degrades partner");
  return isGray ? (fault.failures ?? 0) + (fault.silent ?? 0) : 0;
}

/** Shares of failing calls. From `many` on, retries about double the load of a part. Beyond `max`, most of them fail, too. */
const FAILING = { many: 0.5, max: 0.7 };

/** A fault fails the same share of calls at any load. A real part that is overloaded would fail more of them. */
function conditionOfRetries(scenario: Scenario, to: string): Pick<SettingChange, "condition"> {
  const faults = scenario.faults.filter((fault) => !areSomeBad(fault) && failingShare(fault) >= FAILING.many);
  const ofLoad = partsHit({ faults }).has(to) ? onlyIf("bearsRetries", to) : undefined;
  return { condition: allOf(conditionOfRepeats(scenario, to).condition, ofLoad) };
}

const passiveChecks = (name: string): string =>
  `services.${name}.health.passive={failures: ${AVOIDED.failures}, rest: ${duration.print(AVOIDED.restMs)}}`;

/** A load balancer that avoids a server whose answers are errors, although it passes its health checks. */
const withoutBadServers = (names: readonly string[]): SettingChange => ({
  what: `passive health checks that take out a server of ${listText(names, names.length, "or")} for ${durationText(AVOIDED.restMs)} after ${AVOIDED.failures} failures in a row`,
  overrides: names.map(passiveChecks),
});

/** Callers that avoid a slow server, because it still passes its health checks. */
function withoutSlowServers(scenario: Scenario, to: string, calls: readonly BlockingCalls[]): SettingChange {
  const limits = calls.map((call) => timeoutFor(scenario, call));
  const checks = withoutBadServers([to]);
  return {
    what: [timeoutOfCallsTo(to, limits[0]?.ms ?? 0), ...editsOf(checks)],
    overrides: [...limits.flatMap(({ overrides }) => overrides), ...checks.overrides],
  };
}

/** Retries by the callers that have none; no change if all have some. */
function retriesOf(calls: readonly BlockingCalls[], retries: number): SettingChange[] {
  const some = withoutRetries(calls);
  return some.slice(0, 1).map(({ to }) => ({
    what: `${retries === 1 ? "one retry" : `${retries} retries`} for calls to ${to}`,
    overrides: some.map(({ from }) => `services.${from}.calls.${to}.retries=${retries}`),
  }));
}

const withoutRetries = (calls: readonly BlockingCalls[]) =>
  calls.filter(({ terms }) => (terms?.retries ?? 0) === 0);

/** One retry after a timeout, or two. */
function retriesAfterTimeouts(scenario: Scenario, calls: readonly BlockingCalls[]): SettingChange[] {
  const patienceMs =
    max(Object.keys(scenario.requests ?? {}), (step) => max(Object.values(usersTimeout(scenario, step)))) ??
    Number.POSITIVE_INFINITY;
  const limits = withoutRetries(calls).map((call) => timeoutFor(scenario, call));
  const timeout = limits.find(({ overrides }) => overrides.length > 0);
  // A retry helps nobody once all users have given up.
  return (limits.every(({ ms }) => ms >= patienceMs) ? [] : [1, 2])
    .flatMap((retries) => retriesOf(calls, retries))
    .map(({ what, overrides }) => ({
      what:
        timeout === undefined
          ? what
          : timeoutEdit(timeout.ms, (time) => `a timeout of ${time} and ${changeText({ what })}`),
      overrides: [...limits.flatMap((limit) => limit.overrides), ...overrides],
    }));
}

/** Callers that retry already may wait too long for the attempt that was lost. */
const earlierRetries = (scenario: Scenario, calls: readonly BlockingCalls[]): SettingChange[] =>
  shorterTimeouts(
    scenario,
    calls.filter(({ terms }) => (terms?.retries ?? 0) > 0),
  );

/** The work whose answer was lost or late may have been done. That matters if it changes data, or reaches a partner, a database or a service that keeps money. */
export function conditionOfRepeats(scenario: Scenario, to: string): Pick<SettingChange, "condition"> {
  const kinds = [...kindsOfWork(scenario.services ?? {})].filter(([, { service }]) => service === to);
  const calls = [to, ...kinds.map(([called]) => called)].map((call) => ({ call }));
  return isEssential(calls, scenario) || isDatabase(to, scenario) || keepsMoney(to)
    ? { condition: onlyIf("isIdempotent", to) }
    : {};
}
