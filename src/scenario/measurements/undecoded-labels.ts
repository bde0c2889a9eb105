import { sort } from "d3-array";
import type { TableColumn } from "./column.ts";
import { plainWord } from "./request-names.ts";
import { seriesLabels } from "./row-series.ts";
import type { TableError } from "./table.ts";
import type { TimedTable } from "./timed-table.ts";
import { hidesName, isUndecoded, undecodedCell } from "./undecoded.ts";

/**
 * Refuses invalid bytes in a table with several rows for each time, if they may hide a name, or are in a label that tells series apart.
 *
 * @param names the names that the cells are compared with
 */
export function undecodedLabel(table: TimedTable, names: readonly string[]): TableError | undefined {
  const damaged = table.rows.filter(({ cells }) => cells.some(isUndecoded));
  if (damaged.length === 0) return undefined;
  const labels = seriesLabels(table, []);
  const isIntact = ({ index }: TableColumn) => !damaged.some(({ cells }) => isUndecoded(cells[index] ?? ""));
  let keys = labels;
  for (const label of sort(labels.toReversed(), isIntact)) {
    const others = keys.filter((key) => key !== label);
    if (tellRowsApart(table, others)) keys = others;
  }
  const isAmong = (columns: readonly TableColumn[], i: number) => columns.some(({ index }) => index === i);
  // A row of totals may leave these labels empty, and have its name in another column.
  const unnamed = damaged.filter(({ cells }) => keys.some(({ index }) => cells[index] === ""));
  return (
    undecodedCell(
      table,
      damaged,
      (cell, i) => isAmong(keys, i) || names.some((name) => hidesName(cell, name)),
    ) ?? undecodedCell(table, unnamed, (_, i) => isAmong(labels, i))
  );
}

function tellRowsApart({ rows, atMs }: TimedTable, labels: readonly TableColumn[]): boolean {
  const keys = rows.map(({ cells }, i) =>
    [atMs[i], ...labels.map(({ index }) => plainWord(cells[index] ?? ""))].join("\n"),
  );
  return new Set(keys).size === rows.length;
}
