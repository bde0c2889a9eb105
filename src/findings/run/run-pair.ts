import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import type { LatencyLimit } from "../../result/derived/people-of.ts";
import { isSignificant } from "../../result/derived/significance.ts";
import type { Result, Step } from "../../result/result.ts";
import { minus, type SourcedNumber } from "../../result/text/message.ts";
import { type Account, sumOf } from "./accounts.ts";
import { slowAnswers } from "./slow-answers.ts";
/** A difference below this share of what a sentence is about is not worth a word. */
export const WORTH_SAYING = 0.01;
/** If a change is told by one kind of requests, other kinds are named that lose this share of its gain. */
const UNDOING = 0.25;
/** A sentence about another count also names lost requests or messages, if they grow by this share. */
const HIDDEN = 0.1;

/** A count in the run as it was, and in a run with one change. */
export interface Change {
  readonly before: SourcedNumber;
  readonly after: SourcedNumber;
  /** Whether the change helped, made things worse, or neither beyond chance. */
  readonly effect: "better" | "worse" | "none";
}

/** A kind of requests of which more go unanswered, and not as many more are answered, or of which more answers are slow that were not before. */
export interface Worse extends Change {
  readonly step: Step;
  readonly how: "unanswered" | "slow";
  /** Whether most of these requests fail only with the change. */
  readonly isMost?: boolean;
  /** The missed goal whose limit makes an answer slow; without one, the limit is 10 s. */
  readonly limit?: LatencyLimit;
}

type Counts = readonly [before: SourcedNumber, after: SourcedNumber];

/** The counts of the run as it was, and of a run with one change. */
export class RunPair {
  readonly before: Account;
  readonly after: Account;

  constructor(before: Account, after: Account) {
    this.before = before;
    this.after = after;
  }

  /** @param least the smallest difference that is an effect */
  change([was, is]: Counts, isBetter: "more" | "fewer", least = WORTH_SAYING * was.value): Change {
    const more = is.value - was.value;
    const isClear = isSignificant(was.value, is.value, this.after.k) && Math.abs(more) >= least;
    const effect = !isClear ? "none" : (isBetter === "more") === more > 0 ? "better" : "worse";
    return { before: was, after: is, effect };
  }

  lostOf(steps: readonly Step[]): Counts {
    return [sumOf(this.before.unanswered, steps), sumOf(this.after.unanswered, steps)];
  }

  /** Undefined if an older result lacks the number of all requests. */
  answeredOf(steps: readonly Step[]): Counts | undefined {
    const was = this.before.asked;
    const is = this.after.asked;
    if (was === undefined || is === undefined) return undefined;
    const [lostBefore, lostAfter] = this.lostOf(steps);
    return [minus(sumOf(was, steps), lostBefore), minus(sumOf(is, steps), lostAfter)];
  }

  /** Whether a count has grown by enough for a word, even if that may be chance. */
  isNotablyMore({ before, after }: Change): boolean {
    return after.value - before.value >= Math.max(REPORTED_MIN * this.after.k, HIDDEN * before.value);
  }
}

/** What the main sentence about a change tells. */
interface Told {
  /** The difference between its two counts. */
  readonly gain: number;
  readonly isOfOneKind: boolean;
  /** Whether it counts something else than requests with or without an answer. */
  readonly isOfOtherCount: boolean;
  /** Nobody should follow advice without knowing of its drawback, even if that may be chance. */
  readonly isAdvice: boolean;
}

/** How a kind of requests fares worse with a change; empty if it does not. */
export function worseOf(
  result: Result,
  runs: RunPair,
  step: Step,
  { gain, isOfOneKind, isOfOtherCount, isAdvice }: Told,
): Worse[] {
  const lost = runs.change(runs.lostOf([step]), "fewer", WORTH_SAYING * gain);
  const moreLost = lost.after.value - lost.before.value;
  const [was, is] = runs.answeredOf([step]) ?? [];
  const isMoreAnswered = was !== undefined && is !== undefined && is.value - was.value >= moreLost;
  // Among many unanswered requests, a loss may be within chance, and still undo what another kind gains.
  const isUndoing = isOfOneKind && moreLost >= UNDOING * gain;
  const isHidden = (isAdvice || isOfOtherCount) && runs.isNotablyMore(lost);
  // Advice against slow answers may bring the first errors.
  const isNew = isAdvice && isOfOtherCount && lost.before.value === 0 && moreLost > runs.after.k;
  if ((lost.effect === "worse" || isUndoing || isHidden || isNew) && !isMoreAnswered)
    return [
      { step, ...lost, how: "unanswered", isMost: isFailing(lost.after, is) && !isFailing(lost.before, was) },
    ];

  const limit = slowAnswers(result).find((one) => one.step === step);
  if (limit === undefined && !isAdvice) return [];
  const [slowBefore, slowAfter] = [runs.before, runs.after].map(({ waited, tooSlow }) =>
    limit === undefined ? waited?.(step) : tooSlow(limit.id),
  );
  if (slowBefore === undefined || slowAfter === undefined) return [];
  const slow = runs.change([slowBefore, slowAfter], "fewer", WORTH_SAYING * gain);
  // Clients that wait for their answers send more requests if the system is faster, so more slow answers can be a smaller share.
  const isLargerShare =
    was === undefined || is === undefined || slowAfter.value * was.value > slowBefore.value * is.value;
  // A request that had no answer fares no worse with a late one.
  const isSlower =
    slow.effect === "worse" && isLargerShare && slowAfter.value - slowBefore.value > Math.max(0, -moreLost);
  return isSlower ? [{ step, ...slow, how: "slow", ...(limit && { limit }) }] : [];
}

const isFailing = (lost: SourcedNumber, answered: SourcedNumber | undefined): boolean =>
  answered !== undefined && lost.value > answered.value;
