import { max } from "d3-array";
import type { Simulation } from "../../kernel/simulation.ts";
import { NOBODY, WaitingLines } from "../../kernel/waiting-lines.ts";
import { NEVER } from "../base/never.ts";
import type { DeliveryId } from "../base/numbers.ts";
import { Gauges } from "../services/levels.ts";
import { ENDING_OK } from "../services/link.ts";
import { type Consumer, ConsumerGroup } from "./consumer-group.ts";
import type { ConsumerImpairment, Consumers, QueueParts } from "./consumers.ts";
import { Deliveries, type Delivery } from "./deliveries.ts";
import { NEVER_MS } from "./message-attempts.ts";
import { agesAtWork, noticesKilledConsumers } from "./queue-options.ts";

/**
 * Consumers that each hold their own messages, and can fail alone. The broker deals batches out in turn to all that have room, whether or
 * not they are busy. Each message costs an event.
 */
export class SingleConsumers implements Consumers {
  heldPeak = 0;
  private readonly parts: QueueParts;
  private readonly simulation: Simulation;
  private readonly group: ConsumerGroup;
  private readonly deliveries: Deliveries;
  /** By consumer: its deliveries, in the order of its work. */
  private readonly buffers = new WaitingLines();
  private readonly hasCalls: boolean;
  /** Whether messages age while a healthy consumer has them. */
  private readonly agesAtWork: boolean;
  /** Consumers that have a message. */
  private readonly busy = new Gauges(1);
  /** Corrects the mean busy time for work that another number of consumers has done [ms]. */
  private offsetMs = -0;
  /** That of the group after its last change; empty before the first. */
  private membership = "";
  private readonly fetchedHandler: number;
  private readonly responseHandler: number;
  private readonly endHandler: number;
  private readonly sessionHandler: number;

  constructor(parts: QueueParts) {
    const { simulation, name, begin, partner, consumers, spareConsumers = 0 } = parts.options;
    this.parts = parts;
    this.simulation = simulation;
    this.group = new ConsumerGroup(parts.options);
    this.deliveries = new Deliveries(parts, (delivery) => this.countOverdue(delivery));
    this.hasCalls = (begin ?? partner) !== undefined;
    this.agesAtWork = agesAtWork(parts.options);
    const { all } = this.group;
    this.responseHandler = simulation.register((deliveryId) => this.endCall(deliveryId), `${name} response`);
    this.fetchedHandler = simulation.register((consumer) => this.proceed(all[consumer]), `${name} fetched`);
    this.endHandler = simulation.register((deliveryId) => this.end(deliveryId), `${name} consumer done`);
    this.sessionHandler = simulation.register(
      (consumer) => this.endSessions(all[consumer]),
      `${name} session`,
    );
    this.resize(consumers + spareConsumers);
  }

  get readers(): number {
    return this.group.hasOwners ? Math.max(1, this.group.members.length) : 1;
  }

  freeMs(reader: number, nowMs: number): number {
    return this.group.canGrow || this.group.next(reader) !== undefined ? nowMs : NEVER;
  }

  take(reader: number, first: number, nowMs: number): number {
    const { options, ring, partitions, counts } = this.parts;
    const { group, buffers } = this;
    const consumer = group.next(reader) ?? group.addMember();
    let room = Math.min(partitions.batchMax, this.roomOf(consumer));
    counts.batches++;
    if (buffers.length(consumer.number) === 0) this.busy.change(0, 1, nowMs);
    let partition = first;
    let partitionsLeft = this.partitionsPerBatch;
    do {
      const count = Math.min(room, partitions.available(partition, nowMs));
      if (count > 0) {
        this.deliver(consumer, partition, count);
        partitionsLeft--;
      }
      room -= count;
      partition = partitions.after(partition, this.readers);
    } while (partitionsLeft > 0 && room > 0 && partition !== first);
    const last = this.deliveries.all[buffers.last(consumer.number)];
    const lastPartition = last.partition;
    last.isLast = true;
    if (options.prefetch !== undefined) this.heldPeak = Math.max(this.heldPeak, ring.held);
    group.leaveTurn(consumer);
    this.askForMore(consumer);
    this.proceed(consumer);
    this.parts.releaseFinished();
    return lastPartition;
  }

