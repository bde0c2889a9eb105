/** Which simulated value each Prometheus metric stands for: a table of well-known names, and the reader for a team's own names. */
import { LineCounter, parseDocument } from "yaml";
import { nearest } from "../../../result/text/nearest.ts";
import { InputError } from "../../../scenario/input-error.ts";
import type { Selector } from "./promql.ts";
import type { Reason } from "./reasons.ts";
import type { RuleFile } from "./rules.ts";

interface Exported {
  /** A label for whose values the exporter writes separate series. A rule without `sum` depends on it, even if it does not name it. */
  readonly per?: string;
}

/** Attempts, as a counter or a histogram. */
export interface RequestMetric extends Exported {
  readonly is: "requests";
  /**
   * The component that counts. A service does not count attempts that it refuses before a thread takes them. The proxies of a mesh count them on
   * both sides. Default: the gateway, or each service if the rule tells services or servers apart.
   */
  readonly at?: "gateway" | "service" | "proxy";
  /** The label with the status; default: the label that the rules use. "none": the metric has no such label. */
  readonly code?: string;
  /** A regular expression: only attempts with these statuses count. */
  readonly only?: string;
  /** Durations are in this many units a second: 1000 for milliseconds. */
  readonly unit: number;
}

/** A level over time, such as threads in use: a column of the tables that a run writes. */
export interface LevelMetric extends Exported {
  readonly is: "level";
  /** The table, such as "services", and its column without the unit. */
  readonly family: string;
  readonly metric: string;
  /** A column that takes its place in the components that have it. */
  readonly preferred?: string;
  /** Factor from the column to the metric: a number, or keys of the service, such as "servers*threads". */
  readonly times: number | string;
  /** Whether the metric is the level at full utilisation, such as the size of a pool. */
  readonly isLimit?: boolean;
  /** The metric is the lag of a database's replica: that of the writes which it has received, or of all. */
  readonly lagOf?: "received" | "all";
}

export type Metric = RequestMetric | LevelMetric;

const REQUESTS: RequestMetric = { is: "requests", unit: 1 };
const GATEWAY: RequestMetric = { ...REQUESTS, at: "gateway" };
const SERVICE: RequestMetric = { ...REQUESTS, at: "service" };
const MESH: RequestMetric = { ...REQUESTS, at: "proxy" };
const level = (family: string, metric: string, times: number | string = 1): LevelMetric => ({
  is: "level",
  family,
  metric,
  times,
});

const BACKENDS: RequestMetric = { ...GATEWAY, per: "backend" };
const THREADS: LevelMetric = { ...level("services", "threadsUtilisation", "threads"), per: "instance" };
const LAG = level("replicas", "lagMs", 0.001);
/** Envoy has a counter by class of status, counters of all attempts, and one of timeouts. */
const envoy = (names: string, metric: RequestMetric): [string, Metric][] => [
  [`${names}_rq_xx`, { ...metric, code: "envoy_response_code_class" }],
  [`${names}_rq_(completed|total)`, { ...metric, code: "none" }],
  [`${names}_rq_timeout`, { ...metric, code: "none", only: "504" }],
];

