/** A backlog as a fluid, which the autoscaler of a run follows. It is for estimates without a run. */
import { bisectRight, cumsum } from "d3-array";
import { Simulation } from "../../kernel/simulation.ts";
import {
  type ConsumerScaling,
  hasOwners,
  type QueueSpec,
  USUAL_REBALANCE_MS,
} from "../../scenario/parts/queues.ts";
import { ConsumerFleet } from "./consumer-fleet.ts";
import { scaleConsumers } from "./consumer-scaling.ts";

export interface ScaledConsumers {
  readonly rule: ConsumerScaling;
  readonly partitions: number | undefined;
  /** The demand that this number of consumers can meet at a time. */
  capacityWith(consumers: number, atMs: number): number;
}

export interface FluidMessages {
  readonly startsMs: readonly number[];
  readonly stepMs: number;
  /** For each step, the consumers that its messages keep busy. */
  readonly demand: ArrayLike<number> & Iterable<number>;
  /** The time for one message. */
  readonly messageMs: number;
}

/**
 * The longest wait of a message [ms]. Owners pause as long as a check would try.
 *
 * @param first the consumers at the beginning; 0 if the queue has been idle
 */
export function longestScaledWaitMs(
  spec: QueueSpec,
  { startsMs, stepMs, demand, messageMs }: FluidMessages,
  { rule, partitions, capacityWith }: ScaledConsumers,
  first: number,
): number {
  const pauseMs = hasOwners(spec) ? (spec.rebalance ?? USUAL_REBALANCE_MS) : 0;
  const sim = new Simulation();
  let running = first;
  let resumesMs = 0;
  // The work that has arrived by the end of each step, and that is done [ms].
  const arrivedMs = cumsum(demand, (amount) => amount * stepMs);
  let [backlogMs, doneMs, longestMs] = [0, 0, 0];
  const run = (consumers: number) => {
    if (consumers !== running) resumesMs = sim.now + pauseMs;
    running = consumers;
  };
  scaleConsumers({
    sim,
    fleet: new ConsumerFleet({ sim, firstSize: first, startMs: spec.start?.takes ?? 0, run }),
    rule,
    partitions,
    trafficFromMs: startsMs[0] ?? 0,
    beginsIdle: false,
    // Each busy consumer has a message, too.
    backlog: () => backlogMs / messageMs + Math.min(running, demand[bisectRight(startsMs, sim.now) - 1] ?? 0),
  });
  for (const [step, atMs] of startsMs.entries()) {
    sim.runUntil(atMs);
    const workingMs = stepMs - Math.min(stepMs, Math.max(0, resumesMs - atMs));
    const capacityMs = Math.max(0, capacityWith(running, atMs)) * workingMs;
    doneMs = Math.min(arrivedMs[step] ?? 0, doneMs + capacityMs);
    backlogMs = (arrivedMs[step] ?? 0) - doneMs;
    longestMs = Math.max(longestMs, Math.max(0, step - bisectRight(arrivedMs, doneMs)) * stepMs);
  }
  return longestMs;
}
