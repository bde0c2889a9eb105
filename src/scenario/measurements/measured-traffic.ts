import { max, median, pairs, sum } from "d3-array";
import { durationText } from "../../result/number-text.ts";
import { nearest } from "../../result/text/nearest.ts";
import { listedNames } from "../checks/finding.ts";
import { quoted } from "../read/located.ts";
import type { Clock } from "../units/clock.ts";
import { columnsNamed, findColumn, type TableColumn, tableColumns } from "./column.ts";
import { figureIn } from "./figure.ts";
import type { RequestLog } from "./read-requests.ts";
import { durationMsReader, failureReader, userReader } from "./request-fields.ts";
import { arePartsOfRequest, type Counting, containsWord, isGenericName, rowsOfRequest } from "./requests.ts";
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
import { noTimesError, type TimedTable } from "./timed-table.ts";
import { isTime } from "./times.ts";
import { unitMeasure } from "./unit-word.ts";

/** The unit of traffic in a file: a rate, a number of requests in each row, or each row as a request. */
export type TrafficUnit = "/s" | "/min" | "/h" | "each" | "row";

/** A mean rate over a period [1/s]. */
export interface MeasuredRate extends Period {
  readonly rate: number;
}

interface TrafficSelection {
  /** Name of the column in the scenario; undefined to choose it by the table. */
  readonly column: string | undefined;
  /** Name of the requests, by which their column is found. */
  readonly name: string;
  /** Names of the scenario's other requests. Columns with these names are not this traffic. */
  readonly others: readonly string[];
  /** Whether the scenario reads other requests from the same file, too, without naming their part of it. */
  readonly isShared: boolean;
  readonly unit: TrafficUnit | undefined;
  /** Whether the scenario selects rows. */
  readonly isChosen: boolean;
}

interface Traffic {
  readonly rates: MeasuredRate[];
  /** The column that the traffic was read from, or "rows"; undefined if it has the name of the requests. */
  readonly allOf?: string | undefined;
  /** Notes on guesses, and on rows without a value. */
  readonly notes: readonly string[];
}

