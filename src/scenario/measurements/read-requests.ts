import { bisectLeft, bisectRight } from "d3-array";
import type { TextPart } from "../read/read-parts.ts";
import type { Clock } from "../units/clock.ts";
import { loadTest } from "./load-test.ts";
import type { ExportedTable } from "./read-export.ts";
import { CountedRequests, type Counting } from "./requests.ts";
import { mergeSkipped, skippedLineNotes } from "./skipped-lines.ts";
import type { SkippedLines, TableError, TableRow, WrongMember } from "./table.ts";
import { readTimed, type TableOptions, type TimedTable } from "./timed-table.ts";
import { PLAIN_NUMBER } from "./times.ts";

/** The text of a file of measurements. */
export interface DataText {
  readonly file: string;
  /** The first part of the text, which is all of most files. */
  readonly first: string;
  readonly isWhole: boolean;
  /** Whether its letters may be wrong, because its code page is unknown. */
  readonly isLegacy: boolean;
  /** All parts from the first on, read again; or a problem with reading them. */
  parts(): Iterable<TextPart | TableError>;
  /** The whole text, or a problem if it is too long. */
  whole(): string | TableError;
}

/** The counts of a log's requests, and its period. */
export interface RequestLog<Counts> extends Pick<TimedTable, "file" | "from" | "zone"> {
  readonly requests: CountedRequests<Counts>;
  /** Whether the load generator that wrote it sends a request only after the answer to the last. */
  readonly isClosed: boolean;
  readonly count: number;
  /** Time of the first and the last request [ms from the start]. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly notes: readonly string[];
}

interface ReadSettings {
  readonly clock: Clock;
  /** Whether only the rows of the run are kept. */
  readonly isOfRun?: boolean;
  readonly options: TableOptions;
  /** Names by which requests may be looked up. */
  readonly words: readonly string[];
}

/**
 * Reads measured figures over time from any supported source: a table with a row for each time, or a log, whose requests are counted.
 *
 * @param isLog whether each row of a table is a request
 */
export function readMeasured<Counts>(
  source: DataText,
  settings: ReadSettings,
  isLog: (table: TimedTable) => boolean,
  counting: Counting<Counts>,
): TimedTable | RequestLog<Counts> | TableError | WrongMember {
  const { file, first, isWhole } = source;
  const { clock, options } = settings;
  const table = readTimed(first, file, clock, { ...options, isPart: !isWhole });
  const { isOfRun = false } = settings;
  const ofRun = (read: typeof table) => ("atMs" in read && isOfRun ? cutToRun(read, clock) : read);
  if (isWhole || isOneJson(first)) {
    const whole = isWhole ? table : readWhole(source, settings);
    return "atMs" in whole && isLog(whole)
      ? readRequests({ ...source, isWhole: true }, whole, settings, counting)
      : ofRun(whole);
  }
  if ("atMs" in table && isLog(table)) return readRequests(source, table, settings, counting);
  const streamed = "atMs" in table && isOfRun ? rowsOfRun(source, table, settings) : undefined;
  return streamed ?? ofRun(readWhole(source, settings));
}

function readWhole(
  source: DataText,
  { clock, options }: ReadSettings,
): TimedTable | TableError | WrongMember {
  const text = source.whole();
  return typeof text === "string" ? readTimed(text, source.file, clock, options) : text;
}

