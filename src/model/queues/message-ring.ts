import { Table } from "../../kernel/table.ts";
import type { MessageId } from "../base/numbers.ts";
import { OldestFirst } from "./oldest-first.ts";

/** The id that stands for no message. */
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
/** The message entered after a younger one, for example because it was replayed. */
const OVERTAKEN = 32;
const AGELESS = FINISHED | AT_WORK | HANDLED;

/** Messages in a ring, by id. */
class MessageTable extends Table {
  protected messages = new Int32Array(this.room);
  protected published = new Float64Array(this.room);
  protected attempts = new Uint8Array(this.room);
  protected states = new Uint8Array(this.room);
  protected partitions = new Uint16Array(this.room);
  /** The next and the previous message in the list of its partition. */
  protected following = new Float64Array(this.room);
  protected preceding = new Float64Array(this.room);
  /** Only with `UserLocks`: the message's lock, and the next message with that lock. */
  protected locks = new Int32Array(this.room);
  protected followingOfLock = new Float64Array(this.room);
}

/**
 * Unfinished messages by id, in a ring that grows. Waiting messages form a list for each partition, in the order
 * in which consumers take them.
 */
export class MessageRing extends MessageTable {
  first = 0;
  next = 0;
  /** Number of messages that consumers hold. */
  held = 0;
  /** No message before this one ages. */
  private ageingFrom = 0;
  /** The latest publication so far [ms], and the overtaken messages. Some of these may have stopped ageing. */
  private latestMs = Number.NEGATIVE_INFINITY;
  private readonly overtaken = new OldestFirst();
  private indexMask = 63;
  /** By partition: first and last message of its list, and its length. */
  private readonly heads: Float64Array;
  private readonly tails: Float64Array;
  readonly waiting: Int32Array;
  /** Waiting messages of all partitions. */
  allWaiting = 0;
  /** One bit for each partition with waiting messages. */
  private readonly filled: Int32Array;

  constructor(partitions: number) {
    super(64);
    this.heads = new Float64Array(partitions).fill(NO_MESSAGE);
    this.tails = new Float64Array(partitions).fill(NO_MESSAGE);
    this.waiting = new Int32Array(partitions);
    this.filled = new Int32Array(Math.ceil(partitions / 32));
  }

  /** Adds a message that was published at ms, and returns its id. The message is not in a list yet. */
  add(message: number, ms: number, partition: number): number {
    if (this.next - this.first > this.indexMask) this.enlarge();
    const id = this.next++;
    const at = id & this.indexMask;
    this.messages[at] = message;
    this.published[at] = ms;
    this.attempts[at] = 0;
    this.states[at] = 0;
    this.following[at] = UNLISTED;
    this.partitions[at] = partition;
    if (ms < this.latestMs) {
      this.mark(id, OVERTAKEN);
      this.overtaken.add(id, ms);
    } else this.latestMs = ms;
    return id;
  }

  message(id: MessageId): number {
    return this.messages[id & this.indexMask];
  }

  publishedMs(id: MessageId): number {
    return this.published[id & this.indexMask];
  }

  partition(id: MessageId): number {
    return this.partitions[id & this.indexMask];
  }

  move(id: MessageId, partition: number): void {
    this.partitions[id & this.indexMask] = partition;
  }

  lock(id: MessageId): number {
    return this.locks[id & this.indexMask];
  }

  /** @param previous the last message so far with that lock, or NO_MESSAGE */
  joinLock(id: MessageId, lock: number, previous: MessageId): void {
    this.locks[id & this.indexMask] = lock;
    this.followingOfLock[id & this.indexMask] = NO_MESSAGE;
    if (previous !== NO_MESSAGE) this.followingOfLock[previous & this.indexMask] = id;
  }

  /** The next unfinished message with the same lock, or NO_MESSAGE. */
  nextOfLock(id: MessageId): MessageId {
    let next = id;
    do next = this.followingOfLock[next & this.indexMask];
    while (next !== NO_MESSAGE && this.isFinished(next));
    return next;
  }

  tries(id: MessageId): number {
    return this.attempts[id & this.indexMask];
  }

  countTry(id: MessageId): void {
    const at = id & this.indexMask;
    this.attempts[at] = this.attempts[at] + 1;
  }

  finish(id: MessageId): void {
    if (this.has(id, HELD)) this.held--;
    this.states[id & this.indexMask] = FINISHED;
  }

  isFinished(id: MessageId): boolean {
    return id < this.first || this.has(id, FINISHED);
  }

  /** Notes that a consumer has a message. With `isAtWork`, the message stops ageing. */
  hold(id: MessageId, isAtWork: boolean): void {
    if (!this.has(id, HELD)) this.held++;
    this.mark(id, isAtWork ? HELD | AT_WORK : HELD);
  }

  /** Notes that no consumer has a message any more. */
  release(id: MessageId): void {
    if (this.has(id, HELD)) this.held--;
    this.unmark(id, HELD);
    this.interruptWork(id);
  }

