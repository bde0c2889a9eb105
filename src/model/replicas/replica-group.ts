import type { Distribution } from "../../kernel/distribution.ts";
import { InvariantError } from "../../kernel/invariant.ts";
import type { RandomStream } from "../../kernel/random.ts";
import { NEVER } from "../base/never.ts";
import type { ApplyLimit } from "./appliers.ts";
import { type CopyPlaces, ReplicaDelays } from "./replica-delays.ts";
import { type Failover, type FailoverDelays, Replicas } from "./replicas.ts";
import { type Recorder, Staleness } from "./staleness.ts";
import { APART, MISSED } from "./write-log.ts";

/** One-way times of a write, its acknowledgement, a read, and its reply. */
export interface Legs {
  write: Distribution;
  ack: Distribution;
  read: Distribution;
  reply: Distribution;
}

export interface ReplicaGroupOptions {
  name: string;
  /** N, W and R: number of copies, of answers before a write is acknowledged, and of copies read. */
  replicas: number;
  write: number;
  read: number;
  /**
   * `log`: a primary orders the writes, and copies receive them in that order; those beyond the W-th are asynchronous.
   * `independent`: every replica gets every write at once and applies it when it arrives (WARS, Bailis 2012).
   */
  discipline: "log" | "independent";
  /** Which replica answers a read with R = 1 in `log`: any up-to-date one, or only the primary. Default any. */
  readFrom?: "any" | "primary";
  /** One-way times [ms]. */
  legsMs: Legs;
  /** Network delay of each copy, in addition to its legs; default: the legs include it. */
  places?: CopyPlaces | undefined;
  /** Extra time of a copy beyond the W-th in `log` [ms]; default none. */
  asyncLag?: Distribution;
  /** In `log`: how long a primary waits for the W-th answer before it acknowledges alone [ms]; default: forever. */
  ackTimeout?: number | undefined;
  /** In `log`: how fast a replica applies the writes that it has acknowledged; default: at once. */
  applyLimit?: ApplyLimit | undefined;
  /** How long a replica that was down takes to catch up [ms], as an upper bound with `catchUpFactor`. */
  recovery: number;
  /** Speed at which a replica applies missed writes, relative to their original rate, > 1; default: always `recovery`. */
  catchUpFactor?: number | undefined;
  /** In `log`: time until another replica is primary; default: none. */
  failover?: FailoverDelays;
  stream: RandomStream;
  /** Draws the side of each caller while the group is divided; default: all on one side. */
  sidesStream?: RandomStream;
  /** Receives the age of writes that stale reads missed [ms]. */
  stalenessMs?: Recorder;
  /** Maximum number of stored writes; default 2^20. */
  versionsMax?: number;
}

/** @throws InvariantError if N copies cannot have these quorums */
function expectQuorums({ name, replicas: n, write, read }: ReplicaGroupOptions): void {
  if (Number.isInteger(n) && n >= 1 && n <= 64 && write >= 1 && write <= n && read >= 1 && read <= n) return;
  throw new InvariantError(name, `N=${n}, W=${write}, R=${read} is no replica group`);
}

/** How long a draw of a copy's lag is used. */
const LAG_HOLD_MS = 1000;
/**
 * How long the slowest copy stays the same. When another copy becomes the slowest, the previous one has caught up, which should
 * not happen early.
 */
const RANK_HOLD_MS = 60_000;
const ENTRIES_MAX = 2 ** 20;

/**
 * N copies of a set's data: a write is acknowledged by the W-th parallel answer, and a read asks R.
 *
 * Results are computed at once: `write` returns when it is acknowledged, `read` when it is answered; Infinity when
 * too few replicas are up. Staleness is measured: a read is stale if it misses a write that was acknowledged when it
 * began. Formulas, disciplines and limits: docs/explanation/eventual-consistency.md.
 */
export class ReplicaGroup {
  readonly name: string;
  readonly replicas: number;
  /** Number of the last write. Pass it to later calls as `previous` and `version`. */
  version = -1;
  /** Staleness of the last read, and of all reads. */
  staleness: Staleness;

  writes = 0;
  writesUnavailable = 0;
  reads = 0;
  readsUnavailable = 0;

