import { Table } from "../../kernel/table.ts";

/** The number that stands for no message. */
export const NO_MESSAGE = -1;

/** In place of the following message: the message is in no list. */
const UNLISTED = -2;

/** Bits of a message's state. */
const FINISHED = 1;
/** A consumer has the message, and has not acknowledged it. */
const HELD = 2;
/** A healthy consumer works on the message, which does not age meanwhile. */
const AT_WORK = 4;
/** The message was processed before, and only its acknowledgement is missing. It does not age. */
const HANDLED = 8;
/** The message is dropped if it returns to its list. */
const EXPIRED = 16;
const AGELESS = FINISHED | AT_WORK | HANDLED;

/** Messages in a ring, by number. */
class MessageTable extends Table {
  protected messages = new Int32Array(this.room);
  protected published = new Float64Array(this.room);
  protected attempts = new Uint8Array(this.room);
  protected states = new Uint8Array(this.room);
  protected partitions = new Uint16Array(this.room);
  /** The next message in the list of its partition. */
  protected following = new Float64Array(this.room);
}

/**
 * Unfinished messages by number, in a ring that grows. Waiting messages form a list for each partition, in the order
 * in which consumers take them.
 */
export class MessageRing extends MessageTable {
  first = 0;
  next = 0;
  /** Number of messages that consumers hold. */
  held = 0;
  /** No message before this one ages. */
  private ageingFrom = 0;
  private indexMask = 63;
  /** By partition: first and last message of its list, and its length. */
  private readonly heads: Float64Array;
  private readonly tails: Float64Array;
  readonly waiting: Int32Array;

  constructor(partitions: number) {
    super(64);
    this.heads = new Float64Array(partitions).fill(NO_MESSAGE);
    this.tails = new Float64Array(partitions).fill(NO_MESSAGE);
    this.waiting = new Int32Array(partitions);
  }

  get isEmpty(): boolean {
    return this.first === this.next;
  }

  /** Adds a message that was published at ms, and returns its number. The message is not in a list yet. */
  add(message: number, ms: number, partition: number): number {
    if (this.next - this.first > this.indexMask) this.enlarge();
    const number = this.next++;
    const at = number & this.indexMask;
    this.messages[at] = message;
    this.published[at] = ms;
    this.attempts[at] = 0;
    this.states[at] = 0;
    this.following[at] = UNLISTED;
    this.partitions[at] = partition;
    return number;
  }

  message(number: number): number {
    return this.messages[number & this.indexMask];
  }

  publishedMs(number: number): number {
    return this.published[number & this.indexMask];
  }

  partition(number: number): number {
    return this.partitions[number & this.indexMask];
  }

  move(number: number, partition: number): void {
    this.partitions[number & this.indexMask] = partition;
  }

  tries(number: number): number {
    return this.attempts[number & this.indexMask];
  }

  countTry(number: number): void {
    const at = number & this.indexMask;
    this.attempts[at] = this.attempts[at] + 1;
  }

  finish(number: number): void {
    if (this.has(number, HELD)) this.held--;
    this.states[number & this.indexMask] = FINISHED;
  }

  isFinished(number: number): boolean {
    return number < this.first || this.has(number, FINISHED);
  }

  /** Notes that a consumer has a message. With `isAtWork`, the message stops ageing. */
  hold(number: number, isAtWork: boolean): void {
    if (!this.has(number, HELD)) this.held++;
    this.mark(number, isAtWork ? HELD | AT_WORK : HELD);
  }

  /** Notes that no consumer has a message any more. */
  release(number: number): void {
    if (this.has(number, HELD)) this.held--;
    this.unmark(number, HELD);
    this.interruptWork(number);
  }

  /** Lets a message age again, because the work on it has stalled. */
  interruptWork(number: number): void {
    if (!this.has(number, AT_WORK)) return;
    this.unmark(number, AT_WORK);
    this.ageingFrom = Math.min(this.ageingFrom, number);
  }

  markHandled(number: number): void {
    this.mark(number, HANDLED);
  }

