import { range } from "d3-array";
import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import { NEVER } from "../base/never.ts";
import { exposureMs } from "./exposure.ts";
import { ReplicaLogs, type ReplicaLogsOptions } from "./replica-logs.ts";
import { APART, MISSED } from "./write-log.ts";

interface ReplicasOptions extends ReplicaLogsOptions {
  /** Number of answers before a write is acknowledged (W). */
  write: number;
  /** Time until another primary serves; default: none. */
  failover: FailoverDelays | undefined;
}

/**
 * The replicas of a group, with crashes, lost disks, divisions, and the election of a leader.
 *
 * A replica that lost its disk does not answer until it is rebuilt from N - W + 1 others with intact disks. At least one of these has each
 * acknowledged write.
 */
export class Replicas extends ReplicaLogs {
  /** By replica: the factor on its legs. */
  readonly slowness: Float64Array;
  /** The primary, which orders the writes, and its changes. */
  readonly leader: Leader;
  readonly sides: Sides;
  /** The longest exposure of a write in any failure so far [ms]. */
  exposedMs = -0;

  private readonly write: number;
  private readonly needsMajority: boolean;

  constructor(options: ReplicasOptions) {
    super(options);
    this.write = options.write;
    this.leader = new Leader(options.failover);
    this.needsMajority = options.failover?.isDecidedOutside !== true;
    this.sides = new Sides(options.count);
    this.slowness = new Float64Array(options.count).fill(1);
  }

  /** Whether a replica answers callers on this side of a divided group. */
  servesTo(replica: number, side: number, nowMs: number): boolean {
    return this.sides.sideOf[replica] === side && this.serves(replica, nowMs);
  }

  crash(replica: number, nowMs: number): void {
    this.appliers?.applyUntil(replica, nowMs);
    this.halt(replica, nowMs);
    this.down[replica] = 1;
    if (!this.ordered || replica !== this.leader.replica) return;
    this.leader.lose(nowMs);
    this.elect(nowMs);
  }

  restart(replica: number, nowMs: number): void {
    this.down[replica] = 0;
    this.appliers?.resume(replica, nowMs);
    // A cut-off replica catches up after the division.
    if (this.sides.isApart(replica)) return;
    if (this.wiped[replica] === 0) this.catchUp(replica, nowMs);
    this.moreInReach(nowMs);
  }

  /** Divides the group, or moves its division: the named replicas reach only each other. */
  divide(cutOff: readonly number[], nowMs: number, hasCallers: boolean): void {
    const { sides, leader } = this;
    const apart = this.apart;
    sides.divide(cutOff, nowMs, this.needsMajority || hasCallers);
    for (const i of this.apart) if (this.isUp(i) && !apart.includes(i)) this.halt(i, nowMs);
    const mayLead = !sides.isApart(leader.replica) && (sides.hasMajority || !this.needsMajority);
    if (this.ordered && leader.replica >= 0 && !mayLead) leader.lose(nowMs);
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
    if (this.ordered && this.leader.replica < 0) this.elect(nowMs);
  }

