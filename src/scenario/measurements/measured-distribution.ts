import { listedNames } from "../finding.ts";
import { type LocatedMember, type LocatedScalar, quoted, type SourceNode } from "../text/located.ts";
import { shiftDecimal } from "../units/decimal.ts";
import { isQuantity, type Unit } from "../units/unit.ts";
import { columnsNamed, findColumn, type TableColumn, tableColumns } from "./column.ts";
import { hdrHistogram } from "./hdr-histogram.ts";
import { isValue } from "./header.ts";
import { loadTest } from "./load-test.ts";
import { readQuantities } from "./quantities.ts";
import { type ExportedTable, readExport } from "./read-export.ts";
import { type DataText, namedParts, shiftLines } from "./read-requests.ts";
import { failureReader } from "./request-fields.ts";
import { isMissing } from "./series.ts";
import {
  cellPlace,
  type DataTable,
  type TableError,
  type TableRow,
  type WrongMember,
  wrongCell,
} from "./table.ts";
import { isTime } from "./times.ts";
import { hidesName, undecodedCell } from "./undecoded.ts";
import { unitWord } from "./unit-word.ts";

/** A measured distribution as a scenario file would have it, each value with its line in the table. */
interface MeasuredDistribution {
  readonly name: "empirical" | "histogram";
  readonly items: readonly SourceNode[];
}

/** A measured distribution with notes on its file, or the problem with the file. */
export type ReadDistribution =
  | (MeasuredDistribution & { readonly notes: readonly string[]; readonly doubts?: readonly string[] })
  | TableError
  | WrongMember;

interface Selection {
  readonly column: string | undefined;
  /** Text that selects rows. */
  readonly rows: string | undefined;
}

/** Removes rows from a table, or from each part of a long file. */
type RowFilter = (table: ExportedTable) => ExportedTable;

/** Reads the measured distribution in a file. Failed requests are left out, because a refusal or a timeout does not show the work. */
export function readDistribution(
  source: DataText,
  unit: Unit<number>,
  selection: Selection,
): ReadDistribution {
  let failed = 0;
  let served = 0;
  const read = readValues(source, unit, selection, (table) => {
    if (table.from !== "log" && table.from !== "load test") return table;
    const hasFailed = failureReader(table);
    const rows = table.rows.filter(({ cells }) => !hasFailed(cells));
    served += rows.length;
    failed += table.rows.length - rows.length;
    return { ...table, rows };
  });
  if (failed === 0 || !("items" in read)) return read;
  const note = `${source.file}: left out the values of failed requests, ${failed} of ${failed + served}`;
  if (read.items.length > 0) return { ...read, notes: [...read.notes, note] };
  const all = readValues(source, unit, selection, (table) => table);
  const isStatusChosen = /^(?:-?\d+|false)$/i.test(selection.rows ?? "");
  const doubt = 'all its measured requests failed: measure again, or set "rows" to their status to use them';
  return "items" in all && !isStatusChosen ? { ...all, doubts: [...(all.doubts ?? []), doubt] } : all;
}

function readValues(
  source: DataText,
  unit: Unit<number>,
  selection: Selection,
  filter: RowFilter,
): ReadDistribution {
  const { column, rows } = selection;
  const buckets = source.isWhole ? hdrHistogram(source.first, column) : undefined;
  if (buckets !== undefined) {
    const histogram = readDistribution({ ...source, first: buckets }, unit, { column: undefined, rows });
    const note = `${source.file}: its values are read in ms, as wrk2 prints them. For another unit, set "column" to "Value [us]"`;
    return "items" in histogram && column === undefined
      ? { ...histogram, notes: [...histogram.notes, note] }
      : histogram;
  }
  const first = source.isWhole
    ? undefined
    : readExport(source.first, source.file, { word: rows, isPart: true });
  if (first !== undefined && "from" in first && first.from !== "table" && first.from !== "Prometheus")
    return valuesByParts(source, first, unit, selection, filter);
  const text = source.isWhole ? source.first : source.whole();
  if (typeof text !== "string") return text;
  if (
    first !== undefined &&
    "from" in first &&
    first.text !== undefined &&
    !tableColumns(first).some(isUpperEnd)
  ) {
    const values = valuesByParts(source, first, unit, selection, filter);
    // Otherwise the whole table may explain what a part cannot, such as its decimal mark.
    if ("items" in values && values.items.length > 0) return values;
  }
  const table = readExport(text, source.file, { word: rows });
  if (!("from" in table)) return table;
  const distribution = distributionIn(filter(table), unit, column);
  const doubts = table.incomplete === undefined ? [] : [table.incomplete];
  return "items" in distribution ? { ...distribution, notes: table.notes ?? [], doubts } : distribution;
}

