import { percentText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import type { Span } from "../../../result/span.ts";
import { stepsOf } from "../../../result/steps.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { listText } from "../../../result/text/listed.ts";
import { countsRequests } from "../../../scenario/budgets/counts-requests.ts";
import { isActiveFault } from "../../../scenario/names.ts";
import { isOfClosedClients } from "../../../scenario/parts/traffic.ts";
import type { Action, Scenario } from "../../../scenario/scenario.ts";
import { affectedShardCount, shardNoun } from "../../../scenario/services/shards.ts";
import { serviceOf } from "../../../scenario/services/work.ts";
import { hasOnlyCustomRequests } from "../../../scenario/steps.ts";
import { onlyIf } from "../condition.ts";
import { LONGER } from "../harder-disturbance.ts";
import { answerableShare, partsWithoutHeadroom } from "../lacking.ts";
import { protectionChanges } from "../protections/table.ts";
import { jobsIn } from "../suspects/traffic-suspects.ts";
import { actionOverrides } from "../switches.ts";
import { blockingCalls, timeoutFor, whenFailing } from "./blocking-calls.ts";
import type { SettingChange } from "./change.ts";
import { disturbedPeriodOf, partsToSpare } from "./disturbed-parts.ts";
import { dispensableParts, needOf, readsAllShards } from "./essential-work.ts";
import { olderAnswers } from "./older-answers.ts";
import { waitingRooms } from "./waiting-rooms.ts";

/** The share of requests that is admitted if the load alone is no overload. */
const HALF = 0.5;

/** Changes that answer less while the system cannot answer everything: lossy service. */
export function lossyChanges(scenario: Scenario, result: Result): SettingChange[] {
  const period = disturbedPeriodOf(scenario, result);
  return [
    ...withoutAnswers(scenario, result),
    ...protectionChanges(scenario, result, "spike"),
    ...(period === undefined ? [] : withoutParts(scenario, result, period)),
    ...waitingRooms(scenario, result),
    ...(period === undefined ? [] : withoutTheLeastImportant(scenario, result, period)),
    ...(period === undefined ? [] : olderAnswers(scenario, result)),
  ];
}

/** Callers that soon go on without the answer of a part that they must spare, or with an older answer. */
function withoutAnswers(scenario: Scenario, result: Result): SettingChange[] {
  const spared = partsToSpare(scenario, result);
  return blockingCalls(scenario, result).flatMap((calls) => {
    const [{ to = "" } = {}] = calls;
    const some = calls
      .filter(({ terms }) => (terms?.whenFailed ?? "fail") === "fail" && terms?.optional !== false)
      .map((call) => {
        const isOptional = call.terms?.optional === true;
        const hasOtherShards = areShardsHit(scenario, to) && readsAllShards(call.from, to, scenario);
        const need = isOptional || hasOtherShards ? "perhaps" : needOf(call.from, to, scenario);
        return { ...call, isOptional, need };
      })
      // A call that has missed the cache has no older answer.
      .filter(
        ({ need, terms }) => need !== "always" && (need !== "someAnswer" || terms?.cache === undefined),
      );
    if (!spared.has(to) || some.length === 0) return [];
    const limits = some.map((call) => timeoutFor(scenario, call));
    const callers = listText(some.flatMap(({ from, isOptional }) => (isOptional ? [] : [from])));
    // The other shards still answer.
    const unit = shardNoun(scenario.services?.[to]);
    const failing = areShardsHit(scenario, to) ? `a ${unit} of ${to}` : to;
    const isOlder = some.some(({ need }) => need === "someAnswer");
    // Health checks make their calls on the same terms.
    const isChecked = some.some(
      ({ from }) => serviceOf(scenario.services?.[from]?.health.needs ?? "") === to,
    );
    const how =
      isOlder && failing === to
        ? `reusing the last response of ${to}${isChecked ? " (in health checks, too)" : ""}`
        : `responding${isChecked ? " to requests and health checks" : ""} without ${failing === to ? to : `the data of ${failing}`}`;
    // A breaker for the whole service would drop the data of the other shards, too.
    const shared = some.filter(
      ({ terms }) => failing !== to && terms?.breaker && terms.breaker.per !== "shard",
    );
    return {
      what: whenFailing(
        limits,
        (fails) =>
          `${how} when ${failing === to ? "it" : `that ${unit}`} ${fails}${shared.length > 0 ? ` (with a separate circuit breaker for each ${unit})` : ""}`,
      ),
      overrides: some.flatMap(({ from }, i) => [
        ...(limits[i]?.overrides ?? []),
        ...(shared.some((call) => call.from === from)
          ? [`services.${from}.calls.${to}.breaker.per=shard`]
          : []),
        `services.${from}.calls.${to}.whenFailed=goOn`,
      ]),
      ...(callers !== "" && {
        condition:
          failing !== to
            ? onlyIf("mayLackShard", callers)
            : isOlder
              ? onlyIf("hasOlderAnswer", callers, to)
              : onlyIf("mayLackCall", callers, to),
      }),
    };
  });
}

const areShardsHit = ({ faults }: Scenario, name: string): boolean =>
  faults.some(
    (fault) =>
      isActiveFault(fault) &&
      "service" in fault &&
      affectedShardCount(fault) !== undefined &&
      fault.service === name,
  );

/** Named parts of the work of saturated services, left out during the disturbance. */
function withoutParts(scenario: Scenario, result: Result, period: Span): SettingChange[] {
  const full = partsWithoutHeadroom(result, "services");
  return dispensableParts(scenario).flatMap(({ key, service, part, isOptional }) => {
    if (!full.has(service)) return [];
    return {
      ...during(scenario, period, `turning off the feature “${part}” of ${service}`, `services.${key}.share`),
      ...(!isOptional && {
        condition: onlyIf("mayLackPart", service, part),
      }),
    };
  });
}

/** Requests that no goal covers, refused during the disturbance. */
function withoutTheLeastImportant(scenario: Scenario, result: Result, period: Span): SettingChange[] {
  const { requests = {}, budgets } = scenario;
  if (!hasOnlyCustomRequests(scenario)) return [];
  const wanted = new Set(
    budgets.flatMap((budget): readonly string[] => {
      if ("step" in budget && typeof budget.step === "string") return [budget.step];
      const steps = countsRequests(budget) ? budget.steps : "core";
      return typeof steps === "object"
        ? steps
        : Object.keys(requests).filter((name) => steps === "whole" || requests[name]?.core !== false);
    }),
  );
  // Refused jobs would leave their work undone.
  const jobs = new Set([
    ...jobsIn(scenario, result).map(({ name }) => name),
    ...Object.keys(requests).filter((name) => isOfClosedClients(scenario, name)),
  ]);
  const refuses = stepsOf(result).filter(
    (step) =>
      !wanted.has(step) && requests[step] !== undefined && result.totals[step].offered > 0 && !jobs.has(step),
  );
  // A fault takes more capacity than the load tells.
  const admitted = answerableShare(scenario, Object.keys(scenario.services ?? {})) ?? HALF;
  // The other requests are a part of the load, too, so that half of this share may be enough when the whole is not.
  const shares = [...new Set([admitted, Math.floor(10 * admitted) / 20])].filter((some) => some > 0);
  return refuses.flatMap((step) =>
    shares
      .filter((some) => some < (requests[step]?.admit ?? 1))
      .map((some) => ({
        ...during(
          scenario,
          period,
          `admitting only ${percentText(some)} of the “${step}” requests`,
          `requests.${step}.admit`,
          some,
        ),
        condition: onlyIf("mattersLess", step),
        refuses: [step],
        isFeltByUsers: true,
      })),
  );
}

/** A setting that is lower during the disturbance. */
function during(scenario: Scenario, period: Span, what: string, set: string, to = 0): SettingChange {
  const { fromMs, toMs } = period;
  const clock = (ms: number) => timeOfDay(scenario.run.from, ms);
  const overridesFor = (lastsMs: number) => {
    const action = { set, to, at: fromMs, for: lastsMs } as unknown as Action;
    return actionOverrides([...scenario.actions, action], scenario);
  };
  return {
    what: `${what} from ${clock(fromMs)} to ${clock(toMs)}`,
    overrides: overridesFor(toMs - fromMs),
    overridesIfLonger: overridesFor(LONGER * (toMs - fromMs)),
  };
}
