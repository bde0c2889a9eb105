import { doubleRing } from "../../kernel/enlarge.ts";
import { NEVER } from "../base/never.ts";
import { BURST_REQUESTS, backlogWaitedFor } from "../base/pool.ts";
import type { WriteLog } from "./write-log.ts";

export interface ApplyLimit {
  /** Writes that a real replica can apply [1/s]. */
  ratePerS: number;
  /** One simulated write represents k. */
  k: number;
}

/** The writes that the replicas of a group have received. */
interface ReceivedWrites {
  readonly log: WriteLog;
  arrivalMs(version: number, replica: number): number;
  isUp(replica: number): boolean;
}

/**
 * When the replicas of a group apply the writes that they have received: one after another, and only while they run, like the SQL thread
 * of a MySQL replica. Reads and lag depend on these times. Commits and lost writes depend only on the arrival.
 *
 * Faults change arrivals and speeds, so a write's time is computed only when it is needed. Call `applyUntil` before a replica stops.
 * Parallel appliers are not modelled.
 */
export class Appliers {
  private readonly received: ReceivedWrites;
  private readonly replicas: number;
  private readonly k: number;
  private readonly normalMs: number;
  /** Backlog that simulated writes may cause only because they coincide [ms]: see `RateLimit`. */
  private readonly chanceMs: number;
  /** By replica: the time for one real write [ms], the next version to apply, and when the applier is free for it [ms]. */
  private readonly eachMs: Float64Array;
  private readonly next: Float64Array;
  private readonly freeMs: Float64Array;
  /** By `log.at(version) x replicas + replica`: when the write is applied [ms]; Infinity until the replica begins with it. */
  private doneMs: Float64Array;

  constructor(received: ReceivedWrites, { ratePerS, k }: ApplyLimit) {
    const { replicas, arrivalMs } = received.log;
    this.received = received;
    this.replicas = replicas;
    this.k = k;
    this.normalMs = 1000 / ratePerS;
    this.chanceMs = BURST_REQUESTS * (k - 1) * this.normalMs;
    this.eachMs = new Float64Array(replicas).fill(this.normalMs);
    this.next = new Float64Array(replicas);
    this.freeMs = new Float64Array(replicas).fill(-NEVER);
    this.doneMs = new Float64Array(arrivalMs.length);
  }

  /** Adds the log's newest version. The primary has executed it, and so need not apply it. */
  add(version: number, primary: number): void {
    const { log } = this.received;
    if (this.doneMs.length < log.arrivalMs.length) this.doneMs = doubleRing(this.doneMs);
    const first = log.at(version) * this.replicas;
    for (let i = 0; i < this.replicas; i++) this.doneMs[first + i] = i === primary ? -NEVER : NEVER;
  }

  /** Whether a replica has applied a version at `atMs`. */
  hasApplied(version: number, replica: number, atMs: number): boolean {
    this.applyUntil(replica, atMs);
    return this.doneMs[this.received.log.at(version) * this.replicas + replica] <= atMs;
  }

  /** Computes the times of all writes that a replica begins to apply by `atMs`. Returns when it is done with them [ms]. */
  applyUntil(replica: number, atMs: number): number {
    const { received, doneMs, freeMs, k } = this;
    const { log } = received;
    const eachMs = this.eachMs[replica];
    let version = Math.max(this.next[replica], log.tail);
    for (; version < log.head && received.isUp(replica); version++) {
      const at = log.at(version) * this.replicas + replica;
      const isLost = log.acknowledgedMs[log.at(version)] === NEVER;
      if (isLost || doneMs[at] < NEVER) continue;
      const arrivalMs = received.arrivalMs(version, replica);
      if (arrivalMs === NEVER) break;
      const backlogMs = Math.max(0, freeMs[replica] - arrivalMs);
      const startMs = arrivalMs + backlogWaitedFor(backlogMs, this.chanceMs);
      if (startMs > atMs) break;
      doneMs[at] = startMs + eachMs;
      freeMs[replica] = arrivalMs + backlogMs + k * eachMs;
    }
    this.next[replica] = version;
    return freeMs[replica];
  }

  /** Continues with the backlog of a replica that was down until `nowMs`. */
  resume(replica: number, nowMs: number): void {
    this.freeMs[replica] = Math.max(this.freeMs[replica], nowMs);
  }

  /** From `nowMs` on, a replica needs `factor` times as long as normal for each write. */
  slow(replica: number, factor: number, nowMs: number): void {
    this.applyUntil(replica, nowMs);
    this.eachMs[replica] = factor * this.normalMs;
  }
}
