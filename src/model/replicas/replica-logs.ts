import { NEVER } from "../base/never.ts";
import { Appliers, type ApplyLimit } from "./appliers.ts";
import { LostWrites } from "./lost-writes.ts";
import { APART, MISSED, UNREPORTED, WriteLog } from "./write-log.ts";

/** Writes that reached every replica this long ago are deleted [ms], because writes may be computed this far ahead of reads. */
const TRIM_SLACK_MS = 2000;

export interface ReplicaLogsOptions {
  count: number;
  /** Whether copies arrive in the order of the primary's log. */
  ordered: boolean;
  /** How long a replica that was down takes to catch up [ms], as an upper bound with `catchUpFactor`. */
  recovery: number;
  /** Speed at which it applies missed writes, relative to their original rate, > 1; default: always `recovery`. */
  catchUpFactor: number | undefined;
  /** How fast a replica applies the writes that it has received; default: at once. */
  applyLimit?: ApplyLimit | undefined;
  /** Maximum number of stored writes. */
  versionsMax: number;
}

/**
 * The writes of each replica in a group: when it received, or will receive, each recent write, and whether the replica is up and
 * up to date.
 *
 * A replica that returns catches up linearly: between `backMs` and `inStepMs` it applies the writes made from `goneMs` (up to
 * which it had all) to `inStepMs`.
 */
export class ReplicaLogs {
  readonly count: number;
  readonly log: WriteLog;
  /** Absent if replicas apply writes as they arrive. */
  readonly appliers: Appliers | undefined;
  /** By replica: when its newest copy arrives [ms]. */
  readonly lastArrivalMs: Float64Array;
  readonly lost = new LostWrites();

  protected readonly ordered: boolean;
  private readonly recovery: number;
  private readonly catchUpFactor: number | undefined;
  /** By replica: how long it takes to catch up after its return [ms]. */
  private readonly takesMs: Float64Array;
  protected readonly down: Uint8Array;
  protected readonly wiped: Uint8Array;
  protected readonly goneMs: Float64Array;
  protected readonly backMs: Float64Array;
  protected readonly inStepMs: Float64Array;
  /** By replica: when it began to apply its last backlog, and when the oldest write of that was made [ms]. */
  private readonly applyingMs: Float64Array;
  private readonly backlogFromMs: Float64Array;
  /** By replica: reads see all versions before this one. */
  private readonly visibleTo: Float64Array;

  constructor(options: ReplicaLogsOptions) {
    const { count } = options;
    this.count = count;
    this.ordered = options.ordered;
    this.recovery = options.recovery;
    this.catchUpFactor = options.catchUpFactor;
    this.takesMs = new Float64Array(count).fill(options.recovery);
    this.log = new WriteLog(count, options.versionsMax);
    this.down = new Uint8Array(count);
    this.wiped = new Uint8Array(count);
    this.goneMs = new Float64Array(count).fill(-NEVER);
    this.backMs = new Float64Array(count).fill(-NEVER);
    this.inStepMs = new Float64Array(count).fill(-NEVER);
    this.lastArrivalMs = new Float64Array(count).fill(-NEVER);
    this.applyingMs = new Float64Array(count).fill(-NEVER);
    this.backlogFromMs = new Float64Array(count);
    this.visibleTo = new Float64Array(count);
    if (options.applyLimit !== undefined) this.appliers = new Appliers(this, options.applyLimit);
  }

  isUp(replica: number): boolean {
    return this.down[replica] === 0;
  }

  /** Whether a replica is up and still has all writes that it ever acknowledged. */
  serves(replica: number, nowMs: number): boolean {
    return this.down[replica] === 0 && !this.isEmpty(replica, nowMs);
  }

  /** Whether a replica is up and has caught up at nowMs. */
  inStep(replica: number, nowMs: number): boolean {
    return this.down[replica] === 0 && nowMs >= this.inStepMs[replica];
  }

