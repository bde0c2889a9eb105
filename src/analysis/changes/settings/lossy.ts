import { countedSteps } from "../../../result/figures/target.ts";
import { percentText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import type { Span } from "../../../result/span.ts";
import { stepsOf } from "../../../result/steps.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { listText } from "../../../result/text/listed.ts";
import { isActiveFault } from "../../../scenario/names.ts";
import { isOfClosedClients } from "../../../scenario/parts/traffic.ts";
import type { Action, Budget, Scenario } from "../../../scenario/scenario.ts";
import { affectedShardCount, shardNoun } from "../../../scenario/services/shards.ts";
import { serviceOf } from "../../../scenario/services/work.ts";
import { hasOnlyCustomRequests } from "../../../scenario/steps.ts";
import { type Condition, onlyIf } from "../condition.ts";
import { LONGER } from "../harder-disturbance.ts";
import { answerableShare, partsWithoutHeadroom } from "../lacking.ts";
import { protectionChanges } from "../protections/table.ts";
import { jobsIn } from "../suspects/traffic-suspects.ts";
import { actionOverrides } from "../switches.ts";
import { type BlockingCalls, blockingCalls, timeoutFor, whenFailing } from "./blocking-calls.ts";
import type { SettingChange } from "./change.ts";
import { disturbedPeriodOf, partsToSpare } from "./disturbed-parts.ts";
import { dispensableParts, type Need, needOf, readsAllShards } from "./essential-work.ts";
import { olderAnswers } from "./older-answers.ts";
import { waitingRooms } from "./waiting-rooms.ts";

/** The share of requests that is admitted if the load alone is no overload. */
const DEFAULT_ADMITTED_SHARE = 0.5;

/** Changes that give up some work while the system cannot do all of it: lossy service. */
export function lossyChanges(scenario: Scenario, result: Result): SettingChange[] {
  const period = disturbedPeriodOf(scenario, result);
  const changes = [...optionalCalls(scenario, result), ...protectionChanges(scenario, result, "spike")];
  if (period === undefined) return [...changes, ...waitingRooms(scenario, result)];
  return [
    ...changes,
    ...featuresTurnedOff(scenario, result, period),
    ...waitingRooms(scenario, result),
    ...refusedRequests(scenario, result, period),
    ...olderAnswers(scenario, result),
  ];
}

/** What callers use in place of the response that a callee fails to give. */
type Fallback = "otherShards" | "lastResponse" | "nothing";

/** For each component that fails or is slow: its callers give up soon, and respond without it. */
function optionalCalls(scenario: Scenario, result: Result): SettingChange[] {
  const failingComponents = partsToSpare(scenario, result);
  const changes: SettingChange[] = [];
  for (const calls of blockingCalls(scenario, result)) {
    const dispensableCalls = calls.filter((call) => mayGoOnWithout(scenario, call));
    const callee = dispensableCalls[0]?.to;
    if (callee !== undefined && failingComponents.has(callee))
      changes.push(goOnWithout(scenario, callee, dispensableCalls));
  }
  return changes;
}

/** Whether a caller fails with this call today, and could respond without it. */
function mayGoOnWithout(scenario: Scenario, call: BlockingCalls): boolean {
  const { whenFailed = "fail", optional, cache } = call.terms ?? {};
  if (whenFailed !== "fail" || optional === false) return false;
  const need = needOfCall(scenario, call);
  // A call is only made after a miss of its cache, so there is no older response to reuse.
  if (need === "someAnswer") return cache === undefined;
  return need !== "always";
}

function needOfCall(scenario: Scenario, { from, to, terms }: BlockingCalls): Need {
  const hasOtherShards = areShardsHit(scenario, to) && readsAllShards(from, to, scenario);
  return terms?.optional === true || hasOtherShards ? "perhaps" : needOf(from, to, scenario);
}

/** Whether a fault hits only some shards of a service. */
const areShardsHit = ({ faults }: Scenario, service: string): boolean =>
  faults.some(
    (fault) =>
      isActiveFault(fault) &&
      "service" in fault &&
      fault.service === service &&
      affectedShardCount(fault) !== undefined,
  );

/** The change that gives these calls a timeout, and lets their callers go on when they fail. */
function goOnWithout(scenario: Scenario, callee: string, calls: readonly BlockingCalls[]): SettingChange {
  const fallback = fallbackFor(scenario, callee, calls);
  // A breaker for the whole service would drop the data of the other shards, too.
  const needsShardBreaker = ({ terms }: BlockingCalls) =>
    fallback === "otherShards" && terms?.breaker !== undefined && terms.breaker.per !== "shard";
  const overrides: string[] = [];
  for (const call of calls) {
    const key = `services.${call.from}.calls.${callee}`;
    overrides.push(...timeoutFor(scenario, call).overrides);
    if (needsShardBreaker(call)) overrides.push(`${key}.breaker.per=shard`);
    overrides.push(`${key}.whenFailed=goOn`);
  }

  const shard = shardNoun(scenario.services?.[callee]);
  const breakerNote = calls.some(needsShardBreaker)
    ? ` (with a separate circuit breaker for each ${shard})`
    : "";
  // Health checks make their calls on the same terms as requests.
  const isHealthChecked = calls.some(
    ({ from }) => serviceOf(scenario.services?.[from]?.health.needs ?? "") === callee,
  );
  const opening = fallbackText(fallback, callee, shard, isHealthChecked);
  const timeouts = calls.map((call) => timeoutFor(scenario, call));
  const what = whenFailing(timeouts, (fails) => `${opening} ${fails}${breakerNote}`);

  // No condition is needed for calls that the scenario marks as optional.
  const callers = calls.filter(({ terms }) => terms?.optional !== true).map(({ from }) => from);
  if (callers.length === 0) return { what, overrides };
  return { what, overrides, condition: fallbackCondition(fallback, listText(callers), callee) };
}

function fallbackFor(scenario: Scenario, callee: string, calls: readonly BlockingCalls[]): Fallback {
  if (areShardsHit(scenario, callee)) return "otherShards";
  return calls.some((call) => needOfCall(scenario, call) === "someAnswer") ? "lastResponse" : "nothing";
}

/** The words before "fails or exceeds its timeout". */
function fallbackText(fallback: Fallback, callee: string, shard: string, isHealthChecked: boolean): string {
  const responding = isHealthChecked ? "responding to requests and health checks" : "responding";
  switch (fallback) {
    case "otherShards":
      return `${responding} without the data of a ${shard} of ${callee} when that ${shard}`;
    case "lastResponse":
      return `reusing the last response of ${callee}${isHealthChecked ? " (in health checks, too)" : ""} when it`;
    case "nothing":
      return `${responding} without ${callee} when it`;
  }
}

function fallbackCondition(fallback: Fallback, callers: string, callee: string): Condition {
  if (fallback === "otherShards") return onlyIf("mayLackShard", callers);
  return onlyIf(fallback === "lastResponse" ? "hasOlderAnswer" : "mayLackCall", callers, callee);
}

/** Each dispensable feature of a saturated service, turned off during the disturbance. */
function featuresTurnedOff(scenario: Scenario, result: Result, period: Span): SettingChange[] {
  const saturatedServices = partsWithoutHeadroom(result, "services");
  return dispensableParts(scenario)
    .filter(({ service }) => saturatedServices.has(service))
    .map(({ key, service, part: feature, isOptional }) => {
      const what = `turning off the feature “${feature}” of ${service}`;
      const change = temporaryChange(scenario, period, what, `services.${key}.share`, 0);
      return isOptional ? change : { ...change, condition: onlyIf("mayLackPart", service, feature) };
    });
}

/** Each request type that no budget covers, partly refused during the disturbance. */
function refusedRequests(scenario: Scenario, result: Result, period: Span): SettingChange[] {
  if (!hasOnlyCustomRequests(scenario)) return [];
  // If the services can answer the whole load, a fault has taken capacity that the calculation does not know.
  const answerable =
    answerableShare(scenario, Object.keys(scenario.services ?? {})) ?? DEFAULT_ADMITTED_SHARE;
  // The other request types stay as they are, so this type may have to give up more: about half of that share is tried, too.
  const shares = [...new Set([answerable, Math.floor(10 * answerable) / 20])];

  return refusableTypes(scenario, result).flatMap((requestType) => {
    const admittedToday = scenario.requests?.[requestType]?.admit ?? 1;
    return shares
      .filter((share) => share > 0 && share < admittedToday)
      .map((share) => {
        const what = `admitting only ${percentText(share)} of the “${requestType}” requests`;
        const change = temporaryChange(scenario, period, what, `requests.${requestType}.admit`, share);
        return {
          ...change,
          condition: onlyIf("mattersLess", requestType),
          refuses: [requestType],
          isFeltByUsers: true,
        };
      });
  });
}

/** The request types of the run that no budget covers. Jobs and closed clients are left out, because their work would stay undone. */
function refusableTypes(scenario: Scenario, result: Result): string[] {
  const { requests = {}, budgets } = scenario;
  const coveredTypes = budgets.flatMap((budget) => typesCoveredBy(budget, scenario));
  const jobs = jobsIn(scenario, result).map(({ name }) => name);
  return stepsOf(result)
    .filter((type) => requests[type] !== undefined && result.totals[type].offered > 0)
    .filter(
      (type) => !coveredTypes.includes(type) && !jobs.includes(type) && !isOfClosedClients(scenario, type),
    );
}

/** A budget that is not about requests counts as covering the core requests. */
function typesCoveredBy(budget: Budget, { requests = {} }: Scenario): readonly string[] {
  const scope = countedSteps(budget) ?? "core";
  if (typeof scope === "object") return scope;
  return Object.keys(requests).filter((type) => scope === "whole" || requests[type]?.core !== false);
}

/** An operator's action that gives a key another value for as long as the disturbance lasts. */
function temporaryChange(
  scenario: Scenario,
  { fromMs, toMs }: Span,
  what: string,
  key: string,
  value: number,
): SettingChange {
  const timeText = (ms: number) => timeOfDay(scenario.run.from, ms);
  const overridesFor = (lastsMs: number) => {
    const action = { set: key, to: value, at: fromMs, for: lastsMs } as unknown as Action;
    return actionOverrides([...scenario.actions, action], scenario);
  };
  return {
    what: `${what} from ${timeText(fromMs)} to ${timeText(toMs)}`,
    overrides: overridesFor(toMs - fromMs),
    overridesIfLonger: overridesFor(LONGER * (toMs - fromMs)),
  };
}