  markExpired(number: number): void {
    this.mark(number, EXPIRED);
  }

  isExpired(number: number): boolean {
    return this.has(number, EXPIRED);
  }

  isAgeing(number: number): boolean {
    return !this.has(number, AGELESS);
  }

  /** The first message that ages, or NO_MESSAGE. */
  get firstAgeing(): number {
    let number = Math.max(this.first, this.ageingFrom);
    while (number < this.next && !this.isAgeing(number)) number++;
    this.ageingFrom = number;
    return number < this.next ? number : NO_MESSAGE;
  }

  private has(number: number, bits: number): boolean {
    return (this.states[number & this.indexMask] & bits) !== 0;
  }

  private mark(number: number, bits: number): void {
    this.states[number & this.indexMask] |= bits;
  }

  private unmark(number: number, bits: number): void {
    this.states[number & this.indexMask] &= ~bits;
  }

  /** Removes finished messages from the old end of the ring. */
  dropFinished(): void {
    while (this.first < this.next && this.has(this.first, FINISHED)) this.first++;
  }

  /** Appends a message to its partition's list. Returns whether the list was empty. */
  enqueue(number: number): boolean {
    const partition = this.partition(number);
    const last = this.tails[partition];
    this.following[number & this.indexMask] = NO_MESSAGE;
    this.tails[partition] = number;
    this.waiting[partition] = this.waiting[partition] + 1;
    if (last === NO_MESSAGE) this.heads[partition] = number;
    else this.following[last & this.indexMask] = number;
    return last === NO_MESSAGE;
  }

  /** Puts a message before all others in its partition's list. Returns whether the list was empty. */
  enqueueFirst(number: number): boolean {
    const partition = this.partition(number);
    const first = this.heads[partition];
    if (first === NO_MESSAGE) return this.enqueue(number);
    this.following[number & this.indexMask] = first;
    this.heads[partition] = number;
    this.waiting[partition] = this.waiting[partition] + 1;
    return false;
  }

  /** Puts a message before all later ones in its partition's list. Returns whether the list was empty. */
  enqueueInOrder(number: number): boolean {
    const { following, indexMask } = this;
    const partition = this.partition(number);
    let before = this.heads[partition];
    if (before === NO_MESSAGE || before > number) return this.enqueueFirst(number);
    while (following[before & indexMask] !== NO_MESSAGE && following[before & indexMask] < number)
      before = following[before & indexMask];
    if (before === this.tails[partition]) return this.enqueue(number);
    following[number & indexMask] = following[before & indexMask];
    following[before & indexMask] = number;
    this.waiting[partition] = this.waiting[partition] + 1;
    return false;
  }

  isListed(number: number): boolean {
    return this.following[number & this.indexMask] !== UNLISTED;
  }

  /** Takes a message out of its partition's list. The search is short for old messages, which are near the front. */
  remove(number: number): void {
    const { following, indexMask } = this;
    const partition = this.partition(number);
    let before = this.heads[partition];
    if (before === number) {
      this.dequeue(partition);
      return;
    }
    while (following[before & indexMask] !== number) before = following[before & indexMask];
    following[before & indexMask] = following[number & indexMask];
    following[number & indexMask] = UNLISTED;
    if (this.tails[partition] === number) this.tails[partition] = before;
    this.waiting[partition] = this.waiting[partition] - 1;
  }

  /** The first waiting message of a partition, or NO_MESSAGE. */
  head(partition: number): number {
    return this.heads[partition];
  }

  dequeue(partition: number): number {
    const number = this.heads[partition];
    const following = this.following[number & this.indexMask];
    this.following[number & this.indexMask] = UNLISTED;
    this.heads[partition] = following;
    if (following === NO_MESSAGE) this.tails[partition] = NO_MESSAGE;
    this.waiting[partition] = this.waiting[partition] - 1;
    return number;
  }

  private enlarge(): void {
    this.moveInto(new MessageTable(2 * this.room), true);
    this.indexMask = this.room - 1;
  }
}
