import { quoted } from "../text/located.ts";
import type { Clock } from "../units/clock.ts";
import { parseZone } from "../units/zone.ts";
import { findColumn, type TableColumn, tableColumns } from "./column.ts";
import { loadTest } from "./load-test.ts";
import { parseDate, parseTime } from "./parse-date.ts";
import { type ExportedTable, readExport } from "./read-export.ts";
import { startNotes, startTimes } from "./request-start.ts";
import {
  type DataTable,
  type TableError,
  type TableRow,
  tableError,
  type WrongMember,
  wrongCell,
  wrongFile,
} from "./table.ts";
import { isTime, PLAIN_NUMBER, readTimes } from "./times.ts";
import { hidesName, undecodedCell } from "./undecoded.ts";

/** A table whose rows have a time, from the earliest to the latest. */
export interface TimedTable extends ExportedTable {
  /** Time of each row [ms from the start of the scenario]. */
  readonly atMs: readonly number[];
  /** Times of all rows, if these are only some of them. They show how long a single row lasts. */
  readonly allAtMs?: readonly number[];
  readonly timeColumn: TableColumn;
  /** Whether the zone of the times is known; "none" if they count from the start. */
  readonly zone: "known" | "unknown" | "none";
  /** How far the clock of the dates is ahead of UTC [ms], if the dates name a zone. */
  readonly aheadMs?: number | undefined;
  /** Whether a row covers the time before it, and not the time until the next row. */
  readonly isBefore: boolean;
  /** The time that the file gives the earliest of these rows, before `at` moves it [ms from the start]. */
  readonly writtenFirstMs?: number | undefined;
  /** Share of the file's rows that `rows` selects. */
  readonly selectedShare?: number;
  /** Reasons why the times may have been misread, or rows may be missing. */
  readonly doubts?: readonly string[] | undefined;
}

/** How to read a file of measurements, from the keys next to `file` in a scenario or from an option. */
export interface TableOptions {
  /** Name of the column of times; undefined to choose it by the table. */
  readonly time?: string | undefined;
  /** Selects the rows with this text in a cell. */
  readonly rows?: string | undefined;
  /** The zone of times that name none: "+02:00". */
  readonly zone?: string | undefined;
  /** Whether a row covers the time after its time or before it. In a log it says the same of each request. */
  readonly covers?: "after" | "before" | undefined;
  /** Code page of the file. */
  readonly encoding?: string | undefined;
  /** Unit of the values, if the user names it. */
  readonly unit?: string | undefined;
  /** Unit of the durations in a log that names none. */
  readonly tookUnit?: string | undefined;
  /** Time of the first row [ms from the start]. */
  readonly at?: number | undefined;
  /** Quantile to compute from histograms; undefined for the number of requests. */
  readonly quantile?: number | undefined;
  /** The metric of k6 that the first part of the file has. */
  readonly metric?: string | undefined;
  /** Whether the text is a part of a file. */
  readonly isPart?: boolean;
  /** The time that `at` replaces: that of the earliest row of the whole file, selected or not. */
  readonly firstMs?: number | undefined;
}

/** The name of a column of times that is its unit, too. */
export const MINUTES = /^mins?$/i;

