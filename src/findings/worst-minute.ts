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

/** The worst minute of any step. */
export interface WorstMinute {
  readonly step: Step;
  readonly answered: SourcedNumber;
  readonly at: SourcedNumber;
  readonly until: SourcedNumber;
}

/**
 * The minute with the smallest share of answered requests, over all steps; a shorter run is one minute. Undefined if no minute has enough losses
 * to report.
 */
export function worstMinute(result: Result): WorstMinute | undefined {
  const { series, scale } = result;
  let worst: { step: Step; rate: number; span: Spell } | undefined;
  for (const step of stepsOf(result)) {
    const { requests, errors } = errorCountsOf(result, step);
    const length = Math.min(requests.length, Math.max(1, Math.round(MINUTE_MS / series.stepWindowMs)));
    let all = 0;
    let bad = 0;
    for (let w = 0; w < requests.length; w++) {
      all += (requests[w] ?? 0) - (requests[w - length] ?? 0);
      bad += (errors[w] ?? 0) - (errors[w - length] ?? 0);
      if (w >= length - 1 && bad / scale.k >= REPORTED_MIN && bad / all > (worst?.rate ?? 0))
        worst = { step, rate: bad / all, span: [w + 1 - length, w + 1] };
    }
  }
  if (worst === undefined) return undefined;
  const { step, span } = worst;
  return {
    step,
    answered: minus(constant(1), errorsIn(result, [step], span).rate),
    ...timesOf(result, span),
  };
}

/** "3.3 % of “grab” requests were errors" */
export function lostAtWorst({ step, answered }: WorstMinute): Sentence {
  const lost = withText(minus(constant(1), answered), (share) => percentText(share, 2));
  return msg`${lost} of ${{ name: typeName(step) }} requests were errors`;
}
