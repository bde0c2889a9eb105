/** The common form into which the Prometheus counters of Istio and of service graphs are read. */
import type { Counter } from "./saved-counters.ts";

/** A counter, with what it measures about the calls between two services. */
export interface CallSeries {
  readonly counter: Counter;
  /** The caller; undefined if it is unknown or a user. */
  readonly from: string | undefined;
  readonly to: string;
  /** `waitMs` and `waits` are the sum and count of durations at the caller; `tookMs` and `answers` are those at the called service. */
  readonly metric: "calls" | "failed" | "waitMs" | "waits" | "tookMs" | "answers";
  /** Multiplies the counter: converts seconds to ms, or takes a share of the calls. */
  readonly factor: number;
  /** A service graph's `connection_type`: "messaging_system", "database", "virtual_node" (one side has no metrics), or "". */
  readonly type: string;
}

export interface LabelledSeries {
  readonly series: readonly CallSeries[];
  /** Namespace of each service, where the metrics name it. */
  readonly namespaces: ReadonlyMap<string, string>;
}

/** The metric of a duration histogram's counter, whose name ends in "sum" or "count". */
export function durationMetric(isAtCaller: boolean, suffix: string | undefined): CallSeries["metric"] {
  if (isAtCaller) return suffix === "sum" ? "waitMs" : "waits";
  return suffix === "sum" ? "tookMs" : "answers";
}
