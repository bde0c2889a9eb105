/**
 * A replicated database of N replicas. A write is acknowledged when W replicas have responded, and a read asks R replicas.
 *
 *     write --> WriteReplication: when does it arrive at each replica? --> log of writes
 *                                                                               |
 *     read  --> R replicas: which writes have arrived there? <------------------+--> Staleness
 *
 * A read is stale if it misses a write that was acknowledged before the read began. Formulas, disciplines and limits:
 * README.md in this folder.
 */

import { range } from "d3-array";
import type { Distribution } from "../../kernel/distribution.ts";
import { InvariantError } from "../../kernel/invariant.ts";
import type { RandomStream } from "../../kernel/random.ts";
import { NEVER } from "../base/never.ts";
import type { ApplyLimit } from "./appliers.ts";
import type { Failover, FailoverDelays, Leader } from "./leader.ts";
import type { WriteLoss } from "./lost-writes.ts";
import { nthSmallest } from "./nth-smallest.ts";
import { type CopyLines, RemoteCopies } from "./remote-copies.ts";
import { type CopyPlaces, ReplicaDelays } from "./replica-delays.ts";
import { type Clock, type ReplicaSlowdowns, Replicas } from "./replicas.ts";
import { type Recorder, Staleness } from "./staleness.ts";
import type { UnsampledCopies } from "./unsampled-copies.ts";
import { WriteReplication } from "./write-replication.ts";

/** Distributions of the *legs*: the one-way times of a write, its acknowledgement, a read, and its reply. */
export interface Legs {
  write: Distribution;
  ack: Distribution;
  read: Distribution;
  reply: Distribution;
}

export interface ReplicaGroupOptions {
  name: string;
  /** N, W and R: number of replicas, of responses before a write is acknowledged, and of replicas read. */
  replicas: number;
  write: number;
  read: number;
  /**
   * `log`: a primary orders the writes, and replicas receive them in that order; replicas beyond the W-th are asynchronous.
   * `independent`: every replica gets every write at once and applies it when it arrives (WARS, Bailis 2012).
   */
  discipline: "log" | "independent";
  /** Which replica answers a read with R = 1 in `log`: any up-to-date one, or only the primary. Default any. */
  readFrom?: "any" | "primary";
  /** One-way times [ms]. */
  legsMs: Legs;
  /** Network delay of each replica, in addition to its legs; default: the legs include it. */
  places?: CopyPlaces | undefined;
  /** Extra time of a replica beyond the W-th in `log` [ms]; default none. */
  asyncLag?: Distribution;
  /** In `log`: how long a primary waits for the W-th response before it acknowledges alone [ms]; default: forever. */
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
  /** The simulated time, if reads and writes are computed ahead of it. */
  clock?: Clock;
  /** By replica: the factors of all calls of `slowReplica`, known in advance, so that a leg follows a change during it. */
  slowdowns?: readonly (ReplicaSlowdowns | undefined)[] | undefined;
  /** Absent at scale 1/1. */
  unsampled?: UnsampledCopies | undefined;
}

const DEFAULT_VERSIONS_MAX = 2 ** 20;
/** A copy that has waited this long for its line is part of a backlog [ms]. */
const BACKLOG_MS = 1000;

/**
 * `write` and `read` schedule no events. They return at once with the time of their response, or `NEVER` if too few replicas can be
 * reached. The group stores no values. Each write gets a rising number, its *version*, and callers keep the newest version of
 * each key.
 */
export class ReplicaGroup {
  readonly name: string;
  /** Number of replicas, N. */
  readonly replicas: number;
  /** Version of the last write. Pass it to later calls for the same key. */
  version = -1;
  /** Staleness of the last read, and of all reads. */
  staleness: Staleness;

  writes = 0;
  writesUnavailable = 0;
  reads = 0;
  readsUnavailable = 0;

