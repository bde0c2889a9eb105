import type { Result, Step, StepCounts, StepSeries } from "../result.ts";
import { dividedBy, type PathIn, plus, type SourcedNumber, sumAt } from "../text/message.ts";

/** Requests that still wait at the end of a complete run are errors. In a run that was cut short, their outcome is unknown. */
type Ending = Pick<Result, "series" | "complete">;

/**
 * Requests without an answer: refused, failed, or still waiting at the end of a complete run.
 *
 * @param step default: all steps
 */
export function unansweredRequests(result: Result, step = "*"): SourcedNumber {
  const ended = plus(
    sumAt(result, "totals", step, "refused", "*"),
    sumAt(result, "totals", step, "failed", "*"),
  );
  return result.complete ? plus(ended, sumAt(result, "totals", step, "inFlight")) : ended;
}

/** The share of requests that are no errors. @param step default: all steps */
export function availabilityOf(result: Result, step = "*"): SourcedNumber {
  const total = (...path: PathIn<StepCounts>) => sumAt(result, "totals", step, ...path);
  const answered = total("answered", "*");
  return dividedBy(result.complete ? answered : plus(answered, total("inFlight")), total("offered"));
}

/** Requests without an answer by window. Requests in flight at the end of a complete run count in the last window. */
export function unansweredByWindow({ series, complete }: Ending, step: Step): number[] {
  const { refused, failed, inFlight } = series.steps[step];
  const last = inFlight.length - 1;
  return refused.map(
    (count, w) => count + (failed[w] ?? 0) + (complete && w === last ? (inFlight[w] ?? 0) : 0),
  );
}

/** Requests without an answer by window, for charts. In a crowd of endless retries, a request is lost when it joined the crowd. */
export const unansweredForChart = (result: Ending & Pick<Result, "clock">, step: Step): number[] =>
  lostInCrowd(result, step) ?? unansweredByWindow(result, step);

/**
 * Unanswered requests by window, for a run with more losses after its traffic than its last minute can explain: a crowd retried in vain for
 * longer. Each request counts in the window in which the crowd grew. Undefined for other runs.
 */
export function lostInCrowd(result: Ending & Pick<Result, "clock">, step: Step): number[] | undefined {
  if (!result.complete) return undefined;
  const { fromMs, stepWindowMs, steps } = result.series;
  const { offered, inFlight } = steps[step];
  const lost = unansweredByWindow(result, step);
  const windowsWithTraffic = Math.min(lost.length, Math.ceil((result.clock.toMs - fromMs) / stepWindowMs));
  const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);
  const isCut = windowsWithTraffic === lost.length;
  const late = isCut ? (inFlight.at(-1) ?? 0) : sum(lost.slice(windowsWithTraffic));
  const justAsked = offered.slice(
    Math.max(0, windowsWithTraffic - Math.ceil(LONG_MS / stepWindowMs)),
    windowsWithTraffic,
  );
  if (late <= sum(justAsked)) return undefined;
  const usual = usualInFlight(offered.slice(0, windowsWithTraffic), inFlight);
  const crowd = usual.map((count, w) => Math.min(late, Math.max(0, (inFlight[w] ?? 0) - count)));
  crowd[windowsWithTraffic - 1] = late;
  for (let w = windowsWithTraffic - 2; w >= 0; w--) crowd[w] = Math.min(crowd[w] ?? 0, crowd[w + 1] ?? 0);
  return lost.map((count, w) => {
    if (w >= windowsWithTraffic) return 0;
    const remaining = isCut && w === windowsWithTraffic - 1 ? count - late : count;
    return remaining + (crowd[w] ?? 0) - (crowd[w - 1] ?? 0);
  });
}

/** Requests in flight in normal operation, by window: the smallest ratio of requests in flight to offered ones in busy windows. */
function usualInFlight(offered: readonly number[], inFlight: readonly number[]): number[] {
  const busy = 0.5 * offered.reduce((most, count) => Math.max(most, count), 0);
  const ratios = offered.map((count, w) =>
    count > busy ? (inFlight[w] ?? 0) / count : Number.POSITIVE_INFINITY,
  );
  const lowest = ratios.reduce((best, ratio) => Math.min(best, ratio), Number.POSITIVE_INFINITY);
  return offered.map((count) => (count === 0 ? 0 : count * lowest));
}

/** Requests offered this long before the end of the traffic may fail after it [ms]. */
const LONG_MS = 60_000;

/** Unanswered requests of a step in a range of windows. */
export function lostIn(result: Result, step: Step, [from, to]: readonly [number, number]): SourcedNumber {
  const countOf = (name: keyof StepSeries, first = from) =>
    sumAt(result, "series", "steps", step, name, [first, to] as const);
  const lost = plus(countOf("refused"), countOf("failed"));
  const hasEnd = result.complete && to >= result.series.steps[step].inFlight.length;
  return hasEnd ? plus(lost, countOf("inFlight", to - 1)) : lost;
}
