import { median, pairs, sum } from "d3-array";
import { quoted } from "../text/located.ts";
import { locustNotes } from "./closed-users.ts";
import { columnsNamed, type TableColumn, tableColumns } from "./column.ts";
import { looksLikeCounter } from "./counter.ts";
import { figureIn } from "./figure.ts";
import { containsWord } from "./request-names.ts";
import type { RequestTypes } from "./requests.ts";
import { holdsTotals, seriesInRows, seriesLabels, withoutReplicas } from "./row-series.ts";
import { type SeriesOver, seriesOver } from "./series.ts";
import { combineSeries, type Period, type PeriodValue } from "./spans.ts";
import { summariesAmong } from "./summary-rows.ts";
import { cellPlace, type TableError, type WrongMember, wrongCell, wrongFile } from "./table.ts";
import { rowsOfRequest, totalsOrParts } from "./table-rows.ts";
import { noTimesError, type TimedTable } from "./timed-table.ts";
import { PLAIN_NUMBER } from "./times.ts";
import { type ColumnSelection, columnsToRead, isOfRequests } from "./traffic-columns.ts";
import { statisticDoubts, unitDoubts, unnamedDoubt } from "./traffic-doubts.ts";
import { gapNotes, longRowNotes, readingNotes, spikeNotes, type TrafficSeries } from "./traffic-notes.ts";
import { hidesName, undecodedCell } from "./undecoded.ts";
import { undecodedLabel } from "./undecoded-labels.ts";
import { unitMeasure } from "./unit-word.ts";

/** The unit of traffic in a file: a rate, a number of requests in each row, or each row as a request. */
export type TrafficUnit = "/s" | "/min" | "/h" | "each" | "row";

/** A mean rate over a period [1/s]. */
export interface MeasuredRate extends Period {
  readonly rate: number;
}

export interface TrafficSelection extends ColumnSelection, Pick<RequestTypes, "takenRows"> {
  readonly unit: TrafficUnit | undefined;
}

export interface Traffic {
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
  if (!("member" in traffic)) return traffic;
  // A table that cannot be read as rates may be a list of single requests.
  const mayBeLog = selection.unit === undefined && selection.column === undefined && !hasEvenRows(table);
  if (!mayBeLog) return traffic;
  const expected = `"unit: row" next to "file" if each row is one request, or else ${traffic.problem.expected}`;
  return { ...traffic, problem: { ...traffic.problem, expected } };
}

/** Whether most rows are equally far apart, as those of a dashboard are. Single requests come at any time. */
function hasEvenRows({ atMs }: TimedTable): boolean {
  const gapsMs = pairs(new Set(atMs), (a, b) => b - a);
  const usualMs = median(gapsMs);
  return gapsMs.length < 3 || 2 * gapsMs.filter((ms) => ms === usualMs).length > gapsMs.length;
}

/** Selects the rows of the request type, if the table has several rows for each time, and reads their traffic. */
function trafficOfType(whole: TimedTable, selection: TrafficSelection): Traffic | TableError | WrongMember {
  const { name, others, isChosen, takenRows = [] } = selection;
  const hasLabels = duplicateTime(whole) !== undefined;
  const undecoded =
    undecodedCell(
      whole,
      [whole.header],
      (cell, i) => i !== whole.timeColumn.index && hidesName(cell, selection.column ?? name),
    ) ?? (hasLabels ? undecodedLabel(whole, isChosen ? [] : [name, ...others, ...takenRows]) : undefined);
  if (undecoded !== undefined) return undecoded;
  if (!hasLabels) return trafficInColumns(whole, whole, selection);
  if (isChosen) return trafficInColumns(totalsOrParts(whole), whole, selection);
  const { table, isNamed, hasOthers } = rowsOfRequest(whole, name, { words: [name, ...others], takenRows });
  // If columns tell the request types apart, the rows are their servers or places.
  if (!isNamed && tableColumns(whole).some((column) => containsWord(column.name, name)))
    return trafficInColumns(totalsOrParts(whole), whole, selection);
  const hasTooFewRows = table !== whole && new Set(table.atMs).size < 2;
  if (hasTooFewRows && (!isNamed || hasOthers))
    return { rates: [], notes: [], doubts: [unnamedDoubt("rows")], rowShare: 0 };

  // Rows with the name of the request type are read as if the scenario had selected them.
  const ofRows = isNamed ? { ...selection, isShared: false, isChosen: true } : selection;
  const traffic = trafficInColumns(totalsOrParts(table), whole, ofRows);
  if (!("rates" in traffic)) return traffic;
  const rowShare = table.rows.length / whole.rows.length;
  if (isNamed)
    return { ...traffic, rowShare, allOf: undefined, notes: [...traffic.notes, ...locustNotes(table, name)] };
  if (hasOthers) return { ...traffic, rowShare, doubts: [...traffic.doubts, unnamedDoubt("rows")] };
  return { ...traffic, rowShare };
}

