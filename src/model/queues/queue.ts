import { InvariantError } from "../../kernel/invariant.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { Partner } from "../services/partner.ts";
import { loseBroker } from "./broker-loss.ts";
import { Brokers } from "./brokers.ts";
import type { Consumers, QueueParts } from "./consumers.ts";
import { DeadLetters } from "./dead-letters.ts";
import { Dispatcher } from "./dispatcher.ts";
import { MessageAges } from "./message-ages.ts";
import { MessageAttempts } from "./message-attempts.ts";
import { MessageRing, NO_MESSAGE } from "./message-ring.ts";
import { Partitions } from "./partitions.ts";
import { PooledConsumers } from "./pooled-consumers.ts";
import { QueueCounts } from "./queue-counts.ts";
import { keepsHeld, type MessageQueueOptions } from "./queue-options.ts";
import { SingleConsumers } from "./single-consumers.ts";
import { Spill } from "./spill.ts";

/** Maximum age of the oldest message in a queue that counts as drained [ms]. */
const YOUNG_MS = 5000;

/** Whether each consumer is simulated, which costs time. The end of a call to a service is not known in advance, at any scale. */
const hasSingleConsumers = ({ begin, k, isOwn, prefetch, hasConsumerFaults }: MessageQueueOptions): boolean =>
  begin !== undefined ||
  (k === 1 && (hasConsumerFaults === true || (isOwn === true && prefetch !== undefined)));

/**
 * A message queue with consumers: at-least-once delivery, batches, retries and dead letters.
 *
 * This class takes messages (int32) in, and keeps them in the lists of their partitions. The `Dispatcher` gives them to `Consumers`, and
 * `MessageAttempts` decides what becomes of them. See docs/how-to/queues.md.
 */
export class MessageQueue extends QueueCounts {
  readonly k: number;
  readonly consumers: Consumers;
  readonly partner: Partner | undefined;
  /** Messages that were published while the queue was full; undefined if it has no limit. */
  readonly spill: Spill | undefined;
  /** The highest age that a backlog would have reached without the consumers that were added to it [ms]. */
  unsharedAgeMs = -0;

  private readonly options: MessageQueueOptions;
  private readonly simulation: Simulation;
  private readonly ring: MessageRing;
  private readonly ages: MessageAges;
  private readonly brokers: Brokers | undefined;
  private readonly partitions: Partitions;
  private readonly attempts: MessageAttempts;
  private readonly dispatcher: Dispatcher;
  private readonly depthMax: number;
  /** Number of real consumers. */
  private consumerCount: number;
  private extraLossChance = 0;
  private readonly retryHandler: number;
  private readonly refillHandler: number;
  private readonly expiryHandler: number;
  private refillDue = false;
  private wasFull = false;

  constructor(options: MessageQueueOptions) {
    super(options.name);
    const { simulation, k, depthMax } = options;
    if (!(options.partitions >= 1 && options.batchSize >= 1 && options.retries >= 0 && options.retries < 255))
      throw new InvariantError(this.name, "needs a partition, a batch size and at most 254 retries");
    this.options = options;
    this.k = k;
    this.consumerCount = options.consumers;
    this.simulation = simulation;
    this.partner = options.partner;
    this.depthMax = Math.max(1, (depthMax ?? Number.POSITIVE_INFINITY) / k);
    this.spill = depthMax === undefined ? undefined : new Spill();
    this.retryHandler = simulation.register((number) => this.retry(number), `${this.name} retry`);
    this.refillHandler = simulation.register(() => this.refill(), `${this.name} room`);
    this.expiryHandler = simulation.register((number) => this.expire(number), `${this.name} expiry`);
    const ring = new MessageRing(options.partitions);
    const ages = new MessageAges(ring, this.spill);
    const brokers = options.brokers && new Brokers(options.brokers, options.partitions);
    const offer = (partition: number) => this.dispatcher.offer(partition);
    const deadLetters = new DeadLetters(options, (message, ms, partition) =>
      this.replay(message, ms, partition),
    );
    const shared = { options, counts: this, ring, ages, brokers };
    this.ring = ring;
    this.ages = ages;
    this.brokers = brokers;
    this.partitions = new Partitions(options, ring, brokers, offer);
    this.attempts = new MessageAttempts({ ...shared, deadLetters, retryHandler: this.retryHandler });
    const parts: QueueParts = {
      ...shared,
      partitions: this.partitions,
      attempts: this.attempts,
      putBack: (number) => this.putBack(number),
      tidy: () => this.tidy(),
      offer,
      offerAll: () => this.dispatcher.rebalance(),
    };
    this.consumers = hasSingleConsumers(options) ? new SingleConsumers(parts) : new PooledConsumers(parts);
    this.dispatcher = new Dispatcher(
      parts,
      this.consumers,
      options.whenFull === "stop" ? () => this.isFull : undefined,
    );
  }

