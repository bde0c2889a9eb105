import { isBeyondItsLimit } from "../../findings/run/slow-answers.ts";
import { windowsWithLosses } from "../../result/derived/loss-windows.ts";
import { hasLittleHeadroom, headroomByPart } from "../../result/parts/headroom.ts";
import { UTILISATION_BUSY } from "../../result/parts/part-loads.ts";
import { isGrowing } from "../../result/parts/stuck-queues.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { actionsUnderSuspicion } from "../changes/suspects/action-suspects.ts";
import {
  balancersUnderSuspicion,
  coldCachesUnderSuspicion,
  retriesUnderSuspicion,
  safeguardsUnderSuspicion,
} from "../changes/suspects/safeguard-suspects.ts";
import {
  connectionsUnderSuspicion,
  cpuLimitsUnderSuspicion,
  faultsUnderSuspicion,
  hedgesUnderSuspicion,
  hotShardsUnderSuspicion,
  idleRulesUnderSuspicion,
  messagesUnderSuspicion,
  partsUnderSuspicion,
  queueLossesUnderSuspicion,
  replicasUnderSuspicion,
  rulesUnderSuspicion,
  type Suspect,
  shortQueuesUnderSuspicion,
  shortTimesUnderSuspicion,
  timeoutsUnderSuspicion,
} from "../changes/suspects/suspects.ts";
import { longRequestsUnderSuspicion, trafficUnderSuspicion } from "../changes/suspects/traffic-suspects.ts";
import { longWorkUnderSuspicion, slowCallsUnderSuspicion } from "../changes/suspects/work-suspects.ts";

export const isSize = ({ isMore }: Suspect): boolean => isMore === true;
export const isFault = ({ faults }: Suspect): boolean => faults.length > 0;
export const isAction = (suspect: Suspect): boolean => suspect.isAction === true;
export const isAmplifier = (suspect: Suspect): boolean => suspect.isAmplifier === true;
export const isBurst = (suspect: Suspect): boolean => suspect.isBurst === true;

/** Suspects by kind, the most likely kind first. */
export function stagesOf(scenario: Scenario, result: Result, { fromMs, toMs }: Span): Suspect[][] {
  // Rules that first stopped servers after the last loss come last.
  const lostUntilMs = windowsWithLosses(result).at(-1)?.toMs ?? Number.POSITIVE_INFINITY;
  const early = { ...result, timeline: result.timeline.filter(({ atMs }) => atMs < lostUntilMs) };
  const rules = rulesUnderSuspicion(scenario, early);
  const traffic = trafficUnderSuspicion(scenario, result);
  return [
    [
      ...faultsUnderSuspicion(scenario, fromMs, toMs, result.clock.endedMs),
      ...rules,
      // Servers that a rule adds may use up the connections of a database.
      ...(rules.length > 0 ? connectionsUnderSuspicion(scenario, result) : []),
      ...safeguardsUnderSuspicion(scenario, early),
    ],
    [
      ...actionsUnderSuspicion(scenario, result),
      ...connectionsUnderSuspicion(scenario, result),
      ...cpuLimitsUnderSuspicion(scenario, result),
      ...hedgesUnderSuspicion(scenario, result),
      ...messagesUnderSuspicion(scenario, result),
      ...queueLossesUnderSuspicion(scenario, result),
      ...replicasUnderSuspicion(scenario, result),
      ...shortTimesUnderSuspicion(scenario, result),
    ],
    [
      ...traffic,
      ...idleRulesUnderSuspicion(scenario, result),
      ...timeoutsUnderSuspicion(scenario, result),
      // A short burst overloads a service that seems idle on average.
      ...(traffic.some(isBurst) ? [] : shortQueuesUnderSuspicion(scenario, result)),
      ...retriesUnderSuspicion(scenario, result),
      ...coldCachesUnderSuspicion(scenario, result),
      ...balancersUnderSuspicion(scenario),
      ...hotShardsUnderSuspicion(scenario, result),
      ...partsUnderSuspicion(scenario, result),
    ],
    [
      ...rulesUnderSuspicion(scenario, result),
      ...longRequestsUnderSuspicion(scenario, result),
      ...slowCallsUnderSuspicion(scenario, result),
      ...longWorkUnderSuspicion(scenario, result),
      // Saturated parts that waited for others, and those that were nearly saturated.
      ...partsUnderSuspicion(
        scenario,
        result,
        headroomByPart(result).filter((room) => hasLittleHeadroom(room) || isGrowing(result, room)),
      ),
    ],
    // Requests wait for a busy part long before it is saturated.
    result.goals?.some((goal) => /^(meanL|l)atency$/.test(goal.figure ?? "") && isBeyondItsLimit(goal))
      ? partsUnderSuspicion(
          scenario,
          result,
          headroomByPart(result).filter(({ full }) => full.value >= UTILISATION_BUSY),
        )
      : [],
  ];
}
