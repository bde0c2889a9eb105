/**
 * A *light* component has so little load that its requests hardly wait for each other. It then keeps its real size at a coarse scale, and
 * sets none of the limits that a k-th of it would. `model/measure/light-watch.ts` notices if it becomes busy after all.
 */

import { estimateLoad } from "../flow/flow.ts";
import { requestsInBusiestSecond } from "../flow/rates.ts";
import { queuesByName } from "../parts/queues.ts";
import { curvesOf } from "../parts/traffic.ts";
import type { Scenario } from "../scenario.ts";
import { lightScaleOf, loadWithShortWaits, NEVER_LIGHT, type ResourceLoad } from "./light-load.ts";
import { lightScaleOfService } from "./light-services.ts";
import { type PooledQueue, pooledQueue } from "./pooled-queue.ts";
import { type ScaledComponent, shortestGoalMs } from "./pools.ts";
import { lockLoadOf } from "./set-data.ts";

/** Simulated requests of the whole system at its peak [1/s]. Without the limits of light components, a run could have none. */
const REQUESTS_MIN = 10;

/** The coarsest scale at which a component may keep its real size. */
export function lightScale(scenario: Scenario, component: ScaledComponent): number {
  if (hasBatches(scenario)) return NEVER_LIGHT;
  return Math.min(requestsInBusiestSecond(scenario) / REQUESTS_MIN, lightScaleByKind(scenario, component));
}

/** The requests of a batch wait for each other at any load, and a scaled run has only a k-th of each batch. */
const hasBatches = ({ traffic }: Scenario): boolean =>
  curvesOf(traffic).some(([, { batch = 1 }]) => batch > 1);

function lightScaleByKind(scenario: Scenario, { kind, name }: ScaledComponent): number {
  switch (kind) {
    case "service":
      return lightScaleOfService(scenario, name);
    case "partitions":
      return lightScaleOfPartitions(scenario, name);
    case "item":
      return lightScaleOf(hotRowLoad(scenario, name));
  }
}

/** Metrics that depend on how fast a backlog drains. An owner has so few simulated messages that its backlog drains too soon. */
const OF_DRAINING = ["lateRecords", "bookLag", "allRight", "count"];

/** A scaled run gives each owner its own capacity, but hides the short backlogs of a single one. */
function lightScaleOfPartitions(scenario: Scenario, name: string): number {
  const queue = queueOf(scenario, name);
  const { spec, faults, consumersAfterActions } = queue;
  const isPlain = spec.calls === undefined && spec.poison === 0 && consumersAfterActions.length === 0;
  // Only a lost broker leaves every partition with its owner.
  const keepsOwners = faults.every(({ kind }) => kind === "loseBroker");
  const judgesDraining =
    faults.length > 0 && scenario.budgets.some(({ figure }) => OF_DRAINING.includes(figure));
  return isPlain && keepsOwners && !judgesDraining ? lightScaleOf(ownerLoad(scenario, name)) : NEVER_LIGHT;
}

function queueOf(scenario: Scenario, name: string): PooledQueue {
  const spec = queuesByName(scenario.queues).get(name);
  if (spec === undefined) throw new Error(`there is no queue ${name}`);
  return pooledQueue(scenario, estimateLoad(scenario), name, spec);
}

/** The load of the consumer with the most partitions, with the rate of its whole queue. */
export function ownerLoad(
  scenario: Scenario,
  name: string,
): ResourceLoad & { readonly msPerMessage: number } {
  const { spec, ratePerMs, skew, usualMessageMs, allowedLagMs } = queueOf(scenario, name);
  const msPerMessage = (usualMessageMs * Math.ceil(spec.partitions / spec.consumers)) / spec.partitions;
  const ages = scenario.budgets.flatMap((budget) =>
    budget.figure === "queueAge" && budget.queue === name ? (budget.max ?? []) : [],
  );
  // A budget on the age judges the longest wait, which is several times the p99.
  const deadlineMs = Math.min(allowedLagMs, ...ages) / 3;
  return {
    rateRps: 1000 * skew * ratePerMs,
    load: skew * ratePerMs * msPerMessage,
    loadMax: loadWithShortWaits(1, () => usualMessageMs, deadlineMs),
    msPerMessage,
  };
}

/** The load of each hot row of an item, with the rate of all hot rows in a set. */
export function hotRowLoad(scenario: Scenario, name: string): ResourceLoad {
  const { count = 1, share = 1 } = scenario.items?.[name]?.hot ?? {};
  const { locksRps, heldMs } = lockLoadOf(scenario, estimateLoad(scenario), name);
  const rowRps = (locksRps * share) / count;
  const heldAtLoad = (load: number) => Math.max(heldMs, (1000 * load) / rowRps);
  return {
    rateRps: rowRps * Math.max(1, Math.floor(count / scenario.sets.count)),
    load: (rowRps * heldMs) / 1000,
    loadMax: loadWithShortWaits(1, heldAtLoad, shortestGoalMs(scenario.budgets)),
  };
}
