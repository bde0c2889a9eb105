import { range } from "d3-array";
import { NEVER } from "../base/never.ts";
import { exposureMs } from "./exposure.ts";
import { type FailoverDelays, Leader } from "./leader.ts";
import { ReplicaLogs, type ReplicaLogsOptions } from "./replica-logs.ts";
import { Sides } from "./sides.ts";
import type { UnsampledCopies } from "./unsampled-copies.ts";
import { APART, MISSED } from "./write-log.ts";

/** How long a replica's work takes, given all faults that slow the replica during the run. */
export interface ReplicaSlowdowns {
  durationMs(startMs: number, normalMs: number): number;
}

export interface Clock {
  readonly now: number;
  callAt(atMs: number, call: () => void): void;
}

interface ReplicasOptions extends ReplicaLogsOptions {
  /** Number of answers before a write is acknowledged (W). */
  write: number;
  /** Whether a primary acknowledges alone if too few replicas answer. */
  mayCommitAlone: boolean;
  /** Time until another primary serves; default: none. */
  failover: FailoverDelays | undefined;
  slowdowns?: readonly (ReplicaSlowdowns | undefined)[] | undefined;
  clock: Clock;
  unsampled: UnsampledCopies | undefined;
}

/**
 * What faults do to the N replicas of a group: which replicas serve, which is the primary, and which acknowledged writes are lost.
 * `ReplicaLogs` knows when each write, or _version_, arrives at each replica.
 *
 * A fault (`crash`, `loseDisk`, `divide`) halts replicas, and its end (`restart`, `heal`) lets them catch up until they are _in step_, which
 * means up to date. After each change, `reviewLeader` checks whether the primary may go on. If not, `elect` chooses the replica with the
 * longest log, and the writes that this replica lacks are lost. A group that is not `ordered` has no primary.
 *
 * At scale 1/k, the log has only one in k writes. `UnsampledCopies` estimates what the others would change.
 */
export class Replicas extends ReplicaLogs {
  /** By replica: the factor by which faults slow its _legs_, the steps of a read or write. */
  readonly slowness: Float64Array;
  /** The primary, which orders the writes, and its changes. */
  readonly leader: Leader;
  readonly sides: Sides;
  /** The longest time for which a write was acknowledged, but only on replicas that failed afterwards [ms]: see `exposureMs`. */
  exposedMs = -0;
  /** By replica: its region; empty if all are in one. */
  regions: readonly number[] = [];

  private readonly writeQuorum: number;
  private readonly mayCommitAlone: boolean;
  private readonly needsMajority: boolean;
  private readonly slowdowns: ReplicasOptions["slowdowns"];
  private readonly clock: Clock;
  private readonly unsampled: UnsampledCopies | undefined;
  /** The replicas that are down while their set only pauses, and the start of the pause [ms]. */
  private paused: readonly number[] = [];
  private pausedMs = NEVER;
  /** By replica: its longest lag at the end of a pause or at the choice of a primary, since `takePeakLagMs` [ms]. */
  private readonly peakLagMs: Float64Array;
  /** By replica: later arrivals do not count during a failover, because the primary had stopped sending [ms]. */
  private readonly receivesUntilMs: Float64Array;
  /** Number of causes outside the group for which it gets no writes. */
  private suspensions = 0;
  /** When a fault last began or ended [ms]. */
  private lastFaultMs = -NEVER;
  /** The latest time, up to `lastFaultMs`, at which the group could commit a write [ms]. */
  private couldCommitUntilMs = -NEVER;
  /** By replica that is away or catching up: when it was last up to date [ms]. */
  private readonly upToDateUntilMs: Float64Array;