  /** Messages that no consumer holds. */
  get ready(): number {
    return this.depth - this.ring.held;
  }

  /** Whether `depth` includes messages that consumers hold. Otherwise a batch counts as done when it is taken. */
  get countsHeld(): boolean {
    const { options } = this;
    return hasSingleConsumers(options) || keepsHeld(options);
  }

  /** Whether the queue has reached its maximum depth. */
  get isFull(): boolean {
    return this.ready >= this.depthMax;
  }

  get dropsWhenFull(): boolean {
    return this.options.whenFull === "dropOldest";
  }

  /**
   * Ready messages as a share of the maximum depth, 0 to 1; 0 without a maximum. Consumers that hold messages make room in a queue that
   * keeps overflowing, so it counts as full if it was full since the last call.
   */
  takeFilledShare(): number {
    const share = this.wasFull && this.countsHeld ? 1 : Math.min(1, this.ready / this.depthMax);
    this.wasFull = false;
    return share;
  }

  /** Age of the oldest unfinished message [ms]; 0 without messages. */
  oldestAgeMs(nowMs: number): number {
    return this.ages.oldestMs(nowMs);
  }

  /** The highest age of the oldest message since the last `takePeakAgeMs` [ms]. */
  recentPeakAgeMs(nowMs: number): number {
    return this.ages.recentPeakMs(nowMs);
  }

  takePeakAgeMs(nowMs: number): number {
    return this.ages.takePeakMs(nowMs);
  }

  /** All messages published before this time are acknowledged, dead or lost [ms]. */
  watermarkMs(nowMs: number): number {
    return this.ages.watermarkMs(nowMs);
  }

  /** Publishes a user's message at nowMs, which may be ahead of the clock. */
  publish(nowMs: number, message: number, user = 0): void {
    const { spill } = this;
    if (this.dropsWhenFull && this.isFull) this.dropOldest();
    const spills = spill !== undefined && (spill.size > 0 || this.isFull);
    this.published++;
    this.ages.notePublication(nowMs);
    if (spills) {
      this.spilled++;
      this.onDisk++;
      spill.keep(nowMs, message, user);
    } else this.put(nowMs, message, user);
    if (this.isFull) this.wasFull = true;
  }

  /** Notes a message that waits on one of the ways to the queue until `arriveFrom`. */
  holdAt(way: number, publishedMs: number, message: number, user: number): void {
    this.ages.on(way).keep(publishedMs, message, user);
  }

  /** The oldest message that waits on a way arrives. */
  arriveFrom(way: number): void {
    this.takeFrom(way, (publishedMs, message, user) => this.publish(publishedMs, message, user));
  }

  /** Passes on the oldest message that waits on a way. */
  takeFrom(way: number, take: (publishedMs: number, message: number, user: number) => void): void {
    this.ages.noteOldest(this.simulation.now);
    this.ages.on(way).giveBack(take);
  }

  /** Number of messages that wait for a path or a broker. */
  get atPublishers(): number {
    return this.ages.atPublishers;
  }

