import { group, max, mean, median, min, range, sum } from "d3-array";
import type { TableColumn } from "./column.ts";
import { tableColumns } from "./column.ts";
import { mayNameTotal, ROWS_MIN } from "./counter.ts";
import { withoutReplica } from "./figure.ts";
import { isValue } from "./header.ts";
import { plainWord } from "./request-names.ts";
import { seriesOver } from "./series.ts";
import { combineSeries, type PeriodValue } from "./spans.ts";
import { isSummaryLabel } from "./summary-labels.ts";
import type { TimedTable } from "./timed-table.ts";

/** Labels whose numbers name a series. */
const NUMBERED_LABELS =
  /^(?:(?:http[._-]?)?(?:status|code)(?:[._-]?code)?|cpu|shard|instance|host|pod|partition|id)$/i;
/** Labels that name a figure. Its values are not parts of a sum. */
export const FIGURES = /^(?:metric|figure|quantile|stat(?:istic)?|le)$/i;

/**
 * Splits a table with several rows for each time into its series, by the words beside the values: each server may have a row of its own.
 *
 * @returns the whole table if its rows have different figures, such as a mean and a maximum
 */
export function seriesInRows(table: TimedTable, values: readonly TableColumn[]): readonly TimedTable[] {
  const { atMs, rows } = table;
  if (atMs.every((at, i) => at !== atMs[i - 1])) return [table];
  const labels = tableColumns(table).filter(
    ({ index, name }) =>
      index !== table.timeColumn.index &&
      !values.some((column) => column.index === index) &&
      (NUMBERED_LABELS.test(name) || rows.every(({ cells }) => !isValue(cells[index] ?? ""))),
  );
  const [first] = rows;
  const isMixed = labels.some(
    ({ name, index }) => FIGURES.test(name) && rows.some(({ cells }) => cells[index] !== first?.cells[index]),
  );
  if (isMixed) return [table];
  const bySeries = group(range(rows.length), (row) =>
    labels.map(({ index }) => plainWord(rows[row]?.cells[index] ?? "")).join("\n"),
  );
  return [...bySeries.values()].map((own) => ({
    ...table,
    rows: own.flatMap((row) => rows[row] ?? []),
    atMs: own.flatMap((row) => atMs[row] ?? []),
    allAtMs: table.allAtMs ?? atMs,
  }));
}

/**
 * Whether a column holds running totals, as most of its series show; undefined if they do not. A series alone may be too short, never
 * change, or rise by chance.
 */
export function holdsTotals(table: TimedTable, column: TableColumn): boolean | undefined {
  const all = mayNameTotal(column.name) ? seriesInRows(table, [column]) : [];
  if (all.length < 2) return undefined;
  const votes = sum(all, (rows) => {
    const read = seriesOver(rows, column);
    if ("problems" in read) return 0;
    if (read.isOfTotal) return 1;
    return read.values.length >= ROWS_MIN && new Set(read.values).size > 1 ? -1 : 0;
  });
  return votes === 0 ? undefined : votes > 0;
}

/** A series with the name of its column. */
interface NamedSeries {
  readonly name: string;
  readonly over: readonly PeriodValue[];
}

/** Merges series that several Prometheus servers saved of the same requests. Where one has a gap, another may have a value. */
export function withoutReplicas(all: readonly NamedSeries[]): (readonly PeriodValue[])[] {
  // Rows of several servers have the same column. Only labels tell replicas.
  const bySeries = group(all, ({ name }, i) => (withoutReplica(name) === name ? i : withoutReplica(name)));
  return [...bySeries.values()].map((same) =>
    combineSeries(
      same.map(({ over }) => over),
      ([first = 0]) => first,
    ),
  );
}

/** Largest difference between a row and the statistic that it shows, as a share of the sum of all parts. Spreadsheets round. */
const ROUNDING = 0.02;

/** Whether the rows of a series have a label such as "Average" or "Sum of all pages". */
export const hasSummaryLabel = ({ rows }: TimedTable): boolean =>
  rows[0]?.cells.some(isSummaryLabel) === true;

/** Removes each series whose label suggests that it is computed from the other series of its column, if its values confirm that. */
export function withoutSummaries<Series extends NamedSeries & { readonly maySummarise: boolean }>(
  all: readonly Series[],
): Series[] {
  const area = (over: readonly PeriodValue[]) => sum(over, ({ from, to, value }) => value * (to - from));
  return all.filter(({ name, over, maySummarise }) => {
    if (!maySummarise) return true;
    const parts = all.filter((other) => other.name === name && !other.maySummarise).map((part) => part.over);
    const matches = (statistic: (values: readonly number[]) => number | undefined) => {
      const computed = combineSeries(parts, (values) => statistic(values) ?? 0);
      const differences = combineSeries([over, computed], ([a = 0, b = 0]) => Math.abs(a - b));
      return area(differences) <= ROUNDING * sum(parts, area);
    };
    return parts.length === 0 || ![sum, mean, median, min, max].some(matches);
  });
}
