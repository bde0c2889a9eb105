import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import type { LatencyLimit } from "../../result/derived/people-of.ts";
import { isSignificant } from "../../result/derived/significance.ts";
import type { Result, Step } from "../../result/result.ts";
import { minus, type SourcedNumber } from "../../result/text/message.ts";
import { type Account, sumOf } from "./accounts.ts";
import { slowAnswers } from "./slow-answers.ts";

/** A difference below this share of what a sentence is about is not worth a word. */
export const WORTH_SAYING = 0.01;
/** If a gain is reported for some request types, other types are named whose new errors are this share of that gain. */
const UNDOING = 0.25;
/** A count that grows by this share is notable, even if that may be chance. */
const NOTABLE_GROWTH = 0.1;

/** A count in the unchanged run, and in a run with one change. */
export interface Counts {
  readonly before: SourcedNumber;
  readonly after: SourcedNumber;
}

export interface Change extends Counts {
  /** Whether the change helped, made things worse, or neither beyond chance. */
  readonly effect: "better" | "worse" | "none";
}

/** A request type that has more errors (`unanswered`) or more slow responses with a change. */
export interface Worse extends Change {
  readonly step: Step;
  readonly how: "unanswered" | "slow";
  /** Whether most of these requests fail only with the change. */
  readonly isMost?: boolean;
  /** The missed goal whose limit makes a response slow; without one, the limit is 10 s. */
  readonly limit?: LatencyLimit;
}

const growthOf = ({ before, after }: Counts): number => after.value - before.value;

/** The counts of the unchanged run, and of a run with one change. */
export class RunPair {
  readonly before: Account;
  readonly after: Account;

  constructor(before: Account, after: Account) {
    this.before = before;
    this.after = after;
  }

  /** @param differenceMin the smallest difference that is an effect */
  change(
    counts: Counts,
    better: "more" | "fewer",
    differenceMin = WORTH_SAYING * counts.before.value,
  ): Change {
    const { before, after } = counts;
    const growth = growthOf(counts);
    const isClear =
      isSignificant(before.value, after.value, this.after.k) && Math.abs(growth) >= differenceMin;
    if (!isClear) return { before, after, effect: "none" };
    const direction = growth > 0 ? "more" : "fewer";
    return { before, after, effect: direction === better ? "better" : "worse" };
  }

  errorsOf(steps: readonly Step[]): Counts {
    return { before: sumOf(this.before.unanswered, steps), after: sumOf(this.after.unanswered, steps) };
  }

  /** Undefined if an older result lacks the number of all requests. */
  responsesOf(steps: readonly Step[]): Counts | undefined {
    const { before, after } = this;
    if (before.asked === undefined || after.asked === undefined) return undefined;
    const errors = this.errorsOf(steps);
    return {
      before: minus(sumOf(before.asked, steps), errors.before),
      after: minus(sumOf(after.asked, steps), errors.after),
    };
  }

  /** Whether a count has grown enough to be mentioned, even if that may be chance. */
  isNotablyMore(counts: Counts): boolean {
    return growthOf(counts) >= Math.max(REPORTED_MIN * this.after.k, NOTABLE_GROWTH * counts.before.value);
  }
}

/** The main count that is reported about a change. It decides which drawbacks are large enough to be named. */
interface Reported {
  /** The difference between the two runs. */
  readonly gain: number;
  /** Whether it covers only some request types. */
  readonly isOfSomeTypes: boolean;
  /** Whether it counts something else than errors or responses. */
  readonly isOfOtherCount: boolean;
  /** Whether the change is recommended. Users must then know of a drawback even if it may be chance. */
  readonly isAdvice: boolean;
}

/** How a request type fares worse with a change; undefined if it does not. */
export const worseOf = (result: Result, runs: RunPair, step: Step, reported: Reported): Worse | undefined =>
  moreErrors(runs, step, reported) ?? moreSlowResponses(result, runs, step, reported);

function moreErrors(runs: RunPair, step: Step, reported: Reported): Worse | undefined {
  const { gain, isOfSomeTypes, isOfOtherCount, isAdvice } = reported;
  const errors = runs.change(runs.errorsOf([step]), "fewer", WORTH_SAYING * gain);
  const newErrors = growthOf(errors);
  const responses = runs.responsesOf([step]);
  // As many new responses make up for the new errors.
  if (responses !== undefined && growthOf(responses) >= newErrors) return undefined;

  // Among many errors, an increase may be within chance, and still undo what another type gains.
  const undoesGain = isOfSomeTypes && newErrors >= UNDOING * gain;
  const wouldBeHidden = (isAdvice || isOfOtherCount) && runs.isNotablyMore(errors);
  // Advice against slow responses may bring the first errors.
  const areFirstErrors = isAdvice && isOfOtherCount && errors.before.value === 0 && newErrors > runs.after.k;
  if (errors.effect !== "worse" && !undoesGain && !wouldBeHidden && !areFirstErrors) return undefined;
  const mostFail = (run: keyof Counts) => responses !== undefined && errors[run].value > responses[run].value;
  return { step, ...errors, how: "unanswered", isMost: mostFail("after") && !mostFail("before") };
}

function moreSlowResponses(
  result: Result,
  runs: RunPair,
  step: Step,
  { gain, isAdvice }: Reported,
): Worse | undefined {
  const limit = slowAnswers(result).find((slow) => slow.step === step);
  if (limit === undefined && !isAdvice) return undefined;
  const slowIn = ({ waited, tooSlow }: Account) => (limit === undefined ? waited?.(step) : tooSlow(limit.id));
  const before = slowIn(runs.before);
  const after = slowIn(runs.after);
  if (before === undefined || after === undefined) return undefined;
  const slow = runs.change({ before, after }, "fewer", WORTH_SAYING * gain);

  // Clients that wait for a response send more requests if the system is faster, so more slow responses can be a smaller share.
  const responses = runs.responsesOf([step]);
  const isLargerShare =
    responses === undefined || after.value * responses.before.value > before.value * responses.after.value;
  // A request that used to fail is no worse off with a slow response.
  const savedErrors = Math.max(0, -growthOf(runs.errorsOf([step])));
  if (slow.effect !== "worse" || !isLargerShare || growthOf(slow) <= savedErrors) return undefined;
  const worse: Worse = { step, ...slow, how: "slow" };
  return limit === undefined ? worse : { ...worse, limit };
}