  constructor(options: ReplicasOptions) {
    super(options);
    this.writeQuorum = options.write;
    this.mayCommitAlone = options.mayCommitAlone;
    this.leader = new Leader(options.failover);
    this.needsMajority = options.failover?.isDecidedOutside !== true;
    this.slowdowns = options.slowdowns;
    this.clock = options.clock;
    this.unsampled = options.unsampled;
    this.peakLagMs = new Float64Array(options.count);
    this.receivesUntilMs = new Float64Array(options.count).fill(NEVER);
    this.upToDateUntilMs = new Float64Array(options.count);
    this.sides = new Sides(options.count);
    this.slowness = new Float64Array(options.count).fill(1);
  }

  /** How long a leg takes from `startMs` on [ms]. A slowdown may begin or end during the leg. */
  legMs(replica: number, startMs: number, normalMs: number): number {
    const slowdowns = this.slowdowns?.[replica];
    return slowdowns === undefined
      ? normalMs * this.slowness[replica]
      : +slowdowns.durationMs(startMs, normalMs);
  }

  /** Whether a replica answers callers on this side of a divided group. */
  servesTo(replica: number, side: number, nowMs: number): boolean {
    return this.sides.sideOf[replica] === side && this.serves(replica, nowMs);
  }

  /** Whether enough replicas would acknowledge a write from a side. With a primary, the write needs that primary, too. */
  hasQuorum(side: number, nowMs: number): boolean {
    const { ordered } = this;
    if (ordered && this.mayCommitAlone) return true;
    let ready = 0;
    for (let i = 0; i < this.count; i++)
      if (ordered ? this.inStep(i, nowMs) : this.servesTo(i, side, nowMs)) ready++;
    return ready >= this.writeQuorum;
  }

  /** Begins a period in which the group gets no writes. Such periods may overlap. */
  suspendWrites(nowMs: number): void {
    this.beforeFault(nowMs);
    this.suspensions++;
  }

  resumeWrites(nowMs: number): void {
    this.beforeFault(nowMs);
    this.suspensions--;
  }

  private canCommit(nowMs: number): boolean {
    if (this.suspensions > 0) return false;
    if (this.ordered) return this.leader.servesAt(nowMs) && this.hasQuorum(this.sides.main, nowMs);
    return this.hasQuorum(0, nowMs) || this.hasQuorum(1, nowMs);
  }

  crash(replica: number, nowMs: number): void {
    this.beforeFault(nowMs);
    this.appliers?.applyUntil(replica, nowMs);
    this.halt(replica, nowMs);
    this.down[replica] = 1;
    this.reviewLeader(nowMs);
  }

  restart(replica: number, nowMs: number): void {
    this.beforeFault(nowMs);
    this.down[replica] = 0;
    this.appliers?.resume(replica, nowMs);
    // A cut-off replica catches up after the division.
    if (this.sides.isApart(replica)) return;
    if (this.wiped[replica] === 0) this.catchUp(replica, nowMs);
    this.afterReturn(nowMs);
  }

  /** Divides the group, or moves its division: the named replicas reach only each other. */
  divide(cutOff: readonly number[], nowMs: number, hasCallers: boolean): void {
    this.beforeFault(nowMs);
    const { sides } = this;
    const apartBefore = this.apart;
    sides.divide(cutOff, nowMs, this.needsMajority || hasCallers);
    for (const i of this.apart) if (this.isUp(i) && !apartBefore.includes(i)) this.halt(i, nowMs);
    const returned = apartBefore.filter((i) => !sides.isApart(i));
    this.rejoin(returned, nowMs);
  }

  /** The replicas that a division cuts off from the main side. */
  private get apart(): number[] {
    return range(this.count).filter((i) => this.sides.isApart(i));
  }

  private rejoin(replicas: readonly number[], nowMs: number): void {
    for (const i of replicas) if (this.isUp(i) && this.wiped[i] === 0) this.catchUp(i, nowMs);
    this.afterReturn(nowMs);
  }

