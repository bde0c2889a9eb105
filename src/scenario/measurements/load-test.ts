import { printZone } from "../units/zone.ts";
import { parseDate } from "./parse-date.ts";
import { tableOfLines } from "./skipped-lines.ts";
import type { DataTable, TableRow } from "./table.ts";

/** How a load generator writes its table, which has a row for each request. Names are in lower case, but for `columns`. */
interface LoadTest {
  /** Column names as written. The first three identify the load generator. */
  readonly columns: readonly string[];
  readonly time: string;
  /** Column with the duration of the whole request. */
  readonly took: string;
  /** Units of columns whose names have none. */
  readonly units: Readonly<Record<string, string>>;
  /** Columns that name the request. */
  readonly labels: readonly string[];
  /** Column that marks failed requests, and its text for them. */
  readonly failed: readonly [column: string, text: RegExp];
  /** Whether its times are those of the requests' ends. */
  readonly savesEnd?: boolean;
  /** Whether each of its users waits for an answer before the next request. */
  readonly isClosed?: boolean;
  /** Name of the load generator, if it writes no row for a request without an answer, as when a connection fails. */
  readonly onlyAnswers?: string;
}

const JMETER: LoadTest = {
  columns:
    "timeStamp,elapsed,label,responseCode,responseMessage,threadName,dataType,success,failureMessage,bytes,sentBytes,URL,Latency,IdleTime,Connect".split(
      ",",
    ),
  time: "timestamp",
  took: "elapsed",
  units: { elapsed: "ms", latency: "ms", connect: "ms", idletime: "ms" },
  labels: ["label", "url"],
  failed: ["success", /^false$/i],
};
const K6: LoadTest = {
  columns: "metric_name,timestamp,metric_value,error,error_code,group,method,name,status,url".split(","),
  time: "timestamp",
  took: "metric_value",
  units: {},
  labels: ["name", "url", "group"],
  failed: ["error_code", /./],
  savesEnd: true,
};
/** `hey -o csv` */
const HEY: LoadTest = {
  columns: ["response-time", "status-code", "offset"],
  time: "offset",
  took: "response-time",
  units: { offset: "s", "response-time": "s" },
  labels: [],
  failed: ["status-code", /^(?:[45]..|0)$/],
  isClosed: true,
  onlyAnswers: "hey",
};
/** `oha --output-format csv` */
const OHA: LoadTest = {
  columns: ["request-start", "request-duration", "status"],
  time: "request-start",
  took: "request-duration",
  units: { "request-start": "s", "request-duration": "s", "response-delay": "s" },
  labels: [],
  failed: ["status", /^[45]..$/],
  isClosed: true,
  onlyAnswers: "oha",
};
/** `ab -g FILE`, without failed requests. */
const AB: LoadTest = {
  columns: ["seconds", "ctime", "dtime", "ttime", "wait"],
  time: "seconds",
  took: "ttime",
  units: { ctime: "ms", dtime: "ms", ttime: "ms", wait: "ms" },
  labels: [],
  failed: ["", /./],
  isClosed: true,
  onlyAnswers: "ab",
};

/** `vegeta encode --to csv` */
const VEGETA: LoadTest = {
  columns: "timestamp,code,latency [ns],bytes_out,bytes_in,error,body,attack,seq,method,url".split(","),
  time: "timestamp",
  took: "latency [ns]",
  units: {},
  labels: ["url"],
  failed: ["code", /^(?:[45]..|0)$/],
};

/** Column names in a load generator's own spelling, if somebody changed it: "Metric Name". */
export function originalNames(names: readonly string[]): readonly string[] {
  const plain = (name: string) => name.toLowerCase().replace(/[^a-z\d]+/g, "");
  for (const { columns } of [JMETER, K6, HEY, OHA]) {
    const spellings = new Map(columns.map((name) => [plain(name), name]));
    const spelled = names.map((name) => spellings.get(plain(name)) ?? name);
    if (columns.slice(0, 3).every((name) => spelled.includes(name))) return spelled;
  }
  return names;
}

/** The load generator that writes these columns, if any. */
export function loadTest(names: readonly string[]): LoadTest | undefined {
  // `selectMetric` may have added a unit.
  const lowerCase = names.map((name) => name.toLowerCase().replace(/ \[ms\]$/, ""));
  return [JMETER, HEY, OHA, VEGETA, K6, AB].find(({ columns }) =>
    columns.slice(0, 3).every((name) => lowerCase.includes(name.toLowerCase())),
  );
}

