/** Work that may lag: the messages of a queue, and the writes that a replica applies. */
import { bisectRight, cumsum, min } from "d3-array";
import { Simulation } from "../../../../kernel/simulation.ts";
import { ConsumerFleet } from "../../../../model/queues/consumer-fleet.ts";
import { scaleConsumers } from "../../../../model/queues/consumer-scaling.ts";
import { hasTrait } from "../../../../result/fault-traits.ts";
import { estimateLoad } from "../../../../scenario/flow/flow.ts";
import { activeFaults, periodOfFault } from "../../../../scenario/names.ts";
import {
  type ConsumerScaling,
  firstConsumers,
  hasOwners,
  type QueueSpec,
  queuesByName,
  USUAL_REBALANCE_MS,
} from "../../../../scenario/parts/queues.ts";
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

interface ScaledConsumers {
  readonly rule: ConsumerScaling;
  readonly partitions: number | undefined;
  /** The demand that this number of consumers can meet. */
  capacityWith(consumers: number): number;
}

/** Like `oldestAgeMs`, while the autoscaler of a run follows the fluid. Owners pause as long as a check would try. */
export function scaledAgeMs(
  { scenario, traffic: { startsMs, stepMs } }: Situation,
  { series, name, queue }: Demand,
  { rule, partitions, capacityWith }: ScaledConsumers,
  stopsMs: number,
): number {
  const spec = queue as QueueSpec;
  const pauseMs = hasOwners(spec) ? (spec.rebalance ?? USUAL_REBALANCE_MS) : 0;
  const messageMs = estimateLoad(scenario).queues.get(name)?.loads[0]?.heldMs ?? 1;
  const paceAt = paceOfConsumers(scenario, name, stopsMs);
  const sim = new Simulation();
  let running = Math.max(rule.min, firstConsumers(spec));
  let resumesMs = 0;
  // The work that has arrived by the end of each step, and that is done [ms].
  const arrivedMs = cumsum(series, (amount) => amount * stepMs);
  let [backlogMs, doneMs, longestMs] = [0, 0, 0];
  const run = (consumers: number) => {
    if (consumers !== running) resumesMs = sim.now + pauseMs;
    running = consumers;
  };
  scaleConsumers({
    sim,
    fleet: new ConsumerFleet({ sim, firstSize: running, startMs: spec.start?.takes ?? 0, run }),
    rule,
    partitions,
    trafficFromMs: startsMs[0] ?? 0,
    beginsIdle: rule.min === 0 && running === 1 && series[0] === 0,
    // Each busy consumer has a message, too.
    backlog: () => backlogMs / messageMs + Math.min(running, series[bisectRight(startsMs, sim.now) - 1] ?? 0),
  });
  for (const [step, atMs] of startsMs.entries()) {
    sim.runUntil(atMs);
    const workingMs = stepMs - Math.min(stepMs, Math.max(0, resumesMs - atMs));
    const capacityMs = Math.max(0, capacityWith(running)) * paceAt(atMs) * workingMs;
    doneMs = Math.min(arrivedMs[step] ?? 0, doneMs + capacityMs);
    backlogMs = (arrivedMs[step] ?? 0) - doneMs;
    longestMs = Math.max(longestMs, Math.max(0, step - bisectRight(arrivedMs, doneMs)) * stepMs);
  }
  return longestMs;
}
