import { loadTest } from "./load-test.ts";
import { LOG_HEADER } from "./log-table.ts";
import { durationMsReader } from "./request-fields.ts";
import type { DataTable, TableRow } from "./table.ts";

interface Options {
  /** Whether a request took place after its time or before it; undefined if the file shows it. */
  readonly covers?: "after" | "before" | undefined;
  /** Unit of durations in a log that names none. */
  readonly tookUnit?: string | undefined;
}

const [TOOK, LOGGED_AT] = [LOG_HEADER.indexOf("took"), LOG_HEADER.indexOf("logged at")] as const;

/** Whether a request was logged at its end. If the line does not show its server, the form of the duration does. */
function isLoggedAtEnd({ cells }: TableRow): boolean {
  const loggedAt = cells[LOGGED_AT] ?? "";
  // Apache writes whole numbers, and logs the start.
  return loggedAt === "" ? /\D/.test(cells[TOOK] ?? "") : loggedAt === "end";
}

/**
 * Start times of requests [ms]. nginx, several balancers and k6 save the end of a request, so its duration is subtracted. If they save
 * whole seconds, it is rounded to seconds.
 *
 * @param atMs times in the table
 */
export function startTimes(
  table: DataTable & { readonly from: string },
  atMs: readonly number[],
  { covers, tookUnit }: Options,
): readonly number[] {
  const test = loadTest(table.header?.cells ?? []);
  if (table.from !== "log" && test === undefined) return atMs;
  const isOfTest = covers === undefined ? test?.savesEnd === true : covers === "before";
  if (test !== undefined && !isOfTest) return atMs;
  const isEnd = test === undefined && covers === undefined ? isLoggedAtEnd : () => isOfTest;
  const tookMs = durationMsReader(table, tookUnit);
  const unitMs = atMs.every((at) => at % 1000 === 0) ? 1000 : 1;
  return atMs.map((at, i) => {
    const row = table.rows[i] as TableRow;
    return isEnd(row) ? at - unitMs * Math.round((tookMs(row.cells) ?? 0) / unitMs) : at;
  });
}

/** Number of rows that show how a log was written. */
const SEEN = 1000;

/** A note on a log that does not show when its requests began, or on what was assumed. */
export function startNotes(
  table: DataTable & { readonly from: string },
  { covers, tookUnit }: Options,
): string[] {
  if (table.from !== "log") return [];
  const { file } = table;
  const rows = table.rows
    .slice(0, SEEN)
    .filter(({ cells }) => (covers === undefined ? cells[LOGGED_AT] !== "start" : covers === "before"));
  const tookMs = durationMsReader(table, tookUnit);
  const timed = rows.filter(({ cells }) => tookMs(cells) !== undefined);
  const open = rows.filter(({ cells }) => cells[LOGGED_AT] === "" && cells[TOOK] !== "");
  const [example] = open;
  if (covers === undefined && example !== undefined && 2 * open.length > rows.length) {
    const { cells } = example;
    return isLoggedAtEnd(example)
      ? [
          `${file}: assumed that requests were logged after their response, as nginx does, and took times such as ${inSeconds(cells[TOOK])}. If they were logged when they began, set "covers" to after`,
        ]
      : [
          `${file}: assumed that requests were logged when they began, as Apache does. If they were logged after their response, set "covers" to before`,
        ];
  }
  if (rows.length === 0 || 2 * timed.length > rows.length) return [];
  return [
    `${file}: it does not show how long requests took, so they count when they were logged. nginx logs them after their response: add $request_time to its log_format, or a spike at a slow server looks lower than it was`,
  ];
}

const inSeconds = (took = "") => (took.includes(" ") ? took : `${took} s`);
