import { greatest, group, max, pairs, rollup, sort, sum } from "d3-array";
import { InputError } from "../scenario/input-error.ts";
import { graphNames } from "./graph-names.ts";
import {
  type Counter,
  growth,
  increase,
  type Labels,
  mergeCounters,
  type Period,
  periodOf,
  secondsOf,
} from "./saved-counters.ts";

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

/** The calls between two services that a counter belongs to. */
interface Part {
  readonly counter: Counter;
  readonly from: string | undefined;
  readonly to: string;
  readonly figure: "calls" | "failed" | "waitMs" | "waits" | "tookMs" | "answers";
  /** Factor to ms, for sums of durations. */
  readonly factor: number;
  readonly type: string;
}

interface Measured {
  readonly parts: readonly Part[];
  /** Namespace of each service, where the metrics name it. */
  readonly namespaces: ReadonlyMap<string, string>;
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
  const istio = istioParts(counters);
  const isOfIstio = istio.parts.length > 0;
  const { parts: all, namespaces } = isOfIstio ? istio : graphParts(counters, isInMs);
  if (all.length === 0) return undefined;
  const period = periodOf(all.map(({ counter }) => counter));
  const parts = isOfIstio ? withKnownCallers(all, period) : all;
  const edges = [
    ...group(parts, ({ from, to, type }) => JSON.stringify([from ?? null, to, type === MESSAGES])).values(),
  ].filter((own) => countedParts(own, period).length > 0);
  const isCalled = new Set(edges.flat().map(({ to }) => to));
  const entering = edges
    .flatMap((own) => countedParts(own, period))
    .filter(({ from = "" }) => !isCalled.has(from));
  const { peak, busiest } = peakOf(
    entering.map(({ counter }) => counter),
    period,
  );
  const measured = edges.map((own) => callsOf(own, period, busiest));
  const isReversed = areReversed(measured);
  const calls = measured.map((call) =>
    isReversed ? { ...call, waitMs: call.tookMs, tookMs: call.waitMs } : call,
  );
  const first = [...group(calls, ({ from }) => from)].flatMap(([from, own]) =>
    from === undefined || isCalled.has(from) ? [] : [{ from, own }],
  );
  const entries = first.filter(({ from }) => known.has(from));
  // A caller that no service calls is outside the system, such as a load generator, a gateway or a scheduled job.
  const outside = new Set(first.flatMap(({ from }) => (known.has(from) ? [] : [from])));
  const isOutside = (from: string | undefined) => from === undefined || outside.has(from);
  return {
    calls: [...mergedOutside(calls, isOutside), ...entries.map(assumedRequests)],
    period,
    peak,
    namespaces,
    isOfIstio,
    outside: [...outside],
    notes: [
      ...(isReversed
        ? [
            "The OpenTelemetry Collector swapped client and server latencies, as versions before 0.109 do. The import swapped them back",
          ]
        : []),
    ],
  };
}

const MESSAGES = "messaging_system";

const totalOf = (parts: readonly Part[], period: Period): number =>
  sum(parts, ({ factor, counter }) => factor * increase(counter, period));

/** The counters with the number of calls. Some users save only the durations, whose counts are the same number. */
const countedParts = (parts: readonly Part[], period: Period): Part[] =>
  ["calls", "answers", "waits"]
    .map((wanted) => parts.filter(({ figure }) => figure === wanted))
    .find((same) => totalOf(same, period) > 0) ?? [];

