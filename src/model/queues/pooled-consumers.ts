import { sum } from "d3-array";
import type { MessageId } from "../base/numbers.ts";
import { ENDING_OK } from "../services/link.ts";
import { ConsumerPool } from "./consumer-pool.ts";
import type { Consumers, ConsumerTrouble, QueueParts } from "./consumers.ts";
import { NEVER_MS } from "./message-attempts.ts";
import { NO_MESSAGE } from "./message-ring.ts";
import { keepsMessagesUntilAck } from "./queue-options.ts";

/**
 * Consumers as a capacity, at any scale. A batch occupies one consumer for the sum of its messages' service times. It needs about one
 * event: its effects are computed when it is taken, with the times at which they happen.
 *
 * No consumer has messages of its own. So a fault of some consumers only takes their share of the capacity from all.
 */
export class PooledConsumers implements Consumers {
  readers = 0;
  readonly blocksPartition = false;
  private readonly parts: QueueParts;
  private readonly hasOwners: boolean;
  /** Whether messages stay in the queue until they are acknowledged, which costs an event for each. */
  private readonly keepsMessagesUntilAck: boolean;
  /** All consumers together or, if partitions have owners, each consumer that the queue ever had. */
  private readonly pools: ConsumerPool[] = [];
  private readonly troubles = new Set<ConsumerTrouble>();
  private consumers = 0;
  /** Factor by which faults lengthen all work; Infinity if no consumer works. */
  private slower = 1;
  /** Corrects the mean busy time for work that another number of consumers has done [ms]. */
  private offsetMs = -0;
  private readonly ackHandler: number;

  constructor(parts: QueueParts) {
    const { simulation, name, readBy, consumers } = parts.options;
    this.parts = parts;
    this.hasOwners = readBy === "owner";
    this.keepsMessagesUntilAck = keepsMessagesUntilAck(parts.options);
    this.ackHandler = simulation.register((id) => {
      parts.attempts.acknowledgeNow(id);
      parts.releaseFinished();
    }, `${name} acknowledgement`);
    this.resize(consumers, 0);
  }

  resize(all: number, nowMs: number): void {
    const { pools } = this;
    const { options } = this.parts;
    const busyBeforeMs = this.readers === 0 ? 0 : this.busyMs(nowMs);
    this.consumers = Math.min(all, options.consumersMax ?? all);
    this.readers = this.hasOwners ? this.consumers : 1;
    while (pools.length < this.readers)
      pools.push(new ConsumerPool(this.hasOwners ? { ...options, consumers: 1 } : options));
    if (!this.hasOwners) pools[0].resize(this.consumers, nowMs);
    this.offsetMs += busyBeforeMs - this.busyMs(nowMs);
    this.slowDown();
  }

  /** The work on messages that were taken is computed already. */
  shutDown(): void {}

  impair(trouble: ConsumerTrouble): void {
    this.troubles.add(trouble);
    this.slowDown();
  }

  mend(trouble: ConsumerTrouble): void {
    this.troubles.delete(trouble);
    this.slowDown();
    this.parts.offerAll();
  }

  private slowDown(): void {
    this.slower = 1;
    for (const { consumers, slower = Number.POSITIVE_INFINITY } of this.troubles) {
      const hitShare = consumers === undefined ? 1 : Math.min(1, consumers / this.consumers);
      this.slower /= 1 - hitShare + hitShare / slower;
    }
  }

  busyMs(nowMs: number): number {
    return this.offsetMs + sum(this.pools, (pool) => pool.busyMs(nowMs)) / this.readers;
  }

  workedMs(nowMs: number): number {
    return sum(this.pools, (pool) => pool.workedMs(nowMs));
  }

  get heldPeak(): number {
    return sum(this.pools, ({ heldPeak }) => heldPeak);
  }

  stuckForMs(): number {
    return 0;
  }

  freeMs(reader: number, nowMs: number): number {
    return this.slower === Number.POSITIVE_INFINITY ? this.slower : this.pools[reader].freeMs(nowMs);
  }