  /** Stops the replica's reception of writes from `nowMs` on. */
  protected halt(replica: number, nowMs: number): void {
    this.settle(replica, nowMs);
    if (!this.isEmpty(replica, nowMs)) {
      this.goneMs[replica] = this.caughtUpMs(replica, nowMs);
      this.wiped[replica] = 0;
    }
    this.backMs[replica] = NEVER;
    this.inStepMs[replica] = NEVER;
  }

  /**
   * When a copy of a version arrives at a replica [ms]; Infinity while unknown. The version must not be older than the
   * log's tail.
   */
  arrivalMs(version: number, replica: number): number {
    const { log } = this;
    const at = log.at(version) * this.count + replica;
    const stored = log.arrivalMs[at];
    if (stored === APART) return NEVER;
    const arrivalMs = stored === MISSED ? this.catchUpArrivalMs(version, replica) : stored;
    return log.lineMs === undefined ? arrivalMs : Math.max(arrivalMs, log.lineMs[at]);
  }

  /** When a replica's catch-up reaches a version that it has missed [ms]; Infinity while the replica is away. */
  catchUpArrivalMs(version: number, replica: number): number {
    const at = this.log.at(version);
    const backMs = this.backMs[replica];
    if (backMs === NEVER) return NEVER;
    if (this.wiped[replica] === 1 || backMs === this.inStepMs[replica]) return this.inStepMs[replica];
    const goneMs = this.goneMs[replica];
    const inStepMs = this.inStepMs[replica];
    const missedMs = Math.max(0, this.log.beganMs[at] - goneMs);
    return Math.min(inStepMs, backMs + (this.takesMs[replica] * missedMs) / (inStepMs - goneMs));
  }

  /** A copy arrives no sooner than `arrivalMs`, because of its line; `NEVER`: it waits until a second report. */
  delayCopy(version: number, replica: number, arrivalMs: number): void {
    const { log } = this;
    const at = log.at(version) * this.count + replica;
    if (log.lineMs === undefined || version < log.tail) return;
    // The first known arrival is final: reports of one instant come in any order, and `releaseCopies` overrides the line.
    if (log.lineMs[at] !== UNREPORTED && log.lineMs[at] !== NEVER) return;
    log.lineMs[at] = arrivalMs;
    this.visibleTo[replica] = Math.min(this.visibleTo[replica], version);
  }

  /** The copies that wait for the line to a replica arrive now, from another sender. */
  protected releaseCopies(replica: number, nowMs: number): void {
    const { log } = this;
    if (log.lineMs === undefined) return;
    for (let version = log.tail; version < log.head; version++) {
      const at = log.at(version) * this.count + replica;
      log.lineMs[at] = Math.min(log.lineMs[at], nowMs);
    }
  }

  /** Whether a write from before `beforeMs` still waits for the line to a replica. */
  waitsForLine(replica: number, beforeMs: number): boolean {
    const { log } = this;
    for (let version = log.tail; log.lineMs !== undefined && version < log.head; version++) {
      const at = log.at(version);
      if (log.acknowledgedMs[at] < beforeMs && log.lineMs[at * this.count + replica] === NEVER) return true;
    }
    return false;
  }

  protected isLost(version: number): boolean {
    return this.log.acknowledgedMs[this.log.at(version)] === NEVER;
  }

  /** Whether reads at a replica see a version at `atMs`. */
  protected isVisible(version: number, replica: number, atMs: number): boolean {
    if (this.arrivalMs(version, replica) > atMs) return false;
    return this.appliers === undefined || this.appliers.hasApplied(version, replica, atMs);
  }

  /** The newest write of a key, going back from `version`, that reads at a replica see at atMs. */
  newestSeen(version: number, replica: number, atMs: number): number {
    const { log } = this;
    let seen = version;
    while (seen >= log.tail && !this.isVisible(seen, replica, atMs)) seen = log.previous[log.at(seen)];
    return seen;
  }

  /** Age at `nowMs` of the oldest acknowledged write that reads at a replica miss [ms]; 0 if they see all. */
  lagMs(replica: number, nowMs: number): number {
    const { log } = this;
    let version = Math.max(this.visibleTo[replica], log.tail);
    while (version < log.head && (this.isVisible(version, replica, nowMs) || this.isLost(version))) version++;
    this.visibleTo[replica] = version;
    return version === log.head ? 0 : Math.max(0, nowMs - log.acknowledgedMs[log.at(version)]);
  }

