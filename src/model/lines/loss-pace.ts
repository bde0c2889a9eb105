import { roundBytes } from "../../scenario/places/tcp.ts";
import { meanRoundMs } from "../network/retransmission.ts";
import type { Line } from "./line.ts";

/** Holds a stream over one TCP connection to the rate that the loss of a line allows. The bytes of one round leave without a wait. */
export class LossPace {
  /** When the bytes sent so far have used up their rounds [ms]. */
  private usedMs = -0;

  /** Largest piece that the connection sends at a time [simulated bytes]. */
  pieceBytes(line: Line): number {
    return Math.ceil(roundBytes(line.lossShare) / line.link.k);
  }

  /** A piece has left. Returns when another of its size may follow [ms]. */
  nextMs(nowMs: number, line: Line, bytes: number, roundTripMs: number): number {
    const loss = line.lossShare;
    if (loss === 0 || loss === 1) return nowMs;
    const roundMs = meanRoundMs(loss, roundTripMs);
    const takesMs = (roundMs * bytes * line.link.k) / roundBytes(loss);
    this.usedMs = Math.max(this.usedMs, nowMs) + takesMs;
    return this.usedMs - Math.max(0, roundMs - takesMs);
  }
}
