import { range } from "d3-array";
import { NEVER } from "../base/never.ts";
import { exposureMs } from "./exposure.ts";
import { type FailoverDelays, Leader } from "./leader.ts";
import { ReplicaLogs, type ReplicaLogsOptions } from "./replica-logs.ts";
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
 * The replicas of a group, with crashes, lost disks, divisions, and the election of a leader.
 *
 * A replica that lost its disk does not answer until it is rebuilt from N - W + 1 others with intact disks. At least one of these has each
 * acknowledged write. With W = 1, all others are enough.
 *
 * An election that no fault begins has an event, so that its time does not depend on who asks for the primary.
 */
export class Replicas extends ReplicaLogs {
  /** By replica: the factor on its legs. */
  readonly slowness: Float64Array;
  /** The primary, which orders the writes, and its changes. */
  readonly leader: Leader;
  readonly sides: Sides;
  /** The longest exposure of a write in any failure so far [ms]. */
  exposedMs = -0;
  /** By replica: its region; empty if all are in one. */
  regions: readonly number[] = [];

  private readonly write: number;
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
  /** When the last fault began or ended, and the last such time before which a write could be committed [ms]. */
  private lastFaultMs = -NEVER;
  private couldCommitUntilMs = -NEVER;
  /** By replica that is away or catching up: when it was last up to date [ms]. */
  private readonly upToDateUntilMs: Float64Array;

  constructor(options: ReplicasOptions) {
    super(options);
    this.write = options.write;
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
    return ready >= this.write;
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
    this.moreInReach(nowMs);
  }

  /** Divides the group, or moves its division: the named replicas reach only each other. */
  divide(cutOff: readonly number[], nowMs: number, hasCallers: boolean): void {
    this.beforeFault(nowMs);
    const { sides } = this;
    const apart = this.apart;
    sides.divide(cutOff, nowMs, this.needsMajority || hasCallers);
    for (const i of this.apart) if (this.isUp(i) && !apart.includes(i)) this.halt(i, nowMs);
    this.rejoin(
      apart.filter((i) => !sides.isApart(i)),
      nowMs,
    );
  }

  private get apart(): number[] {
    return range(this.count).filter((i) => this.sides.isApart(i));
  }