  /**
   * A replica that was slow applies the writes that are still on their way, at the speed of `catchUpFactor`, or else at once.
   *
   * @param soonestMs when a write would have arrived at the replica's new pace
   */
  applyBacklog(
    replica: number,
    nowMs: number,
    soonestMs: (beganMs: number, arrivalMs: number) => number,
  ): void {
    const { log, count } = this;
    if (!this.inStep(replica, nowMs)) return;
    this.applyingMs[replica] = nowMs;
    this.backlogFromMs[replica] = nowMs - this.lagMs(replica, nowMs);
    for (let version = log.tail; version < log.head; version++) {
      const at = log.at(version) * count + replica;
      const beganMs = log.beganMs[log.at(version)];
      const arrivalMs = log.arrivalMs[at];
      if (arrivalMs === MISSED || arrivalMs === APART || arrivalMs <= nowMs || arrivalMs === NEVER) continue;
      const appliedMs = Math.max(nowMs, this.turnMs(replica, beganMs), soonestMs(beganMs, arrivalMs));
      this.lastArrivalMs[replica] = log.arrivalMs[at] = Math.min(arrivalMs, appliedMs);
    }
  }

  /** When a replica has applied its backlog up to a write of `beganMs` [ms]. */
  turnMs(replica: number, beganMs: number): number {
    const { catchUpFactor } = this;
    const applyingMs = this.applyingMs[replica];
    return catchUpFactor === undefined
      ? applyingMs
      : applyingMs + (beganMs - this.backlogFromMs[replica]) / catchUpFactor;
  }

  /** Number of disks with a version at `nowMs`. */
  copies(version: number, nowMs: number): number {
    if (version < this.log.tail) return this.count;
    let copies = 0;
    for (let i = 0; i < this.count; i++) if (this.arrivalMs(version, i) <= nowMs) copies++;
    return copies;
  }

  /** Deletes the oldest versions that every replica has had for a while at `nowMs`. */
  trim(nowMs: number): void {
    const { log } = this;
    const beforeMs = nowMs - TRIM_SLACK_MS;
    while (log.tail < log.head) {
      const at = log.at(log.tail);
      if (log.acknowledgedMs[at] === NEVER) {
        if (log.beganMs[at] > beforeMs) return;
      } else for (let i = 0; i < this.count; i++) if (!this.isVisible(log.tail, i, beforeMs)) return;
      log.tail++;
    }
  }

  /**
   * A log arrives in order: with a version, a replica also has all earlier versions, which arrive at that time. The replica does
   * not wait for them. Otherwise acknowledgements would take longer with more simulated writes (with the gala's legs 2.3 ms at 22
   * a second, 4.9 ms at 7,000).
   */
  deliverEarlierVersions(version: number): void {
    const { log, count } = this;
    const from = log.at(version);
    for (let i = 0; i < count; i++) {
      const arrivalMs = log.arrivalMs[from * count + i];
      if (arrivalMs === MISSED) continue;
      for (let older = version - 1; older >= log.tail; older--) {
        const at = log.at(older);
        // This version was computed in advance, but written later.
        if (log.beganMs[at] > log.beganMs[from]) continue;
        const olderMs = log.arrivalMs[at * count + i];
        if (olderMs <= arrivalMs) break;
        // Lost copies stay lost.
        if (olderMs < NEVER) log.arrivalMs[at * count + i] = arrivalMs;
      }
    }
  }

  /** Marks a version as lost on all replicas. */
  protected lose(version: number, failedMs: number): void {
    const { log, count } = this;
    const at = log.at(version);
    if (log.acknowledgedMs[at] === NEVER) return;
    this.lost.add(failedMs, log.beganMs[at], log.acknowledgedMs[at], log.item[at]);
    log.acknowledgedMs[at] = NEVER;
    log.arrivalMs.fill(NEVER, at * count, (at + 1) * count);
  }

