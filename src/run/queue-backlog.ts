import { greatest, max, mean, range, sum } from "d3-array";
import { maxSeedDifference } from "../result/derived/significance.ts";

/** One queue of one set. All members count messages by window. */
export interface QueueCounts {
  readonly published: readonly number[];
  readonly processed: readonly number[];
  /** Waiting messages at the end of each window. */
  readonly depth: readonly number[];
  /** Of the consumers, from 0 to 1. */
  readonly utilisation: readonly number[];
  /** The requests that publish to the queue, in all sets. */
  readonly requests: readonly number[];
}

/** Who made the messages wait at the end of a window. */
export interface BacklogShares<Fault> {
  /** The messages that would wait without any fault, too. */
  readonly own: number;
  readonly added: ReadonlyMap<Fault, number>;
  /** The lag without any fault [windows]. It includes the messages that a broken set did not get. */
  readonly ownLag: number;
}

/** Fewer simulated messages are no backlog. */
export const BACKLOG_MIN = 5;
/** Consumers are taken to be busy throughout a window if this share of its work waits at its start and at its end. */
const WAITING_MIN = 0.1;
/** The error of the estimated rates, apart from chance. */
const RATE_ERROR = 0.05;

/**
 * Divides a queue's backlog between its traffic and the faults. Without faults, the backlog would grow by the usual messages for each
 * request, less the consumers' capacity. The rest was added by a fault, which stopped or slowed the consumers, or brought more messages.
 *
 * @param faultIn the fault that can affect the queue most directly in a window, and whether it moves work between sets
 */
export function backlogShares<Fault extends { readonly movesWork: boolean }>(
  queue: QueueCounts,
  faultIn: (window: number) => Fault | undefined,
  k: number,
): BacklogShares<Fault>[] {
  const healthy = range(queue.depth.length).filter((w) => faultIn(w) === undefined);
  const capacity = capacityOf(queue, healthy, k);
  const first = healthy.filter((w, i) => w === i);
  const sample = totalIn(queue.published, first);
  const perRequest = sample / totalIn(queue.requests, first);
  const errorOf = (count: number) => maxSeedDifference(count, k) / 2 + RATE_ERROR * count;
  const knownLoad = mean(first, (w) => queue.requests[w]) ?? 0;
  const uncertainty = errorOf(sample) / sample;
  // The messages that a fault has held back. They may come in a burst after it.
  let heldBack = 0;
  let last: BacklogShares<Fault> = { own: 0, added: new Map(), ownLag: 0 };
  return queue.depth.map((depth, w) => {
    const active = faultIn(w);
    const published = queue.published[w] ?? 0;
    const usual = perRequest * (queue.requests[w] ?? 0);
    // During a spike, a surplus may be an error of the estimate.
    const isSpike = (queue.requests[w] ?? 0) > knownLoad + errorOf(2 * knownLoad);
    const isMore = published > (isSpike ? usual * (1 + uncertainty) + errorOf(usual) : usual);
    const brought =
      active && isMore ? Math.min(published - usual, active.movesWork ? Infinity : heldBack) : 0;
    heldBack = active ? Math.max(0, heldBack + usual - published) : 0;

    const expected = Math.max(0, last.own + published - brought - capacity);
    const fault = active ?? greatest(last.added, ([, count]) => count)?.[0];
    const hasAdded = fault !== undefined && depth - expected > Math.min(expected, errorOf(capacity));
    const own = hasAdded ? expected : depth;
    const withUsual = active?.movesWork ? last.ownLag + (usual * (1 - uncertainty)) / capacity - 1 : 0;
    last = {
      own,
      added: hasAdded ? resized(last.added, depth - own, fault) : new Map(),
      ownLag: Math.max(own / capacity, withUsual || 0),
    };
    return last;
  });
}

const totalIn = (values: readonly number[], windows: readonly number[]): number =>
  sum(windows, (w) => values[w]);

/** The messages that healthy consumers can process in a window; infinite if the run does not show it. */
function capacityOf({ processed, depth, utilisation }: QueueCounts, healthy: number[], k: number): number {
  const hasBacklog = (w: number) =>
    (depth[w] ?? 0) >= Math.max(BACKLOG_MIN * k, WAITING_MIN * (processed[w] ?? 0));
  const busy = healthy.filter((w) => hasBacklog(w - 1) && hasBacklog(w));
  const estimate =
    mean(busy, (w) => processed[w]) ?? totalIn(processed, healthy) / totalIn(utilisation, healthy);
  // Consumers may stay slow after a fault, for example behind a service that it has overloaded.
  const proven = max(healthy, (w) => (hasBacklog(w) ? 0 : processed[w])) ?? 0;
  return Math.max(estimate, proven) || Number.POSITIVE_INFINITY;
}

/** Growth goes to one fault. A shrinking backlog shrinks for all. */
function resized<Fault>(added: ReadonlyMap<Fault, number>, total: number, fault: Fault): Map<Fault, number> {
  const before = sum(added.values());
  return total > before
    ? new Map(added).set(fault, (added.get(fault) ?? 0) + total - before)
    : new Map([...added].map(([one, count]) => [one, (count * total) / before]));
}
