import { quoted } from "../text/located.ts";
import type { TableColumn } from "./column.ts";
import { isRunningTotal } from "./counter.ts";
import { isLocustTotal } from "./locust.ts";
import { readQuantities } from "./quantities.ts";
import { type Period, type PeriodValue, rowPeriods } from "./spans.ts";
import { type DataTable, type TableError, type TableRow, wrongCell } from "./table.ts";
import { unitMeasure } from "./unit-word.ts";
import { spreadReports } from "./worker-reports.ts";

/** A column over time. */
export interface ColumnValues {
  /** Measure of the values: "ms", "1/s", "0..1", "each" for counts, or a unit as written; undefined if unknown. */
  readonly measure: string | undefined;
  /** The value of each row; undefined if the row has none. */
  readonly values: readonly (number | undefined)[];
  /** Whether the column was a running total. Then the values are its increases. */
  readonly isOfTotal?: boolean;
}

/** A column with the period that each value covers. */
export interface SeriesOver extends ColumnValues {
  /** The rows that have a value. */
  readonly rows: readonly TableRow[];
  readonly over: readonly PeriodValue[];
  /** Whether the increases were reports of Locust's workers, which are spread over the time before. */
  readonly isOfWorkers?: boolean;
}

/**
 * The values of a column, each over its period: until the next value of the same column, as other columns may have rows in between.
 *
 * @param isSparse whether a missing value means 0, so that a value lasts as long as a row of the table
 */
export function seriesOver(
  table: TimedRows,
  column: TableColumn,
  isSparse: (series: ColumnValues) => boolean = () => false,
): SeriesOver | TableError {
  const hasValue = table.rows.map(({ cells }) => !isMissing(cells[column.index] ?? ""));
  const rows = table.rows.filter((_, i) => hasValue[i]);
  const filled = { ...table, rows, atMs: table.atMs.filter((_, i) => hasValue[i]) };
  const read = valuesIn(filled, column);
  if ("problems" in read) return read;
  if (read.isOfTotal) {
    const increases = increasesOver(filled, read.values);
    if (!isLocustTotal(table, column)) return { ...read, rows, over: increases };
    const first = firstIncrease(filled, column, increases);
    const spread = spreadReports(first, increases);
    return { ...read, rows, over: spread ?? [...first, ...increases], isOfWorkers: spread !== undefined };
  }
  const lastsOneRow = filled.atMs.length < 2 || isSparse(read);
  // A row without any number is a gap in this series, so it also ends the period of the value before it.
  const boundsMs = lastsOneRow
    ? (table.allAtMs ?? table.atMs)
    : table.atMs.filter((_, i) => hasValue[i] || isGap(table.rows[i], table.timeColumn.index));
  return { ...read, rows, over: withPeriods(read, filled, withoutRepeated(boundsMs)) };
}

/** Gives each value the period between its time and the neighbouring one in `boundsMs`. */
function withPeriods(
  { values, measure }: ColumnValues,
  { atMs, isBefore }: TimedRows,
  boundsMs: readonly number[],
): PeriodValue[] {
  if (boundsMs.length < 2) return [];
  let periods: readonly (Period | undefined)[] = rowPeriods(boundsMs, isBefore, measure === "each");
  if (boundsMs.length !== atMs.length) {
    const byTime = new Map(periods.map((period, i) => [boundsMs[i], period]));
    periods = atMs.map((at) => byTime.get(at));
  }
  const over: PeriodValue[] = [];
  for (const [i, value] of values.entries()) {
    const period = periods[i];
    if (value !== undefined && period !== undefined) over.push({ ...period, value });
  }
  return over;
}

interface TimedRows extends DataTable {
  readonly atMs: readonly number[];
  readonly allAtMs?: readonly number[] | undefined;
  readonly timeColumn: Pick<TableColumn, "index">;
  readonly isBefore: boolean;
  readonly firstRow?: TableRow | undefined;
}

const withoutRepeated = (sorted: readonly number[]) => sorted.filter((at, i) => at !== sorted[i - 1]);

function isGap(row: TableRow | undefined, timeIndex: number): boolean {
  return (
    row?.cells.every((cell, i) => i === timeIndex || isMissing(cell) || !/^[-+.,\d]/.test(cell)) === true
  );
}

