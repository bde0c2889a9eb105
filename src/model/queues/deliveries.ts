import { sort } from "d3-array";
import { NEVER } from "../base/never.ts";
import type { DeliveryId, MessageId } from "../base/numbers.ts";
import type { QueueParts } from "./consumers.ts";
import { acceptsLateAcknowledgements } from "./queue-options.ts";

/** A message that was given to a consumer. Its record is reused when neither the broker nor the consumer needs it any more. */
export class Delivery {
  /** The message, its id in the ring, and its partition. */
  message = 0;
  messageId: MessageId = 0;
  partition = 0;
  consumer = 0;
  /** If messages stay in order: its lock, and whether it must not overtake the consumer's previous delivery. */
  lock = 0;
  followsInOrder = false;
  /** Whether the broker waits for the acknowledgement, and until when [ms]. */
  isAwaited = false;
  dueMs = -0;
  /** Whether the consumer has the message, or had it and has left a call behind. */
  isWithConsumer = false;
  isAbandoned = false;
  /** Whether its broker has crashed since it gave the message out. */
  isForgotten = false;
  /** Whether it is the first of a batch that is processed as a whole, and whether it is the last of any batch. */
  isFirst = false;
  isLast = false;
  /** When the broker has given it out, when the consumer has fetched it, and when its work begins and ends [ms]. */
  givenMs = -0;
  fetchedMs = -0;
  startMs = -0;
  endMs = -0;
  /** Whether the consumer's call succeeded, and how long after the end of the work it takes effect [ms]; Infinity: never. */
  isAnswered = true;
  effectAfterMs = -0;
}

/** The broker's side of messages that consumers hold: it waits for their acknowledgements, or takes the messages back. */
export class Deliveries {
  /** By `DeliveryId`. */
  readonly all: Delivery[] = [];
  private readonly idle: number[] = [];
  private readonly parts: QueueParts;
  private readonly onOverdue: (delivery: Delivery) => void;
  private readonly dueHandler: number;

  constructor(parts: QueueParts, onOverdue: (delivery: Delivery) => void = () => {}) {
    const { simulation, name } = parts.options;
    this.parts = parts;
    this.onOverdue = onOverdue;
    this.dueHandler = simulation.register((deliveryId) => this.timeOut(deliveryId), `${name} visible again`);
  }

  /** Delivers a waiting message, and returns the id of the delivery. With `isAtWork`, the message stops ageing. */
  open(messageId: MessageId, consumer: number, isAtWork: boolean): DeliveryId {
    const { options, ring, locks, ages } = this.parts;
    const { simulation, visibilityTimeout, fetch = 0 } = options;
    const deliveryId = this.idle.pop() ?? this.all.push(new Delivery()) - 1;
    const delivery = this.all[deliveryId];
    ring.remove(messageId);
    delivery.message = ring.message(messageId);
    delivery.messageId = messageId;
    delivery.partition = ring.partition(messageId);
    delivery.consumer = consumer;
    delivery.isAwaited = true;
    delivery.isWithConsumer = true;
    delivery.isAbandoned = false;
    delivery.isForgotten = false;
    delivery.dueMs = simulation.now + (visibilityTimeout ?? NEVER);
    delivery.givenMs = simulation.now;
    delivery.fetchedMs = Math.max(simulation.now + fetch, ring.publishedMs(messageId));
    if (isAtWork) ages.note(messageId, delivery.fetchedMs);
    ring.hold(messageId, isAtWork);
    if (visibilityTimeout !== undefined) simulation.post(delivery.dueMs, this.dueHandler, deliveryId);
    if (locks !== undefined) delivery.lock = locks.acquire(messageId);
    return deliveryId;
  }