/** Well-known names, as regular expressions for the whole name, and what each measures. */
const WELL_KNOWN: readonly (readonly [names: string, metric: Metric])[] = [
  ["(nginx_http|traefik_entrypoint)_requests_total|haproxy_frontend_http_responses_total", GATEWAY],
  ["(nginx_http|caddy_http|traefik_entrypoint)_request_duration_seconds_(bucket|sum|count)", GATEWAY],
  ["caddy_http_requests_total", { ...GATEWAY, code: "none" }],
  ["(kong_http|traefik_(service|backend))_requests_total|nginx_ingress_controller_requests", BACKENDS],
  [
    "(nginx_ingress_controller|kong|traefik_(service|backend))_request_duration_seconds_(bucket|sum|count)",
    BACKENDS,
  ],
  ["haproxy_backend_http_responses_total", BACKENDS],
  ["haproxy_server_http_responses_total", { ...GATEWAY, per: "server" }],
  ...envoy("envoy_http_downstream", GATEWAY),
  ...envoy("envoy_cluster_upstream", BACKENDS),
  ["istio_requests_total", MESH],
  ["istio_request_duration_milliseconds_(bucket|sum|count)", { ...MESH, unit: 1000 }],
  ["request_total", { ...MESH, code: "none" }],
  ["request_errors_total", { ...MESH, code: "none", only: "5.." }],
  ["response_total", { ...MESH, code: "classification" }],
  ["response_latency_ms_(bucket|sum|count)", { ...MESH, unit: 1000 }],
  ["http_requests_total|http_request_duration_seconds_(bucket|sum|count)", { ...REQUESTS, per: "handler" }],
  ["django_http_responses_total_by_status_total", SERVICE],
  ["django_http_responses_total_by_status_view_method_total", { ...SERVICE, per: "view" }],
  ["http_server_requests_seconds_(bucket|sum|count)", { ...SERVICE, per: "uri" }],
  ["http_server_request_duration_seconds_(bucket|sum|count)", { ...SERVICE, per: "http_route" }],
  ["tomcat_threads_busy_threads|jetty_threads_busy", THREADS],
  ["tomcat_threads_config_max_threads", { ...THREADS, isLimit: true }],
  ["process_cpu_usage|system_cpu_usage", { ...level("services", "coresUtilisation"), per: "instance" }],
  ["kafka_consumergroup_lag", { ...level("queues", "depth"), per: "partition" }],
  ["kafka_consumergroup_lag_sum", level("queues", "depth")],
  [
    "rabbitmq_queue_messages_ready|sidekiq_queue_(size|enqueued_jobs)",
    { ...level("queues", "depth"), preferred: "ready" },
  ],
  // Both are 0 while a replica has applied all that it has received, even if its line is cut.
  ["pg_replication_lag_seconds|mysql_slave_status_seconds_behind_master", { ...LAG, lagOf: "received" }],
  // The older name in postgres_exporter is the time since the last transaction that was applied.
  ["pg_replication_lag", { ...LAG, lagOf: "all" }],
];

const PATTERNS = WELL_KNOWN.map(([names, metric]) => ({ names: new RegExp(`^(?:${names})$`), metric }));

/** What metrics measure, by name: first those that the user names, then well-known ones. */
export class Metrics {
  private readonly userMetrics: ReadonlyMap<string, Metric>;

  constructor(userMetrics: ReadonlyMap<string, Metric> = new Map()) {
    this.userMetrics = userMetrics;
  }

  of(name: string): Metric | undefined {
    return this.userMetrics.get(name) ?? PATTERNS.find(({ names }) => names.test(name))?.metric;
  }

  /** Why a series cannot be simulated; undefined if it can. */
  readonly whyUnknown = ({ name, range }: Pick<Selector, "name" | "range">): Reason | undefined => {
    const metric = this.of(name);
    if (metric === undefined) return { kind: "metric", what: name || "series without a name" };
    // A counter's value depends on when its server started.
    return metric.is === "requests" && range === undefined ? { kind: "counter", what: name } : undefined;
  };
}

const KEYS = {
  requests: ["is", "at", "code", "only", "unit"],
  level: ["is", "family", "metric", "times"],
} as const;

/**
 * Reads a file with a team's own metric names: `checkout_calls_total: {is: requests, code: result_code}`.
 *
 * @throws InputError with the file and the wrong entry
 */