  private readonly state: Replicas;
  private readonly w: number;
  private readonly r: number;
  private readonly ordered: boolean;
  private readonly primaryOnly: boolean;
  private readonly legsMs: Legs;
  private ways: ReplicaDelays;
  private readonly legOrder: LegOrder;
  private readonly asyncLags: AsyncLags | undefined;
  private readonly semiSync: SemiSync | undefined;
  private readonly stream: RandomStream;
  private readonly sidesStream: RandomStream;
  private pickedBy = 0;
  private asked = -1;
  /** Share of the callers on the cut-off side, and the side of the current caller. */
  private cutOffShare = 0;
  private side = 0;

  /** By replica: the time that faults add until a write reaches it [ms]. */
  private readonly addedLagMs: Float64Array;

  /** Buffers for one operation, by replica. */
  private readonly leftMs: Float64Array;
  private readonly thereMs: Float64Array;
  private readonly backAgainMs: Float64Array;
  private readonly sorted: Float64Array;

  constructor(options: ReplicaGroupOptions) {
    const { replicas: n, write, read } = options;
    this.name = options.name;
    this.replicas = n;
    expectQuorums(options);
    this.w = write;
    this.r = read;
    this.ordered = options.discipline === "log";
    this.primaryOnly = options.readFrom === "primary";
    this.legsMs = options.legsMs;
    this.ways = new ReplicaDelays(n, options.places);
    this.stream = options.stream;
    this.sidesStream = options.sidesStream ?? options.stream;
    const { asyncLag, ackTimeout } = options;
    this.legOrder = new LegOrder(n, RANK_HOLD_MS, options.stream);
    if (asyncLag !== undefined) this.asyncLags = new AsyncLags(n, asyncLag, LAG_HOLD_MS, options.stream);
    if (ackTimeout !== undefined) this.semiSync = new SemiSync(ackTimeout);
    this.staleness = new Staleness(options.stalenessMs);
    const { recovery, catchUpFactor, failover, applyLimit, versionsMax = ENTRIES_MAX } = options;
    const { ordered } = this;
    this.state = new Replicas({
      count: n,
      write,
      ordered,
      recovery,
      catchUpFactor,
      failover,
      applyLimit,
      versionsMax,
    });
    this.addedLagMs = new Float64Array(n);
    this.leftMs = new Float64Array(n);
    this.thereMs = new Float64Array(n);
    this.backAgainMs = new Float64Array(n);
    this.sorted = new Float64Array(n);
  }

  /** The replica that orders the writes in `log`; -1 without a majority. */
  get primary(): number {
    return this.state.leader.replica;
  }

  /** Changes of the primary. */
  get failovers(): readonly Failover[] {
    return this.state.leader.failovers;
  }

  /** Writes forgotten early because the log was full. With any, staleness is a lower bound. */
  get droppedEarly(): number {
    return this.state.log.droppedEarly;
  }

  /**
   * Writes a key at `nowMs` whose last write was `previous` (-1: none). Returns when it is acknowledged [ms]; Infinity if it
   * fails, and then nothing is written. `version` is the write's number.
   *
   * @param item number of the scenario's item that the write changes; -1: none
   */
  write(nowMs: number, previous: number, item = -1): number {
    this.writes++;
    this.takeSide();
    this.sampleWrite();
    const ackMs = this.ordered ? this.acknowledgeInOrder(nowMs) : this.acknowledge(nowMs);
    if (ackMs === NEVER) {
      this.writesUnavailable++;
      return NEVER;
    }
    this.state.trim(nowMs);
    this.version = this.state.log.add(nowMs, ackMs, previous, this.thereMs, item);
    if (this.ordered) this.state.bringOlder(this.version);
    this.state.appliers?.add(this.version, this.primary);
    return ackMs;
  }

  /** Reads a key at `nowMs` whose newest write is `version`. Returns when the answer arrives [ms]; Infinity if never. */
  read(nowMs: number, version: number): number {
    this.takeSide();
    if (this.r > 1 || !this.ordered) return this.readQuorum(nowMs, version);
    this.asked = this.choose(nowMs);
    return this.readOne(nowMs, version, this.asked);
  }

  private choose(nowMs: number): number {
    const { state } = this;
    if (this.primaryOnly) return state.primaryAt(nowMs, this.side);
    this.pickedBy = this.stream.uniform();
    return state.pick(nowMs, this.pickedBy, this.side);
  }