function callsOf(parts: readonly Part[], period: Period, busiest: Period): MeasuredCalls {
  const total = (wanted: Part["figure"]) =>
    totalOf(
      parts.filter(({ figure }) => figure === wanted),
      period,
    );
  const mean = (whole: number, count: number) => (count > 0 && whole > 0 ? whole / count : undefined);
  const [{ from, to }] = parts as [Part];
  const clusters = [...new Set(parts.flatMap(({ counter }) => counter.labels.cluster ?? []))];
  if (clusters.length > 1)
    throw new InputError(
      `The calls of ${from ?? "users"} to ${to} were measured in the clusters ${clusters.join(" and ")}: save the metrics of one cluster, with {cluster="${clusters[0]}"}`,
    );
  const counted = countedParts(parts, period);
  const count = totalOf(counted, period);
  const types = new Set(parts.map(({ type }) => type));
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

/** The requests to a service of which only the calls were measured. */
function assumedRequests({ from, own }: { from: string; own: readonly MeasuredCalls[] }): MeasuredCalls {
  return {
    from: undefined,
    to: from,
    count: max(own, ({ count }) => count) ?? 0,
    peakCount: max(own, ({ peakCount }) => peakCount) ?? 0,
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
  const joined = [...entering.values()].map((own): MeasuredCalls => {
    const count = sum(own, (call) => call.count);
    return {
      ...(own[0] as MeasuredCalls),
      from: undefined,
      waitMs: undefined,
      count,
      peakCount: sum(own, ({ peakCount }) => peakCount),
      failed: sum(own, ({ failed }) => failed),
      tookMs: sum(own, (call) => call.count * (call.tookMs ?? 0)) / count || undefined,
    };
  });
  return [...joined, ...inside];
}

/**
 * A caller waits at least as long as the called service works. If most measurements show the opposite, client and server times were
 * exchanged.
 */
function areReversed(calls: readonly MeasuredCalls[]): boolean {
  const compared = calls.filter(
    ({ waitMs, tookMs, isMessage }) =>
      !isMessage && waitMs !== undefined && tookMs !== undefined && waitMs !== tookMs,
  );
  const wrong = compared.filter(({ waitMs = 0, tookMs = 0 }) => waitMs < tookMs);
  return compared.length > 1 && wrong.length > 0.8 * compared.length;
}

/** Length of the busiest period that counts as a peak [ms]. */
const PEAK_MS = 5 * 60_000;
/** A peak below this multiple of the mean is chance. */
const PEAK_MIN = 1.1;

/** The busiest part of a period, and its rate as a multiple of the mean. */
function peakOf(counters: readonly Counter[], period: Period): { peak: number; busiest: Period } {
  const { fromMs, toMs } = period;
  const steps = counters.flatMap(({ readings }) =>
    pairs(readings).map(([[, before], [at, value]]) => ({ at, grown: growth(before, value) })),
  );
  const grown = rollup(
    steps,
    (same) => sum(same, (step) => step.grown),
    ({ at }) => at,
  );
  const times = sort(grown.keys());
  const mean = sum(grown.values()) / (toMs - fromMs);
  const candidates = times.flatMap((end) => {
    const within = times.filter((at) => at > end - PEAK_MS && at <= end);
    // The first step began before its reading.
    const begin = times[times.indexOf(within[0] ?? end) - 1] ?? fromMs;
    const peak = sum(within, (at) => grown.get(at) ?? 0) / (end - begin) / mean;
    return end - begin >= PEAK_MS && peak >= PEAK_MIN ? { peak, busiest: { fromMs: begin, toMs: end } } : [];
  });
  return greatest(candidates, ({ peak }) => peak) ?? { peak: 1, busiest: period };
}

const GRAPH =
  /^traces_service_graph_request_(?:(total|failed_total)|(server|client|duration)(?:_(seconds|milliseconds))?_(sum|count))$/;
/** Name of callers outside, in Tempo and in the Collector. */
const USER = "user";

/** The counters of a service graph, as Tempo and the OpenTelemetry Collector write them. */
function graphParts(counters: readonly Counter[], isInMs: boolean): Measured {
  const own = counters.filter(({ name, labels }) => GRAPH.test(name) && labels.server !== undefined);
  const { nameOf, namespaces } = graphNames(own.map(({ labels }) => labels));
  const parts = mergeCounters(own, hasSeparateFailures(own) ? [] : ["failed"]).flatMap((counter): Part[] => {
    const { connection_type: type = "" } = counter.labels;
    const client = nameOf(counter.labels, "client");
    const server = nameOf(counter.labels, "server");
    const [, total, side, unit, suffix] = GRAPH.exec(counter.name) ?? [];
    const from = client === "" || (client === USER && type !== "") ? undefined : client;
    if (server === "") return [];
    // Collectors before 0.75 have only one duration of each call.
    const figures = side === "client" ? (["waitMs", "waits"] as const) : (["tookMs", "answers"] as const);
    const figure =
      total === undefined ? figures[suffix === "sum" ? 0 : 1] : total === "total" ? "calls" : "failed";
    const factor = suffix === "sum" && unit !== "milliseconds" && !isInMs ? 1000 : 1;
    return [{ counter, from, to: server, figure, factor, type }];
  });
  return { parts, namespaces };
}

/** Whether counters with failed="true" hold only failed calls. Older Collectors save one counter of all calls under both values of the label. */
function hasSeparateFailures(counters: readonly Counter[]): boolean {
  const lastOf = (ending: string) =>
    sum(counters, ({ name, labels, readings }) =>
      labels.failed === "true" && name.endsWith(ending) ? readings.at(-1)?.[1] : 0,
    );
  return lastOf("failed_total") > 0 && lastOf("failed_total") === lastOf("request_total");
}

const ISTIO = /^istio_(?:requests_(total)|request_duration_milliseconds_(sum|count))$/;
const UNKNOWN = /^(?:unknown|)$/;

/** The counters of Istio's proxies. Callers and called services both report each request. */
function istioParts(counters: readonly Counter[]): Measured {
  const own = mergeCounters(counters.filter(({ name }) => ISTIO.test(name)));
  const nameOf = workloadNames(own.map(({ labels }) => labels));
  const callees = new Set(own.flatMap(({ labels }) => (labels.reporter === "source" ? [] : pairOf(labels))));
  const parts = own.flatMap((counter): Part[] => {
    const { labels } = counter;
    const from = nameOf(labels, "source");
    const to = nameOf(labels, "destination");
    if (to === undefined) return [];
    const isCaller = labels.reporter === "source";
    const [, total, suffix] = ISTIO.exec(counter.name) ?? [];
    const type = UNKNOWN.test(labels.destination_workload ?? "") ? "virtual_node" : "";
    const common = { counter, from, to, factor: 1, type };
    if (total !== undefined) {
      // Each request counts once: the caller's report is left out if the called service reports it, too.
      if (isCaller && callees.has(pairOf(labels))) return [];
      const isFailed =
        /^(?:5\d\d|0)$/.test(labels.response_code ?? "") ||
        /^(?!0?$)/.test(labels.grpc_response_status ?? "");
      return [
        { ...common, figure: "calls" },
        ...(isFailed ? [{ ...common, figure: "failed" as const }] : []),
      ];
    }
    const figures = isCaller ? (["waitMs", "waits"] as const) : (["tookMs", "answers"] as const);
    return [{ ...common, figure: figures[suffix === "sum" ? 0 : 1] }];
  });
  const namespaces = own.flatMap(({ labels }) =>
    (["source", "destination"] as const).flatMap((side): [string, string][] => {
      const name = nameOf(labels, side);
      const namespace = labels[`${side}_workload_namespace`];
      return name === undefined || namespace === undefined || UNKNOWN.test(namespace)
        ? []
        : [[name, namespace]];
    }),
  );
  return { parts, namespaces: new Map(namespaces) };
}

/**
 * A called service that cannot tell who calls it reports "unknown". If the callers reported the same requests, they count once, under the
 * callers' names.
 */
function withKnownCallers(parts: readonly Part[], period: Period): readonly Part[] {
  const byCallee = group(parts, ({ to }) => to);
  return [...byCallee.values()].flatMap((own) => {
    const grown = (some: readonly Part[], figure: Part["figure"]) =>
      sum(some, (part) => (part.figure === figure ? increase(part.counter, period) : 0));
    const unknown = own.filter(({ from }) => from === undefined);
    const named = [...group(own, ({ from }) => from)].filter(([from]) => from !== undefined);
    const isHeard = ({ counter }: Part) =>
      counter.labels.reporter !== "source" && increase(counter, period) > 0;
    const unheard = named.filter(([, all]) => !all.some(isHeard)).flatMap(([, all]) => all);
    const total = grown(unknown, "calls");
    const explained = grown(unheard, "calls");
    if (total === 0 || explained === 0) return own;
    // The called service measured how long the requests of these callers took.
    const callers = [...new Set(unheard.map(({ from }) => from))];
    const times = unknown.filter(({ figure }) => figure === "tookMs" || figure === "answers");
    const rest = 1 - explained / total;
    return [
      ...own.filter(({ from }) => from !== undefined),
      ...(rest < LEAST_REST ? [] : unknown.map((part) => ({ ...part, factor: rest * part.factor }))),
      ...callers.flatMap((from) => times.map((part) => ({ ...part, from }))),
    ];
  });
}

/** A smaller share of unknown callers is a difference between two proxies, which report at different times. */
const LEAST_REST = 0.1;

const pairOf = (labels: Labels): string =>
  JSON.stringify([
    labels.source_workload,
    labels.source_workload_namespace,
    labels.destination_workload,
    labels.destination_workload_namespace,
  ]);

/**
 * Names services: by their workload, or by the Service that several workloads share, such as the versions reviews-v1 and reviews-v2. The
 * namespace is added where equal names would be mixed up.
 */
function workloadNames(
  all: readonly Labels[],
): (labels: Labels, side: "source" | "destination") => string | undefined {
  const workloads = new Map<string, { workload: string; namespace: string; service: string | undefined }>();
  for (const labels of all) {
    const { destination_workload: workload = "", destination_workload_namespace: namespace = "" } = labels;
    const service = labels.destination_service_name;
    const known = workloads.get(`${namespace}/${workload}`);
    if (known === undefined || service === workload)
      workloads.set(`${namespace}/${workload}`, { workload, namespace, service });
  }
  // A caller may have the name of a called service in another namespace.
  for (const { source_workload: workload = "", source_workload_namespace: namespace = "" } of all)
    if (!UNKNOWN.test(namespace) && !workloads.has(`${namespace}/${workload}`))
      workloads.set(`${namespace}/${workload}`, { workload, namespace, service: undefined });
  const versions = group([...workloads.values()], ({ namespace, service }) => `${namespace}/${service}`);
  const plainName = ({
    workload,
    namespace,
    service,
  }: {
    workload: string;
    namespace: string;
    service: string | undefined;
  }) =>
    service !== undefined && (versions.get(`${namespace}/${service}`)?.length ?? 0) > 1 ? service : workload;
  const spaces = group([...workloads.values()], plainName);
  return (labels, side) => {
    const workload = labels[`${side}_workload`] ?? "";
    const namespace = labels[`${side}_workload_namespace`] ?? "";
    if (UNKNOWN.test(workload)) {
      const host = side === "destination" ? labels.destination_service_name : undefined;
      return host === undefined || UNKNOWN.test(host) || /Cluster$/.test(host) ? undefined : host;
    }
    const known = workloads.get(`${namespace}/${workload}`) ?? { workload, namespace, service: undefined };
    const name = plainName(known);
    const isShared = new Set(spaces.get(name)?.map((place) => place.namespace)).size > 1;
    return isShared ? `${name}_${namespace}` : name;
  };
}
