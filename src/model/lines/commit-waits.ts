import { NEVER } from "../base/never.ts";

/** A period in which commits would have been overdue, and their number. */
interface Stall {
  readonly fromMs: number;
  toMs: number;
  commits: number;
}

/**
 * The time that the commits of sets would have waited for the bandwidth of one path. The simulation does not add it to them. A commit is
 * *overdue* once the wait has doubled its duration.
 */
export class CommitWaits {
  readonly stalls: Stall[] = [];
  /** By second: the longest wait of a commit, up to the moment when it is overdue [ms]. */
  readonly shortWaitsMs: number[] = [];

  private readonly ackTimeoutMs: number;
  /** Whether the primaries would have stopped waiting after `ackTimeout`. */
  private isAlone = false;

  constructor(ackTimeoutMs = NEVER) {
    this.ackTimeoutMs = ackTimeoutMs;
  }

  /** Adds a commit, in the order of `sentMs`. It has taken `commitMs`, without its wait. */
  add(sentMs: number, commitMs: number, waitMs: number): void {
    const { stalls, shortWaitsMs, ackTimeoutMs, isAlone: wasAlone } = this;
    this.isAlone = waitMs > ackTimeoutMs;
    if (wasAlone && this.isAlone) return;
    const second = Math.floor(sentMs / 1000);
    while (shortWaitsMs.length <= second) shortWaitsMs.push(0);
    shortWaitsMs[second] = Math.max(shortWaitsMs[second], Math.min(waitMs, commitMs));
    const toMs = sentMs + Math.min(waitMs, ackTimeoutMs) - commitMs;
    if (toMs <= sentMs) return;
    const last = stalls.at(-1);
    if (last === undefined || last.toMs < sentMs) stalls.push({ fromMs: sentMs, toMs, commits: 1 });
    else {
      last.toMs = Math.max(last.toMs, toMs);
      last.commits++;
    }
  }
}
