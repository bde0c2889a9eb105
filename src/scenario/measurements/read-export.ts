import { nearest } from "../../result/text/nearest.ts";
import { whyTextIncomplete } from "./incomplete-response.ts";
import { jsonLines, linesOfJson, logInTable } from "./json-lines.ts";
import { SERIES_MAX, seriesInText } from "./json-series.ts";
import { gatlingLog, ghzReport, loadTest, originalNames, selectMetric } from "./load-test.ts";
import { LOG_HEADER } from "./log-table.ts";
import { prometheusTable, seriesTable } from "./prometheus.ts";
import { readTable } from "./read-table.ts";
import { skippedLineNotes } from "./skipped-lines.ts";
import { type DataTable, type TableError, type TableRow, tableError, type WrongMember } from "./table.ts";
import { needsEncoding, undecodedCell } from "./undecoded.ts";
import { unsupportedFormat } from "./unsupported-format.ts";
import { pathIn, webLog } from "./web-log.ts";

/** A table, and the kind of program that saved it. */
export interface ExportedTable extends DataTable {
  readonly from: "table" | "Prometheus" | "log" | "load test";
  /** Whether it answers an instant query of Prometheus. */
  readonly isMoment?: boolean;
  /** Number of rows that `rows` has not selected. */
  readonly unselected?: number;
  /** The first row, even if `rows` has not selected it. */
  readonly firstRow?: TableRow | undefined;
  /** Why the response to a query lacks data, and what to do. */
  readonly incomplete?: string | undefined;
}

/**
 * Reads measurements from any supported source: a table, an answer of Prometheus, a web server's log, or the result of a load test.
 *
 * @param word selects the rows with a cell that is this word, or a path that begins with it. A method may stand before the path, and a
 *   star matches one part of a whole path
 * @param quantile to compute from histograms over time; undefined for the number of requests
 * @param unit unit of the values, if the user names it
 * @param isPart whether the text is a part of a log. Other parts may have the word, and fewer skipped lines
 * @param metric the metric of k6 in the first part
 */
export function readExport(
  text: string,
  file: string,
  {
    word,
    quantile,
    unit,
    isPart = false,
    metric,
  }: {
    word?: string | undefined;
    quantile?: number | undefined;
    unit?: string | undefined;
    isPart?: boolean;
    metric?: string | undefined;
  } = {},
): ExportedTable | TableError | WrongMember {
  const source = sourceOf(text, file, { quantile, hasUnit: unit !== undefined });
  const read = isPart || "problems" in source ? source : withoutForeign(source);
  if ("problems" in read) return read;
  const { table, word: rowWord } = selectMetric(read, word, isPart, metric);
  const [firstRow] = table.rows;
  if (rowWord === undefined) return { ...read, ...table, firstRow };
  const isSelected = rowSelector(read, rowWord);
  const rows = table.rows.filter(({ cells }) => isSelected(cells));
  const undecoded = rows.length > 0 || !isPart ? undecodedLabel(table, rows, rowWord) : undefined;
  if (undecoded !== undefined) return undecoded;
  if (isPart || rows.length > 0 || table.rows.length === 0)
    return { ...read, ...table, rows, firstRow, unselected: table.rows.length - rows.length };
  const words = new Set(table.rows.flatMap(({ cells }) => cells));
  const suggestion = nearest(rowWord, [...words].slice(0, WORDS_MAX));
  return { member: "rows", problem: { expected: "the text of a cell", suggestion } };
}

/** Refuses invalid bytes that may hide a value of `rows`: in a column in which it selects rows, or in any if it selects none. */
function undecodedLabel(
  table: DataTable,
  selected: readonly TableRow[],
  word: string,
): TableError | undefined {
  if (!needsEncoding(word)) return undefined;
  const columns = new Set(
    selected.map(({ cells }) =>
      cells.findIndex((cell) => cell === word || isCalled(cell, word.replace(/^[A-Z]+ /, ""))),
    ),
  );
  return undecodedCell(table, table.rows, (_, column) => columns.size === 0 || columns.has(column));
}

/** Returns the test whether a value of `rows` selects a row. */
export function rowSelector({ from }: ExportedTable, word: string): (cells: readonly string[]) => boolean {
  const [, method, path = ""] = /^([A-Z]+) (\/.*)$/.exec(word) ?? [];
  // "rows: 503" selects a status, not a duration.
  const took = from === "log" ? LOG_HEADER.indexOf("took") : undefined;
  const has = (cells: readonly string[], wanted: string) =>
    cells.slice(0, took).some((cell) => isCalled(cell, wanted));
  return (cells) => has(cells, word) || (method !== undefined && cells.includes(method) && has(cells, path));
}