  /**
   * Whether a version is on a replica's disk at `nowMs`, or on its way there. In `independent` mode the caller has sent it to all
   * replicas. In `log` mode only copies that the acknowledgement waits for count.
   */
  protected holds(version: number, replica: number, nowMs: number): boolean {
    const at = this.log.at(version);
    const stored = this.log.arrivalMs[at * this.count + replica];
    if (stored === MISSED || stored === APART) return this.arrivalMs(version, replica) <= nowMs;
    return this.ordered
      ? this.arrivalMs(version, replica) <= Math.max(nowMs, this.log.acknowledgedMs[at])
      : stored < NEVER;
  }

  protected isEmpty(replica: number, nowMs: number): boolean {
    return this.wiped[replica] === 1 && nowMs < this.inStepMs[replica];
  }

  protected catchUp(replica: number, nowMs: number): void {
    const empty = this.wiped[replica] === 1;
    const takesMs = empty ? this.recovery : this.worksOffMs(nowMs - this.goneMs[replica]);
    this.takesMs[replica] = takesMs;
    this.backMs[replica] = nowMs;
    this.inStepMs[replica] = nowMs + takesMs;
    this.lastArrivalMs[replica] = this.ordered ? nowMs + takesMs : nowMs;
  }

  /** Ends a replica's catch-up at once. */
  protected markInStep(replica: number, nowMs: number): void {
    if (this.inStep(replica, nowMs)) return;
    this.inStepMs[replica] = nowMs;
    this.lastArrivalMs[replica] = nowMs;
  }

  /** Time to apply the writes of `awayMs` and those made meanwhile: T with factor x T = away + T [ms]. */
  private worksOffMs(awayMs: number): number {
    const { recovery, catchUpFactor } = this;
    return catchUpFactor === undefined ? recovery : Math.min(recovery, awayMs / (catchUpFactor - 1));
  }

  /** Schedules the copies that a division held back. They arrive linearly, like those of a replica that catches up. */
  protected spread(partedMs: number, nowMs: number): void {
    const { log, count } = this;
    const takesMs = this.worksOffMs(nowMs - partedMs);
    for (let version = log.tail; version < log.head; version++) {
      const at = log.at(version);
      const missedMs = log.beganMs[at] - partedMs;
      for (let i = 0; i < count; i++) {
        if (log.arrivalMs[at * count + i] !== APART) continue;
        const arrivalMs = nowMs + (takesMs * missedMs) / (nowMs - partedMs);
        log.arrivalMs[at * count + i] = this.serves(i, nowMs) ? arrivalMs : MISSED;
      }
    }
  }

  /**
   * Marks copies on their way as missed at a crash. A copy that an acknowledgement has already counted is treated as just
   * arrived, because its time was computed in advance; the error is one leg at most.
   */
  private settle(replica: number, nowMs: number): void {
    const { log } = this;
    for (let version = log.tail; version < log.head; version++) {
      const at = log.at(version);
      if (log.arrivalMs[at * this.count + replica] === APART || this.isLost(version)) continue;
      const arrivalMs = this.arrivalMs(version, replica);
      const promised = arrivalMs <= log.acknowledgedMs[at];
      const settledMs = arrivalMs <= nowMs ? arrivalMs : promised ? nowMs : MISSED;
      log.arrivalMs[at * this.count + replica] = settledMs;
    }
    // A check ahead of the clock may have counted a missed copy as arrived.
    this.visibleTo[replica] = log.tail;
  }

  /** Write time up to which a replica has all writes at `nowMs`: the inverse of the linear catch-up. */
  private caughtUpMs(replica: number, nowMs: number): number {
    const inStepMs = this.inStepMs[replica];
    if (nowMs >= inStepMs) return nowMs;
    const goneMs = this.goneMs[replica];
    if (this.backMs[replica] === NEVER) return goneMs;
    return goneMs + ((nowMs - this.backMs[replica]) / this.takesMs[replica]) * (inStepMs - goneMs);
  }
}