  /** Lets a message age again, because the work on it has stalled. */
  interruptWork(id: MessageId): void {
    if (!this.has(id, AT_WORK)) return;
    this.unmark(id, AT_WORK);
    this.ageingFrom = Math.min(this.ageingFrom, id);
    if (this.has(id, OVERTAKEN)) this.overtaken.add(id, this.publishedMs(id));
  }

  countAtWork(): number {
    let count = 0;
    for (let id = this.first; id < this.next; id++) if (this.has(id, AT_WORK)) count++;
    return count;
  }

  markHandled(id: MessageId): void {
    this.mark(id, HANDLED);
  }

  isHandled(id: MessageId): boolean {
    return this.has(id, HANDLED);
  }

  markExpired(id: MessageId): void {
    this.mark(id, EXPIRED);
  }

  isExpired(id: MessageId): boolean {
    return this.has(id, EXPIRED);
  }

  isAgeing(id: MessageId): boolean {
    return id >= this.first && !this.has(id, AGELESS);
  }

  /** The oldest message that ages, or NO_MESSAGE. */
  get oldestAgeing(): number {
    const { overtaken } = this;
    while (!overtaken.isEmpty && !this.isAgeing(overtaken.oldest)) overtaken.removeOldest();
    let id = Math.max(this.first, this.ageingFrom);
    while (id < this.next && !this.isAgeing(id)) id++;
    this.ageingFrom = id;
    if (!overtaken.isEmpty && this.publishedMs(overtaken.oldest) < this.publishedMs(id))
      return overtaken.oldest;
    return id < this.next ? id : NO_MESSAGE;
  }

  private has(id: MessageId, bits: number): boolean {
    return (this.states[id & this.indexMask] & bits) !== 0;
  }

  private mark(id: MessageId, bits: number): void {
    this.states[id & this.indexMask] |= bits;
  }

  private unmark(id: MessageId, bits: number): void {
    this.states[id & this.indexMask] &= ~bits;
  }

  /** Removes finished messages from the old end of the ring. */
  dropFinished(): void {
    while (this.first < this.next && this.has(this.first, FINISHED)) this.first++;
  }

  /** Appends a message to its partition's list. */
  enqueue(id: MessageId): void {
    this.insert(id, this.tails[this.partition(id)], NO_MESSAGE);
  }

  /** Puts a message before all others in its partition's list. */
  enqueueFirst(id: MessageId): void {
    this.insert(id, NO_MESSAGE, this.heads[this.partition(id)]);
  }

  /** Puts a message before all later ones in its partition's list. The search runs from both ends, because blocked users may fill the front. */
  enqueueInOrder(id: MessageId): void {
    const { following, preceding, indexMask } = this;
    let front = this.heads[this.partition(id)];
    let back = this.tails[this.partition(id)];
    while (front < id && id < back) {
      front = following[front & indexMask];
      back = preceding[back & indexMask];
    }
    if (front === NO_MESSAGE) this.enqueue(id);
    else if (id < front) this.insert(id, preceding[front & indexMask], front);
    else this.insert(id, back, following[back & indexMask]);
  }

  private insert(id: MessageId, before: MessageId, behind: MessageId): void {
    const partition = this.partition(id);
    this.link(partition, before, id);
    this.link(partition, id, behind);
    this.waiting[partition] = this.waiting[partition] + 1;
    this.allWaiting++;
    this.filled[partition >> 5] |= 1 << partition;
  }

  /** Makes two messages neighbours. NO_MESSAGE stands for an end of the list. */
  private link(partition: number, before: MessageId, behind: MessageId): void {
    if (before === NO_MESSAGE) this.heads[partition] = behind;
    else this.following[before & this.indexMask] = behind;
    if (behind === NO_MESSAGE) this.tails[partition] = before;
    else this.preceding[behind & this.indexMask] = before;
  }

  isListed(id: MessageId): boolean {
    return this.following[id & this.indexMask] !== UNLISTED;
  }

  /** Takes a message out of its partition's list. */
  remove(id: MessageId): void {
    const at = id & this.indexMask;
    const partition = this.partitions[at];
    this.link(partition, this.preceding[at], this.following[at]);
    this.following[at] = UNLISTED;
    this.waiting[partition] = this.waiting[partition] - 1;
    this.allWaiting--;
    if (this.waiting[partition] === 0) this.filled[partition >> 5] &= ~(1 << partition);
  }

  /** The first partition from this one on that has waiting messages, or else the number of partitions. */
  nextFilled(partition: number): number {
    const { filled } = this;
    let word = partition >> 5;
    let bits = filled[word] & (-1 << partition);
    while (bits === 0 && ++word < filled.length) bits = filled[word];
    return bits === 0 ? this.waiting.length : 32 * word + 31 - Math.clz32(bits & -bits);
  }

  /** The first waiting message of a partition, or NO_MESSAGE. */
  head(partition: number): number {
    return this.heads[partition];
  }

  dequeue(partition: number): number {
    const id = this.heads[partition];
    this.remove(id);
    return id;
  }

  private enlarge(): void {
    this.moveInto(new MessageTable(2 * this.room), true);
    this.indexMask = this.room - 1;
  }
}
