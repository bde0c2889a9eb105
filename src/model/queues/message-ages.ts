import { sum } from "d3-array";
import { NEVER } from "../base/never.ts";
import type { MessageId } from "../base/numbers.ts";
import { type MessageRing, NO_MESSAGE } from "./message-ring.ts";
import { Spill } from "./spill.ts";

/** How old the unfinished messages of a queue are: in the queue, with its consumers, or still at their publishers. */
export class MessageAges {
  private readonly ring: MessageRing;
  /** All buffers in which publishers keep messages. */
  private readonly buffers: Spill[] = [];
  /** Messages that wait for a path or a broker, by send buffer. The queue has not counted them yet. */
  private readonly sendBuffers = new Map<number, Spill>();
  /** The highest age that a message has reached since the last `takePeakMs` [ms]. */
  private peakMs = -0;

  constructor(ring: MessageRing) {
    this.ring = ring;
  }

  /** Age of the oldest message [ms]; 0 without messages. */
  oldestMs(nowMs: number): number {
    return Math.max(0, nowMs - this.earliestMs(this.ring.oldestAgeing));
  }

  recentPeakMs(nowMs: number): number {
    return Math.max(this.peakMs, this.oldestMs(nowMs));
  }

  takePeakMs(nowMs: number): number {
    const peakMs = this.recentPeakMs(nowMs);
    this.peakMs = 0;
    return peakMs;
  }

  /** Records the age of the oldest message, which may leave now. */
  noteOldest(nowMs: number): void {
    this.peakMs = this.recentPeakMs(nowMs);
  }

  /** Records the age that a message has at atMs. */
  note(id: MessageId, atMs: number): void {
    const { ring } = this;
    if (ring.isAgeing(id)) this.noteAge(atMs - ring.publishedMs(id));
  }

  noteAge(ageMs: number): void {
    this.peakMs = Math.max(this.peakMs, ageMs);
  }

  /** All messages published before this time are acknowledged, dead or lost [ms]. */
  watermarkMs(nowMs: number): number {
    const { ring } = this;
    let earliestMs = Math.min(nowMs, this.earliestMs(NO_MESSAGE));
    for (let id = ring.first; id < ring.next; id++)
      if (!ring.isFinished(id)) earliestMs = Math.min(earliestMs, ring.publishedMs(id));
    return earliestMs;
  }

  /** Adds a buffer of publishers, whose messages age. */
  addBuffer(): Spill {
    const buffer = new Spill();
    this.buffers.push(buffer);
    return buffer;
  }

  /** The messages that wait in one send buffer of a publisher. */
  sendBuffer(buffer: number): Spill {
    const waiting = this.sendBuffers.get(buffer) ?? this.addBuffer();
    this.sendBuffers.set(buffer, waiting);
    return waiting;
  }

  get atPublishers(): number {
    return sum(this.sendBuffers.values(), ({ size }) => size);
  }

  /** The earliest publication of a message in the ring and of all messages at publishers [ms]; Infinity without messages. */
  private earliestMs(id: MessageId): number {
    const { ring, buffers } = this;
    let earliestMs = id === NO_MESSAGE ? NEVER : ring.publishedMs(id);
    for (let i = 0; i < buffers.length; i++) earliestMs = Math.min(earliestMs, buffers[i].oldestMs);
    return earliestMs;
  }
}
