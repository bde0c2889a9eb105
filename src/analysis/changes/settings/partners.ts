import { max, sum } from "d3-array";
import { isCallTo } from "../../../result/component-id.ts";
import { allDigitsText, countText, durationText } from "../../../result/number-text.ts";
import { roundedUp } from "../../../result/parts/needs.ts";
import type { Result } from "../../../result/result.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import {
  callsChangeData,
  callsOfAccess,
  callsOfService,
  serviceOf,
} from "../../../scenario/services/work.ts";
import { duration, NO_LIMIT } from "../../../scenario/units/unit.ts";
import { timeoutEdit } from "../change.ts";
import { onlyIf } from "../condition.ts";
import { partsWithoutHeadroom } from "../lacking.ts";
import { type BlockingCalls, blockingCalls, enoughFor, timeoutFor, whenFailing } from "./blocking-calls.ts";
import type { SettingChange } from "./change.ts";
import { partsHit, partsToSpare } from "./disturbed-parts.ts";

/** A standby gets a rate limit of this many times the calls in its busiest window. */
const HEADROOM = 2;

/** A shorter timeout of slow external services that requests, or consumers of queues, call directly. Services have timeouts of their own. */
export function partnerTimeouts(scenario: Scenario, result: Result): SettingChange[] {
  const directlyCalled = new Set([...callsOfAccess(scenario), ...callsOfConsumers(scenario)]);
  const changes: SettingChange[] = [];
  for (const name of partsToSpare(scenario, result)) {
    const timeoutMs = scenario.partners?.[name]?.timeout;
    const enoughMs = enoughFor(scenario, name);
    if (!directlyCalled.has(name) || timeoutMs === undefined || timeoutMs <= enoughMs) continue;
    const today = timeoutMs === NO_LIMIT ? "none" : durationText(timeoutMs);
    changes.push({
      what: timeoutEdit(enoughMs, (time) => `a timeout of ${time} for calls to ${name} instead of ${today}`),
      overrides: [`partners.${name}.timeout=${duration.print(enoughMs)}`],
    });
  }
  return changes;
}

const callsOfConsumers = ({ queues }: Scenario): string[] =>
  [...queuesByName(queues).values()].map(({ calls }) => calls).filter((callee) => callee !== undefined);

/** If the scenario defines a component that nothing calls, callers can fall back to it when their calls to a failing component fail or take too long. */
export function callsOfSpares(scenario: Scenario, result: Result): SettingChange[] {
  const failingComponents = partsToSpare(scenario, result);
  const changes: SettingChange[] = [];
  for (const allCalls of blockingCalls(scenario, result)) {
    const calls = allCalls.filter((call) => mayFallBack(scenario, call));
    const callee = calls[0]?.to;
    if (callee === undefined || !failingComponents.has(callee)) continue;
    const spare = spareFor(scenario, callee);
    if (spare === undefined) continue;
    const timeouts = calls.map((call) => timeoutFor(scenario, call));
    changes.push({
      what: whenFailing(timeouts, (fails) => `calls to ${spare} when ${callee} ${fails}`),
      overrides: calls.flatMap((call) => [
        ...timeoutFor(scenario, call).overrides,
        `services.${call.from}.calls.${callee}.whenFailed={call: ${spare}}`,
      ]),
      condition: onlyIf("canReplace", spare, callee),
    });
  }
  return changes;
}

/** Whether calls have no fallback yet, and could go to a spare. Calls that change a service's data cannot. */
function mayFallBack(scenario: Scenario, { from, to, terms }: BlockingCalls): boolean {
  if ((terms?.whenFailed ?? "fail") !== "fail") return false;
  return scenario.partners?.[to] !== undefined || !callsChangeData(from, to, scenario);
}

/** The first component of the callee's kind that nothing calls, and no fault hits. A spare service must have a single kind of work. */
function spareFor(scenario: Scenario, callee: string): string | undefined {
  const { services = {}, partners = {} } = scenario;
  const unavailable = new Set([
    ...callsOfAccess(scenario),
    ...Object.values(services).flatMap(callsOfService),
    ...callsOfConsumers(scenario).map(serviceOf),
    ...partsHit(scenario),
  ]);
  if (callee in partners) return Object.keys(partners).find((name) => !unavailable.has(name));
  return Object.keys(services).find((name) => !unavailable.has(name) && Array.isArray(services[name]?.does));
}

/** The components that services call when their calls to this one fail. */
export function standbysOf({ services = {} }: Scenario, component: string): string[] {
  const standbys: string[] = [];
  for (const { calls } of Object.values(services)) {
    const { whenFailed } = calls[component] ?? {};
    if (typeof whenFailed === "object" && "call" in whenFailed) standbys.push(serviceOf(whenFailed.call));
  }
  return standbys;
}

/** A higher rate limit for external services that stand in for a failed component, and cannot take its calls. */
export function standbyLimits(scenario: Scenario, result: Result): SettingChange[] {
  const failedComponents = [...partsHit(scenario)];
  const saturatedPartners = partsWithoutHeadroom(result, "partners");
  const changes: SettingChange[] = [];
  for (const standby of new Set(failedComponents.flatMap((name) => standbysOf(scenario, name)))) {
    const { limit: limitRps = NO_LIMIT } = scenario.partners?.[standby] ?? {};
    const isSaturated = saturatedPartners.has(standby);
    // While callers wait for the failed component, few calls reach the standby. Another change may free them, so it must take all these calls.
    const replaced = failedComponents.filter((name) => standbysOf(scenario, name).includes(standby));
    const peakRps = sum(isSaturated ? [standby] : replaced, (name) => peakCallsRps(result, name));
    const enoughRps = roundedUp(HEADROOM * peakRps);
    const isTooLow = isSaturated || peakRps > limitRps;
    if (!isTooLow || enoughRps <= limitRps) continue;

    const withLimit = (rateRps: number): SettingChange => ({
      what: `a limit of ${allDigitsText(rateRps)} calls a second at ${standby} instead of ${countText(limitRps, 2)}`,
      overrides: [`partners.${standby}.limit=${rateRps}/s`],
      condition: onlyIf("agrees", standby),
    });
    // A limit below the busiest window would be enough only by chance.
    const tooLowRps = Math.ceil(Math.max(limitRps, peakRps));
    changes.push({ ...withLimit(enoughRps), less: { from: tooLowRps, to: enoughRps, at: withLimit } });
  }
  return changes;
}

/** The sum of the peak rates of all callers of a component. */
const peakCallsRps = ({ series }: Result, callee: string): number =>
  sum(Object.entries(series.parts.calls ?? {}), ([call, { callsRps = [] }]) =>
    isCallTo(call, callee) ? max(callsRps, Number) : 0,
  );
