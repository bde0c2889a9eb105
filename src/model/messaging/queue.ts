import { sum } from "d3-array";
import { InvariantError } from "../../kernel/invariant.ts";
import { power } from "../../kernel/power.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { OK } from "../service/link.ts";
import type { Partner } from "../service/partner.ts";
import { Brokers } from "./brokers.ts";
import { ConsumerGroup, type Consumers } from "./consumers.ts";
import { MessageRing, NO_MESSAGE } from "./message-ring.ts";
import { Partitions } from "./partitions.ts";
import type { MessageQueueOptions } from "./queue-options.ts";

/** The messages of a batch behind a call without answer or timeout have their turn later than this, that is never [ms]. */
const NEVER_MS = 1e14;

/** What a queue counts, in simulated messages. At any time, published = acked + dead + lost + depth + onDisk. */
class QueueCounts {
  readonly name: string;
  published = 0;
  acked = 0;
  retried = 0;
  dead = 0;
  lost = 0;
  /** Messages that a consumer processed again. */
  duplicates = 0;
  /** Acknowledged messages that needed more than one attempt. */
  recovered = 0;
  /** Dead messages that were returned to the queue. */
  replayed = 0;
  /** After the loss of a broker: repeated publications, and messages whose acknowledgement was lost. */
  republished = 0;
  redelivered = 0;
  /** Messages that found the queue full and went to their publishers' disks, and their current number there. */
  spilled = 0;
  onDisk = 0;
  batches = 0;
  /** Maximum depth, when it was reached [ms], and when the queue drained after that [ms]; Infinity if not yet. */
  depthPeak = 0;
  peakAtMs = 0;
  drainedAtMs = 0;

  constructor(name: string) {
    this.name = name;
  }

  /** Messages in the queue or with its consumers. */
  get depth(): number {
    return this.published - this.acked - this.dead - this.lost - this.onDisk;
  }

  /** Violated invariants; empty if all messages are accounted for. */
  audit(): string[] {
    return this.depth >= 0 ? [] : [`${this.name}: ${-this.depth} more messages are done than were published`];
  }
}

/** The pause after the n-th failed retry, with n = 0 after the first attempt [ms]. */
function pauseMs(options: MessageQueueOptions, n: number): number {
  const { retryPause, backOff = 1, retryPauseMax = Number.POSITIVE_INFINITY } = options;
  return Math.min(retryPauseMax, retryPause * power(backOff, n));
}

/**
 * A message queue with consumers: at-least-once delivery, batches, retries and dead letters.
 *
 * Messages (int32) go to the partitions in turn, or by user. A batch of one partition occupies one consumer for the
 * sum of its messages' service times. Messages stay in the queue while all consumers are busy. A batch needs about one
 * event: its effects are computed when it is taken, with the times at which they happen. See docs/explanation/eventual-consistency.md.
 */
export class MessageQueue extends QueueCounts {
  /** The highest age of the oldest message, measured before consumers take it [ms]. */
  private peakAgeMs = -0;
  readonly k: number;

  private readonly options: MessageQueueOptions;
  private readonly simulation: Simulation;
  readonly consumers: ConsumerGroup;
  private readonly ring: MessageRing;
  private readonly brokers: Brokers | undefined;
  private readonly partitions: Partitions;
  private readonly deadLetters: DeadLetters;
  private readonly ackLossChance: number;
  private readonly depthMax: number;
  /** Messages that were published while the queue was full; undefined if it has no limit. */
  readonly spill: Spill | undefined;
  /** By publisher: messages that wait there for a path to the queue. They age, but the queue has not counted them yet. */
  private readonly held = new Map<number, Spill>();
  readonly partner: Partner | undefined;
  private extraLossChance = 0;
  private extraAckLossChance = 0;
  private readonly retryHandler: number;
  private readonly pumpHandler: number;
  private readonly refillHandler: number;
  private readonly expiryHandler: number;
  /** Deliveries whose end is not known yet. Their records are reused. */
  private readonly hands: Delivery[] = [];
  private readonly idleHands: number[] = [];
  private refillDue = false;
  private stopped = false;
  /** By member of the consumer group: the partition that it reads next, and whether an event will let it read. */
  private readonly turns: Int32Array;
  private readonly pumpDue: Uint8Array;
  private latestMs = 0;
  private disorderMs = 0;