/**
 * Chooses the columns of the request type, reads each series in them, and adds the series up.
 *
 * @param whole the table with the rows of other request types, too
 */
function trafficInColumns(
  table: TimedTable,
  whole: TimedTable,
  selection: TrafficSelection,
): Traffic | TableError | WrongMember {
  const { file, timeColumn, zone, atMs } = table;
  const { name } = selection;
  const isTrafficTakenForTime =
    selection.column === undefined && zone === "none" && columnsNamed(name, [timeColumn]).length > 0;
  if (isTrafficTakenForTime) return noTimesError("no column has times");

  const columns = tableColumns(table).filter(({ index }) => index !== timeColumn.index);
  const choice = columnsToRead(selection, columns, table);
  // A name is also compared with the words for units, which may stand in a row below it.
  const isRead = (_: string, i: number) =>
    "member" in choice ? i !== timeColumn.index : choice.chosen.some(({ index }) => index === i);
  const undecoded = undecodedCell(table, [table.header, ...(table.leftOut ?? [])], isRead);
  if (undecoded !== undefined) return undecoded;
  if ("member" in choice) return choice;
  const [column] = choice.chosen;
  const columnDoubts = choice.isDoubtful ? [unnamedDoubt("column")] : [];
  if (column === undefined) return { rates: [], notes: [], doubts: columnDoubts };
  if (atMs.length === 1) return wrongFile("at least two rows: a row covers the time until the next");
  const nameNotes = checkColumnName(file, column, selection);
  if ("member" in nameNotes) return nameNotes;

  const unit = choice.isOfLocust ? undefined : selection.unit;
  const chosen = choice.chosen.map((one) => ({ ...one, isOfTotals: holdsTotals(whole, inUnit(one, unit)) }));
  const all = readAllSeries(table, chosen, unit);
  if (!("series" in all)) return all;
  const { series } = all;
  const distinct = withoutReplicas(series);
  const areCounts = series.at(-1)?.isCount === true;
  const rates = sumOfRates(areCounts ? distinct : distinct.map(interpolated));

  const notes: string[] = [];
  if (distinct.length !== 1) notes.push(`${file}: ${name} is the sum of ${distinct.length} series`);
  if (all.hasSummaries)
    notes.push(`${file}: skipped the rows that are a sum or another statistic of the other rows of ${name}`);
  if (distinct.length !== series.length)
    notes.push(
      `${file}: several Prometheus servers or jobs watched the same requests, as the label "replica" or "job" shows: they count once`,
    );
  if (choice.isGuess)
    notes.push(`${file}: ${name} is read from ${quoted(column.name)}, as no column is called ${name}`);
  notes.push(
    ...nameNotes,
    ...readingNotes(table, column, series, selection.unit !== undefined),
    ...longRowNotes(table),
    ...spikeNotes(table, rates),
    ...gapNotes(table, column, series),
  );
  // Only the first reason for doubt is reported.
  const allDoubts = [columnDoubts, ...series.map(({ doubts }) => doubts)];
  const doubts = allDoubts.find(({ length }) => length > 0) ?? [];
  if (containsWord(column.name, name)) return { rates, doubts, notes };
  return { rates, doubts, allOf: quoted(column.name), notes };
}

/**
 * Refuses a column whose name suggests durations or a level, unless the scenario insists with `column` or `unit`.
 *
 * @returns notes, if the column is read although its name does not suggest traffic
 */
