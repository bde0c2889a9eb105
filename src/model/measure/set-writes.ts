/** Records for the RTO of sets: the writes that callers try, and the periods in which a database accepts none. */
import type { Simulation } from "../../kernel/simulation.ts";
import type { Span } from "../../result/span.ts";
import { NEVER } from "../base/never.ts";

/** The calls of one region that write to one set. */
export interface WriteCalls {
  /** When each successful call was made, and when its response came [ms]. */
  readonly triedMs: number[];
  readonly succeededMs: number[];
  /** When each failed call was made [ms]. */
  readonly failedMs: number[];
  /** The periods in which a service that writes to the set had no working server there, so that no call was made. */
  readonly withoutWriter: Span[];
}

export const noWriteCalls = (): WriteCalls => ({
  triedMs: [],
  succeededMs: [],
  failedMs: [],
  withoutWriter: [],
});

/** A replica catches up without an event, so the state of a database is sampled at this interval [ms]. */
const SAMPLE_MS = 50;

/** Adds the periods in which a set accepts no writes to `failures`, from `fromMs` on. A masked set gets no calls that would show them. */
export function watchFailures(
  sim: Simulation,
  fromMs: number,
  acceptsWrites: () => boolean,
  failures: Span[],
): void {
  const sample = sim.register(() => {
    const last = failures.at(-1);
    if (last?.toMs !== NEVER) {
      if (!acceptsWrites()) failures.push({ fromMs: sim.now, toMs: NEVER });
    } else if (acceptsWrites()) failures[failures.length - 1] = { fromMs: last.fromMs, toMs: sim.now };
    sim.after(SAMPLE_MS, sample);
  }, "sample a set's database");
  sim.at(Math.max(sim.now, fromMs), sample);
}
