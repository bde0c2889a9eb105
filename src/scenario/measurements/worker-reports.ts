import { sum } from "d3-array";
import type { PeriodValue } from "./spans.ts";

/** Locust's workers report this often, while its history has a row for each second [s]. */
const REPORT_S = 3;
/** Fewer rows may repeat by chance. */
const ROWS_MIN = 4 * REPORT_S;

/**
 * Spreads each increase of one of Locust's running totals over the time that the report covers. Undefined for a test without
 * workers, whose increases do not repeat in the rhythm of reports.
 *
 * @param first the increase up to the first row, if any. It says nothing about the rhythm
 */
export function spreadReports(
  first: readonly PeriodValue[],
  later: readonly PeriodValue[],
): PeriodValue[] | undefined {
  if (later.length < ROWS_MIN) return undefined;
  const changeAfter = (rows: number) =>
    sum(later.slice(0, -REPORT_S), ({ value }, i) => Math.abs(value - (later[i + rows]?.value ?? 0)));
  if (changeAfter(REPORT_S) >= changeAfter(1) / 2) return undefined;
  const increases = [...first.map((period) => ({ ...period, from: period.to - 1000 * REPORT_S })), ...later];
  const spread = increases.map((period) => ({ ...period, value: 0 }));
  for (const [i, { to, value }] of increases.entries()) {
    const covered = spread
      .slice(Math.max(0, i + 1 - REPORT_S), i + 1)
      .filter((row) => row.to > to - 1000 * REPORT_S);
    const lengthMs = sum(covered, (row) => row.to - row.from);
    for (const row of covered) row.value += (value * (row.to - row.from)) / lengthMs;
  }
  return spread;
}
