import { enlarge } from "../../kernel/enlarge.ts";
import { InvariantError } from "../../kernel/invariant.ts";
import type { RequestSlot } from "../base/numbers.ts";
import type { Steps } from "../network/step-function.ts";
import type { AccessServer } from "./access-server.ts";

/** Entry of a cluster that serves the users of all carriers. */
export const EVERY_ENTRY = -1;

/** Whether a cluster serves the users of a carrier entry. */
export const servesEntry = ({ entry }: { entry: number }, carrierEntry: number): boolean =>
  entry === EVERY_ENTRY || entry === carrierEntry;

/** Servers in one campus that serve the same users of their region. */
export interface AccessCluster {
  id: string;
  /** IDC that houses it. */
  idc: string;
  /** Index of the carrier entry in the region, or `EVERY_ENTRY`. */
  entry: number;
  /** Real servers. */
  servers: number;
  /** Simulated servers that represent them. Clusters of one carrier may share a simulated server. */
  lanes: readonly AccessServer[];
}

/** When a cluster is lost to its clients. */
interface ClusterOutages {
  /** 1 while its servers are down. */
  readonly down: Steps;
  /** 1 while they are down, or keep running in an isolated campus. */
  readonly unreachable: Steps;
}

/** Figures of a cluster for the result. */
export interface ClusterSnapshot {
  idc: string;
  /** Clients that connected to the cluster while it was lost. */
  missed: number;
  /** Each loss of the cluster, with the number of clients missed before. */
  losses: readonly { atMs: number; missed: number }[];
}

/** Clients missed before the first loss at or after `atMs`, or all if there is none. */
export function missedBefore({ missed, losses }: ClusterSnapshot, atMs: number): number {
  return losses.find((loss) => loss.atMs >= atMs)?.missed ?? missed;
}

/**
 * The access layer of a region. Either each carrier has clusters of servers, and a client connects to any server of its carrier
 * with equal chance; or a balancer sends the requests of all clients to all servers in turn. Both learn of a lost cluster only
 * some seconds later (`setAvoided`).
 */
export class AccessLayer {
  readonly clusters: readonly AccessCluster[];
  /** By cluster: clients that connected while it was lost. */
  private readonly missed: Float64Array;
  /** Losses of clusters, with the number of clients missed before. */
  private readonly losses: { index: number; atMs: number; missed: number }[] = [];
  private readonly lost: Uint8Array;
  /** By cluster: total time lost before the last change, and when that was [ms]. */
  private readonly goneMs: Float64Array;
  private readonly lostAtMs: Float64Array;
  private readonly avoided: Uint8Array;
  /** Factor on the planned release of packets. */
  private releases = 1;
  /**
   * By entry, for each real server that clients may choose: its cluster, and the simulated servers there; undefined if it is
   * lost.
   */
  private readonly choices: Int16Array[];
  private readonly servers: (readonly AccessServer[] | undefined)[][];
  /**
   * Whether a balancer distributes requests, and the next server in turn: among all real servers, and among each cluster's
   * simulated ones.
   */
  private readonly isBalanced: boolean;
  private turn = 0;
  private readonly turnIn: Int32Array;
  /** Whether any cluster crashes or is isolated during the run. */
  readonly hasOutages: boolean;
  private readonly outages: readonly ClusterOutages[];
  /** The place in `choices` of the last `pick`. */
  private picked = 0;
  /** By request: the cluster of its current attempt; only if `hasOutages`. */
  private clusterOf = new Int32Array(0);

  /** @param outages by cluster */
  constructor(clusters: readonly AccessCluster[], entries: number, outages: readonly ClusterOutages[] = []) {
    this.outages = outages;
    this.hasOutages = outages.some(({ unreachable }) => !unreachable.isConstant);
    this.clusters = clusters;
    this.isBalanced = clusters.some(({ entry }) => entry === EVERY_ENTRY);
    // Clusters that share simulated servers start with different ones.
    this.turnIn = Int32Array.from(clusters, (_, index) => index);
    this.missed = new Float64Array(clusters.length);
    this.lost = new Uint8Array(clusters.length);
    this.goneMs = new Float64Array(clusters.length);
    this.lostAtMs = new Float64Array(clusters.length);
    this.avoided = new Uint8Array(clusters.length);
    this.choices = Array.from({ length: entries }, () => new Int16Array(0));
    this.servers = Array.from({ length: entries }, () => []);
    for (let entry = 0; entry < entries; entry++) this.renewChoices(entry);
  }