  take(reader: number, partition: number, nowMs: number): void {
    const { options, ring, partitions, ages, counts } = this.parts;
    const { batchMs, partner } = options;
    const pool = this.pools[reader];
    const batchMax = Math.min(partitions.batchMax, ring.waiting[partition], pool.room(nowMs));
    const ordered = options.ordered === true;
    const batchShare = batchMs === undefined ? 1 : partitions.shareOfBatch(partition, batchMax);
    let workMs = batchMs === undefined ? 0 : this.slower * +batchMs.sample(options.stream);
    let startMs = pool.startMs(nowMs);
    let taken = 0;
    let heldMs = 0;
    counts.batches++;
    ages.noteOldest(nowMs);
    while (taken < batchMax && heldMs === 0) {
      const id = ring.head(partition);
      // A message published ahead of the clock cannot be served before its publication.
      startMs = Math.max(startMs, ring.publishedMs(id));
      if (options.isScenarioDefined === true && !this.keepsMessagesUntilAck) ages.note(id, startMs);
      const messageMs = batchMs === undefined ? this.slower * this.workMs(nowMs, workMs) : 0;
      workMs += messageMs;
      const isUsual = partner === undefined && batchMs === undefined;
      const beforeMs = partitions.beforeMs(id, isUsual ? undefined : messageMs);
      const retryMs = this.attempt(id, startMs + beforeMs + workMs, nowMs);
      pool.hold(startMs + workMs, nowMs);
      taken++;
      if (ordered && retryMs > 0) heldMs = retryMs;
      else ring.dequeue(partition);
    }
    partner?.release();
    pool.take(nowMs, startMs, batchShare * workMs, taken);
    if (ordered) partitions.hold(partition, Math.max(heldMs, startMs + workMs));
    const head = ring.head(partition);
    if (head !== NO_MESSAGE) partitions.taken(partition, ring.publishedMs(head));
    this.parts.releaseFinished();
  }

  /**
   * How long a consumer takes for the next message [ms], after beforeMs of work on the same batch. If it calls a
   * partner, the partner then holds the outcome.
   */
  private workMs(nowMs: number, beforeMs: number): number {
    const { partner, serviceMs, stream } = this.parts.options;
    if (partner === undefined) return serviceMs.sample(stream);
    const waitedMs = partner.waitedMs;
    partner.call(nowMs, 0);
    // The wait for the partner passes while the consumer works on the previous messages.
    return partner.doneMs - Math.min(beforeMs, partner.waitedMs - waitedMs);
  }

  /** Makes an attempt that ends at atMs. Returns when to repeat it [ms], or 0 if it is the last. */
  private attempt(id: MessageId, atMs: number, nowMs: number): number {
    const { options, ring, attempts, ages, counts } = this.parts;
    const { partner, simulation, visibilityTimeout } = options;
    if (atMs < NEVER_MS) counts.heldMaxMs = Math.max(counts.heldMaxMs, atMs - nowMs);
    // A partner may do its work after the consumer has stopped waiting.
    const effectMs = partner === undefined ? atMs : atMs + (partner.effectMs - partner.doneMs);
    const isAcknowledged =
      attempts.process(ring.message(id), effectMs) && (partner === undefined || partner.ending === ENDING_OK);
    if (visibilityTimeout !== undefined && atMs - nowMs > visibilityTimeout && !attempts.isLast(id)) {
      if (isAcknowledged) simulation.post(atMs, this.ackHandler, id);
      return attempts.fail(id, nowMs, visibilityTimeout);
    }
    if (!isAcknowledged) return attempts.fail(id, atMs, +attempts.pauseMs(id));
    if (this.keepsMessagesUntilAck) {
      ring.hold(id, false);
      simulation.post(atMs, this.ackHandler, id);
      return 0;
    }
    // The message leaves the ring now, but it ages until the partner has answered.
    if (partner !== undefined) ages.note(id, atMs);
    attempts.acknowledge(id, atMs, nowMs);
    return 0;
  }
}