  constructor(options: MessageQueueOptions) {
    super(options.name);
    this.options = options;
    this.k = options.k;
    this.simulation = options.simulation;
    const { partitions, k, brokers, depthMax } = options;
    if (!(partitions >= 1 && options.batchSize >= 1 && options.retries >= 0 && options.retries < 255)) {
      throw new InvariantError(this.name, "needs a partition, a batch size and at most 254 retries");
    }
    this.consumers = new ConsumerGroup(options);
    this.ring = new MessageRing(partitions);
    this.brokers = brokers === undefined ? undefined : new Brokers(brokers, partitions);
    this.deadLetters = new DeadLetters(
      this.simulation,
      this.name,
      options.replayAfter,
      (message, ms, partition) => {
        this.dead--;
        this.replayed++;
        this.notePublication(ms);
        this.add(message, ms, partition);
      },
    );
    this.ackLossChance = options.ackLoss ?? 0;
    this.depthMax = Math.max(1, (depthMax ?? Number.POSITIVE_INFINITY) / k);
    this.spill = depthMax === undefined ? undefined : new Spill();
    this.partner = options.partner;
    this.turns = Int32Array.from({ length: partitions }, (_, member) => member);
    this.pumpDue = new Uint8Array(partitions);
    this.partitions = new Partitions(options, this.ring, this.brokers, (partition) =>
      this.pump(this.consumers.readerOf(partition)),
    );
    this.retryHandler = this.simulation.register((number) => this.enqueue(number), `${this.name} retry`);
    this.pumpHandler = this.simulation.register((member) => this.resumePump(member), `${this.name} free`);
    this.refillHandler = this.simulation.register(() => this.refill(), `${this.name} room`);
    this.expiryHandler = this.simulation.register((hand) => this.expire(hand), `${this.name} visible again`);
  }

  /** Whether the queue has reached its maximum depth. */
  get isFull(): boolean {
    return this.depth >= this.depthMax;
  }

  get dropsWhenFull(): boolean {
    return this.options.whenFull === "dropOldest";
  }

  /** Depth as a share of the maximum depth, 0 to 1; 0 without a maximum. */
  get takenShare(): number {
    return Math.min(1, this.depth / this.depthMax);
  }

  /** Age of the oldest unfinished message [ms]; 0 without messages. */
  oldestAgeMs(nowMs: number): number {
    return Math.max(0, nowMs - this.oldestMs);
  }

  /** The highest age of the oldest message since the last `takePeakAgeMs` [ms]. */
  recentPeakAgeMs(nowMs: number): number {
    return Math.max(this.peakAgeMs, this.oldestAgeMs(nowMs));
  }

  takePeakAgeMs(nowMs: number): number {
    const peakMs = this.recentPeakAgeMs(nowMs);
    this.peakAgeMs = 0;
    return peakMs;
  }

  /** All messages published before this time are acknowledged, dead or lost [ms]. */
  watermarkMs(nowMs: number): number {
    const { oldestMs } = this;
    return oldestMs === Number.POSITIVE_INFINITY ? nowMs : oldestMs - this.disorderMs;
  }

  /** When the oldest unfinished message was published [ms]; Infinity without messages. */
  private get oldestMs(): number {
    const { ring, spill } = this;
    let waitingMs = ring.isEmpty ? Number.POSITIVE_INFINITY : ring.publishedMs(ring.first);
    if (this.held.size > 0)
      for (const { oldestMs } of this.held.values()) waitingMs = Math.min(waitingMs, oldestMs);
    return spill === undefined ? waitingMs : Math.min(waitingMs, spill.oldestMs);
  }

  /** Publishes a user's message at nowMs, which may be ahead of the clock. */
  publish(nowMs: number, message: number, user = 0): void {
    const { spill } = this;
    if (this.options.whenFull === "dropOldest" && this.isFull) this.dropOldest();
    const spills = spill !== undefined && (spill.size > 0 || this.isFull);
    this.published++;
    this.notePublication(nowMs);
    if (spills) {
      this.spilled++;
      this.onDisk++;
      spill.keep(nowMs, message, user);
    } else this.put(nowMs, message, user);
  }

  /** Notes a message that waits at its publisher until `arriveFrom`. */
  holdAt(publisher: number, publishedMs: number, message: number, user: number): void {
    if (!this.held.has(publisher)) this.held.set(publisher, new Spill());
    this.held.get(publisher)?.keep(publishedMs, message, user);
  }