  private rejoin(replicas: readonly number[], nowMs: number): void {
    for (const i of replicas) if (this.isUp(i) && this.wiped[i] === 0) this.catchUp(i, nowMs);
    this.moreInReach(nowMs);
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

  /** Rebuilds waiting replicas and elects a leader, if enough replicas can be reached now. */
  private moreInReach(nowMs: number): void {
    for (let i = 0; i < this.count; i++)
      if (this.wiped[i] === 1 && this.isUp(i) && this.inStepMs[i] === NEVER) this.rebuild(i, nowMs);
    this.reviewLeader(nowMs);
  }

  protected override halt(replica: number, nowMs: number): void {
    if (this.inStep(replica, nowMs)) this.upToDateUntilMs[replica] = nowMs;
    super.halt(replica, nowMs);
  }

  /**
   * A replica has missed no write if nothing could be committed since it was up to date. The log cannot tell: at a coarse scale, it lacks
   * most writes.
   */
  protected override catchUp(replica: number, nowMs: number): void {
    super.catchUp(replica, nowMs);
    if (this.wiped[replica] === 0 && this.couldCommitUntilMs <= this.upToDateUntilMs[replica])
      this.markInStep(replica, nowMs);
  }

  /** Stops a replica, if it is up, and deletes its disk. */
  loseDisk(replica: number, nowMs: number): void {
    this.beforeFault(nowMs);
    if (this.isUp(replica)) this.crash(replica, nowMs);
    this.receivesUntilMs[replica] = NEVER;
    this.wiped[replica] = 1;
    const { log, count } = this;
    for (let version = log.tail; version < log.head; version++) {
      const at = log.at(version) * count + replica;
      if (this.isLost(version)) continue;
      if (log.arrivalMs[at] !== APART) log.arrivalMs[at] = MISSED;
      let held = false;
      for (let i = 0; i < count; i++) held ||= i !== replica && this.holds(version, i, nowMs);
      if (!held) this.lose(version, nowMs);
    }
    if (range(count).every((i) => this.isEmpty(i, nowMs))) this.lost.addAll(nowMs);
    // Without a primary, the caller has sent each write to all replicas.
    if (this.ordered) this.noteExposure(range(count).filter((i) => i !== replica));
  }

  /** The primary if it serves callers on a side at `nowMs`, otherwise -1. Without a leader it first tries to elect one. */
  primaryAt(nowMs: number, side: number): number {
    const { leader } = this;
    if (leader.replica < 0) this.electIfDue(nowMs);
    return leader.servesAt(nowMs) && this.sides.sideOf[leader.replica] === side ? leader.replica : -1;
  }

  /** These replicas neither send nor receive, but nobody suspects them. An empty list ends the pause. */
  pause(replicas: readonly number[], nowMs: number): void {
    if (this.paused.length > 0) this.notePeakLags(this.keepers, nowMs);
    else if (replicas.length > 0) {
      this.pausedMs = nowMs;
      this.unsampled?.draw();
    }
    this.paused = replicas;
  }

  override lagMs(replica: number, nowMs: number): number {
    if (this.leader.replica < 0) this.electIfDue(nowMs);
    return this.stoppedMs(replica, nowMs) === NEVER
      ? super.lagMs(replica, nowMs)
      : this.stalledLagMs(replica, this.keepers, nowMs);
  }

  takePeakLagMs(replica: number): number {
    const peakMs = this.peakLagMs[replica];
    this.peakLagMs[replica] = 0;
    return peakMs;
  }

  private notePeakLags(keepers: readonly number[], nowMs: number): void {
    for (let i = 0; i < this.count; i++)
      if (this.stoppedMs(i, nowMs) < NEVER)
        this.peakLagMs[i] = Math.max(this.peakLagMs[i], this.stalledLagMs(i, keepers, nowMs));
  }

  /** Since when a failover or a pause has held the writes that were on their way to a replica [ms]; `NEVER` if they flow. */
  private stoppedMs(replica: number, nowMs: number): number {
    const { leader, paused } = this;
    if (!leader.servesAt(nowMs)) return leader.failedMs;
    return paused.includes(replica) || (this.ordered && paused.includes(leader.replica))
      ? this.pausedMs
      : NEVER;
  }

  /** The replicas whose writes are expected to survive. */
  private get keepers(): number[] {
    if (!this.ordered) return range(this.count);
    return this.leader.replica < 0 ? this.successors : [this.leader.replica];
  }

  /** The lag of a replica whose writes are held. A write that none of `keepers` has is about to be lost, and stops ageing. */
  private stalledLagMs(replica: number, keepers: readonly number[], nowMs: number): number {
    const { log } = this;
    const stoppedMs = this.stoppedMs(replica, nowMs);
    const untilMs = this.leader.servesAt(nowMs) ? stoppedMs : Math.min(nowMs, this.receivesUntilMs[replica]);
    const unsampledMs = nowMs - (this.unsampled?.oldestMs(this, replica, keepers, stoppedMs) ?? NEVER);
    for (let version = log.tail; version < log.head; version++) {
      const acknowledgedMs = log.acknowledgedMs[log.at(version)];
      if (acknowledgedMs > stoppedMs) continue;
      if (this.arrivalMs(version, replica) <= untilMs && this.isVisible(version, replica, nowMs)) continue;
      const isKept = keepers.some((i) => this.hasReceived(version, i, nowMs));
      return Math.max(unsampledMs, (isKept ? nowMs : stoppedMs) - acknowledgedMs);
    }
    return Math.max(unsampledMs, 0);
  }

  /** Ends the run. A primary that is still away counts as gone, with the writes that only it has. */
  finish(nowMs: number): void {
    const { leader, successors } = this;
    if (leader.isSuspected) this.endDetection();
    if (leader.replica >= 0 || this.servesTo(leader.previous, this.sides.main, nowMs)) return;
    if (successors.length > 0) this.keepOnly(successors, nowMs);
  }

  private get successors(): number[] {
    return range(this.count).filter((i) => i !== this.leader.previous);
  }

  /** Call it before a fault begins or ends. */
  private beforeFault(nowMs: number): void {
    // Faults at the very end of a detection come before the election.
    if (this.leader.isSuspected && this.leader.detectedMs < nowMs) this.endDetection();
    // Only a fault stops commits, so a group that cannot commit now could not since the last fault.
    if (nowMs > this.lastFaultMs && this.canCommit(nowMs)) this.couldCommitUntilMs = nowMs;
    this.lastFaultMs = nowMs;
  }

  /** @param atMs may be ahead of the clock, but a fault can still come before it */
  private electIfDue(atMs: number): void {
    const { leader } = this;
    const nowMs = Math.min(atMs, this.clock.now);
    if (nowMs < leader.detectedMs) return;
    if (leader.isSuspected) this.endDetection();
    if (leader.replica < 0) this.elect(nowMs);
  }

  private scheduleElection(atMs: number): void {
    this.clock.callAt(Math.max(atMs, this.clock.now), () => this.electIfDue(atMs));
  }

  private endDetection(): void {
    this.leader.endDetection();
    this.elect(this.leader.detectedMs);
  }

  /** Follows a change of the replicas that run and reach each other. */
  private reviewLeader(nowMs: number): void {
    const { leader } = this;
    if (!this.ordered) return;
    if (leader.isSuspected && this.mayLead(leader.previous, nowMs)) {
      this.notePeakLags([leader.previous], nowMs);
      leader.resume(nowMs);
    }
    if (leader.replica >= 0 && !this.mayLead(leader.replica, nowMs)) {
      leader.lose(nowMs);
      this.scheduleElection(leader.detectedMs);
      this.unsampled?.draw();
      // An empty disk is rebuilt from several replicas.
      for (let i = 0; i < this.count; i++) this.receivesUntilMs[i] = this.isEmpty(i, nowMs) ? NEVER : nowMs;
    }
    if (leader.needsVotesAt(nowMs) && !this.hasEnoughVoters(nowMs)) leader.cancelElection();
    if (leader.replica < 0 && !leader.isSuspected) this.elect(nowMs);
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

  /**
   * Elects the replica with the longest log, if there are enough voters. Of equal logs, an up-to-date replica wins, then the replica that got
   * the newest write first. Writes that it lacks are lost.
   */
  private elect(nowMs: number): void {
    if (!this.hasEnoughVoters(nowMs)) return;
    const { leader, regions } = this;
    const voters = range(this.count).filter((i) => this.servesTo(i, this.sides.main, nowMs));
    let longest = -1;
    let best = -1;
    for (const i of voters) {
      const length = this.lengthAt(i, nowMs);
      if (length < longest || (length === longest && !this.isBetter(i, best, nowMs))) continue;
      longest = length;
      best = i;
    }
    this.loseUnlessOn([best], nowMs);
    this.notePeakLags([best], nowMs);
    this.markInStep(best, nowMs);
    // At another moment, another voter would have had the longest log.
    this.noteExposure(voters);
    for (let i = 0; i < this.count; i++)
      if (i === best || regions[best] !== regions[leader.previous]) this.releaseCopies(i, nowMs);
    leader.elect(best, nowMs, this.appliers?.applyUntil(best, NEVER) ?? nowMs);
  }

  private hasReceived(version: number, replica: number, nowMs: number): boolean {
    const untilMs = this.leader.servesAt(nowMs) ? nowMs : Math.min(nowMs, this.receivesUntilMs[replica]);
    return this.arrivalMs(version, replica) <= untilMs;
  }

  /** Number of stored versions that a replica has at `nowMs`. */
  private lengthAt(replica: number, nowMs: number): number {
    let length = 0;
    for (let version = this.log.tail; version < this.log.head; version++)
      if (this.hasReceived(version, replica, nowMs)) length++;
    return length;
  }

  /** Whether the first replica is the failed primary, and has a write that is not simulated, which the second lacks. */
  private hasUnsampledLead(replica: number, over: number): boolean {
    const { unsampled, leader } = this;
    if (unsampled === undefined || replica !== leader.previous || this.wiped[replica] === 1) return false;
    return unsampled.oldestMs(this, over, [replica], leader.failedMs) < NEVER;
  }

  private isBetter(replica: number, than: number, nowMs: number): boolean {
    if (this.hasUnsampledLead(replica, than)) return true;
    if (this.hasUnsampledLead(than, replica)) return false;
    const inStep = this.inStep(replica, nowMs);
    if (inStep !== this.inStep(than, nowMs)) return inStep;
    return this.lastArrivalMs[replica] < this.lastArrivalMs[than];
  }

  /** All other replicas are gone permanently. */
  keepOnly(survivors: readonly number[], nowMs: number): void {
    this.beforeFault(nowMs);
    this.loseUnlessOn(survivors, nowMs);
    this.noteExposure(survivors);
  }

  /** The log's ring keeps its newest entries after they are trimmed, so the last writes count even if they are rare. */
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
    for (let version = log.tail; version < log.head; version++)
      if (
        log.acknowledgedMs[log.at(version)] <= failedMs &&
        !replicas.some((i) => this.hasReceived(version, i, nowMs))
      )
        this.lose(version, failedMs);
    if (replicas.every((i) => this.isEmpty(i, nowMs))) this.lost.addAll(failedMs);
  }

  private rebuild(replica: number, nowMs: number): void {
    const { count, write } = this;
    const sourcesMin = Math.max(1, Math.min(count - write + 1, count - 1));
    if (this.sides.isApart(replica) || this.countReachable(nowMs) < sourcesMin) return;
    this.catchUp(replica, nowMs);
    this.scheduleElection(this.inStepMs[replica]);
  }

  /**
   * A replica to read from on a side: any up-to-date one, otherwise any that is up and not empty, otherwise -1.
   *
   * @param u uniform draw
   */
  pick(nowMs: number, u: number, side: number): number {
    const { sideOf } = this.sides;
    let ready = 0;
    for (let i = 0; i < this.count; i++) if (sideOf[i] === side && this.inStep(i, nowMs)) ready++;
    const mustBeInStep = ready > 0;
    if (!mustBeInStep) for (let i = 0; i < this.count; i++) if (this.servesTo(i, side, nowMs)) ready++;
    let skip = Math.floor(u * ready);
    for (let i = 0; i < this.count; i++) {
      if (mustBeInStep ? !(sideOf[i] === side && this.inStep(i, nowMs)) : !this.servesTo(i, side, nowMs))
        continue;
      if (skip-- === 0) return i;
    }
    return -1;
  }
}

/**
 * The two sides of a divided replica group. Replicas and callers reach only their own side. Side 1 is cut off; without a division
 * all are on side 0.
 *
 * The _main_ side, with more than half of the replicas, continues. The other side stops, and misses new writes. Of two halves, none
 * has a majority: both stop if the copies must elect a leader, and otherwise side 0 continues.
 */
class Sides {
  /** By replica: its side. */
  readonly sideOf: Uint8Array;
  /** Start of the division [ms]; NaN without one. */
  dividedMs = Number.NaN;
  /** The side that continues. */
  main = 0;
  /** Whether more than half of the replicas are on the main side. */
  hasMajority = true;

  constructor(count: number) {
    this.sideOf = new Uint8Array(count);
  }

  get areDivided(): boolean {
    return !Number.isNaN(this.dividedMs);
  }

  /** Whether a replica is not on the main side. */
  isApart(replica: number): boolean {
    return this.sideOf[replica] !== this.main;
  }

  /** @param mayTakeOver false if a separate system chooses the leader, and no caller reaches the replicas that are cut off */
  divide(cutOff: readonly number[], nowMs: number, mayTakeOver: boolean): void {
    this.sideOf.fill(0);
    for (const replica of cutOff) this.sideOf[replica] = 1;
    const size = new Set(cutOff).size;
    const half = this.sideOf.length / 2;
    this.main = size > half && mayTakeOver ? 1 : 0;
    this.hasMajority = size !== half;
    if (!this.areDivided) this.dividedMs = nowMs;
  }

  heal(): void {
    this.sideOf.fill(0);
    this.main = 0;
    this.hasMajority = true;
    this.dividedMs = Number.NaN;
  }
}
