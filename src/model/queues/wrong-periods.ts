import { enlarge } from "../../kernel/enlarge.ts";
import type { Span } from "../../result/span.ts";

/** Periods that begin within the same window of this width count as one [ms]. No recovery fits between them. */
const WINDOW_MS = 10_000;

/** The periods in which a book had a late or duplicate record. They are added in any order, once for each such record. */
export class WrongPeriods {
  /** By window: the earliest start and the latest end; an end of 0 without a period [ms]. */
  private fromMs = new Float64Array(0);
  private toMs = new Float64Array(0);

  add(fromMs: number, toMs: number): void {
    const window = Math.max(0, Math.floor(fromMs / WINDOW_MS));
    if (window >= this.toMs.length) {
      this.fromMs = enlarge(this.fromMs, 2 * (window + 1));
      this.toMs = enlarge(this.toMs, 2 * (window + 1));
    }
    this.fromMs[window] = this.toMs[window] === 0 ? fromMs : Math.min(this.fromMs[window], fromMs);
    this.toMs[window] = Math.max(this.toMs[window], toMs);
  }

  get spans(): Span[] {
    return [...this.toMs].flatMap((toMs, window) =>
      toMs === 0 ? [] : { fromMs: this.fromMs[window], toMs },
    );
  }
}