  /** A consumer that processes its messages one by one takes only its share of the partitions. More would leave other consumers idle. */
  private get partitionsPerBatch(): number {
    const { options, partitions } = this.parts;
    if (!partitions.sharesBatches) return 1;
    if (options.batchMs !== undefined) return partitions.count;
    return Math.ceil(partitions.count / this.group.members.length);
  }

  private deliver(consumer: Consumer, partition: number, count: number): void {
    const { partitions, locks } = this.parts;
    const isAtWork = !this.agesAtWork && consumer.faults === 0;
    let previous: Delivery | undefined;
    for (let i = 0; i < count; i++) {
      const deliveryId = this.deliveries.open(
        partitions.next(partition, previous?.messageId),
        consumer.number,
        isAtWork,
      );
      const delivery = this.deliveries.all[deliveryId];
      delivery.isLast = false;
      delivery.followsInOrder = locks !== undefined && delivery.lock === previous?.lock;
      this.buffers.join(consumer.number, deliveryId);
      previous = delivery;
    }
    partitions.renewDue(partition);
  }

  /** Number of messages that a consumer can take. Without `prefetch`, it takes a batch only when it has no message left. */
  private roomOf({ number }: Consumer): number {
    const { prefetch } = this.parts.options;
    const held = this.buffers.length(number);
    if (prefetch === undefined) return held === 0 ? this.parts.partitions.batchMax : 0;
    return this.group.isUnlimited && held > 0 ? 0 : prefetch - held;
  }

  private askForMore(consumer: Consumer): void {
    if (this.roomOf(consumer) > 0) this.group.joinTurn(consumer);
  }

  /** Lets a consumer begin with its next message, if it can. */
  private proceed(consumer: Consumer): void {
    const deliveryId = this.buffers.first(consumer.number);
    if (deliveryId === NOBODY || consumer.isWorking || consumer.freezes > 0) return;
    const { begin, partner, batchMs, serviceMs, stream } = this.parts.options;
    const delivery = this.deliveries.all[deliveryId];
    const nowMs = this.simulation.now;
    if (!consumer.isInBatch && delivery.fetchedMs <= nowMs) {
      consumer.isInBatch = true;
      if (batchMs !== undefined) this.formBulk(deliveryId);
    }
    if (delivery.fetchedMs > nowMs) {
      this.simulation.post(delivery.fetchedMs, this.fetchedHandler, consumer.number);
      return;
    }
    consumer.isWorking = true;
    delivery.startMs = nowMs;
    delivery.endMs = nowMs;
    consumer.isCalling = this.hasCalls;
    consumer.slowSinceMs = nowMs;
    consumer.scheduledSlower = consumer.slower;
    if (begin !== undefined) begin(deliveryId, delivery.message);
    else if (partner !== undefined) {
      partner.call(nowMs, 0);
      delivery.endMs = nowMs + partner.doneMs;
      delivery.isAnswered = partner.ending === ENDING_OK;
      // A partner may do its work after the consumer has stopped waiting.
      delivery.effectAfterMs = partner.effectMs - partner.doneMs;
      if (delivery.endMs < NEVER_MS) this.simulation.post(delivery.endMs, this.responseHandler, deliveryId);
    } else if (batchMs === undefined) this.work(consumer, serviceMs.sample(stream));
    else this.work(consumer, delivery.isFirst ? batchMs.sample(stream) : 0);
  }

  /**
   * Forms a batch that is processed as a whole, however its messages were delivered. It waits for messages that are on their way, and
   * arrive within `batchWait`.
   */
  private formBulk(firstId: DeliveryId): void {
    const { options, partitions } = this.parts;
    const { all } = this.deliveries;
    const untilMs = this.simulation.now + options.batchWait;
    let lastId = firstId;
    for (let size = 1; size < partitions.batchMax; size++) {
      const nextId = this.buffers.behind(lastId);
      if (nextId === NOBODY || all[nextId].fetchedMs > untilMs) break;
      all[lastId].isLast = false;
      all[nextId].isFirst = false;
      lastId = nextId;
    }
    all[firstId].isFirst = true;
    all[firstId].fetchedMs = all[lastId].fetchedMs;
    all[lastId].isLast = true;
  }

