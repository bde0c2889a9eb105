/**
 * Reads calls from the counters of Istio's proxies. The caller's proxy and the called service's proxy both report a request, so the reports
 * are deduplicated: each request counts once.
 */
import { sum } from "d3-array";
import { type CallSeries, durationMetric, type LabelledSeries } from "./call-series.ts";
import { istioNames, isUnknownLabel } from "./istio-names.ts";
import { type Counter, increase, type Labels, mergeCounters, type Period } from "./saved-counters.ts";

const ISTIO = /^istio_(?:requests_(total)|request_duration_milliseconds_(sum|count))$/;

export function istioSeries(counters: readonly Counter[]): LabelledSeries {
  const merged = mergeCounters(counters.filter(({ name }) => ISTIO.test(name)));
  const allLabels = merged.map(({ labels }) => labels);
  const { nameOf, namespaces } = istioNames(allLabels);
  const reportedByCallee = new Set(allLabels.filter((labels) => !isCallersReport(labels)).map(pairOf));
  const series = merged.flatMap((counter): CallSeries[] => {
    const { labels } = counter;
    const from = nameOf(labels, "source");
    const to = nameOf(labels, "destination");
    if (to === undefined) return [];
    const type = isUnknownLabel(labels.destination_workload) ? "virtual_node" : "";
    return metricsOf(counter, reportedByCallee).map((metric) => ({
      counter,
      from,
      to,
      factor: 1,
      type,
      metric,
    }));
  });
  return { series, namespaces };
}

const isCallersReport = (labels: Labels): boolean => labels.reporter === "source";

/** A key for the caller and the called workload. */
const pairOf = (labels: Labels): string =>
  JSON.stringify([
    labels.source_workload,
    labels.source_workload_namespace,
    labels.destination_workload,
    labels.destination_workload_namespace,
  ]);

function metricsOf({ name, labels }: Counter, reportedByCallee: ReadonlySet<string>): CallSeries["metric"][] {
  const [, total, suffix] = ISTIO.exec(name) ?? [];
  if (total === undefined) return [durationMetric(isCallersReport(labels), suffix)];
  const isDuplicate = isCallersReport(labels) && reportedByCallee.has(pairOf(labels));
  if (isDuplicate) return [];
  return isFailure(labels) ? ["calls", "failed"] : ["calls"];
}

/** HTTP 5xx, no response (code 0), or any gRPC status but OK (0). */
const isFailure = ({ response_code: http = "", grpc_response_status: grpc = "" }: Labels): boolean =>
  /^(?:5\d\d|0)$/.test(http) || (grpc !== "" && grpc !== "0");

/**
 * A called service that cannot tell who calls it reports "unknown". If the callers reported the same requests, they count once, under the
 * callers' names.
 */
export function withKnownCallers(series: readonly CallSeries[], period: Period): CallSeries[] {
  const byCallee = Map.groupBy(series, ({ to }) => to);
  return [...byCallee.values()].flatMap((toService) => attributeUnknownCalls(toService, period));
}

/** A smaller share of unknown callers is a difference between two proxies, which report at different times. */
const UNKNOWN_SHARE_MIN = 0.1;

function attributeUnknownCalls(toService: readonly CallSeries[], period: Period): readonly CallSeries[] {
  const unknown = toService.filter(({ from }) => from === undefined);
  const named = toService.filter(({ from }) => from !== undefined);
  const unconfirmed = reportedOnlyByCallers(named, period);
  const unknownCalls = callCount(unknown, period);
  const explainedCalls = callCount(unconfirmed, period);
  if (unknownCalls === 0 || explainedCalls === 0) return toService;
  const unknownShare = 1 - explainedCalls / unknownCalls;
  const stillUnknown =
    unknownShare < UNKNOWN_SHARE_MIN
      ? []
      : unknown.map((each) => ({ ...each, factor: unknownShare * each.factor }));
  // The durations that the called service measured for "unknown" belong to these callers.
  const callers = [...new Set(unconfirmed.map(({ from }) => from))];
  const durations = unknown.filter(({ metric }) => metric === "tookMs" || metric === "answers");
  const callersDurations = callers.flatMap((from) => durations.map((each) => ({ ...each, from })));
  return [...named, ...stillUnknown, ...callersDurations];
}

/** The series of the callers that the called service never reports by name. */
function reportedOnlyByCallers(series: readonly CallSeries[], period: Period): CallSeries[] {
  const isConfirmed = ({ counter }: CallSeries) =>
    !isCallersReport(counter.labels) && increase(counter, period) > 0;
  const byCaller = Map.groupBy(series, ({ from }) => from);
  return [...byCaller.values()].filter((ofCaller) => !ofCaller.some(isConfirmed)).flat();
}

const callCount = (series: readonly CallSeries[], period: Period): number =>
  sum(series, ({ metric, counter }) => (metric === "calls" ? increase(counter, period) : 0));
