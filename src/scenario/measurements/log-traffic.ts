import { sum } from "d3-array";
import type { Clock } from "../units/clock.ts";
import { closedNote } from "./closed-users.ts";
import { tableColumns } from "./column.ts";
import type { MeasuredRate, Traffic, TrafficSelection, TrafficUnit } from "./measured-traffic.ts";
import type { RequestLog } from "./read-requests.ts";
import { durationMsReader, failureReader, userReader } from "./request-fields.ts";
import type { Counting } from "./requests.ts";
import { type TableError, type WrongMember, wrongFile } from "./table.ts";
import type { TimedTable } from "./timed-table.ts";
import { soleTypeDoubts, unnamedDoubt } from "./traffic-doubts.ts";

/** Whether each row is a request: in a log or load test, if the scenario says so, or if the table holds only times. */
export function isLog(
  table: TimedTable,
  { unit, column }: { unit?: TrafficUnit | undefined; column?: unknown },
): boolean {
  const isOfRequests = table.from === "log" || table.from === "load test" || tableColumns(table).length === 1;
  return unit === "row" || (unit === undefined && column === undefined && isOfRequests);
}

/** Requests of a log or load test, as they are counted for traffic. */
export interface CountedTraffic {
  /** Number of requests in each second of the run [s from the start]. */
  readonly seconds: Map<number, number>;
  count: number;
  failed: number;
  /** Sum of the requests' durations [ms]. */
  tookMs: number;
  /** Largest number of users of each load generator, if it tells the number. */
  readonly users: Map<string, number>;
}

/** Counts requests. Only those of the run become traffic. */
export function countedTraffic({ lengthMs }: Pick<Clock, "lengthMs">): Counting<CountedTraffic> {
  return {
    none: () => ({ seconds: new Map(), count: 0, failed: 0, tookMs: 0, users: new Map() }),
    adding: (table) => {
      const hasFailed = failureReader(table);
      const tookMs = table.from === "load test" ? durationMsReader(table) : () => 0;
      const users = userReader(table);
      return (counts, atMs, cells) => {
        const second = Math.floor(atMs / 1000);
        if (atMs >= 0 && atMs < lengthMs) counts.seconds.set(second, (counts.seconds.get(second) ?? 0) + 1);
        counts.count++;
        if (hasFailed(cells)) counts.failed++;
        counts.tookMs += tookMs(cells) ?? 0;
        const [generator, usersNow] = users(cells);
        if (usersNow > (counts.users.get(generator) ?? 0)) counts.users.set(generator, usersNow);
      };
    },
  };
}

type Log = RequestLog<CountedTraffic>;

/** Traffic from the requests of a log: those that the scenario selects, else those with the type's name, else those of no other type. */
export function trafficInLog(
  log: Log,
  { name, others, isShared, isChosen }: TrafficSelection,
): Traffic | TableError | WrongMember {
  const { requests } = log;
  if (isChosen) return unnamedTraffic(log, requests.called(), name, 1);

  const named = requests.called(name);
  // Without rows of its own, a request type depends on the names of the others.
  const [undecoded] = [name, ...(named === undefined ? others : [])].flatMap(
    (word) => log.undecoded.get(word) ?? [],
  );
  if (undecoded !== undefined) return undecoded;
  const rowShare = requests.rowShare(name);
  if (named !== undefined) {
    const doubts = others.length > 0 || requests.hasLabel(name) ? [] : soleTypeDoubts(rowShare);
    return { rates: secondsOf(named), notes: notesOnRequests(log, named, name), doubts, rowShare };
  }
  const typeWithRows = others.find((other) => requests.called(other) !== undefined);
  const isOnlyReader = typeWithRows === undefined && !isShared;
  if (isOnlyReader) return unnamedTraffic(log, requests.rest, name, rowShare);
  // Rows mention the request type, but all of them belong to other types.
  if (requests.mentioned.has(name))
    return { ...unnamedTraffic(log, requests.rest, name, rowShare), doubts: [unnamedDoubt("rows")] };
  const why =
    typeWithRows === undefined
      ? `no row is called ${name}`
      : `it has rows for ${typeWithRows}, but none for ${name}`;
  return wrongFile('"rows" next to "file", to select rows', why);
}

/** Traffic from rows that were not found by the name of the request type. `counts` is undefined if there are no such rows. */
function unnamedTraffic(
  log: Log,
  counts: CountedTraffic | undefined,
  name: string,
  rowShare: number,
): Traffic {
  const notes = skippedRowNotes(log);
  if (counts === undefined)
    return { rates: [], notes, doubts: [unnamedDoubt("rows")], rowShare, allOf: "rows" };
  notes.push(...notesOnRequests(log, counts, name));
  return { rates: secondsOf(counts), notes, doubts: [], rowShare, allOf: "rows" };
}

function skippedRowNotes({ file, requests }: Log): string[] {
  const note = (count: number, kind: string, summed: string) => {
    if (count === 0) return [];
    const rows = count === 1 ? "row, which sums" : "rows, which sum";
    return [`${file}: skipped ${count} ${kind} ${rows} up ${summed}`];
  };
  return [
    ...note(requests.leftOut.transactions, "transaction", "other rows"),
    ...note(requests.leftOut.parents, "parent", "sub-results such as redirects"),
  ];
}

/** Smallest share of failed requests that is worth a note. */
const FAILED_MIN = 0.01;

/** Notes on requests whose times depend on the speed of the measured server. */
function notesOnRequests(log: Log, counts: CountedTraffic, name: string): string[] {
  const { file, from } = log;
  const { count, failed } = counts;
  if (from === "load test") return loadTestNotes(log, counts, name);
  if (failed < FAILED_MIN * count) return [];
  return [
    `${file}: ${Math.round((100 * failed) / count)} % of the requests for ${name} failed. If callers retried them, each retry counts as a request: a log does not tell them apart`,
  ];
}

/** How to simulate a load test whose users wait for each response. */
function loadTestNotes(
  { file, requests, fromMs, toMs, isClosed }: Log,
  { count, tookMs, users: byGenerator }: CountedTraffic,
  name: string,
): string[] {
  const users = sum(byGenerator.values());
  if (tookMs === 0 || (users === 0 && !isClosed)) return [];
  const meanMs = tookMs / count;
  const spanMs = toMs - fromMs + meanMs;
  const shareOfTime = tookMs / (requests.called()?.tookMs ?? tookMs);
  // If the file does not count its users, the mean number of requests in progress stands in.
  const clients = Math.max(1, Math.round(users === 0 ? tookMs / spanMs : users * shareOfTime));
  return closedNote({ file, name, users: users || clients, clients, spanMs, count, meanMs });
}

function secondsOf({ seconds }: CountedTraffic): MeasuredRate[] {
  return [...seconds]
    .map(([second, rate]) => ({ from: 1000 * second, to: 1000 * (second + 1), rate }))
    .sort((a, b) => a.from - b.from);
}
