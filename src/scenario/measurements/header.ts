import { quoted } from "../text/located.ts";
import { splitUnit } from "./column.ts";
import { missingNames } from "./load-test.ts";
import { isSummaryLabel } from "./summary-labels.ts";
import { type DataTable, type TableError, type TableRow, tableError } from "./table.ts";
import { isTime, PLAIN_NUMBER } from "./times.ts";
import { unitWord } from "./unit-word.ts";

/** Whether a cell is a value, which no column is called: "12.5", "-3ms", "2026-09-12". */
export function isValue(cell: string): boolean {
  return /^[-+\u2212]?[.,]?\d/.test(cell) && !/[[(]/.test(cell);
}

/** "12,5" or "12,5 ms": a number with a decimal comma, or two columns. */
const DECIMAL_COMMA = /^\d+,\d+[^\d,]*$/;

/**
 * Separates the column names from the values. Names may take two rows: the second may hold units, or the first may group several columns.
 */
export function tableFromRows(
  all: readonly TableRow[],
  source: Pick<DataTable, "file" | "separator" | "text">,
  remark: string | undefined,
): DataTable | TableError {
  const { file, separator } = source;
  const [first, ...rest] = all;
  if (first === undefined) return { ...source, header: undefined, rows: [] };
  const { line } = first;
  const nameless = withoutNames(all, file);
  if (nameless !== undefined) return { ...source, ...nameless };
  const names = remark?.split(separator ?? "\t").map((cell) => cell.trim());
  const remarkHeader = names?.length === first.cells.length ? { line: line - 1, cells: names } : undefined;
  // sadf writes the names behind a #, above rows that begin with a word.
  if (remarkHeader !== undefined && names !== undefined && names.length > 1 && first.cells.some(isTime))
    return { ...source, header: remarkHeader, rows: all };
  const [name = "", ...others] = first.cells;
  const isRowOfValues = rest.length === 0 && others.length > 0 && others.every(isValue);
  if (!isValue(first.cells.find((cell) => cell !== "") ?? "")) {
    if (!isRowOfValues) {
      const { descriptions, ...named } = namesOf(first, withoutRepeated(first, rest));
      return withoutTotals({ ...source, ...named }, descriptions);
    }
    const rows = others.map((cell, i) => ({ line, cells: [cell], before: i + 1 }));
    return { ...source, header: { line, cells: [name] }, rows };
  }
  if (separator === "," && DECIMAL_COMMA.test(first.cells.join())) {
    return tableError(file, line, {
      why: `${quoted(first.cells.join())} may be one number or two columns`,
      expected: "a header line with column names",
    });
  }
  if (isRowOfValues)
    return {
      ...source,
      header: undefined,
      rows: first.cells.map((cell, before) => ({ line, cells: [cell], before })),
    };
  return { ...source, header: remarkHeader, rows: all };
}

/** The rows without further lines of column names, which files have that were joined: `cat a.jtl b.jtl`. */
function withoutRepeated({ cells: names }: TableRow, rows: readonly TableRow[]): readonly TableRow[] {
  const small = names.map((name) => name.toLowerCase());
  const isNames = ({ cells }: TableRow) =>
    cells[0]?.toLowerCase() === small[0] && cells.every((cell, i) => cell.toLowerCase() === small[i]);
  return rows.some(isNames) ? rows.filter((row) => !isNames(row)) : rows;
}

/** Adds the column names that load generators and Graphite leave out. */
function withoutNames(
  rows: readonly TableRow[],
  file: string,
): Pick<DataTable, "header" | "rows" | "notes"> | undefined {
  const [{ line, cells } = { line: 0, cells: [] }] = rows;
  const [first = "", second = "", third = ""] = cells;
  const isOfGraphite =
    cells.length === 3 &&
    !isValue(first) &&
    isTime(second) &&
    !PLAIN_NUMBER.test(second) &&
    /^[-\d.]*$/.test(third);
  const format = isOfGraphite ? { tool: "Graphite", names: ["name", "time", "value"] } : missingNames(cells);
  if (format === undefined) return undefined;
  const names = cells.map((_, i) => format.names[i] ?? "");
  const notes = [
    `${file}: it has no column names, and is read as a file of ${format.tool}: ${format.names.join(", ")}`,
  ];
  return { header: { line: line - 1, cells: names }, rows, notes };
}

/** The column names, from one row or two; the rows below them; and rows in between that describe the columns. */
function namesOf(
  first: TableRow,
  rest: readonly TableRow[],
): { header: TableRow; rows: readonly TableRow[]; descriptions: TableRow[] } {
  const below = rest.slice(0, Math.max(1, rowsAbout(rest)));
  const namesByRow = below.map((row) => withUnits(first, row) ?? withGroups(first, row));
  const names =
    namesByRow.find((cells) => cells !== undefined) ?? withLabels(first, below.slice(0, rowsAbout(rest)));
  const header = names === undefined ? first : { ...first, cells: names };
  const descriptions = below.filter((_, i) => namesByRow[i] === undefined);
  return rowsAbout(rest) === 0 && names === undefined
    ? { header, rows: rest, descriptions: [] }
    : { header, rows: rest.slice(below.length), descriptions };
}

/** Maximum number of rows that describe the columns. */
const ABOUT_MAX = 10;

/**
 * Number of rows below the names that describe the columns, as monitoring saves them: "Period,60,60". In these rows, the column of times
 * holds a word.
 */
function rowsAbout(rows: readonly TableRow[]): number {
  const top = rows.slice(0, ABOUT_MAX + 2).map(({ cells }) => cells);
  const counts = (top[0] ?? []).map((_, column) => {
    const first = top.findIndex((cells) => isTime(cells[column] ?? ""));
    const words = top.slice(0, Math.max(0, first)).map((cells) => cells[column] ?? "");
    const areTimes = top.slice(first).every((cells) => cells[column] === "" || isTime(cells[column] ?? ""));
    return areTimes && top.length - first > 1 && words.every((word) => /\p{L}/u.test(word))
      ? words.length
      : 0;
  });
  return Math.max(0, ...counts);
}

/** Label of a row of units. */
const UNITS = /^(?:units?|einheit(?:en)?|unités?|unidad(?:es)?|unità|单位|単位)$/i;

/** Adds the labels in the rows below the names, if they differ from column to column. */
function withLabels({ cells }: TableRow, descriptions: readonly TableRow[]): string[] | undefined {
  const distinct = descriptions.filter(({ cells: [, ...labels] }) => {
    const words = labels.filter((label) => label !== "" && !isValue(label));
    return words.length > 1 && new Set(words).size === words.length;
  });
  if (distinct.length === 0) return undefined;
  return cells.map((name, i) => {
    const labels = distinct.map((row) => row.cells[i] ?? "").filter((label) => label !== name);
    return [name, ...(i === 0 ? [] : labels)].join(" ").trim();
  });
}

/** Adds units to the names, if the row below holds nothing but units. */
function withUnits({ cells }: TableRow, second: TableRow): string[] | undefined {
  const units = second.cells.map((cell) => /^[[(]?(.*?)[\])]?$/.exec(cell)?.[1]?.replace(/^-$/, "") ?? "");
  const isUnit = (unit: string) => unit !== "" && unitWord(unit) !== undefined;
  // The cell below the name of the times may hold anything, such as a zone.
  const unitCells = units.some(isUnit) && !isValue(units[0] ?? "") ? units.slice(1) : ["none"];
  const hasUnitLabel = units.some((unit) => UNITS.test(unit));
  if (!hasUnitLabel && !unitCells.every((unit) => unit === "" || isUnit(unit))) return undefined;
  return cells.map((name, i) => {
    const unit = units[i] ?? "";
    return isUnit(unit) && splitUnit(name).unit === undefined ? `${name} [${unit}]` : name;
  });
}

/** Adds the groups in the row above to the names: "browse rate" for rate below browse. */
function withGroups(first: TableRow, { cells }: TableRow): string[] | undefined {
  const filled = (row: readonly string[]) => row.filter((cell) => cell !== "").length;
  if (!isGroups(first.cells) || filled(cells) <= filled(first.cells) || cells.some(isValue)) return undefined;
  let group = "";
  return cells.map((name, i) => {
    const groupCell = first.cells[i] ?? "";
    if (i > 0) group = groupCell || group;
    return `${i === 0 ? groupCell : group} ${name}`.trim();
  });
}

/** Whether a row groups several columns: ",browse,,order,". */
export function isGroups([, ...others]: readonly string[]): boolean {
  return others.some((cell) => cell !== "") && !others.some(isValue);
}

/**
 * Removes the rows at the end that hold totals or remarks, with a note on each.
 *
 * @param above rows between the names and the values, which are removed, too
 */
function withoutTotals(table: DataTable, above: readonly TableRow[]): DataTable {
  const { rows, file } = table;
  const time = rows[0]?.cells.findIndex(isTime) ?? -1;
  const last = rows.findLastIndex(({ cells }) => {
    const [first = "", ...others] = cells.filter((cell) => cell !== "");
    const isRemark = cells.length > 1 && others.length === 0 && first === cells[0] && !isValue(first);
    if (isRemark || isSummaryLabel(cells[time] ?? "")) return false;
    // A total that several times have is a series.
    const isOfOtherTime = (row: TableRow) => row.cells.includes(first) && row.cells[time] !== cells[time];
    return !isSummaryLabel(first) || (isTime(cells[time] ?? "") && rows.some(isOfOtherTime));
  });
  const leftOut = [...above, ...(last < 0 ? [] : rows.slice(last + 1))];
  if (leftOut.length === 0) return table;
  const notes = leftOut.map(
    ({ line, cells }) =>
      `${file}:${line}: skipped ${quoted(cells.filter(Boolean).join(" "))}, which is not a row of data`,
  );
  return { ...table, rows: last < 0 ? rows : rows.slice(0, last + 1), leftOut, notes };
}