  /** Chooses a client's server by a uniform draw; undefined if the server is lost. */
  pick(entry: number, draw: number): AccessServer | undefined {
    const servers = this.servers[entry];
    if (servers.length === 0) return undefined;
    if (this.isBalanced) return this.nextOf(servers, this.choices[entry]);
    const place = draw * servers.length;
    const at = place | 0;
    this.picked = at;
    const lanes = servers[at];
    // The rest of the draw is uniform again, so each lane is equally likely.
    if (lanes !== undefined) return lanes[((place - at) * lanes.length) | 0];
    this.miss(this.choices[entry][at]);
    return undefined;
  }

  private nextOf(
    servers: readonly (readonly AccessServer[] | undefined)[],
    choices: Int16Array,
  ): AccessServer | undefined {
    const at = this.turn % servers.length;
    this.picked = at;
    this.turn = at + 1;
    const cluster = choices[at];
    const lanes = servers[at];
    if (lanes === undefined) {
      this.miss(cluster);
      return undefined;
    }
    const lane = this.turnIn[cluster] % lanes.length;
    this.turnIn[cluster] = lane + 1;
    return lanes[lane];
  }

  /** Records that a request's attempt goes to the server of the last `pick`. */
  connect(slot: RequestSlot, entry: number): void {
    if (slot >= this.clusterOf.length) this.clusterOf = enlarge(this.clusterOf, 2 * slot + 1);
    this.clusterOf[slot] = this.choices[entry][this.picked];
  }

  /** The first time from `fromMs` on at which the server of a request is down [ms]; Infinity if never. */
  crashMs(slot: RequestSlot, fromMs: number): number {
    if (slot >= this.clusterOf.length) return Number.POSITIVE_INFINITY;
    return this.crashOfClusterMs(this.clusterOf[slot], fromMs);
  }

  private crashOfClusterMs(cluster: number, fromMs: number): number {
    const { down } = this.outages[cluster];
    return down.at(fromMs) === 1 ? fromMs : down.untilMs(fromMs);
  }

  /** Whether a response cannot leave at `leaveMs`, because its server has crashed since `enteredMs`, or is isolated. */
  losesResponse(slot: RequestSlot, enteredMs: number, leaveMs: number): boolean {
    return slot < this.clusterOf.length && this.losesResponseOf(this.clusterOf[slot], enteredMs, leaveMs);
  }

  /** `losesResponse` for a request without a record, which went to the server of the last `pick`. */
  losesPickedResponse(entry: number, enteredMs: number, leaveMs: number): boolean {
    return this.losesResponseOf(this.choices[entry][this.picked], enteredMs, leaveMs);
  }

  private losesResponseOf(cluster: number, enteredMs: number, leaveMs: number): boolean {
    const { unreachable } = this.outages[cluster];
    return this.crashOfClusterMs(cluster, enteredMs) <= leaveMs || unreachable.at(leaveMs) === 1;
  }

  /** Resets each simulated server whose real servers are all down at `nowMs`. */
  resetCrashed(nowMs: number): void {
    const running = new Set(
      this.clusters.flatMap(({ lanes }, i) => (this.outages[i].down.at(nowMs) === 0 ? lanes : [])),
    );
    for (const lane of this.clusters.flatMap(({ lanes }) => lanes)) if (!running.has(lane)) lane.reset(nowMs);
  }

  /** Marks a cluster's servers as lost or restored from `nowMs` on. */
  setLost(index: number, lost: boolean, nowMs: number): void {
    if (lost && this.lost[index] === 0) this.losses.push({ index, atMs: nowMs, missed: this.missed[index] });
    this.goneMs[index] = this.goneUntil(index, nowMs);
    this.lostAtMs[index] = nowMs;
    this.lost[index] = lost ? 1 : 0;
    this.renewFor(this.cluster(index));
    this.dealLanes(nowMs);
  }

