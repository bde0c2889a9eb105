import type { Span } from "../../result/span.ts";
import { boundsOf, Steps } from "../network/step-function.ts";

/** The factor by which faults slow a set's database at any time. A backlog may outlast a slowdown, or run into the next. */
export class Slowdowns extends Steps {
  constructor(faults: readonly (Span & { factor: number })[]) {
    super(boundsOf(faults), (atMs) =>
      faults.reduce(
        (all, { fromMs, toMs, factor }) => (fromMs <= atMs && atMs < toMs ? all * factor : all),
        1,
      ),
    );
  }

  /** How long work takes from `startMs` on, if it takes `normalMs` without slowdowns [ms]. */
  durationMs(startMs: number, normalMs: number): number {
    const { fromMs, values } = this;
    let atMs = startMs;
    let leftMs = normalMs;
    let i = this.indexAt(startMs);
    for (; i + 1 < values.length && atMs + leftMs * values[i] > fromMs[i + 1]; i++) {
      leftMs -= (fromMs[i + 1] - atMs) / values[i];
      atMs = fromMs[i + 1];
    }
    return atMs - startMs + leftMs * values[i];
  }

  /** The time on a clock that slows down with the database [ms]. */
  clockMs(atMs: number): number {
    const { fromMs, values } = this;
    const last = this.indexAt(atMs);
    if (last === 0) return atMs;
    let clockMs = fromMs[1];
    for (let i = 1; i < last; i++) clockMs += (fromMs[i + 1] - fromMs[i]) / values[i];
    return clockMs + (atMs - fromMs[last]) / values[last];
  }

  /** How long a backlog lasts that would take `backlogMs` at the speed of `nowMs` [ms]. */
  drainMs(nowMs: number, backlogMs: number): number {
    return this.durationMs(nowMs, backlogMs / this.at(nowMs));
  }
}