/** Unit of a column whose name has none. Locust's history has a row for each kind of request and moment, all times in ms. */
export function unitIn(name: string, names: readonly string[]): string | undefined {
  const units = loadTest(names)?.units;
  if (units !== undefined) return units[name.toLowerCase()];
  const isOfTimes = /^\d[\d.]*%$|^total \w+ response time$/i.test(name);
  return isOfTimes && names.some((column) => /^user count$/i.test(column)) ? "ms" : undefined;
}

/** A request in the output of a load generator. */
type Sample = readonly [time: string, tookMs: number, label: string, status: number];

/** The requests of a load generator that writes no table, in JMeter's columns. */
export function loadTestTable<Line>(
  lines: readonly Line[],
  file: string,
  sampleIn: (line: Line) => Sample | undefined | "none",
): DataTable {
  return tableOfLines(lines, file, ["timeStamp", "elapsed", "label", "responseCode", "success"], (line) => {
    const sample = sampleIn(line);
    if (sample === undefined || sample === "none") return sample;
    const [time, tookMs, label, status] = sample;
    return [time, String(tookMs), label, String(status), String(status > 0 && status < 400)];
  });
}

/** Gatling's simulation.log. Only its rows of requests count, which have two Unix times side by side. */
export function gatlingLog(text: string, file: string): DataTable | undefined {
  if (!/^(?:RUN|USER|REQUEST|ASSERTION)\t/.test(text)) return undefined;
  return loadTestTable(text.split("\n"), file, (line) => {
    if (/^(?:RUN|USER|GROUP|ASSERTION|ERROR)\t/.test(line)) return "none";
    const [, label = "", start = "", end = "", status] =
      /^REQUEST\t(?:.*\t)?([^\t]+)\t(\d{13})\t(\d{13})\t(OK|KO)/.exec(line) ?? [];
    return status === undefined
      ? undefined
      : [start, Number(end) - Number(start), label, status === "OK" ? 200 : 500];
  });
}

interface GhzReport {
  readonly options?: { readonly call?: string; readonly concurrency?: number; readonly rps?: number };
  /** Requests, each with its latency [ns]. */
  readonly details?: readonly { timestamp: string; latency: number; status: string }[];
}

