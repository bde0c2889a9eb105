import { bisectLeft, bisectRight, min } from "d3-array";
import type { TextPart } from "../text/read-parts.ts";
import type { Clock } from "../units/clock.ts";
import { parseZone } from "../units/zone.ts";
import { loadTest } from "./load-test.ts";
import type { ExportedTable } from "./read-export.ts";
import { CountedRequests, type Counting, labelColumnsOf, type RequestTypes } from "./requests.ts";
import { mergeSkipped, skippedLineNotes } from "./skipped-lines.ts";
import { rowPeriods } from "./spans.ts";
import { type SkippedLines, type TableError, type TableRow, type WrongMember, wrongFile } from "./table.ts";
import { readTimed, type TableOptions, type TimedTable } from "./timed-table.ts";
import { PLAIN_NUMBER } from "./times.ts";
import { hidesName, isUndecoded, undecodedCell } from "./undecoded.ts";

/** The text of a file of measurements. */
export interface DataText {
  readonly file: string;
  /** The first part of the text, which is all of most files. */
  readonly first: string;
  readonly isWhole: boolean;
  /** All parts from the first on, read again; or a problem with reading them. */
  parts(): Iterable<TextPart | TableError>;
  /** The whole text, or a problem if it is too long. */
  whole(): string | TableError;
}

/** The counts of a log's requests, and its period. */
export interface RequestLog<Counts>
  extends Pick<TimedTable, "file" | "from" | "zone" | "selectedShare" | "doubts"> {
  readonly requests: CountedRequests<Counts>;
  /** Whether the load generator that wrote it sends a request only after the answer to the last. */
  readonly isClosed: boolean;
  readonly count: number;
  /** For each name that cannot be compared with some label, the first such label. */
  readonly undecoded: ReadonlyMap<string, TableError>;
  /** Time of the first and the last request [ms from the start]. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly notes: readonly string[];
}

interface ReadSettings extends RequestTypes {
  readonly clock: Clock;
  /** Whether only the rows of the run are kept. */
  readonly isOfRun?: boolean;
  readonly options: TableOptions;
}

type Measured<Counts> = TimedTable | RequestLog<Counts> | TableError | WrongMember;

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
): Measured<Counts> {
  const { clock, options } = settings;
  const read = (changed: Partial<ReadSettings>) =>
    readOnClock(source, { ...settings, ...changed }, isLog, counting);
  if (options.at !== undefined)
    return read({ options: { ...options, firstMs: firstMsOf(source, settings) } });
  const aheadMs = options.zone === undefined ? 0 : parseZone(options.zone);
  if (clock.aheadMs !== undefined || aheadMs === 0) return read({});
  // The file has a zone, but the run has none: its clock may be that of the file, or UTC.
  const local = read({ clock: { ...clock, aheadMs } });
  if (!("zone" in local) || local.zone === "none") return local;
  const inUtc = read({});
  if (!overlapsRun(inUtc, clock)) return local;
  if (!overlapsRun(local, clock)) return inUtc;
  const doubt = `the run has no time zone, so that of the file was assumed: set "run.zone" to "${options.zone}" or UTC`;
  return { ...local, doubts: [...(local.doubts ?? []), doubt] };
}

export function overlapsRun<Counts>(read: Measured<Counts>, { lengthMs }: Clock): boolean {
  if (!("zone" in read)) return false;
  if ("requests" in read) return read.toMs >= 0 && read.fromMs < lengthMs;
  const periods = rowPeriods([...new Set(read.atMs)], read.isBefore);
  return (periods.at(-1)?.to ?? 0) > 0 && (periods[0]?.from ?? 0) < lengthMs;
}