  /** Repeats the last `read` of one copy with another available copy. Infinity if there is none. */
  readOther(nowMs: number, version: number): number {
    const other = this.state.pick(nowMs, (this.pickedBy + 0.5) % 1, this.side);
    return other === this.asked ? Number.POSITIVE_INFINITY : this.readOne(nowMs, version, other);
  }

  /** Repeats the last `read` at the primary. */
  readPrimary(nowMs: number, version: number): number {
    return this.readOne(nowMs, version, this.state.primaryAt(nowMs, this.side));
  }

  private takeSide(): void {
    this.side = this.cutOffShare > 0 && this.sidesStream.chance(this.cutOffShare) ? 1 : 0;
  }

  /** Stops a replica at `nowMs`. It keeps its disk. */
  crash(replica: number, nowMs: number): void {
    if (this.state.isUp(replica)) this.state.crash(replica, nowMs);
  }

  /**
   * From nowMs on, the named replicas and a share of the callers reach only each other.
   *
   * @param callersShare share of the reads and writes that come from their side, 0..1
   */
  part(cutOff: readonly number[], callersShare: number, nowMs: number): void {
    this.state.part(cutOff, nowMs, callersShare > 0);
    this.cutOffShare = callersShare;
  }

  /** All other replicas are gone for good, with the writes that only they have. */
  keepOnly(survivors: readonly number[], nowMs: number): void {
    this.state.keepOnly(survivors, nowMs);
  }

  /** Changes the paths to the replicas. */
  reroute(places: CopyPlaces): void {
    this.ways = new ReplicaDelays(this.replicas, places);
  }

  /** The number of replicas that get reads at `nowMs`; at least 1. */
  readers(nowMs: number): number {
    const { state } = this;
    const asksAll = this.r > 1 || !this.ordered;
    let readers = 0;
    for (let i = 0; i < this.replicas; i++) {
      const hasCallers = state.sides.sideOf[i] === 0 ? this.cutOffShare < 1 : this.cutOffShare > 0;
      if (hasCallers && (asksAll || state.sides.isApart(i) ? state.serves(i, nowMs) : state.inStep(i, nowMs)))
        readers++;
    }
    return Math.max(1, readers);
  }

  /** Ends the division. Each side catches up on the writes that it missed. */
  heal(nowMs: number): void {
    if (this.state.sides.areParted) this.state.heal(nowMs);
    this.cutOffShare = 0;
  }

  /** Restarts a replica at `nowMs`, which begins to catch up. */
  restart(replica: number, nowMs: number): void {
    if (!this.state.isUp(replica)) this.state.restart(replica, nowMs);
  }

  /** Stops a replica at `nowMs` and deletes its disk. After `restart` it begins with an empty disk. */
  loseDisk(replica: number, nowMs: number): void {
    this.state.loseDisk(replica, nowMs);
  }

  /** Writes that the primary acknowledged alone because other copies did not answer in time. */
  get aloneWrites(): number {
    return this.semiSync?.aloneWrites ?? 0;
  }

  /** Acknowledged writes that are on no disk any longer, or that a new primary never received. */
  get lostAcknowledged(): number {
    return this.state.lostAcknowledged;
  }

  /** The longest time for which one of the last writes before a failure was acknowledged, but on no survivor [ms]. */
  get exposedMs(): number {
    return this.state.exposedMs;
  }

  /** Acknowledged writes to an item that are lost. */
  lostOf(item: number): number {
    return this.state.lostOfItem.get(item) ?? 0;
  }

  /**
   * From `nowMs` on a replica's legs and its applier take `factor` times as long, and writes reach it `lagMs` later. If that is sooner than before, it
   * applies its backlog.
   */
  slow(replica: number, factor: number, lagMs = 0, nowMs = 0): void {
    const { state, addedLagMs } = this;
    const pace = factor / state.slowness[replica];
    const lagBeforeMs = addedLagMs[replica];
    state.slowness[replica] = factor;
    state.appliers?.slow(replica, factor, nowMs);
    addedLagMs[replica] = lagMs;
    if (pace >= 1 && lagMs >= lagBeforeMs) return;
    const wayMs = this.ways.directMs[replica];
    const heldMs = this.ways.heldMs[replica];
    this.asyncLags?.forget(replica);
    state.applyBacklog(replica, nowMs, (beganMs, arrivalMs) => {
      const leftMs = Math.max(beganMs, heldMs > nowMs ? heldMs : 0) + wayMs;
      return leftMs + Math.max(0, arrivalMs - leftMs - lagBeforeMs) * pace + lagMs;
    });
  }