/** Reads a table from any supported source, finds its column of times, and sorts the rows by time. `at` then moves all times. */
export function readTimed(
  text: string,
  file: string,
  clock: Clock,
  options: TableOptions = {},
): TimedTable | TableError | WrongMember {
  const read = readExport(text, file, { ...options, word: options.rows });
  if (!("from" in read)) return read;
  if (read.isMoment)
    return tableError(file, 1, {
      why: "it contains a vector, the response to an instant query",
      expected: "the response to a range query (/api/v1/query_range)",
    });
  const table = withoutRowNumbers(withDays(read));
  const timeColumn = timeColumnOf(table, options.time);
  if (!("index" in timeColumn))
    return undecodedCell(table, [table.header], (cell) => hidesName(cell, options.time ?? "")) ?? timeColumn;
  const { index } = timeColumn;
  // The name of a column of times may have their unit.
  const isOffset = PLAIN_NUMBER.test(firstCell(table, index)) && !isTime(firstCell(table, index));
  const undecoded = undecodedCell(table, [table.header], (_, column) => isOffset && column === index);
  if (undecoded !== undefined) return undecoded;
  const rowsWithTime = table.rows.filter(({ cells }) => cells[index] !== "");
  const rows = withoutPeriodEnds(rowsWithTime, index);
  const isBefore = options.covers === undefined ? hasEnds(table) : options.covers === "before";

  const texts = rows.map(({ cells }) => cells[index] ?? "");
  const times = readTimes(texts, clock, {
    unit: timeColumn.unit ?? (MINUTES.test(timeColumn.name) ? "min" : undefined),
    aheadMs: options.zone === undefined ? undefined : parseZone(options.zone),
    isShifted: options.at !== undefined,
    firstMs: options.firstMs,
    isBefore,
  });
  if ("found" in times) {
    const { text: wrongText, ...problem } = times;
    const row = rows.find(({ cells }) => cells[index] === wrongText) as TableRow;
    return wrongCell(table, row, index, problem);
  }

  const atMs = startTimes({ ...table, rows }, times.atMs, options);
  const sorted = sortedByTime(atMs, rows);
  const shiftMs = options.at === undefined ? 0 : options.at - (options.firstMs ?? sorted.atMs[0] ?? 0);
  return {
    ...table,
    rows: sorted.rows,
    atMs: shiftMs === 0 ? sorted.atMs : sorted.atMs.map((at) => at + shiftMs),
    timeColumn,
    zone: shiftMs === 0 ? times.zone : "none",
    aheadMs: times.aheadMs,
    isBefore,
    writtenFirstMs: sorted.atMs[0],
    selectedShare: rows.length / (rows.length + (table.unselected ?? 0)),
    doubts: [...(times.doubts ?? []), ...(read.incomplete === undefined ? [] : [read.incomplete])],
    notes: [...(table.notes ?? []), ...untimedRowNotes(table, index), ...startNotes(table, options)],
  };
}

const PERIOD = /(\d{1,2}:\d\d(?::\d\d)?)[-\u2013](\d{1,2}:\d\d(?::\d\d)?)$/;

/** Keeps the starts of periods such as "10:00-10:01". Their ends look like time zones, but change with every start. */
function withoutPeriodEnds(rows: readonly TableRow[], index: number): readonly TableRow[] {
  const starts = new Set<string>();
  const ends = new Set<string>();
  for (const { cells } of rows) {
    const [, start, end] = PERIOD.exec(cells[index] ?? "") ?? [];
    if (start === undefined || end === undefined) return rows;
    starts.add(start);
    ends.add(end);
  }
  // Summer time gives a file two zones.
  const arePeriods = ends.size > 2 || (ends.size === 2 && !ends.isDisjointFrom(starts));
  if (!arePeriods || ends.size < starts.size) return rows;
  return rows.map((row) => withCell(row, index, (row.cells[index] ?? "").replace(PERIOD, "$1")));
}

/** Whether rows have the time at which they end, as in answers of Prometheus and in the output of sadf. */
function hasEnds({ from, header }: ExportedTable): boolean {
  return from === "Prometheus" || header?.cells.slice(1, 3).join() === "interval,timestamp";
}

/** Sorts the rows by time. Most files are in this order already. */
function sortedByTime(atMs: readonly number[], rows: readonly TableRow[]): Pick<TimedTable, "atMs" | "rows"> {
  if (atMs.every((at, i) => i === 0 || at >= (atMs[i - 1] ?? 0))) return { atMs, rows };
  const order = atMs.map((_, i) => i).sort((a, b) => (atMs[a] ?? 0) - (atMs[b] ?? 0));
  return { atMs: order.map((i) => atMs[i] ?? 0), rows: order.map((i) => rows[i] as TableRow) };
}

/** Notes rows that have numbers but no time, because they are skipped. */
function untimedRowNotes({ rows, file }: DataTable, index: number): string[] {
  const untimed = rows.filter(({ cells }) => cells[index] === "" && cells.some((cell) => /\d/.test(cell)));
  const [first] = untimed;
  if (first === undefined) return [];
  return [
    `${file}:${first.line}: skipped ${untimed.length === 1 ? "a row" : `${untimed.length} rows`} without a time`,
  ];
}

/** Names of columns of times, most reliable first. */
const TIMES: readonly RegExp[] = [
  /^_?time[ _]?stamp$|^_time$|^date[ _]?time$|^zeitstempel$/i,
  /^(?:time|date|ts|when|zeit|uhrzeit|datum|heure|hora|fecha|ora|data|时间|日期|時間|日時)$/i,
  /^(?:(?:created|started|received|requested|logged)(?:[ _]?at)?|(?:start|begin)[ _]?(?:time|date)?)$/i,
];
/** Names of columns that count the time from the start. */
const FROM_START = /^(?:time|t|after|offset|elapsed|secs?|seconds?|mins?|minutes?|from)$/i;
/** Names of durations. */
const TOOK = /latenc|duration|response[ _-]?time|\bp\d\d/i;