/** The time of a file's earliest row, so that `at` moves all parts and all selections alike; undefined if a single read finds it. */
function firstMsOf(source: DataText, settings: ReadSettings): number | undefined {
  const { clock, options } = settings;
  if (source.isWhole && options.rows === undefined) return undefined;
  const earliest = (rows: string | undefined) => {
    const chosen = { ...options, rows };
    const first = readTimed(source.first, source.file, clock, { ...chosen, isPart: true });
    const firstOf = (table: typeof first) => ("atMs" in table ? table.writtenFirstMs : undefined);
    if (source.isWhole) return firstOf(first);
    const isByParts =
      "atMs" in first && !isOneJson(source.first) && (first.from !== "table" || isSure(first));
    const ofWhole = isByParts ? undefined : firstOf(readWhole(source, { ...settings, options: chosen }));
    return (
      ofWhole ??
      ("atMs" in first ? min(tablesOf(source, first, clock, chosen), ([table]) => firstOf(table)) : undefined)
    );
  };
  // Rows that are not selected need not have valid times.
  return earliest(undefined) ?? earliest(options.rows);
}

function readOnClock<Counts>(
  source: DataText,
  settings: ReadSettings,
  isLog: (table: TimedTable) => boolean,
  counting: Counting<Counts>,
): Measured<Counts> {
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
  const streamed = "atMs" in table ? (isOfRun ? rowsOfRun(source, table, settings) : undefined) : table;
  if (streamed !== undefined && overlapsRun(streamed, clock)) return streamed;
  // The whole table may explain what a part cannot, such as the order of day and month.
  const text = source.whole();
  return typeof text === "string" ? ofRun(readTimed(text, file, clock, options)) : (streamed ?? text);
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
  return /^(?:\{|\[\s*(?:["{[]|$))/.test(first) && !/^\{.*\}\s*$/.test(first);
}

/** Number of times whose rows are kept before and after the run. They show how long its first and last row last. */
const MARGIN_TIMES = 10;
/** A table with fewer rows is kept whole. */
const LONG_TABLE_ROWS = 50_000;
/** Maximum number of rows that are read of one run. */
const ROWS_MAX = 2_000_000;

/** The range of sorted times that are in the run or in its margins. A time has a row for each series. */
function aroundRun(atMs: readonly number[], { lengthMs }: Clock): [from: number, to: number] {
  let from = bisectLeft(atMs, 0);
  let to = bisectRight(atMs, lengthMs);
  for (let i = 0; i < MARGIN_TIMES; i++) {
    if (from > 0) from = bisectLeft(atMs, atMs[from - 1] as number);
    if (to < atMs.length) to = bisectRight(atMs, atMs[to] as number);
  }
  return [from, to];
}

/** Cuts a long table to the rows of the run, unless it has none. */
function cutToRun(table: TimedTable, clock: Clock): TimedTable {
  const { atMs, rows } = table;
  if (rows.length < LONG_TABLE_ROWS) return table;
  const range = aroundRun(atMs, clock);
  const cut = { ...table, rows: rows.slice(...range), atMs: atMs.slice(...range) };
  return overlapsRun(cut, clock) ? cut : table;
}

/**
 * Reads the rows of the run from a table of any length, part by part.
 *
 * @returns undefined if only the whole table shows what its times mean
 */
function rowsOfRun(
  source: DataText,
  first: TimedTable,
  { clock, options }: ReadSettings,
): TimedTable | TableError | WrongMember | undefined {
  // Cells are kept as one text. That takes less memory, and unlike a substring does not keep the whole part alive.
  const within: { line: number; cells: string; at: number }[] = [];
  let margins: typeof within = [];
  let selected = 0;
  let unselected = 0;
  const notes = new Set<string>();
  for (const [table, linesBefore] of tablesOf(source, first, clock, options)) {
    if (!("atMs" in table)) return table;
    if (!isSure(table) || table.timeColumn.index !== first.timeColumn.index) return undefined;
    const { atMs, rows } = table;
    const [from, to] = aroundRun(atMs, clock);
    for (let i = from; i < to; i++) {
      const { line, cells } = rows[i] as TableRow;
      const at = atMs[i] as number;
      (at < 0 || at > clock.lengthMs ? margins : within).push({
        line: line + linesBefore,
        cells: cells.join("\0"),
        at,
      });
    }
    margins.sort((a, b) => a.at - b.at);
    margins = margins.slice(
      ...aroundRun(
        margins.map(({ at }) => at),
        clock,
      ),
    );
    selected += rows.length;
    unselected += table.unselected ?? 0;
    for (const note of table.notes ?? []) notes.add(note);
    if (within.length > ROWS_MAX || margins.length > ROWS_MAX)
      return wrongFile(
        `at most ${ROWS_MAX / 1e6} million rows in the run: use longer intervals, or fewer series`,
        "it has more",
      );
  }
  const kept = within.concat(margins).sort((a, b) => a.at - b.at);
  return {
    ...first,
    rows: kept.map(({ line, cells }) => ({ line, cells: cells.split("\0") })),
    atMs: kept.map(({ at }) => at),
    notes: [...notes],
    selectedShare: selected / (selected + unselected),
  };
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
  { clock, options, ...types }: ReadSettings,
  counting: Counting<Counts>,
): RequestLog<Counts> | TableError | WrongMember {
  const { file, from, zone, doubts } = first;
  const requests = new CountedRequests(types, counting);
  let count = 0;
  let unselected = 0;
  let fromMs = Number.POSITIVE_INFINITY;
  let toMs = Number.NEGATIVE_INFINITY;
  let skipped: SkippedLines | undefined;
  const undecoded = new Map<string, TableError>();
  const tables = source.isWhole ? [[first, 0] as const] : tablesOf(source, first, clock, options);
  for (const [table, linesBefore] of tables) {
    if (!("atMs" in table)) return table;
    requests.add(table);
    for (const [name, error] of hiddenNames(table, types.words))
      undecoded.getOrInsert(name, shiftLines(error, linesBefore));
    count += table.rows.length;
    unselected += table.unselected ?? 0;
    fromMs = Math.min(fromMs, table.atMs[0] ?? fromMs);
    toMs = Math.max(toMs, table.atMs.at(-1) ?? toMs);
    skipped = mergeSkipped(skipped, table.skipped, linesBefore);
  }
  const isClosed = loadTest(first.header?.cells ?? [])?.isClosed === true;
  const log = {
    file,
    from,
    zone,
    requests,
    isClosed,
    undecoded,
    count,
    fromMs,
    toMs,
    doubts,
    selectedShare: count / (count + unselected),
  };
  if (source.isWhole) return { ...log, notes: first.notes ?? [] };
  // If no row matches, only the first part is read again, for a message with its words.
  const outcome =
    count === 0
      ? readTimed(source.first, file, clock, options)
      : skippedLineNotes(skipped, file, count + unselected);
  if (!Array.isArray(outcome)) return "atMs" in outcome ? { ...log, notes: [] } : outcome;
  return { ...log, notes: [...(first.notes ?? []), ...outcome] };
}

/** The names that invalid bytes in a label may hide, each with the first such label. */
function hiddenNames(table: TimedTable, names: readonly string[]): [name: string, TableError][] {
  const labels = labelColumnsOf(table);
  const rows = table.rows.filter(({ cells }) => labels.some((i) => isUndecoded(cells[i] ?? "")));
  return names.flatMap((name): [string, TableError][] => {
    const error = undecodedCell(table, rows, (cell, i) => labels.includes(i) && hidesName(cell, name));
    return error === undefined ? [] : [[name, error]];
  });
}

type Parts = Generator<readonly [table: TimedTable | TableError | WrongMember, linesBefore: number]>;

/** The tables of all parts, each with the number of lines of the file before it. */
function* tablesOf(source: DataText, first: TimedTable, clock: Clock, options: TableOptions): Parts {
  const { zone, aheadMs, metric } = first;
  // All times are converted to the zone of the first part.
  const commonClock = { ...clock, aheadMs: clock.aheadMs ?? (zone === "known" ? aheadMs : undefined) };
  for (const part of namedParts(source, first)) {
    if ("problems" in part) return yield [part, 0];
    const table = readTimed(part.text, source.file, commonClock, { ...options, isPart: true, metric });
    yield [shiftLines(table, part.linesBefore), part.linesBefore];
  }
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
export function shiftLines<Read extends object>(table: Read | TableError, lines: number): Read | TableError {
  if (!("problems" in table)) return table;
  return { problems: table.problems.map((problem) => ({ ...problem, line: (problem.line ?? 1) + lines })) };
}