  /** The oldest message that waits at a publisher arrives. */
  arriveFrom(publisher: number): void {
    this.peakAgeMs = this.recentPeakAgeMs(this.simulation.now);
    this.held
      .get(publisher)
      ?.giveBack((publishedMs, message, user) => this.publish(publishedMs, message, user));
  }

  /** Number of messages that wait at their publishers for a path. */
  get atPublishers(): number {
    return sum(this.held.values(), ({ size }) => size);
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

  /** Takes messages from the publishers' disks while the queue has room. */
  private refill(): void {
    const { spill } = this;
    this.refillDue = false;
    while (spill !== undefined && spill.size > 0 && !this.isFull) {
      this.onDisk--;
      spill.giveBack((publishedMs, message, user) => this.put(publishedMs, message, user));
    }
  }

  /** Raises the share of messages that are lost; a negative share lowers it again. */
  loseMore(share: number): void {
    this.extraLossChance += share;
  }

  /** Raises the share of attempts whose acknowledgement is lost; a negative share lowers it again. */
  duplicateMore(share: number): void {
    this.extraAckLossChance += share;
  }

  /** Sets the number of real consumers. */
  setConsumers(consumers: number): void {
    this.consumers.resize(consumers, this.simulation.now);
    this.partitions.setConsumers(consumers);
    this.turns.forEach((_, member) => {
      this.turns[member] = member;
    });
    this.pumpAll();
  }

  /** Stops the consumers until `resume`. */
  stop(): void {
    this.stopped = true;
  }

  resume(): void {
    if (!this.stopped) return;
    this.stopped = false;
    this.pumpAll();
  }

  /**
   * A broker fails now. Its partitions pause until `replaceBroker`. Messages since its last flush are published again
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
        this.notePublication(publishedMs);
        const number = ring.add(message, publishedMs, partition);
        // The broker's copy has the message, and delivers it after taking over.
        ring.countTry(number);
        ring.enqueue(number);
      },
    });
  }

  /** The broker's copy takes over. */
  replaceBroker(broker: number): void {
    this.brokers?.replace(broker);
    this.pumpAll();
  }

  private notePublication(publishedMs: number): void {
    this.latestMs = Math.max(this.latestMs, publishedMs);
    this.disorderMs = Math.max(this.disorderMs, this.latestMs - publishedMs);
  }

  private add(message: number, publishedMs: number, partition: number): void {
    this.partitions.countArrival();
    const number = this.ring.add(message, publishedMs, partition);
    const delayMs = this.brokers?.delayMs(this.ring.partition(number), this.simulation.now) ?? 0;
    if (delayMs === 0 || this.options.ordered === true) this.enqueue(number);
    else {
      this.republished++;
      this.simulation.post(this.simulation.now + delayMs, this.retryHandler, number);
    }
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
    if (this.partitions.isReady(partition, this.simulation.now))
      this.pump(this.consumers.readerOf(partition));
    else if (!this.stopped) this.partitions.lookLater(partition);
  }

  private pumpAll(): void {
    for (let member = 0; member < this.consumers.count; member++) this.pump(member);
  }

  /**
   * Assigns ready batches of the partitions that a member of the consumer group reads, in turn. Continues when the member has a free
   * consumer.
   */
  private pump(member: number): void {
    if (this.stopped || this.pumpDue[member] === 1 || (this.options.whenFull === "stop" && this.isFull))
      return;
    const nowMs = this.simulation.now;
    const { partitions, turns } = this;
    const { count } = this.consumers;
    const consumers = this.consumers.member(member);
    for (let idle = member; idle < partitions.count; ) {
      const partition = turns[member];
      const next = partition + count;
      if (!partitions.isReady(partition, nowMs)) {
        if (this.ring.waiting[partition] !== 0) partitions.lookLater(partition);
        turns[member] = next < partitions.count ? next : member;
        idle += count;
        continue;
      }
      const freeMs = consumers.freeMs(nowMs);
      // Compared as times: a wait below the clock's resolution would end at once, and repeat forever.
      if (freeMs > nowMs) {
        // `worked` continues.
        if (freeMs === Number.POSITIVE_INFINITY) return;
        this.pumpDue[member] = 1;
        this.simulation.post(freeMs, this.pumpHandler, member);
        return;
      }
      turns[member] = next < partitions.count ? next : member;
      this.take(partition, nowMs, consumers);
      idle = member;
    }
  }

  private resumePump(member: number): void {
    this.pumpDue[member] = 0;
    if (member < this.consumers.count) this.pump(member);
  }

  /** Gives a message to a consumer whose work ends at an unknown time. */
  private hand(
    partition: number,
    nowMs: number,
    consumers: Consumers,
    begin: (hand: number, message: number) => void,
  ): void {
    const { options, ring } = this;
    const number = ring.head(partition);
    if (options.ordered === true) this.partitions.hold(partition, Number.POSITIVE_INFINITY);
    else ring.dequeue(partition);
    this.batches++;
    consumers.begins(nowMs);
    const hand = this.idleHands.pop() ?? this.hands.push(new Delivery(consumers)) - 1;
    const delivery = this.hands[hand];
    delivery.consumers = consumers;
    delivery.number = number;
    delivery.message = ring.message(number);
    delivery.dueMs = nowMs + (options.visibilityTimeout ?? Number.POSITIVE_INFINITY);
    delivery.isVisible = false;
    delivery.partition = partition;
    if (options.visibilityTimeout !== undefined)
      this.simulation.post(delivery.dueMs, this.expiryHandler, hand);
    begin(hand, delivery.message);
  }

  /** Ends the work that `begin` has begun, now. */
  worked(hand: number, isDone: boolean): void {
    const { number, message, isVisible, consumers } = this.hands[hand];
    const partition = this.hands[hand].partition;
    const nowMs = this.simulation.now;
    this.hands[hand].dueMs = Number.POSITIVE_INFINITY;
    this.idleHands.push(hand);
    consumers.ends(nowMs);
    if (!isVisible) this.release(number, this.attempt(number, nowMs, nowMs, isDone), nowMs);
    else if (isDone && !this.options.consume(message, nowMs)) this.duplicates++;
    this.pump(this.consumers.readerOf(partition));
  }

  /** The message of a consumer that has not acknowledged it in time becomes visible to the others. */
  private expire(hand: number): void {
    const delivery = this.hands[hand];
    const nowMs = this.simulation.now;
    // The record may belong to another delivery by now.
    if (delivery.dueMs !== nowMs || delivery.isVisible) return;
    delivery.isVisible = true;
    this.release(delivery.number, this.attempt(delivery.number, nowMs, nowMs, false, 0), nowMs);
  }

  /** Lets consumers continue with the partition of a message that is finished, or is tried again at `retryMs`. */
  private release(number: number, retryMs: number, nowMs: number): void {
    const { ring, partitions } = this;
    this.peakAgeMs = Math.max(this.peakAgeMs, this.oldestAgeMs(nowMs));
    if (this.options.ordered === true) {
      const partition = ring.partition(number);
      partitions.hold(partition, Math.max(retryMs, nowMs));
      if (retryMs === 0) ring.dequeue(partition);
      if (ring.waiting[partition] > 0) partitions.lookLater(partition);
    }
    ring.dropFinished();
    this.scheduleRefill();
    if (this.drainedAtMs > nowMs && this.oldestAgeMs(nowMs) <= YOUNG_MS) this.drainedAtMs = nowMs;
  }

  private take(partition: number, nowMs: number, consumers: Consumers): void {
    const { options, ring } = this;
    if (options.begin !== undefined) {
      this.hand(partition, nowMs, consumers, options.begin);
      return;
    }
    const batchMax = Math.min(this.partitions.batchMax, ring.waiting[partition], consumers.room(nowMs));
    const ordered = options.ordered === true;
    const { batchMs } = options;
    const batchShare = batchMs === undefined ? 1 : this.partitions.shareOfBatch(partition, batchMax);
    let workMs = batchMs === undefined ? 0 : +batchMs.sample(options.stream);
    let startMs = consumers.startMs(nowMs);
    let taken = 0;
    let heldMs = 0;
    this.batches++;
    this.peakAgeMs = Math.max(this.peakAgeMs, this.oldestAgeMs(nowMs));
    while (taken < batchMax && heldMs === 0) {
      const number = ring.head(partition);
      // A message published ahead of the clock cannot be served before its publication.
      startMs = Math.max(startMs, ring.publishedMs(number));
      const messageMs = batchMs === undefined ? this.workMs(nowMs, workMs) : 0;
      workMs += messageMs;
      const isUsual = this.partner === undefined && batchMs === undefined;
      const beforeMs = this.partitions.beforeMs(number, isUsual ? undefined : messageMs);
      const retryMs = this.attempt(number, startMs + beforeMs + workMs, nowMs);
      consumers.hold(startMs + workMs, nowMs);
      taken++;
      if (ordered && retryMs > 0) heldMs = retryMs;
      else ring.dequeue(partition);
    }
    this.partner?.release();
    consumers.take(nowMs, startMs, batchShare * workMs, taken);
    if (ordered) this.partitions.hold(partition, Math.max(heldMs, startMs + workMs));
    const head = ring.head(partition);
    if (head !== NO_MESSAGE) this.partitions.taken(partition, ring.publishedMs(head));
    ring.dropFinished();
    this.scheduleRefill();
    if (this.drainedAtMs > nowMs && this.oldestAgeMs(nowMs) <= YOUNG_MS) this.drainedAtMs = nowMs;
  }

  /**
   * How long a consumer takes for the next message [ms], after beforeMs of work on the same batch. If it calls a
   * partner, the partner then holds the outcome.
   */
  private workMs(nowMs: number, beforeMs: number): number {
    const { partner, options } = this;
    if (partner === undefined) return options.serviceMs.sample(options.stream);
    const waitedMs = partner.waitedMs;
    partner.call(nowMs, 0);
    // The wait for the partner passes while the consumer works on the previous messages.
    return partner.doneMs - Math.min(beforeMs, partner.waitedMs - waitedMs);
  }

  /** Publishers learn at once that the queue has room. */
  private scheduleRefill(): void {
    if (this.onDisk === 0 || this.refillDue) return;
    this.refillDue = true;
    this.simulation.post(this.simulation.now, this.refillHandler);
  }

  /**
   * Makes an attempt whose outcome is known at atMs. Returns when to repeat it [ms], or 0 when the message is
   * finished.
   *
   * @param isDone whether the consumer could do its work
   * @param retryPause pause before the next attempt [ms]; default: as the options say
   */
  private attempt(number: number, atMs: number, nowMs: number, isDone = true, retryPause?: number): number {
    const { options, ring, partner } = this;
    const ackLoss = this.ackLossChance + this.extraAckLossChance;
    const draw = options.failure + ackLoss > 0 ? options.stream.uniform() : 1;
    const message = ring.message(number);
    // A partner may do its work after the consumer has stopped waiting.
    const effectMs = partner === undefined ? atMs : atMs + (partner.effectMs - partner.doneMs);
    const succeeds =
      isDone && draw >= options.failure && effectMs < NEVER_MS && !isPoison(message, options.poison);
    const { visibilityTimeout = Number.POSITIVE_INFINITY } = options;
    if (succeeds && !options.consume(message, effectMs)) this.duplicates++;
    const tries = ring.tries(number);
    const isVisible = atMs - nowMs > visibilityTimeout && tries < options.retries;
    if (
      succeeds &&
      !isVisible &&
      draw >= options.failure + ackLoss &&
      (partner === undefined || partner.ending === OK)
    ) {
      this.acked++;
      if (tries > 0) this.recovered++;
      // The message leaves the ring now, but it ages until the partner has answered.
      if (partner !== undefined) this.peakAgeMs = Math.max(this.peakAgeMs, atMs - ring.publishedMs(number));
      const { brokers } = this;
      brokers?.acknowledge(ring.partition(number), message, ring.publishedMs(number), atMs, nowMs);
    } else if (tries >= options.retries) {
      this.dead++;
      this.deadLetters.add(
        { message, publishedMs: ring.publishedMs(number), partition: ring.partition(number) },
        atMs,
      );
    } else {
      ring.countTry(number);
      this.retried++;
      const retryMs = isVisible ? nowMs + visibilityTimeout : atMs + (retryPause ?? pauseMs(options, tries));
      if (options.ordered !== true) this.simulation.post(retryMs, this.retryHandler, number);
      return retryMs;
    }
    ring.finish(number);
    return 0;
  }
}

/**
 * Whether a message fails at every attempt. Such messages are spread evenly, and fail again when they are replayed.
 */
const isPoison = (message: number, share = 0): boolean => share > 0 && (message * Math.SQRT2) % 1 < share;

/** A message with a consumer whose work ends at an unknown time. */
class Delivery {
  consumers: Consumers;
  partition = 0;
  number = 0;
  message = 0;
  /** When other consumers can see the message again [ms], and whether they can. */
  dueMs = -0;
  isVisible = false;

