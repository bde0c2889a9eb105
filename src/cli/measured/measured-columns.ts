import { range, sum } from "d3-array";
import type { MeasuredColumn, Reading } from "../../result/measured/beside-measured.ts";
import { isFigureWord } from "../../result/measured/simulated-figure.ts";
import { onlyOf } from "../../scenario/hints/written.ts";
import { findColumn, splitUnit, type TableColumn, tableColumns } from "../../scenario/measurements/column.ts";
import { figureIn, labelsOf } from "../../scenario/measurements/figure.ts";
import { bestMatch, containsWord } from "../../scenario/measurements/request-names.ts";
import { arePartsOfRequest, isGenericName } from "../../scenario/measurements/requests.ts";
import {
  holdsTotals,
  seriesInRows,
  seriesLabels,
  withoutReplicas,
} from "../../scenario/measurements/row-series.ts";
import { type SeriesOver, seriesOver } from "../../scenario/measurements/series.ts";
import { combineSeries, type PeriodValue, rowPeriods } from "../../scenario/measurements/spans.ts";
import { summariesAmong } from "../../scenario/measurements/summary-rows.ts";
import { totalsOrParts } from "../../scenario/measurements/table-rows.ts";
import type { TimedTable } from "../../scenario/measurements/timed-table.ts";
import { isTime } from "../../scenario/measurements/times.ts";
import { undecodedCell } from "../../scenario/measurements/undecoded.ts";
import { undecodedLabel } from "../../scenario/measurements/undecoded-labels.ts";
import { formatProblem } from "../../scenario/problem.ts";
import { InputError } from "../input-error.ts";

/** A second time column of hongbao's own tables, which is not a figure. */
const ALSO_TIME = "fromMs";
/** Columns of hongbao's own tables that name the request or the part of a row. */
const OWN_KEYS = ["step", "part"];

/**
 * Turns a table of measurements into one series for each metric, named as the simulation names it. It works in three steps:
 *
 * 1. Each column with numbers gets the name of its metric, such as "browse p99".
 * 2. Columns that are *parts* of one metric, such as those of several servers or status codes, are combined.
 * 3. If a column says what each row is about (its *subject*), each subject gets its own series: "grab" beside p99 is "grab p99".
 *
 * @param mappings the values of `--measured-as`
 * @param steps names of the scenario's request types
 */
export function measuredColumns(
  table: TimedTable,
  mappings: readonly string[],
  steps: readonly string[],
): MeasuredColumn[] {
  // A series is headed by the label that differs between series. If that is a zone, only its full name has the request type.
  const needsFullNames = !table.header?.cells.some((cell) => stepIn(cell, steps));
  const withFullName = (column: TableColumn): TableColumn => {
    const name = table.series?.get(column.index)?.name ?? "";
    return needsFullNames && stepIn(name, steps) !== undefined
      ? { ...column, name, plainName: name }
      : column;
  };
  const columns = tableColumns(table)
    .filter(({ index, plainName }) => index !== table.timeColumn.index && plainName !== ALSO_TIME)
    .map((column) => ({ ...column, ...figureNamed(withFullName(column), steps) }));
  const numberColumns = columns.filter((column) => column.name !== "" && !holdsWords(column, table));
  // Names and labels are compared with those of metrics and request types.
  const hasLabels = new Set(table.atMs).size < table.rows.length;
  const undecoded =
    undecodedCell(table, [table.header], (_, i) => numberColumns.some(({ index }) => index === i)) ??
    (hasLabels ? undecodedLabel(table, steps) : undefined);
  if (undecoded !== undefined) throw new InputError(undecoded.problems.map(formatProblem).join("\n"));
  const nameOf = columnNamer(mappings, numberColumns, steps);
  const parts = numberColumns.map((column) => {
    const named = nameOf(column);
    const isOfTotals = holdsTotals(table, { ...column, unit: named.unit });
    return { column: { ...withFullName(column), isOfTotals }, named };
  });

  const subjects = splitBySubject(table, subjectColumnOf(columns, table, steps));
  return groupedByMetric(parts, steps).flatMap((partsOfMetric) =>
    subjects.map((subject) => measuredColumnOf(partsOfMetric, subject, table, steps)),
  );
}

const stepIn = (text: string, steps: readonly string[]): string | undefined =>
  bestMatch([text], steps).owners[0];