  isUp(replica: number): boolean {
    return this.state.isUp(replica);
  }

  /** How far a replica is behind at nowMs [ms]: the age of the oldest acknowledged write that its reads miss. */
  lagOfMs(replica: number, nowMs: number): number {
    return this.state.lagMs(replica, nowMs);
  }

  /** Number of disks with a write at `nowMs`, including those of stopped replicas. */
  copiesOf(version: number, nowMs: number): number {
    return this.state.copies(version, nowMs);
  }

  /** Always draws all N legs, so that a fault does not shift the draws of later writes. */
  private sampleWrite(): void {
    const { stream, legsMs, thereMs, backAgainMs, replicas } = this;
    for (let i = 0; i < replicas; i++) {
      thereMs[i] = legsMs.write.sample(stream);
      backAgainMs[i] = legsMs.ack.sample(stream);
    }
  }

  /** Turns the drawn legs into arrival times (`thereMs`), and returns the time of the W-th answer. */
  private acknowledge(nowMs: number): number {
    const { thereMs, backAgainMs, sorted, state } = this;
    const { directMs: wayMs, heldMs } = this.ways;
    for (let i = 0; i < this.replicas; i++) {
      if (!state.servesTo(i, this.side, nowMs)) {
        // Replicas that are cut off miss only what is written on the other side.
        thereMs[i] = this.side === state.sides.main || state.sides.isApart(i) ? MISSED : APART;
        sorted[i] = NEVER;
        continue;
      }
      const slowness = state.slowness[i];
      thereMs[i] = this.leaveMs(i, nowMs, heldMs[i]) + thereMs[i] * slowness + wayMs[i];
      sorted[i] = thereMs[i] + backAgainMs[i] * slowness + wayMs[i];
    }
    return smallest(sorted, this.w);
  }

  /** When a write at `nowMs` sets out for a replica: after the wait for its path, its added lag, and its backlog [ms]. */
  private leaveMs(replica: number, nowMs: number, heldMs: number): number {
    const freeMs = heldMs > nowMs ? heldMs : nowMs;
    if (this.ordered && replica === this.primary) return freeMs;
    return Math.max(freeMs + this.addedLagMs[replica], this.state.turnMs(replica, nowMs));
  }

  /** Like `acknowledge`, but the primary's answer is always one of the W, and copies beyond the W-th are late. */
  private acknowledgeInOrder(nowMs: number): number {
    const { asyncLags, thereMs, backAgainMs, sorted, state } = this;
    const primary = state.primaryAt(nowMs, this.side);
    if (primary < 0) return NEVER;
    this.legOrder.handOut(primary, nowMs, thereMs, backAgainMs);
    const wayMs = this.ways.through(primary);
    const heldMs = this.ways.heldThrough(primary);
    for (let i = 0; i < this.replicas; i++) {
      const legsMs = (thereMs[i] + backAgainMs[i]) * state.slowness[i];
      this.leftMs[i] = this.leaveMs(i, nowMs, heldMs[i]);
      const answerMs = this.leftMs[i] + legsMs + 2 * wayMs[i];
      sorted[i] = backAgainMs[i] = state.inStep(i, nowMs) ? answerMs : NEVER;
    }
    const primaryMs = backAgainMs[primary];
    const quorumMs = smallest(sorted, this.w);
    const lastSyncMs = this.semiSync?.acknowledge(nowMs, primaryMs, quorumMs) ?? quorumMs;
    if (lastSyncMs === NEVER) return NEVER;
    // At equal times the primary comes first, then the order of the replicas, so that exactly W copies are in time.
    let ties = backAgainMs[primary] === lastSyncMs ? this.w - 1 : this.w;
    for (let i = 0; i < this.replicas; i++) if (backAgainMs[i] < lastSyncMs) ties--;
    for (let i = 0; i < this.replicas; i++) {
      const answerMs = backAgainMs[i];
      if (answerMs === NEVER) {
        thereMs[i] = MISSED;
        continue;
      }
      const inTime = i === primary || answerMs < lastSyncMs || (answerMs === lastSyncMs && ties-- > 0);
      const slowness = state.slowness[i];
      const legMs = thereMs[i] * slowness;
      const tookMs = inTime || asyncLags === undefined ? legMs : asyncLags.delayMs(i, nowMs, legMs, slowness);
      thereMs[i] = this.leftMs[i] + tookMs + wayMs[i];
      state.lastArrivalMs[i] = thereMs[i];
    }
    return Math.max(lastSyncMs, backAgainMs[primary]);
  }

