import { greatest } from "d3-array";
import { errorCountsOf, errorsIn } from "../result/derived/error-rate.ts";
import { REPORTED_MIN } from "../result/derived/loss-windows.ts";
import type { Spell } from "../result/derived/spells.ts";
import { percentText } from "../result/number-text.ts";
import type { Result, Step } from "../result/result.ts";
import { stepsOf } from "../result/steps.ts";
import { constant, minus, msg, type Sentence, type SourcedNumber, withText } from "../result/text/message.ts";
import { typeName } from "../result/text/type-name.ts";
import { timesOf } from "./moments/moment.ts";

const MINUTE_MS = 60_000;

/** The worst minute of any request type (`step`). */
export interface WorstMinute {
  readonly step: Step;
  /** The share of its requests that got a response. */
  readonly answered: SourcedNumber;
  readonly at: SourcedNumber;
  readonly until: SourcedNumber;
}

/**
 * The minute with the highest error rate of any request type; a shorter run is one minute. Undefined if no minute has enough errors to report.
 */
export function worstMinute(result: Result): WorstMinute | undefined {
  const minutes = stepsOf(result).flatMap((step) => minutesWithErrors(result, step));
  const worst = greatest(minutes, ({ errorRate }) => errorRate);
  if (worst === undefined) return undefined;
  const { step, span } = worst;
  return {
    step,
    answered: minus(constant(1), errorsIn(result, [step], span).rate),
    ...timesOf(result, span),
  };
}

/** Slides a minute over the time windows of a request type, and keeps each position that has enough errors to report. */
function minutesWithErrors(result: Result, step: Step) {
  const { requests, errors } = errorCountsOf(result, step);
  const windowsPerMinute = Math.max(1, Math.round(MINUTE_MS / result.series.stepWindowMs));
  const length = Math.min(requests.length, windowsPerMinute);
  const minutes: { step: Step; errorRate: number; span: Spell }[] = [];
  let requestCount = 0;
  let errorCount = 0;
  for (let last = 0; last < requests.length; last++) {
    requestCount += (requests[last] ?? 0) - (requests[last - length] ?? 0);
    errorCount += (errors[last] ?? 0) - (errors[last - length] ?? 0);
    const first = last + 1 - length;
    if (first < 0 || errorCount / result.scale.k < REPORTED_MIN) continue;
    minutes.push({ step, errorRate: errorCount / requestCount, span: [first, last + 1] });
  }
  return minutes;
}

/** "3.3 % of “grab” requests were errors" */
export function lostAtWorst({ step, answered }: WorstMinute): Sentence {
  const lost = withText(minus(constant(1), answered), (share) => percentText(share, 2));
  return msg`${lost} of ${{ name: typeName(step) }} requests were errors`;
}
