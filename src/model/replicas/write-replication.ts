import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import { NEVER } from "../base/never.ts";
import { AsyncLags } from "./async-lags.ts";
import { LegOrder } from "./leg-order.ts";
import { nthSmallest } from "./nth-smallest.ts";
import type { ReplicaDelays } from "./replica-delays.ts";
import type { Replicas } from "./replicas.ts";
import { SemiSync } from "./semi-sync.ts";
import { APART, MISSED } from "./write-log.ts";

/** The members of `ReplicaGroupOptions` that decide how long a write takes. */
interface WriteReplicationOptions {
  replicas: number;
  write: number;
  legsMs: { write: Distribution; ack: Distribution };
  asyncLag?: Distribution;
  ackTimeout?: number | undefined;
  stream: RandomStream;
}

/**
 * Computes when one write arrives at each replica of a group, and when it is acknowledged. For each replica:
 *
 *     now --wait--> departure --write leg + network--> arrival --ack leg + network--> response
 *
 * The W-th response acknowledges the write. Call `drawLegs`, then `sendToAll` or `sendThroughPrimary`.
 */
export class WriteReplication {
  /** By replica: when the last write arrives [ms], or `MISSED` or `APART` if it is not sent there. */
  readonly arrivalMs: Float64Array;
  /** By replica: the time that faults add until a write reaches it [ms]. */
  readonly addedLagMs: Float64Array;
  readonly asyncLags: AsyncLags | undefined;
  readonly semiSync: SemiSync | undefined;

  private readonly state: Replicas;
  private readonly replicas: number;
  private readonly writeQuorum: number;
  private readonly legsMs: WriteReplicationOptions["legsMs"];
  private readonly stream: RandomStream;
  private readonly legOrder: LegOrder;
  /** By replica: durations drawn for the current write [ms]. */
  private readonly writeLegMs: Float64Array;
  private readonly ackLegMs: Float64Array;
  /** By replica: when the current write departs, and when its response is back [ms]. */
  private readonly departureMs: Float64Array;
  readonly responseMs: Float64Array;
  /** The times of the responses, for `nthSmallest` to sort. */
  private readonly sortedMs: Float64Array;

  constructor(options: WriteReplicationOptions, state: Replicas) {
    const { replicas, asyncLag, ackTimeout, stream } = options;
    this.state = state;
    this.replicas = replicas;
    this.writeQuorum = options.write;
    this.legsMs = options.legsMs;
    this.stream = stream;
    this.legOrder = new LegOrder(replicas, stream);
    if (asyncLag !== undefined) this.asyncLags = new AsyncLags(replicas, asyncLag, stream);
    if (ackTimeout !== undefined) this.semiSync = new SemiSync(ackTimeout);
    this.arrivalMs = new Float64Array(replicas);
    this.addedLagMs = new Float64Array(replicas);
    this.writeLegMs = new Float64Array(replicas);
    this.ackLegMs = new Float64Array(replicas);
    this.departureMs = new Float64Array(replicas);
    this.responseMs = new Float64Array(replicas);
    this.sortedMs = new Float64Array(replicas);
  }

  /** Always draws the legs of all N replicas, so that a fault does not shift the draws of later writes. */
  drawLegs(): void {
    const { stream, legsMs, writeLegMs, ackLegMs, replicas } = this;
    for (let i = 0; i < replicas; i++) {
      writeLegMs[i] = legsMs.write.sample(stream);
      ackLegMs[i] = legsMs.ack.sample(stream);
    }
  }

