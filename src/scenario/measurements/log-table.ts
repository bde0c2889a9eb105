import { SkippedLineCounter } from "./skipped-lines.ts";
import type { DataTable, TableRow } from "./table.ts";

/**
 * A request in a log; "" for each field that the log lacks. `request-duration.ts` describes the format of the duration. The time is that
 * of the request's start or end; "" if the line does not show which.
 */
export type LogLine = readonly [
  time: string,
  method: string,
  path: string,
  status: string,
  took: string,
  loggedAt: LoggedAt,
];
export type LoggedAt = "start" | "end" | "";

export const LOG_HEADER = ["time", "method", "path", "status", "took", "logged at"];

/** The first lines of a text that are not empty. They show its format. */
export function firstLines(text: string): string[] {
  const lines = text.slice(0, HEAD_LENGTH).split("\n");
  return lines.filter((line) => line.trim() !== "").slice(0, HEAD_LINES);
}

const HEAD_LENGTH = 100_000;
const HEAD_LINES = 20;

/** The requests of a log. Lines without a method, path and status are skipped, because they are not about requests. */
export function logTable(
  lines: readonly string[],
  file: string,
  requestIn: (line: string) => LogLine | undefined,
): DataTable {
  const skipped = new SkippedLineCounter();
  const rows = lines.flatMap((line, i): TableRow[] => {
    if (line.trim() === "") return [];
    const cells = requestIn(line);
    if (cells !== undefined && hasRequest(cells)) return [{ line: i + 1, cells }];
    skipped.add(i + 1, line);
    return [];
  });
  return { file, header: { line: 1, cells: LOG_HEADER }, rows, separator: undefined, skipped };
}

/** Whether a line of a log names a request, and not only a time. */
export function hasRequest([, method, path, status]: LogLine): boolean {
  return `${method}${path}${status}` !== "";
}
