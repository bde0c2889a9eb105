import { Path } from "../network/paths.ts";
import { RETRANSMIT_MIN_MS } from "../network/retransmission.ts";
import type { Steps } from "../network/step-function.ts";

/** A silent connection is replaced after this time: PostgreSQL's `wal_receiver_timeout` [ms]. */
const RECONNECT_MS = 60_000;

/**
 * The path of a log over one TCP connection. After a silent cut, the connection stands still until its next retransmission, and the pauses
 * between these double. An instance that returns opens a new connection at once.
 */
export class LogPath extends Path {
  private readonly silent: readonly Steps[];

  /** @param silent for both instances: 1 while it answers nothing */
  constructor(path: Path, silent: readonly Steps[]) {
    super([...path.fromMs], (atMs) => path.at(atMs));
    this.silent = silent;
  }

  override leaveMs(sentMs: number): number {
    const worksMs = super.leaveMs(sentMs);
    if (worksMs === sentMs || this.hasSilentEnd(sentMs, worksMs)) return worksMs;
    let pauseMs = RETRANSMIT_MIN_MS + 2 * this.lastDelayMs(sentMs);
    for (let tryMs = sentMs + pauseMs; tryMs < sentMs + RECONNECT_MS; tryMs += pauseMs) {
      if (super.leaveMs(tryMs) === tryMs) return tryMs;
      pauseMs *= 2;
    }
    return super.leaveMs(sentMs + RECONNECT_MS);
  }

  private hasSilentEnd(fromMs: number, toMs: number): boolean {
    return this.silent.some((silent) => silent.at(fromMs) === 1 || silent.untilMs(fromMs) <= toMs);
  }

  /** The delay when the path last worked [ms]. */
  private lastDelayMs(atMs: number): number {
    return this.values.subarray(0, this.indexAt(atMs) + 1).findLast((delayMs) => delayMs >= 0) ?? 0;
  }
}
