import { MESSAGE_FIELDS } from "./inbox.ts";
import { InvariantError } from "./invariant.ts";
import type { Delivery, Outbox } from "./outbox.ts";
import {
  boardsOf,
  ENDED,
  FLAGS,
  MAILBOX,
  PROGRESS,
  putIn,
  RECORD,
  readCountIndex,
  type SharedMail,
  SLEEPERS,
  STOPPED,
  wake,
} from "./shared-mail.ts";

/**
 * How often a thread polls for the other threads before it sleeps. They are usually ready within microseconds, and waking up takes longer.
 * The number doubles when polling succeeded, and halves when it did not, because then other processes use the cores.
 */
const POLLS_MIN = 250;
const POLLS_MAX = 16_000;
/** Maximum sleep of a thread while a mailbox is full [ms]. */
const NAP_MS = 1;
/** Steps in a window. With more, threads can drift further apart before one waits, but poll more often. */
const STEPS = 2;
/** Part in the error of a thread that ends because another thread has ended. */
export const EXCHANGE = "exchange";
/** A window is shorter than the fastest message by this much, so that rounding makes no message late. */
const EPSILON = 1e-9;

/** Thrown in a waiting thread when the run is stopped. */
export class StoppedError extends Error {}

/**
 * One thread's end of the mail between threads.
 *
 * All threads take the same steps. A step is a part of a window, and a window is the shortest time that a message
 * between threads takes. At the end of a step a thread hands over its mail. It may begin the next step unless another
 * thread is a whole window behind, so a thread that is briefly busy does not hold up the others.
 *
 * All threads call `close`, `agree` and `earliest` in the same order and equally often. Their values are stored in two places in turn, so
 * that the next round does not overwrite a value that is still being read.
 */
export class Exchange {
  /** Groups that run on this thread. */
  readonly here: readonly number[];
  /** Length of a step [ms]. */
  readonly stepMs: number;

  private readonly self: number;
  private readonly threads: number;
  private readonly threadOf: (district: number) => number;
  private readonly control: Int32Array;
  private readonly boards: Int32Array;
  private readonly times: Float64Array;
  private readonly mailboxes: Mailboxes;
  private done = 0;
  private polls = POLLS_MIN;
  private parity = 0;
  /** Work that a thread does while it waits, because it will be needed later. Returns false when there is none. */
  workAhead: () => boolean = () => false;

  constructor(options: {
    mail: SharedMail;
    self: number;
    here: readonly number[];
    /** The thread that runs a district. */
    threadOf: (district: number) => number;
    /** Every message between threads takes at least this long [ms]. */
    windowMs: number;
  }) {
    this.here = options.here;
    this.stepMs = (options.windowMs * (1 - EPSILON)) / STEPS;
    this.self = options.self;
    this.threads = options.mail.threads;
    this.threadOf = options.threadOf;
    this.control = new Int32Array(options.mail.control);
    this.boards = boardsOf(options.mail.threads);
    this.times = new Float64Array(options.mail.times);
    this.mailboxes = new Mailboxes(options.mail, options.self);
  }

  /** Waits until no thread is a window behind, then delivers the mail for the next step. */
  open(deliver: Delivery): void {
    this.wait(this.done + 1 - STEPS, deliver);
    this.mailboxes.takeAll(deliver);
  }

  /** Ends a step: hands over the outboxes and empties them. */
  close(outboxes: readonly Outbox[], deliver: Delivery): void {
    for (const outbox of outboxes) {
      for (let i = 0; i < outbox.size; i++) this.put(outbox, i, deliver);
      outbox.clear();
    }
    this.mailboxes.tell();
    this.step();
  }

  /** Waits until all threads have taken as many steps as this one, then delivers their mail. */
  meet(deliver: Delivery): void {
    this.wait(this.done, deliver);
    this.mailboxes.takeAll(deliver);
  }

