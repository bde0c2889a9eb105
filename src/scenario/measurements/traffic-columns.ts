import { nearest } from "../../result/text/nearest.ts";
import { listedNames } from "../checks/finding.ts";
import { quoted } from "../read/located.ts";
import { columnsNamed, findColumn, type TableColumn } from "./column.ts";
import { figureIn, INSTANCE_LABELS, labelsOf } from "./figure.ts";
import { bestMatch, containsWord, WEAKEST_RANK } from "./request-names.ts";
import { arePartsOfRequest, isGenericName } from "./requests.ts";
import { isMissing } from "./series.ts";
import type { WrongMember } from "./table.ts";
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
  readonly chosen: readonly TableColumn[] | WrongMember;
  readonly isGuess?: boolean;
  /** Whether the likeliest column belongs to another request type. */
  readonly isDoubtful?: boolean;
  /** Whether it is Locust's total, which stands in for the rates that the user sees. */
  readonly isOfLocust?: boolean;
}

export function isOfRequests(measure: string): boolean {
  return measure === "1/s" || measure === "each";
}

/** Names of columns that differ only in the outcome of requests: "2xx", "503". */
const STATUS = /^(?:http[ _-]?)?[1-5](?:xx|\d\d)$/i;

/** Number of rows that show whether a column has numbers. */
const SEEN = 1000;

/** The column that the scenario names; else the column or columns with the name of the traffic, or the only column with numbers. */
export function columnsToRead(
  { column, name, others, isShared, isChosen, takenColumns = [] }: ColumnSelection,
  columns: readonly TableColumn[],
  table: TimedTable,
): ChosenColumns {
  if (column !== undefined) {
    const found = findColumn(column, columns);
    if ("index" in found) return { chosen: [found] };
    // The name may stand in rows, if each time has several rows, for several kinds of request.
    const isRow = table.rows.some(({ cells }) => cells.includes(column));
    const suggestion = isRow ? { suggestion: `rows: ${column}` } : {};
    return { chosen: { ...found, problem: { ...found.problem, ...suggestion } } };
  }
  const taken = takenColumns.flatMap((written) => columnsNamed(written, columns)).map(({ index }) => index);
  const isOfOther = ({ plainName, index }: TableColumn) => {
    const labels = ifAny([...labelsOf(plainName).values()], [plainName]);
    const { owners, rank } = bestMatch(labels, [name, ...others]);
    return (owners.length > 0 && !owners.includes(name)) || (rank >= WEAKEST_RANK && taken.includes(index));
  };
  const available = (list: readonly TableColumn[]) => list.filter((candidate) => !isOfOther(candidate));
  const mentioning = columns.filter((candidate) => containsWord(candidate.name, name));
  const matching = ifAny(columnsNamed(name, columns), available(mentioning));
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
  if (total !== undefined) return { chosen: [total], isOfLocust: true };
  const numbers = ofRequests(all);
  const left = available(numbers);
  if (matching.length === 0 && mentioning.length > 0)
    return { chosen: left.length === 1 ? left : [], isGuess: true, isDoubtful: true };
  const values = numbers.filter((candidate) => candidate.name !== "" && isGenericName(candidate.plainName));
  const rates = values.filter(({ unit }) => unit !== undefined && unitMeasure(unit).measure === "1/s");
  // If the scenario selects rows, a generic column is that of the request. Load generators write one rate next to counts and latencies.
  const [only, other] = [isChosen ? values : [], rates].find((list) => list.length === 1) ?? numbers;
  const isGeneric =
    only !== undefined &&
    !others.some((word) => containsWord(only.name, word)) &&
    (!isShared || isGenericName(only.plainName));
  if (only !== undefined && other === undefined && isGeneric)
    return isOfOther(only) && !isChosen
      ? { chosen: [], isDoubtful: true }
      : { chosen: [only], isGuess: all.length > 1 || !isGenericName(only.plainName) };
  const series = left.map((part) => table.series?.get(part.index)?.name ?? part.name);
  const isUnnamed = !isShared && !series.some((part) => others.some((word) => containsWord(part, word)));
  if (left.length > 1 && (arePartsOfRequest(series, name) || (isUnnamed && arePartsOfWhole(series))))
    return { chosen: left };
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

/** Labels of the place or the outcome of requests. */
const PART_LABELS = /(?:^|[._])(?:zone|az|region|cluster|dc|datacenter|code|status)$/i;

/** Whether series differ only in servers, places or outcomes. */
function arePartsOfWhole(names: readonly string[]): boolean {
  const labels = names.map((name) => [...labelsOf(name)]);
  const others = labels.map((all) =>
    all.filter(([label]) => !INSTANCE_LABELS.test(label) && !PART_LABELS.test(label)),
  );
  return new Set(labels.map(String)).size === names.length && new Set(others.map(String)).size === 1;
}

/** Number of rows that show increases well. */
const TOTALS_MIN = 20;

/** The running total of Locust's history. Its rates are those of the ten seconds before. */
function locustTotal(columns: readonly TableColumn[], { rows }: TimedTable): TableColumn | undefined {
  const isOfLocust = columns.some(({ name }) => USER_COUNT.test(name)) && rows.length >= TOTALS_MIN;
  return isOfLocust ? columns.find(({ name }) => /^total request count$/i.test(name)) : undefined;
}

export const USER_COUNT = /^user count$/i;

function ifAny<T>(some: readonly T[], others: readonly T[]): readonly T[] {
  return some.length > 0 ? some : others;
}

/** How to save all kinds of request, if a file holds only one. */
const GRAFANA_HINT = 'Grafana saves all series if "Series joined by time" is on';
const PROMETHEUS_HINT = "Prometheus leaves out series without samples";