  /** Sends the write from a caller on `side` straight to each replica. Returns when it is acknowledged [ms], or `NEVER`. */
  sendToAll(nowMs: number, side: number, delays: ReplicaDelays): number {
    const { writeLegMs, ackLegMs, arrivalMs, responseMs, sortedMs, state } = this;
    const { directMs, directBackMs, blockedUntilMs } = delays;
    for (let i = 0; i < this.replicas; i++) {
      if (!state.servesTo(i, side, nowMs)) {
        // Replicas that are cut off miss only what is written on the other side.
        arrivalMs[i] = side === state.sides.main || state.sides.isApart(i) ? MISSED : APART;
        sortedMs[i] = responseMs[i] = NEVER;
        continue;
      }
      const departureMs = this.earliestDepartureMs(i, nowMs, Math.max(nowMs, blockedUntilMs[i]));
      arrivalMs[i] = departureMs + state.legMs(i, departureMs, writeLegMs[i]) + directMs[i];
      sortedMs[i] = responseMs[i] =
        arrivalMs[i] + state.legMs(i, arrivalMs[i], ackLegMs[i]) + directBackMs[i];
    }
    return nthSmallest(sortedMs, this.writeQuorum);
  }

  /**
   * Sends the write from a caller on `side` to the primary, which forwards it. The primary's response is always one of the W, and
   * replicas beyond the W-th lag. Returns when the write is acknowledged [ms], or `NEVER`.
   */
  sendThroughPrimary(nowMs: number, side: number, delays: ReplicaDelays): number {
    const { asyncLags, writeLegMs, ackLegMs, departureMs, arrivalMs, responseMs, sortedMs, state } = this;
    const primary = state.primaryAt(nowMs, side);
    if (primary < 0) return NEVER;
    this.legOrder.assignLegs(primary, nowMs, writeLegMs, ackLegMs);
    const networkMs = delays.through(primary);
    const roundTripMs = delays.roundTripThrough(primary);
    const blockedUntilMs = delays.blockedUntilThrough(primary);
    for (let i = 0; i < this.replicas; i++) {
      const pathOpenMs = Math.max(nowMs, blockedUntilMs[i]);
      departureMs[i] = i === primary ? pathOpenMs : this.earliestDepartureMs(i, nowMs, pathOpenMs);
      const legsMs = state.legMs(i, departureMs[i], writeLegMs[i] + ackLegMs[i]);
      responseMs[i] = state.inStep(i, nowMs) ? departureMs[i] + legsMs + roundTripMs[i] : NEVER;
      sortedMs[i] = responseMs[i];
    }
    // With `ackTimeout`, the primary may stop waiting before the W-th response.
    const quorumMs = nthSmallest(sortedMs, this.writeQuorum);
    const waitEndMs = this.semiSync?.acknowledge(nowMs, responseMs[primary], quorumMs) ?? quorumMs;
    if (waitEndMs === NEVER) return NEVER;

    // The W replicas that respond first are in time, and the others get the write after `asyncLag`. If several respond exactly at the end
    // of the wait, only `tiesLeft` of them are in time: the primary first, then in the order of their numbers.
    let tiesLeft = responseMs[primary] === waitEndMs ? this.writeQuorum - 1 : this.writeQuorum;
    for (let i = 0; i < this.replicas; i++) if (responseMs[i] < waitEndMs) tiesLeft--;
    for (let i = 0; i < this.replicas; i++) {
      if (responseMs[i] === NEVER) {
        arrivalMs[i] = MISSED;
        continue;
      }
      const isInTime =
        i === primary || responseMs[i] < waitEndMs || (responseMs[i] === waitEndMs && tiesLeft-- > 0);
      const legMs = state.legMs(i, departureMs[i], writeLegMs[i]);
      const tookMs =
        isInTime || asyncLags === undefined ? legMs : asyncLags.delayMs(i, nowMs, legMs, state.slowness[i]);
      arrivalMs[i] = departureMs[i] + tookMs + networkMs[i];
      state.lastArrivalMs[i] = arrivalMs[i];
    }
    return Math.max(waitEndMs, responseMs[primary]);
  }

  /** When a write at `nowMs` departs for a replica: after its path has opened, its added lag, and its backlog [ms]. */
  private earliestDepartureMs(replica: number, nowMs: number, pathOpenMs: number): number {
    return Math.max(pathOpenMs + this.addedLagMs[replica], this.state.turnMs(replica, nowMs));
  }
}