  /** The service that `begin` has called answers now. */
  finishDelivery(deliveryId: DeliveryId, isDone: boolean): void {
    this.deliveries.all[deliveryId].effectAfterMs = isDone ? 0 : NEVER;
    this.endCall(deliveryId);
  }

  /** A call ends now. A slow consumer needs further time, in proportion to the part of the call during which it was slow. */
  private endCall(deliveryId: DeliveryId): void {
    const delivery = this.deliveries.all[deliveryId];
    const consumer = this.group.all[delivery.consumer];
    if (!delivery.isAbandoned) consumer.isCalling = false;
    if (delivery.isAbandoned || consumer.slower === 1) this.end(deliveryId);
    else this.work(consumer, this.simulation.now - consumer.slowSinceMs);
  }

  /** Schedules the end of a consumer's own work on its first message, at its current speed. */
  private work(consumer: Consumer, workMs: number): void {
    const deliveryId = this.buffers.first(consumer.number);
    const delivery = this.deliveries.all[deliveryId];
    delivery.endMs = this.simulation.now + Math.min(NEVER_MS, this.stretchOf(consumer.slower) * workMs);
    consumer.endEvent = this.simulation.at(delivery.endMs, this.endHandler, deliveryId);
  }

  /** Factor from a message's normal time to the consumer's own time. A call has taken the normal time already. */
  private stretchOf(slower: number): number {
    return this.hasCalls ? slower - 1 : slower;
  }

  /** Lets the rest of a consumer's work run at its new speed. A call keeps its duration. */
  private changeSpeed(consumer: Consumer): void {
    const { simulation } = this;
    const before = consumer.scheduledSlower;
    if (!consumer.isWorking || consumer.hasResult || consumer.slower === before) return;
    consumer.scheduledSlower = consumer.slower;
    if (before === 1) consumer.slowSinceMs = simulation.now;
    if (consumer.isCalling) return;
    const { endMs } = this.deliveries.all[this.buffers.first(consumer.number)];
    simulation.cancel(consumer.endEvent);
    this.work(consumer, (endMs - simulation.now) / this.stretchOf(before));
  }

  /** The time of the work on a message is over. */
  private end(deliveryId: DeliveryId): void {
    const { deliveries, parts } = this;
    const delivery = deliveries.all[deliveryId];
    if (delivery.isAbandoned) {
      // A call takes effect without its caller.
      if (this.hasCalls) deliveries.takeEffect(delivery);
      deliveries.leave(deliveryId);
      return;
    }
    const consumer = this.group.all[delivery.consumer];
    consumer.hasResult = consumer.freezes > 0;
    if (consumer.hasResult) return;
    const { partition } = delivery;
    consumer.isWorking = false;
    this.remove(consumer, deliveryId);
    if (!deliveries.complete(deliveryId)) this.returnFollowers(consumer);
    parts.releaseFinished();
    const isBatchOver = !consumer.isInBatch;
    // A batch that is processed as a whole also gets the messages for which the last batch has made room.
    const refillsFirst = isBatchOver && parts.options.batchMs !== undefined;
    if (!refillsFirst) this.proceed(consumer);
    if (!isBatchOver) return;
    this.askForMore(consumer);
    parts.offer(this.group.hasOwners ? this.partitionOf(consumer, partition) : partition);
    if (refillsFirst) this.proceed(consumer);
  }

  private countOverdue({ consumer, messageId, isWithConsumer, isAbandoned, fetchedMs }: Delivery): void {
    const { options, ring, counts } = this.parts;
    if (!isWithConsumer || isAbandoned || this.group.all[consumer].freezes > 0) return;
    const current = this.deliveries.all[this.buffers.first(consumer)];
    const isBatchSplit =
      options.batchSize > 1 && options.batchMs === undefined && current.startMs > fetchedMs;
    if (isBatchSplit || ring.isFinished(messageId)) counts.overdueSkipped++;
  }

