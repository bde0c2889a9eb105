/**
 * Builds a system's call graph from saved Prometheus counters. An *edge* is all calls, or all messages, from one service to another.
 *
 *     1. read the counters of Istio, or else of a service graph, into one form (`CallSeries`)
 *     2. group the series into edges, and find the busiest period of the requests that enter the system
 *     3. total each edge's calls, failures and durations
 *     4. join the callers outside the system into one
 */
import { group, max, sum } from "d3-array";
import { InputError } from "../scenario/input-error.ts";
import { busiestPeriod } from "./busiest-period.ts";
import type { CallSeries } from "./call-series.ts";
import { graphSeries } from "./graph-series.ts";
import { istioSeries, withKnownCallers } from "./istio-series.ts";
import { type Counter, increase, type Period, periodOf, secondsOf } from "./saved-counters.ts";

/** Calls from one service to another, as measured. */
export interface MeasuredCalls {
  /** The caller; undefined for callers outside the system. */
  readonly from: string | undefined;
  readonly to: string;
  readonly count: number;
  readonly failed: number;
  /** The number of calls if their rate had always been that of the system's peak. At least `count`, so that a rare call stays. */
  readonly peakCount: number;
  /** How long the caller waited for an answer, in the mean [ms]; undefined if it was not measured. */
  readonly waitMs: number | undefined;
  /** How long the called service took, in the mean [ms]; undefined if it was not measured. */
  readonly tookMs: number | undefined;
  /** Whether these are messages, for which the sender does not wait. */
  readonly isMessage: boolean;
  /** Whether the called service is a database or another system without measurements of its own. */
  readonly isUnseen: boolean;
  /** Whether the number of requests from outside was not measured, so that it is estimated as that of the caller's most frequent call. */
  readonly isAssumed?: boolean;
}

export interface Traffic {
  readonly calls: readonly MeasuredCalls[];
  readonly period: Period;
  /** The highest rate of requests from outside, as a multiple of the mean rate. */
  readonly peak: number;
  /** Namespace of each service, where the metrics name it. */
  readonly namespaces: ReadonlyMap<string, string>;
  readonly isOfIstio: boolean;
  /** Callers that no service calls, so that they are outside the system. */
  readonly outside: readonly string[];
  readonly notes: readonly string[];
}

/**
 * Reads the calls between services from the counters of a service graph or of Istio; undefined if there are none.
 *
 * @param known names of services that belong to the system, even if no metrics show requests to them
 * @param isInMs whether the durations that are called seconds are milliseconds
 */
export function callsIn(
  counters: readonly Counter[],
  known: ReadonlySet<string> = new Set(),
  isInMs = false,
): Traffic | undefined {
  const istio = istioSeries(counters);
  const isOfIstio = istio.series.length > 0;
  const { series, namespaces } = isOfIstio ? istio : graphSeries(counters, isInMs);
  if (series.length === 0) return undefined;
  const period = periodOf(series.map(({ counter }) => counter));
  const edges = edgesWithCalls(isOfIstio ? withKnownCallers(series, period) : series, period);
  const { peak, busiest } = busiestPeriod(enteringCounters(edges, period), period);
  const { corrected, notes } = correctSwappedLatencies(edges.map((edge) => callsOf(edge, period, busiest)));
  const { calls, outside } = withRequestsFromOutside(corrected, known);
  return { calls, period, peak, namespaces, isOfIstio, outside, notes };
}

type Edge = readonly CallSeries[];

const MESSAGES = "messaging_system";

function edgesWithCalls(series: readonly CallSeries[], period: Period): Edge[] {
  const edges = group(series, ({ from, to, type }) => JSON.stringify([from ?? null, to, type === MESSAGES]));
  return [...edges.values()].filter((edge) => countingSeries(edge, period).length > 0);
}

/** The counters of the requests that enter the system: no service calls their callers. */
function enteringCounters(edges: readonly Edge[], period: Period): Counter[] {
  const called = new Set(edges.flat().map(({ to }) => to));
  return edges
    .flatMap((edge) => countingSeries(edge, period))
    .filter(({ from = "" }) => !called.has(from))
    .map(({ counter }) => counter);
}

const totalOf = (series: readonly CallSeries[], period: Period): number =>
  sum(series, ({ factor, counter }) => factor * increase(counter, period));

/** The counters with the number of calls. Some users save only the durations, whose counts are the same number. */
const countingSeries = (edge: Edge, period: Period): CallSeries[] =>
  ["calls", "answers", "waits"]
    .map((wanted) => edge.filter(({ metric }) => metric === wanted))
    .find((same) => totalOf(same, period) > 0) ?? [];

