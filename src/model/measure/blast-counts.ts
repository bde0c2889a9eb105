import { WindowedCounts } from "../../stats/time-series.ts";

/** How an access server sees the end of a request that needs a set. */
export const ENDS = ["answered", "refused", "failed", "later"] as const;
export const END_ANSWERED = 0;
export const END_REFUSED = 1;
export const END_FAILED = 2;
/** The user gets a page that says "later". */
export const END_LATER = 3;
/** The first call of a request failed, whatever the request's end. */
export const FIRST_CALL_FAILED = 4;
/** Number of columns inside, and outside, the fault's blast radius. */
const COLUMNS_PER_SIDE = 5;
export const BLAST_INSIDE = 0;
export const BLAST_OUTSIDE = COLUMNS_PER_SIDE;
/** Members who were not shown a packet, because the message was lost on a line or could not leave its campus. */
export const BLAST_UNSEEN = 2 * COLUMNS_PER_SIDE;

/** Width of the windows in which requests are counted [ms]. */
export const BLAST_WINDOW_MS = 1000;

/**
 * The ends of one region's requests to sets after a fault begins. Requests that need the broken part (inside the
 * fault's blast radius) are counted apart from the others. A request belongs to the set of its order. A new order
 * belongs to the set that its user's place on the ring selects, even if it is created elsewhere. Once another fault
 * hits a set, its requests are counted for that fault.
 */
export class BlastCounts {
  readonly windows: WindowedCounts;

  private readonly fromMs: number;
  private readonly untilMs: number;
  private readonly setsUntilMs: Float64Array;
  private readonly districts: Uint8Array;

  constructor(options: {
    /** When the fault begins, and when counting ends [ms]. */
    fromMs: number;
    untilMs: number;
    /**
     * By set: until when its requests are inside [ms], if this region reaches the set only through the broken part;
     * otherwise 0.
     */
    setsUntilMs: Float64Array;
    /**
     * By district: 1 for a region that is reached only through the broken part, and for a campus that packets cannot
     * leave.
     */
    districts: Uint8Array;
  }) {
    this.fromMs = options.fromMs;
    this.untilMs = options.untilMs;
    this.setsUntilMs = options.setsUntilMs;
    this.districts = options.districts;
    this.windows = new WindowedCounts(BLAST_UNSEEN + 1, BLAST_WINDOW_MS, options.untilMs - options.fromMs);
  }

  /**
   * Counts the end of a request of the set `home` (`END_ANSWERED` ..), or its first failed call (`FIRST_CALL_FAILED`).
   */
  count(home: number, end: number, nowMs: number): void {
    if (nowMs < this.fromMs || nowMs >= this.untilMs) return;
    const insideUntilMs = this.setsUntilMs[home];
    if (insideUntilMs > 0 && nowMs >= insideUntilMs) return;
    const side = insideUntilMs > 0 ? BLAST_INSIDE : BLAST_OUTSIDE;
    this.windows.add(side + end, nowMs - this.fromMs);
  }

  /** Counts members who were not shown a packet, on the way to or from a region or out of a campus. */
  countUnseen(district: number, members: number, nowMs: number, windows = this.windows): void {
    if (this.districts[district] === 1 && nowMs >= this.fromMs && nowMs < this.untilMs)
      windows.add(BLAST_UNSEEN, nowMs - this.fromMs, members);
  }
}