  /** Raises the share of messages that are lost; a negative share lowers it again. */
  loseMore(share: number): void {
    this.extraLossChance += share;
  }

  /** Raises the share of attempts whose acknowledgement is lost; a negative share lowers it again. */
  duplicateMore(share: number): void {
    this.attempts.extraAckLoss += share;
  }

  /** Sets the number of real consumers, including those that have no partition. */
  setConsumers(consumers: number): void {
    const nowMs = this.simulation.now;
    if (consumers > this.consumerCount && this.ready > 0) {
      const eachMs = this.consumers.workedMs(nowMs) / Math.max(1, this.acked);
      const drainMs = (this.ready * this.k * eachMs) / this.consumerCount;
      this.unsharedAgeMs = Math.max(this.unsharedAgeMs, this.oldestAgeMs(nowMs) + drainMs);
    }
    this.consumerCount = consumers;
    this.consumers.resize(consumers, nowMs);
    this.partitions.setConsumers(Math.min(consumers, this.options.consumersMax ?? consumers));
    this.dispatcher.rebalance();
  }

  /** Stops the consumers until `resume`. */
  stop(): void {
    this.dispatcher.isStopped = true;
    this.consumers.shutDown();
  }

  resume(): void {
    if (!this.dispatcher.isStopped) return;
    this.dispatcher.isStopped = false;
    this.dispatcher.offerAll();
  }

  /** Ends the work that `begin` has begun, now. */
  worked(hand: number, isDone: boolean): void {
    if (this.consumers instanceof SingleConsumers) this.consumers.worked(hand, isDone);
  }

  /**
   * A broker crashes now. Its partitions pause until `replaceBroker`. Messages since its last flush are published again
   * if they were not acknowledged, and lost otherwise.
   */
  loseBroker(broker: number): void {
    const { brokers, ring, simulation } = this;
    if (brokers === undefined) throw new InvariantError(this.name, "has no brokers to lose");
    loseBroker(brokers, broker, ring, simulation.now, {
      republish: (number) => {
        this.republished++;
        simulation.at(simulation.now + brokers.options.publishTimeout, this.retryHandler, number);
      },
      lose: (number) => {
        this.lost++;
        ring.finish(number);
        this.scheduleRefill();
      },
      redeliver: (message, publishedMs, partition) => {
        this.acked--;
        this.redelivered++;
        this.ages.notePublication(publishedMs);
        const number = ring.add(message, publishedMs, partition);
        // The broker's copy has the message, and delivers it after taking over.
        ring.countTry(number);
        ring.enqueue(number);
        if (this.options.isOwn === true) ring.markHandled(number);
      },
    });
  }

  /** The partitions of a broker pause until `replaceBroker`, and lose nothing. */
  stallBroker(broker: number): void {
    this.brokers?.stall(broker, this.simulation.now);
  }

  /** The broker is back, or another takes over. */
  replaceBroker(broker: number): void {
    this.brokers?.replace(broker);
    this.dispatcher.offerAll();
  }

  /** Puts a message into the queue, unless it is lost on the way. */
  private put(publishedMs: number, message: number, user: number): void {
    const lossChance = this.options.loss + this.extraLossChance;
    if (lossChance > 0 && this.options.stream.chance(lossChance)) {
      this.lost++;
      return;
    }
    this.add(message, publishedMs, this.partitions.partitionOf(user));
    if (this.depth > this.depthPeak) {
      this.depthPeak = this.depth;
      this.peakAtMs = this.simulation.now;
      this.drainedAtMs = Number.POSITIVE_INFINITY;
    }
  }

  private replay(message: number, publishedMs: number, partition: number): void {
    this.dead--;
    this.replayed++;
    this.ages.notePublication(publishedMs);
    this.add(message, publishedMs, partition);
  }

