import { FutureFigures } from "./future-figures.ts";
import { type ControlOf, NoControl, type Occupancy } from "./overload-control.ts";

/**
 * A queue with a fixed number of places: M/M/c/K with K = c + length. A request waits from its arrival until its
 * service begins, in any order of service.
 */
export class BoundedQueue extends NoControl {
  override readonly followsRequests = true;
  private readonly length: number;
  private readonly starts = new FutureFigures();
  private waiting = 0;

  constructor({ length }: ControlOf<"boundedQueue">) {
    super();
    this.length = length;
  }

  override admit(nowMs: number): boolean {
    this.starts.takeUntil(nowMs);
    this.waiting -= this.starts.count;
    if (this.waiting >= this.length) return false;
    this.waiting++;
    return true;
  }

  override observe(waitMs: number, startMs: number): void {
    this.starts.add(startMs, waitMs);
  }

  override gone(atMs: number): void {
    this.starts.add(atMs, 0);
  }

  override occupancy(): Occupancy {
    return { waiting: this.waiting - this.starts.pending };
  }
}
