import { group, range, sum } from "d3-array";
import type { MeasuredColumn, Reading } from "../../result/measured/beside-measured.ts";
import { isFigureWord } from "../../result/measured/simulated-figure.ts";
import { findColumn, splitUnit, type TableColumn, tableColumns } from "../../scenario/measurements/column.ts";
import { figureIn, labelsOf } from "../../scenario/measurements/figure.ts";
import { bestMatch, containsWord } from "../../scenario/measurements/request-names.ts";
import { arePartsOfRequest, isGenericName } from "../../scenario/measurements/requests.ts";
import { seriesInRows, withoutReplicas } from "../../scenario/measurements/row-series.ts";
import { type SeriesOver, seriesOver } from "../../scenario/measurements/series.ts";
import { combineSeries, type PeriodValue, rowPeriods } from "../../scenario/measurements/spans.ts";
import type { TimedTable } from "../../scenario/measurements/timed-table.ts";
import { isTime } from "../../scenario/measurements/times.ts";
import { formatProblem } from "../../scenario/problem.ts";
import { InputError } from "../input-error.ts";

/** A second time column of hongbao's own tables, which is not a figure. */
const ALSO_TIME = "fromMs";
/** Columns of hongbao's own tables that name the request or the part of a row. */
const OWN_KEYS = ["step", "part"];

/**
 * The columns of a measurement by the names of figures. If a column holds words, as `step` does in hongbao's own
 * tables, each word becomes part of the name: "grab" beside p99 is "grab p99".
 *
 * @param mappings the values of `--measured-as`
 * @param steps names of the scenario's requests
 */
export function measuredColumns(
  table: TimedTable,
  mappings: readonly string[],
  steps: readonly string[],
): MeasuredColumn[] {
  const stepIn = (text: string) => bestMatch([text], steps).owners[0];
  // A series is named by the label that differs. If that is a zone, its other labels have the request type.
  const isUnnamed = !table.header?.cells.some(stepIn);
  const withLabels = (column: TableColumn): TableColumn => {
    const name = table.series?.get(column.index)?.name ?? "";
    return isUnnamed && stepIn(name) !== undefined ? { ...column, name, plainName: name } : column;
  };
  const columns = tableColumns(table)
    .filter(({ index, plainName }) => index !== table.timeColumn.index && plainName !== ALSO_TIME)
    .map((column) => ({ ...column, ...figureNamed(withLabels(column), steps) }));
  const isEmpty = ({ index }: TableColumn) => table.rows.every(({ cells }) => cells[index] === "");
  const holdsWords = (column: TableColumn) =>
    !isEmpty(column) &&
    table.rows.every(({ cells }) => cells[column.index] === "" || isWord(cells[column.index]));
  const moments = [...new Set(table.atMs)];
  // Several rows of the same moment are distinguished by a word. Only some of hongbao's own tables have such a
  // column.
  const isKey = (column: TableColumn) =>
    holdsWords(column) &&
    table.rows[0]?.cells[column.index] !== "" &&
    (moments.length < table.rows.length || OWN_KEYS.includes(column.name));
  const keys = columns.filter(isKey);
  const namesSteps = ({ index }: TableColumn) =>
    table.rows.some(({ cells }) => stepIn(cells[index] ?? "") !== undefined);
  const words = keys.find(namesSteps) ?? keys[0];
  const figures = columns.filter((column) => column.name !== "" && !holdsWords(column));
  const nameOf = namesSaid(mappings, figures, steps);
  const bySubject = group(range(table.rows.length), (row) =>
    words === undefined ? "" : (table.rows[row]?.cells[words.index] ?? ""),
  );
  /** The name of a figure in a table with several rows for each time: the request or part of the row, then the column's figure. */
  const nameIn = (subject: string, figure: string) => {
    const step = subject === "" ? undefined : stepIn(subject);
    if (step === undefined || isFigureWord(figure)) return `${step ?? subject} ${figure}`.trim();
    return `${step} ${figureIn(figure, steps).word || (isGenericName(figure) ? "" : figure)}`.trim();
  };
  return inParts(
    figures.map((column) => ({ column: withLabels(column), named: nameOf(column) })),
    steps,
  ).flatMap((parts) =>
    [...bySubject].flatMap(([subject, rows]) => {
      const own = { ...table, rows: rows.flatMap((row) => table.rows[row] ?? []) };
      return columnsOf(parts, subject, { ...own, atMs: rows.map((row) => table.atMs[row] ?? 0) });
    }),
  );

  /** What the parts of a figure measure together, or each by itself if nothing can be computed from them. */
  function columnsOf(parts: readonly Part[], subject: string, rows: TimedTable): MeasuredColumn[] {
    const [first] = parts;
    if (first === undefined) return [];
    const more = parts.length === 1 ? "" : ` and ${parts.length - 1} more`;
    const { plainName, fullName } = first.named;
    const common = {
      column: `${subject} ${first.column.name}${more}`.trim(),
      name: nameIn(subject, plainName),
      fullName,
    };
    const unreadColumn = (problem: string) => [{ ...common, unit: undefined, readings: [], problem }];
    if (parts.every(({ column }) => isEmpty(column))) return unreadColumn("there is no value in it");
    const series: MeasuredName[] = [];
    const columns = parts.map(({ column }) => column);
    for (const ofServer of seriesInRows(rows, columns))
      for (const part of parts) {
        const read = readOf(part, ofServer);
        if ("problems" in read) return unreadColumn(read.problems.map(formatProblem).join("; "));
        if (read.over.length > 0) series.push({ ...read, name: part.column.name });
      }
    const together = combined(series, common.name);
    return typeof together === "string" ? unreadColumn(together) : [{ ...common, ...together }];
  }

  function readOf({ column, named }: Part, rows: TimedTable) {
    const { plainName, fullName: _, ...unit } = named;
    // Prometheus returns values in base units.
    const base = table.from === "Prometheus" ? baseUnit(plainName, table, column) : undefined;
    const read = seriesOver(rows, { ...column, ...unit, unit: unit.unit ?? base }, ({ measure }) =>
      isCountOfErrors(measure, plainName),
    );
    if ("problems" in read || !isCountOfErrors(read.measure, plainName)) return read;
    return { ...read, over: withZeros(read.over, rows) };
  }
}

