/** Reads calls from the counters of a service graph, which Tempo and the OpenTelemetry Collector derive from traces. */
import { sum } from "d3-array";
import { type CallSeries, durationMetric, type LabelledSeries } from "./call-series.ts";
import { graphNames } from "./graph-names.ts";
import { type Counter, mergeCounters } from "./saved-counters.ts";

/** Captures either the kind of total, or a duration's side, unit and suffix. */
const GRAPH =
  /^traces_service_graph_request_(?:(total|failed_total)|(server|client|duration)(?:_(seconds|milliseconds))?_(sum|count))$/;
/** Name of callers outside, in Tempo and in the Collector. */
const USER = "user";

/** @param isInMs whether the durations that are called seconds are milliseconds */
export function graphSeries(counters: readonly Counter[], isInMs: boolean): LabelledSeries {
  const own = counters.filter(({ name, labels }) => GRAPH.test(name) && labels.server !== undefined);
  const { nameOf, namespaces } = graphNames(own.map(({ labels }) => labels));
  const ignoredLabels = hasSeparateFailures(own) ? [] : ["failed"];
  const series = mergeCounters(own, ignoredLabels).flatMap((counter): CallSeries[] => {
    const { connection_type: type = "" } = counter.labels;
    const client = nameOf(counter.labels, "client");
    const server = nameOf(counter.labels, "server");
    if (server === "") return [];
    // Without a connection type, "user" is the name of a real service.
    const isFromOutside = client === "" || (client === USER && type !== "");
    const from = isFromOutside ? undefined : client;
    return [{ counter, from, to: server, ...meaningOf(counter.name, isInMs), type }];
  });
  return { series, namespaces };
}

function meaningOf(name: string, isInMs: boolean): Pick<CallSeries, "metric" | "factor"> {
  const [, total, side, unit, suffix] = GRAPH.exec(name) ?? [];
  if (total !== undefined) return { metric: total === "total" ? "calls" : "failed", factor: 1 };
  const isInSeconds = suffix === "sum" && unit !== "milliseconds" && !isInMs;
  // Collectors before 0.75 have only one "duration" of each call, which counts as the server's.
  return { metric: durationMetric(side === "client", suffix), factor: isInSeconds ? 1000 : 1 };
}

/** Whether counters with failed="true" hold only failed calls. Older Collectors save one counter of all calls under both values of the label. */
function hasSeparateFailures(counters: readonly Counter[]): boolean {
  const lastOf = (ending: string) =>
    sum(counters, ({ name, labels, readings }) =>
      labels.failed === "true" && name.endsWith(ending) ? readings.at(-1)?.[1] : 0,
    );
  return lastOf("failed_total") > 0 && lastOf("failed_total") === lastOf("request_total");
}
