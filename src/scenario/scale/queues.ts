/** The coarsest scales that the consumers of queues allow. Only at scale 1/1 does each of them hold messages of its own. */
import { inPlaces, type LoadEstimate } from "../flow/flow.ts";
import { activeActions, activeFaults } from "../names.ts";
import { faultTarget } from "../parts/faults.ts";
import { type QueueSpec, queuesByName } from "../parts/queues.ts";
import type { Fault, Scenario } from "../scenario.ts";
import { serviceOf } from "../services/work.ts";
import { BUSY_MIN } from "./pools.ts";

export const ofSingleConsumers = (scenario: Scenario): number[] =>
  activeFaults(scenario).flatMap((fault) => ("consumers" in fault && fault.consumers !== undefined ? 1 : []));

/**
 * At a coarser scale, consumers share their prefetched messages, unless they call a service. That hides the waits behind a long message,
 * and lets new consumers help with a backlog that the old ones hold.
 */
export function ofPrefetch(scenario: Scenario, flow: LoadEstimate): number[] {
  const specs = queuesByName(scenario.queues);
  return [...flow.queues].flatMap(([name, part]) => {
    const spec = specs.get(name) as QueueSpec;
    const { prefetch = 1, calls = "" } = spec;
    const load = inPlaces(part);
    if (prefetch <= 1 || load === 0 || Object.hasOwn(scenario.services ?? {}, serviceOf(calls))) return [];
    const isTouched =
      activeFaults(scenario).some((fault) => touches(fault, name, spec)) ||
      activeActions(scenario).some(({ set }) =>
        [`queues.${name}.`, `partners.${calls}.`].some((key) => set.startsWith(key)),
      );
    return load >= BUSY_MIN || isTouched ? 1 : [];
  });
}

/** Whether a fault may leave a backlog in a queue. Any place may have its consumers, or publishers that keep their messages. */
function touches(fault: Fault, queue: string, { calls, isShared }: QueueSpec): boolean {
  const { to, names } = faultTarget(fault);
  if (to === "queue") return names.includes(queue);
  if (to === "partner") return calls !== undefined && names.includes(calls);
  return to === "campus" || to === "region" || (to === "line" && isShared === true);
}
