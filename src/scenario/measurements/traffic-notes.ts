import { median, pairs } from "d3-array";
import { durationText } from "../../result/number-text.ts";
import { quoted } from "../text/located.ts";
import type { TableColumn } from "./column.ts";
import { type ColumnValues, isMissing, type SeriesOver } from "./series.ts";
import { type Period, type PeriodValue, rowPeriods } from "./spans.ts";
import type { TimedTable } from "./timed-table.ts";

/** One series of a table, read as traffic. */
export interface TrafficSeries {
  /** The name of its column. */
  readonly name: string;
  /** Its rates [1/s]. */
  readonly over: readonly PeriodValue[];
  /** Its values, before counts were turned into rates. */
  readonly read: SeriesOver;
  readonly isCount: boolean;
  /** Whether it looks like a counter, but is read as written because the scenario sets `unit`. */
  readonly mayBeCounter: boolean;
  readonly doubts: readonly string[];
}

/** Says how the numbers of a column were understood, and what to change if that is wrong. */
export function readingNotes(
  { file, from }: TimedTable,
  column: TableColumn,
  series: readonly TrafficSeries[],
  isUnitStated: boolean,
): string[] {
  const name = quoted(column.name);
  const notes: string[] = [];
  if (from === "Prometheus" && !isUnitStated && series.some(({ read }) => read.measure === undefined))
    notes.push('read as requests per second, as rate() gives them. For increase(), set "unit" to each');
  if (series.some(({ read }) => read.isOfTotal))
    notes.push(`${name} is a running total: its increases are counted`);
  if (series.some(({ read }) => read.isOfWorkers))
    notes.push("Locust's workers report every 3 s, so each increase is spread over that time");
  if (series.some(({ mayBeCounter }) => mayBeCounter))
    notes.push(`${name} never falls: if it is a counter, remove "unit"`);
  else if (series.some(({ read }) => mayBeRunningTotal(read)))
    notes.push(
      `${name} never falls: if it is a running total, add "total" to its name in the file, and give it no unit of a rate`,
    );
  return notes.map((note) => `${file}: ${note}`);
}

/** Whether numbers look like a running total without being called so. */
function mayBeRunningTotal({ values, isOfTotal }: ColumnValues): boolean {
  const present = values.filter((value) => value !== undefined);
  if (isOfTotal || present.length < 10) return false;
  const first = present[0] ?? 0;
  const last = present.at(-1) ?? 0;
  return last > 3 * first && pairs(present).every(([value, next]) => next >= value);
}

/** Load rises and falls noticeably within a row of this length [ms]. */
const LONG_ROW_MS = 30 * 60_000;

/** Warns of rows that cover hours or days, because only their mean rate is known. */
export function longRowNotes({ file, atMs, isBefore }: TimedTable): string[] {
  const usualMs = median(rowPeriods(atMs.slice(0, 100), isBefore), ({ from, to }) => to - from) ?? 0;
  if (usualMs < LONG_ROW_MS) return [];
  return [
    `${file}: each row covers ${durationText(usualMs)}, so peaks within it are unknown: its mean rate is simulated`,
  ];
}

/**
 * A spike: within `rows` rows, the rate rises by more than the factor `times`, to more than `requests` in a row. Smaller counts may double by
 * chance. A table with fewer than `rowsMin` rows gets no note.
 */
const SPIKE = { rows: 3, times: 2, requests: 50, rowsMin: 8 };

/**
 * Warns that the measurement includes a spike. Most servers count a request when it is answered. So a saturated server shows its capacity,
 * not the number of requests that arrived, and after a pause it counts all waiting requests at once.
 */
export function spikeNotes(
  { file }: TimedTable,
  rates: readonly (Period & { readonly rate: number })[],
): string[] {
  const hasSpike = rates.some((before, i) => {
    const nextRows = rates.slice(i + 1, i + 1 + SPIKE.rows);
    return nextRows.some(({ from, to, rate }) => {
      const requests = (rate * (to - from)) / 1000;
      return rate > SPIKE.times * before.rate && requests > SPIKE.requests;
    });
  });
  if (rates.length < SPIKE.rowsMin || !hasSpike) return [];
  return [
    `${file}: its traffic doubles quickly. If requests queued at that time, the real peak may have been higher, because most servers count a request when they respond. An access log with durations shows when each request began`,
  ];
}

/** Notes the rows without a value in a single series. A rate is interpolated over them, and a count is 0. */
export function gapNotes(
  { file, rows }: TimedTable,
  { name, index }: TableColumn,
  series: readonly TrafficSeries[],
): string[] {
  const read = series.length === 1 ? series[0]?.read : undefined;
  if (read === undefined || read.isOfTotal) return [];
  // An empty cell is no gap if its row belongs to another column.
  const hasGap = pairs(read.over).some(([period, next]) => next.from > period.to);
  if (!hasGap) return [];
  const emptyRows = rows.filter(({ cells }) => isMissing(cells[index] ?? ""));
  const [first] = emptyRows;
  if (first === undefined || emptyRows.length === rows.length) return [];
  const note = `${file}:${first.line}: no value for ${quoted(name)} here`;
  const more = emptyRows.length - 1;
  if (more === 0) return [note];
  return [`${note} and in ${more} more ${more === 1 ? "row" : "rows"}`];
}
