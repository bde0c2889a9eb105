import { cross } from "d3-array";
import { pathOf } from "../../../result/override-path.ts";
import type { Result } from "../../../result/result.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { combined } from "../change.ts";
import { protectionChanges } from "../protections/table.ts";
import { autoscalingChanges } from "./autoscaling.ts";
import { missingTimeouts } from "./blocking-calls.ts";
import { callChanges, missingBreakers } from "./calls.ts";
import type { SettingChange } from "./change.ts";
import { sharedCaches } from "./cold-caches.ts";
import { connectionChanges } from "./connections.ts";
import { consumerScalingChanges } from "./consumer-scaling.ts";
import { fewerConsumers, sharedPartitions, withoutRepeats } from "./consumers.ts";
import { cpuLimitChanges, fewerThreads } from "./cpu-limits.ts";
import { databaseChanges } from "./databases.ts";
import { outlastsItsCause } from "./disturbed-parts.ts";
import { independentChecks, moreFrequentChecks, saferRemovals } from "./health-checks.ts";
import { hedges, withoutHedges } from "./hedges.ts";
import { longerHolds } from "./holds.ts";
import { lossyChanges } from "./lossy.ts";
import { operatorChanges } from "./operators.ts";
import { badServerChanges, failedCallChanges, lostCallChanges, warmUpChanges } from "./partial-failures.ts";
import { callsOfSpares, partnerTimeouts, standbyLimits } from "./partners.ts";
import { queueAndRetryChanges, userRetryChanges } from "./queues-and-retries.ts";
import { routingToAnyZone } from "./routing.ts";
import { longerQueues } from "./short-queues.ts";
import { shorterStops } from "./shorter-stops.ts";

/**
 * Changes that may have helped, in the order in which an experienced engineer tries them: protect what failed; take single bad servers out; undo
 * or stage what people did; limit waiting; answer less, or fewer at a time; ask users to retry less. Only a spare for a failed component has a price.
 */
export function settingChanges(scenario: Scenario, result: Result): SettingChange[] {
  const calls = callChanges(scenario, result);
  const queues = queueAndRetryChanges(scenario, result);
  const operators = operatorChanges(scenario, result);
  const warmUp = warmUpChanges(scenario);
  return [
    ...protectionChanges(scenario, result, "line", "primary", "database", "replica", "set"),
    ...databaseChanges(scenario, result),
    ...badServerChanges(scenario, result),
    ...routingToAnyZone(scenario, result),
    ...operators,
    // A higher minimum of servers comes with smaller pools, which may be enough alone.
    ...connectionChanges(scenario, result),
    ...moreFrequentChecks(scenario),
    ...autoscalingChanges(scenario, result),
    ...consumerScalingChanges(scenario, result),
    ...independentChecks(scenario, result),
    ...saferRemovals(scenario, result),
    ...warmUp,
    ...surgesWithWarmUp(operators, warmUp),
    ...sharedCaches(scenario, result),
    ...lostCallChanges(scenario, result),
    ...failedCallChanges(scenario),
    ...missingTimeouts(scenario),
    ...callsOfSpares(scenario, result),
    ...protectionChanges(scenario, result, "dataCentre", "region", "consumer", "messages"),
    ...standbyLimits(scenario, result),
    ...withoutRepeats(scenario, result),
    ...withoutHedges(scenario, result),
    ...cpuLimitChanges(scenario, result),
    ...fewerThreads(scenario, result),
    ...longerQueues(scenario, result),
    // Losses that go on after their cause come from queues and retries, not from the calls that were slow at first.
    ...(outlastsItsCause(result) ? [...queues, ...calls] : [...calls, ...queues]),
    ...hedges(scenario, result),
    ...partnerTimeouts(scenario, result),
    ...missingBreakers(scenario),
    ...fewerConsumers(scenario, result),
    ...sharedPartitions(result),
    ...shorterStops(scenario),
    ...longerHolds(scenario, result),
    ...lossyChanges(scenario, result),
    ...userRetryChanges(scenario, result),
  ];
}

/** The new servers of a surge are still slow while they warm up. */
const surgesWithWarmUp = (
  operators: readonly SettingChange[],
  warmUp: readonly SettingChange[],
): SettingChange[] =>
  cross(
    operators.filter(({ overrides }) => overrides.some((set) => pathOf(set).endsWith(".maxSurge"))),
    warmUp,
    (surge, balancer) => combined([surge, balancer]),
  );