const isEmpty = ({ index }: TableColumn, { rows }: TimedTable): boolean =>
  rows.every(({ cells }) => cells[index] === "");

const holdsWords = (column: TableColumn, table: TimedTable): boolean =>
  !isEmpty(column, table) &&
  table.rows.every(({ cells }) => cells[column.index] === "" || isWord(cells[column.index]));

/** The column of words that tells the rows of one moment apart, if any. One that names request types is preferred. */
function subjectColumnOf(
  columns: readonly TableColumn[],
  table: TimedTable,
  steps: readonly string[],
): TableColumn | undefined {
  const { rows, atMs } = table;
  const hasRepeatedTimes = new Set(atMs).size < rows.length;
  const candidates = columns
    .filter((column) => holdsWords(column, table) && rows[0]?.cells[column.index] !== "")
    .filter((column) => hasRepeatedTimes || OWN_KEYS.includes(column.name));
  const namesSteps = ({ index }: TableColumn) =>
    rows.some(({ cells }) => stepIn(cells[index] ?? "", steps) !== undefined);
  return candidates.find(namesSteps) ?? candidates[0];
}

/** The rows about one request type or component. A table without a column of subjects has one, with the name "". */
interface Subject {
  readonly name: string;
  readonly table: TimedTable;
}

function splitBySubject(table: TimedTable, subjectColumn: TableColumn | undefined): Subject[] {
  const subjectOf = (row: number) =>
    subjectColumn === undefined ? "" : (table.rows[row]?.cells[subjectColumn.index] ?? "");
  return [...Map.groupBy(range(table.rows.length), subjectOf)].map(([name, rowNumbers]) => {
    const rows = rowNumbers.flatMap((row) => table.rows[row] ?? []);
    const atMs = rowNumbers.map((row) => table.atMs[row] ?? 0);
    return { name, table: { ...table, rows, atMs } };
  });
}

/** What the parts of a metric measure together for one subject, or the problem that keeps them from being read. */
function measuredColumnOf(
  parts: readonly Part[],
  subject: Subject,
  wholeTable: TimedTable,
  steps: readonly string[],
): MeasuredColumn {
  const { column, named } = parts[0] as Part;
  const andMore = parts.length === 1 ? "" : ` and ${parts.length - 1} more`;
  const names = {
    column: `${subject.name} ${column.name}${andMore}`.trim(),
    name: metricNameOf(subject.name, named.plainName, steps),
    fullName: named.fullName,
  };
  const withProblem = (problem: string) => ({ ...names, unit: undefined, readings: [], problem });
  const columns = parts.map((part) => part.column);
  if (columns.every((partColumn) => isEmpty(partColumn, wholeTable)))
    return withProblem("there is no value in it");

  const allSeries: NamedSeries[] = [];
  const rows = totalsOrParts(subject.table);
  const servers = seriesInRows(rows, columns);
  const labels = seriesLabels(rows, columns);
  const summaries = parts.map((part) =>
    summariesAmong(servers, labels, { ...part.column, unit: part.named.unit }),
  );
  for (const rowsOfServer of servers)
    for (const [i, part] of parts.entries()) {
      if (summaries[i]?.has(rowsOfServer)) continue;
      const series = seriesOf(part, rowsOfServer, wholeTable);
      if ("problems" in series) return withProblem(series.problems.map(formatProblem).join("; "));
      if (series.over.length > 0) allSeries.push({ ...series, name: part.column.name });
    }
  const total = combined(allSeries, names.name);
  return typeof total === "string" ? withProblem(total) : { ...names, ...total };
}

/** The request type or component of the rows, followed by the column's metric. */
function metricNameOf(subject: string, metric: string, steps: readonly string[]): string {
  const step = subject === "" ? undefined : stepIn(subject, steps);
  if (step === undefined || isFigureWord(metric)) return `${step ?? subject} ${metric}`.trim();
  const knownWord = figureIn(metric, steps).word;
  if (knownWord) return `${step} ${knownWord}`.trim();
  return isGenericName(metric) ? step : `${step} ${metric}`.trim();
}