/** The output of `ghz -O json`: a summary that lists all requests. */
export function ghzReport(text: string, file: string): DataTable | undefined {
  if (!/^\s*\{/.test(text) || !/"details":\s*\[\s*\{\s*"timestamp"/.test(text)) return undefined;
  try {
    const { options, details = [] } = JSON.parse(text) as GhzReport;
    const table = loadTestTable(details, file, ({ timestamp, latency, status }) => [
      timeBefore(timestamp, latency / 1e6),
      latency / 1e6,
      options?.call ?? "",
      status === "OK" ? 200 : 500,
    ]);
    return options?.rps ? table : { ...table, users: options?.concurrency };
  } catch {
    return undefined;
  }
}

/** A time before another in the same zone, because ghz saves the end of a request. */
function timeBefore(time: string, ms: number): string {
  const { atMs, aheadMs } = parseDate(time, "ymd") ?? {};
  if (atMs === undefined) return time;
  const zone = aheadMs === undefined ? "" : printZone(aheadMs);
  return `${new Date(atMs - ms).toISOString().slice(0, -1)}${zone}`;
}

/** The column names that a table lacks, if its first row shows which load generator wrote it. */
export function missingNames(row: readonly string[]): { tool: string; names: readonly string[] } | undefined {
  const [time = "", took = "", ...others] = row;
  if (/^\d{13}$/.test(time) && /^\d+$/.test(took) && /^(?:true|false)$/.test(others[5] ?? ""))
    return { tool: "JMeter", names: JMETER.columns.slice(0, 8) };
  if (/^\d{19}$/.test(time) && /^\d{1,3}$/.test(took) && /^\d+$/.test(others[0] ?? "") && row.length >= 11)
    return { tool: "Vegeta", names: VEGETA.columns };
  return undefined;
}

/** Metrics that k6 measures in milliseconds. */
const K6_TIMES = /duration|blocked|connecting|handshaking|sending|waiting|receiving|ping/;

/**
 * Selects the rows of one metric, because k6 writes a row for each metric of a request: the metric that `word` names, or else the
 * duration of the whole request. Other tables stay unchanged.
 *
 * @param isPart whether other parts of the file may have the metric
 * @param ofFirstPart the metric that was selected in the first part of the file
 * @returns also `word`, unless it names a metric
 */
export function selectMetric(
  table: DataTable,
  word: string | undefined,
  isPart: boolean,
  ofFirstPart?: string,
): { table: DataTable; word: string | undefined } {
  const { header, rows, file, notes = [] } = table;
  const names = header?.cells ?? [];
  if (header === undefined || loadTest(names) !== K6) return { table, word };
  const metricIndex = names.indexOf("metric_name");
  const rowsOf = (name: string | undefined) => rows.filter(({ cells }) => cells[metricIndex] === name);
  const selected = rowsOfMetric(rowsOf, word, ofFirstPart);
  // A whole file with a single metric has been filtered already, so any metric will do.
  const isFiltered = !isPart && new Set(rows.map(({ cells }) => cells[metricIndex])).size === 1;
  const chosenRows = selected.length === 0 && isFiltered ? rows : selected;
  const metric = chosenRows[0]?.cells[metricIndex];
  const isDuration = K6_TIMES.test(metric ?? "");
  const cells = names.map((name) => (isDuration && name === "metric_value" ? `${name} [ms]` : name));

  const valueIndex = names.indexOf("metric_value");
  const mostUsers = rowsOf("vus").reduce((most, row) => Math.max(most, Number(row.cells[valueIndex])), 0);
  // Only an executor with a rate of its own drops iterations, so the test had no fixed number of users.
  const isDropping = rowsOf("dropped_iterations").length > 0;
  const users = isDropping ? undefined : mostUsers || undefined;
  const allNotes = [...notes];
  if (isDropping)
    allNotes.push(
      `${file}: k6 dropped iterations, as it had too few virtual users: more requests were planned than sent`,
    );
  const isMetricName = word === "http_reqs" || rowsOf(word).length > 0;
  return {
    table: { ...table, rows: chosenRows, metric, header: { ...header, cells }, users, notes: allNotes },
    word: isMetricName ? undefined : word,
  };
}

/** The rows of the metric that `word` names, or else of the first usual metric that the table has. */
function rowsOfMetric(
  rowsOf: (metric: string | undefined) => TableRow[],
  word: string | undefined,
  ofFirstPart: string | undefined,
): TableRow[] {
  const usual = ofFirstPart ? [ofFirstPart] : ["http_req_duration", "http_reqs", "grpc_req_duration"];
  // The rows of durations count the same requests as those of `http_reqs`, and say more.
  const metrics = word === "http_reqs" ? usual : [word, ...usual];
  return metrics.map(rowsOf).find((rows) => rows.length > 0) ?? [];
}

/** Whether a row sums up other rows, as JMeter writes for each Transaction Controller. */
export function isTransaction(names: readonly string[]): (cells: readonly string[]) => boolean {
  const message = names.findIndex((name) => name.toLowerCase() === "responsemessage");
  return (cells) => (cells[message] ?? "").startsWith("Number of samples in transaction");
}

/** JMeter names the sub-results of a sample, such as its redirects and embedded resources, by its label and a number: "login-0". */
const SUB_RESULT = /^(.+)-\d+$/;

/** Finds JMeter's sub-results, and the rows of their parents, which sum them up. A long file is read in several tables. */
export class SubResults {
  /** The labels of all parents so far. */
  private readonly parentLabels = new Set<string>();

  /** Returns the tests for the rows of the next table. A parent has the thread and the start of its first sub-result. */
  in({ header, rows }: DataTable): Record<"isParent" | "isSubResult", (cells: readonly string[]) => boolean> {
    const names = (header?.cells ?? []).map((name) => name.toLowerCase());
    if (loadTest(names) !== JMETER) return { isParent: () => false, isSubResult: () => false };
    const label = names.indexOf("label");
    const time = names.indexOf(JMETER.time);
    const thread = names.indexOf("threadname");
    const sampleOf = (cells: readonly string[], name = cells[label]) =>
      `${name}\n${cells[time]}\n${cells[thread]}`.normalize("NFKC");
    const firstSubResults = new Set(
      rows.filter(({ cells }) => cells[label]?.endsWith("-0")).map(({ cells }) => sampleOf(cells)),
    );
    const isParent = (cells: readonly string[]) =>
      firstSubResults.size > 0 && firstSubResults.has(sampleOf(cells, `${cells[label]}-0`));
    for (const { cells } of rows) if (isParent(cells)) this.parentLabels.add(cells[label] ?? "");
    return {
      isParent,
      isSubResult: (cells) =>
        this.parentLabels.size > 0 && this.parentLabels.has(SUB_RESULT.exec(cells[label] ?? "")?.[1] ?? ""),
    };
  }
}
