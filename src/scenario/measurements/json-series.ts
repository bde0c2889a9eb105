import type { PrometheusSeries, Sample } from "./prometheus.ts";
import { type Labels, nameSeries } from "./series-names.ts";
import { isTime } from "./times.ts";

type Scalar = string | number | boolean | null;
type Json = Scalar | readonly Json[] | JsonObject;
interface JsonObject {
  readonly [name: string]: Json;
}

/** Numbers at successive moments, with their labels. */
interface Column {
  readonly labels: Labels;
  readonly cells: readonly Json[];
}

const isList = (json: Json | undefined): json is readonly Json[] => Array.isArray(json);
const isObject = (json: Json | undefined): json is JsonObject =>
  typeof json === "object" && json !== null && !isList(json);
const isNumber = (json: Json | undefined) =>
  typeof json === "number" ||
  (typeof json === "string" && /^-?\d+(?:\.\d+)?(?:e[-+]?\d+)?$/i.test(json.trim()));
const isMoment = (json: Json | undefined) =>
  (typeof json === "number" && json >= 1e8) || (typeof json === "string" && /^\d/.test(json) && isTime(json));
/** A single number may be anything, but a single date is a time. */
const areMoments = (cells: readonly Json[]) =>
  (cells.length > 1 || typeof cells[0] === "string") && cells.every(isMoment);

/** The series in a text that is JSON, or JSON in each line; undefined for other texts. */
export function seriesInText(text: string): PrometheusSeries[] | undefined {
  try {
    return seriesInJson(JSON.parse(text) as Json);
  } catch {
    try {
      return seriesInJson(
        text
          .trim()
          .split("\n")
          .map((line) => JSON.parse(line) as Json),
      );
    } catch {
      return undefined;
    }
  }
}

/** The series found so far, by the JSON of their labels. */
type SeriesByLabels = Map<string, { metric: Labels; values: Sample[] }>;

/**
 * Finds series in the JSON of any monitoring service: numbers next to times, in pairs, in objects, or in lists of equal length. The strings
 * around them become their labels, and the name of the numbers' field becomes the label `figure`.
 */
function seriesInJson(json: Json): PrometheusSeries[] {
  const series: SeriesByLabels = new Map();
  if (!isDeeper(json, DEPTH_MAX)) collect(series, json, {});
  const all = [...series.values()];
  return all.length > SERIES_MAX ? all : nameSeries(all);
}

/** Adds the samples in a value to `series`. The labels and the time are those of the enclosing objects. */
function collect(series: SeriesByLabels, json: Json, outerLabels: Labels, outerTime?: Json): void {
  if (series.size > SERIES_MAX) return;
  const node = fieldListAsObject(json);
  if (isList(node)) collectList(series, node, outerLabels, outerTime);
  if (!isObject(node)) return;
  const columns = columnsIn(node);
  if (columns === undefined) collectObject(series, node, outerLabels, outerTime);
  else collectColumns(series, columns, { ...outerLabels, ...labelsOutsideLists(node) });
}

function collectList(series: SeriesByLabels, list: readonly Json[], labels: Labels, outerTime?: Json): void {
  const timeIndex = timeInPairs(list);
  if (timeIndex === undefined) {
    for (const item of list) collect(series, item, labels, outerTime);
    return;
  }
  for (const pair of list as Table) addSample(series, labels, pair[timeIndex], pair[1 - timeIndex]);
}

/** An object either encloses series, or it is a point in time, with a sample in each numeric field. */
function collectObject(
  series: SeriesByLabels,
  node: JsonObject,
  outerLabels: Labels,
  outerTime?: Json,
): void {
  const fields = [...fieldsIn(node)];
  const [, time = outerTime] = fields.find(([name, value]) => isMoment(value) && !END.test(name)) ?? [];
  const labels = { ...outerLabels, ...labelsIn(node) };
  const innerSeries = Object.values(node).filter((member) => holdsSeries(member, time !== undefined));
  for (const member of innerSeries) collect(series, member, labels, time);
  if (time === undefined || innerSeries.length > 0) return;
  for (const [name, value] of fields)
    if (isNumber(value) && !isMoment(value)) addSample(series, { ...labels, figure: name }, time, value);
}