function callsOf(edge: Edge, period: Period, busiest: Period): MeasuredCalls {
  const total = (wanted: CallSeries["metric"]) =>
    totalOf(
      edge.filter(({ metric }) => metric === wanted),
      period,
    );
  const mean = (whole: number, count: number) => (count > 0 && whole > 0 ? whole / count : undefined);
  const [{ from, to }] = edge as [CallSeries];
  requireOneCluster(edge);
  const counted = countingSeries(edge, period);
  const count = totalOf(counted, period);
  const types = new Set(edge.map(({ type }) => type));
  const waitMs = mean(total("waitMs"), total("waits"));
  const tookMs = mean(total("tookMs"), total("answers"));
  return {
    from,
    to,
    count,
    peakCount: Math.max(count, totalOf(counted, busiest) * (secondsOf(period) / secondsOf(busiest))),
    failed: total("failed"),
    waitMs,
    // If the called system was not measured, its time is the caller's wait.
    tookMs: tookMs ?? waitMs,
    isMessage: types.has(MESSAGES),
    isUnseen: types.has("database") || (types.has("virtual_node") && tookMs === undefined),
  };
}

function requireOneCluster(edge: Edge): void {
  const [{ from, to }] = edge as [CallSeries];
  const clusters = [...new Set(edge.flatMap(({ counter }) => counter.labels.cluster ?? []))];
  if (clusters.length > 1)
    throw new InputError(
      `The calls of ${from ?? "users"} to ${to} were measured in the clusters ${clusters.join(" and ")}: save the metrics of one cluster, with {cluster="${clusters[0]}"}`,
    );
}

/**
 * A caller that no service calls is outside the system, such as a load generator, a gateway or a scheduled job. But a `known` caller belongs
 * to the system, so requests to it are assumed.
 */
function withRequestsFromOutside(
  calls: readonly MeasuredCalls[],
  known: ReadonlySet<string>,
): Pick<Traffic, "calls" | "outside"> {
  const called = new Set(calls.map(({ to }) => to));
  const outside = new Set<string>();
  const assumed: MeasuredCalls[] = [];
  for (const [caller, outgoing] of group(calls, ({ from }) => from)) {
    if (caller === undefined || called.has(caller)) continue;
    if (known.has(caller)) assumed.push(assumedRequests(caller, outgoing));
    else outside.add(caller);
  }
  const isOutside = (from: string | undefined) => from === undefined || outside.has(from);
  return { calls: [...mergedOutside(calls, isOutside), ...assumed], outside: [...outside] };
}

/** The requests to a service of which only the outgoing calls were measured. */
function assumedRequests(service: string, outgoing: readonly MeasuredCalls[]): MeasuredCalls {
  return {
    from: undefined,
    to: service,
    count: max(outgoing, ({ count }) => count) ?? 0,
    peakCount: max(outgoing, ({ peakCount }) => peakCount) ?? 0,
    failed: 0,
    waitMs: undefined,
    tookMs: undefined,
    isMessage: false,
    isUnseen: false,
    isAssumed: true,
  };
}

/** Joins the calls of all callers outside the system. */
function mergedOutside(
  calls: readonly MeasuredCalls[],
  isOutside: (from: string | undefined) => boolean,
): MeasuredCalls[] {
  const inside = calls.filter(({ from }) => !isOutside(from));
  const entering = group(
    calls.filter(({ from }) => isOutside(from)),
    ({ to }) => to,
  );
  const joined = [...entering.values()].map((toService): MeasuredCalls => {
    const count = sum(toService, (call) => call.count);
    return {
      ...(toService[0] as MeasuredCalls),
      from: undefined,
      waitMs: undefined,
      count,
      peakCount: sum(toService, ({ peakCount }) => peakCount),
      failed: sum(toService, ({ failed }) => failed),
      tookMs: sum(toService, (call) => call.count * (call.tookMs ?? 0)) / count || undefined,
    };
  });
  return [...joined, ...inside];
}

function correctSwappedLatencies(calls: readonly MeasuredCalls[]) {
  if (!hasSwappedLatencies(calls)) return { corrected: calls, notes: [] };
  return {
    corrected: calls.map((call) => ({ ...call, waitMs: call.tookMs, tookMs: call.waitMs })),
    notes: [
      "The OpenTelemetry Collector swapped client and server latencies, as versions before 0.109 do. The import swapped them back",
    ],
  };
}

const SWAPPED_SHARE_MIN = 0.8;

/**
 * A caller waits at least as long as the called service works. If most measurements show the opposite, client and server times were
 * exchanged.
 */
function hasSwappedLatencies(calls: readonly MeasuredCalls[]): boolean {
  const compared = calls.filter(
    ({ waitMs, tookMs, isMessage }) =>
      !isMessage && waitMs !== undefined && tookMs !== undefined && waitMs !== tookMs,
  );
  const wrong = compared.filter(({ waitMs = 0, tookMs = 0 }) => waitMs < tookMs);
  return compared.length > 1 && wrong.length > SWAPPED_SHARE_MIN * compared.length;
}