  /** Ends the division. Replicas of the stopped side catch up, and writes that only they have are sent to the others. */
  heal(nowMs: number): void {
    this.beforeFault(nowMs);
    const { sides } = this;
    const { dividedMs } = sides;
    const { apart } = this;
    sides.heal();
    this.spread(dividedMs, nowMs);
    this.rejoin(apart, nowMs);
  }

  /** Replicas have returned. Perhaps enough can now be reached to rebuild a lost disk, or to elect a primary. */
  private afterReturn(nowMs: number): void {
    for (let i = 0; i < this.count; i++) {
      const awaitsRebuild = this.wiped[i] === 1 && this.isUp(i) && this.inStepMs[i] === NEVER;
      if (awaitsRebuild) this.rebuild(i, nowMs);
    }
    this.reviewLeader(nowMs);
  }

  /**
   * Begins to refill a lost disk, if N - W + 1 other replicas can be reached. Each acknowledged write is on W disks, so one of them has it.
   * With W = 1, all others are enough.
   */
  private rebuild(replica: number, nowMs: number): void {
    const { count, writeQuorum } = this;
    const sourcesMin = Math.max(1, Math.min(count - writeQuorum + 1, count - 1));
    if (this.sides.isApart(replica) || this.countReachable(nowMs) < sourcesMin) return;
    this.catchUp(replica, nowMs);
    // The rebuilt replica may be the voter that an election lacks.
    this.scheduleElection(this.inStepMs[replica]);
  }

  protected override halt(replica: number, nowMs: number): void {
    if (this.inStep(replica, nowMs)) this.upToDateUntilMs[replica] = nowMs;
    super.halt(replica, nowMs);
  }

  /**
   * A returning replica is up to date at once if the group could commit nothing while it was away. It is not enough that the log has no new
   * write, because at a coarse scale the log lacks most writes.
   */
  protected override catchUp(replica: number, nowMs: number): void {
    super.catchUp(replica, nowMs);
    if (this.wiped[replica] === 0 && this.couldCommitUntilMs <= this.upToDateUntilMs[replica])
      this.markInStep(replica, nowMs);
  }

  /** Stops a replica, if it is up, and deletes its disk. Writes that no other replica holds are lost. */
  loseDisk(replica: number, nowMs: number): void {
    this.beforeFault(nowMs);
    if (this.isUp(replica)) this.crash(replica, nowMs);
    this.receivesUntilMs[replica] = NEVER;
    this.wiped[replica] = 1;
    const { log, count } = this;
    const others = range(count).filter((i) => i !== replica);
    for (let version = log.tail; version < log.head; version++) {
      if (this.isLost(version)) continue;
      const copy = log.at(version) * count + replica;
      if (log.arrivalMs[copy] !== APART) log.arrivalMs[copy] = MISSED;
      if (!others.some((i) => this.holds(version, i, nowMs))) this.lose(version, nowMs);
    }
    if (range(count).every((i) => this.isEmpty(i, nowMs))) this.lost.addAll(nowMs);
    // Without a primary no write is exposed, because the caller has sent each to all replicas.
    if (this.ordered) this.noteExposure(others);
  }

  /** The primary if it serves callers on a side at `nowMs`, otherwise -1. Without a leader it first tries to elect one. */
  primaryAt(nowMs: number, side: number): number {
    const { leader } = this;
    if (leader.replica < 0) this.electIfDue(nowMs);
    return leader.servesAt(nowMs) && this.sides.sideOf[leader.replica] === side ? leader.replica : -1;
  }

  /**
   * A random replica to read from on a side. Up-to-date replicas are preferred to those that catch up. Returns -1 if none serves.
   *
   * @param draw uniform between 0 and 1
   */
  pick(nowMs: number, draw: number, side: number): number {
    const { sideOf } = this.sides;
    let candidates = 0;
    for (let i = 0; i < this.count; i++) if (sideOf[i] === side && this.inStep(i, nowMs)) candidates++;
    const isAnyInStep = candidates > 0;
    if (!isAnyInStep) for (let i = 0; i < this.count; i++) if (this.servesTo(i, side, nowMs)) candidates++;
    let toSkip = Math.floor(draw * candidates);
    for (let i = 0; i < this.count; i++) {
      const isCandidate = isAnyInStep
        ? sideOf[i] === side && this.inStep(i, nowMs)
        : this.servesTo(i, side, nowMs);
      if (!isCandidate) continue;
      if (toSkip === 0) return i;
      toSkip--;
    }
    return -1;
  }

