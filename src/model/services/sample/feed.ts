import type { RandomStream } from "../../../kernel/random.ts";
import { FIRST_GAP_MS, Flow } from "./flow.ts";

/** Between simulated requests, the flow advances in steps of this length [ms]. */
const STEP_MS = 100;

/** What the scenario tells about the requests of a station. */
export interface FeedTerms {
  /** Their estimated rate at the peak [1/s]. */
  readonly peakRps: number;
  /** How many of them may come together without being a real burst. */
  readonly together: number;
}

interface FeedOptions extends FeedTerms {
  /** By source: the requests that the station gets for a simulated one. */
  readonly each: readonly number[];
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
  /** By source. Each begins with its first request. */
  private readonly flows: (Flow | undefined)[];
  private hasBegun = false;
  /** The time up to which requests have arrived [ms]. */
  private atMs = -0;
  /** The expected requests until the next one. */
  private gap = -0;

  constructor(options: FeedOptions) {
    this.options = options;
    this.flows = options.each.map(() => undefined);
    this.gap = options.random.exponential(1);
  }

  /** Counts a simulated request, and lets all requests before it arrive. */
  count(nowMs: number, source = 0): void {
    const { flows, options } = this;
    if (!this.hasBegun) this.atMs = nowMs;
    this.hasBegun = true;
    this.catchUp(nowMs);
    const gapMs = Math.max(FIRST_GAP_MS, options.peakRps > 0 ? 1000 / options.peakRps : 0);
    flows[source] ??= new Flow(0, 0, false, nowMs, gapMs, options.together);
    flows[source].count(nowMs, 0);
    this.pass(nowMs);
  }

  /** Lets all requests up to now arrive, for a simulated request that adds no load. */
  advance(nowMs: number): void {
    this.catchUp(nowMs);
    if (this.hasBegun) this.pass(nowMs);
  }

  /** Call this before the station is read or changed. It makes only whole steps, so a reading does not change the run. */
  catchUp(nowMs: number): void {
    if (!this.hasBegun) return;
    for (let step = Math.floor(this.atMs / STEP_MS) + 1; step * STEP_MS <= nowMs; step++)
      this.pass(step * STEP_MS);
  }

  private pass(toMs: number): void {
    const { atMs, flows, options } = this;
    let requests = 0;
    for (let source = 0; source < flows.length; source++)
      requests += (flows[source]?.pass(toMs - atMs, toMs) ?? 0) * options.each[source];
    for (; this.gap < requests; this.gap += options.random.exponential(1))
      options.arrive(atMs + ((toMs - atMs) * this.gap) / requests);
    this.gap -= requests;
    this.atMs = toMs;
  }
}