/** A column, and the figure that it has. */
interface Part {
  readonly column: TableColumn;
  readonly named: ColumnName;
}

interface MeasuredName extends Pick<SeriesOver, "measure" | "over"> {
  readonly name: string;
}

/** Monitoring leaves out times without errors, but not those without a value of another figure. */
function isCountOfErrors(measure: string | undefined, name: string): boolean {
  return measure === "each" && figureIn(name, []).kind === "errors";
}

/** Adds a 0 for each row of the table that has no value. */
function withZeros(over: readonly PeriodValue[], { atMs, isBefore }: TimedTable): PeriodValue[] {
  const moments = atMs.filter((at, i) => at !== atMs[i - 1]);
  const begun = new Map(over.map((value) => [value.from, value]));
  return rowPeriods(moments, isBefore).map((period) => begun.get(period.from) ?? { ...period, value: 0 });
}

/**
 * What the series of several servers measure together: the sum of rates, the mean use of processors; or why nothing can be computed.
 * Series of several Prometheus servers count once.
 */
function combined(
  series: readonly MeasuredName[],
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

function singleOrUndefined<T>(found: readonly T[]): T | undefined {
  return found.length === 1 ? found[0] : undefined;
}

/** Groups the columns that are parts of one figure, such as those of several servers or status codes. */
function inParts(all: readonly Part[], steps: readonly string[]): Part[][] {
  return [...group(all, ({ named }) => named.plainName)].flatMap(([name, same]) => {
    const names = same.map(({ column }) => column.name);
    const subject =
      singleOrUndefined(steps.filter((step) => containsWord(name, step))) ??
      / of (.+)$/.exec(name)?.[1] ??
      name;
    const isOfSeveral = same.every(({ named }) => named.isOfAll) || arePartsOfRequest(names, subject);
    return isOfSeveral ? [same] : same.map((part) => [part]);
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
  const spoken = steps.filter((candidate) => containsWord(plainName, candidate));
  const { word, unit: unitOfName } = figureIn(name, steps);
  const [step] = spoken;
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
  if (spoken.length > 1 || / of /i.test(plainName)) return { plainName, unit };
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
function namesSaid(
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

function withColumnsUnit(said: ColumnName, { unit, exponent }: TableColumn): ColumnName {
  return said.unit === undefined ? { ...said, unit, exponent } : said;
}
