import type { Span } from "../../result/span.ts";
import type { Wave } from "../../scenario/reasoning/flow/rates.ts";
import type { Curve } from "./curve.ts";

/** The number of requests is computed for times this far apart, and is linear between them [ms]. */
const KNOT_MS = 50;
/** Callers ask for times near the present, so few knots are kept. */
const KEPT_KNOTS = 32;
/** A request reaches the services about this long after its user has sent it [ms]. */
const WAY_MS = 25;

/** A curve of requests, and the waves of one request type that each of them causes. */
interface Source {
  readonly curve: Curve;
  readonly waves: readonly Wave[];
}

/** The real requests of one type that reach the services of all regions, if every request before them succeeds. */
export class ExpectedRequests {
  private readonly sources: readonly Source[];
  private readonly during: Span;
  private readonly knots = new Float64Array(KEPT_KNOTS).fill(Number.NaN);
  private readonly counts = new Float64Array(KEPT_KNOTS);

  /** @param during the time in which the curves' requests begin */
  constructor(sources: readonly Source[], during: Span) {
    this.sources = sources;
    this.during = during;
  }

  before(atMs: number): number {
    const knot = Math.floor(atMs / KNOT_MS);
    const earlier = this.atKnot(knot);
    return earlier + (this.atKnot(knot + 1) - earlier) * (atMs / KNOT_MS - knot);
  }

  private atKnot(knot: number): number {
    const { sources, knots, counts } = this;
    const { fromMs, toMs } = this.during;
    const slot = knot & (KEPT_KNOTS - 1);
    if (knots[slot] === knot) return counts[slot];
    let count = 0;
    for (let i = 0; i < sources.length; i++) {
      const { curve, waves } = sources[i];
      for (let j = 0; j < waves.length; j++) {
        const untilMs = Math.min(toMs, knot * KNOT_MS - WAY_MS - waves[j].afterMs);
        if (untilMs > fromMs) count += waves[j].share * curve.integral(fromMs, untilMs);
      }
    }
    knots[slot] = knot;
    counts[slot] = count;
    return count;
  }
}