/** Maximum number of measured values in a distribution. They are part of the scenario, and of each result. */
export const VALUES_MAX = 10_000;

/** At most `VALUES_MAX` values of a sorted list, at even ranks. */
export function sampleEvenly<T>(sorted: ArrayLike<T>): T[] {
  const length = Math.min(sorted.length, VALUES_MAX);
  return Array.from({ length }, (_, i) => sorted[Math.floor(((i + 0.5) * sorted.length) / length)] as T);
}

/** The single values of a long file. It is read in parts, of which only the numbers are kept. */
function valuesByParts(
  source: DataText,
  first: ExportedTable,
  unit: Unit<number>,
  { column, rows }: Selection,
  filter: RowFilter,
): ReadDistribution {
  const { file } = source;
  const values: number[] = [];
  for (const part of namedParts(source, first)) {
    if ("problems" in part) return part;
    const table = readExport(part.text, file, { word: rows, isPart: true, metric: first.metric });
    const distribution = "from" in table ? distributionIn(filter(table), unit, column) : table;
    if (!("items" in distribution)) return shiftLines(distribution, part.linesBefore);
    for (const item of distribution.items) {
      const value = item.kind === "scalar" ? unit.parse(String(item.value)) : { why: "" };
      // The schema reports what is wrong with it.
      if (!isQuantity(value)) {
        const at = { ...item.at, line: (item.at.line ?? 1) + part.linesBefore };
        return { name: "empirical", items: [{ ...item, at }], notes: [] };
      }
      values.push(value);
    }
  }
  const items = sampleEvenly(Float64Array.from(values).sort()).map((value): SourceNode => {
    const text = unit.print(value);
    return { kind: "scalar", value: text, text, at: { file, line: 1, column: 1 } };
  });
  return { name: "empirical", items, notes: first.notes ?? [] };
}

/**
 * The values of a column, or a histogram if a column is called `le`, as monitoring calls the upper ends of buckets.
 *
 * @param columnName name of the column, or of the column with a histogram's counts; undefined to choose it by the table
 */
function distributionIn(
  table: ExportedTable,
  unit: Unit<number>,
  columnName: string | undefined,
): MeasuredDistribution | TableError | WrongMember {
  if (table.isMoment === false)
    return refused(
      table,
      "values over time",
      "the response to an instant query (/api/v1/query), such as sum by (le) (increase(http_request_duration_seconds_bucket[1h]))",
    );
  const columns = tableColumns(table);
  // Without `column`, the unit in each name decides which column of numbers is read.
  const undecoded = undecodedCell(table, [table.header], (name, i) => {
    if (columnName !== undefined) return hidesName(name, columnName);
    const cell = table.rows[0]?.cells[i] ?? "";
    return (
      table.from === "table" &&
      isValue(cell) &&
      !isTime(cell) &&
      !holds(table, unit, columns[i] as TableColumn)
    );
  });
  if (undecoded !== undefined) return undecoded;
  const ends = columns.find(isUpperEnd);
  if (ends !== undefined) return histogram(table, unit, columns, ends, columnName);
  const chosen = columnName === undefined ? columnOf(table, unit, columns) : findColumn(columnName, columns);
  if (!("index" in chosen)) return chosen;
  const counts = columns.find((column) => column !== chosen && isCount(column));
  if (columnName === undefined && counts !== undefined) {
    const { name } = chosen;
    const expected = `"le" instead of ${quoted(name)} as the name of the buckets' upper ends, or "column" next to "file" to read single values`;
    return refused(table, quoted(counts.name), expected, counts.index);
  }
  const rows = table.rows.filter(({ cells }) => !isMissing(cells[chosen.index] ?? ""));
  const read = withoutUnit(table, unit, chosen) ?? quantitiesIn({ ...table, rows }, chosen);
  return "problems" in read ? read : { name: "empirical", items: [...read.byRow.values()] };
}