  private add(message: number, publishedMs: number, partition: number): void {
    const { simulation, options } = this;
    this.partitions.countArrival();
    const number = this.ring.add(message, publishedMs, partition);
    if (options.ttl !== undefined) simulation.post(simulation.now + options.ttl, this.expiryHandler, number);
    const delayMs = this.brokers?.delayMs(partition, simulation.now) ?? 0;
    if (delayMs === 0 || options.ordered === true || options.confirms === true) this.enqueue(number);
    else {
      this.republished++;
      simulation.post(simulation.now + delayMs, this.retryHandler, number);
    }
  }

  /** A message may have expired during its pause, or a late acknowledgement may have finished it. */
  private retry(number: number): void {
    if (this.ring.isFinished(number)) return;
    if (this.ring.isExpired(number)) this.dropExpired(number);
    else this.enqueue(number);
  }

  /** Adds a message to the list of its partition. Publishers soon choose another partition if the broker is lost. */
  private enqueue(number: number): void {
    const { brokers, ring, options } = this;
    if (brokers !== undefined && options.ordered !== true && ring.tries(number) === 0)
      ring.move(number, brokers.nearestUp(ring.partition(number)));
    const partition = ring.partition(number);
    // A message that is tried again is older than those that wait.
    if (ring.tries(number) > 0 ? ring.enqueueFirst(number) : ring.enqueue(number)) {
      const publishedMs = ring.tries(number) === 0 ? ring.publishedMs(number) : 0;
      this.partitions.filled(partition, Math.max(this.simulation.now, publishedMs), number);
    }
    if (this.partitions.isReady(partition, this.simulation.now)) this.dispatcher.offer(partition);
    else if (!this.dispatcher.isStopped) this.partitions.pollLater(partition);
  }

  private putBack(number: number): void {
    const { ring, partitions } = this;
    ring.release(number);
    if (ring.isExpired(number)) {
      this.dropExpired(number);
      return;
    }
    const partition = ring.partition(number);
    if (this.options.ordered === true ? ring.enqueueInOrder(number) : ring.enqueueFirst(number))
      partitions.filled(partition, this.simulation.now, number);
  }

  /** Loses the message that has waited longest, if any waits. */
  private dropOldest(): void {
    const { ring, partitions } = this;
    let oldest = NO_MESSAGE;
    for (let partition = 0; partition < partitions.count; partition++) {
      const head = ring.head(partition);
      if (head !== NO_MESSAGE && (oldest === NO_MESSAGE || head < oldest)) oldest = head;
    }
    if (oldest === NO_MESSAGE) return;
    ring.dequeue(ring.partition(oldest));
    ring.finish(oldest);
    ring.dropFinished();
    this.lost++;
  }

  /** The `ttl` of a message is over. A consumer that holds it may still acknowledge it. */
  private expire(number: number): void {
    const { ring } = this;
    if (ring.isFinished(number)) return;
    ring.markExpired(number);
    if (!ring.isListed(number)) return;
    ring.remove(number);
    this.dropExpired(number);
  }

  private dropExpired(number: number): void {
    this.ages.note(number, this.simulation.now);
    this.ring.finish(number);
    this.lost++;
    this.expired++;
    this.tidy();
  }

  private tidy(): void {
    const nowMs = this.simulation.now;
    this.ring.dropFinished();
    this.scheduleRefill();
    if (this.drainedAtMs > nowMs && this.ages.oldestMs(nowMs) <= YOUNG_MS) this.drainedAtMs = nowMs;
  }

  /** Publishers learn at once that the queue has room. */
  private scheduleRefill(): void {
    if (this.onDisk === 0 || this.refillDue) return;
    this.refillDue = true;
    this.simulation.post(this.simulation.now, this.refillHandler);
  }

  /** Takes messages from the publishers' disks while the queue has room. */
  private refill(): void {
    const { spill } = this;
    this.refillDue = false;
    while (spill !== undefined && spill.size > 0 && !this.isFull) {
      this.onDisk--;
      spill.giveBack((publishedMs, message, user) => this.put(publishedMs, message, user));
    }
  }
}
