import { nearest } from "../../result/text/nearest.ts";
import { listedNames } from "../finding.ts";
import { quoted } from "../text/located.ts";
import { columnsNamed, findColumn, type TableColumn } from "./column.ts";
import { figureIn, INSTANCE_LABELS, labelsOf } from "./figure.ts";
import { isLocustTotal } from "./locust.ts";
import { bestMatch, containsWord, WEAKEST_RANK } from "./request-names.ts";
import { arePartsOfRequest, isGenericName } from "./requests.ts";
import { isMissing } from "./series.ts";
import { type WrongMember, wrongFile } from "./table.ts";
import type { TimedTable } from "./timed-table.ts";
import { isTime } from "./times.ts";
import { unitMeasure } from "./unit-word.ts";

export interface ColumnSelection {
  /** Name of the column in the scenario; undefined to choose it by the table. */
  readonly column: string | undefined;
  /** Name of the requests, by which their column is found. */
  readonly name: string;
  /** Names of the scenario's other requests. Columns with these names are not this traffic. */
  readonly others: readonly string[];
  /** Whether the scenario reads other requests from the same file, too, without naming their part of it. */
  readonly isShared: boolean;
  /** The values of `column` that other request types have for the same file. */
  readonly takenColumns?: readonly string[];
  /** Whether the scenario selects rows. */
  readonly isChosen: boolean;
}

interface ChosenColumns {
  /** The columns to add up; none if they all belong to other request types. */
  readonly chosen: readonly TableColumn[];
  /** Whether users need a note that says which column was read. */
  readonly isGuess?: boolean;
  /** Whether the likeliest column belongs to another request type. */
  readonly isDoubtful?: boolean;
  /** Whether the column is Locust's running total, to which the scenario's `unit` does not apply. */
  readonly isOfLocust?: boolean;
}

/**
 * Chooses the columns that hold the traffic of a request type. The first of these rules that applies decides:
 *
 * 1. The column that the scenario names.
 * 2. The columns with the name of the request type.
 * 3. All columns with numbers, if each is named after an HTTP status.
 * 4. The running total in Locust's history.
 * 5. The columns with numbers that belong to no other request type (`unnamedColumns`).
 */
export function columnsToRead(
  selection: ColumnSelection,
  columns: readonly TableColumn[],
  table: TimedTable,
): ChosenColumns | WrongMember {
  if (selection.column !== undefined) return writtenColumn(selection.column, columns, table);

  const named = columnsOfType(selection, columns);
  const isOneRequestType = named.length > 1 && arePartsOfRequest(namesOf(named), selection.name);
  if (named.length === 1 || isOneRequestType) return { chosen: named };

  const numeric = columns.filter((column) => hasNumbers(column, table));
  const areStatuses = numeric.length > 1 && numeric.every(({ plainName }) => STATUS.test(plainName));
  if (areStatuses) return { chosen: numeric };

  const total = locustTotal(columns, table);
  if (total !== undefined) return { chosen: [total], isOfLocust: true };

  // Each column that mentions the request type belongs to another type.
  const isNameTaken = named.length === 0 && columns.some(({ name }) => containsWord(name, selection.name));
  if (isNameTaken) {
    const free = freeColumns(preferRequests(numeric, selection), selection, columns);
    return { chosen: free.length === 1 ? free : [], isGuess: true, isDoubtful: true };
  }
  return unnamedColumns(selection, numeric, columns, table);
}

function writtenColumn(
  name: string,
  columns: readonly TableColumn[],
  table: TimedTable,
): ChosenColumns | WrongMember {
  const column = findColumn(name, columns);
  if ("index" in column) return { chosen: [column] };
  // The name may be in a cell instead, if the table has a row for each time and request type.
  const isInRows = table.rows.some(({ cells }) => cells.includes(name));
  if (!isInRows) return column;
  return { ...column, problem: { ...column.problem, suggestion: `rows: ${name}` } };
}

/** The columns that have the name of the request type, or else mention it. Those that count requests are preferred. */
function columnsOfType(selection: ColumnSelection, columns: readonly TableColumn[]): readonly TableColumn[] {
  const mentioning = columns.filter(({ name }) => containsWord(name, selection.name));
  const named = orElse(columnsNamed(selection.name, columns), freeColumns(mentioning, selection, columns));
  return preferRequests(orElse(named.filter(hasRequestUnit), named), selection);
}

/** Without a column of its name, a request type reads the only likely column, or the sum of its servers, places or outcomes. */
function unnamedColumns(
  selection: ColumnSelection,
  numeric: readonly TableColumn[],
  columns: readonly TableColumn[],
  table: TimedTable,
): ChosenColumns | WrongMember {
  const { name, isChosen } = selection;
  const candidates = preferRequests(numeric, selection);
  const free = freeColumns(candidates, selection, columns);
  const likely = onlyLikelyColumn(candidates, selection);
  if (likely !== undefined && mayHoldType(likely, selection)) {
    if (!isChosen && !free.includes(likely)) return { chosen: [], isDoubtful: true };
    return { chosen: [likely], isGuess: numeric.length > 1 || !isGenericName(likely.plainName) };
  }
  if (free.length > 1 && addUpToType(free, selection, table)) return { chosen: free };
  // Columns with numbers come first, because a long list is cut.
  if (likely === undefined) return askForColumn(name, [...candidates, ...numeric, ...columns]);
  const hint = table.from === "Prometheus" ? PROMETHEUS_HINT : GRAFANA_HINT;
  return wrongFile(
    `a table with all requests, or "column" next to "file" (${hint})`,
    `no column is called ${name}, and the only column is ${quoted(likely.name)}`,
  );
}

