import type { Simulation } from "../../kernel/simulation.ts";
import { NEVER } from "../base/never.ts";
import type { MessageId } from "../base/numbers.ts";
import { scattered } from "../services/scattered.ts";
import type { Brokers } from "./brokers.ts";
import type { MessageRing } from "./message-ring.ts";
import type { MessageQueueOptions } from "./queue-options.ts";

/** Time constant of the message rate: messages from a second ago count for a third [ms]. */
const RATE_OVER_MS = 1000;
/** Fraction of the golden ratio: its multiples are spread evenly over [0, 1). */
const GOLDEN = 0.6180339887498949;

/** The partition of all messages of a user. */
export function partitionOfUser(
  {
    partitions,
    ordered,
    readBy,
    largest = 0,
  }: Pick<MessageQueueOptions, "partitions" | "ordered" | "readBy" | "largest">,
  user: number,
  count = partitions,
): number {
  if (ordered === true && readBy !== "owner" && largest === 0) return user % count;
  const place = scattered(user) / 2 ** 32;
  return place < largest ? 0 : Math.floor(((place - largest) / (1 - largest)) * count);
}

/**
 * When each partition of a queue has a batch to take, and whose turn it is.
 *
 * At scale 1/k a message stands for k real messages that arrive one by one, at different places of their batches. It
 * waits until its batch is full or `batchWait` is over, and is processed after the previous messages of that batch.
 * These times follow from the rate of real messages.
 */
export class Partitions {
  /** Number of partitions in use. Only that of `lists` can grow. */
  count: number;
  /** Simulated messages that a consumer takes at a time. */
  readonly batchMax: number;

  /** How long a consumer takes for a message [ms]. */
  private readonly serviceMs: number;
  private readonly options: MessageQueueOptions;
  private readonly simulation: Simulation;
  private readonly ring: MessageRing;
  private readonly brokers: Brokers | undefined;
  /** Whether the user decides the partition of a message. Otherwise messages go to the partitions in turn. */
  private readonly isKeyed: boolean;
  private turn = 0;
  private pollGapMs = -0;
  /** By partition: when a consumer may next poll it, and until when a consumer has exclusive access [ms]. */
  private readonly dueMs: Float64Array;
  private readonly heldMs: Float64Array;
  /** By partition: when its next poll is scheduled [ms]; Infinity if none is. */
  private readonly pollMs: Float64Array;
  private readonly pollHandler: number;
  /** Recent rate of simulated messages [1/ms], and when it was updated [ms]. */
  private ratePerMs = 0;
  private rateUpdatedMs = 0;

  /** @param poll called when a partition may have a batch */
  constructor(
    options: MessageQueueOptions,
    ring: MessageRing,
    brokers: Brokers | undefined,
    poll: (partition: number) => void,
  ) {
    const { partitions, consumers, simulation, name } = options;
    this.count = options.lists?.countFor(consumers) ?? partitions;
    this.batchMax = Math.ceil(options.batchSize / options.k);
    const { mean } = options.serviceMs;
    this.serviceMs = mean < Number.POSITIVE_INFINITY ? mean : options.serviceMs.quantile(0.5);
    this.options = options;
    this.simulation = simulation;
    this.ring = ring;
    this.brokers = brokers;
    const { ordered = false, confirms = false, readBy, largest = 0 } = options;
    this.isKeyed = ordered || confirms || readBy === "owner" || largest > 0;
    this.setConsumers(consumers);
    this.dueMs = new Float64Array(partitions);
    this.heldMs = new Float64Array(partitions);
    this.pollMs = new Float64Array(partitions).fill(NEVER);
    this.pollHandler = simulation.register((partition) => {
      if (this.pollMs[partition] !== simulation.now) return;
      this.pollMs[partition] = NEVER;
      poll(partition);
    }, `${name} flush`);
  }

  /**
   * Sets the number of consumers. The idle consumers of a partition, consumers / partitions of them, poll in turn,
   * each every pollIdle.
   */
  setConsumers(consumers: number): void {
    const { lists, pollIdle } = this.options;
    const before = this.count;
    this.count = Math.max(before, lists?.countFor(consumers) ?? 0);
    this.pollGapMs = (pollIdle * this.count) / consumers;
    if (lists !== undefined && this.count > before) this.spread(lists.userOf);
  }