  /** A partition that a member owns: the last one that it has read or, if that has moved, its first. */
  private partitionOf(consumer: Consumer, partition: number): number {
    const { members } = this.group;
    return members[partition % this.readers] === consumer
      ? partition
      : Math.max(0, members.indexOf(consumer));
  }

  private remove(consumer: Consumer, deliveryId: DeliveryId): void {
    const { buffers } = this;
    const { number } = consumer;
    const endsBatch = deliveryId === buffers.first(number) && this.deliveries.all[deliveryId].isLast;
    buffers.leave(number, deliveryId);
    const isEmpty = buffers.length(number) === 0;
    if (endsBatch || isEmpty) consumer.isInBatch = false;
    if (isEmpty) this.busy.change(0, -1, this.simulation.now);
  }

  /** Returns the messages that must not overtake one that has failed. */
  private returnFollowers(consumer: Consumer): void {
    const { buffers, deliveries } = this;
    const { number } = consumer;
    while (buffers.length(number) > 0 && deliveries.all[buffers.first(number)].followsInOrder)
      this.giveUp(consumer, buffers.first(number), true);
  }

  /** A consumer gives up a message. If the broker does not notice that, the message returns after the visibility timeout. */
  private giveUp(consumer: Consumer, deliveryId: DeliveryId, isNoticed: boolean): void {
    const { deliveries } = this;
    const isBegun = consumer.isWorking && deliveryId === this.buffers.first(consumer.number);
    this.remove(consumer, deliveryId);
    if (isNoticed) deliveries.takeBack(deliveryId);
    if (!isBegun) {
      deliveries.leave(deliveryId);
      return;
    }
    deliveries.all[deliveryId].isAbandoned = true;
    if (!consumer.isCalling) {
      if (!consumer.hasResult) this.simulation.cancel(consumer.endEvent);
      this.end(deliveryId);
    }
    consumer.isWorking = false;
    consumer.hasResult = false;
  }

  /** A consumer gives up its messages, the newest first, so that they return in their order. */
  private giveUpAll(consumer: Consumer, isNoticed: boolean): void {
    const { buffers } = this;
    while (buffers.length(consumer.number) > 0)
      this.giveUp(consumer, buffers.last(consumer.number), isNoticed);
  }

  /** A consumer that shuts down returns the messages that follow its current batch. */
  private returnPrefetched(consumer: Consumer): void {
    if (consumer.freezes > 0) return;
    const deliveryIds = this.deliveriesOf(consumer);
    const kept = 1 + deliveryIds.findIndex((deliveryId) => this.deliveries.all[deliveryId].isLast);
    for (const deliveryId of deliveryIds.slice(kept).reverse()) this.giveUp(consumer, deliveryId, true);
  }

  private deliveriesOf({ number }: Consumer): DeliveryId[] {
    return Array.from({ length: this.buffers.length(number) }, () => {
      const deliveryId = this.buffers.take(number);
      this.buffers.join(number, deliveryId);
      return deliveryId;
    });
  }

  resize(consumers: number): void {
    this.regroup(() => this.group.resize(consumers));
  }

  shutDown(): void {
    for (const consumer of this.group.all) {
      this.returnPrefetched(consumer);
      this.askForMore(consumer);
    }
    this.parts.releaseFinished();
  }

  forgetDeliveries(): void {
    this.deliveries.forget();
  }

  impair(impairment: ConsumerImpairment): void {
    const { group, deliveries } = this;
    const isNoticed = noticesKilledConsumers(this.parts.options);
    group.impair(impairment, this.simulation.now);
    for (const consumer of group.all.filter(({ faults }) => faults > 0)) {
      for (const deliveryId of this.deliveriesOf(consumer)) deliveries.interrupt(deliveryId);
      if (consumer.kills > 0) this.giveUpAll(consumer, isNoticed);
      this.changeSpeed(consumer);
    }
    this.rebalance();
  }

