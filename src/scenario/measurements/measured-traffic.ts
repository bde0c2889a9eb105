import { max, median, pairs, sum } from "d3-array";
import { durationText } from "../../result/number-text.ts";
import { quoted } from "../read/located.ts";
import type { Clock } from "../units/clock.ts";
import { columnsNamed, type TableColumn, tableColumns } from "./column.ts";
import { looksLikeCounter } from "./counter.ts";
import { figureIn } from "./figure.ts";
import type { RequestLog } from "./read-requests.ts";
import { durationMsReader, failureReader, userReader } from "./request-fields.ts";
import { containsWord } from "./request-names.ts";
import type { Counting, RequestTypes } from "./requests.ts";
import { seriesInRows, withoutReplicas } from "./row-series.ts";
import { type ColumnValues, isMissing, type SeriesOver, seriesOver } from "./series.ts";
import { combineSeries, type Period, type PeriodValue, rowPeriods } from "./spans.ts";
import {
  cellPlace,
  type TableError,
  type TableRow,
  type WrongMember,
  wrongCell,
  wrongFile,
} from "./table.ts";
import { rowsOfRequest, totalsOrParts } from "./table-rows.ts";
import { noTimesError, type TimedTable } from "./timed-table.ts";
import { PLAIN_NUMBER } from "./times.ts";
import { type ColumnSelection, columnsToRead, isOfRequests, USER_COUNT } from "./traffic-columns.ts";
import { soleTypeDoubts, statisticDoubts, unitDoubts, unnamedDoubt } from "./traffic-doubts.ts";
import { unitMeasure } from "./unit-word.ts";

/** The unit of traffic in a file: a rate, a number of requests in each row, or each row as a request. */
export type TrafficUnit = "/s" | "/min" | "/h" | "each" | "row";

/** A mean rate over a period [1/s]. */
export interface MeasuredRate extends Period {
  readonly rate: number;
}

interface TrafficSelection extends ColumnSelection, Pick<RequestTypes, "takenRows"> {
  readonly unit: TrafficUnit | undefined;
}

interface Traffic {
  readonly rates: MeasuredRate[];
  /** The column that the traffic was read from, or "rows"; undefined if it has the name of the requests. */
  readonly allOf?: string | undefined;
  /** Notes on guesses, and on rows without a value. */
  readonly notes: readonly string[];
  /** Reasons why the rates may be wrong. */
  readonly doubts: readonly string[];
  /** Share of the selected rows that the traffic accounts for; by default all. */
  readonly rowShare?: number;
}

/** Traffic in a table: the mean rate over the time that each row covers. */
export function trafficIn(
  table: TimedTable,
  selection: TrafficSelection,
): Traffic | TableError | WrongMember {
  const traffic = trafficOfType(table, selection);
  if (!("member" in traffic) || (selection.unit ?? selection.column) !== undefined || hasSteps(table))
    return traffic;
  const expected = `"unit: row" next to "file" if each row is one request, or else ${traffic.problem.expected}`;
  return { ...traffic, problem: { ...traffic.problem, expected } };
}

/** Whether most rows are equally far apart, as those of a dashboard are. Single requests come at any time. */
function hasSteps({ atMs }: TimedTable): boolean {
  const gapsMs = pairs(new Set(atMs), (a, b) => b - a);
  const usualMs = median(gapsMs);
  return gapsMs.length < 3 || 2 * gapsMs.filter((ms) => ms === usualMs).length > gapsMs.length;
}