function checkColumnName(
  file: string,
  column: TableColumn,
  selection: TrafficSelection,
): string[] | WrongMember {
  const { kind } = figureIn(column.name, [selection.name, ...selection.others]);
  if (kind === "requests" || column.unit?.startsWith("/")) return [];
  const why = `the name ${quoted(column.name)} suggests ${OTHER_METRICS[kind]}`;
  const isChosenByUser = selection.column !== undefined || selection.unit !== undefined;
  if (kind === "errors" || isChosenByUser)
    return [`${file}: ${why}: check that it counts the requests that arrive`];
  return wrongFile(
    'requests over time (to read this column all the same, set "column" or "unit" next to "file")',
    why,
  );
}

/** Kinds of metrics that are not traffic, as a message describes them. */
const OTHER_METRICS = {
  errors: "failed requests",
  times: "durations of requests",
  level: "a level at a moment, not a number of arrivals",
};

/** A series for each column and each group of rows, such as those of one server, except for rows that are computed from others. */
function readAllSeries(
  table: TimedTable,
  columns: readonly TableColumn[],
  unit: TrafficUnit | undefined,
): { series: TrafficSeries[]; hasSummaries: boolean } | TableError | WrongMember {
  const allSeries: TrafficSeries[] = [];
  const groups = seriesInRows(table, columns);
  const labels = seriesLabels(table, columns);
  const summaries = columns.map((column) => summariesAmong(groups, labels, inUnit(column, unit)));
  for (const rows of groups) {
    const duplicate = duplicateTime(rows);
    if (duplicate !== undefined) return duplicate;
    for (const [i, column] of columns.entries()) {
      if (summaries[i]?.has(rows)) continue;
      const series = readSeries(table, rows, column, unit);
      if (!("over" in series)) return series;
      allSeries.push(series);
    }
  }
  return { series: allSeries, hasSummaries: summaries.some(({ size }) => size > 0) };
}

function readSeries(
  table: TimedTable,
  rows: TimedTable,
  column: TableColumn,
  unit: TrafficUnit | undefined,
): TrafficSeries | TableError | WrongMember {
  const isPrometheus = table.from === "Prometheus";
  const jsonSeries = table.series?.get(column.index);
  // The reader of JSON has already turned a counter into rates.
  const isOfCounter = jsonSeries?.isOfCounter === true;
  const read = seriesOver(rows, isOfCounter ? column : inUnit(column, unit));
  if ("problems" in read) return read;
  // Prometheus queries for traffic return rates.
  const measure = read.measure ?? (isPrometheus ? "1/s" : undefined);
  const problem = whyNotTraffic(table, column, { ...read, measure });
  if (problem !== undefined) return problem;

  const isCount = measure === "each";
  const fullName = isPrometheus && jsonSeries !== undefined ? jsonSeries.name : column.name;
  const isReadAsWritten = unit !== undefined && !isOfCounter && !read.isOfTotal;
  const values = read.over.map(({ value }) => value);
  return {
    name: column.name,
    over: isCount ? perSecond(read.over) : read.over,
    read,
    isCount,
    mayBeCounter: isReadAsWritten && looksLikeCounter(fullName, values),
    doubts: [
      ...unitDoubts(column, unit, isOfCounter ? { ...read, isOfTotal: true } : read),
      ...statisticDoubts(table, column, read),
    ],
  };
}

/** The scenario's unit overrides that in the column's name, unless the name measures something else. */
function inUnit(column: TableColumn, unit: TrafficUnit | undefined): TableColumn {
  const measure = unitMeasure(column.unit ?? "each").measure;
  return unit === undefined || !isOfRequests(measure)
    ? column
    : { ...column, unit, exponent: 0, isUnitStated: true };
}

/** Why a column cannot be traffic; undefined where it can. */
function whyNotTraffic(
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
  const advice = PLAIN_NUMBER.test(time)
    ? "if the date is in several columns, join the date and the time in one"
    : "when summer time ends, add time zones to the times";
  const expected = `one row for each time ("rows" next to "file" selects some; ${advice})`;
  const at = cellPlace(table, row, timeColumn.index);
  return { problems: [{ kind: "duplicate", ...at, path: "", found, expected }] };
}

function sumOfRates(series: readonly (readonly PeriodValue[])[]): MeasuredRate[] {
  const sums = combineSeries(series, (values) => sum(values));
  return sums.map(({ from, to, value }) => ({ from, to, rate: value }));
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
