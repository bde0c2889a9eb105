import type { Simulation } from "../../kernel/simulation.ts";
import { NEVER } from "../base/never.ts";
import type { MessageId } from "../base/numbers.ts";
import { scattered } from "../services/scattered.ts";
import type { Brokers } from "./brokers.ts";
import { type MessageRing, NO_MESSAGE } from "./message-ring.ts";
import type { MessageQueueOptions } from "./queue-options.ts";
import { UserLocks } from "./user-locks.ts";

/** Time constant of the message rate: messages from a second ago count for a third [ms]. */
const RATE_OVER_MS = 1000;
/** Fraction of the golden ratio: its multiples are spread evenly over [0, 1). */
const GOLDEN = 0.6180339887498949;

/** Stands for all users of the largest customer. */
const LARGEST_CUSTOMER = -1;

/** A number from 0 to below 1. Users below `largest` belong to the largest customer. */
const placeOf = (user: number): number => scattered(user) / 2 ** 32;

/** The partition of all messages of a user. */
export function partitionOfUser(
  {
    partitions,
    ordered,
    readBy,
    largest = 0,
  }: Pick<MessageQueueOptions, "partitions" | "ordered" | "readBy" | "largest">,
  user: number,
): number {
  if (ordered === true && readBy !== "owner" && largest === 0) return user % partitions;
  const place = placeOf(user);
  return place < largest ? 0 : Math.floor(((place - largest) / (1 - largest)) * partitions);
}

/**
 * When each partition of a queue has a batch to take, and whose turn it is.
 *
 * In the gala's queues at scale 1/k, a message stands for k real messages that arrive one by one, at different places of their batches. It
 * waits until its batch is full or `batchWait` is over, and is processed after the previous messages of that batch.
 * These times follow from the rate of real messages.
 */
export class Partitions {
  readonly count: number;
  /** Whether a batch has messages from all partitions of its reader. In the gala's queues, it comes from one partition. */
  readonly sharesBatches: boolean;
  /** Only for an ordered queue that the scenario defines without partitions. */
  readonly userLocks: UserLocks | undefined;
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
  private readonly keyedEvery: number;
  private chosen = 0;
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
    this.count = partitions;
    this.sharesBatches = partitions > 1 && options.batchSize > 1 && options.isScenarioDefined === true;
    this.batchMax = Math.ceil(options.batchSize / options.k);
    const { mean } = options.serviceMs;
    this.serviceMs = mean < Number.POSITIVE_INFINITY ? mean : options.serviceMs.quantile(0.5);
    this.options = options;
    this.simulation = simulation;
    this.ring = ring;
    this.brokers = brokers;
    const { ordered = false, confirms = false, readBy, largest = 0, userOf } = options;
    if (ordered && userOf !== undefined) {
      const customerOf = (message: number) =>
        placeOf(userOf(message)) < largest ? LARGEST_CUSTOMER : userOf(message);
      this.userLocks = new UserLocks(options, ring, customerOf, () => this.pollUnblocked());
    }
    this.isKeyed = ordered || confirms || readBy === "owner" || largest > 0;
    this.keyedEvery = options.keyedEvery ?? 1;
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

  /** Sets the number of consumers. The idle consumers of a partition poll it in turn, each every pollIdle. */
  setConsumers(consumers: number): void {
    const { pollIdle, readBy } = this.options;
    const readers = readBy === "owner" ? consumers : 1;
    const pollsForAll = this.sharesBatches ? readers : this.count;
    this.pollGapMs = (pollIdle * pollsForAll) / consumers;
  }

  /** Number of waiting messages of a partition, without those of locked users. */
  readable(partition: number): number {
    return this.userLocks === undefined ? this.ring.waiting[partition] : this.userLocks.readable;
  }

  /** The message that a batch takes from a partition after `previous`, or NO_MESSAGE. */
  next(partition: number, previous: MessageId = NO_MESSAGE): MessageId {
    return this.userLocks === undefined ? this.ring.head(partition) : this.userLocks.next(previous);
  }

  /** Whether a partition has no readable message but this one. */
  hasOnly(partition: number, id: MessageId): boolean {
    return this.readable(partition) === 1 && this.next(partition) === id;
  }

  /** The partition of the same reader whose turn comes next. */
  after(partition: number, readers: number): number {
    return partition + readers < this.count ? partition + readers : partition % readers;
  }

  /** Chooses the partition for a message of a user. */
  choose(user: number): number {
    const isByUser = this.isKeyed && this.chosen++ % this.keyedEvery === 0;
    return isByUser ? partitionOfUser(this.options, user) : this.turn++ % this.count;
  }

  /** Updates the rate for a message that arrives now. */
  countArrival(): void {
    if (this.options.k === 1) return;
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

  /** Lets a partition's next batch wait from the publication of its first message on. */
  renewDue(partition: number): void {
    const first = this.next(partition);
    if (first !== NO_MESSAGE) this.dueMs[partition] = this.ring.publishedMs(first) + this.options.batchWait;
  }

  /** The messages of a user have become readable, and may be due before the scheduled poll. */
  private pollUnblocked(): void {
    this.renewDue(0);
    this.pollMs[0] = NEVER;
    this.pollLater(0);
  }

  /** Gives one consumer exclusive access to a partition until untilMs. */
  hold(partition: number, untilMs: number): void {
    this.heldMs[partition] = untilMs;
  }

  /** Number of messages that a consumer may take from a partition now. */
  available(partition: number, nowMs: number): number {
    return this.heldMs[partition] > nowMs || this.isCut(partition) ? 0 : this.readable(partition);
  }

  /** @param isBatchFull whether the partitions of its reader fill a batch together */
  isReady(partition: number, nowMs: number, isBatchFull = false): boolean {
    const available = this.available(partition, nowMs);
    return available > 0 && (isBatchFull || this.fillsBatch(available) || this.dueMs[partition] <= nowMs);
  }

  /** Whether the partitions of a reader fill a batch together. */
  fillsSharedBatch(reader: number, readers: number): boolean {
    if (!this.sharesBatches || !this.fillsBatch(this.ring.allWaiting)) return false;
    if (readers === 1 && this.options.ordered !== true && this.brokers?.areAllUp !== false) return true;
    let available = 0;
    for (let partition = reader; partition < this.count && !this.fillsBatch(available); partition += readers)
      available += this.available(partition, this.simulation.now);
    return this.fillsBatch(available);
  }

  /** Number of partitions in a row, from this one up to the last, that have no waiting message. */
  emptyFrom(partition: number): number {
    return this.ring.nextFilled(partition) - partition;
  }

  /** The earliest time at which a partition's waiting messages can be ready without further ones [ms]. */
  readyMs(partition: number): number {
    return this.fillsBatch(this.readable(partition)) ? 0 : this.dueMs[partition];
  }

  private fillsBatch(waiting: number): boolean {
    const { k, batchSize } = this.options;
    // Some of the k real messages that the newest simulated message stands for are still to come.
    return k === 1 ? waiting >= batchSize : (waiting - 1) * k >= batchSize;
  }

  /** Schedules a poll of a partition for when it may have a batch. Only a full batch brings a scheduled poll forward. */
  pollLater(partition: number): void {
    const isFull = this.fillsBatch(this.readable(partition));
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
