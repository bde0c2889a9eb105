/** Work that may lag: the messages of a queue, and the writes that a replica applies. */

import { min } from "d3-array";
import { longestScaledWaitMs, type ScaledConsumers } from "../../../../model/queues/scaled-backlog.ts";
import { hasTrait } from "../../../../result/fault-traits.ts";
import { figureHas } from "../../../../result/figures/budget-figures.ts";
import { timedQueue } from "../../../../result/figures/target.ts";
import { allowedAgeOf } from "../../../../scenario/budgets/allowed-age.ts";
import { activeFaults, periodOfFault } from "../../../../scenario/names.ts";
import { firstConsumers, type QueueSpec, queuesByName } from "../../../../scenario/parts/queues.ts";
import { estimateLoad } from "../../../../scenario/reasoning/flow/flow.ts";
import type { Demand } from "../../../../scenario/reasoning/sheet/demands.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import type { Situation } from "./situations.ts";

/** The age that a queue's required budgets allow; without any, its `allowedLag` [ms]. */
export function allowedAgeMs({ budgets, queues }: Scenario, queue: string): number {
  const allowedLagMs = queuesByName(queues).get(queue)?.allowedLag ?? queues.allowedLag;
  // A deadline for catching up allows any age before it.
  const required = budgets
    .filter((budget) => !figureHas(budget, "period", "since"))
    .filter(
      (budget) => timedQueue(budget) === queue && budget.severity === "error" && budget.max !== undefined,
    );
  return min(required, (budget) => allowedAgeOf(budget, allowedLagMs)) ?? allowedLagMs;
}

/**
 * The longest wait in a backlog, as a fluid; Infinity if the backlog still grows at the end [ms].
 *
 * @param stopsMs counts the faults that stop or slow the consumers for less than this time. No purchase helps against a longer stop
 */
export function oldestAgeMs(
  { scenario, traffic }: Situation,
  demand: Demand,
  capacity: number,
  stopsMs = 0,
): number {
  const { series, name } = demand;
  if ((series.at(-1) ?? 0) >= capacity) return Number.POSITIVE_INFINITY;
  const paceAt = paceOfConsumers(scenario, name, stopsMs);
  let backlogMs = 0;
  let longestMs = 0;
  for (const [step, atMs] of traffic.startsMs.entries()) {
    backlogMs = Math.max(0, backlogMs + ((series[step] ?? 0) / capacity - paceAt(atMs)) * traffic.stepMs);
    longestMs = Math.max(longestMs, backlogMs);
  }
  return longestMs;
}

/** By time: the share of their speed that the file's short faults leave to the consumers of a queue. */
function paceOfConsumers(scenario: Scenario, queue: string, stopsMs: number): (atMs: number) => number {
  const stops = activeFaults(scenario).flatMap((fault) =>
    hasTrait(fault, "stops consumers") && fault.queue === queue && (fault.for ?? stopsMs) < stopsMs
      ? { ...periodOfFault(fault), pace: fault.slower ? 1 / fault.slower : 0 }
      : [],
  );
  return (atMs) => min(stops, (stop) => (stop.fromMs <= atMs && atMs < stop.toMs ? stop.pace : 1)) ?? 1;
}

/** Like `oldestAgeMs`, while the autoscaler of a run follows the fluid. */
export function scaledAgeMs(
  { scenario, traffic }: Situation,
  { series, name, queue }: Demand,
  consumers: ScaledConsumers,
  stopsMs: number,
): number {
  const spec = queue as QueueSpec;
  const { rule, capacityWith } = consumers;
  const messageMs = estimateLoad(scenario).queues.get(name)?.loads[0]?.heldMs ?? 1;
  const paceAt = paceOfConsumers(scenario, name, stopsMs);
  return longestScaledWaitMs(
    spec,
    { startsMs: traffic.startsMs, stepMs: traffic.stepMs, demand: series, messageMs },
    { ...consumers, capacityWith: (count, atMs) => capacityWith(count, atMs) * paceAt(atMs) },
    rule.min === 0 && series[0] === 0 ? 0 : Math.max(rule.min, firstConsumers(spec)),
  );
}