  constructor(consumers: Consumers) {
    this.consumers = consumers;
  }
}

/** Maximum age of the oldest message in a queue that counts as drained [ms]. */
const YOUNG_MS = 5000;

/** What happens to messages when their broker is lost. */
interface BrokerLoss {
  /** The publication was not acknowledged, and is repeated. */
  republish(number: number): void;
  /** The message was acknowledged but not flushed, and is lost. */
  lose(number: number): void;
  /** The acknowledgement is lost, so the message is delivered again. */
  redeliver(message: number, publishedMs: number, partition: number): void;
}

/**
 * Takes a broker down. Messages since its last flush are published again if they were not acknowledged, and lost
 * otherwise. Flushed messages wait for the broker's copy.
 */
function loseBroker(
  brokers: Brokers,
  broker: number,
  ring: MessageRing,
  nowMs: number,
  loss: BrokerLoss,
): void {
  brokers.lose(broker, nowMs);
  const flushedMs = brokers.flushedMs(nowMs);
  for (const partition of brokers.partitionsOf(broker)) {
    for (let toCheck = ring.waiting[partition]; toCheck > 0; toCheck--) {
      const number = ring.dequeue(partition);
      if (ring.publishedMs(number) <= flushedMs || ring.tries(number) > 0) ring.enqueue(number);
      else if (brokers.options.acknowledge === "flushed") loss.republish(number);
      else loss.lose(number);
    }
    brokers.forget(partition, nowMs, (message, publishedMs) =>
      loss.redeliver(message, publishedMs, partition),
    );
  }
  ring.dropFinished();
}

interface Letter {
  message: number;
  publishedMs: number;
  partition: number;
}

/** Messages that failed at every attempt. Each returns to its queue after a while, or never. */
class DeadLetters {
  private readonly simulation: Simulation;
  private readonly afterMs: number | undefined;
  private readonly letters = new Map<number, Letter>();
  private count = 0;
  private readonly handler: number;