/** The one column that stands out as traffic; undefined if none does. */
function onlyLikelyColumn(
  candidates: readonly TableColumn[],
  { isChosen }: ColumnSelection,
): TableColumn | undefined {
  const generic = candidates.filter(({ name, plainName }) => name !== "" && isGenericName(plainName));
  // If the scenario selects the rows of the request type, its column needs no special name.
  if (isChosen && generic.length === 1) return generic[0];
  // Load generators write one rate next to counts and latencies.
  const rates = generic.filter(({ unit }) => unit !== undefined && unitMeasure(unit).measure === "1/s");
  if (rates.length === 1) return rates[0];
  return candidates.length === 1 ? candidates[0] : undefined;
}

/** Whether a column mentions no other request type. In a file that other types read, too, its name must also be generic. */
function mayHoldType({ name, plainName }: TableColumn, { others, isShared }: ColumnSelection): boolean {
  if (others.some((other) => containsWord(name, other))) return false;
  return !isShared || isGenericName(plainName);
}

/** Whether the columns are parts of the traffic of this request type, such as one column for each server. */
function addUpToType(
  columns: readonly TableColumn[],
  { name, others, isShared }: ColumnSelection,
  table: TimedTable,
): boolean {
  const seriesNames = columns.map((column) => table.series?.get(column.index)?.name ?? column.name);
  if (arePartsOfRequest(seriesNames, name)) return true;
  const mentionsOtherType = seriesNames.some((series) => others.some((other) => containsWord(series, other)));
  return !isShared && !mentionsOtherType && arePartsOfWhole(seriesNames);
}

function askForColumn(name: string, columns: readonly TableColumn[]): WrongMember {
  const names = namesOf([...new Set(columns)]).filter((columnName) => columnName !== "");
  if (names.length === 0) return wrongFile("a header line with column names", "no column has a name");
  const expected = `"column" next to "file", one of ${listedNames(names)}`;
  const why = `no column is called ${name}`;
  const similar = nearest(name, names);
  if (similar === undefined) return wrongFile(expected, why);
  return { member: "file", problem: { expected, why, suggestion: `column: ${similar}` } };
}

/** The candidates that belong to no other request type: neither by a better match of its name, nor by its key `column`. */
function freeColumns(
  candidates: readonly TableColumn[],
  { name, others, takenColumns = [] }: ColumnSelection,
  columns: readonly TableColumn[],
): TableColumn[] {
  const taken = takenColumns.flatMap((written) => columnsNamed(written, columns)).map(({ index }) => index);
  return candidates.filter(({ plainName, index }) => {
    const labels = orElse([...labelsOf(plainName).values()], [plainName]);
    const { owners, rank } = bestMatch(labels, [name, ...others]);
    const namesOtherType = owners.length > 0 && !owners.includes(name);
    const isTaken = rank >= WEAKEST_RANK && taken.includes(index);
    return !namesOtherType && !isTaken;
  });
}

/** The columns whose name and unit allow a count of requests; all columns if none does. */
function preferRequests(
  columns: readonly TableColumn[],
  { name, others }: ColumnSelection,
): readonly TableColumn[] {
  const ofRequests = columns
    .filter((column) => figureIn(column.name, [name, ...others]).kind === "requests")
    .filter((column) => column.unit === undefined || hasRequestUnit(column));
  return orElse(ofRequests, columns);
}

function hasRequestUnit({ unit }: TableColumn): boolean {
  return unit !== undefined && isOfRequests(unitMeasure(unit).measure);
}

export function isOfRequests(measure: string): boolean {
  return measure === "1/s" || measure === "each";
}

/** Names of columns that differ only in the outcome of requests: "2xx", "503". */
const STATUS = /^(?:http[ _-]?)?[1-5](?:xx|\d\d)$/i;

/** Number of rows that show whether a column has numbers. */
const SAMPLE_ROWS = 1000;

/** Whether most cells are numbers. The others may be errors of a spreadsheet, which are reported later, at their place. */
function hasNumbers({ index }: TableColumn, { rows }: TimedTable): boolean {
  const cells = rows.slice(0, SAMPLE_ROWS).map((row) => row.cells[index] ?? "");
  const filled = cells.filter((cell) => !isMissing(cell));
  const numbers = filled.filter((cell) => /^[\d.,]/.test(cell) && !isTime(cell));
  return 2 * numbers.length > filled.length;
}

/** Labels of the place or the outcome of requests. */
const PART_LABELS = /(?:^|[._])(?:zone|az|region|cluster|dc|datacenter|code|status)$/i;

/** Whether series differ only in servers, places or outcomes. */
function arePartsOfWhole(names: readonly string[]): boolean {
  const labels = names.map((name) => [...labelsOf(name)]);
  const otherLabels = labels.map((ofSeries) =>
    ofSeries.filter(([label]) => !INSTANCE_LABELS.test(label) && !PART_LABELS.test(label)),
  );
  const areDistinct = new Set(labels.map(String)).size === names.length;
  return areDistinct && new Set(otherLabels.map(String)).size === 1;
}

/** The running total of Locust's history. Its rates are those of the ten seconds before. */
const locustTotal = (columns: readonly TableColumn[], table: TimedTable): TableColumn | undefined =>
  columns.find((column) => isLocustTotal(table, column) && /request/i.test(column.name));

const namesOf = (columns: readonly TableColumn[]): string[] => columns.map(({ name }) => name);

function orElse<T>(preferred: readonly T[], fallback: readonly T[]): readonly T[] {
  return preferred.length > 0 ? preferred : fallback;
}

/** How to save all request types, if a file holds only one. */
const GRAFANA_HINT = 'Grafana saves all series if "Series joined by time" is on';
const PROMETHEUS_HINT = "Prometheus leaves out series without samples";
