import type { Cell } from "../../result/csv/table.ts";

/** The end of one request of a lab. Times are milliseconds since the start of its replication. */
export interface LabRequest {
  /** From 1. */
  replication: number;
  /** Its position in the order in which requests of the replication began, from 1. */
  number: number;
  source: string;
  /** False for the warm-up. */
  counts: boolean;
  /** First attempt. */
  startMs: number;
  /** Time of the answer, or of the client's last timeout or rejection; `null` while the request is in flight. */
  endMs: number | null;
  /** Total wait of the answered attempt at all stops; `null` if the client got no answer. */
  waitedMs: number | null;
  /** `null` while it is under way. */
  attempts: number | null;
  /** The outcome under which the result counts the request. */
  outcome: "done" | "refused" | "shed" | "lost" | "abandoned" | "timedOut" | "inFlight";
  /** Id of the stop at which the request, or its last attempt, failed; empty if it did not fail. */
  at: string;
}

/** The head of a lab's table of requests. */
export const LAB_REQUEST_COLUMNS = [
  "replication",
  "request",
  "source",
  "phase",
  "start [ms]",
  "end [ms]",
  "latency [ms]",
  "waited [ms]",
  "attempts",
  "outcome",
  "reason",
] as const;

/** A row of the file, with times to the nanosecond. */
export function labRequestRow(request: LabRequest): Cell[] {
  const { startMs, endMs } = request;
  return [
    request.replication,
    request.number,
    request.source,
    request.counts ? "counted" : "warmup",
    toNanosecond(startMs),
    toNanosecond(endMs),
    endMs === null ? null : toNanosecond(endMs - startMs),
    toNanosecond(request.waitedMs),
    request.attempts,
    request.outcome,
    reasonOf(request),
  ];
}

function toNanosecond(ms: number | null): number | null {
  return ms === null ? null : Math.round(ms * 1e6) / 1e6;
}

function reasonOf({ outcome, at }: LabRequest): string {
  switch (outcome) {
    case "done":
      return "";
    case "refused":
      return at === "" ? "all stations masked" : `queue of ${at} full`;
    case "shed":
      return `refused by the overload control of ${at}`;
    case "lost":
      return `lost on ${at}`;
    case "abandoned":
      return `gave up waiting at ${at}`;
    case "timedOut":
      return "no response in time";
    case "inFlight":
      return "in flight at the end of the run";
  }
}