  /** @param onReplay receives a message, when it was published [ms], and its partition */
  constructor(
    simulation: Simulation,
    name: string,
    afterMs: number | undefined,
    onReplay: (message: number, publishedMs: number, partition: number) => void,
  ) {
    this.simulation = simulation;
    this.afterMs = afterMs;
    this.handler = simulation.register((letter) => {
      const { message, publishedMs, partition } = this.letters.get(letter) as Letter;
      this.letters.delete(letter);
      onReplay(message, publishedMs, partition);
    }, `${name} replay`);
  }

  add(letter: Letter, atMs: number): void {
    if (this.afterMs === undefined) return;
    this.letters.set(this.count, letter);
    this.simulation.at(atMs + this.afterMs, this.handler, this.count++);
  }
}

/** Messages that publishers keep on their disks while the queue is full or out of reach, in order. */
class Spill {
  /** Maximum number of messages kept at once. */
  peak = 0;
  private messages: number[] = [];
  private users: number[] = [];
  private publishedMs: number[] = [];
  /** Number of messages at the start of the arrays that have returned to the queue. */
  private returned = 0;

  get size(): number {
    return this.messages.length - this.returned;
  }

  /** When the oldest message kept was published [ms]; Infinity without messages. */
  get oldestMs(): number {
    return this.size > 0 ? this.publishedMs[this.returned] : Number.POSITIVE_INFINITY;
  }

  keep(publishedMs: number, message: number, user: number): void {
    this.messages.push(message);
    this.users.push(user);
    this.publishedMs.push(publishedMs);
    this.peak = Math.max(this.peak, this.size);
  }

  /** Returns the oldest message to the queue. */
  giveBack(put: (publishedMs: number, message: number, user: number) => void): void {
    const { returned } = this;
    this.returned++;
    put(this.publishedMs[returned], this.messages[returned], this.users[returned]);
    if (this.returned < RETURNED_MAX || this.size > this.returned) return;
    this.messages = this.messages.slice(this.returned);
    this.users = this.users.slice(this.returned);
    this.publishedMs = this.publishedMs.slice(this.returned);
    this.returned = 0;
  }
}

/** Number of returned messages after which the arrays are shortened. */
const RETURNED_MAX = 1024;