/** Increases of a running total. Each covers the time between two readings, even if some are missing in between. */
function increasesOver({ atMs, isBefore }: TimedRows, values: ColumnValues["values"]): PeriodValue[] {
  return values.flatMap((value, i): PeriodValue[] => {
    const [from, to] = isBefore ? [atMs[i - 1], atMs[i]] : [atMs[i], atMs[i + 1]];
    return value === undefined || from === undefined || to === undefined ? [] : [{ from, to, value }];
  });
}

/**
 * The first reading of one of Locust's totals, over the interval before it; none if it is 0. A reading at the first time of the file that
 * exceeds every later increase does not count either, because earlier rows were cut off.
 */
function firstIncrease(table: TimedRows, column: TableColumn, later: readonly PeriodValue[]): PeriodValue[] {
  const { rows, atMs, firstRow, timeColumn } = table;
  const [row] = rows;
  const read = numbersIn(table, column);
  if (row === undefined || "problems" in read) return [];
  const value = read.numbers.get(row) ?? 0;
  const isAtStart = row.cells[timeColumn.index] === firstRow?.cells[timeColumn.index];
  if (value === 0 || (isAtStart && later.every((increase) => increase.value < value))) return [];
  const [to = 0, next = to + 1000] = atMs;
  return [{ from: to - (next - to), to, value }];
}

/** Whether a cell says that there is no value, as programs write it. */
export function isMissing(cell: string): boolean {
  return /^(?:|-|nan|null|none|undefined|#?n\/?a)$/i.test(cell);
}

/** The values of a column that has a value in each row. A running total becomes its increases. */
function valuesIn(table: TimedRows, column: TableColumn): ColumnValues | TableError {
  const read = numbersIn(table, column);
  if ("problems" in read) return read;
  const { measure, numbers, textWithUnit } = read;
  const values = table.rows.map((row) => numbers.get(row));
  const isRate = measure === "1/s";
  // Cells such as "12/s" are rates, even if they never fall.
  const hasRateInCells = isRate && /\D$/.test(textWithUnit);
  const isTotal = isLocustTotal(table, column) || isRunningTotal(column, [...numbers.values()], isRate);
  if (hasRateInCells || !isTotal) return { measure, values };
  return { measure: "each", values: increasesOf(table, values), isOfTotal: true };
}

/** The number in each row, converted from its unit. All cells must measure the same as the first that has a unit. */
export function numbersIn(
  table: DataTable,
  column: TableColumn,
): { measure: string | undefined; numbers: Map<TableRow, number>; textWithUnit: string } | TableError {
  const read = readQuantities(table, column);
  if ("problems" in read) return read;
  const { unit: firstUnit, text: textWithUnit = "" } =
    read.quantities.find(({ unit }) => unit !== undefined) ?? {};
  const measure = firstUnit === undefined ? undefined : unitMeasure(firstUnit).measure;
  const refuse = (row: TableRow, text: string, expected: string): TableError =>
    wrongCell(table, row, column.index, { found: quoted(text), expected });
  const numbers = new Map<TableRow, number>();
  for (const { row, text, number, unit } of read.quantities) {
    if (number === undefined) return refuse(row, text, "a number");
    const value = Number(number);
    const lacksUnit = firstUnit !== undefined && unit === undefined && value !== 0;
    if (lacksUnit) return refuse(row, text, `a unit after the number, as in ${quoted(textWithUnit)}`);
    const cellUnit = unitMeasure(unit ?? firstUnit ?? "");
    if (measure !== undefined && cellUnit.measure !== measure)
      return refuse(row, text, `a value that measures the same as ${quoted(textWithUnit)}`);
    numbers.set(row, (value * cellUnit.times) / cellUnit.per);
  }
  return { measure, numbers, textWithUnit };
}

/** Increases of a running total over the period of each row. After a restart it counts from 0. */
function increasesOf({ isBefore }: TimedRows, totals: ColumnValues["values"]): ColumnValues["values"] {
  const increases: (number | undefined)[] = [];
  let previous: number | undefined;
  for (const total of totals) {
    if (total === undefined || previous === undefined) increases.push(undefined);
    else increases.push(total < previous ? total : total - previous);
    previous = total ?? previous;
  }
  return isBefore ? increases : [...increases.slice(1), undefined];
}
