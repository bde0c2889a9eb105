import type { Simulation } from "../../kernel/simulation.ts";
import type { MessageId } from "../base/numbers.ts";
import { type MessageRing, NO_MESSAGE } from "./message-ring.ts";
import { OldestFirst } from "./oldest-first.ts";
import type { OrderLocks } from "./order-locks.ts";
import type { MessageQueueOptions } from "./queue-options.ts";

/** The lock of one user. Its record is reused when it has neither messages nor holders. */
class UserLock {
  user = 0;
  /** Deliveries and pauses before a retry. */
  holders = 0;
  /** Number of the user's unfinished messages, the oldest of them, and the last message that has entered. */
  messages = 0;
  first: MessageId = NO_MESSAGE;
  last: MessageId = NO_MESSAGE;
}

/**
 * One lock for each user, like the message groups of SQS FIFO. Blocked messages stay in the queue's only list, where they expire or are
 * dropped like all others. This class finds the messages that are not blocked.
 */
export class UserLocks implements OrderLocks {
  /** Number of messages whose lock is free. */
  readable = 0;
  private readonly simulation: Simulation;
  private readonly ring: MessageRing;
  private readonly userOf: (message: number) => number;
  private readonly onReadable: () => void;
  private readonly all: UserLock[] = [];
  private readonly idle: number[] = [];
  private readonly lockOfUser = new Map<number, number>();
  /** The first message of each free lock. Entries that were finished or locked since are skipped. */
  private readonly firsts = new OldestFirst();
  private readonly releaseHandler: number;

  /** @param onReadable called when a lock with messages has become free */
  constructor(
    { simulation, name }: MessageQueueOptions,
    ring: MessageRing,
    userOf: (message: number) => number,
    onReadable: () => void,
  ) {
    this.simulation = simulation;
    this.ring = ring;
    this.userOf = userOf;
    this.onReadable = onReadable;
    this.releaseHandler = simulation.register((lock) => this.release(lock), `${name} retry in order`);
  }

  /** Adds a message that has entered the queue. */
  add(id: MessageId): void {
    const user = this.userOf(this.ring.message(id));
    const number = this.lockOfUser.get(user) ?? this.create(user);
    const lock = this.all[number];
    this.ring.joinLock(id, number, lock.messages === 0 ? NO_MESSAGE : lock.last);
    lock.last = id;
    if (lock.holders === 0) this.readable++;
    if (lock.messages++ > 0) return;
    lock.first = id;
    this.updateFirst(number);
  }

  /** Removes a message that was finished. */
  remove(id: MessageId): void {
    const number = this.ring.lock(id);
    const lock = this.all[number];
    lock.messages--;
    if (lock.holders === 0) this.readable--;
    if (id !== lock.first) return;
    lock.first = this.ring.nextOfLock(id);
    this.updateFirst(number);
  }

  /** The message that follows `previous` in a batch: the same user's next, or else the oldest that is not blocked, or NO_MESSAGE. */
  next(previous: MessageId): MessageId {
    const { ring, firsts } = this;
    const ofSameUser = previous === NO_MESSAGE ? NO_MESSAGE : ring.nextOfLock(previous);
    if (ofSameUser !== NO_MESSAGE) return ofSameUser;
    for (; !firsts.isEmpty; firsts.removeOldest()) {
      const id = firsts.oldest;
      if (!ring.isFinished(id) && this.all[ring.lock(id)].holders === 0) return id;
    }
    return NO_MESSAGE;
  }

  acquire(id: MessageId): number {
    const number = this.ring.lock(id);
    const lock = this.all[number];
    if (lock.holders++ === 0) this.readable -= lock.messages;
    return number;
  }

  extend(number: number, untilMs: number): void {
    this.all[number].holders++;
    this.simulation.post(untilMs, this.releaseHandler, number);
  }

  release(number: number): void {
    const lock = this.all[number];
    if (--lock.holders > 0) return;
    this.readable += lock.messages;
    this.updateFirst(number);
    if (lock.messages > 0) this.onReadable();
  }

  private create(user: number): number {
    const number = this.idle.pop() ?? this.all.push(new UserLock()) - 1;
    this.all[number].user = user;
    this.lockOfUser.set(user, number);
    return number;
  }

  /** Lists the first message of a free lock, or deletes the lock if it has no messages. */
  private updateFirst(number: number): void {
    const { user, holders, first } = this.all[number];
    if (holders > 0) return;
    if (first !== NO_MESSAGE) this.firsts.add(first, this.ring.publishedMs(first));
    else {
      this.lockOfUser.delete(user);
      this.idle.push(number);
    }
  }
}