  /** Combines the flags of all threads: true if some are true, or if all are. */
  agree(flag: boolean, what: "some" | "all"): boolean {
    const at = FLAGS + this.turn();
    Atomics.store(this.control, this.boards[this.self] + at, flag ? 1 : 0);
    this.step();
    this.wait(this.done);
    let set = 0;
    for (let thread = 0; thread < this.threads; thread++) {
      set += Atomics.load(this.control, this.boards[thread] + at);
    }
    return what === "some" ? set > 0 : set === this.threads;
  }

  /** The earliest of the times that the threads pass in [ms]. */
  earliest(timeMs: number): number {
    const first = this.threads * this.turn();
    this.times[first + this.self] = timeMs;
    this.step();
    this.wait(this.done);
    return Math.min(...this.times.subarray(first, first + this.threads));
  }

  /** Parity of the next value that threads exchange. */
  private turn(): number {
    this.parity = 1 - this.parity;
    return this.parity;
  }

  private step(): void {
    Atomics.store(this.control, this.boards[this.self], ++this.done);
    if (Atomics.load(this.control, SLEEPERS) > 0) wake(this.control);
  }

  /** Waits until all others have taken `steps` steps. It delivers mail meanwhile, so that no mailbox stays full. */
  private wait(steps: number, deliver?: Delivery): void {
    let isReady = this.othersHave(steps);
    while (!isReady && this.workAhead()) isReady = this.othersHave(steps);
    if (!isReady && !this.poll(steps)) {
      do {
        if (deliver !== undefined) this.mailboxes.takeAll(deliver);
        this.sleepUntil(steps);
      } while (!this.othersHave(steps));
    }
    this.checkAlive();
  }

  /** Polls for a while whether all others have taken `steps` steps. */
  private poll(steps: number): boolean {
    for (let poll = 0; poll < this.polls; poll++) {
      if (!this.othersHave(steps)) continue;
      this.polls = Math.min(2 * this.polls, POLLS_MAX);
      return true;
    }
    this.polls = Math.max(this.polls / 2, POLLS_MIN);
    return false;
  }

  /** Whether all others have taken `steps` steps, or the run has ended, so that waiting is useless. */
  private othersHave(steps: number): boolean {
    const { control, threads } = this;
    for (let thread = 0; thread < threads; thread++) {
      if (thread !== this.self && Atomics.load(control, this.boards[thread]) < steps)
        return Atomics.load(control, ENDED) !== 0;
    }
    return true;
  }

  private checkAlive(): void {
    const ended = Atomics.load(this.control, ENDED);
    if (ended === 0) return;
    if (ended === STOPPED) throw new StoppedError();
    throw new InvariantError(EXCHANGE, "another thread of this run has ended early");
  }

  private sleepUntil(steps: number): void {
    const { control } = this;
    // The order matters: a thread that takes a step after this check sees the sleeper and wakes it.
    Atomics.add(control, SLEEPERS, 1);
    const progress = Atomics.load(control, PROGRESS);
    if (!this.othersHave(steps)) Atomics.wait(control, PROGRESS, progress);
    Atomics.sub(control, SLEEPERS, 1);
  }

  /** Puts message i of an outbox into the right mailbox. */
  private put(outbox: Outbox, i: number, deliver: Delivery): void {
    const thread = this.threadOf(outbox.to[i]);
    if (thread === this.self) {
      outbox.hand(i, deliver);
      return;
    }
    while (this.mailboxes.isFull(thread)) this.nap(deliver);
    outbox.hand(i, this.post);
  }

  private readonly post: Delivery = (to, handler, arg, timeMs, tieKey, from, fields, at) => {
    this.mailboxes.write(this.threadOf(to), to, handler, arg, timeMs, tieKey, from, fields, at);
  };

  /** Waits because a mailbox is full. Wakes its reader, which may itself be waiting for a full mailbox of this thread. */
  private nap(deliver: Delivery): void {
    const { control } = this;
    this.mailboxes.tell();
    this.mailboxes.takeAll(deliver);
    wake(control);
    Atomics.wait(control, PROGRESS, Atomics.load(control, PROGRESS), NAP_MS);
    this.checkAlive();
  }
}

/** Number of messages to read before the sender is notified that the mailbox has free places. */
const TELL_AFTER = MAILBOX / 4;

