import type { PrometheusSeries, Sample } from "./prometheus.ts";
import { isTime } from "./times.ts";
import { unitWord } from "./unit-word.ts";

type Scalar = string | number | boolean | null;
type Json = Scalar | readonly Json[] | JsonObject;
interface JsonObject {
  readonly [name: string]: Json;
}
type Words = Readonly<Record<string, string>>;

/** Numbers at successive moments, and the words that label them. */
interface Column {
  readonly words: Words;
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

/**
 * Finds series in the JSON of any monitoring service: numbers next to times, in pairs, in objects, or in lists of equal length. Words
 * around them become their labels.
 */
function seriesInJson(json: Json): PrometheusSeries[] {
  const found = new Map<string, { metric: Words; values: Sample[] }>();
  const add = (at: Json | undefined, value: Json | undefined, metric: Words) => {
    const key = JSON.stringify(metric);
    const series = found.get(key) ?? { metric, values: [] };
    found.set(key, series);
    series.values.push([at as number, value === null || value === undefined ? "" : String(value)]);
  };

  /** @param at time of the enclosing object */
  const visit = (whole: Json, around: Words, at?: Json): void => {
    if (found.size > SERIES_MAX) return;
    const node = withNames(whole);
    if (isList(node)) {
      const timeIndex = timeInPairs(node);
      if (timeIndex === undefined) for (const item of node) visit(item, around, at);
      else
        for (const sample of node as readonly Json[][]) add(sample[timeIndex], sample[1 - timeIndex], around);
    }
    if (!isObject(node)) return;
    const columns = columnsIn(node);
    if (columns !== undefined) {
      addColumns(columns, { ...around, ...wordsBeside(node) });
      return;
    }
    const fields = fieldsIn(node);
    const moments = [...fields].filter(([, value]) => isMoment(value));
    const [, time = at] = moments.find(([name]) => !END.test(name)) ?? [];
    const words = { ...around, ...wordsIn(node) };
    const parts = Object.values(node).filter((part) => isSeries(part, time !== undefined));
    for (const part of parts) visit(part, words, time);
    if (time === undefined || parts.length > 0) return;
    for (const [name, value] of fields)
      if (isNumber(value) && !isMoment(value)) add(time, value, { ...words, figure: name });
  };
  const addColumns = (columns: readonly Column[], around: Words) => {
    const times = columns.find(({ cells }) => areMoments(cells));
    const others = columns.filter(({ cells }) => !areMoments(cells));
    const isOfNumbers = ({ cells }: Column) => cells.every((cell) => cell === null || isNumber(cell));
    const labels = others.filter((column) => !isOfNumbers(column));
    for (const [i, at] of (times?.cells ?? []).entries()) {
      const rowLabels = Object.fromEntries(
        labels.map(({ words, cells }) => [words.figure, String(cells[i])]),
      );
      for (const { words, cells } of others.filter(isOfNumbers))
        add(at, cells[i], { ...around, ...words, ...rowLabels });
    }
  };
  if (!isDeeper(json, DEPTH_MAX)) visit(json, {});
  const all = [...found.values()];
  return all.length > SERIES_MAX ? all : nameSeries(all);
}

/** Levels of JSON that are searched. No service answers with more. */
const DEPTH_MAX = 40;

function isDeeper(json: Json, levels: number): boolean {
  if (typeof json !== "object" || json === null) return false;
  return levels === 0 || Object.values(json).some((value) => isDeeper(value as Json, levels - 1));
}

/** Maximum number of series. A larger answer holds something else, such as single events. */
export const SERIES_MAX = 1000;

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

/** Turns a list of fields into an object: [{"field": "count", "value": "17"}]. */
function withNames(node: Json): Json {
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

/** Whether a part of an object holds a series: a list with times or, if the object has a time, a list with numbers. */
function isSeries(part: Json, isTimed: boolean): boolean {
  const has = (json: Json, test: (value: Json) => boolean): boolean =>
    test(json) ||
    (typeof json === "object" && json !== null && Object.values(json).some((inner) => has(inner, test)));
  const isSample = (value: Json) => isMoment(value) || (isTimed && typeof value === "number");
  return has(part, (inner) => isList(inner) && has(inner, isSample));
}

/** Scalars of an object and of objects inside it, by their paths. */
function fieldsIn(node: JsonObject, before = ""): Map<string, Scalar> {
  return new Map(
    Object.entries(node).flatMap(([name, value]): [string, Scalar][] => {
      if (isObject(value)) return [...fieldsIn(value, `${before}${name}.`)];
      return isList(value) ? [] : [[before + name, value]];
    }),
  );
}

/** Strings of an object by their paths, without those of its series. */
function wordsIn(node: Json, before = ""): Words {
  if (typeof node === "string" && !isMoment(node) && !isNumber(node) && node.length < 200)
    return { [before]: node };
  if (typeof node !== "object" || node === null || (before !== "" && isSeries(node, false))) return {};
  const all = Object.entries(node).map(([name, value]) =>
    wordsIn(value as Json, before === "" ? name : `${before}.${name}`),
  );
  return Object.assign({}, ...all) as Words;
}

/** Strings of an object outside its lists, which hold the names of columns. A unit may be a list, too. */
function wordsBeside(node: JsonObject): Words {
  return Object.fromEntries(
    Object.entries(wordsIn(node)).filter(([name]) => name.startsWith("unit.") || !/\.\d+(?:\.|$)/.test(name)),
  );
}

/** Columns of equal length, one of them with times: lists below their names, or a list of lists next to a list of names. */
function columnsIn(node: JsonObject): Column[] | undefined {
  const lists = listsIn(node);
  const plain = lists
    .filter(([, cells]) => cells.every((cell) => typeof cell !== "object" || cell === null))
    .map(([figure, cells]): Column => ({ words: { figure }, cells }));
  const times = plain.find(({ cells }) => areMoments(cells));
  const table = lists.map(([, cells]) => cells).find(isTable);
  if (table !== undefined)
    for (const columns of [table, transposed(table)]) {
      const heads = lists.find(
        ([, names]) => names !== table && names.length === columns.length && !areMoments(names),
      )?.[1];
      const named = columns.map((cells, i): Column => ({ words: wordsOfHead(heads?.[i]), cells }));
      const isTimed = named.some(({ cells }) => areMoments(cells));
      if (heads !== undefined && isTimed) return named;
      if (heads !== undefined && times?.cells.length === columns[0]?.length)
        return [times as Column, ...named];
    }
  const sameLength = plain.filter(({ cells }) => cells.length === times?.cells.length);
  return sameLength.length > 1 ? sameLength : undefined;
}

/** Lists of an object and of the objects directly inside it, by name. Pandas writes a list as an object: {"0": 17, "1": 18}. */
function listsIn(node: JsonObject): [string, readonly Json[]][] {
  const members = Object.entries(node).flatMap((member) => [
    member,
    ...(isObject(member[1]) ? Object.entries(member[1]) : []),
  ]);
  return members.flatMap(([name, value]): [string, readonly Json[]][] => {
    const cells = isObject(value) && "0" in value && "1" in value ? Object.values(value) : value;
    return isList(cells) && cells.length > 0 ? [[name, cells]] : [];
  });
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
function wordsOfHead(head: Json | undefined): Words {
  if (!isObject(head)) return { figure: String(head) };
  return { ...wordsIn(head), ...(typeof head.name === "string" ? { figure: head.name } : {}) };
}

/** Names of figures that count everything in a period. */
const SUMS = /(?:^|[._ ])(?:sum|total)$|count_?$/i;
/** Labels that may name the metric, if all series share their value. */
const TITLE =
  /(?<!unit\.\d)(?:^|\.)(?:label|metric|metric_?name|display_?name|target|title|name|localizedvalue)$/i;

/** Datadog states a unit at the end of its query, or as a list: [{"name": "hit"}, {"name": "second"}]. */
function datadogUnit({
  expression = "",
  "unit.0.name": counted = "hit",
  "unit.1.name": per,
}: Words): string | undefined {
  // A formula may have any unit.
  const [, modifier] = /^\w+:[^()]+\.as_(rate|count)\(\)$/.exec(expression) ?? [];
  if (!/^(?:hit|request|response|event|operation|query|message|error)$/.test(counted)) return undefined;
  if (modifier !== undefined) return modifier === "rate" ? "/s" : "requests";
  return per === undefined || expression.includes("as_count") ? undefined : unitWord(`/${per}`)?.unit;
}

/** Names the series by the labels that differ between them, after a common name, and adds the units in the labels. */
function nameSeries(all: readonly PrometheusSeries[]): PrometheusSeries[] {
  const isEverywhere = (label: string) => all.every(({ metric }) => metric?.[label] !== undefined);
  const rank = (label: string) => (isEverywhere(label) ? 2 : 0) + (TITLE.test(label) ? 1 : 0);
  const labels = [...new Set(all.flatMap(({ metric = {} }) => Object.keys(metric)))].sort(
    (a, b) => rank(b) - rank(a),
  );
  const groups = labels.map((label) => {
    const numbers = new Map<string | undefined, number>();
    return all
      .map(({ metric }) => {
        const value = metric?.[label];
        if (!numbers.has(value)) numbers.set(value, numbers.size);
        return numbers.get(value);
      })
      .join();
  });
  const same = all.map(() => 0).join();
  const isForAll = (i: number) => groups[i] === same;
  const differing = labels.filter((_, i) => !isForAll(i) && groups.indexOf(groups[i] as string) === i);
  const title = labels.find((label, i) => isForAll(i) && (TITLE.test(label) || label === "figure"));
  const units = labels.filter((label) => /(?:^|\.)unit$/i.test(label));
  return all.map(({ metric = {}, values = [] }): PrometheusSeries => {
    const unit = units.map((label) => unitWord(metric[label] ?? "")?.unit).find((word) => word !== undefined);
    const isCount = unit === undefined || unit === "each";
    const seriesLabels = differing.map((label) => [label, metric[label] ?? ""]);
    return {
      metric: Object.fromEntries(
        title === undefined ? seriesLabels : [["__name__", metric[title] ?? ""], ...seriesLabels],
      ),
      values,
      unit:
        datadogUnit(metric) ?? (isCount ? (SUMS.test(metric.figure ?? "") ? "requests" : undefined) : unit),
      statistic:
        unit === "each" ? /^(?:average|minimum|maximum)$/i.exec(metric.figure ?? "")?.[0] : undefined,
    };
  });
}
