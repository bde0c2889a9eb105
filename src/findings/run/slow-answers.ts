import { type LatencyLimit, latencyLimits } from "../../result/derived/people-of.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { countsUnanswered } from "../../result/figures/metric-notes.ts";
import type { Goal, Result } from "../../result/result.ts";
import { type SourcedNumber, sumAt } from "../../result/text/message.ts";
import { budgetIdOf, budgetOf } from "../first-screen/budget-words.ts";
import { areManyRequests } from "./count-text.ts";

/** Answers that took longer than a goal allows, and all answers. */
export interface SlowAnswers extends LatencyLimit {
  readonly of: SourcedNumber;
  readonly weight: number;
  /** Whether the goal allows that many, but not the unanswered requests on top of them. */
  readonly isTippedByLosses: boolean;
}

/** A slow answer weighs this part of a missing one. */
export const SLOW_WEIGHT = 0.1;

/** The weight of an unanswered request. A few of them, which miss no goal, come after the slow answers that do. */
export function lossWeight(result: Result): number {
  const missed = result.goals?.filter(({ isKept }) => isKept === false) ?? [];
  const isOnlySlow = missed.length > 0 && missed.every((goal) => isOn(goal, "response time"));
  return isOnlySlow && !areManyRequests(result, unansweredRequests(result)) && slowAnswers(result).length > 0
    ? SLOW_WEIGHT
    : 1;
}

/** A run with few requests may leave a goal undecided, however far its figure is from the limit. */
export const isBeyondItsLimit = ({ isKept, value, min, max }: Goal): boolean =>
  isKept === false ||
  (isKept === null && value !== null && (value > (max ?? value) || value < (min ?? value)));

/** Answers that took longer than missed goals allow, most first. Unanswered requests are not among them: each request counts in one finding. */
export function slowAnswers(result: Result): SlowAnswers[] {
  const all = latencyLimits(result).flatMap((limit): SlowAnswers[] => {
    const { id, step, count } = limit;
    const goal = result.goals?.find((one) => isBeyondItsLimit(one) && budgetIdOf(one) === id);
    if (goal === undefined || count.value === 0) return [];
    const of = sumAt(result, "totals", step, "answered", "*");
    // A few slow answers do not explain a goal that unanswered requests have missed.
    const allowed = 1 - Number(budgetOf(result, goal)?.quantile);
    const lost = unansweredRequests(result, step).value;
    const isAllowed = count.value < allowed * of.value;
    if (isAllowed && lost > count.value) return [];
    const isTippedByLosses =
      isAllowed && countsUnanswered(goal) && count.value + lost > allowed * (of.value + lost);
    return [{ ...limit, of, isTippedByLosses, weight: SLOW_WEIGHT * count.value }];
  });
  // Several goals may have the same limit.
  const distinct = new Map(all.map((one) => [`${one.step} ${one.limitMs.value} ${one.count.value}`, one]));
  return [...distinct.values()].sort((a, b) => b.weight - a.weight);
}
