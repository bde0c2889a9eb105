/** Work that may lag: the messages of a queue, and the writes that a replica applies. */
import { min } from "d3-array";
import { hasTrait } from "../../../../result/fault-traits.ts";
import { activeFaults, periodOfFault } from "../../../../scenario/names.ts";
import { queuesByName } from "../../../../scenario/parts/queues.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import type { Demand } from "../../../../scenario/sheet/demands.ts";
import type { Situation } from "./situations.ts";

/** The age that a queue's required budgets allow; without any, its `allowedLag` [ms]. */
export function allowedAgeMs({ budgets, queues }: Scenario, queue: string): number {
  const limits = budgets.map((budget) =>
    budget.figure === "queueAge" && budget.queue === queue && budget.severity === "error"
      ? budget.max
      : undefined,
  );
  return min(limits, (ms) => ms) ?? queuesByName(queues).get(queue)?.allowedLag ?? queues.allowedLag;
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
  const stops = activeFaults(scenario).flatMap((fault) =>
    hasTrait(fault, "stops consumers") && fault.queue === name && (fault.for ?? stopsMs) < stopsMs
      ? { ...periodOfFault(fault), pace: fault.slower ? 1 / fault.slower : 0 }
      : [],
  );
  let backlogMs = 0;
  let longestMs = 0;
  for (const [step, atMs] of traffic.startsMs.entries()) {
    const pace = min(stops, (stop) => (stop.fromMs <= atMs && atMs < stop.toMs ? stop.pace : 1)) ?? 1;
    backlogMs = Math.max(0, backlogMs + ((series[step] ?? 0) / capacity - pace) * traffic.stepMs);
    longestMs = Math.max(longestMs, backlogMs);
  }
  return longestMs;
}