export function readMetrics({ file, text }: RuleFile): Map<string, Metric> {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines, prettyErrors: false });
  const placeAt = (offset: number) => `${file}:${lines.linePos(offset).line}`;
  const [error] = document.errors;
  if (error !== undefined) throw new InputError(`${placeAt(error.pos[0])}: ${error.message}`);
  const content: unknown = document.toJS();
  if (typeof content !== "object" || content === null || Array.isArray(content))
    throw new InputError(
      `${file}: expected a line for each metric, such as "checkout_calls_total: requests"`,
    );
  return metricsOf(content as Record<string, unknown>, (name) => {
    const { range } = (document.get(name, true) ?? {}) as { range?: readonly number[] };
    return placeAt(range?.[0] ?? 0);
  });
}

/** Metrics by name. @param placeOf where a name is, for error messages */
export const metricsOf = (
  content: Readonly<Record<string, unknown>>,
  placeOf: (name: string) => string,
): Map<string, Metric> =>
  new Map(
    Object.entries(content).map(([name, value]) => [name, metricOf(value, `${placeOf(name)}: ${name}`)]),
  );

type Entry = Readonly<Record<string, unknown>>;

/** Checks one entry of the user's file. `name: requests` is short for `name: {is: requests}`. */
function metricOf(value: unknown, place: string): Metric {
  const entry = typeof value === "string" ? { is: value } : ((value ?? {}) as Entry);
  const { is: kind } = entry;
  if (kind !== "requests" && kind !== "level")
    throw new InputError(
      `${place}: found ${JSON.stringify(kind) ?? "nothing"}, expected "requests", or "level" with a family and a metric`,
    );
  checkKeys(entry, KEYS[kind], place);
  return kind === "level" ? levelMetricOf(entry, place) : requestMetricOf(entry, place);
}

function checkKeys(entry: Entry, allowedKeys: readonly string[], place: string): void {
  const unknownKey = Object.keys(entry).find((key) => !allowedKeys.includes(key));
  if (unknownKey === undefined) return;
  const similarKey = nearest(unknownKey, allowedKeys);
  const hint =
    similarKey === undefined ? `expected ${allowedKeys.join(", ")}` : `did you mean "${similarKey}"?`;
  throw new InputError(`${place}: the key "${unknownKey}" is unknown, ${hint}`);
}

function levelMetricOf(entry: Entry, place: string): LevelMetric {
  const family = optionalText(entry, "family", place);
  const metric = optionalText(entry, "metric", place);
  if (family === undefined || metric === undefined)
    throw new InputError(
      `${place}: expected a family and a metric, such as {is: level, family: services, metric: threadsUtilisation}`,
    );
  const { times = 1 } = entry;
  if (typeof times !== "number" && typeof times !== "string")
    throw new InputError(`${place}: times: expected a number, or keys of a service such as servers*threads`);
  return level(family, metric, times);
}

function requestMetricOf(entry: Entry, place: string): RequestMetric {
  const { at, unit = "s" } = entry;
  if (at !== undefined && at !== "gateway" && at !== "service")
    throw wrongValue(place, "at", at, "gateway or service");
  if (unit !== "s" && unit !== "ms") throw wrongValue(place, "unit", unit, "s or ms");
  const code = optionalText(entry, "code", place);
  const only = optionalText(entry, "only", place);
  if (only !== undefined && !isRegExp(only))
    throw wrongValue(place, "only", only, "a regular expression such as 5..");

  let metric: RequestMetric = { is: "requests", unit: unit === "ms" ? 1000 : 1 };
  if (at !== undefined) metric = { ...metric, at };
  if (code !== undefined) metric = { ...metric, code };
  if (only !== undefined) metric = { ...metric, only };
  return metric;
}

function optionalText(entry: Entry, key: string, place: string): string | undefined {
  const value = entry[key];
  if (value === undefined || typeof value === "string") return value;
  throw wrongValue(place, key, value, "a text");
}

const wrongValue = (place: string, key: string, value: unknown, expected: string): InputError =>
  new InputError(`${place}: ${key}: found ${JSON.stringify(value)}, expected ${expected}`);

function isRegExp(text: string): boolean {
  try {
    new RegExp(text);
    return true;
  } catch {
    return false;
  }
}
