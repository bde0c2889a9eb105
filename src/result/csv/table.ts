import { stringify } from "csv-stringify/sync";

export type Cell = string | number | null;

/** One table, one file. */
export interface Table {
  /** "steps.csv" */
  file: string;
  /** Headers, the unit in brackets: "offered [requests]". */
  columns: readonly string[];
  rows: Iterable<readonly Cell[]>;
}

/** A table from its columns: each has a header and a function that returns the cell of a row. */
export function tableOf<Row>(
  file: string,
  all: readonly Row[],
  columns: Readonly<Record<string, (row: Row) => Cell>>,
): Table {
  const cells = Object.values(columns);
  return { file, columns: Object.keys(columns), rows: all.map((row) => cells.map((cell) => cell(row))) };
}

/**
 * The table as CSV (RFC 4180 quoting, "\n" ends a line). A missing figure is an empty cell. Texts that a spreadsheet
 * would run as a formula get a leading apostrophe, because names come from scenario files of unknown origin.
 */
export const csvText = (table: Table): string => [...csvParts(table)].join("");

/** The text of `csvText` in parts, because the table of a long run can exceed the longest string. */
export function* csvParts(table: Table): Generator<string> {
  const quoted = quoting();
  let lines = [csvLine(table.columns, quoted)];
  for (const row of table.rows) {
    if (lines.length === 1000) {
      yield lines.join("");
      lines = [];
    }
    lines.push(csvLine(row, quoted));
  }
  yield lines.join("");
}

/** Rows as lines of CSV, for a table that is written in parts. */
export function csvLines(rows: readonly (readonly Cell[])[]): string {
  const quoted = quoting();
  return rows.map((row) => csvLine(row, quoted)).join("");
}

/** The start of a formula behind a semicolon, which parts the cells of spreadsheets in languages with decimal commas. */
const FORMULA_INSIDE = /;(?=["'\s]*[=+\-@\uff1d\uff0b\uff0d\uff20])/g;

/** Texts that need no quotes: names and clock times, nearly all. */
const PLAIN = /^[A-Za-z0-9][\w:./ -]*$/;

function csvLine(row: readonly Cell[], quoted: (text: string) => string): string {
  const isPlain = row.every((cell) => typeof cell !== "string" || PLAIN.test(cell));
  const cells = isPlain ? row : row.map((cell) => (typeof cell === "string" ? quoted(cell) : cell));
  return `${cells.join(",")}\n`;
}

/** Quotes each text only once, because large tables repeat a few texts in 250,000 rows. */
function quoting(): (text: string) => string {
  const known = new Map<string, string>();
  return (text) =>
    known.getOrInsertComputed(text, () =>
      stringify([[text.replace(FORMULA_INSIDE, ";'")]], { escape_formulas: true, eof: false }),
    );
}
