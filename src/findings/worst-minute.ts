import { offeredUntil, REPORTED_MIN } from "../result/derived/loss-windows.ts";
import { lostIn, unansweredByWindow } from "../result/derived/unanswered.ts";
import { percentText } from "../result/number-text.ts";
import type { Result, Step } from "../result/result.ts";
import { stepsOf } from "../result/steps.ts";
import {
  constant,
  dividedBy,
  minus,
  msg,
  plus,
  type Sentence,
  type SourcedNumber,
  sumAt,
  times,
  withText,
} from "../result/text/message.ts";
import { typeName } from "../result/text/type-name.ts";

const MINUTE_MS = 60_000;

/** A minute as a half-open range of windows. */
type Minute = readonly [from: number, to: number];

/** The worst minute of any step. */
export interface WorstMinute {
  readonly step: Step;
  readonly answered: SourcedNumber;
  readonly at: SourcedNumber;
  readonly until: SourcedNumber;
}

/**
 * The minute with the smallest share of answered requests, over all steps; a shorter run is one minute. Undefined if no minute has enough losses
 * to report. After the end of a step's traffic mostly failing requests end, so they are compared with the answers of the last minute before.
 */
export function worstMinute(result: Result): WorstMinute | undefined {
  const { series, scale, clock } = result;
  const trafficEnd = Math.ceil((clock.toMs - series.fromMs) / series.stepWindowMs);
  let worst: { step: Step; share: number; span: Minute; answeredIn: Minute } | undefined;
  for (const step of stepsOf(result)) {
    const { full, degraded } = series.steps[step];
    const end = Math.min(trafficEnd, offeredUntil(result, step));
    const lost = unansweredByWindow(result, step);
    const windows = Math.min(full.length, Math.max(1, Math.round(MINUTE_MS / series.stepWindowMs)));
    let good = 0;
    let bad = 0;
    let usual: { good: number; span: Minute } = { good: 0, span: [0, windows] };
    for (let w = 0; w < full.length; w++) {
      good += (full[w] ?? 0) + (degraded[w] ?? 0);
      bad += lost[w] ?? 0;
      if (w < windows - 1) continue;
      const before = w - windows;
      if (before >= 0) {
        good -= (full[before] ?? 0) + (degraded[before] ?? 0);
        bad -= lost[before] ?? 0;
      }
      const span: Minute = [before + 1, w + 1];
      if (w < end || before < 0 || good > usual.good) usual = { good, span };
      if (bad / scale.k < REPORTED_MIN) continue;
      const share = usual.good / (usual.good + bad);
      if (worst === undefined || share < worst.share) worst = { step, share, span, answeredIn: usual.span };
    }
  }
  if (worst === undefined) return undefined;
  const { step, span, answeredIn } = worst;
  const sum = (names: readonly string[], within: Minute) =>
    names.map((name) => sumAt(result, "series", "steps", step, name, within)).reduce(plus);
  const startOf = (window: number) =>
    plus(sumAt(result, "series", "fromMs"), times(constant(window), sumAt(result, "series", "stepWindowMs")));
  const answered = sum(["full", "degraded"], answeredIn);
  const lost = lostIn(result, step, span);
  return {
    step,
    answered: dividedBy(answered, plus(answered, lost)),
    at: startOf(span[0]),
    until: startOf(span[1]),
  };
}

/** "3.3 % of “grab” requests were errors" */
export function lostAtWorst({ step, answered }: WorstMinute): Sentence {
  const lost = withText(minus(constant(1), answered), (share) => percentText(share, 2));
  return msg`${lost} of ${{ name: typeName(step) }} requests were errors`;
}
