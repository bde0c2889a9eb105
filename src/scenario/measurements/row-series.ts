import { group, range } from "d3-array";
import type { TableColumn } from "./column.ts";
import { tableColumns } from "./column.ts";
import { contradictsTotals, mayNameTotal } from "./counter.ts";
import { withoutReplica } from "./figure.ts";
import { isValue } from "./header.ts";
import { plainWord } from "./request-names.ts";
import { seriesOver } from "./series.ts";
import { combineSeries, type PeriodValue } from "./spans.ts";
import type { TimedTable } from "./timed-table.ts";

/** Labels whose numbers name a series. */
const NUMBERED_LABELS =
  /^(?:(?:http[._-]?)?(?:status|code)(?:[._-]?code)?|cpu|shard|instance|host|pod|partition|id)$/i;
/** Labels that name a figure. Its values are not parts of a sum. */
export const FIGURES = /^(?:metric|figure|quantile|stat(?:istic)?|le)$/i;

/** The columns whose cells name a series: those with words, and those with the numbers of servers or statuses. */
export function seriesLabels(table: TimedTable, values: readonly TableColumn[]): TableColumn[] {
  return tableColumns(table).filter(
    ({ index, name }) =>
      index !== table.timeColumn.index &&
      !values.some((column) => column.index === index) &&
      (NUMBERED_LABELS.test(name) || table.rows.every(({ cells }) => !isValue(cells[index] ?? ""))),
  );
}

/**
 * Splits a table with several rows for each time into its series, by the words beside the values: each server may have a row of its own.
 *
 * @returns the whole table if its rows have different figures, such as a mean and a maximum
 */
export function seriesInRows(table: TimedTable, values: readonly TableColumn[]): readonly TimedTable[] {
  const { atMs, rows } = table;
  if (atMs.every((at, i) => at !== atMs[i - 1])) return [table];
  const labels = seriesLabels(table, values);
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
 * Whether a column holds running totals, as its series show together; undefined if they do not. A series alone may be too short, never
 * change, or rise by chance. A series that falls outweighs any number that rise, because all pages rise while the load grows.
 */
export function holdsTotals(table: TimedTable, column: TableColumn): boolean | undefined {
  const all = mayNameTotal(column.name) ? seriesInRows(table, [column]) : [];
  if (all.length < 2) return undefined;
  const series = all.map((rows) => seriesOver(rows, column)).filter((read) => "over" in read);
  const others = series.filter(({ isOfTotal }) => !isOfTotal);
  if (
    others.some(({ values }) =>
      contradictsTotals(
        column.name,
        values.filter((value) => value !== undefined),
      ),
    )
  )
    return false;
  return others.length < series.length ? true : undefined;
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