/** Each column of numbers is a series. Columns of text label the rows. */
function collectColumns(series: SeriesByLabels, columns: readonly Column[], outerLabels: Labels): void {
  const times = columns.find(({ cells }) => areMoments(cells))?.cells ?? [];
  const others = columns.filter(({ cells }) => !areMoments(cells));
  const numberColumns = others.filter(({ cells }) => cells.every((cell) => cell === null || isNumber(cell)));
  const textColumns = others.filter((column) => !numberColumns.includes(column));
  for (const [row, time] of times.entries()) {
    const rowLabels = Object.fromEntries(
      textColumns.map(({ labels, cells }) => [labels.figure, String(cells[row])]),
    );
    for (const { labels, cells } of numberColumns)
      addSample(series, { ...outerLabels, ...labels, ...rowLabels }, time, cells[row]);
  }
}

function addSample(series: SeriesByLabels, labels: Labels, time?: Json, value?: Json): void {
  const key = JSON.stringify(labels);
  const entry = series.getOrInsert(key, { metric: labels, values: [] });
  entry.values.push([time as number, String(value ?? "")]);
}

/** Levels of JSON that are searched. No service answers with more. */
const DEPTH_MAX = 40;

function isDeeper(json: Json, levels: number): boolean {
  if (typeof json !== "object" || json === null) return false;
  return levels === 0 || Object.values(json).some((value) => isDeeper(value as Json, levels - 1));
}

/** Maximum number of series. A larger answer holds something else, such as single events. */
export const SERIES_MAX = 1000;

/** Turns a list of fields into an object: [{"field": "count", "value": "17"}]. */
function fieldListAsObject(node: Json): Json {
  if (!isList(node) || !node.every((item) => isObject(item) && "field" in item && "value" in item))
    return node;
  return Object.fromEntries((node as readonly JsonObject[]).map(({ field, value = null }) => [field, value]));
}

/** Names of a period's end. A sample has the time of the start. */
const END = /end|until|(?:^|\.)to$/i;

/** Position of the time in a list of pairs of a time and a number; undefined for other lists. */
function timeInPairs(list: readonly Json[]): 0 | 1 | undefined {
  const pairs = list.filter((item) => isList(item) && item.length === 2) as Json[][];
  if (pairs.length === 0 || pairs.length < list.length) return undefined;
  return ([0, 1] as const).find((i) =>
    pairs.every((pair) => isMoment(pair[i]) && (pair[1 - i] === null || isNumber(pair[1 - i]))),
  );
}

/** Whether a member of an object holds a series: a list with times or, if the object has a time, a list with numbers. */
function holdsSeries(member: Json, hasTime: boolean): boolean {
  const isSample = (value: Json) => isMoment(value) || (hasTime && typeof value === "number");
  return contains(member, (inner) => isList(inner) && contains(inner, isSample));
}

/** Whether a value matches, or any value inside it. */
function contains(json: Json, matches: (value: Json) => boolean): boolean {
  if (matches(json)) return true;
  if (typeof json !== "object" || json === null) return false;
  return Object.values(json).some((inner) => contains(inner, matches));
}

/** Scalars of an object and of objects inside it, by their paths. */
function fieldsIn(node: JsonObject, prefix = ""): Map<string, Scalar> {
  return new Map(
    Object.entries(node).flatMap(([name, value]): [string, Scalar][] => {
      if (isObject(value)) return [...fieldsIn(value, `${prefix}${name}.`)];
      return isList(value) ? [] : [[prefix + name, value]];
    }),
  );
}

