/** Queues that hold messages when the run ends, and have no working broker or consumer, and no repair to come. */

import { greatest, sum } from "d3-array";
import { queueBrokers } from "../../model/assembly/queue-brokers.ts";
import { NEVER } from "../../model/base/never.ts";
import { NOWHERE } from "../../model/network/paths.ts";
import type { Steps } from "../../model/network/step-function.ts";
import { UP } from "../../model/queues/broker-cluster.ts";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { measuresOf } from "../../scenario/budgets/measures-of.ts";
import { activeActions, activeFaults } from "../../scenario/names.ts";
import { settingOfQueue } from "../../scenario/parts/actions.ts";
import { type QueueSpec, queuesByName } from "../../scenario/parts/queues.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { withLossAge } from "./lost-messages.ts";
import { type BudgetMeasurements, slicesOf } from "./observed.ts";

/** The books of the sets in which a queue has stopped permanently. Messages that a working consumer has taken may still be finished. */
export function stoppedBooks(queue: string, world: WorldSnapshot) {
  return world.idcs
    .flatMap(({ cells }) => cells)
    .flatMap(({ parts: { name: set }, books }) =>
      books.flatMap((book) => {
        const { untaken, hasUnsampled, stuckForMs } = book.queue;
        const isHolding = book.name === queue && (untaken > 0 || hasUnsampled || stuckForMs === NEVER);
        const isStopped =
          isHolding && (hasLostBrokersOrSites(queue, set, world) || hasLostConsumers(queue, set, world));
        return isStopped ? { ...book, set } : [];
      }),
    );
}

/** Simulated messages of a book whose records are not written, overdue or not. */
export const unwrittenIn = ({ claims, credits }: { claims: number; credits: number }): number =>
  claims - credits;

/** Whether no broker serves the queue ever again, or none of the data centres of its consumers returns. */
function hasLostBrokersOrSites(queue: string, set: string, { params, nowMs }: WorldSnapshot): boolean {
  const index = params.plan.sets.findIndex(({ name }) => name === set);
  const home = params.scenario.regions.length + (params.plan.sets[index]?.idc ?? 0);
  const isNever = (steps: Steps, isWorking: (value: number) => boolean) =>
    steps.values.every((value, i) => !isWorking(value) || (steps.fromMs[i + 1] ?? NEVER) <= nowMs);
  const outages = queueBrokers(params, queue, index)?.outages;
  return (
    outages?.every((outage) => isNever(outage, (state) => state === UP)) === true ||
    params.queuePlaces(queue, home).sites.every((site) => isNever(site, (place) => place !== NOWHERE))
  );
}

/** Whether faults without an end have stopped as many consumers as the queue ever has. */
function hasLostConsumers(
  queue: string,
  set: string,
  { params: { scenario }, nowMs }: WorldSnapshot,
): boolean {
  const { consumers, spareConsumers = 0 } = queuesByName(scenario.queues).get(queue) as QueueSpec;
  const resized = activeActions(scenario).flatMap((action) =>
    action.set === settingOfQueue(queue) ? Number(action.to) : [],
  );
  const stopped = sum(activeFaults(scenario), (fault) => {
    if (!hasTrait(fault, "stops consumers") || fault.queue !== queue || fault.slower !== undefined) return 0;
    const isPermanent = fault.at <= nowMs && fault.for === undefined;
    return isPermanent && (fault.sets === "all" || fault.sets.includes(set)) ? (fault.consumers ?? NEVER) : 0;
  });
  return stopped >= Math.max(consumers + spareConsumers, ...resized);
}

/**
 * The ages of a queue, with the messages that it will never deliver as too old, in each slice since the oldest was published. A set whose
 * measured age is beyond the limit keeps that age. A period that ends before the traffic does is not affected, nor are messages that expire in time
 * if another budget limits their loss.
 */
export function withStoppedAge(
  ages: BudgetMeasurements,
  budget: Extract<Budget, { figure: "queueAge" }>,
  world: WorldSnapshot,
): BudgetMeasurements {
  const { queue, max = NEVER, when, slices, sets } = budget;
  const { params, nowMs } = world;
  const { ttl = NEVER } = queuesByName(params.scenario.queues).get(queue) ?? {};
  const reachesEnd = when === undefined || ages.span.toMs >= params.toMs;
  const { losses } = measuresOf(budget, params.scenario);
  if (losses === undefined || !reachesEnd) return ages;
  if (ttl < NEVER && ttl <= max && !losses.kinds.includes("lost")) return ages;
  const stopped = stoppedBooks(queue, world).filter(({ set }) => sets?.includes(set) ?? true);
  const value = Math.max(losses.asMs, params.endMs - params.fromMs);
  const spans = slicesOf(ages.span, slices?.each);
  const parts = ages.parts.map((measured) => {
    const { part } = measured;
    const own = stopped.filter(({ set }) => part === "" || part === set);
    const oldest = greatest(own, (book) => book.queue.oldestAgeMs);
    const beyond = measured.slices.filter((seen) => seen.kind === "level" && (seen.value ?? 0) > max);
    if (oldest === undefined || beyond.length > (slices?.bad ?? 0)) return measured;
    const atMs = nowMs - oldest.queue.oldestAgeMs;
    const age = {
      kind: "level" as const,
      value,
      samples: 1,
      part: params.scenario.sets.count === 1 ? "" : oldest.set,
    };
    return {
      part,
      slices: measured.slices.map((seen, i) => {
        const { fromMs, toMs } = spans[i] ?? ages.span;
        return toMs > atMs ? withLossAge(seen, { ...age, atMs: Math.max(fromMs, atMs) }) : seen;
      }),
    };
  });
  const stoppedParts = parts.flatMap((seen, i) => (seen === ages.parts[i] ? [] : [seen.part]));
  return stoppedParts.length === 0
    ? ages
    : { ...ages, parts, stoppedParts, notes: { ...ages.notes, stoppedCountAsMs: value } };
}