/** Whether a text begins with a single JSON value, not with one in each line. */
function isOneJson(text: string): boolean {
  const [first = ""] = text.trimStart().split("\n", 1);
  return /^[{[]/.test(first) && !/^\{.*\}\s*$/.test(first);
}

/** Number of rows that are kept before and after the run. They show how long its first and last row last. */
const MARGIN_ROWS = 10;
/** A table with fewer rows is kept whole. */
const LONG_TABLE_ROWS = 50_000;
/** Maximum number of rows that are read of one run. */
const ROWS_MAX = 2_000_000;

/** Cuts a long table to the rows of the run, unless it has hardly any. */
function cutToRun(table: TimedTable, { lengthMs }: Clock): TimedTable {
  const { atMs, rows } = table;
  const from = Math.max(0, bisectLeft(atMs, 0) - MARGIN_ROWS);
  const to = bisectRight(atMs, lengthMs) + MARGIN_ROWS;
  if (rows.length < LONG_TABLE_ROWS || to - from < 3 * MARGIN_ROWS) return table;
  return { ...table, rows: rows.slice(from, to), atMs: atMs.slice(from, to) };
}

/**
 * Reads the rows of the run from a table of any length, part by part.
 *
 * @returns undefined if only the whole table shows what its times mean, or if it has too few rows of the run
 */
function rowsOfRun(
  source: DataText,
  first: TimedTable,
  { clock, options }: ReadSettings,
): TimedTable | undefined {
  const kept: { row: TableRow; at: number }[] = [];
  const notes = new Set<string>();
  for (const [table, linesBefore] of tablesOf(source, first, clock, options)) {
    if (!("atMs" in table) || !isSure(table) || table.timeColumn.index !== first.timeColumn.index)
      return undefined;
    const { atMs, rows } = table;
    const to = bisectRight(atMs, clock.lengthMs) + MARGIN_ROWS;
    for (let i = Math.max(0, bisectLeft(atMs, 0) - MARGIN_ROWS); i < Math.min(to, rows.length); i++) {
      const row = rows[i] as TableRow;
      // A substring keeps the whole text in memory, so each cell is copied.
      const cells = row.cells.map((cell) => Buffer.from(cell).toString());
      kept.push({ row: { line: row.line + linesBefore, cells }, at: atMs[i] as number });
    }
    for (const note of table.notes ?? []) notes.add(note);
    if (kept.length > ROWS_MAX) return undefined;
  }
  if (kept.length < 3 * MARGIN_ROWS) return undefined;
  kept.sort((a, b) => a.at - b.at);
  const merged = { rows: kept.map(({ row }) => row), atMs: kept.map(({ at }) => at), notes: [...notes] };
  return cutToRun({ ...first, ...merged }, clock);
}

/** Whether the time of each row is clear without other rows: it is a number, or a date that begins with its year. */
function isSure({ rows, timeColumn }: TimedTable): boolean {
  const text = rows[0]?.cells[timeColumn.index] ?? "";
  return (
    rows.length === 0 || /^\d{4}[-/.]\d/.test(text) || (PLAIN_NUMBER.test(text) && !/^\d{5}[.,]/.test(text))
  );
}

/**
 * Counts the requests of a log of any length, part by part.
 *
 * @param first the table of its first part
 */
function readRequests<Counts>(
  source: DataText,
  first: TimedTable,
  { clock, options, words }: ReadSettings,
  counting: Counting<Counts>,
): RequestLog<Counts> | TableError | WrongMember {
  const { file, from, zone } = first;
  const requests = new CountedRequests(words, counting);
  let count = 0;
  let fromMs = Number.POSITIVE_INFINITY;
  let toMs = Number.NEGATIVE_INFINITY;
  let skipped: SkippedLines | undefined;
  const tables = source.isWhole ? [[first, 0] as const] : tablesOf(source, first, clock, options);
  for (const [table, linesBefore] of tables) {
    if (!("atMs" in table)) return table;
    requests.add(table);
    count += table.rows.length;
    fromMs = Math.min(fromMs, table.atMs[0] ?? fromMs);
    toMs = Math.max(toMs, table.atMs.at(-1) ?? toMs);
    skipped = mergeSkipped(skipped, table.skipped, linesBefore);
  }
  const isClosed = loadTest(first.header?.cells ?? [])?.isClosed === true;
  const log = { file, from, zone, requests, isClosed, count, fromMs, toMs };
  if (source.isWhole) return { ...log, notes: first.notes ?? [] };
  // If no row matches, only the first part is read again, for a message with its words.
  const outcome =
    count === 0 ? readTimed(source.first, file, clock, options) : skippedLineNotes(skipped, file, count);
  if (!Array.isArray(outcome)) return "atMs" in outcome ? { ...log, notes: [] } : outcome;
  return { ...log, notes: [...(first.notes ?? []), ...outcome] };
}

type Parts = Generator<readonly [table: TimedTable | TableError | WrongMember, linesBefore: number]>;

/** The tables of all parts, each with the number of lines of the file before it. */
function* tablesOf(source: DataText, first: TimedTable, clock: Clock, options: TableOptions): Parts {
  const { zone, aheadMs } = first;
  // All times are converted to the zone of the first part.
  const commonClock = { ...clock, aheadMs: clock.aheadMs ?? (zone === "known" ? aheadMs : undefined) };
  const read = function* (more: TableOptions): Parts {
    for (const part of namedParts(source, first)) {
      if ("problems" in part) return yield [part, 0];
      const table = readTimed(part.text, source.file, commonClock, { ...options, ...more, isPart: true });
      yield [shiftLines(table, part.linesBefore), part.linesBefore];
    }
  };
  if (options.at === undefined) return yield* read({});
  let firstMs = Number.POSITIVE_INFINITY;
  for (const [table] of read({ at: 0, firstMs: 0 }))
    if ("atMs" in table) firstMs = Math.min(firstMs, table.atMs[0] ?? firstMs);
  yield* read({ firstMs });
}

/** All parts of a text, each below the column names of the first part. */
export function* namedParts(
  source: DataText,
  { header, text }: ExportedTable,
): Generator<TextPart | TableError> {
  const lines = source.first.split("\n", HEAD_MAX);
  // A log has its column names in remarks, if at all.
  const head =
    text === undefined ? lines.filter((line) => line.startsWith("#")) : lines.slice(0, header?.line ?? 0);
  for (const part of source.parts()) {
    if ("problems" in part || part.linesBefore === 0) yield part;
    else yield { text: [...head, part.text].join("\n"), linesBefore: part.linesBefore - head.length };
  }
}

/** Number of lines within which the column names stand. */
const HEAD_MAX = 100;

/** Shifts the lines of problems, so that they count in the whole file. */
function shiftLines(table: TimedTable | TableError | WrongMember, lines: number): typeof table {
  if (!("problems" in table)) return table;
  return { problems: table.problems.map((problem) => ({ ...problem, line: (problem.line ?? 1) + lines })) };
}
