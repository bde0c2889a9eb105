import { quoted } from "../read/located.ts";
import type { TableColumn } from "./column.ts";
import { isRunningTotal } from "./counter.ts";
import { readQuantities } from "./quantities.ts";
import { type PeriodValue, rowPeriods } from "./spans.ts";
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
  const isPresent = (_: unknown, i: number) => !isMissing(table.rows[i]?.cells[column.index] ?? "");
  const own = { ...table, rows: table.rows.filter(isPresent), atMs: table.atMs.filter(isPresent) };
  const read = seriesIn(own, column);
  if ("problems" in read) return read;
  const { rows } = own;
  if (read.isOfTotal) {
    const increases = increasesOver(own, read.values);
    const spread = spreadReports(column.name, increases);
    return { ...read, rows, over: spread ?? increases, isOfWorkers: spread !== undefined };
  }
  // A row without any value is a gap of this series, not a row of another one.
  const isOwn = (_: unknown, i: number) => isPresent(_, i) || isGap(table.rows[i], table.timeColumn.index);
  const isAny = own.atMs.length < 2 || isSparse(read);
  const moments = withoutRepeated(isAny ? (table.allAtMs ?? table.atMs) : table.atMs.filter(isOwn));
  const periods = moments.length < 2 ? [] : rowPeriods(moments, table.isBefore, read.measure === "each");
  const byMoment =
    moments.length === own.atMs.length
      ? undefined
      : new Map(periods.map((period, i) => [moments[i], period]));
  const over = read.values.flatMap((value, i): PeriodValue[] => {
    const period = byMoment === undefined ? periods[i] : byMoment.get(own.atMs[i]);
    return value === undefined || period === undefined ? [] : [{ ...period, value }];
  });
  return { ...read, rows, over };
}

interface TimedRows extends DataTable {
  readonly atMs: readonly number[];
  readonly allAtMs?: readonly number[] | undefined;
  readonly timeColumn: Pick<TableColumn, "index">;
  readonly isBefore: boolean;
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

/** Whether a cell says that there is no value, as programs write it. */
export function isMissing(cell: string): boolean {
  return /^(?:|-|nan|null|none|undefined|#?n\/?a)$/i.test(cell);
}

/** The numbers of a column, converted from the unit of each cell. Any other text is a problem. */
function seriesIn(table: DataTable, column: TableColumn): ColumnValues | TableError {
  const { index } = column;
  const rows = table.rows.filter(({ cells }) => !isMissing(cells[index] ?? ""));
  const read = readQuantities({ ...table, rows }, column);
  if ("problems" in read) return read;
  const refused = (row: TableRow, text: string, expected: string): TableError =>
    wrongCell(table, row, index, { found: quoted(text), expected });
  const first = read.quantities.find(({ unit }) => unit !== undefined);
  const measure = first?.unit === undefined ? undefined : unitMeasure(first.unit).measure;
  const numbers = new Map<TableRow, number>();
  for (const { row, text, number, unit } of read.quantities) {
    if (number === undefined) return refused(row, text, "a number");
    const value = Number(number);
    const cellMeasure = unitMeasure(unit ?? first?.unit ?? "");
    if (first !== undefined && unit === undefined && value !== 0)
      return refused(row, text, `a unit after the number, as in ${quoted(first.text)}`);
    if (measure !== undefined && cellMeasure.measure !== measure)
      return refused(row, text, `a value that measures the same as ${quoted(first?.text ?? "")}`);
    numbers.set(row, (value * cellMeasure.times) / cellMeasure.per);
  }
  const values = table.rows.map((row) => numbers.get(row));
  const isRate = measure === "1/s";
  const hasRateInCells = isRate && /\D$/.test(first?.text ?? "");
  return !hasRateInCells && isRunningTotal(column, [...numbers.values()], isRate)
    ? { measure: "each", values: increasesOf(table, values), isOfTotal: true }
    : { measure, values };
}

/** Increases of a running total over the period of each row. After a restart it counts from 0. */
function increasesOf(
  table: DataTable & { readonly isBefore?: boolean },
  values: ColumnValues["values"],
): ColumnValues["values"] {
  let previous: number | undefined;
  const grown = values.map((value) => {
    const increase =
      value === undefined || previous === undefined ? undefined : value - (value < previous ? 0 : previous);
    previous = value ?? previous;
    return increase;
  });
  return table.isBefore ? grown : [...grown.slice(1), undefined];
}
