import { GOLDEN, QuasiRandomDraws } from "../../kernel/even-draws.ts";
import type { RandomStream } from "../../kernel/random.ts";

/** A fault of a set that still works, but badly. */
interface GrayFailure {
  /** Share of the calls that fail, 0..1. */
  failShare: number;
  /** Delay added to every answer [ms]. */
  delayMs: number;
}

/** Kind of a call for the set's health: a probe, a call that health counts, or another call. */
type GrayCall = "probe" | "judged" | "other";

/** Current gray failures of a set. They fail calls independently of each other, and their delays add up. */
export class GrayFailures {
  /** Total delay added to every answer [ms]. */
  delayMs = 0;

  private readonly present: GrayFailure[] = [];
  private readonly stream: RandomStream;
  /** Separate draws for calls that health counts, so that failures are spread evenly among them. */
  private readonly judged: QuasiRandomDraws;
  private readonly others: QuasiRandomDraws;
  private failShare = 0;

  /** @param k one simulated call represents k real calls, of which a constant share fails */
  constructor(k: number, stream: RandomStream) {
    this.stream = stream;
    this.judged = new QuasiRandomDraws(k, GOLDEN, stream);
    this.others = new QuasiRandomDraws(k, GOLDEN, stream);
  }

  get any(): boolean {
    return this.present.length > 0;
  }

  begin(failure: GrayFailure): void {
    this.present.push(failure);
    this.combine();
  }

  /** Ends a failure. It must be the object given to `begin`. */
  end(failure: GrayFailure): void {
    this.present.splice(this.present.indexOf(failure), 1);
    this.combine();
  }

  /** Whether a call fails. A probe is one call at every scale. */
  fails(call: GrayCall): boolean {
    if (this.failShare === 0) return false;
    if (call === "probe") return this.stream.chance(this.failShare);
    return (call === "judged" ? this.judged : this.others).next() < this.failShare;
  }

  private combine(): void {
    this.failShare = 1 - this.present.reduce((survival, { failShare }) => survival * (1 - failShare), 1);
    this.delayMs = this.present.reduce((sum, { delayMs }) => sum + delayMs, 0);
  }
}
