import type { Problem } from "../problem.ts";
import type { Place } from "../text/located.ts";

/** A table as spreadsheets, load generators and monitoring save it. */
export interface DataTable {
  readonly file: string;
  /** Column names; undefined if the first line holds values. */
  readonly header: TableRow | undefined;
  /** Each has as many cells as the first line. */
  readonly rows: readonly TableRow[];
  /** Rows that were skipped, such as totals. Their numbers show the decimal mark, too. */
  readonly leftOut?: readonly TableRow[];
  /** Separator of the cells; undefined if the first line has only one cell. */
  readonly separator: string | undefined;
  /** The text that was read; undefined if its lines are not those of the table. */
  readonly text?: string;
  /** Number of users of a load test, each of whom waits for an answer before the next request; undefined if unknown. */
  readonly users?: number | undefined;
  /** The metric of k6 whose rows these are. */
  readonly metric?: string | undefined;
  /** What a JSON export says about each column, by index: its name with all labels, its statistic unless that is a sum, and whether it was a counter. */
  readonly series?: ReadonlyMap<
    number,
    {
      readonly name: string;
      readonly statistic?: string | undefined;
      readonly isOfCounter?: boolean | undefined;
    }
  >;
  /** Lines of a log that are not requests. */
  readonly skipped?: SkippedLines;
  /** Notes on skipped and changed parts of the file, each with its place. */
  readonly notes?: readonly string[];
}

/** Lines of a log that are not requests, such as messages of a proxy, or a line that was cut off. */
export interface SkippedLines {
  readonly count: number;
  /** The first few. */
  readonly first: readonly { readonly line: number; readonly text: string }[];
}

export interface TableRow {
  /** Number of the line, from 1. */
  readonly line: number;
  /** Texts without quotes, and without spaces around them. */
  readonly cells: readonly string[];
  /** Number of cells before these in the line, if values side by side are rows of their own. */
  readonly before?: number;
}

/** Number of characters in which a cell is searched. Beyond them, only its line is reported. */
const LINE_MAX = 10_000;

/** Where the lines of a table start, as far as they were needed. Places are asked for cell by cell. */
const lineStarts = new WeakMap<object, number[]>();

/** Where a line starts, by its number from 1; undefined if the text has fewer lines. */
function lineStart(table: Pick<DataTable, "text">, line: number): number | undefined {
  const { text = "" } = table;
  const starts = lineStarts.getOrInsert(table, [0]);
  while (starts.length < line) {
    const end = text.indexOf("\n", starts.at(-1));
    if (end < 0) return undefined;
    starts.push(end + 1);
  }
  return starts[line - 1];
}

/** The place where a cell begins. */
export function cellPlace(
  table: Pick<DataTable, "file" | "text" | "separator">,
  { line, before = 0 }: Pick<TableRow, "line" | "before">,
  index: number,
): Place & { line: number; column: number } {
  const { file, text: whole = "", separator } = table;
  const start = lineStart(table, line) ?? whole.length;
  const end = lineStart(table, line + 1) ?? whole.length;
  const text = whole.slice(start, Math.min(end, start + LINE_MAX));
  let cellsLeft = before + index;
  let isQuoted = false;
  let at = 0;
  for (; cellsLeft > 0 && at < text.length; at++) {
    if (text[at] === '"') isQuoted = !isQuoted;
    else if (!isQuoted && text[at] === separator) cellsLeft--;
  }
  // The cell is in a later line, if a cell before it has a line break.
  if (cellsLeft > 0) return { file, line, column: 1 };
  while (text[at] === " ") at++;
  return { file, line, column: at + 1 };
}

/** Why a file is no table, with places in the file. */
export type TableError = { readonly problems: Problem[] };

/** Reports why a file is no table, at one of its lines. */
export function tableError(
  file: string,
  line: number,
  { why, expected }: { why: string; expected: string },
): TableError {
  return { problems: [{ kind: "syntax", file, line, column: 1, path: "", found: "", why, expected }] };
}

/** Reports a cell that cannot be used as it stands. */
export function wrongCell(
  table: Pick<DataTable, "file" | "text" | "separator">,
  row: Pick<TableRow, "line" | "before">,
  index: number,
  wrong: Pick<Problem, "found" | "expected" | "why">,
): TableError {
  return { problems: [{ kind: "bad-value", ...cellPlace(table, row, index), path: "", ...wrong }] };
}

/** A problem with a setting next to `file` in the scenario, or with an option. It is reported at the setting's place. */
export interface WrongMember {
  readonly member: "file" | "column" | "rows" | "time";
  readonly problem: Pick<Problem, "expected" | "why" | "suggestion">;
}

/** Reports that a file lacks what the scenario needs from it. */
export const wrongFile = (expected: string, why?: string): WrongMember => ({
  member: "file",
  problem: { expected, why },
});
