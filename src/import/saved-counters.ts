import { max, min, pairs, sum } from "d3-array";
import { clockText } from "../result/text/clock-text.ts";
import { withoutSecrets } from "../result/text/without-secrets.ts";
import { InputError } from "../scenario/input-error.ts";
import { tableColumns } from "../scenario/measurements/column.ts";
import { withoutScraper } from "../scenario/measurements/figure.ts";
import { whyIncomplete } from "../scenario/measurements/incomplete-response.ts";
import { tryParseJson } from "../scenario/measurements/json-lines.ts";
import { readQuantities } from "../scenario/measurements/quantities.ts";
import { readTimed } from "../scenario/measurements/timed-table.ts";

/** A counter of Prometheus, as saved from a range query. */
export interface Counter {
  readonly name: string;
  readonly labels: Labels;
  /** In the order of time. */
  readonly readings: readonly Reading[];
}
export type Labels = Readonly<Record<string, string>>;
/** A value, and its time [ms since 1970]. */
type Reading = readonly [atMs: number, value: number];

/** A period [ms since 1970]. */
export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

/**
 * Reads the counters in a saved answer of Prometheus, however it was saved: the answer alone or several, a Grafana export as JSON or CSV.
 *
 * @throws InputError naming the file and what to save instead
 */
export function countersIn(text: string, file: string): Counter[] {
  const json = jsonIn(text);
  if (/"(?:resourceSpans|traceI[dD]|spans)"\s*:/.test(text.slice(0, START)))
    throw new InputError(
      `${file} contains traces. Import reads the metrics that Tempo or the Collector computes from them. ${SAVE}`,
    );
  const found = json === undefined ? seriesInTable(text, file) : seriesInJson(json, file);
  const isUsable = ({ labels }: Series) => labels.__name__ !== undefined;
  if (found.length === 0) throw new InputError(`${file} contains no values over time. ${SAVE}`);
  if (!found.some(isUsable))
    throw new InputError(
      `${file} has series without a name, as sum() and rate() return them: save the counters themselves. ${SAVE}`,
    );
  return found.filter(isUsable).map(({ labels: { __name__: name = "", ...labels }, readings }) => {
    // Labels become names and notes. That of a database or an external service may be its whole address.
    const safe = Object.entries(labels).map(([label, value]) => [label, withoutSecrets(value)]);
    return { name, labels: Object.fromEntries(safe), readings };
  });
}

/** Part of a file that shows what it holds [characters]. */
const START = 10_000;
const SAVE = "hongbao import --help shows the commands that save the right data";

interface Series {
  readonly labels: Labels;
  readonly readings: readonly Reading[];
}

