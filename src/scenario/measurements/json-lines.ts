import { pairs } from "d3-array";
import { isJsonRecord } from "../../result/resolved.ts";
import { loadTestTable } from "./load-test.ts";
import { firstLines, hasRequest, LOG_HEADER, type LoggedAt, type LogLine, logTable } from "./log-table.ts";
import { durationInFields } from "./request-duration.ts";
import { tableOfLines } from "./skipped-lines.ts";
import type { DataTable, TableRow } from "./table.ts";
import { pathIn, requestIn } from "./web-log.ts";

type Fields = ReadonlyMap<string, string>;

/** Names of log fields, most reliable first: those of nginx, Caddy, Traefik, Envoy and clouds. */
const TIMES =
  "startutc start_time time_iso8601 timestamp @timestamp ts time msec time_local requesttime datetime timegenerated date";
const METHODS = "method request_method requestmethod httpmethod verb cs-method";
const PATHS =
  "uri request_uri requesturi path request_path requestpath url request_url requesturl cs-uri-stem request req";
const STATUSES =
  "status status_code statuscode response_code responsecode response_status downstreamstatus sc-status code";
const [TIME, METHOD, PATH, STATUS] = [TIMES, METHODS, PATHS, STATUSES].map((names) => names.split(" ")) as [
  string[],
  string[],
  string[],
  string[],
];
/** Ends of other field names: ClientRequestURI, http.response.status_code. */
const ENDS = {
  time: /timestamp$|time$/,
  method: /method$/,
  path: /(?:uri|url|path)$/,
  status: /status(?:_?code)?$/,
};
/** Fields in which log collectors keep the line that a server wrote. */
const LINES = ["log", "message", "msg", "line", "@message", "textpayload"];

/** A log with a JSON object in each line, as a table; undefined for other texts. */
export function jsonLines(text: string, file: string): DataTable | undefined {
  const head = firstLines(text);
  const objects = head.map(objectIn).filter((object) => object !== undefined);
  const [first] = objects;
  if (first === undefined || 2 * objects.length < head.length) return undefined;
  const lines = text.split("\n");
  if (objects.some(isOfK6)) return k6Table(lines, file);
  if (["attack", "seq", "code", "latency"].every((name) => name in first))
    return loadTestTable(lines, file, (line) => {
      const { timestamp, latency, method, url, code } = objectIn(line) ?? {};
      return timestamp === undefined
        ? undefined
        : [String(timestamp), Number(latency) / 1e6, `${method} ${url}`, Number(code)];
    });
  const entryIn = (object: Record<string, unknown> | undefined) => object && requestOf(fieldsOf(object));
  const entries = objects.map(entryIn).filter((entry) => entry !== undefined);
  // The statistics of a response have fields such as execTime, but that makes it no log.
  const isResponse = objects.every(isOfPrometheus) || (objects.length === 1 && !entries.some(hasRequest));
  if (entries.length === 0 || isResponse || areRows(objects, entries)) return undefined;
  return logTable(lines, file, (line) => entryIn(objectIn(line)));
}

const isOfPrometheus = ({ data }: Record<string, unknown>): boolean =>
  isJsonRecord(data) && "resultType" in data;

/** Whether JSON objects are rows of a table: they have numbers, but no field of a request, and come at even intervals. */
function areRows(objects: readonly Record<string, unknown>[], entries: readonly LogLine[]): boolean {
  const isBare = !entries.some(hasRequest);
  const moments = [...new Set(entries.map(([time]) => Number(time) || Date.parse(time)))];
  const steps = pairs(moments, (a, b) => Math.abs(b - a));
  const isEven = steps.length > 1 && Math.max(...steps) < 1.1 * Math.min(...steps);
  const hasNumbers = objects.every((object) =>
    Object.values(object).some((value) => typeof value === "number"),
  );
  return isBare && isEven && hasNumbers;
}

/**
 * Splits a log that is a single JSON text into lines: a list of objects, or an answer of Loki, CloudWatch or Elasticsearch. Undefined for
 * other texts.
 */