  /** Which replicas are up, which is the primary, and which writes each has. */
  private readonly state: Replicas;
  private readonly replication: WriteReplication;
  private remoteCopies: RemoteCopies | undefined = undefined;
  private readonly clock: Clock;
  private readonly readQuorum: number;
  /** Whether a primary orders the writes (discipline `log`). */
  private readonly isOrdered: boolean;
  private readonly isReadFromPrimary: boolean;
  private readonly legsMs: Legs;
  private delays: ReplicaDelays;
  private readonly stream: RandomStream;
  private readonly sidesStream: RandomStream;
  /** The replica of the last read, and the random number, 0 to 1, that chose it. */
  private chosenReplica = -1;
  private choiceDraw = 0;
  /** The version that the last query returned. */
  private seenVersion = -1;
  /** Share of the callers that are on the side of the cut-off replicas. */
  private cutOffShare = 0;
  /** Side of the current caller: 1 with the cut-off replicas, otherwise 0. */
  private callerSide = 0;
  /** By replica: when the current read arrives, and when its response is back [ms]. */
  private readonly readArrivalMs: Float64Array;
  private readonly responseMs: Float64Array;
  /** The times of the responses, for `nthSmallest` to sort. */
  private readonly sortedMs: Float64Array;

  constructor(options: ReplicaGroupOptions) {
    const { replicas, write, recovery, catchUpFactor, failover, applyLimit } = options;
    expectQuorums(options);
    this.name = options.name;
    this.replicas = replicas;
    this.readQuorum = options.read;
    this.isOrdered = options.discipline === "log";
    this.isReadFromPrimary = options.readFrom === "primary";
    this.legsMs = options.legsMs;
    this.delays = new ReplicaDelays(replicas, options.places);
    this.stream = options.stream;
    this.sidesStream = options.sidesStream ?? options.stream;
    this.staleness = new Staleness(options.stalenessMs);
    this.clock = options.clock ?? { now: NEVER, callAt: () => undefined };
    this.state = new Replicas({
      clock: this.clock,
      slowdowns: options.slowdowns,
      unsampled: options.unsampled,
      count: replicas,
      write,
      mayCommitAlone: options.ackTimeout !== undefined,
      ordered: this.isOrdered,
      recovery,
      catchUpFactor,
      failover,
      applyLimit,
      versionsMax: options.versionsMax ?? DEFAULT_VERSIONS_MAX,
    });
    this.replication = new WriteReplication(options, this.state);
    this.readArrivalMs = new Float64Array(replicas);
    this.responseMs = new Float64Array(replicas);
    this.sortedMs = new Float64Array(replicas);
  }

  /** Lets copies for other regions wait for their lines. Call it before the first write. */
  useLines(lines: CopyLines): void {
    const { state } = this;
    state.regions = lines.regions;
    state.log.lineMs = new Float64Array(state.log.arrivalMs.length);
    this.remoteCopies = new RemoteCopies(state, lines);
  }

  /** See `ReplicaLogs.delayCopy`. */
  delayCopy(version: number, replica: number, arrivalMs: number): void {
    this.state.delayCopy(version, replica, arrivalMs);
  }

  /** Ends the run, and counts the losses of a failover that is still in progress. */
  finish(nowMs: number): void {
    this.state.finish(nowMs);
  }

  // Writes and reads

  /**
   * Writes a key. Returns when the write is acknowledged [ms], or `NEVER` if it fails, and then nothing is written.
   *
   * @param previous version of the key's last write; -1: none
   * @param item number of the scenario's item that the write changes; -1: none
   */
  write(nowMs: number, previous: number, item = -1): number {
    const { replication, state } = this;
    this.writes++;
    this.drawCallerSide();
    replication.drawLegs();
    const ackMs = this.isOrdered
      ? replication.sendThroughPrimary(nowMs, this.callerSide, this.delays)
      : replication.sendToAll(nowMs, this.callerSide, this.delays);
    if (ackMs === NEVER) {
      this.writesUnavailable++;
      return NEVER;
    }
    // A line reports on a write only when the clock has reached it.
    state.trim(this.remoteCopies === undefined ? nowMs : Math.min(nowMs, this.clock.now));
    this.version = state.log.add(nowMs, ackMs, previous, replication.arrivalMs, item);
    state.lost.noteWrite(nowMs, item);
    if (this.isOrdered) state.deliverEarlierVersions(this.version);
    state.appliers?.add(this.version, this.primary);
    this.remoteCopies?.send(nowMs, this.isOrdered ? this.primary : -1, replication.responseMs);
    return ackMs;
  }

