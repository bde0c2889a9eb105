import { greatest } from "d3-array";
import { LOSS_WINDOW_MS, RECOVERY_MS } from "../../result/derived/loss-windows.ts";
import { scenarioList } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { stepsOf } from "../../result/steps.ts";
import { maxAt, plus, type SourcedNumber, sumAt } from "../../result/text/message.ts";
import { endOfFault } from "./impact-at-time.ts";
import { hasLastingOutage, LEAD_MS, lastingOutageOf, mainOutagesOf } from "./outage.ts";

/** Whether an outage began during a disturbance, and still goes on at the end of the run, long after it. */
export function isOutlasted(result: Result, sinceMs: number, overMs: number): boolean {
  const beganMs = lastingOutageOf(result)?.fromMs;
  return (
    beganMs !== undefined &&
    sinceMs <= beganMs + LEAD_MS &&
    beganMs <= overMs + LOSS_WINDOW_MS &&
    overMs + RECOVERY_MS <= result.clock.toMs
  );
}

/** When the losses of the rerun at this index ended, if that was long before the end, and the run itself never recovered. */
export function recoveryIn(result: Result, at: number): SourcedNumber | undefined {
  const { lostUntilMs = Number.POSITIVE_INFINITY } = result.reruns?.[at]?.evidence.people ?? {};
  return lostUntilMs + RECOVERY_MS <= result.clock.toMs && hasLastingOutage(result)
    ? sumAt(result, "reruns", at, "evidence", "people", "lostUntilMs")
    : undefined;
}

/** The time of the last frame of a step's round. */
export function endOfRound(result: Result, step: string, place: number): SourcedNumber {
  const round = ["scenario", "resolved", "traffic", step, "rounds", place] as const;
  return plus(sumAt(result, ...round, "at"), maxAt(result, ...round, "frames", "*", "after"));
}

/** When the run's last spike ended; undefined unless a change leaves out only spikes. */
export function endOfSpikes(result: Result, set: readonly string[]): SourcedNumber | undefined {
  const parts = set.map((change) => /^traffic\.([^.]+)\.(rounds|background)\.(\d+)\./.exec(change));
  if (parts.includes(null)) return undefined;
  const ends = stepsOf(result).flatMap((step) => {
    const curve = ["scenario", "resolved", "traffic", step] as const;
    const rounds = scenarioList(result, "traffic", step, "rounds").map((_, place) =>
      endOfRound(result, step, place),
    );
    const steps = parts.flatMap((part) =>
      part?.[1] === step && part[2] === "background"
        ? sumAt(result, ...curve, "background", Number(part[3]), "to")
        : [],
    );
    return [...rounds, ...steps];
  });
  return greatest(ends, ({ value }) => value);
}

/** A reader expects requests to fail during a fault of this length [ms]. */
const LONG_FAULT_MS = 20_000;

/** The end of a single long fault, if the outage began only after it: a backlog or cold caches caused the impact. */
export function endBeforeOutage(
  result: Result,
  [place = -1, ...others]: readonly number[],
): SourcedNumber | undefined {
  const end = others.length === 0 ? endOfFault(result, place) : undefined;
  if (end === undefined || end.value - (result.incidents?.[place]?.atMs ?? 0) < LONG_FAULT_MS)
    return undefined;
  // An older result does not know when its failed requests began.
  const [first] = result.series.unanswered ? mainOutagesOf(result) : [];
  return first !== undefined && first.fromMs >= end.value ? end : undefined;
}
