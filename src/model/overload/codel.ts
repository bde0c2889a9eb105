import { type ControlOf, NoControl } from "./overload-control.ts";

/** If dropping stopped less than this many intervals ago, it resumes at almost the same rate. */
const RESUMES_WITHIN_INTERVALS = 16;

/**
 * Controlled delay (Nichols and Jacobson 2012; RFC 8289). Once every wait has exceeded the target for an interval,
 * requests are dropped at the head of the queue until a wait is below the target. The n-th drop follows interval /
 * sqrt(n) after the previous drop.
 *
 * Not modelled: the exemption of a queue that holds no more than one packet.
 */
export class CoDel extends NoControl {
  override readonly followsRequests = true;

  private readonly target: number;
  private readonly interval: number;
  /** When waits will have exceeded the target for an interval [ms]; 0 while they are below it. */
  private dropsFromMs = 0;
  private dropping = false;
  /** Drops since dropping began, and when the next is due. */
  private count = 0;
  private nextMs = 0;
  private countBefore = 0;

  constructor({ target, interval }: ControlOf<"codel">) {
    super();
    this.target = target;
    this.interval = interval;
  }

  override drops(waitMs: number, startMs: number): boolean {
    const isAboveTarget = this.exceedsTargetForInterval(waitMs, startMs);
    if (this.dropping) {
      if (!isAboveTarget) this.dropping = false;
      else if (startMs >= this.nextMs) {
        this.count++;
        this.nextMs += this.gapMs();
        return true;
      }
      return false;
    }
    if (!isAboveTarget) return false;
    this.dropping = true;
    const newDrops = this.count - this.countBefore;
    const resumes = newDrops > 1 && startMs - this.nextMs < RESUMES_WITHIN_INTERVALS * this.interval;
    this.count = resumes ? newDrops : 1;
    this.countBefore = this.count;
    this.nextMs = startMs + this.gapMs();
    return true;
  }

  private exceedsTargetForInterval(waitMs: number, startMs: number): boolean {
    if (waitMs < this.target || waitMs === 0) this.dropsFromMs = 0;
    else if (this.dropsFromMs === 0) this.dropsFromMs = startMs + this.interval;
    else return startMs >= this.dropsFromMs;
    return false;
  }

  private gapMs(): number {
    return this.interval / Math.sqrt(this.count);
  }
}