/** Strings of an object by their paths, without those of its series. */
function labelsIn(node: Json, path = ""): Labels {
  const isLabel = typeof node === "string" && !isMoment(node) && !isNumber(node) && node.length < 200;
  if (isLabel) return { [path]: node };
  if (typeof node !== "object" || node === null) return {};
  if (path !== "" && holdsSeries(node, false)) return {};
  const ofMembers = Object.entries(node).map(([name, value]) =>
    labelsIn(value as Json, path === "" ? name : `${path}.${name}`),
  );
  return Object.assign({}, ...ofMembers) as Labels;
}

/** Strings of an object outside its lists, which hold the names of columns. A unit may be a list, too, and is kept. */
function labelsOutsideLists(node: JsonObject): Labels {
  const isInList = (path: string) => /\.\d+(?:\.|$)/.test(path);
  return Object.fromEntries(
    Object.entries(labelsIn(node)).filter(([path]) => path.startsWith("unit.") || !isInList(path)),
  );
}

/** Columns of equal length, one of them with times: a list of lists next to a list of names, or lists below their names. */
function columnsIn(node: JsonObject): Column[] | undefined {
  const lists = listsIn(node);
  const flatColumns = lists
    .filter(({ cells }) => cells.every((cell) => typeof cell !== "object" || cell === null))
    .map(({ name, cells }): Column => ({ labels: { figure: name }, cells }));
  const times = flatColumns.find(({ cells }) => areMoments(cells));
  const ofTable = columnsOfTable(
    lists.map(({ cells }) => cells),
    times,
  );
  if (ofTable !== undefined) return ofTable;
  const sameLength = flatColumns.filter(({ cells }) => cells.length === times?.cells.length);
  return sameLength.length > 1 ? sameLength : undefined;
}

/** The columns of a list of lists, if another list has their heads. The times are one of the columns, or else `times`. */
function columnsOfTable(
  lists: readonly (readonly Json[])[],
  times: Column | undefined,
): Column[] | undefined {
  const table = lists.find(isTable);
  if (table === undefined) return undefined;
  // The inner lists may be columns or rows.
  for (const byColumn of [table, transposed(table)]) {
    const heads = lists.find(
      (list) => list !== table && list.length === byColumn.length && !areMoments(list),
    );
    if (heads === undefined) continue;
    const columns = byColumn.map((cells, i): Column => ({ labels: labelsOfHead(heads[i]), cells }));
    if (columns.some(({ cells }) => areMoments(cells))) return columns;
    if (times !== undefined && times.cells.length === byColumn[0]?.length) return [times, ...columns];
  }
  return undefined;
}

/** Lists of an object and of the objects directly inside it. */
function listsIn(node: JsonObject): { name: string; cells: readonly Json[] }[] {
  const members = Object.entries(node).flatMap(([name, value]): [string, Json][] =>
    isObject(value) ? [[name, value], ...Object.entries(value)] : [[name, value]],
  );
  const lists = [];
  for (const [name, value] of members) {
    // Pandas writes a list as an object: {"0": 17, "1": 18}.
    const cells = isObject(value) && "0" in value && "1" in value ? Object.values(value) : value;
    if (isList(cells) && cells.length > 0) lists.push({ name, cells });
  }
  return lists;
}

type Table = readonly (readonly Json[])[];

function isTable(list: readonly Json[]): list is Table {
  const [first] = list;
  return isList(first) && first.length > 0 && list.every((row) => isList(row) && row.length === first.length);
}

function transposed(table: Table): Table {
  return (table[0] ?? []).map((_, i) => table.map((row) => row[i] ?? null));
}

/** Labels of a column from its head: a name, or an object with a name. */
function labelsOfHead(head: Json | undefined): Labels {
  if (!isObject(head)) return { figure: String(head) };
  if (typeof head.name !== "string") return labelsIn(head);
  return { ...labelsIn(head), figure: head.name };
}