  /** Stops a replica, if it is up, and deletes its disk. */
  loseDisk(replica: number, nowMs: number): void {
    if (this.isUp(replica)) this.crash(replica, nowMs);
    this.wiped[replica] = 1;
    const { log, count } = this;
    for (let version = log.tail; version < log.head; version++) {
      const at = log.at(version) * count + replica;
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
    if (leader.replica < 0) this.elect(nowMs);
    return leader.servesAt(nowMs) && this.sides.sideOf[leader.replica] === side ? leader.replica : -1;
  }

  /**
   * Elects the replica with the longest log if enough can be reached: a majority, or any if a separate system decides. Of equal logs, an up-to-date replica wins, then the one
   * that got the newest write first. Writes that it lacks are lost.
   */
  private elect(nowMs: number): void {
    let reachable = 0;
    let longest = -1;
    let best = -1;
    for (let i = 0; i < this.count; i++) {
      if (!this.servesTo(i, this.sides.main, nowMs)) continue;
      reachable++;
      const length = this.lengthAt(i, nowMs);
      if (length < longest || (length === longest && !this.isBetter(i, best, nowMs))) continue;
      longest = length;
      best = i;
    }
    if (reachable <= (this.needsMajority ? this.count / 2 : 0)) return;
    this.truncate(best, nowMs);
    this.leader.elect(best, nowMs, this.appliers?.applyUntil(best, NEVER) ?? nowMs);
    // At another moment, another candidate would have had the longest log.
    this.noteExposure(range(this.count).filter((i) => this.servesTo(i, this.sides.main, nowMs)));
  }

  private isBetter(replica: number, than: number, nowMs: number): boolean {
    const inStep = this.inStep(replica, nowMs);
    if (inStep !== this.inStep(than, nowMs)) return inStep;
    return this.lastArrivalMs[replica] < this.lastArrivalMs[than];
  }

  /** All other replicas are gone permanently. */
  keepOnly(survivors: readonly number[], nowMs: number): void {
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
    const { log } = this;
    for (let version = log.tail; version < log.head; version++)
      if (
        log.acknowledgedMs[log.at(version)] <= nowMs &&
        replicas.every((i) => this.arrivalMs(version, i) > nowMs)
      )
        this.lose(version, nowMs);
  }

  /** Makes the new primary's log the reference: acknowledged writes that it lacks are lost. */
  private truncate(primary: number, nowMs: number): void {
    this.loseUnlessOn([primary], nowMs);
    if (this.inStep(primary, nowMs)) return;
    this.inStepMs[primary] = nowMs;
    this.lastArrivalMs[primary] = nowMs;
  }

  private rebuild(replica: number, nowMs: number): void {
    if (this.sides.isApart(replica)) return;
    let sources = 0;
    for (let i = 0; i < this.count; i++) if (this.servesTo(i, this.sides.main, nowMs)) sources++;
    if (sources > this.count - this.write) this.catchUp(replica, nowMs);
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

/** How long a failover takes, and whether the copies decide on it. */
export interface FailoverDelays {
  /** Whether a separate system chooses the leader, so that it needs no majority. Default: the copies choose it. */
  isDecidedOutside?: boolean;
  /** Time until the other replicas consider the leader dead, and then until they have elected another [ms]. */
  detectionMs: Distribution;
  electionMs: Distribution;
  stream: RandomStream;
}

/** A change of the leader. */
export interface Failover {
  from: number;
  to: number;
  /** When the previous leader stopped, when this was detected, and when the next leader began to serve [ms]. */
  goneMs: number;
  detectedMs: number;
  servesMs: number;
}

/**
 * The leader of a group. After its loss, service returns after detection and an election. After a period without a majority it
 * returns after an election. The caller decides which replica is elected.
 */
class Leader {
  /** The current leader; -1 if there is none. */
  replica = 0;
  /** Changes of the leader, including those in progress. A leader that fails before it serves does not count. */
  readonly failovers: Failover[] = [];

  private readonly delays: FailoverDelays | undefined;
  private servesMs = -NEVER;
  private from = 0;
  private goneMs = -NEVER;
  private detectedMs = -NEVER;

  /** @param delays undefined: another replica leads at once */
  constructor(delays: FailoverDelays | undefined) {
    this.delays = delays;
  }

  /** Whether the leader serves at nowMs. */
  servesAt(nowMs: number): boolean {
    return this.replica >= 0 && nowMs >= this.servesMs;
  }

  /** Removes the leader at `nowMs`. */
  lose(nowMs: number): void {
    if (nowMs < this.servesMs) this.failovers.pop();
    else {
      this.from = this.replica;
      this.goneMs = nowMs;
    }
    this.replica = -1;
    this.servesMs = NEVER;
    this.detectedMs = nowMs + (this.delays?.detectionMs.sample(this.delays.stream) ?? 0);
  }

  /** Makes a replica the leader, at `nowMs`. It serves no sooner than `appliedMs`, when it has applied the writes that it received. */
  elect(replica: number, nowMs: number, appliedMs: number): void {
    this.replica = replica;
    const knownMs = Math.max(nowMs, this.detectedMs);
    this.servesMs = Math.max(appliedMs, knownMs + (this.delays?.electionMs.sample(this.delays.stream) ?? 0));
    const { from, goneMs, detectedMs, servesMs } = this;
    this.failovers.push({ from, to: replica, goneMs, detectedMs, servesMs });
  }
}
