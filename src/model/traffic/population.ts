import type { RandomStream } from "../../kernel/random.ts";

interface PopulationParams {
  /** Users of this entry at this scale (real users / k), at least 1. */
  users: number;
  /** Minimum time between two shakes of a user [ms]. */
  shakeGap: number;
  /** Maximum number of packets that a user may win, up to 127. */
  winsPerUser: number;
}

/** Number of gaps after which a resting user has stopped playing. This keeps about rate x gap users playing. */
const RESTED_GAPS_MAX = 1.1;
/**
 * Number of neighbouring users from which new players are taken in a row. The data of 64 users is one cache line, that
 * of 4,096 a page. If a round does not reach all users, the remaining pages are never allocated.
 */
const NEIGHBOURS_MIN = 64;
const NEIGHBOURS_MAX = 4096;
/** Minimum number of groups of neighbours, unless these have the minimum size. */
const GROUPS_MIN = 4096;
const PLAYING = 0x80;
const WINS = 0x7f;

/**
 * Chooses the user of each shake, among the users of one region and carrier: 0 to users - 1.
 *
 * Active players are in a queue, in the order of their last shake. The player who has rested longest shakes next if a
 * whole gap has passed; otherwise a new player joins. A player who has rested 10 % longer than a gap has stopped. So
 * no user shakes before the gap is over, and about rate x gap users play, without a random draw for each shake. New
 * players come from a walk through the whole population, in groups of 64 to 4,096 neighbours. Its start and stride are
 * drawn anew for each phase.
 *
 * When all users play, the curve needs more shakes than they can make. Then the player who has rested longest shakes
 * early, and `early` counts it. Not modelled: users with different gaps.
 */
export class Population {
  readonly users: number;
  shakeGap = -0;
  readonly winsPerUser: number;
  /** Shakes before the end of the user's gap, because all users were playing. */
  early = 0;
  /** How long the user of the last shake had rested [ms]; Infinity for a new player. */
  restedMs = Number.POSITIVE_INFINITY;

  /** Number of wins of each user, and a bit for active players. */
  private readonly state: Uint8Array;
  private restedMaxMs = -0;
  private readonly resting = new RestQueue();
  /** The walk: its position, and its stride in groups of neighbours. */
  private walkAt = 0;
  private walkStride = 1;
  private readonly groups: number;
  /** A power of two. */
  private readonly neighbours: number;

  constructor(params: PopulationParams) {
    const { users, shakeGap, winsPerUser } = params;
    if (!(Number.isInteger(users) && users >= 1 && users < 2 ** 31)) {
      throw new RangeError(`users is ${users}, but must be an integer from 1 to 2^31 - 1`);
    }
    if (!(shakeGap >= 0)) throw new RangeError(`shakeGap is ${shakeGap} ms, but must be at least 0`);
    if (!(winsPerUser >= 0 && winsPerUser <= WINS)) {
      throw new RangeError(`winsPerUser is ${winsPerUser}, but must be from 0 to ${WINS}`);
    }
    this.users = users;
    this.winsPerUser = winsPerUser;
    this.setShakeGap(shakeGap);
    this.state = new Uint8Array(users);
    let neighbours = NEIGHBOURS_MIN;
    while (neighbours < NEIGHBOURS_MAX && users >= 2 * neighbours * GROUPS_MIN) neighbours *= 2;
    this.neighbours = neighbours;
    this.groups = Math.ceil(users / neighbours);
  }

  /** Number of active players: about rate x gap. */
  get playing(): number {
    return this.resting.size;
  }

  /** Sets the minimum time between two shakes of a player from now on. */
  setShakeGap(shakeGapMs: number): void {
    this.shakeGap = shakeGapMs;
    this.restedMaxMs = shakeGapMs * RESTED_GAPS_MAX;
  }

  /** Starts a new phase, with other players. Takes two random numbers. */
  startPhase(stream: RandomStream): void {
    this.walkAt = stream.integer(this.groups) * this.neighbours;
    this.walkStride = coprimeNear(1 + stream.integer(this.groups), this.groups);
  }

  /** The user who shakes at nowMs. Calls must be in the order of time. */
  next(nowMs: number): number {
    const { resting } = this;
    while (resting.size > 0) {
      const restedMs = resting.restedMs(nowMs);
      if (restedMs < this.shakeGap) break;
      const user = resting.take();
      if (restedMs <= this.restedMaxMs) {
        this.restedMs = restedMs;
        resting.add(user, nowMs);
        return user;
      }
      this.state[user] = this.state[user] & WINS;
    }
    return this.nextWithoutRested(nowMs);
  }

  /** Prefetches the users of the next n shakes. */
  prefetch(n: number): void {
    this.resting.prefetch(n);
  }

  /** Whether the user may win another packet. */
  mayWin(user: number): boolean {
    return (this.state[user] & WINS) < this.winsPerUser;
  }