/** The column of times: the one that the user names, else that of a known load generator, else one with times, else a guess. */
function timeColumnOf(table: DataTable, writtenName: string | undefined): TableColumn | WrongMember {
  const columns = tableColumns(table);
  if (columns.length === 0) return noTimesError("it has only comments");
  if (writtenName !== undefined) return findColumn(writtenName, columns, "time");
  const generator = loadTest(columns.map(({ name }) => name));
  const ofGenerator = columns.find(({ name }) => name.toLowerCase() === generator?.time);
  if (ofGenerator !== undefined) return ofGenerator;

  const candidates = columnsWithTimes(table, columns);
  for (const pattern of TIMES) {
    const named = candidates.find(({ plainName }) => pattern.test(plainName));
    if (named !== undefined) return named;
  }
  // A date is surely a time, but a large number may be a Unix time or a measurement.
  const isNumber = ({ index }: TableColumn) => PLAIN_NUMBER.test(firstCell(table, index));
  const withDates = candidates.find((column) => !isNumber(column));
  if (withDates !== undefined) return withDates;

  const first = columns.find(({ index }) => firstCell(table, index) !== "") ?? (columns[0] as TableColumn);
  const fromStart = columns.find((column) => FROM_START.test(column.plainName) && isNumber(column));
  const guess = fromStart ?? (isNumber(first) ? first : (candidates[0] ?? first));
  if (table.rows.length === 0 || !TOOK.test(guess.name)) return guess;
  return noTimesError(`no column has times, and ${quoted(guess.name)} contains durations`);
}

/** The columns that begin with a time. Those with the same time in all rows count only if there are no others. */
function columnsWithTimes(table: DataTable, columns: readonly TableColumn[]): TableColumn[] {
  const withTimes = columns.filter(({ index }) => isTime(firstCell(table, index)));
  const varying = withTimes.filter(({ index }) => {
    const first = firstCell(table, index);
    return table.rows.some(({ cells }) => cells[index] !== "" && cells[index] !== first);
  });
  return varying.length > 0 ? varying : withTimes;
}

export const noTimesError = (why: string): WrongMember => wrongFile("a table with a column of times", why);

/** Names of the column that numbers the rows, as spreadsheets and pandas add it. */
const NUMBERS = /^(?:|#|n[or]?\.?|n°|index|id|row|unnamed: 0|lfd\.? ?nr\.?|序号)$/i;

/** Empties the column that numbers the rows, which holds neither times nor measurements. */
function withoutRowNumbers(table: ExportedTable): ExportedTable {
  const { rows, header } = table;
  const isNumbering = (name: string, index: number) =>
    NUMBERS.test(name) &&
    rows.length > 1 &&
    rows.every(
      ({ cells }, i) =>
        /^\d{1,7}$/.test(cells[index] ?? "") && Number(cells[index]) === Number(rows[0]?.cells[index]) + i,
    );
  const numbering = header?.cells.findIndex(isNumbering) ?? -1;
  if (header === undefined || numbering < 0 || header.cells.length < 2) return table;
  const emptied = (row: TableRow) => withCell(row, numbering, "");
  return { ...table, header: emptied(header), rows: rows.map(emptied) };
}

function firstCell({ rows }: DataTable, index: number): string {
  return rows.find(({ cells }) => cells[index] !== "")?.cells[index] ?? "";
}

/**
 * Joins dates and times of day that stand in two columns. A date may stand only in the first of its rows. If each row has another date,
 * the other column holds durations.
 */
function withDays(table: ExportedTable): ExportedTable {
  const { rows, header } = table;
  const first = (rows[0]?.cells ?? []).map((_, index) => firstCell(table, index));
  const day = first.findIndex((cell) => (parseDate(cell, "dmy") ?? parseDate(cell, "mdy"))?.isDay);
  const time = first.findIndex((cell) => parseTime(cell) !== undefined);
  if (day < 0 || time < 0 || header === undefined) return table;
  const days = rows.flatMap(({ cells }) => cells[day] || []);
  if (new Set(days).size === rows.length) return table;
  const joined: TableRow[] = [];
  let date = "";
  for (const row of rows) {
    date = row.cells[day] || date;
    const timeOfDay = row.cells[time] ?? "";
    const dateTime = timeOfDay === "" ? "" : `${date} ${timeOfDay}`;
    joined.push(withCell(withCell(row, time, ""), day, dateTime));
  }
  // The column with times of day is empty now. Without its name, it is not searched for values.
  return { ...table, header: withCell(header, time, ""), rows: joined };
}

function withCell(row: TableRow, index: number, text: string): TableRow {
  return { ...row, cells: row.cells.map((cell, i) => (i === index ? text : cell)) };
}