function seriesOf({ column, named }: Part, rows: TimedTable, wholeTable: TimedTable) {
  const { plainName, fullName: _, ...unitOfName } = named;
  // Prometheus returns values in base units.
  const defaultUnit = wholeTable.from === "Prometheus" ? baseUnit(plainName, wholeTable, column) : undefined;
  const columnWithUnit = { ...column, ...unitOfName, unit: unitOfName.unit ?? defaultUnit };
  const series = seriesOver(rows, columnWithUnit, ({ measure }) => isCountOfErrors(measure, plainName));
  if ("problems" in series || !isCountOfErrors(series.measure, plainName)) return series;
  return { ...series, over: withZeros(series.over, rows) };
}

/** A column, and the figure that it has. */
interface Part {
  readonly column: TableColumn;
  readonly named: ColumnName;
}

interface NamedSeries extends Pick<SeriesOver, "measure" | "over"> {
  readonly name: string;
}

/** Monitoring leaves out times without errors, but not those without a value of another figure. */
function isCountOfErrors(measure: string | undefined, name: string): boolean {
  return measure === "each" && figureIn(name, []).kind === "errors";
}

/** Adds a 0 for each row of the table that has no value. */
function withZeros(over: readonly PeriodValue[], { atMs, isBefore }: TimedTable): PeriodValue[] {
  const moments = atMs.filter((at, i) => at !== atMs[i - 1]);
  const valueByStart = new Map(over.map((value) => [value.from, value]));
  return rowPeriods(moments, isBefore).map(
    (period) => valueByStart.get(period.from) ?? { ...period, value: 0 },
  );
}

/**
 * What the series of several servers measure together: the sum of rates, the mean use of processors; or why nothing can be computed.
 * Series of several Prometheus servers count once.
 */
function combined(
  series: readonly NamedSeries[],
  name: string,
): Pick<MeasuredColumn, "unit" | "readings"> | string {
  const unit = series[0]?.measure;
  const readings = (over: readonly PeriodValue[]) =>
    over.map(({ from, to, value }): Reading => ({ fromMs: from, toMs: to, value }));
  const distinct = withoutReplicas(series);
  const [only = [], another] = distinct;
  if (another === undefined) return { unit, readings: readings(only) };
  if (series.some(({ measure }) => measure !== unit)) return "its series have several units";
  if (unit === "1/s" || unit === "cores") return { unit, readings: readings(combineSeries(distinct, sumOf)) };
  if (unit === "each") {
    const rates = distinct.map((over) =>
      over.map(({ from, to, value }) => ({ from, to, value: (1000 * value) / (to - from) })),
    );
    return { unit: "1/s", readings: readings(combineSeries(rates, sumOf)) };
  }
  if (/\bcpu\b|utili[sz]ation|threads/i.test(name))
    return { unit, readings: readings(combineSeries(distinct, (values) => sumOf(values) / values.length)) };
  return unit === "0..1"
    ? `ratios of ${distinct.length} series cannot be combined: query a single series, such as sum(rate(errors)) / sum(rate(requests))`
    : `percentiles of ${distinct.length} series cannot be combined: query a single series, such as histogram_quantile(0.99, sum by (le) (rate(..._bucket[4m])))`;
}

const sumOf = (values: readonly number[]) => sum(values);

/** Groups the columns that are parts of one figure, such as those of several servers or status codes. */
function groupedByMetric(parts: readonly Part[], steps: readonly string[]): Part[][] {
  return [...Map.groupBy(parts, ({ named }) => named.plainName)].flatMap(([name, sameName]) => {
    const names = sameName.map(({ column }) => column.name);
    const subject =
      onlyOf(steps.filter((step) => containsWord(name, step))) ?? / of (.+)$/.exec(name)?.[1] ?? name;
    const isOfSeveral = sameName.every(({ named }) => named.isOfAll) || arePartsOfRequest(names, subject);
    return isOfSeveral ? [sameName] : sameName.map((part) => [part]);
  });
}

/**
 * Turns a column's name into "request figure" or "figure of part". It finds the request or part in labels and paths, such as
 * {handler="browse", code="200"} and "GET /browse". It drops words before a request, as in "Our shop browse rate".
 */