/** Maximum number of words that are compared with a misspelled word. */
const WORDS_MAX = 1000;

/** Adds a note on the skipped lines of a log, or returns an error if there are too many. */
function withoutForeign(table: ExportedTable): ExportedTable | TableError {
  const { file, skipped, rows, notes = [] } = table;
  const skippedNotes = skippedLineNotes(skipped, file, rows.length);
  return "problems" in skippedNotes ? skippedNotes : { ...table, notes: [...notes, ...skippedNotes] };
}

interface JsonOptions {
  readonly quantile: number | undefined;
  readonly hasUnit: boolean;
}

function sourceOf(text: string, file: string, options: JsonOptions): ExportedTable | TableError {
  const report = ghzReport(text, file);
  if (report !== undefined) return { ...report, from: "load test" };
  const other = unsupportedFormat(text);
  if (other !== undefined) return tableError(file, 1, other);
  const json = text.replace(/^(?:\s*(?:```|#|\/\/).*\n)+/, "").replace(/\n```\s*$/, "\n");
  const lines = linesOfJson(json) ?? text;
  const log = webLog(lines, file) ?? jsonLines(lines, file) ?? gatlingLog(text, file);
  if (log !== undefined) {
    const from = loadTest(log.header?.cells ?? []) === undefined ? "log" : "load test";
    return { ...log, from, incomplete: whyTextIncomplete(json, true) };
  }
  const isJson = /^\s*(?:\{\s*["}]|\[\s*[\]"{[\d])/.test(json);
  if (isJson) return { ...jsonTable(json, file, options), incomplete: whyTextIncomplete(json, false) };
  const table = readTable(text, file);
  if ("problems" in table) return table;
  const names = originalNames(table.header?.cells ?? []);
  const test = loadTest(names);
  if (table.header !== undefined && test !== undefined) {
    const { onlyAnswers: tool } = test;
    const toolNotes =
      tool === undefined ? [] : [`${file}: ${tool} does not save requests that got no response`];
    const notes = [...(table.notes ?? []), ...toolNotes];
    return { ...table, header: { ...table.header, cells: names }, from: "load test", notes };
  }
  const saved = logInTable(table);
  return saved === undefined ? { ...table, from: "table" } : { ...saved, from: "log" };
}

/** The JSON answer of Prometheus or another service, as a table. */
function jsonTable(
  text: string,
  file: string,
  { quantile, hasUnit }: JsonOptions,
): ExportedTable | TableError {
  const table = prometheusTable(text, file, quantile, hasUnit);
  if (table !== undefined) return "problems" in table ? table : { ...table, from: "Prometheus" };
  const series = seriesInText(text);
  const moments = new Set(series?.flatMap(({ values = [] }) => values.map(([at]) => at)));
  if (series === undefined || moments.size < 2) {
    const why = text.includes("\n{")
      ? "it has a JSON object in each line, but no times"
      : "this JSON has no values over time";
    return tableError(file, 1, {
      why: series === undefined ? "it looks like JSON, but is invalid" : why,
      expected: "a table, or the response of a monitoring system to a range query",
    });
  }
  if (series.length > SERIES_MAX)
    return tableError(file, 1, {
      why: `it contains over ${SERIES_MAX} series`,
      expected: "a few: one for each request type",
    });
  // Grafana exports answers of Prometheus in this form.
  const isOfPrometheus = /"resultType":\s*"matrix"/.test(text);
  return { ...seriesTable(series, file), from: isOfPrometheus ? "Prometheus" : "table" };
}

/** Whether a cell is a word, or a path or an address that begins with it. */
function isCalled(cell: string, word: string): boolean {
  if (cell === word) return true;
  if (!word.startsWith("/")) return false;
  const path = pathIn(cell);
  // "/" alone is the home page, not the whole site.
  if (!word.includes("*")) return path === word || path.startsWith(/.\/$/.test(word) ? word : `${word}/`);
  const parts = path.split("/");
  const wanted = word.split("/");
  return parts.length === wanted.length && wanted.every((part, i) => part === "*" || part === parts[i]);
}