  /** Records a win. Returns false, and records nothing, if the user has reached the maximum. */
  win(user: number): boolean {
    if (!this.mayWin(user)) return false;
    this.state[user] = this.state[user] + 1;
    return true;
  }

  /** Chooses a user when no active player has rested for a gap. */
  private nextWithoutRested(nowMs: number): number {
    const { resting } = this;
    let user: number;
    if (resting.size < this.users) {
      this.restedMs = Number.POSITIVE_INFINITY;
      user = this.newPlayer();
    } else {
      this.early++;
      this.restedMs = resting.restedMs(nowMs);
      user = resting.take();
    }
    resting.add(user, nowMs);
    return user;
  }

  private newPlayer(): number {
    for (;;) {
      const user = this.walkAt;
      this.walkAt = this.nextInWalk(user);
      const state = this.state[user];
      if (state < PLAYING) {
        this.state[user] = state | PLAYING;
        return user;
      }
    }
  }

  /** The next user of the walk. */
  private nextInWalk(user: number): number {
    const next = user + 1;
    const { neighbours } = this;
    if ((next & (neighbours - 1)) !== 0 && next < this.users) return next;
    const group = Math.floor(user / neighbours) + this.walkStride;
    return (group < this.groups ? group : group - this.groups) * neighbours;
  }
}

/**
 * The first number from `start` on (modulo `n`) without a common factor with n. A walk with this stride visits all
 * groups.
 */
function coprimeNear(start: number, n: number): number {
  let stride = start;
  while (gcd(stride, n) !== 1) stride = stride >= n ? 1 : stride + 1;
  return stride;
}

function gcd(a: number, b: number): number {
  let x = a;
  let y = b;
  while (y > 0) [x, y] = [y, x % y];
  return x;
}

/** Times are stored in 1/16 ms as int32, which wrap around after 74 hours. */
const TICKS_PER_MS = 16;
const MS_PER_TICK = 1 / TICKS_PER_MS;
/** Cells of a chunk. A user takes two: its number, and when it began to rest. */
const CHUNK_WORDS = 1 << 14;
/** Cells of a cache line. */
const LINE_WORDS = 16;

/**
 * Resting users, first in, first out. Each takes eight bytes, in chunks, so that nothing is copied when there are
 * sixty million of them.
 *
 * A rest is reported up to 1/8 ms too short, never too long, and only up to 37 hours.
 */
export class RestQueue {
  /** Number of resting users. */
  size = 0;
  /** A checksum that keeps the compiler from removing the prefetching reads. */
  prefetchChecksum = 0;

  /** Chunks of the first and the last user, and the positions of the first user and of the next free word. */
  private head: Int32Array = new Int32Array(CHUNK_WORDS);
  private tail: Int32Array = this.head;
  private headAt = 0;
  private tailAt = 0;
  /** Chunks after `head`, up to and including `tail`. */
  private readonly laterChunks: Int32Array[] = [];
  private readonly spare: Int32Array[] = [];

  /** Adds a user who rests from nowMs on. Calls must be in the order of time. */
  add(user: number, nowMs: number): void {
    if (this.tailAt === CHUNK_WORDS) this.openTail();
    const { tail, tailAt } = this;
    tail[tailAt] = user;
    tail[tailAt + 1] = (nowMs * TICKS_PER_MS + 1) | 0;
    this.tailAt = tailAt + 2;
    this.size++;
  }

  /** How long the first user has rested at nowMs [ms]. The queue must not be empty. */
  restedMs(nowMs: number): number {
    const ticks = (((nowMs * TICKS_PER_MS) | 0) - this.head[this.headAt + 1]) | 0;
    return ticks > 0 ? ticks * MS_PER_TICK : 0;
  }

  /**
   * Prefetches the first n users. They have rested for long, so no cache holds their data. This fetches all of it at
   * once.
   */
  prefetch(n: number): void {
    const { head } = this;
    const end = Math.min(this.headAt + 2 * n, CHUNK_WORDS);
    let checksum = 0;
    for (let at = this.headAt; at < end; at += LINE_WORDS) checksum ^= head[at];
    this.prefetchChecksum = checksum;
  }

  /** Removes the first user. The queue must not be empty. */
  take(): number {
    const user = this.head[this.headAt];
    this.headAt += 2;
    this.size--;
    if (this.headAt === CHUNK_WORDS) this.leaveHead();
    return user;
  }

  private openTail(): void {
    this.tail = this.spare.pop() ?? new Int32Array(CHUNK_WORDS);
    this.tailAt = 0;
    this.laterChunks.push(this.tail);
  }

  private leaveHead(): void {
    this.headAt = 0;
    const next = this.laterChunks.shift();
    if (next === undefined) {
      // The last user of the only chunk has left.
      this.tailAt = 0;
      return;
    }
    this.spare.push(this.head);
    this.head = next;
  }
}
