import { quoted } from "../text/located.ts";
import { type DataTable, type SkippedLines, type TableError, type TableRow, tableError } from "./table.ts";

const SHOWN_MAX = 3;
/** Largest share of skipped lines in a log. A file with more is probably no log. */
const SHARE_MAX = 0.1;

/**
 * Adds up the skipped lines of two parts of a log.
 *
 * @param linesBefore number of lines of the file before those of `b`
 */
export function mergeSkipped(
  a: SkippedLines | undefined,
  b: SkippedLines | undefined,
  linesBefore = 0,
): SkippedLines {
  const later = (b?.first ?? []).map(({ line, text }) => ({ line: line + linesBefore, text }));
  return {
    count: (a?.count ?? 0) + (b?.count ?? 0),
    first: [...(a?.first ?? []), ...later].slice(0, SHOWN_MAX),
  };
}

/** Counts skipped lines, and keeps the first few. */
export class SkippedLineCounter implements SkippedLines {
  count = 0;
  readonly first: { line: number; text: string }[] = [];

  add(line: number, text: string): void {
    if (++this.count <= SHOWN_MAX) this.first.push({ line, text });
  }
}

/**
 * Makes a table with a row for each request.
 *
 * @param cellsIn returns the cells of a line; "none" for a line to ignore, undefined for a line to report as skipped
 */
export function tableOfLines<Line>(
  lines: readonly Line[],
  file: string,
  names: readonly string[],
  cellsIn: (line: Line) => readonly string[] | "none" | undefined,
): DataTable & { readonly skipped: SkippedLineCounter } {
  const skipped = new SkippedLineCounter();
  const rows = lines.flatMap((line, i): TableRow[] => {
    const cells = String(line).trim() === "" ? "none" : cellsIn(line);
    if (cells === undefined) skipped.add(i + 1, String(line));
    return cells === undefined || cells === "none" ? [] : [{ line: i + 1, cells }];
  });
  return { file, header: { line: 1, cells: names }, rows, separator: undefined, skipped };
}

const EXPECTED = "a request in each line, with a time such as [12/Sep/2026:09:45:00 +0000]";

/** A note on the skipped lines of a log, or an error if there are too many. */
export function skippedLineNotes(
  skipped: SkippedLines | undefined,
  file: string,
  requests: number,
): string[] | TableError {
  const { count = 0, first = [] } = skipped ?? {};
  const [firstSkipped] = first;
  if (firstSkipped === undefined) return [];
  if (count > SHARE_MAX * (count + requests)) {
    const shown = first.map(({ line, text }) => `line ${line} ${quoted(text.slice(0, 80))}`).join(", ");
    const why = `${count} of ${count + requests} lines are not requests, such as ${shown}`;
    return tableError(file, firstSkipped.line, { why, expected: EXPECTED });
  }
  const lines =
    count === 1 ? "a line that is not a request:" : `${count} lines that are not requests, such as`;
  return [`${file}:${firstSkipped.line}: skipped ${lines} ${quoted(firstSkipped.text.slice(0, 80))}`];
}
