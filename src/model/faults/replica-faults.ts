import { sum } from "d3-array";
import type { ReplicaReach } from "../places/replica-places.ts";
import type { ReplicaGroup } from "../replicas/replica-group.ts";

/** How a fault slows a replica. */
interface Slowdown {
  readonly factor: number;
  readonly lagMs: number;
}

/** The overlapping faults of a set's replicas. A replica is down until its last fault ends. Factors multiply, and lags add up. */
export class ReplicaFaults {
  private readonly group: ReplicaGroup;
  private readonly crashes: Int32Array;
  private readonly slowdowns: Slowdown[][];
  /** Replicas in lost campuses, those to which no path leads, and those that a fault cuts off, with their share of the callers. */
  private lost: readonly number[] = [];
  private unreachable: readonly number[] = [];
  private parted: readonly number[] = [];
  private callersShare = 0;
  private survivors: number;

  constructor(group: ReplicaGroup) {
    this.group = group;
    this.survivors = group.replicas;
    this.crashes = new Int32Array(group.replicas);
    this.slowdowns = Array.from({ length: group.replicas }, () => []);
  }

  /** Starts a fault that takes a copy down. Faults may overlap. The copy may lose its disk, too. */
  crash(replica: number, nowMs: number, losesDisk = false): void {
    const crashes = this.crashes[replica] + 1;
    this.crashes[replica] = crashes;
    if (crashes === 1) this.group.crashReplica(replica, nowMs);
    if (losesDisk) this.group.loseDisk(replica, nowMs);
  }

  /** Ends one of the reasons for which a copy is down. */
  restart(replica: number, nowMs: number): void {
    const crashes = this.crashes[replica] - 1;
    this.crashes[replica] = crashes;
    if (crashes === 0) this.group.restartReplica(replica, nowMs);
  }

  /** Follows a change of the places and paths. A replica that is lost has to stop before the others meet again. */
  follow({ atMs, lost, unreachable, survivors, places }: ReplicaReach): void {
    this.group.reroutePaths(places);
    if (survivors.length > 0 && survivors.length < this.survivors)
      this.group.keepOnlyReplicas(survivors, atMs);
    this.survivors = survivors.length;
    for (const replica of lost) if (!this.lost.includes(replica)) this.crash(replica, atMs);
    if (unreachable.join() !== this.unreachable.join()) {
      this.unreachable = unreachable;
      this.part(this.parted, this.callersShare, atMs);
    }
    for (const replica of this.lost) if (!lost.includes(replica)) this.restart(replica, atMs);
    this.lost = lost;
  }

  /** Sets the replicas that a fault cuts off. They share a side with those to which no path leads. */
  part(replicas: readonly number[], callersShare: number, nowMs: number): void {
    this.parted = replicas;
    this.callersShare = callersShare;
    const away = [...replicas, ...this.unreachable];
    if (away.length === 0) this.group.reconnectReplicas(nowMs);
    else this.group.cutOffReplicas(away, callersShare, nowMs);
  }

  slow(replica: number, slowdown: Slowdown, nowMs: number): void {
    this.pace(replica, [...this.slowdowns[replica], slowdown], nowMs);
  }

  /** Ends a slowdown. It must be the object that was passed to `slow`. */
  quicken(replica: number, slowdown: Slowdown, nowMs: number): void {
    this.pace(
      replica,
      this.slowdowns[replica].filter((other) => other !== slowdown),
      nowMs,
    );
  }

  private pace(replica: number, slowdowns: Slowdown[], nowMs: number): void {
    this.slowdowns[replica] = slowdowns;
    const product = slowdowns.reduce((product, { factor }) => product * factor, 1);
    this.group.slowReplica(
      replica,
      product,
      sum(slowdowns, ({ lagMs }) => lagMs),
      nowMs,
    );
  }
}
