import { quoted } from "../text/located.ts";
import { containsWord } from "./request-names.ts";
import { type DataTable, type TableError, type TableRow, wrongCell } from "./table.ts";

/** The decoder writes this for bytes that are not valid. `formatProblem` explains it. */
const REPLACEMENT = "\ufffd";

export const isUndecoded = (cell: string): boolean => cell.includes(REPLACEMENT);

/** Whether a name has letters that depend on the encoding. */
export const needsEncoding = (name: string): boolean => /\P{ASCII}/u.test(name);

/** Whether invalid bytes hide if a cell has a name. They may be letters of the name, or of a longer word that begins or ends with it. */
export function hidesName(cell: string, name: string): boolean {
  if (!isUndecoded(cell)) return false;
  return (
    needsEncoding(name) || containsWord(cell, name) !== containsWord(cell.replaceAll(REPLACEMENT, "é"), name)
  );
}

/**
 * Refuses the first cell of some rows that has invalid bytes; undefined if there is none.
 *
 * @param matters whether the cell is compared with a name
 */
export function undecodedCell(
  table: DataTable,
  rows: readonly (TableRow | undefined)[],
  matters: (cell: string, column: number) => boolean = () => true,
): TableError | undefined {
  for (const row of rows) {
    const index = row?.cells.findIndex((cell, column) => isUndecoded(cell) && matters(cell, column)) ?? -1;
    if (row === undefined || index < 0) continue;
    const found = quoted(row.cells[index] ?? "");
    return wrongCell(table, row, index, { found, expected: `a name without ${REPLACEMENT}` });
  }
  return undefined;
}