  private readOne(nowMs: number, version: number, replica: number): number {
    this.reads++;
    const { stream, legsMs, state } = this;
    const readMs = legsMs.read.sample(stream);
    const replyMs = legsMs.reply.sample(stream);
    if (replica < 0) return this.refuseRead();
    const slowness = state.slowness[replica];
    const wayMs = this.ways.directMs[replica];
    const leftMs = Math.max(nowMs, this.ways.heldMs[replica]);
    const seen = state.newestSeen(version, replica, leftMs + readMs * slowness + wayMs);
    this.staleness.note(state.log, nowMs, version, seen);
    return leftMs + (readMs + replyMs) * slowness + 2 * wayMs;
  }

  /** Reads all replicas that are up. The R fastest answers count. */
  private readQuorum(nowMs: number, version: number): number {
    this.reads++;
    const { stream, legsMs, thereMs, backAgainMs, sorted, state } = this;
    for (let i = 0; i < this.replicas; i++) {
      const wayMs = this.ways.directMs[i];
      const readMs = legsMs.read.sample(stream) * state.slowness[i] + wayMs;
      const replyMs = legsMs.reply.sample(stream) * state.slowness[i] + wayMs;
      thereMs[i] = Math.max(nowMs, this.ways.heldMs[i]) + readMs;
      sorted[i] = backAgainMs[i] = !state.servesTo(i, this.side, nowMs) ? NEVER : thereMs[i] + replyMs;
    }
    const doneMs = smallest(sorted, this.r);
    if (doneMs === NEVER) return this.refuseRead();
    let seen = -1;
    for (let i = 0; i < this.replicas; i++) {
      if (backAgainMs[i] > doneMs) continue;
      seen = Math.max(seen, state.newestSeen(version, i, thereMs[i]));
    }
    this.staleness.note(state.log, nowMs, version, seen);
    return doneMs;
  }

  private refuseRead(): number {
    this.readsUnavailable++;
    this.staleness.noteNothing();
    return NEVER;
  }
}

/**
 * Arrival of an asynchronous copy: its leg plus a lag. A replica keeps a draw of both for a while, because the causes of a delay
 * (a full disk queue, a stalled thread) affect a period, not a single write.
 */
class AsyncLags {
  private readonly distribution: Distribution;
  private readonly holdMs: number;
  private readonly stream: RandomStream;
  /**
   * By replica: the last drawn total of leg and lag [ms], until when it is used, and when all writes sent under earlier draws
   * have arrived.
   */
  private readonly lateMs: Float64Array;
  private readonly untilMs: Float64Array;
  private readonly behindMs: Float64Array;

  constructor(replicas: number, distribution: Distribution, holdMs: number, stream: RandomStream) {
    this.distribution = distribution;
    this.holdMs = holdMs;
    this.stream = stream;
    this.lateMs = new Float64Array(replicas);
    this.untilMs = new Float64Array(replicas).fill(Number.NEGATIVE_INFINITY);
    this.behindMs = new Float64Array(replicas);
  }

  /** Drops a replica's draws, because the fault under which they were made has ended. */
  forget(replica: number): void {
    this.untilMs[replica] = Number.NEGATIVE_INFINITY;
    this.behindMs[replica] = 0;
  }