  /** Pauses replicas: they neither send nor receive, but no failover begins. An empty list ends the pause. */
  pause(replicas: readonly number[], nowMs: number): void {
    if (this.paused.length > 0) this.notePeakLags(this.survivors, nowMs);
    else if (replicas.length > 0) {
      this.pausedMs = nowMs;
      this.unsampled?.draw();
    }
    this.paused = replicas;
  }

  /** Age of the oldest acknowledged write that a replica lacks [ms]. */
  override lagMs(replica: number, nowMs: number): number {
    if (this.leader.replica < 0) this.electIfDue(nowMs);
    return this.stalledSinceMs(replica, nowMs) === NEVER
      ? super.lagMs(replica, nowMs)
      : this.stalledLagMs(replica, this.survivors, nowMs);
  }

  takePeakLagMs(replica: number): number {
    const peakMs = this.peakLagMs[replica];
    this.peakLagMs[replica] = 0;
    return peakMs;
  }

  /** Records the lags of stalled replicas just before the stall ends. The regular samples would miss this peak. */
  private notePeakLags(survivors: readonly number[], nowMs: number): void {
    for (let i = 0; i < this.count; i++)
      if (this.stalledSinceMs(i, nowMs) < NEVER)
        this.peakLagMs[i] = Math.max(this.peakLagMs[i], this.stalledLagMs(i, survivors, nowMs));
  }

  /** When a failover or a pause stopped the flow of writes to a replica [ms]; `NEVER` if it is not stalled. */
  private stalledSinceMs(replica: number, nowMs: number): number {
    const { leader, paused } = this;
    if (!leader.servesAt(nowMs)) return leader.failedMs;
    const isPrimaryPaused = this.ordered && paused.includes(leader.replica);
    return isPrimaryPaused || paused.includes(replica) ? this.pausedMs : NEVER;
  }

  /** The replicas whose writes will survive: the primary, or all that may become it, or all in a group without a primary. */
  private get survivors(): number[] {
    if (!this.ordered) return range(this.count);
    return this.leader.replica < 0 ? this.successors : [this.leader.replica];
  }

  /**
   * The lag of a stalled replica: the age of the oldest write that it lacks [ms]. If no survivor has that write either, it will be lost and
   * not delivered, so its age counts only until the stall began.
   */
  private stalledLagMs(replica: number, survivors: readonly number[], nowMs: number): number {
    const { log } = this;
    const stalledSinceMs = this.stalledSinceMs(replica, nowMs);
    const isOnlyPaused = this.leader.servesAt(nowMs);
    const receivedUntilMs = isOnlyPaused ? stalledSinceMs : Math.min(nowMs, this.receivesUntilMs[replica]);
    const unsampledLagMs =
      nowMs - (this.unsampled?.oldestMs(this, replica, survivors, stalledSinceMs) ?? NEVER);
    for (let version = log.tail; version < log.head; version++) {
      const acknowledgedMs = log.acknowledgedMs[log.at(version)];
      if (acknowledgedMs > stalledSinceMs) continue;
      const hasArrived = this.arrivalMs(version, replica) <= receivedUntilMs;
      if (hasArrived && this.isVisible(version, replica, nowMs)) continue;
      const willSurvive = survivors.some((i) => this.hasReceived(version, i, nowMs));
      return Math.max(unsampledLagMs, (willSurvive ? nowMs : stalledSinceMs) - acknowledgedMs);
    }
    return Math.max(unsampledLagMs, 0);
  }

