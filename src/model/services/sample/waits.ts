/** Waits that other calls copy. A *follower* waits as long as its *leader* did, and its wait ends in the same way. */
import type { CallEnding, TaskSlot } from "../../base/numbers.ts";
import { TRY_ENDINGS } from "../link.ts";

/** Endings that only waits have. An overload control has refused the task, or a full queue has discarded it without an answer. */
export const ENDING_TURNED_AWAY: CallEnding = TRY_ENDINGS.length;
export const ENDING_DROPPED: CallEnding = TRY_ENDINGS.length + 1;
/** The answer is good, and ends its request (`isFinal`). */
export const ENDING_FINAL: CallEnding = TRY_ENDINGS.length + 2;

/** Gets the end of a copied wait. `tag` tells a task from later ones in the same record. */
export type Resume = (task: TaskSlot, tag: number, atMs: number, ending: CallEnding) => void;

interface Follower {
  readonly resume: Resume;
  readonly task: TaskSlot;
  readonly tag: number;
  readonly fromMs: number;
  readonly next: Follower | undefined;
}

const OPEN = -1;

export class Wait {
  begunMs = -0;
  tookMs = -0;
  ending: CallEnding = 0;
  /** The number of real waits that it stands for, if that differs within its log. */
  weight = 1;
  /** For an answer: the slot of its sample server. */
  slot = 0;
  /** For an answer: the `RequestId` of its call. */
  user = 0;
  step = 0;
  call = 0;
  /** For a try that has reached a sampled service of its region: its time on the way there and back; otherwise -1 [ms]. */
  wayMs = -0;
  /** For a try or an answer: whether it has waited for a server to accept its connection. */
  isConnecting = false;
  private followers: Follower | undefined = undefined;

  get isOpen(): boolean {
    return this.tookMs === OPEN;
  }

  /** How long it took, or has taken so far [ms]. */
  lengthAt(nowMs: number): number {
    return this.isOpen ? nowMs - this.begunMs : this.tookMs;
  }

  begin(nowMs: number): void {
    this.begunMs = nowMs;
    this.tookMs = OPEN;
    this.wayMs = -1;
    this.isConnecting = false;
  }

  end(nowMs: number, ending: CallEnding): void {
    const { followers } = this;
    const tookMs = nowMs - this.begunMs;
    this.tookMs = tookMs;
    this.ending = ending;
    this.followers = undefined;
    for (let follower = followers; follower !== undefined; follower = follower.next)
      follower.resume(follower.task, follower.tag, follower.fromMs + tookMs, ending);
  }

  /** The leader began before its follower, so its end is known in time. */
  follow(resume: Resume, task: TaskSlot, tag: number, fromMs: number): void {
    if (this.isOpen) this.followers = { resume, task, tag, fromMs, next: this.followers };
    else resume(task, tag, fromMs + this.tookMs, this.ending);
  }
}

/** The latest waits for one thing, numbered in the order in which they began. */
export class WaitLog {
  count = 0;
  private readonly ring: Wait[] = [];
  private readonly size: number;
  private cursor = 0;
  /** The wait that `anotherBefore` was last asked for, and how often. */
  private asked = -1;
  private repeats = 0;

  /** @param size a power of two */
  constructor(size: number) {
    this.size = size;
  }

  get oldest(): number {
    return Math.max(0, this.count - this.size);
  }

  /** The mean time between the beginnings of its waits [ms]. */
  get meanGapMs(): number {
    const gaps = this.count - 1 - this.oldest;
    return gaps > 0 ? (this.at(this.count - 1).begunMs - this.at(this.oldest).begunMs) / gaps : 0;
  }

  at(number: number): Wait {
    return this.ring[number & (this.size - 1)];
  }

  begin(nowMs: number): Wait {
    const slot = this.count++ & (this.size - 1);
    // An open wait still belongs to its task.
    if (slot === this.ring.length || this.ring[slot].isOpen) this.ring[slot] = new Wait();
    const wait = this.ring[slot];
    wait.begin(nowMs);
    return wait;
  }

  /** Adds a wait that has just ended, as if it began now. */
  add(nowMs: number, tookMs: number, ending: CallEnding): void {
    const wait = this.begin(nowMs);
    wait.tookMs = tookMs;
    wait.ending = ending;
  }

  /** The wait `back` before the last that had begun at a time, or a later one if it is older than `ageMaxMs` then. */
  before(atMs: number, back: number, ageMaxMs: number): Wait | undefined {
    return this.count === 0 ? undefined : this.at(this.numberBefore(atMs, back, ageMaxMs));
  }

  /** Any of the waits since a time, or the last one. @param draw from 0 to below 1 */
  anySince(fromMs: number, draw: number): Wait | undefined {
    if (this.count === 0) return undefined;
    const first = this.lastAt(fromMs);
    return this.at(first + Math.floor(draw * (this.count - first)));
  }

  /** Like `before`, but an older wait each time until there is a new one. Parallel calls do not all take the same time. */
  anotherBefore(atMs: number, back: number, ageMaxMs: number): Wait | undefined {
    if (this.count === 0) return undefined;
    const number = this.numberBefore(atMs, back, ageMaxMs);
    this.repeats = number === this.asked ? this.repeats + 1 : 0;
    this.asked = number;
    return this.at(number - (this.repeats % (number + 1 - this.oldest)));
  }

  private numberBefore(atMs: number, back: number, ageMaxMs: number): number {
    const last = this.lastAt(atMs);
    let number = Math.max(this.oldest, last - back);
    while (number < last && this.at(number).begunMs < atMs - ageMaxMs) number++;
    return number;
  }

  /** The number of the last wait that had begun at a time, or else of the oldest one. */
  lastAt(atMs: number): number {
    const { oldest, count } = this;
    let number = Math.max(oldest, this.cursor);
    while (number + 1 < count && this.at(number + 1).begunMs <= atMs) number++;
    while (number > oldest && this.at(number).begunMs > atMs) number--;
    this.cursor = number;
    return number;
  }
}

/** The number of waits that a sample server keeps of each kind. */
export const LOG_SIZE = 128;