export function linesOfJson(text: string): string | undefined {
  const json = /^\s*[{[]/.test(text) ? tryParseJson(text) : undefined;
  if (Array.isArray(json) && json.every(isJsonRecord))
    return json.map((entry) => JSON.stringify(entry)).join("\n");
  const lines: string[] = [];
  const collect = (node: unknown, isItem: boolean): void => {
    if (typeof node !== "object" || node === null) return;
    const line = Array.isArray(node) ? lineOfLoki(node) : undefined;
    if (line !== undefined) lines.push(line);
    else if (isItem && isJsonRecord(node) && requestOf(fieldsOf(node))?.[2]) lines.push(JSON.stringify(node));
    else for (const part of Object.values(node)) collect(part, Array.isArray(node));
  };
  try {
    collect(json, false);
  } catch (error) {
    // The JSON is nested too deeply to be a log.
    if (!(error instanceof RangeError)) throw error;
  }
  return lines.length === 0 ? undefined : lines.join("\n");
}

/** The line in an entry of Loki, if it is a request. A line of JSON without a date gets the time of the entry. */
function lineOfLoki([nanoseconds, line]: readonly unknown[]): string | undefined {
  if (typeof line !== "string") return undefined;
  const object = objectIn(line);
  if (object === undefined) return requestIn(line) && line;
  const [time = 0] = requestOf(fieldsOf(object)) ?? [];
  // Without a date, a field such as request_time is taken for the time.
  const dated = Number(time) < DATE_MIN_S ? { ...object, timestamp: nanoseconds } : object;
  const request = requestOf(fieldsOf(dated));
  return request && hasRequest(request) ? JSON.stringify(dated) : undefined;
}

/** Smaller numbers are no seconds since 1970. */
const DATE_MIN_S = 1e8;

/** The JSON value of a text; undefined if it is not JSON. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Fields in a line of LTSV, "time:...<tab>status:200"; undefined for other texts. */
function labelledIn(line: string): Record<string, string> | undefined {
  const fields = line.split("\t").map((cell) => /^([\w.@-]+):(.*)$/.exec(cell.trimEnd()));
  if (fields.length < 3 || fields.includes(null)) return undefined;
  const texts = fields.map((field): [string, string] => [field?.[1] ?? "", field?.[2] ?? ""]);
  return Object.fromEntries(texts.map(([name, text]) => [name, text.replace(/^\[(.*)\]$/, "$1")]));
}

/** The object in a line. A time before it, as in 2026/09/12 10:00:00.000 INFO {...}, becomes its timestamp. */
function objectIn(line: string): Record<string, unknown> | undefined {
  const labelled = line.startsWith("{") ? undefined : labelledIn(line);
  if (labelled !== undefined) return labelled;
  const start = line.indexOf("{");
  if (start < 0 || !/\}\s*,?\s*$/.test(line)) return undefined;
  const object = tryParseJson(line.slice(start).replace(/,\s*$/, "")) as Record<string, unknown> | undefined;
  const [time] = start === 0 ? [] : (/^\d{4}[-/]\d\d[-/]\d\d[T ][\d:.,]+\S*/.exec(line) ?? []);
  return object === undefined || time === undefined ? object : { timestamp: time, ...object };
}

/** Strings and numbers of an object and of objects inside it, by name in lower case: {"request": {"uri": "/"}} has a uri. */
function fieldsOf(object: Readonly<Record<string, unknown>>, fields = new Map<string, string>()): Fields {
  const within: Record<string, unknown>[] = [];
  for (const [name, value] of Object.entries(object)) {
    const lowerName = name.toLowerCase();
    if (typeof value === "string" || typeof value === "number") {
      fields.getOrInsert(lowerName, String(value));
    } else if (typeof value === "object" && value !== null && !/headers|cookie/.test(lowerName))
      if (!Array.isArray(value)) within.push(value as Record<string, unknown>);
  }
  for (const inner of within) fieldsOf(inner, fields);
  return fields;
}

function requestOf(fields: Fields): LogLine | undefined {
  /** Name and text of the first field with one of some names, or else with such an end of its name. */
  const firstOf = (
    names: readonly string[],
    end: RegExp,
    test = /./,
  ): readonly [name: string, text: string] => {
    const named = names.find((name) => test.test(fields.get(name) ?? ""));
    if (named !== undefined) return [named, fields.get(named) ?? ""];
    const isMeant = ([name, value]: readonly [string, string]) =>
      end.test(name) && !/refer/.test(name) && test.test(value);
    return [...fields].find(isMeant) ?? ["", ""];
  };
  for (const name of LINES) {
    const logged = requestIn(fields.get(name) ?? "");
    if (logged !== undefined && logged[1] !== "") return logged;
  }
  const date = fields.get("date");
  const timeOfDay = fields.get("time");
  const [timeName, time] =
    date !== undefined && /^\d+:/.test(timeOfDay ?? "")
      ? ["time", `${date} ${timeOfDay}Z`]
      : firstOf(TIME, ENDS.time, /\d/);
  if (time === "") return undefined;
  const [, target] = firstOf(PATH, ENDS.path);
  const [, method = firstOf(METHOD, ENDS.method)[1]] = /^([A-Z]+) \S/.exec(target) ?? [];
  return [
    time,
    method,
    pathIn(target).split(" ")[0] ?? "",
    firstOf(STATUS, ENDS.status, /^(?:\d{3}|0)$/)[1],
    durationInFields(fields),
    loggedAt(timeName, fields),
  ];
}

/** Whether a log entry has the time of the request's start or end, if its fields show it. */
function loggedAt(timeName: string, fields: Fields): LoggedAt {
  if (/start|creat|received/.test(timeName)) return "start";
  // nginx and Caddy
  const isSure =
    fields.has("request_time") || fields.has("reqtime") || fields.get("msg") === "handled request";
  return isSure ? "end" : "";
}

/** Names of columns that count requests. Their table has no row for a single request. */
const COUNTS = /^(?:counts?|requests|hits|rate|value|total|sum|records)\b|\bcounts?\b|\bmetric/i;

/** A log that was saved as a table, with columns for path and status, or for the line that the server wrote. */
export function logInTable(table: DataTable): DataTable | undefined {
  const { header, rows, file } = table;
  const names = header?.cells.map((name) => name.toLowerCase()) ?? [];
  const requestIn = ({ cells }: TableRow) =>
    requestOf(new Map(names.map((name, i) => [name, cells[i] ?? ""])));
  const [, , path = "", status = ""] = (rows[0] && requestIn(rows[0])) ?? [];
  if (path === "" || status === "" || names.some((name) => COUNTS.test(name))) return undefined;
  const requests = rows.flatMap((row): TableRow[] => {
    const cells = requestIn(row);
    return cells === undefined ? [] : [{ line: row.line, cells }];
  });
  return { ...table, file, header: { line: header?.line ?? 1, cells: LOG_HEADER }, rows: requests };
}

/** The output of `k6 run --out json`, in the columns of k6's CSV. Lines of type "Metric" hold no sample. */
function k6Table(lines: readonly string[], file: string): DataTable {
  return tableOfLines(lines, file, ["metric_name", "timestamp", "metric_value", ...K6_TAGS], (line) => {
    const { type, metric, data: { time, value, tags = {} } = {} }: K6Point = objectIn(line) ?? {};
    if (type === "Point" && metric !== undefined && time !== undefined)
      return [metric, time, String(value), ...K6_TAGS.map((tag) => tags?.[tag] ?? "")];
    return type === "Metric" ? "none" : undefined;
  });
}

const K6_TAGS = ["error_code", "name", "url", "group", "status"];

interface K6Point {
  readonly type?: string;
  readonly metric?: string;
  readonly data?: {
    readonly time?: string;
    readonly value?: number;
    readonly tags?: Readonly<Record<string, string>> | null;
  };
}

const isOfK6 = (object: Readonly<Record<string, unknown>>) =>
  (object.type === "Metric" || object.type === "Point") && "metric" in object && "data" in object;
