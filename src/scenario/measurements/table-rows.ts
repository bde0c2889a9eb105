import { max, min, range, sum } from "d3-array";
import { figureIn } from "./figure.ts";
import { containsWord, plainWord, WEAKEST_RANK } from "./request-names.ts";
import { type RequestTypes, rowMatcher } from "./requests.ts";
import { FIGURES, seriesLabels } from "./row-series.ts";
import { totalLevel } from "./summary-labels.ts";
import type { TableRow } from "./table.ts";
import type { TimedTable } from "./timed-table.ts";

function rowsWhere(table: TimedTable, isKept: (row: number) => boolean): TimedTable {
  const { rows, atMs } = table;
  return { ...table, rows: rows.filter((_, i) => isKept(i)), atMs: atMs.filter((_, i) => isKept(i)) };
}

/** The rows that a request type reads in a table with several rows for each time. */
interface RowsOfRequest {
  readonly table: TimedTable;
  /** Whether the rows have its name. Otherwise they are the rows that belong to no other request type. */
  readonly isNamed: boolean;
  /** Whether the table names other request types. */
  readonly hasOthers: boolean;
}

export function rowsOfRequest(table: TimedTable, word: string, types: RequestTypes): RowsOfRequest {
  const { rows, header } = table;
  const matchOf = rowMatcher(table, types);
  const matches = rows.map(({ cells }) => matchOf(cells));
  const hasOthers = matches.some(({ owners }) => owners.some((owner) => owner !== word));
  const ranks = matches.map(({ owners, rank }) => (owners.includes(word) ? rank : undefined));
  const best = min(ranks, (rank) => rank);
  if (best === undefined) {
    const isWhole = matches.every(({ isFree }) => isFree);
    const isLeft = (i: number) => matches[i]?.isFree === true && !rows[i]?.cells.some(totalLevel);
    return { table: isWhole ? table : rowsWhere(table, isLeft), isNamed: false, hasOthers };
  }
  // Beside "browse", the rows "browse p99" and "browse errors" are no further requests.
  const isOtherMetric = (cell: string, column: number) =>
    containsWord(cell, word) &&
    (FIGURES.test(header?.cells[column] ?? "") || figureIn(cell, types.words).kind !== "requests");
  const isOwn = (i: number) =>
    ranks[i] === WEAKEST_RANK && best < WEAKEST_RANK
      ? !rows[i]?.cells.some(isOtherMetric)
      : ranks[i] !== undefined;
  return { table: rowsWhere(table, isOwn), isNamed: true, hasOthers };
}

/** Keeps either the rows of totals, if the first, the last and most other times have one, or their parts. Parts without a total stay. */
export function totalsOrParts(table: TimedTable): TimedTable {
  const { rows, atMs } = table;
  const levels = rows.map(({ cells }) => sum(cells, totalLevel));
  const [lowest, highest] = [min(levels), max(levels)];
  if (lowest === highest) return table;
  const summed = new Set(range(rows.length).flatMap((i) => (levels[i] === highest ? [atMs[i]] : [])));
  const parts = rowsWhere(table, (i) => levels[i] === lowest);
  if (!summed.has(atMs[0]) || !summed.has(atMs.at(-1)) || 2 * summed.size <= new Set(atMs).size) return parts;
  const hasTotal = totalMatcher(
    table,
    rows.filter((_, i) => levels[i] === highest),
    parts.rows,
  );
  return rowsWhere(
    table,
    (i) => levels[i] === highest || (levels[i] === lowest && !hasTotal(rows[i] as TableRow)),
  );
}

/** Returns the test whether a total includes a row: "eu, Total" has only the rows of eu. A label that no part has selects no group. */
function totalMatcher(
  table: TimedTable,
  totals: readonly TableRow[],
  parts: readonly TableRow[],
): (row: TableRow) => boolean {
  const columns = seriesLabels(table, []);
  const labelsOf = ({ cells }: TableRow) => columns.map(({ index }) => plainWord(cells[index] ?? ""));
  const ofParts = parts.map(labelsOf);
  const known = columns.map((_, i) => new Set(ofParts.map((labels) => labels[i])));
  const groupOf = (row: TableRow) => labelsOf(row).map((label, i) => (known[i]?.has(label) ? label : ""));
  const groups = [...new Map(totals.map(groupOf).map((group) => [group.join("\n"), group])).values()];
  return (row) => {
    const labels = labelsOf(row);
    return groups.some((group) => group.every((label, i) => label === "" || label === labels[i]));
  };
}
