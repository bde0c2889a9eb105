import { min, sort } from "d3-array";
import { type Gauge, measuredIn, type Row } from "./dashboard.ts";
import type { Stretch } from "./stretches.ts";

/** Rows count as quiet up to this ratio to the lowest load, and to the lowest latency. */
const EVEN = { load: 1.5, latency: 1.3 };

/** Returns the value of a figure at low load; undefined if it was measured at high load only. */
export type AtRest = (gauge: Gauge) => number | undefined;

/**
 * Takes each figure from the quiet period, or else from the quietest rows that have it. Many tools leave out the high quantiles of
 * few requests.
 */
export function figuresAtRest(quiet: Stretch, rows: readonly Row[]): AtRest {
  return (gauge) => {
    const found = measuredIn(quiet.rows, gauge);
    if (found !== undefined) return found;
    const [lowest] = gauge.curve[0] ?? [];
    const middleIn = (row: Row) => (lowest === undefined ? 0 : (gauge.curve[0]?.[1].get(row.fromMs) ?? 0));
    const having = sort(
      rows.filter((row) => measuredIn([row], gauge) !== undefined),
      ({ load }) => load,
    );
    const least = having[0]?.load ?? 0;
    const fastest = min(rows, (row) => middleIn(row) || undefined) ?? 0;
    return measuredIn(
      having.filter((row) => row.load <= EVEN.load * least && middleIn(row) <= EVEN.latency * fastest),
      gauge,
    );
  };
}