/**
 * One thread's end of the mailboxes between threads: a ring of records for each sender and receiver. Counts wrap
 * around, because an evening at 1/1 has more messages than an int32 can count, so only their differences are used.
 */
class Mailboxes {
  private readonly self: number;
  private readonly threads: number;
  private readonly control: Int32Array;
  private readonly boards: Int32Array;
  private readonly records: Float64Array;
  /** By thread: messages sent to it, how many of these it is known to have read, and messages read from it. */
  private readonly put: Int32Array;
  private readonly putTaken: Int32Array;
  private readonly taken: Int32Array;
  /** A checksum of prefetched data. It has no meaning. */
  prefetched = -0;

  constructor(mail: SharedMail, self: number) {
    this.self = self;
    this.threads = mail.threads;
    this.control = new Int32Array(mail.control);
    this.boards = boardsOf(mail.threads);
    this.records = new Float64Array(mail.records);
    this.put = new Int32Array(this.threads);
    this.putTaken = new Int32Array(this.threads);
    this.taken = new Int32Array(this.threads);
  }

  isFull(thread: number): boolean {
    if (this.lying(thread) < MAILBOX) return false;
    const at = this.boards[thread] + readCountIndex(this.self);
    this.putTaken[thread] = Atomics.load(this.control, at);
    return this.lying(thread) === MAILBOX;
  }

  /** Writes a message for a thread whose mailbox is not full; `tell` makes it visible. */
  write(
    thread: number,
    to: number,
    handler: number,
    arg: number,
    timeMs: number,
    tieKey: number,
    from: number,
    fields: Float64Array,
    at: number,
  ): void {
    const { records } = this;
    const count = this.put[thread];
    const place = this.place(this.self, thread, count);
    records[place] = to;
    records[place + 1] = handler;
    records[place + 2] = arg;
    records[place + 3] = timeMs;
    records[place + 4] = tieKey;
    records[place + 5] = from;
    for (let k = 0; k < MESSAGE_FIELDS; k++) records[place + 6 + k] = fields[at + k];
    this.put[thread] = count + 1;
  }

  /** Makes written messages visible to the others. */
  tell(): void {
    const board = this.boards[this.self];
    for (let thread = 0; thread < this.threads; thread++) {
      const at = board + putIn(thread);
      const put = this.put[thread];
      if (put !== this.control[at]) Atomics.store(this.control, at, put);
    }
  }

  /** Delivers all messages from the others. */
  takeAll(deliver: Delivery): void {
    for (let from = 0; from < this.threads; from++) {
      if (from !== this.self) this.take(from, deliver);
    }
  }

  private take(from: number, deliver: Delivery): void {
    const { records } = this;
    const put = Atomics.load(this.control, this.boards[from] + putIn(this.self));
    const taken = this.taken[from];
    if (put === taken) return;
    this.prefetch(from, taken, put);
    for (let i = taken; i !== put; i = (i + 1) | 0) {
      const at = this.place(from, this.self, i);
      deliver(
        records[at],
        records[at + 1],
        records[at + 2],
        records[at + 3],
        records[at + 4],
        records[at + 5],
        records,
        at + 6,
      );
    }
    this.taken[from] = put;
    const notified = this.boards[this.self] + readCountIndex(from);
    if (((put - this.control[notified]) | 0) >= TELL_AFTER) Atomics.store(this.control, notified, put);
  }

  /**
   * Reads one number from each cache line of the messages before any is delivered: fetching many lines takes hardly
   * longer than fetching one.
   */
  private prefetch(from: number, taken: number, put: number): void {
    const { records } = this;
    let prefetched = 0;
    for (let i = taken; i !== put; i = (i + 1) | 0) {
      const at = this.place(from, this.self, i);
      prefetched += records[at] + records[at + RECORD / 2];
    }
    this.prefetched = prefetched;
  }

  private lying(thread: number): number {
    return (this.put[thread] - this.putTaken[thread]) | 0;
  }

  /** Where a message's record begins, given how many came before it. */
  private place(from: number, to: number, count: number): number {
    return ((from * this.threads + to) * MAILBOX + (count & (MAILBOX - 1))) * RECORD;
  }
}