  /** Reads a key whose newest write is `version`. Returns when the response arrives [ms], or `NEVER`. */
  read(nowMs: number, version: number): number {
    const doneMs = this.query(nowMs, version);
    this.countRead(nowMs, version, doneMs);
    return doneMs;
  }

  /** Like `read`, for a caller that may query again. It calls `countRead` for the response that it uses. */
  query(nowMs: number, version: number): number {
    this.drawCallerSide();
    if (this.readsAskAll) return this.readAllReplicas(nowMs, version);
    this.chosenReplica = this.chooseReplica(nowMs);
    return this.readReplica(nowMs, version, this.chosenReplica);
  }

  /** Repeats the last `query` of one replica at another replica. The first response, due at `firstMs`, is kept unless this one is sooner. */
  queryOther(nowMs: number, version: number, firstMs: number): number {
    const { seenVersion } = this;
    // Half a turn from the first draw picks another replica without a new random number.
    const other = this.state.pick(nowMs, (this.choiceDraw + 0.5) % 1, this.callerSide);
    const doneMs = other === this.chosenReplica ? NEVER : this.readReplica(nowMs, version, other);
    if (doneMs >= firstMs) this.seenVersion = seenVersion;
    return doneMs;
  }

  /** Repeats the last `query` at the primary. */
  queryPrimary(nowMs: number, version: number): number {
    return this.readReplica(nowMs, version, this.state.primaryAt(nowMs, this.callerSide));
  }

  /** Counts a read that began at `beganMs`, with the staleness of its response. */
  countRead(beganMs: number, version: number, doneMs: number): void {
    this.reads++;
    if (doneMs < NEVER) this.staleness.note(this.state.log, beganMs, version, this.seenVersion);
    else {
      this.readsUnavailable++;
      this.staleness.noteNothing();
    }
  }

  private drawCallerSide(): void {
    this.callerSide = this.cutOffShare > 0 && this.sidesStream.chance(this.cutOffShare) ? 1 : 0;
  }

  private get readsAskAll(): boolean {
    return this.readQuorum > 1 || !this.isOrdered;
  }

  /** Returns -1 if the caller reaches no replica that may serve the read. */
  private chooseReplica(nowMs: number): number {
    const { state } = this;
    if (this.isReadFromPrimary) return state.primaryAt(nowMs, this.callerSide);
    this.choiceDraw = this.stream.uniform();
    return state.pick(nowMs, this.choiceDraw, this.callerSide);
  }

  private readReplica(nowMs: number, version: number, replica: number): number {
    const { stream, legsMs, state } = this;
    const readMs = legsMs.read.sample(stream);
    const replyMs = legsMs.reply.sample(stream);
    if (replica < 0) return NEVER;
    const networkMs = this.delays.directMs[replica];
    const departureMs = Math.max(nowMs, this.delays.blockedUntilMs[replica]);
    this.seenVersion = state.newestSeen(
      version,
      replica,
      departureMs + state.legMs(replica, departureMs, readMs) + networkMs,
    );
    return (
      departureMs +
      state.legMs(replica, departureMs, readMs + replyMs) +
      (networkMs + this.delays.directBackMs[replica])
    );
  }