/** Traffic in a table: the mean rate over the time that each row covers. */
export function trafficIn(
  whole: TimedTable,
  selection: TrafficSelection,
): Traffic | TableError | WrongMember {
  // If each time has several rows, for several kinds of request, only those with the name of this request count.
  const named =
    selection.isChosen || duplicateTime(whole) === undefined ? whole : rowsOfRequest(whole, selection.name);
  const hasNamedRows = named !== whole && named.rows.length > 0;
  if (!hasNamedRows) return seriesOf(whole, selection);
  const traffic = seriesOf(named, { ...selection, isShared: false, isChosen: true });
  if (!("rates" in traffic)) return traffic;
  return { ...traffic, allOf: undefined, notes: [...traffic.notes, ...locustNotes(named, selection.name)] };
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
  const { chosen, isGuess } = columnsToRead(selection, columns, table);
  if ("member" in chosen) return chosen;
  const [column] = chosen;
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
  let isOfWorkers = false;
  for (const rows of seriesInRows(table, chosen)) {
    const duplicate = duplicateTime(rows);
    if (duplicate !== undefined) return duplicate;
    for (const part of chosen) {
      const read = seriesOver(rows, inUnit(part, selection.unit));
      if ("problems" in read) return read;
      // Queries for traffic return rates.
      const measure = read.measure ?? (table.from === "Prometheus" ? "1/s" : undefined);
      const wrong = notTraffic(table, part, { ...read, measure });
      if (wrong !== undefined) return wrong;
      isCount = measure === "each";
      isAssumed ||= read.measure === undefined && selection.unit === undefined;
      series.push({ name: part.name, over: isCount ? perSecond(read.over) : read.over });
      periods = read.over;
      isOfTotal ||= read.isOfTotal === true;
      isOfWorkers ||= read.isOfWorkers === true;
      mayBeTotal ||= mayRunOn(read);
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
      ...(mayBeTotal
        ? [`${file}: ${name} never falls: if it is a running total, add "total" to its name in the file`]
        : []),
      ...peaksHiddenIn(table),
      ...rushNotes(table, rates),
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

/** A rush, in which requests may wait: the rate doubles within some rows, from or to a number of requests that is no chance. */
const RUSH = { rows: 3, times: 2, requests: 50, rowsMin: 8 };

/**
 * Warns that the measurement includes a rush. Most servers count a request when it is answered. So a saturated server shows its capacity,
 * not the number of requests that arrived, and after a pause it counts all waiting requests at once.
 */
function rushNotes({ file }: TimedTable, rates: readonly MeasuredRate[]): string[] {
  const isRush = rates.some((before, i) =>
    rates
      .slice(i + 1, i + 1 + RUSH.rows)
      .some(
        ({ from, to, rate }) =>
          rate > RUSH.times * before.rate && (rate * (to - from)) / 1000 > RUSH.requests,
      ),
  );
  if (rates.length < RUSH.rowsMin || !isRush) return [];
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

function isOfRequests(measure: string): boolean {
  return measure === "1/s" || measure === "each";
}

/** The scenario's unit overrides that in the column's name, unless the name measures something else. */
function inUnit(column: TableColumn, unit: TrafficUnit | undefined): TableColumn {
  const measure = unitMeasure(column.unit ?? "each").measure;
  return unit === undefined || !isOfRequests(measure) ? column : { ...column, unit, exponent: 0 };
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

/** Traffic from the requests of a log that have its name, or from all requests if the log does not tell kinds apart. */
export function trafficInLog(
  log: RequestLog<CountedTraffic>,
  { name, others, isShared, isChosen }: TrafficSelection,
): Traffic | WrongMember {
  const { requests, file } = log;
  const named = isChosen ? undefined : requests.called(name);
  if (named !== undefined) return { rates: secondsOf(named), notes: notesOnRequests(log, named, name) };
  const other = isChosen ? undefined : others.find((word) => requests.called(word) !== undefined);
  if (isChosen || (other === undefined && !isShared)) {
    const { transactions, parents } = requests.leftOut;
    const skipped = (count: number, kind: string, summed: string) =>
      count === 0
        ? []
        : [
            `${file}: skipped ${count} ${kind} ${count === 1 ? "row, which sums" : "rows, which sum"} up ${summed}`,
          ];
    const all = requests.called();
    const notes = [
      ...skipped(transactions, "transaction", "other rows"),
      ...skipped(parents, "parent", "sub-results such as redirects"),
      ...(all === undefined ? [] : notesOnRequests(log, all, name)),
    ];
    return { rates: all === undefined ? [] : secondsOf(all), notes, allOf: "rows" };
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

/** Names of columns that differ only in the outcome of requests: "2xx", "503". */
const STATUS = /^(?:http[ _-]?)?[1-5](?:xx|\d\d)$/i;

/** Number of rows that show whether a column has numbers. */
const SEEN = 1000;

/** The column that the scenario names; else the column or columns with the name of the traffic, or the only column with numbers. */
function columnsToRead(
  { column, name, others, isShared, isChosen }: TrafficSelection,
  columns: readonly TableColumn[],
  table: TimedTable,
): { chosen: readonly [TableColumn, ...TableColumn[]] | WrongMember; isGuess?: boolean } {
  if (column !== undefined) {
    const found = findColumn(column, columns);
    if ("index" in found) return { chosen: [found] };
    // The name may stand in rows, if each time has several rows, for several kinds of request.
    const isRow = table.rows.some(({ cells }) => cells.includes(column));
    const suggestion = isRow ? { suggestion: `rows: ${column}` } : {};
    return { chosen: { ...found, problem: { ...found.problem, ...suggestion } } };
  }
  const exact = columnsNamed(name, columns);
  const matching =
    exact.length > 0 ? exact : columns.filter((candidate) => containsWord(candidate.name, name));
  const isCounting = ({ unit }: TableColumn) => unit !== undefined && isOfRequests(unitMeasure(unit).measure);
  const mayCount = (candidate: TableColumn) =>
    figureIn(candidate.name, [name, ...others]).kind === "requests" &&
    (candidate.unit === undefined || isCounting(candidate));
  const ofRequests = (list: readonly TableColumn[]) => ifAny(list.filter(mayCount), list);
  const [first, ...more] = ofRequests(ifAny(matching.filter(isCounting), matching));
  const names = (list: readonly TableColumn[]) => list.map((candidate) => candidate.name);
  if (first !== undefined && (more.length === 0 || arePartsOfRequest(names([first, ...more]), name)))
    return { chosen: [first, ...more] };
  const all = columns.filter((candidate) => {
    const cells = table.rows.slice(0, SEEN).map((row) => row.cells[candidate.index] ?? "");
    const filled = cells.filter((cell) => !isMissing(cell));
    // Some cells may be errors of a spreadsheet, which are reported at their place.
    return 2 * filled.filter((cell) => /^[\d.,]/.test(cell) && !isTime(cell)).length > filled.length;
  });
  const [status, ...statuses] = all.filter((candidate) => STATUS.test(candidate.plainName));
  if (status !== undefined && statuses.length > 0 && statuses.length === all.length - 1)
    return { chosen: [status, ...statuses] };
  const total = locustTotal(columns, table);
  if (total !== undefined) return { chosen: [total] };
  const numbers = ofRequests(all);
  const values = numbers.filter((candidate) => candidate.name !== "" && isGenericName(candidate.plainName));
  const rates = values.filter(({ unit }) => unit !== undefined && unitMeasure(unit).measure === "1/s");
  // If the scenario selects rows, a generic column is that of the request. Load generators write one rate next to counts and latencies.
  const [only, other] = [isChosen ? values : [], rates].find((list) => list.length === 1) ?? numbers;
  const isGeneric =
    only !== undefined &&
    !others.some((word) => containsWord(only.name, word)) &&
    (!isShared || isGenericName(only.plainName));
  if (only !== undefined && other === undefined && isGeneric)
    return { chosen: [only], isGuess: all.length > 1 || !isGenericName(only.plainName) };
  const refuse = (problem: WrongMember["problem"]) => ({ chosen: { member: "file" as const, problem } });
  if (only !== undefined && other === undefined)
    return refuse({
      expected: `a table with all requests, or "column" next to "file" (${table.from === "Prometheus" ? PROMETHEUS_HINT : GRAFANA_HINT})`,
      why: `no column is called ${name}, and the only column is ${quoted(only.name)}`,
    });
  // Columns with numbers come first, because a long list is cut.
  const allNames = names([...new Set([...numbers, ...all, ...columns])]).filter(
    (candidate) => candidate !== "",
  );
  if (allNames.length === 0)
    return refuse({ expected: "a header line with column names", why: "no column has a name" });
  const suggestion = nearest(name, allNames);
  return refuse({
    expected: `"column" next to "file", one of ${listedNames(allNames)}`,
    why: `no column is called ${name}`,
    ...(suggestion === undefined ? {} : { suggestion: `column: ${suggestion}` }),
  });
}

/** Number of rows that show increases well. */
const TOTALS_MIN = 20;

/** The running total of Locust's history. Its rates are those of the ten seconds before. */
function locustTotal(columns: readonly TableColumn[], { rows }: TimedTable): TableColumn | undefined {
  const isOfLocust = columns.some(({ name }) => USER_COUNT.test(name)) && rows.length >= TOTALS_MIN;
  return isOfLocust ? columns.find(({ name }) => /^total request count$/i.test(name)) : undefined;
}

const USER_COUNT = /^user count$/i;

function ifAny<T>(some: readonly T[], others: readonly T[]): readonly T[] {
  return some.length > 0 ? some : others;
}

/** How to save all kinds of request, if a file holds only one. */
const GRAFANA_HINT = 'Grafana saves all series if "Series joined by time" is on';
const PROMETHEUS_HINT = "Prometheus leaves out series without samples";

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
  const found = quoted(row.cells[timeColumn.index] ?? "");
  const expected =
    'one row for each time ("rows" next to "file" selects some; when summer time ends, add time zones to the times)';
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
