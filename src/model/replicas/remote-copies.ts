import type { Replicas } from "./replicas.ts";
import { MISSED } from "./write-log.ts";

/** Maximum number of missed writes that follow one new write to a replica. It limits the events of an instant. */
const MISSED_AT_ONCE_MAX = 1000;

/** The lines between the regions of a group's replicas. They report delays to `ReplicaGroup.delayCopy`. */
export interface CopyLines {
  /** By replica: its region. */
  readonly regions: readonly number[];
  callersRegion(): number;
  /**
   * @param commitMs the duration of the commit, if it waits for this copy; otherwise 0
   * @param isRegionAwaited whether the commit waits for this copy, or for another copy to the same region
   */
  send(
    from: number,
    replica: number,
    version: number,
    atMs: number,
    commitMs: number,
    isRegionAwaited: boolean,
  ): void;
}

/** Puts the copies that cross regions on the lines. The primary sends them to the other replicas, and the callers send the rest. */
export class RemoteCopies {
  private readonly state: Replicas;
  private readonly lines: CopyLines;
  /** By replica: all missed versions before this one have been sent. */
  private readonly sentTo: Float64Array;

  constructor(state: Replicas, lines: CopyLines) {
    this.state = state;
    this.lines = lines;
    this.sentTo = new Float64Array(state.count);
  }

  /**
   * Sends the log's newest write.
   *
   * @param primary -1 in a leaderless group
   * @param responseMs by replica: when its response is back
   */
  send(nowMs: number, primary: number, responseMs: Float64Array): void {
    const { lines } = this;
    const { log, count } = this.state;
    const version = log.head - 1;
    const ackMs = log.acknowledgedMs[log.at(version)];
    for (let i = 0; i < count; i++) {
      const from = primary < 0 || i === primary ? lines.callersRegion() : lines.regions[primary];
      if (from === lines.regions[i]) continue;
      this.sendMissed(from, i, nowMs);
      if (log.arrivalMs[log.at(version) * count + i] === MISSED) continue;
      let isRegionAwaited = false;
      for (let other = 0; other < count; other++)
        isRegionAwaited ||= lines.regions[other] === lines.regions[i] && responseMs[other] <= ackMs;
      lines.send(from, i, version, nowMs, responseMs[i] <= ackMs ? ackMs - nowMs : 0, isRegionAwaited);
    }
  }

  /** A replica that has returned gets its missed writes at the pace of its catch-up. */
  private sendMissed(from: number, replica: number, nowMs: number): void {
    const { state } = this;
    const { log, count } = state;
    let version = Math.max(this.sentTo[replica], log.tail);
    for (let sent = 0; version < log.head && sent < MISSED_AT_ONCE_MAX; version++) {
      if (log.arrivalMs[log.at(version) * count + replica] !== MISSED) continue;
      if (state.catchUpArrivalMs(version, replica) > nowMs) break;
      this.lines.send(from, replica, version, nowMs, 0, false);
      sent++;
    }
    this.sentTo[replica] = version;
  }
}
