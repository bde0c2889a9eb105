import { group, range } from "d3-array";
import type { TableColumn } from "./column.ts";
import { tableColumns } from "./column.ts";
import { withoutReplica } from "./figure.ts";
import { isValue } from "./header.ts";
import { plainWord } from "./request-names.ts";
import { combineSeries, type PeriodValue } from "./spans.ts";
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