  /** Ends the run. A primary that is still away counts as gone, with the writes that only it has. */
  finish(nowMs: number): void {
    const { leader, successors } = this;
    if (leader.isSuspected) this.endDetection();
    if (leader.replica >= 0 || this.servesTo(leader.previous, this.sides.main, nowMs)) return;
    if (successors.length > 0) this.keepOnly(successors, nowMs);
  }

  /** All replicas except the primary that failed last. */
  private get successors(): number[] {
    return range(this.count).filter((i) => i !== this.leader.previous);
  }

  /** Brings the state up to `nowMs`. To be called before a fault begins or ends. */
  private beforeFault(nowMs: number): void {
    // If the detection ends exactly now, the fault takes effect before the election.
    if (this.leader.isSuspected && this.leader.detectedMs < nowMs) this.endDetection();
    // Only a fault stops commits, so a group that cannot commit now could not since the last fault.
    if (nowMs > this.lastFaultMs && this.canCommit(nowMs)) this.couldCommitUntilMs = nowMs;
    this.lastFaultMs = nowMs;
  }

  /** Holds the election once the failure is detected. If `atMs` is in the future, the present counts, because another fault may come first. */
  private electIfDue(atMs: number): void {
    const { leader } = this;
    const nowMs = Math.min(atMs, this.clock.now);
    if (nowMs < leader.detectedMs) return;
    if (leader.isSuspected) this.endDetection();
    if (leader.replica < 0) this.elect(nowMs);
  }

  /** With an event of its own, the time of an election does not depend on when a request next asks for the primary. */
  private scheduleElection(atMs: number): void {
    this.clock.callAt(Math.max(atMs, this.clock.now), () => this.electIfDue(atMs));
  }

  private endDetection(): void {
    this.leader.endDetection();
    this.elect(this.leader.detectedMs);
  }

  /** Keeps, drops or replaces the primary after a change of the replicas that run and reach each other. */
  private reviewLeader(nowMs: number): void {
    const { leader } = this;
    if (!this.ordered) return;
    const isBackInTime = leader.isSuspected && this.mayLead(leader.previous, nowMs);
    if (isBackInTime) {
      this.notePeakLags([leader.previous], nowMs);
      leader.resume(nowMs);
    }
    if (leader.replica >= 0 && !this.mayLead(leader.replica, nowMs)) this.loseLeader(nowMs);
    if (leader.needsVotesAt(nowMs) && !this.hasEnoughVoters(nowMs)) leader.cancelElection();
    if (leader.replica < 0 && !leader.isSuspected) this.elect(nowMs);
  }

  private loseLeader(nowMs: number): void {
    this.leader.lose(nowMs);
    this.scheduleElection(this.leader.detectedMs);
    this.unsampled?.draw();
    // The primary sends nothing more. Only an empty disk still receives writes, because it is rebuilt from several replicas.
    for (let i = 0; i < this.count; i++) this.receivesUntilMs[i] = this.isEmpty(i, nowMs) ? NEVER : nowMs;
  }

  private mayLead(replica: number, nowMs: number): boolean {
    const { sides } = this;
    return this.servesTo(replica, sides.main, nowMs) && (sides.hasMajority || !this.needsMajority);
  }

  private countReachable(nowMs: number): number {
    let reachable = 0;
    for (let i = 0; i < this.count; i++) if (this.servesTo(i, this.sides.main, nowMs)) reachable++;
    return reachable;
  }

  private hasEnoughVoters(nowMs: number): boolean {
    return this.countReachable(nowMs) > (this.needsMajority ? this.count / 2 : 0);
  }