/**
 * The column of durations in a log or load test; else the first column if its values have the right unit, or the only column whose values
 * do.
 */
function columnOf(
  table: ExportedTable,
  unit: Unit<number>,
  columns: readonly TableColumn[],
): TableColumn | TableError {
  const main = table.from === "log" ? "took" : loadTest(columns.map(({ name }) => name))?.took;
  const took = columns.find(({ name, plainName }) =>
    [name, plainName].some((text) => text.toLowerCase() === main),
  );
  if (took !== undefined) return took;
  const [first] = columns;
  if (first === undefined) return { problems: [] };
  const fitting = columns.filter((column) => holds(table, unit, column));
  const [fit, another] = fitting;
  if (another !== undefined && table.header === undefined)
    return refused(
      table,
      "several values in a row",
      "one value in each row, or a header line with column names",
    );
  const isOnly = columns.length === 1 || (fit === undefined && table.header === undefined);
  if (fit === first || isOnly) return first;
  if (fit === undefined) return refused(table, namesOf(columns), namedWithUnit(unit));
  if (another === undefined) return fit;
  return refused(table, namesOf(fitting), '"column" next to "file" to choose one');
}

/** Whether the unit in a column's name fits, or its first value can be read as it stands. */
function holds(table: DataTable, unit: Unit<number>, column: TableColumn): boolean {
  const named = column.unit === "ns" ? "us" : column.unit;
  if (named !== undefined && isQuantity(unit.parse(`1${named}`))) return true;
  const row = table.rows.find(({ cells }) => !isMissing(cells[column.index] ?? ""));
  const read = quantitiesIn({ ...table, rows: row === undefined ? [] : [row] }, column);
  // A number that can be read in two ways is still a number.
  return (
    "problems" in read || [...read.byRow.values()].some(({ value }) => isQuantity(unit.parse(String(value))))
  );
}

/** Reports bare numbers below a name without a unit once, not in each row. */
function withoutUnit(table: DataTable, unit: Unit<number>, column: TableColumn): TableError | undefined {
  const { header } = table;
  const [cell = ""] = table.rows
    .map(({ cells }) => cells[column.index])
    .filter((text = "") => !isMissing(text));
  if (header === undefined || !/^[\d.,]+$/.test(cell) || holds(table, unit, column)) return undefined;
  return refused(table, quoted(column.name), namedWithUnit(unit), column.index);
}

function namedWithUnit(unit: Unit<number>): string {
  const word = unit.name === "duration" ? "ms" : String(unit.example).replace(/^[\d.\s]+/, "");
  return `a unit such as [${word}] in the column's name, here or in "column" next to "file"`;
}

/** @param index that of the column to report */
function refused(table: DataTable, found: string, expected: string, index = 0): TableError {
  return wrongCell(table, table.header ?? table.rows[0] ?? { line: 1 }, index, { found, expected });
}

function namesOf(columns: readonly TableColumn[]): string {
  return listedNames(columns.map(({ name }) => quoted(name)));
}

const isUpperEnd = ({ plainName }: TableColumn): boolean => plainName.toLowerCase() === "le";

