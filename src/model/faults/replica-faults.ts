import { sum } from "d3-array";
import type { ReplicaReach } from "../places/replica-places.ts";
import type { ReplicaGroup } from "../replicas/replica-group.ts";

/** How a fault slows a replica. */
interface Slowdown {
  readonly factor: number;
  readonly lagMs: number;
}

/** The replicas that a fault cuts off, and the share of the callers on their side. */
interface Partition {
  readonly replicas: readonly number[];
  readonly callersShare: number;
}

const NO_PARTITION: Partition = { replicas: [], callersShare: 0 };

/**
 * The overlapping faults of a set's replicas. A replica is down until its last fault ends. Factors multiply, and lags add up.
 *
 * Crashes take effect at once. All other changes wait for `settle`, so the group sees only the net change of an instant.
 */
export class ReplicaFaults {
  private readonly group: ReplicaGroup;
  private readonly crashes: Int32Array;
  private readonly slowdowns: Slowdown[][];
  private readonly changedPaces = new Set<number>();
  /** Replicas in lost campuses, and replicas to which no path leads. */
  private lost: readonly number[] = [];
  private unreachable: readonly number[] = [];
  private isServed = true;
  private partition = NO_PARTITION;
  private hasNewSides = false;
  private survivors: number;

  constructor(group: ReplicaGroup) {
    this.group = group;
    this.survivors = group.replicas;
    this.crashes = new Int32Array(group.replicas);
    this.slowdowns = Array.from({ length: group.replicas }, () => []);
  }

  /** Starts a fault that takes a copy down. Faults may overlap. The copy may lose its disk, too. */
  crash(replica: number, nowMs: number, losesDisk = false): void {
    this.crashes[replica]++;
    this.group.crashReplica(replica, nowMs);
    if (losesDisk) this.group.loseDisk(replica, nowMs);
  }

  /** Ends one of the reasons for which a copy is down. */
  restart(replica: number): void {
    this.crashes[replica]--;
  }

  /** Follows a change of the places and paths. */
  follow({ atMs, lost, unreachable, isServed, paused, survivors, places }: ReplicaReach): void {
    if (this.isServed && !isServed) this.group.suspendWrites(atMs);
    if (!this.isServed && isServed) this.group.resumeWrites(atMs);
    this.isServed = isServed;
    this.group.reroutePaths(places);
    this.group.pauseReplicas(paused, atMs);
    if (survivors.length > 0 && survivors.length < this.survivors)
      this.group.keepOnlyReplicas(survivors, atMs);
    this.survivors = survivors.length;
    for (const replica of lost) if (!this.lost.includes(replica)) this.crash(replica, atMs);
    for (const replica of this.lost) if (!lost.includes(replica)) this.restart(replica);
    this.lost = lost;
    this.hasNewSides ||= unreachable.join() !== this.unreachable.join();
    this.unreachable = unreachable;
  }

  /** Starts a partition, which replaces the previous partition. Its replicas share a side with the replicas to which no path leads. */
  part(partition: Partition): void {
    this.partition = partition;
    this.hasNewSides = true;
  }

  /** Ends a partition, unless the next partition has replaced it. */
  rejoin(partition: Partition): void {
    if (this.partition === partition) this.part(NO_PARTITION);
  }

  slow(replica: number, slowdown: Slowdown): void {
    this.slowdowns[replica].push(slowdown);
    this.changedPaces.add(replica);
  }

  /** Ends a slowdown. It must be the object that was passed to `slow`. */
  quicken(replica: number, slowdown: Slowdown): void {
    this.slowdowns[replica] = this.slowdowns[replica].filter((other) => other !== slowdown);
    this.changedPaces.add(replica);
  }

  /** Passes the changes of an instant to the group. Replicas restart last, because they catch up from their new side. */
  settle(nowMs: number): void {
    for (const replica of this.changedPaces) this.pace(replica, nowMs);
    this.changedPaces.clear();
    if (this.hasNewSides) this.divide(nowMs);
    this.hasNewSides = false;
    for (const [replica, crashes] of this.crashes.entries())
      if (crashes === 0) this.group.restartReplica(replica, nowMs);
  }

  private divide(nowMs: number): void {
    const away = [...this.partition.replicas, ...this.unreachable];
    if (away.length === 0) this.group.reconnectReplicas(nowMs);
    else this.group.cutOffReplicas(away, this.partition.callersShare, nowMs);
  }

  private pace(replica: number, nowMs: number): void {
    const slowdowns = this.slowdowns[replica];
    const factor = slowdowns.reduce((product, { factor }) => product * factor, 1);
    const lagMs = sum(slowdowns, ({ lagMs }) => lagMs);
    this.group.slowReplica(replica, factor, lagMs, nowMs);
  }
}