  /** Elects a primary, if there are enough voters. The writes that it lacks are lost. */
  private elect(nowMs: number): void {
    if (!this.hasEnoughVoters(nowMs)) return;
    const { leader, regions } = this;
    const voters = range(this.count).filter((i) => this.servesTo(i, this.sides.main, nowMs));
    const winner = voters.reduce((best, voter) => (this.isBetter(voter, best, nowMs) ? voter : best));
    this.loseUnlessOn([winner], nowMs);
    this.notePeakLags([winner], nowMs);
    this.markInStep(winner, nowMs);
    // A write was safe as soon as any voter had it, because that voter would have won an election then.
    this.noteExposure(voters);
    // A primary in another region sends the writes that were waiting for the old primary's line.
    const hasMovedRegion = regions[winner] !== regions[leader.previous];
    for (let i = 0; i < this.count; i++) if (i === winner || hasMovedRegion) this.releaseCopies(i, nowMs);
    const appliedMs = this.appliers?.applyUntil(winner, NEVER) ?? nowMs;
    leader.elect(winner, nowMs, appliedMs);
  }

  /** The longer log wins an election. Of equal logs, an up-to-date replica wins, and then the replica that got the newest write first. */
  private isBetter(replica: number, rival: number, nowMs: number): boolean {
    const lead = this.logLength(replica, nowMs) - this.logLength(rival, nowMs);
    if (lead !== 0) return lead > 0;
    if (this.hasUnsampledLead(replica, rival)) return true;
    if (this.hasUnsampledLead(rival, replica)) return false;
    const isInStep = this.inStep(replica, nowMs);
    if (isInStep !== this.inStep(rival, nowMs)) return isInStep;
    return this.lastArrivalMs[replica] < this.lastArrivalMs[rival];
  }

  private hasReceived(version: number, replica: number, nowMs: number): boolean {
    const untilMs = this.leader.servesAt(nowMs) ? nowMs : Math.min(nowMs, this.receivesUntilMs[replica]);
    return this.arrivalMs(version, replica) <= untilMs;
  }

  /** Number of stored versions that a replica has at `nowMs`. */
  private logLength(replica: number, nowMs: number): number {
    let length = 0;
    for (let version = this.log.tail; version < this.log.head; version++)
      if (this.hasReceived(version, replica, nowMs)) length++;
    return length;
  }

  /** Whether the failed primary has a longer log than its rival, if the writes that are not simulated count too. False for other replicas. */
  private hasUnsampledLead(replica: number, rival: number): boolean {
    const { unsampled, leader } = this;
    if (unsampled === undefined || replica !== leader.previous || this.wiped[replica] === 1) return false;
    return unsampled.oldestMs(this, rival, [replica], leader.failedMs) < NEVER;
  }

  /** Counts the writes that are lost if all replicas except `survivors` are gone permanently. */
  keepOnly(survivors: readonly number[], nowMs: number): void {
    this.beforeFault(nowMs);
    this.loseUnlessOn(survivors, nowMs);
    this.noteExposure(survivors);
  }

  /** Updates `exposedMs` from the last writes. They can be read even if they are old: trimming the log does not erase its newest entries. */
  private noteExposure(survivors: readonly number[]): void {
    const { log } = this;
    const exposedMs = exposureMs(
      log.head,
      survivors,
      (version) => log.acknowledgedMs[log.at(version)],
      (version, replica) => this.arrivalMs(version, replica),
    );
    this.exposedMs = Math.max(this.exposedMs, exposedMs);
  }

  /** Loses the acknowledged writes that none of these replicas has. */
  private loseUnlessOn(replicas: readonly number[], nowMs: number): void {
    const { log, leader } = this;
    const failedMs = leader.servesAt(nowMs) ? nowMs : leader.failedMs;
    for (let version = log.tail; version < log.head; version++) {
      const wasAcknowledged = log.acknowledgedMs[log.at(version)] <= failedMs;
      if (wasAcknowledged && !replicas.some((i) => this.hasReceived(version, i, nowMs)))
        this.lose(version, failedMs);
    }
    if (replicas.every((i) => this.isEmpty(i, nowMs))) this.lost.addAll(failedMs);
  }
}
