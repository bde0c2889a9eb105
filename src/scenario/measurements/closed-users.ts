import { max } from "d3-array";
import { USER_COUNT } from "./locust.ts";
import type { TableRow } from "./table.ts";
import type { TimedTable } from "./timed-table.ts";

/** A load test whose users wait for each response. */
interface ClosedTest {
  readonly file: string;
  readonly name: string;
  readonly users: number;
  /** Number of users who send this request type. */
  readonly clients: number;
  readonly spanMs: number;
  readonly count: number;
  /** Mean duration of a request. */
  readonly meanMs: number;
}

/** Says how to simulate such users. By Little's law, their number is the rate times the sum of duration and pause. */
export function closedNote({ file, name, users, clients, spanMs, count, meanMs }: ClosedTest): string[] {
  const thinkMs = (clients * spanMs) / count - meanMs;
  const think = thinkMs < THINK_MIN * meanMs ? "0s" : `${Math.round(thinkMs)}ms`;
  return [
    `${file}: a fixed number of users (${users}) waited for each response before the next request, so slow responses slowed them down. To simulate such users, write "${name}: {closed: {clients: ${clients}, think: ${think}}}" instead`,
  ];
}

/** A shorter pause, as a share of the duration of requests, is what the load generator itself needs. */
const THINK_MIN = 0.1;

/** How to simulate the users in Locust's history. */
export function locustNotes({ header, rows, file, atMs }: TimedTable, name: string): string[] {
  const valueIn = (row: TableRow | undefined, pattern: RegExp) =>
    Number(row?.cells[header?.cells.findIndex((cell) => pattern.test(cell)) ?? -1]) || 0;
  const users = max(rows, (row) => valueIn(row, USER_COUNT)) ?? 0;
  const last = rows.at(-1);
  const count = valueIn(last, /^total request count$/i);
  const meanMs = valueIn(last, /^total average response/i);
  if (users === 0 || count === 0) return [];
  return closedNote({
    file,
    name,
    users,
    clients: users,
    spanMs: (atMs.at(-1) ?? 0) - (atMs[0] ?? 0),
    count,
    meanMs,
  });
}