function figureNamed(
  { name, plainName, unit }: TableColumn,
  steps: readonly string[],
): Pick<TableColumn, "plainName" | "unit"> {
  const namedSteps = steps.filter((candidate) => containsWord(plainName, candidate));
  const { word, unit: unitOfName } = figureIn(name, steps);
  const [step] = namedSteps;
  const labels = labelsOf(name);
  if (step === undefined) {
    const service = SERVICE_LABELS.map((label) => labels.get(label)).find((part) => part !== undefined);
    const figure = splitUnit(labels.get("figure") ?? "");
    if (/ of /i.test(figure.plainName)) return { plainName: figure.plainName, unit: unit ?? figure.unit };
    return {
      plainName: word === "CPU" && service !== undefined ? `CPU of ${service}` : plainName,
      unit: unit ?? unitOfName,
    };
  }
  if (namedSteps.length > 1 || / of /i.test(plainName)) return { plainName, unit };
  // The metric's name in a Prometheus response.
  const figure = splitUnit(labels.get("figure") ?? "");
  if (isFigureWord(figure.plainName))
    return { plainName: `${step} ${figure.plainName}`, unit: unit ?? figure.unit ?? unitOfName };
  const at = ` ${plainName.toLowerCase()} `.indexOf(` ${step.toLowerCase()} `);
  const rest = at < 0 ? "" : plainName.slice(at + step.length + 1);
  if (at >= 0 && (rest === "" || isFigureWord(rest))) return { plainName: plainName.slice(at), unit };
  return { plainName: `${step} ${word}`.trim(), unit: unit ?? unitOfName };
}

/** Labels that name a service, the most reliable first. */
const SERVICE_LABELS = ["service", "app", "job", "deployment", "container"];

/** A quantile in a series name, such as "p99:trace.http.request{resource:get_/browse}". */
const QUANTILE = /\b(?:p\d\d[\d.]*|median)\b/i;

/**
 * Unit of a series from Prometheus: seconds, per second, or a ratio. Errors that never exceed 1 may be either, so their unit is unknown.
 */
function baseUnit(name: string, { rows }: TimedTable, { index }: TableColumn): string | undefined {
  const { kind, word } = figureIn(name, []);
  // Processor use may be a share, or a number of cores, as in Kubernetes.
  if (word === "CPU") return undefined;
  if (/share/i.test(name)) return "0..1";
  if (kind === "level") return /utili[sz]ation/i.test(name) ? "0..1" : "each";
  if (kind === "errors") return rows.some(({ cells }) => Number(cells[index]) > 1) ? "/s" : undefined;
  return kind === "times" ? "s" : "/s";
}

function isWord(cell = "0"): boolean {
  return !/^[-+]?[.,]?\d/.test(cell) && !/^[-+]?(?:nan|inf)/i.test(cell) && !isTime(cell);
}

type ColumnName = Pick<TableColumn, "plainName" | "unit" | "exponent"> & {
  readonly fullName?: string;
  /** Whether `--measured-as` gives all columns the same figure, so that each is a part of it. */
  readonly isOfAll?: boolean;
};

/** The name of each column: from `--measured-as`, otherwise from the file. */
function columnNamer(
  mappings: readonly string[],
  columns: readonly TableColumn[],
  steps: readonly string[],
): (column: TableColumn) => ColumnName {
  const nameOfColumn = new Map<number, ColumnName>();
  let commonName: ColumnName | undefined;
  for (const text of mappings) {
    const [, name, columnName] = /^([^=]*)=(.+)$/s.exec(text) ?? [];
    if (name === undefined || columnName === undefined) {
      commonName = splitUnit(text.trim());
      continue;
    }
    const column = findColumn(columnName, columns);
    if (!("index" in column))
      throw new InputError(`--measured-as: found "${columnName}", expected ${column.problem.expected}`);
    nameOfColumn.set(column.index, withColumnsUnit(splitUnit(name.trim()), column));
  }
  return (column) => {
    const ownName = nameOfColumn.get(column.index);
    if (ownName !== undefined) return ownName;
    if (commonName === undefined) return column;
    // The name given in --measured-as replaces the quantile in the column's name.
    const fullName = `${column.plainName.replace(QUANTILE, "").trim()} ${commonName.plainName}`;
    const named = withColumnsUnit(commonName, column);
    const isWhole =
      / of /i.test(commonName.plainName) || steps.some((step) => containsWord(commonName.plainName, step));
    if (isWhole) return { ...named, isOfAll: true };
    // The name of a single column may be a request, or mean nothing, such as "value".
    return columns.length === 1 ? { ...named, fullName } : { ...named, plainName: fullName };
  };
}

function withColumnsUnit(name: ColumnName, { unit, exponent }: TableColumn): ColumnName {
  return name.unit === undefined ? { ...name, unit, exponent } : name;
}