  /** Figures for the result: each simulated server once, and all clusters. */
  get snapshot(): { servers: AccessServer["snapshot"][]; clusters: ClusterSnapshot[] } {
    return {
      servers: [...new Set(this.clusters.flatMap(({ lanes }) => lanes))].map(({ snapshot }) => snapshot),
      clusters: this.clusters.map(({ idc }, index) => ({
        idc,
        missed: this.missed[index],
        losses: this.losses.filter((loss) => loss.index === index),
      })),
    };
  }

  /** Total time for which a cluster was lost until `nowMs` [ms]. */
  goneUntil(index: number, nowMs: number): number {
    const before = this.goneMs[index];
    return this.lost[index] === 0 ? before : before + nowMs - this.lostAtMs[index];
  }

  /** Excludes a cluster from new connections, or includes it again. */
  setAvoided(index: number, avoided: boolean): void {
    this.avoided[index] = avoided ? 1 : 0;
    this.renewFor(this.cluster(index));
  }

  /** Sets the factor on the planned release of packets from `nowMs` on. */
  releaseTimes(times: number, nowMs: number): void {
    this.releases = times;
    this.dealLanes(nowMs);
  }

  private miss(index: number): void {
    this.missed[index] = this.missed[index] + 1;
  }

  private cluster(index: number): AccessCluster {
    const cluster = this.clusters[index];
    if (cluster === undefined) throw new InvariantError("access layer", `there is no cluster ${index}`);
    return cluster;
  }

  private renewFor(cluster: AccessCluster): void {
    for (let entry = 0; entry < this.choices.length; entry++)
      if (servesEntry(cluster, entry)) this.renewChoices(entry);
  }

  private renewChoices(entry: number): void {
    const choices: { index: number; place: number }[] = [];
    // Clients that would avoid all clusters keep trying them, and so find each cluster as soon as it is back.
    const hasChoice = this.clusters.some(
      (cluster, i) => servesEntry(cluster, entry) && this.avoided[i] === 0,
    );
    const excluded = hasChoice ? this.avoided : this.lost;
    this.clusters.forEach((cluster, index) => {
      if (!servesEntry(cluster, entry) || excluded[index] === 1) return;
      for (let i = 0; i < cluster.servers; i++) choices.push({ index, place: (i + 0.5) / cluster.servers });
    });
    // A balancer alternates between clusters, so that no campus gets many requests in a row.
    if (this.isBalanced) choices.sort((a, b) => a.place - b.place);
    this.choices[entry] = Int16Array.from(choices, ({ index }) => index);
    this.servers[entry] = choices.map(({ index }) =>
      this.lost[index] === 1 ? undefined : this.clusters[index].lanes,
    );
  }

  /**
   * Updates the capacity of simulated servers that represent several clusters, after a loss. The remaining servers release all
   * packets of the region, so the result does not depend on which clusters share a simulated server.
   */
  private dealLanes(nowMs: number): void {
    const serversOf = new Map<AccessServer, number>();
    const aliveServersOf = new Map<AccessServer, number>();
    let servers = 0;
    let serversLeft = 0;
    this.clusters.forEach((cluster, index) => {
      servers += cluster.servers;
      if (this.lost[index] === 0) serversLeft += cluster.servers;
      for (const lane of cluster.lanes) {
        const share = cluster.servers / cluster.lanes.length;
        serversOf.set(lane, (serversOf.get(lane) ?? 0) + share);
        if (this.lost[index] === 0) aliveServersOf.set(lane, (aliveServersOf.get(lane) ?? 0) + share);
      }
    });
    for (const [lane, share] of serversOf) {
      const aliveShare = (aliveServersOf.get(lane) ?? 0) / share;
      lane.keep(aliveShare);
      const times = serversLeft > 0 ? (aliveShare * servers) / serversLeft : 0;
      lane.release.speedUp(this.releases * times, nowMs);
    }
  }
}