  /** Moves waiting messages to their users' new lists. A message that has failed stays in the list that waits for its retry. */
  private spread(userOf: (message: number) => number): void {
    const { ring } = this;
    const waiting: MessageId[] = [];
    for (let list = 0; list < this.count; list++)
      while (ring.waiting[list] > 0) waiting.push(ring.dequeue(list));
    for (const id of waiting.sort((a, b) => a - b)) {
      if (ring.tries(id) === 0) ring.move(id, this.choose(userOf(ring.message(id))));
      if (ring.enqueue(id)) this.taken(ring.partition(id), ring.publishedMs(id));
    }
  }

  /** Chooses the partition for a message of a user. */
  choose(user: number): number {
    return this.isKeyed ? partitionOfUser(this.options, user, this.count) : this.turn++ % this.count;
  }

  /** Updates the rate for a message that arrives now. */
  countArrival(): void {
    const { now } = this.simulation;
    this.ratePerMs = this.ratePerMs * Math.exp((this.rateUpdatedMs - now) / RATE_OVER_MS) + 1 / RATE_OVER_MS;
    this.rateUpdatedMs = now;
  }

  /** A partition received its first message at sinceMs. A consumer notices it after a while. */
  filled(partition: number, sinceMs: number, message: number): void {
    const { batchWait, stream } = this.options;
    const pollMs = this.pollGapMs > 0 ? stream.uniform() * this.pollGapMs : 0;
    const waitMs = batchWait + pollMs;
    this.dueMs[partition] = sinceMs + (this.options.k === 1 ? waitMs : this.waitInBatchMs(message, waitMs));
  }

  /** How long a consumer works on the previous real messages of the same batch [ms]; 0 at scale 1/1. */
  beforeMs(message: number): number {
    return this.positionInBatch(message) * this.serviceMs;
  }

  /** Number of real messages before this one in its batch; 0 at scale 1/1. */
  positionInBatch(message: number): number {
    return this.options.k === 1 ? 0 : Math.floor(((message * GOLDEN) % 1) * this.usualBatch);
  }

  /** Number of real messages that arrive while a batch may wait for them. */
  private get usualBatch(): number {
    const { batchWait, batchSize } = this.options;
    return Math.min(batchSize, 1 + this.realPerMs * batchWait);
  }

  /** Simulated messages that a consumer takes from a partition, as a share of the real batch that they belong to; 1 at scale 1/1. */
  shareOfBatch(partition: number, taken: number): number {
    const { k, batchSize } = this.options;
    if (k === 1) return 1;
    const waiting = (this.ring.waiting[partition] - 1) * k;
    return taken / Math.min(batchSize, Math.max(this.usualBatch, waiting));
  }

  /**
   * How long a message waits for its batch, which is taken when it is full, or waitMs after its first message [ms].
   */
  private waitInBatchMs(message: number, waitMs: number): number {
    const fullMs = (this.options.batchSize - 1) / this.realPerMs;
    return Math.max(0, Math.min(waitMs, fullMs) - this.positionInBatch(message) / this.realPerMs);
  }

  /** Real messages that arrive at a partition [1/ms]. */
  private get realPerMs(): number {
    return (this.ratePerMs * this.options.k) / this.count;
  }

  /** A batch was taken from a partition. The next message there was published at publishedMs. */
  taken(partition: number, publishedMs: number): void {
    this.dueMs[partition] = publishedMs + this.options.batchWait;
  }

  /** Gives one consumer exclusive access to a partition until untilMs. */
  hold(partition: number, untilMs: number): void {
    this.heldMs[partition] = untilMs;
  }

  isReady(partition: number, nowMs: number): boolean {
    const waiting = this.ring.waiting[partition];
    if (waiting === 0 || this.heldMs[partition] > nowMs || this.isCut(partition)) return false;
    return this.fillsBatch(waiting) || this.dueMs[partition] <= nowMs;
  }

  private fillsBatch(waiting: number): boolean {
    const { k, batchSize } = this.options;
    // Some of the k real messages that the newest simulated message stands for are still to come.
    return k === 1 ? waiting >= batchSize : (waiting - 1) * k >= batchSize;
  }

  /** Schedules a poll of a partition for when it may have a batch. Only a full batch brings a scheduled poll forward. */
  pollLater(partition: number): void {
    const isFull = this.fillsBatch(this.ring.waiting[partition]);
    if ((this.pollMs[partition] < NEVER && !isFull) || this.isCut(partition)) return;
    const atMs = Math.max(this.simulation.now, this.heldMs[partition], isFull ? 0 : this.dueMs[partition]);
    if (atMs >= this.pollMs[partition]) return;
    this.pollMs[partition] = atMs;
    this.simulation.post(atMs, this.pollHandler, partition);
  }

  private isCut(partition: number): boolean {
    return this.brokers !== undefined && !this.brokers.isUp(partition);
  }
}
