import { greatest, max } from "d3-array";
import type { Result, Step } from "../../result/result.ts";
import { stepsOf } from "../../result/steps.ts";
import {
  constant,
  dividedBy,
  minus,
  plus,
  type Sentence,
  type SourcedNumber,
  sumAt,
} from "../../result/text/message.ts";
import { failuresOf, optionalCalls } from "./gone-without.ts";
import { partLabel } from "./words.ts";

/** Degraded answers are reported if they are at least this share of all requests. */
const MANY = 0.1;
/** The missing feature is named if at least this share of the degraded answers lacked it. */
const DOMINANT_SHARE_MIN = 0.95;

/** Degraded answers, without users who were asked to come back later and then got everything. */
export const degradedAnswers = (result: Result, step: Step): SourcedNumber =>
  minus(sumAt(result, "totals", step, "answered", "degraded"), cameBack(result, step));

/** Packets opened by users who had been asked to come back later. */
export const cameBack = (result: Result, step: Step): SourcedNumber =>
  step === "open" ? sumAt(result, "later", "answered") : constant(0);

/** The share of the requests of some types that got a degraded response. */
export const degradedShare = (result: Result, steps: readonly Step[]): SourcedNumber =>
  dividedBy(
    steps.map((step) => degradedAnswers(result, step)).reduce(plus),
    steps.map((step) => sumAt(result, "totals", step, "offered")).reduce(plus),
  );

/** The step with the most degraded answers among those with about the largest share of them, and its share; undefined if that is small. */
export function mostReduced(result: Result): { step: Step; share: SourcedNumber } | undefined {
  const all = stepsOf(result).flatMap((step) => {
    const share = degradedShare(result, [step]);
    return share.value >= MANY ? [{ step, share }] : [];
  });
  const largest = max(all, ({ share }) => share.value) ?? 0;
  return greatest(
    all.filter(({ share }) => share.value >= DOMINANT_SHARE_MIN * largest),
    ({ step }) => degradedAnswers(result, step).value,
  );
}

/** What a step's degraded answers lacked: "without pictures" if it was a single feature or service. */
export function missingFeatureText(result: Result, step: Step): Sentence {
  const missing = serviceMissing(result);
  // A bare name may read as a word: "without fraud".
  if (missing !== undefined) return ["without a reply from ", { name: partLabel(result, missing) }];
  const [first, ...others] = (result.ladder ?? []).filter(
    (rung) => (rung.where === "access") === (step === "shake") && rung.requests > 0,
  );
  const steps = stepsOf(result).filter((other) => (other === "shake") === (step === "shake"));
  const all = steps.reduce((sum, other) => sum + result.totals[other].answered.degraded, 0);
  return first !== undefined && others.length === 0 && first.requests >= DOMINANT_SHARE_MIN * all
    ? ["without ", { name: first.where === "services" ? first.rung : first.gives }]
    : ["with some features turned off"];
}

/** The failed service that all degraded answers lacked. Undefined if there may be another reason. */
export function serviceMissing(result: Result): string | undefined {
  const isOtherwise =
    result.timeline.some(({ kind }) => kind === "action") ||
    (result.ladder ?? []).some(({ requests }) => requests > 0);
  const failed = optionalCalls(result).filter((call) => failuresOf(result, call).length > 0);
  const [first, ...others] = new Set(failed.map(({ to }) => to));
  return isOtherwise || others.length > 0 ? undefined : first;
}