  /** The consumer has done its work. Returns false if it knows that the message will be tried again. */
  complete(deliveryId: DeliveryId): boolean {
    const { options, ring, attempts, ages, counts } = this.parts;
    const delivery = this.all[deliveryId];
    const { messageId } = delivery;
    counts.heldMaxMs = Math.max(counts.heldMaxMs, options.simulation.now - delivery.givenMs);
    const isAcknowledged = this.takeEffect(delivery) && delivery.isAnswered;
    let isFinished = true;
    if (delivery.isForgotten) {
      if (isAcknowledged && !ring.isFinished(messageId)) {
        ages.note(messageId, options.simulation.now);
        ring.markHandled(messageId);
      }
      isFinished = isAcknowledged;
    } else if (isAcknowledged) {
      // A consumer whose acknowledgement is refused has done its work, and goes on with its batch.
      if (delivery.isAwaited || acceptsLateAcknowledgements(options)) attempts.acknowledgeNow(messageId);
    } else if (this.isOpen(delivery)) {
      ages.note(messageId, options.simulation.now);
      this.fail(delivery, +attempts.pauseMs(messageId));
      isFinished = ring.isFinished(messageId);
    }
    this.stopWaiting(deliveryId);
    this.leave(deliveryId);
    return isFinished;
  }

  /** Lets the work on a message take effect. Returns whether an acknowledgement would arrive. */
  takeEffect({ message, effectAfterMs }: Delivery): boolean {
    const { options, attempts } = this.parts;
    return attempts.process(message, options.simulation.now + effectAfterMs);
  }

  /** Lets a message age again, because its consumer is impaired. */
  interrupt(deliveryId: DeliveryId): void {
    if (this.isOpen(this.all[deliveryId])) this.parts.ring.interruptWork(this.all[deliveryId].messageId);
  }

  /** Stops the ageing of a message, because its consumer is healthy again. */
  resume(deliveryId: DeliveryId): void {
    const { options, ring, ages } = this.parts;
    const delivery = this.all[deliveryId];
    if (!this.isOpen(delivery)) return;
    ages.note(delivery.messageId, Math.max(options.simulation.now, delivery.fetchedMs));
    ring.hold(delivery.messageId, true);
  }

  /** The broker takes a message back, which does not count as an attempt. */
  takeBack(deliveryId: DeliveryId): void {
    const delivery = this.all[deliveryId];
    if (this.isOpen(delivery)) {
      this.parts.counts.redelivered++;
      this.parts.putBack(delivery.messageId);
    }
    this.stopWaiting(deliveryId);
  }

  /** Takes back the deliveries of crashed brokers, the newest first, so that they return in their order. Their consumers work on. */
  forget(): void {
    const { all, parts } = this;
    for (const deliveryId of sort(all.keys(), (id) => -all[id].messageId)) {
      if (parts.brokers?.hasCrashed(all[deliveryId].partition) !== true) continue;
      all[deliveryId].isForgotten = true;
      this.takeBack(deliveryId);
    }
  }

  /** The consumer no longer has a message. */
  leave(deliveryId: DeliveryId): void {
    this.all[deliveryId].isWithConsumer = false;
    if (!this.all[deliveryId].isAwaited) this.idle.push(deliveryId);
  }

  /** Whether the broker waits for the acknowledgement of a message that no other consumer has acknowledged. */
  isOpen({ isAwaited, messageId }: Delivery): boolean {
    return isAwaited && !this.parts.ring.isFinished(messageId);
  }

  private fail({ messageId, lock }: Delivery, pauseMs: number): void {
    const { options, ring, attempts, locks } = this.parts;
    const retryMs = attempts.fail(messageId, options.simulation.now, pauseMs);
    if (locks === undefined || ring.isFinished(messageId)) return;
    locks.extend(lock, retryMs);
    this.parts.putBack(messageId);
  }

  /** A message that is not acknowledged in time becomes visible to other consumers. Its consumer does not know that. */
  private timeOut(deliveryId: DeliveryId): void {
    const { parts } = this;
    const delivery = this.all[deliveryId];
    const nowMs = parts.options.simulation.now;
    // The record may belong to another delivery by now.
    if (!delivery.isAwaited || delivery.dueMs !== nowMs) return;
    if (this.isOpen(delivery)) {
      parts.ages.note(delivery.messageId, nowMs);
      this.fail(delivery, 0);
      this.onOverdue(delivery);
    }
    this.stopWaiting(deliveryId);
    parts.releaseFinished();
  }

  private stopWaiting(deliveryId: DeliveryId): void {
    const delivery = this.all[deliveryId];
    if (!delivery.isAwaited) return;
    delivery.isAwaited = false;
    if (!delivery.isWithConsumer) this.idle.push(deliveryId);
    this.parts.locks?.release(delivery.lock);
  }
}
