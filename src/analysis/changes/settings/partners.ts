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
import { blockingCalls, enoughFor, timeoutFor, whenFailing } from "./blocking-calls.ts";
import type { SettingChange } from "./change.ts";
import { partsHit, partsToSpare } from "./disturbed-parts.ts";

/** A shorter timeout of slow partners that consumers of queues, or requests, call directly. Services have timeouts of their own. */
export function partnerTimeouts(scenario: Scenario, result: Result): SettingChange[] {
  const { partners = {}, queues } = scenario;
  const direct = new Set([
    ...callsOfAccess(scenario),
    ...[...queuesByName(queues).values()].flatMap(({ calls }) => calls ?? []),
  ]);
  return [...partsToSpare(scenario, result)].flatMap((name): SettingChange[] => {
    const { timeout = 0 } = partners[name] ?? {};
    const enoughMs = enoughFor(scenario, name);
    if (!direct.has(name) || timeout <= enoughMs) return [];
    return [
      {
        what: timeoutEdit(
          enoughMs,
          (time) =>
            `a timeout of ${time} for calls to ${name} instead of ${timeout === NO_LIMIT ? "none" : durationText(timeout)}`,
        ),
        overrides: [`partners.${name}.timeout=${duration.print(enoughMs)}`],
      },
    ];
  });
}

/** Calls of another partner, or of a copy of a service, that the scenario has and nothing else calls, in place of calls that fail or take too long. */
export function callsOfSpares(scenario: Scenario, result: Result): SettingChange[] {
  const { services = {}, partners = {}, queues } = scenario;
  const used = new Set([
    ...callsOfAccess(scenario),
    ...Object.values(services).flatMap(callsOfService),
    ...[...queuesByName(queues).values()].flatMap(({ calls }) =>
      calls === undefined ? [] : serviceOf(calls),
    ),
  ]);
  const hit = partsHit(scenario);
  const spared = partsToSpare(scenario, result);
  const isSpare = (name: string) => !used.has(name) && !hit.has(name);
  return blockingCalls(scenario, result).flatMap((calls): SettingChange[] => {
    const [{ to = "" } = {}] = calls;
    const isCopy = (name: string) => isSpare(name) && Array.isArray(services[name]?.does);
    const spare = to in partners ? Object.keys(partners).find(isSpare) : Object.keys(services).find(isCopy);
    const some = calls.filter(
      ({ from, terms }) =>
        (terms?.whenFailed ?? "fail") === "fail" && (to in partners || !callsChangeData(from, to, scenario)),
    );
    if (!spared.has(to) || spare === undefined || some.length === 0) return [];
    const limits = some.map((call) => timeoutFor(scenario, call));
    return [
      {
        what: whenFailing(limits, (fails) => `calls to ${spare} when ${to} ${fails}`),
        overrides: some.flatMap(({ from }, i) => [
          ...(limits[i]?.overrides ?? []),
          `services.${from}.calls.${to}.whenFailed={call: ${spare}}`,
        ]),
        condition: onlyIf("canReplace", spare, to),
      },
    ];
  });
}

/** The parts that services call when calls to this part fail. */
export const standbysOf = ({ services = {} }: Scenario, part: string): string[] =>
  Object.values(services).flatMap(({ calls }) => {
    const { whenFailed } = calls[part] ?? {};
    return typeof whenFailed === "object" && "call" in whenFailed ? [serviceOf(whenFailed.call)] : [];
  });

/** A standby gets a limit of this many times the calls in its busiest window. */
const HEADROOM = 2;

/** A higher rate limit for partners that stand in for a failed part, and cannot take its calls. */
export function standbyLimits(scenario: Scenario, result: Result): SettingChange[] {
  const hit = [...partsHit(scenario)];
  const peakOf = (to: string) =>
    sum(Object.entries(result.series.parts.calls ?? {}), ([call, { callsRps = [] }]) =>
      isCallTo(call, to) ? max(callsRps, Number) : 0,
    );
  const full = partsWithoutHeadroom(result, "partners");
  return [...new Set(hit.flatMap((part) => standbysOf(scenario, part)))].flatMap((name): SettingChange[] => {
    const { limit = NO_LIMIT } = scenario.partners?.[name] ?? {};
    // Callers that wait for the failed part may never reach the limit, until another change frees them.
    const replaced = sum(hit, (part) => (standbysOf(scenario, part).includes(name) ? peakOf(part) : 0));
    const peak = full.has(name) ? peakOf(name) : replaced;
    const enough = roundedUp(HEADROOM * peak);
    if ((!full.has(name) && peak <= limit) || enough <= limit) return [];
    const at = (count: number): SettingChange => ({
      what: `a limit of ${allDigitsText(count)} calls a second at ${name} instead of ${countText(limit, 2)}`,
      overrides: [`partners.${name}.limit=${count}/s`],
      condition: onlyIf("agrees", name),
    });
    // A limit below the busiest window would be enough only by chance.
    return [{ ...at(enough), less: { from: Math.ceil(Math.max(limit, peak)), to: enough, at } }];
  });
}