  /**
   * How long a write at `nowMs` takes to a replica [ms].
   *
   * @param legMs the write's own leg
   * @param slowness factor by which the replica is slower than normal
   */
  delayMs(replica: number, nowMs: number, legMs: number, slowness: number): number {
    const untilMs = this.untilMs[replica];
    if (nowMs >= untilMs) {
      const arrivedMs = untilMs + this.lateMs[replica];
      this.behindMs[replica] = Math.max(this.behindMs[replica], arrivedMs);
      this.lateMs[replica] = legMs + this.distribution.sample(this.stream) * slowness;
      this.untilMs[replica] = (Math.floor(nowMs / this.holdMs) + 1) * this.holdMs;
    }
    return Math.max(this.lateMs[replica], this.behindMs[replica] - nowMs);
  }
}

/**
 * Assigns the pairs of legs drawn for a write. The primary gets the fastest, because it is next to the writer. Other copies get
 * theirs by rank, the last copy the slowest. This does not change the W-th of N equal draws.
 *
 * Ranks are kept for a while, because a replica is slow for a period, not for a single write. Otherwise each copy would be in
 * time for every other write, together with all earlier writes, and its lag would depend on the number of simulated writes.
 */
class LegOrder {
  private readonly holdMs: number;
  private readonly stream: RandomStream;
  /** The copies by rank, the primary first, and until when the ranks are kept [ms]. */
  private readonly ranked: Int32Array;
  private untilMs = Number.NEGATIVE_INFINITY;

  constructor(copies: number, holdMs: number, stream: RandomStream) {
    this.holdMs = holdMs;
    this.stream = stream;
    this.ranked = Int32Array.from({ length: copies }, (_, copy) => copy);
  }

  /** Assigns the legs drawn for a write that reaches a primary at nowMs [ms]. */
  handOut(primary: number, nowMs: number, writeMs: Float64Array, ackMs: Float64Array): void {
    const { ranked } = this;
    if (nowMs >= this.untilMs || ranked[0] !== primary) this.rank(primary, nowMs);
    for (let rank = 0; rank < ranked.length - 1; rank++) {
      const copy = ranked[rank];
      let fastest = copy;
      for (let i = rank + 1; i < ranked.length; i++) {
        const other = ranked[i];
        const sumMs = writeMs[other] + ackMs[other];
        if (sumMs < writeMs[fastest] + ackMs[fastest]) fastest = other;
      }
      if (fastest === copy) continue;
      swap(writeMs, fastest, copy);
      swap(ackMs, fastest, copy);
    }
  }

  private rank(primary: number, nowMs: number): void {
    const { ranked, stream } = this;
    swap(ranked, 0, ranked.indexOf(primary));
    for (let last = ranked.length - 1; last > 1; last--) swap(ranked, last, 1 + stream.integer(last));
    this.untilMs = (Math.floor(nowMs / this.holdMs) + 1) * this.holdMs;
  }
}

function swap(values: Float64Array | Int32Array, i: number, j: number): void {
  const value = values[i];
  values[i] = values[j];
  values[j] = value;
}

/**
 * A primary that limits its wait for the W-th answer. After the timeout it acknowledges alone, both waiting and new writes, until
 * enough copies answer in time again (MySQL's semi-synchronous replication).
 *
 * So the set stays available, but writes acknowledged alone are lost with the primary.
 */
class SemiSync {
  /** Writes acknowledged before W copies had answered. */
  aloneWrites = 0;

  private readonly timeoutMs: number;
  /** When the primary stopped waiting [ms]; Infinity while it waits. */
  private aloneFromMs = Number.POSITIVE_INFINITY;

  constructor(timeoutMs: number) {
    this.timeoutMs = timeoutMs;
  }

  /** When a write at nowMs is acknowledged, given when its primary and its W-th copy answer [ms]. */
  acknowledge(nowMs: number, ownMs: number, quorumMs: number): number {
    if (quorumMs - nowMs <= this.timeoutMs) {
      this.aloneFromMs = Number.POSITIVE_INFINITY;
      return quorumMs;
    }
    this.aloneFromMs = Math.min(this.aloneFromMs, nowMs + this.timeoutMs);
    this.aloneWrites++;
    return Math.max(ownMs, this.aloneFromMs);
  }
}

/** The n-th smallest value, n >= 1. It sorts in place (a handful of values). */
function smallest(values: Float64Array, n: number): number {
  for (let i = 1; i < values.length; i++) {
    const value = values[i];
    let j = i;
    while (j > 0 && values[j - 1] > value) {
      values[j] = values[j - 1];
      j--;
    }
    values[j] = value;
  }
  return values[n - 1];
}
