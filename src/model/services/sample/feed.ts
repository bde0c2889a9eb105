import type { RandomStream } from "../../../kernel/random.ts";
import { Flow } from "./flow.ts";

/** Between simulated requests, the flow advances in steps of this length [ms]. */
const STEP_MS = 100;
/** Until the flow knows its rate, it assumes at least this time between two requests [ms]. */
const FIRST_GAP_MS = 1000;

/** What the scenario tells about the requests of a station. */
export interface FeedTerms {
  /** Their estimated rate at the peak [1/s]. */
  readonly peakRps: number;
  /** How many of them may come together without being a real burst. */
  readonly together: number;
}

interface FeedOptions extends FeedTerms {
  /** The requests that the station gets for a simulated one. */
  readonly each: number;
  readonly random: RandomStream;
  /** Hands the station a request. The times never decrease, and may lie in the past of the run. */
  readonly arrive: (atMs: number) => void;
}

/**
 * The real requests of a *sample station*: a row or an external service of the real size, which needs no events. They arrive at random,
 * at the rate of a smooth flow of the simulated requests. A simulated request takes nothing of the station, and fares as a real one would.
 */
export class Feed {
  private readonly options: FeedOptions;
  private flow: Flow | undefined = undefined;
  /** The time up to which requests have arrived [ms]. */
  private atMs = -0;
  /** The expected requests until the next one. */
  private gap = -0;

  constructor(options: FeedOptions) {
    this.options = options;
    this.gap = options.random.exponential(1);
  }

  /** Counts a simulated request with a weight, which may be 0, and lets all requests before it arrive. */
  count(nowMs: number, weight: number): void {
    if (this.flow === undefined) {
      if (weight === 0) return;
      const { peakRps, together } = this.options;
      const gapMs = Math.max(FIRST_GAP_MS, peakRps > 0 ? 1000 / peakRps : 0);
      this.flow = new Flow(0, 0, false, nowMs, gapMs, together);
      this.atMs = nowMs;
    }
    this.catchUp(nowMs);
    const untilMs = Math.max(nowMs, this.atMs);
    if (weight > 0) this.flow.count(untilMs, 0, weight);
    this.advance(this.flow, untilMs);
  }

  /** Call this before the station is read or changed. It makes only whole steps, so a reading does not change the run. */
  catchUp(nowMs: number): void {
    const { flow } = this;
    if (flow === undefined) return;
    for (let step = Math.floor(this.atMs / STEP_MS) + 1; step * STEP_MS <= nowMs; step++)
      this.advance(flow, step * STEP_MS);
  }

  private advance(flow: Flow, toMs: number): void {
    const { atMs, options } = this;
    const requests = flow.pass(toMs - atMs, toMs) * options.each;
    for (; this.gap < requests; this.gap += options.random.exponential(1))
      options.arrive(atMs + ((toMs - atMs) * this.gap) / requests);
    this.gap -= requests;
    this.atMs = toMs;
  }
}
