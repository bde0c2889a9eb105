import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import { NEVER } from "../base/never.ts";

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
 * The leader of a group, and the times of its changes. The caller decides which replica is elected.
 *
 *     serving --lose--> suspected --endDetection--> none --elect--> elected --> serving
 *        ^------resume------'                         ^--cancelElection--'
 */
export class Leader {
  /** The current leader; -1 if there is none. */
  replica = 0;
  /** The last leader that was lost, when it failed, and when that is detected [ms]. */
  previous = 0;
  failedMs = -NEVER;
  detectedMs = -NEVER;
  /** Whether the detection is in progress. */
  isSuspected = false;
  /** Each leader that was lost, even if it was back before a failover. */
  readonly losses: { replica: number; atMs: number }[] = [];

  private readonly delays: FailoverDelays | undefined;
  private readonly completed: Failover[] = [];
  /** The election of the current or suspected leader. */
  private latest: Failover | undefined = undefined;
  private electedMs = -NEVER;
  private servesMs = -NEVER;
  /** The last leader that served, and when it stopped [ms]. */
  private from = 0;
  private goneMs = -NEVER;

  /** @param delays undefined: another replica leads at once */
  constructor(delays: FailoverDelays | undefined) {
    this.delays = delays;
  }

  /** Changes of the leader, including a change in progress. A leader that fails before it serves does not count. */
  get failovers(): readonly Failover[] {
    return this.replica < 0 || this.latest === undefined ? this.completed : [...this.completed, this.latest];
  }

  servesAt(nowMs: number): boolean {
    return this.replica >= 0 && nowMs >= this.servesMs;
  }

  needsVotesAt(nowMs: number): boolean {
    return this.replica >= 0 && nowMs < this.electedMs;
  }

  /** Removes the leader at `nowMs`, and begins the detection. */
  lose(nowMs: number): void {
    const { delays } = this;
    if (nowMs >= this.servesMs) {
      if (this.latest !== undefined) this.completed.push(this.latest);
      this.latest = undefined;
      this.from = this.replica;
      this.goneMs = nowMs;
    }
    this.losses.push({ replica: this.replica, atMs: nowMs });
    this.previous = this.replica;
    this.replica = -1;
    this.isSuspected = delays !== undefined;
    this.failedMs = nowMs;
    this.detectedMs = nowMs + (delays?.detectionMs.sample(delays.stream) ?? 0);
  }

  /** The suspected leader continues without an election. */
  resume(nowMs: number): void {
    this.isSuspected = false;
    this.replica = this.previous;
    this.servesMs = Math.max(this.servesMs, nowMs);
    this.detectedMs = nowMs;
    if (this.latest !== undefined) this.latest.servesMs = this.servesMs;
  }

  endDetection(): void {
    this.isSuspected = false;
  }

  /** Begins the election of a replica at `nowMs`. It serves no sooner than `appliedMs`, when it has applied the writes that it received. */
  elect(replica: number, nowMs: number, appliedMs: number): void {
    this.replica = replica;
    this.electedMs = nowMs + (this.delays?.electionMs.sample(this.delays.stream) ?? 0);
    this.servesMs = Math.max(appliedMs, this.electedMs);
    const { from, goneMs, detectedMs, servesMs } = this;
    this.latest = { from, to: replica, goneMs, detectedMs, servesMs };
  }

  cancelElection(): void {
    this.replica = -1;
  }
}