  mend(impairment: ConsumerImpairment): void {
    const { group } = this;
    group.mend(impairment);
    for (const consumer of group.all) {
      this.changeSpeed(consumer);
      if (consumer.faults > 0 || this.agesAtWork) continue;
      for (const deliveryId of this.deliveriesOf(consumer)) this.deliveries.resume(deliveryId);
    }
    const thawed = group.all.filter(({ freezes }) => freezes === 0);
    for (const consumer of thawed) {
      consumer.sessionEndMs = NEVER;
      consumer.isDropped = false;
    }
    this.rebalance();
    for (const consumer of thawed) {
      if (consumer.hasResult) this.end(this.buffers.first(consumer.number));
      else this.proceed(consumer);
    }
  }

  /** Lets the session of a consumer that has frozen run out. */
  private watchSession(consumer: Consumer): void {
    const { sessionTimeout } = this.parts.options;
    if (sessionTimeout === undefined || consumer.freezes === 0 || consumer.sessionEndMs < NEVER) return;
    consumer.sessionEndMs = this.simulation.now + sessionTimeout;
    this.simulation.post(consumer.sessionEndMs, this.sessionHandler, consumer.number);
  }

  /** Drops a consumer whose session is over, and all that have frozen with it. */
  private endSessions({ sessionEndMs, isDropped }: Consumer): void {
    if (sessionEndMs !== this.simulation.now || isDropped) return;
    for (const consumer of this.group.all.filter((other) => other.sessionEndMs === sessionEndMs)) {
      consumer.isDropped = true;
      this.giveUpAll(consumer, true);
    }
    this.rebalance();
  }

  private rebalance(): void {
    this.regroup();
    this.parts.releaseFinished();
    this.parts.offerAll();
  }

  private regroup(change?: () => void): void {
    const { group } = this;
    const nowMs = this.simulation.now;
    const busyBeforeMs = this.busyMs(nowMs);
    change?.();
    group.regroup();
    this.offsetMs += busyBeforeMs - this.busyMs(nowMs);
    for (const consumer of group.all) {
      this.watchSession(consumer);
      if (consumer.isMember) this.askForMore(consumer);
      else this.returnPrefetched(consumer);
    }
    const before = this.membership;
    this.membership = group.membership;
    if (before !== "" && before !== this.membership) this.parts.membersChanged();
  }

  busyMs(nowMs: number): number {
    const { isUnlimited, members } = this.group;
    return this.offsetMs + (isUnlimited ? 0 : this.workedMs(nowMs) / Math.max(1, members.length));
  }

  workedMs(nowMs: number): number {
    return this.busy.sumMs(0, nowMs);
  }

  stuckForMs(nowMs: number): number {
    const { deliveries, group, buffers } = this;
    const open = deliveries.all.filter((delivery) => deliveries.isOpen(delivery));
    const waitsMs = open.map(({ consumer, isWithConsumer, isAbandoned, dueMs }) => {
      if (!isWithConsumer || isAbandoned) return dueMs - nowMs;
      const { faults, freezes, sessionEndMs, isCalling, slower } = group.all[consumer];
      if (freezes > 0) return Math.min(dueMs, sessionEndMs) - nowMs;
      const { startMs, endMs } = deliveries.all[buffers.first(consumer)];
      if (faults === 0) return isCalling ? Math.max(0, Math.min(dueMs, endMs) - nowMs) : 0;
      // Each message of a slow consumer may take as long as the current one.
      return buffers.length(consumer) * (isCalling ? slower : 1) * (Math.max(nowMs, endMs) - startMs);
    });
    return max(waitsMs) ?? 0;
  }

  get blocksPartition(): boolean {
    const { hasOwners, members } = this.group;
    const isBlocked = (waiting: number, partition: number) =>
      waiting > 0 && (members[partition % this.readers]?.freezes ?? 0) > 0;
    return hasOwners && this.parts.ring.waiting.some(isBlocked);
  }
}