  /** Asks all replicas, and takes the newest version among the R fastest responses. */
  private readAllReplicas(nowMs: number, version: number): number {
    const { stream, legsMs, readArrivalMs, responseMs, sortedMs, state } = this;
    for (let i = 0; i < this.replicas; i++) {
      const networkMs = this.delays.directMs[i];
      const departureMs = Math.max(nowMs, this.delays.blockedUntilMs[i]);
      readArrivalMs[i] = departureMs + (state.legMs(i, departureMs, legsMs.read.sample(stream)) + networkMs);
      const replyMs =
        state.legMs(i, readArrivalMs[i], legsMs.reply.sample(stream)) + this.delays.directBackMs[i];
      responseMs[i] = state.servesTo(i, this.callerSide, nowMs) ? readArrivalMs[i] + replyMs : NEVER;
      sortedMs[i] = responseMs[i];
    }
    const doneMs = nthSmallest(sortedMs, this.readQuorum);
    if (doneMs === NEVER) return NEVER;
    let seenVersion = -1;
    for (let i = 0; i < this.replicas; i++) {
      if (responseMs[i] > doneMs) continue;
      seenVersion = Math.max(seenVersion, state.newestSeen(version, i, readArrivalMs[i]));
    }
    this.seenVersion = seenVersion;
    return doneMs;
  }

  // Faults

  /** Stops a replica, which keeps its disk. */
  crashReplica(replica: number, nowMs: number): void {
    if (this.state.isUp(replica)) this.state.crash(replica, nowMs);
  }

  /** Stops a replica and deletes its disk. */
  loseDisk(replica: number, nowMs: number): void {
    this.state.loseDisk(replica, nowMs);
  }

  /** Restarts a stopped replica, which begins to catch up. */
  restartReplica(replica: number, nowMs: number): void {
    if (!this.state.isUp(replica)) this.state.restart(replica, nowMs);
  }

  /** See `Replicas.suspendWrites`. */
  suspendWrites(nowMs: number): void {
    this.state.suspendWrites(nowMs);
  }

  resumeWrites(nowMs: number): void {
    this.state.resumeWrites(nowMs);
  }

  /** See `Replicas.pause`. */
  pauseReplicas(replicas: readonly number[], nowMs: number): void {
    this.state.pause(replicas, nowMs);
  }

  /** Removes all other replicas permanently, with the writes that only they have. */
  keepOnlyReplicas(survivors: readonly number[], nowMs: number): void {
    this.state.keepOnly(survivors, nowMs);
  }

  /**
   * Divides the group into two sides (a network partition): the named replicas and a share of the callers reach only each other.
   *
   * @param callersShare share of the reads and writes that come from the cut-off side, 0 to 1
   */
  cutOffReplicas(replicas: readonly number[], callersShare: number, nowMs: number): void {
    this.state.divide(replicas, nowMs, callersShare > 0);
    this.cutOffShare = callersShare;
  }

  /** Ends the division. Each side catches up on the writes that it missed. */
  reconnectReplicas(nowMs: number): void {
    if (this.state.sides.areDivided) this.state.heal(nowMs);
    this.cutOffShare = 0;
  }

  /** Replaces the network delays between the callers and the replicas. */
  reroutePaths(places: CopyPlaces): void {
    this.delays = new ReplicaDelays(this.replicas, places);
  }

  /**
   * From `nowMs` on, a replica takes `factor` times as long for its legs and to apply writes, and writes reach it `lagMs` later. If
   * it gets faster, writes that are still in transit arrive sooner too.
   */
  slowReplica(replica: number, factor: number, lagMs = 0, nowMs = 0): void {
    const { state } = this;
    const { addedLagMs, asyncLags } = this.replication;
    const factorChange = factor / state.slowness[replica];
    const lagBeforeMs = addedLagMs[replica];
    state.slowness[replica] = factor;
    state.appliers?.slow(replica, factor, nowMs);
    addedLagMs[replica] = lagMs;
    if (factorChange >= 1 && lagMs >= lagBeforeMs) return;
    const networkMs = this.delays.directMs[replica];
    const blockedUntilMs = this.delays.blockedUntilMs[replica];
    asyncLags?.forget(replica);
    state.applyBacklog(replica, nowMs, (beganMs, arrivalMs) => {
      // The network's part of a write's way stays the same. The replica's part scales, and the new lag replaces the old lag.
      const networkEndMs = Math.max(beganMs, blockedUntilMs > nowMs ? blockedUntilMs : 0) + networkMs;
      const replicaPartMs = Math.max(0, arrivalMs - networkEndMs - lagBeforeMs);
      return networkEndMs + replicaPartMs * factorChange + lagMs;
    });
  }