function isCount({ name }: TableColumn): boolean {
  return /^(?:cumulative[ _]?)?(?:counts?|frequency)$/i.test(name);
}

/** A histogram: upper ends and counts of buckets, each with its line. */
function histogram(
  table: ExportedTable,
  unit: Unit<number>,
  columns: readonly TableColumn[],
  ends: TableColumn,
  columnName: string | undefined,
): MeasuredDistribution | TableError | WrongMember {
  const others = columns.filter((column) => column !== ends);
  if (others.length === 0)
    return refused(table, quoted(ends.name), "another column, with counts", ends.index);
  // "le [s]" names no column of counts, but the unit of the ends.
  const [askedEnds] = columnName === undefined ? [] : columnsNamed(columnName, [ends]);
  const counts =
    columnName === undefined || askedEnds !== undefined
      ? countsOf(table, others)
      : findColumn(columnName, others);
  if (!("index" in counts)) return counts;
  const base = table.from === "Prometheus" ? BASE_UNITS[unit.name] : undefined;
  const bounds = { ...ends, unit: (askedEnds ?? ends).unit ?? unitOfMetric(counts.name) ?? base };
  const upperEnds = withoutUnit(table, unit, bounds) ?? quantitiesIn(table, bounds);
  const bucketCounts = quantitiesIn(table, { ...counts, unit: undefined });
  if ("problems" in upperEnds) return upperEnds;
  if ("problems" in bucketCounts) return bucketCounts;
  const items = table.rows.flatMap((row): SourceNode[] => {
    const at = { file: table.file, line: row.line, column: 1 };
    const members = Object.entries({
      le: upperEnds.byRow.get(row),
      count: bucketCounts.byRow.get(row),
    }).flatMap(([key, value]): [string, LocatedMember][] =>
      value === undefined ? [] : [[key, { keyAt: at, value }]],
    );
    return members.length === 0 ? [] : [{ kind: "map", members: new Map(members), at }];
  });
  return { name: "histogram", items };
}

/** Base units of Prometheus, by the kind of quantity. */
const BASE_UNITS: Readonly<Record<string, string>> = { duration: "s", size: "B" };

function countsOf(table: DataTable, columns: readonly TableColumn[]): TableColumn | TableError {
  // Monitoring gives these names to the counts of buckets.
  const isOfValues = ({ name }: TableColumn) => /^value$|_bucket$/i.test(name);
  const counting = columns.filter((column) => isCount(column) || isOfValues(column));
  const [count, another] = columns.length === 1 ? columns : counting;
  if (count !== undefined && another === undefined) return count;
  return refused(table, namesOf(columns), '"column" next to "file" to choose the column with counts');
}

/** Prometheus ends the name of a metric with its unit: http_request_duration_seconds_bucket. */
function unitOfMetric(name: string): string | undefined {
  const [, word] = /_(seconds|milliseconds|bytes)_bucket$/.exec(name) ?? [];
  return word === undefined ? undefined : unitWord(word)?.unit;
}

/** The quantities in a column as a scenario file would have them, each at the place of its cell. Other texts stay as written. */
export function quantitiesIn(
  table: DataTable,
  column: TableColumn,
): { readonly byRow: ReadonlyMap<TableRow, LocatedScalar> } | TableError {
  const read = readQuantities(table, column);
  if ("problems" in read) return read;
  const items = read.quantities.map(({ row, text, number, unit = "" }): [TableRow, LocatedScalar] => {
    const value = number === undefined ? text : quantityText(number, unit);
    return [row, { kind: "scalar", value, text, at: cellPlace(table, row, column.index) }];
  });
  return { byRow: new Map(items) };
}

function quantityText(number: string, unit: string): string {
  if (unit === "each") return number;
  return unit === "ns" ? `${shiftDecimal(Number(number), -3)}us` : `${number}${unit}`;
}