function trafficOfType(whole: TimedTable, selection: TrafficSelection): Traffic | TableError | WrongMember {
  const { name, others, isChosen, takenRows = [] } = selection;
  if (duplicateTime(whole) === undefined) return seriesOf(whole, selection);
  if (isChosen) return seriesOf(totalsOrParts(whole), selection);
  const { table, isNamed, hasOthers } = rowsOfRequest(whole, name, { words: [name, ...others], takenRows });
  // If columns tell the request types apart, the rows are their servers or places.
  if (!isNamed && tableColumns(whole).some((column) => containsWord(column.name, name)))
    return seriesOf(totalsOrParts(whole), selection);
  if (table !== whole && new Set(table.atMs).size < 2 && (!isNamed || hasOthers))
    return { rates: [], notes: [], doubts: [unnamedDoubt("rows")], rowShare: 0 };
  const traffic = seriesOf(
    totalsOrParts(table),
    isNamed ? { ...selection, isShared: false, isChosen: true } : selection,
  );
  if (!("rates" in traffic)) return traffic;
  const rowShare = table.rows.length / whole.rows.length;
  return isNamed
    ? { ...traffic, rowShare, allOf: undefined, notes: [...traffic.notes, ...locustNotes(table, name)] }
    : { ...traffic, rowShare, doubts: [...traffic.doubts, ...(hasOthers ? [unnamedDoubt("rows")] : [])] };
}

function seriesOf(table: TimedTable, selection: TrafficSelection): Traffic | TableError | WrongMember {
  const { timeColumn, zone, atMs } = table;
  if (
    selection.column === undefined &&
    zone === "none" &&
    columnsNamed(selection.name, [timeColumn]).length > 0
  )
    return noTimesError("no column has times");
  const columns = tableColumns(table).filter(({ index }) => index !== timeColumn.index);
  const { chosen, isGuess, isDoubtful, isOfLocust } = columnsToRead(selection, columns, table);
  if ("member" in chosen) return chosen;
  const [column] = chosen;
  const doubts = isDoubtful ? [unnamedDoubt("column")] : [];
  if (column === undefined) return { rates: [], notes: [], doubts };
  const unit = isOfLocust ? undefined : selection.unit;
  if (atMs.length === 1) return wrongFile("at least two rows: a row covers the time until the next");
  const { file } = table;
  const name = quoted(column.name);
  const { kind } = figureIn(column.name, [selection.name, ...selection.others]);
  const otherKind = column.unit?.startsWith("/") ? undefined : OTHERS[kind];
  const isChosenByUser = selection.column !== undefined || selection.unit !== undefined;
  if (otherKind !== undefined && kind !== "errors" && !isChosenByUser)
    return wrongFile(
      'requests over time (to read this column all the same, set "column" or "unit" next to "file")',
      `the name ${name} suggests ${otherKind}`,
    );
  const series: { name: string; over: readonly PeriodValue[] }[] = [];
  let periods: readonly Period[] = [];
  let isCount = false;
  let isAssumed = false;
  let isOfTotal = false;
  let mayBeTotal = false;
  let mayBeCounter = false;
  let isOfWorkers = false;
  for (const rows of seriesInRows(table, chosen)) {
    const duplicate = duplicateTime(rows);
    if (duplicate !== undefined) return duplicate;
    for (const part of chosen) {
      // The reader of JSON has already turned a counter into rates.
      const isOfCounter = table.series?.get(part.index)?.isOfCounter === true;
      const read = seriesOver(rows, isOfCounter ? part : inUnit(part, unit));
      if ("problems" in read) return read;
      // Queries for traffic return rates.
      const measure = read.measure ?? (table.from === "Prometheus" ? "1/s" : undefined);
      const wrong = notTraffic(table, part, { ...read, measure });
      if (wrong !== undefined) return wrong;
      if (doubts.length === 0)
        doubts.push(
          ...unitDoubts(part, unit, isOfCounter ? { ...read, isOfTotal: true } : read),
          ...statisticDoubts(table, part, read),
        );
      isCount = measure === "each";
      isAssumed ||= read.measure === undefined && selection.unit === undefined;
      series.push({ name: part.name, over: isCount ? perSecond(read.over) : read.over });
      periods = read.over;
      isOfTotal ||= read.isOfTotal === true;
      isOfWorkers ||= read.isOfWorkers === true;
      mayBeTotal ||= mayRunOn(read);
      const { name: fullName } = (table.from === "Prometheus" && table.series?.get(part.index)) || part;
      mayBeCounter ||=
        unit !== undefined &&
        !isOfCounter &&
        !read.isOfTotal &&
        looksLikeCounter(
          fullName,
          read.over.map(({ value }) => value),
        );
    }
  }
  const distinct = withoutReplicas(series).map((over) => (isCount ? over : interpolated(over)));
  const isNamedAlike = containsWord(column.name, selection.name);
  const rates = combineSeries(distinct, (values) => sum(values)).map(({ from, to, value }) => ({
    from,
    to,
    rate: value,
  }));
  return {
    rates,
    doubts,
    ...(isNamedAlike ? {} : { allOf: name }),
    notes: [
      ...(distinct.length === 1
        ? []
        : [`${file}: ${selection.name} is the sum of ${distinct.length} series`]),
      ...(distinct.length === series.length
        ? []
        : [
            `${file}: several Prometheus servers or jobs watched the same requests, as the label "replica" or "job" shows: they count once`,
          ]),
      ...(isGuess
        ? [`${file}: ${selection.name} is read from ${name}, as no column is called ${selection.name}`]
        : []),
      ...(otherKind === undefined
        ? []
        : [`${file}: the name ${name} suggests ${otherKind}: check that it counts the requests that arrive`]),
      ...(isAssumed && table.from === "Prometheus"
        ? [`${file}: read as requests per second, as rate() gives them. For increase(), set "unit" to each`]
        : []),
      ...(isOfTotal ? [`${file}: ${name} is a running total: its increases are counted`] : []),
      ...(isOfWorkers
        ? [`${file}: Locust's workers report every 3 s, so each increase is spread over that time`]
        : []),
      ...(mayBeCounter ? [`${file}: ${name} never falls: if it is a counter, remove "unit"`] : []),
      ...(mayBeTotal && !mayBeCounter
        ? [
            `${file}: ${name} never falls: if it is a running total, add "total" to its name in the file, and give it no unit of a rate`,
          ]
        : []),
      ...peaksHiddenIn(table),
      ...spikeNotes(table, rates),
      ...(series.length === 1 && !isOfTotal ? gapsIn(table, column, periods) : []),
    ],
  };
}