  // State and metrics

  /** The replica that orders the writes in `log`; -1 until an election begins. */
  get primary(): number {
    return this.state.leader.replica;
  }

  /** Whether a write from the main side would be acknowledged at `nowMs`. */
  acceptsWritesAt(nowMs: number): boolean {
    const { state } = this;
    if (this.isOrdered && state.primaryAt(nowMs, state.sides.main) < 0) return false;
    return state.hasQuorum(state.sides.main, nowMs);
  }

  get lostPrimaries(): Leader["losses"] {
    return this.state.leader.losses;
  }

  /** Changes of the primary. */
  get failovers(): readonly Failover[] {
    return this.state.leader.failovers;
  }

  /** Writes forgotten early because the log was full. With any, staleness is a lower bound. */
  get droppedEarly(): number {
    return this.state.log.droppedEarly;
  }

  isUp(replica: number): boolean {
    return this.state.isUp(replica);
  }

  /** How far a replica is behind at `nowMs` [ms]: the age of the oldest acknowledged write that its reads miss. */
  lagOfMs(replica: number, nowMs: number): number {
    return this.state.lagMs(replica, nowMs);
  }

  /** The longest lag since the last call that samples can miss: only the end of a failure shows which writes were late, not lost [ms]. */
  takePeakLagMs(replica: number): number {
    return this.state.takePeakLagMs(replica);
  }

  /** The replicas whose writes wait in the backlog of a line. */
  backloggedAt(nowMs: number): number[] {
    return range(this.replicas).filter((i) => this.state.waitsForLine(i, nowMs - BACKLOG_MS));
  }

  /** Number of disks with a write at `nowMs`, including those of stopped replicas. */
  copiesOf(version: number, nowMs: number): number {
    return this.state.copies(version, nowMs);
  }

  /** Number of replicas that serve reads at `nowMs`; at least 1. */
  countReaders(nowMs: number): number {
    const { state } = this;
    let readers = 0;
    for (let i = 0; i < this.replicas; i++) {
      const hasCallers = state.sides.sideOf[i] === 0 ? this.cutOffShare < 1 : this.cutOffShare > 0;
      if (!hasCallers) continue;
      const mayLag = this.readsAskAll || state.sides.isApart(i);
      if (mayLag ? state.serves(i, nowMs) : state.inStep(i, nowMs)) readers++;
    }
    return Math.max(1, readers);
  }

  /** Writes that the primary acknowledged alone because other replicas did not respond in time. */
  get aloneWrites(): number {
    return this.replication.semiSync?.aloneWrites ?? 0;
  }

  /** Acknowledged writes that are on no disk any longer, or that a new primary never received. */
  get lostAcknowledged(): number {
    return this.state.lost.count;
  }

  /** The lost writes by failure, with the period that they cover. */
  get losses(): readonly WriteLoss[] {
    return this.state.lost.losses;
  }

  /** The longest time for which one of the last writes before a failure was acknowledged, but on no survivor [ms]. */
  get exposedMs(): number {
    return this.state.exposedMs;
  }

  /** Acknowledged writes to an item that are lost. */
  lostOf(item: number): number {
    return this.state.lost.ofItem(item);
  }
}

/** @throws InvariantError if N replicas cannot have these quorums */
function expectQuorums({ name, replicas: n, write, read }: ReplicaGroupOptions): void {
  if (Number.isInteger(n) && n >= 1 && n <= 64 && write >= 1 && write <= n && read >= 1 && read <= n) return;
  throw new InvariantError(name, `N=${n}, W=${write}, R=${read} is no replica group`);
}