/** The JSON in a text: as a whole, in a block of Markdown, or in each line; undefined for other texts. */
function jsonIn(text: string): unknown {
  const plain = text.replace(/^(?:\s*(?:```|#|\/\/).*\n)+/, "").replace(/\n```\s*$/, "\n");
  const whole = tryParseJson(plain);
  if (typeof whole === "object" && whole !== null) return whole;
  const lines = plain.split("\n").filter((line) => line.trim() !== "");
  const objects = lines.map(tryParseJson).filter((json) => typeof json === "object" && json !== null);
  return objects.length > 0 ? objects : undefined;
}

type Json = Readonly<Record<string, unknown>>;
const isObject = (json: unknown): json is Json => typeof json === "object" && json !== null;

/** Series anywhere in a JSON value: as Prometheus writes them, or the frames of Grafana. */
function seriesInJson(json: unknown, file: string): Series[] {
  const found: Series[] = [];
  // A stack of its own, because deep JSON would exhaust that of JavaScript.
  const left: unknown[] = [json];
  while (left.length > 0) {
    const node = left.pop();
    if (!isObject(node)) continue;
    if (typeof node.error === "string" && node.status === "error")
      throw new InputError(`${file}: Prometheus returned an error: ${node.error}`);
    const incomplete = whyIncomplete(node);
    if (incomplete !== undefined) throw new InputError(`${file}: ${incomplete}`);
    const own = prometheusSeries(node, file) ?? grafanaSeries(node);
    if (own !== undefined) found.push(...own);
    else for (const value of Object.values(node).reverse()) left.push(value);
  }
  return found;
}

function prometheusSeries(
  { metric, values, value, histograms, histogram }: Json,
  file: string,
): Series[] | undefined {
  if (!isObject(metric)) return undefined;
  if (Array.isArray(value ?? histogram))
    throw new InputError(
      `${file} is the response to an instant query, which has no values over time. ${SAVE}`,
    );
  if (Array.isArray(histograms)) return nativeHistogram(metric, histograms);
  if (!Array.isArray(values)) return undefined;
  return [
    seriesOf(
      metric,
      values.map((pair: unknown) => (Array.isArray(pair) ? pair : [])),
    ),
  ];
}

/** A native histogram has its sum and its count in each reading. They are read as the two counters of a classic histogram. */
function nativeHistogram(metric: Json, readings: readonly unknown[]): Series[] {
  return (["sum", "count"] as const).map((figure) =>
    seriesOf(
      { ...metric, __name__: `${metric.__name__}_${figure}` },
      readings.map((pair) => (Array.isArray(pair) && isObject(pair[1]) ? [pair[0], pair[1][figure]] : [])),
    ),
  );
}

/** A frame of Grafana: a column of times, and columns of values with labels. */
function grafanaSeries(node: Json): Series[] | undefined {
  const { fields, name: frame } = isObject(node.schema) ? node.schema : node;
  if (!Array.isArray(fields)) return undefined;
  const columns = isObject(node.data) && Array.isArray(node.data.values) ? node.data.values : [];
  const cellsOf = (i: number): unknown[] => {
    const { values } = fields[i] as Json;
    return (Array.isArray(values) ? values : columns[i]) ?? [];
  };
  const time = fields.findIndex((field: unknown) => isObject(field) && field.type === "time");
  if (time < 0) return undefined;
  const times = cellsOf(time);
  return fields.flatMap((field: Json, i): Series[] => {
    if (!isObject(field.labels)) return [];
    const cells = cellsOf(i);
    const name = field.labels.__name__ ?? frame ?? field.name;
    return [
      seriesOf(
        { __name__: name, ...field.labels },
        times.map((at, row) => [at, cells[row]]),
      ),
    ];
  });
}

function seriesOf(labels: Json, pairsOfText: readonly (readonly unknown[])[]): Series {
  const readings = pairsOfText.flatMap(([at, value]): Reading[] => {
    const reading = [msSince1970(at), value === null ? Number.NaN : Number(value)] as const;
    return reading.every(Number.isFinite) ? [reading] : [];
  });
  return {
    labels: Object.fromEntries(
      Object.entries(labels).map(([label, word]) => [label, String(word).normalize("NFC")]),
    ),
    readings: readings.sort(([a], [b]) => a - b),
  };
}

/** Prometheus writes seconds, Grafana ms. */
function msSince1970(at: unknown): number {
  const time = Number(at);
  // A date without a zone would be read in that of the machine.
  if (Number.isNaN(time)) return Date.parse(/[zZ]$|[+-]\d\d:?\d\d$/.test(String(at)) ? String(at) : `${at}Z`);
  return time < SECONDS_BELOW ? 1000 * time : time;
}

/** Smallest time that must be in ms: in seconds, it would be in the year 5138. */
const SECONDS_BELOW = 1e11;

/** Series in a table, whose column names hold the labels: traces_service_graph_request_total{client="web", server="cart"}. */
function seriesInTable(text: string, file: string): Series[] {
  const table = readTimed(text, file, { originMs: 0, lengthMs: 0 });
  if ("member" in table || "problems" in table) {
    const { why = "it has no times" } = "problems" in table ? (table.problems[0] ?? {}) : table.problem;
    throw new InputError(`${file} cannot be read: ${why}. ${SAVE}`);
  }
  return tableColumns(table).flatMap((column): Series[] => {
    const labels = labelsIn(column.name);
    if (labels === undefined) return [];
    const read = readQuantities(table, { ...column, unit: undefined });
    if ("problems" in read)
      throw new InputError(
        `${file}: ${read.problems[0]?.found} is not a clear number in the column ${column.name}`,
      );
    if (read.quantities.some(({ unit }) => unit !== undefined))
      throw new InputError(
        `${file} has units in its values, which means that they are rounded: in Grafana, switch "Formatted data" off`,
      );
    const byRow = new Map(read.quantities.map(({ row, number }) => [row, number]));
    return [
      seriesOf(
        labels,
        table.rows.map((row, i) => [table.atMs[i], byRow.get(row) ?? null]),
      ),
    ];
  });
}

function labelsIn(name: string): Labels | undefined {
  const [, metric = "", inner] = /^"?([a-zA-Z_:][\w:]*)?\s*\{(.*)\}"?$/.exec(name.trim()) ?? [];
  if (inner === undefined) return undefined;
  const labels = [...inner.replaceAll('""', '"').matchAll(/(\w+)\s*[=:]\s*"((?:[^"\\]|\\.)*)"/g)];
  return {
    ...(metric === "" ? {} : { __name__: metric }),
    ...Object.fromEntries(labels.map(([, label, word]) => [label, word])),
  };
}

/**
 * Merges the readings of the same counter from several files, and those that several Prometheus servers or jobs took.
 *
 * @param ignored further labels that do not tell counters apart
 */
export function mergeCounters(all: readonly Counter[], ignored: readonly string[] = []): Counter[] {
  const merged = Map.groupBy(all, ({ name, labels }) => {
    const own = withoutScraper(new Map(Object.entries(labels))).filter(([label]) => !ignored.includes(label));
    return JSON.stringify([name, ...own.sort(([a], [b]) => (a < b ? -1 : 1))]);
  });
  return [...merged.values()].map((same) => {
    const [first] = same as [Counter];
    if (same.length === 1) return first;
    // Of two values at a time, the higher is the later.
    const byTime = new Map(same.flatMap(({ readings }) => readings).sort(([, a], [, b]) => a - b));
    const inOrder = [...byTime].sort(([a], [b]) => a - b);
    return { ...first, readings: inOrder.filter(([, value], i) => !isOlder(value, inOrder[i - 1]?.[1])) };
  });
}

/** Whether a value is slightly below the one before, because another server read it earlier. After a restart, it is far below. */
const isOlder = (value: number, before = 0): boolean => value < before && value > 0.9 * before;

/** The period from the first to the last reading. */
export function periodOf(counters: readonly Counter[]): Period {
  return {
    fromMs: min(counters, ({ readings }) => readings[0]?.[0]) ?? 0,
    toMs: max(counters, ({ readings }) => readings.at(-1)?.[0]) ?? 0,
  };
}

/** The two ends of a period, in UTC. */
export function periodText({ fromMs, toMs }: Period): string {
  const [from, to] = [fromMs, toMs].map((ms) => clockText("1970-01-01T00:00:00", ms).replace("T", " "));
  return `${from} to ${to} UTC`;
}

export const secondsOf = ({ fromMs, toMs }: Period): number => (toMs - fromMs) / 1000;

/** How much a counter grew between two readings. After a restart it counts from 0. */
export const growth = (before: number, value: number): number => (value < before ? value : value - before);

/**
 * How much a counter grew in a period. A reading may be missing at either end: there it grew as in between.
 */
export function increase({ readings }: Counter, { fromMs, toMs }: Period): number {
  const within = readings.filter(([at]) => at >= fromMs && at <= toMs);
  const first = within[0]?.[0] ?? 0;
  const last = within.at(-1)?.[0] ?? 0;
  const grown = sum(pairs(within), ([[, before], [, value]]) => growth(before, value));
  const stepMs = (last - first) / (within.length - 1);
  const missing = [first - fromMs, toMs - last].filter((ms) => ms <= MISSING_STEPS * stepMs);
  return grown === 0 ? 0 : grown * (1 + sum(missing) / (last - first));
}

/** A longer gap means that the counter did not exist. */
const MISSING_STEPS = 1.1;