/** How to simulate the users in Locust's history. */
function locustNotes({ header, rows, file, atMs }: TimedTable, name: string): string[] {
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

/** Kinds of figures that are not traffic, as a message describes them. */
const OTHERS = {
  requests: undefined,
  errors: "failed requests",
  times: "durations of requests",
  level: "a level at a moment, not a number of arrivals",
};

/** Load rises and falls noticeably within a row of this length [ms]. */
const LONG_ROW_MS = 30 * 60_000;

/** Warns of rows that cover hours or days, because only their mean rate is known. */
function peaksHiddenIn({ file, atMs, isBefore }: TimedTable): string[] {
  const usualMs = median(rowPeriods(atMs.slice(0, 100), isBefore), ({ from, to }) => to - from) ?? 0;
  if (usualMs < LONG_ROW_MS) return [];
  return [
    `${file}: each row covers ${durationText(usualMs)}, so peaks within it are unknown: its mean rate is simulated`,
  ];
}

/** A spike, in which requests may wait: the rate doubles within some rows, from or to a number of requests that is no chance. */
const SPIKE = { rows: 3, times: 2, requests: 50, rowsMin: 8 };

/**
 * Warns that the measurement includes a spike. Most servers count a request when it is answered. So a saturated server shows its capacity,
 * not the number of requests that arrived, and after a pause it counts all waiting requests at once.
 */
function spikeNotes({ file }: TimedTable, rates: readonly MeasuredRate[]): string[] {
  const isSpike = rates.some((before, i) =>
    rates
      .slice(i + 1, i + 1 + SPIKE.rows)
      .some(
        ({ from, to, rate }) =>
          rate > SPIKE.times * before.rate && (rate * (to - from)) / 1000 > SPIKE.requests,
      ),
  );
  if (rates.length < SPIKE.rowsMin || !isSpike) return [];
  return [
    `${file}: its traffic doubles quickly. If requests queued at that time, the real peak may have been higher, because most servers count a request when they respond. An access log with durations shows when each request began`,
  ];
}

/** Whether numbers look like a running total without being called so. */
function mayRunOn({ values, isOfTotal }: ColumnValues): boolean {
  const present = values.filter((value) => value !== undefined);
  const first = present[0] ?? 0;
  const last = present.at(-1) ?? 0;
  return (
    !isOfTotal && present.length >= 10 && last > 3 * first && pairs(present, (a, b) => b >= a).every(Boolean)
  );
}

/** Notes rows without a value. A rate is interpolated over them, and a count is 0. */
function gapsIn(
  { file, rows }: TimedTable,
  { name, index }: TableColumn,
  periods: readonly Period[],
): string[] {
  // Another series may have rows in between.
  if (pairs(periods, (a, b) => b.from > a.to).every((isGap) => !isGap)) return [];
  const empty = rows.filter(({ cells }) => isMissing(cells[index] ?? ""));
  const [first] = empty;
  if (first === undefined || empty.length === rows.length) return [];
  return [
    `${file}:${first.line}: no value for ${quoted(name)} here${empty.length === 1 ? "" : ` and in ${empty.length - 1} more row${empty.length === 2 ? "" : "s"}`}`,
  ];
}

/** Whether each row is a request: in a log or load test, if the scenario says so, or if the table holds only times. */
export function isLog(
  table: TimedTable,
  { unit, column }: { unit?: TrafficUnit | undefined; column?: unknown },
): boolean {
  const isOfRequests = table.from === "log" || table.from === "load test" || tableColumns(table).length === 1;
  return unit === "row" || (unit === undefined && column === undefined && isOfRequests);
}

/** The scenario's unit overrides that in the column's name, unless the name measures something else. */
function inUnit(column: TableColumn, unit: TrafficUnit | undefined): TableColumn {
  const measure = unitMeasure(column.unit ?? "each").measure;
  return unit === undefined || !isOfRequests(measure)
    ? column
    : { ...column, unit, exponent: 0, isUnitStated: true };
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

/** Traffic from the requests of a log that have its name, or else from those that belong to no other request type. */
export function trafficInLog(
  log: RequestLog<CountedTraffic>,
  { name, others, isShared, isChosen }: TrafficSelection,
): Traffic | WrongMember {
  const { requests, file } = log;
  const named = isChosen ? undefined : requests.called(name);
  const rowShare = isChosen ? 1 : requests.rowShare(name);
  if (named !== undefined) {
    const doubts = others.length > 0 || requests.hasLabel(name) ? [] : soleTypeDoubts(rowShare);
    return { rates: secondsOf(named), notes: notesOnRequests(log, named, name), doubts, rowShare };
  }
  const other = isChosen ? undefined : others.find((word) => requests.called(word) !== undefined);
  const isClear = isChosen || (other === undefined && !isShared);
  if (isClear || requests.mentioned.has(name)) {
    const { transactions, parents } = requests.leftOut;
    const skipped = (count: number, kind: string, summed: string) =>
      count === 0
        ? []
        : [
            `${file}: skipped ${count} ${kind} ${count === 1 ? "row, which sums" : "rows, which sum"} up ${summed}`,
          ];
    const all = isChosen ? requests.called() : requests.rest;
    const doubts = isClear && all !== undefined ? [] : [unnamedDoubt("rows")];
    const notes = [
      ...skipped(transactions, "transaction", "other rows"),
      ...skipped(parents, "parent", "sub-results such as redirects"),
      ...(all === undefined ? [] : notesOnRequests(log, all, name)),
    ];
    return { rates: all === undefined ? [] : secondsOf(all), notes, doubts, rowShare, allOf: "rows" };
  }
  const why =
    other === undefined ? `no row is called ${name}` : `it has rows for ${other}, but none for ${name}`;
  return wrongFile('"rows" next to "file", to select rows', why);
}

/** Smallest share of failed requests that is worth a note. */
const FAILED_MIN = 0.01;

/** Notes on requests whose times depend on the speed of the measured server. */
function notesOnRequests(log: RequestLog<CountedTraffic>, counts: CountedTraffic, name: string): string[] {
  const { file, from } = log;
  const { count, failed } = counts;
  if (from === "load test") return closedNotes(log, counts, name);
  if (failed < FAILED_MIN * count) return [];
  return [
    `${file}: ${Math.round((100 * failed) / count)} % of the requests for ${name} failed. If callers retried them, each retry counts as a request: a log does not tell them apart`,
  ];
}

/** How to simulate a load test whose users wait for each answer. By Little's law, their number is rate times duration and pause. */
function closedNotes(
  { file, requests, fromMs, toMs, isClosed }: RequestLog<CountedTraffic>,
  { count, tookMs, users: byGenerator }: CountedTraffic,
  name: string,
): string[] {
  const users = sum(byGenerator.values());
  if (tookMs === 0 || (users === 0 && !isClosed)) return [];
  const meanMs = tookMs / count;
  const spanMs = toMs - fromMs + meanMs;
  const share = tookMs / (requests.called()?.tookMs ?? tookMs);
  const clients = Math.max(1, Math.round(users === 0 ? tookMs / spanMs : users * share));
  return closedNote({ file, name, users: users || clients, clients, spanMs, count, meanMs });
}

interface ClosedTest {
  readonly file: string;
  readonly name: string;
  readonly users: number;
  /** Number of users who send this kind of request. */
  readonly clients: number;
  readonly spanMs: number;
  readonly count: number;
  /** Mean duration of a request. */
  readonly meanMs: number;
}

function closedNote({ file, name, users, clients, spanMs, count, meanMs }: ClosedTest): string[] {
  const thinkMs = (clients * spanMs) / count - meanMs;
  const think = thinkMs < THINK_MIN * meanMs ? "0s" : `${Math.round(thinkMs)}ms`;
  return [
    `${file}: a fixed number of users (${users}) waited for each response before the next request, so slow responses slowed them down. To simulate such users, write "${name}: {closed: {clients: ${clients}, think: ${think}}}" instead`,
  ];
}

/** A shorter pause, as a share of the duration of requests, is what the load generator itself needs. */
const THINK_MIN = 0.1;

/** Why a column cannot be traffic; undefined where it can. */
function notTraffic(
  table: TimedTable,
  { index, name }: TableColumn,
  { measure, values, rows }: Pick<SeriesOver, "measure" | "values" | "rows">,
): TableError | WrongMember | undefined {
  if (values.every((value) => value === undefined)) return undefined;
  if (measure === undefined)
    return wrongFile('"unit" next to "file": /s, /min, /h or each', `the name ${quoted(name)} has no unit`);
  const isCount = isOfRequests(measure);
  const why = isCount ? undefined : `the column is in ${measure}`;
  const row = rows[values.findIndex((value) => value !== undefined && (!isCount || value < 0))];
  if (row === undefined) return undefined;
  return wrongCell(table, row, index, {
    found: quoted(row.cells[index] ?? ""),
    expected: "a number of requests",
    why,
  });
}

/** Reports two rows with the same time. They would count twice, or are in the hour that repeats when summer time ends. */
function duplicateTime(table: TimedTable): TableError | undefined {
  const { atMs, rows, timeColumn } = table;
  const row = rows[atMs.findIndex((at, i) => at === atMs[i - 1])];
  if (row === undefined) return undefined;
  const time = row.cells[timeColumn.index] ?? "";
  const found = quoted(time);
  const remedy = PLAIN_NUMBER.test(time)
    ? "if the date is in several columns, join the date and the time in one"
    : "when summer time ends, add time zones to the times";
  const expected = `one row for each time ("rows" next to "file" selects some; ${remedy})`;
  const at = cellPlace(table, row, timeColumn.index);
  return { problems: [{ kind: "duplicate", ...at, path: "", found, expected }] };
}

const perSecond = (counts: readonly PeriodValue[]): PeriodValue[] =>
  counts.map(({ from, to, value }) => ({ from, to, value: (1000 * value) / (to - from) }));

/** Rates with the mean of their neighbours in each gap. A missing count, in contrast, is 0. */
function interpolated(rates: readonly PeriodValue[]): readonly PeriodValue[] {
  return rates.flatMap((current, i) => {
    const next = rates[i + 1];
    if (next === undefined || next.from === current.to) return [current];
    return [current, { from: current.to, to: next.from, value: (current.value + next.value) / 2 }];
  });
}

function secondsOf({ seconds }: CountedTraffic): MeasuredRate[] {
  return [...seconds]
    .map(([second, rate]) => ({ from: 1000 * second, to: 1000 * (second + 1), rate }))
    .sort((a, b) => a.from - b.from);
}
