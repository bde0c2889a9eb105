import { greatest } from "d3-array";
import { hasLateCredits, hasLateWithoutGoal, lateQueues } from "../result/derived/late-messages.ts";
import { REPORTED_MIN } from "../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../result/derived/losses.ts";
import { unansweredRequests } from "../result/derived/unanswered.ts";
import { isOn } from "../result/figures/budget-figures.ts";
import { rareNeeds } from "../result/parts/needs.ts";
import { keysSentence, needsTold } from "../result/parts/needs-text.ts";
import type { Goal, Result } from "../result/result.ts";
import { coreStepsOf, stepsOf } from "../result/steps.ts";
import { msg, type Sentence, sumAt, withText } from "../result/text/message.ts";
import type { Tone } from "../result/text/report-table.ts";
import { budgetOf, hasReversedLimit, usedOf } from "./first-screen/budget-words.ts";
import { type Impact, impactOf } from "./impact.ts";
import { undeliveredText } from "./undelivered.ts";
import { type WorstMinute, worstMinute } from "./worst-minute.ts";

/** The assessment of a run. Verdict, headline and colours all derive from it, so that they agree. */
export interface Judgement {
  readonly tone: Tone;
  /** Why there is no verdict. */
  readonly doubt?: Doubt;
  /** The run's errors. */
  readonly who: Impact;
  /** How requests or messages suffered; absent if hardly any did. */
  readonly impactKind?: ImpactKind;
  /** Absent if no minute had enough losses to report. */
  readonly worst?: WorstMinute;
}

interface Doubt {
  readonly tone: Tone;
  readonly why: Sentence;
  /** Whether it only leaves a goal undecided. */
  readonly isOfGoal?: boolean;
  /** The scale 1/k to use, if the doubt is that the run's scale is too coarse. */
  readonly neededK?: number;
}

/** Other impact: degraded or slow answers, or late messages, of which a goal allows fewer. */
type ImpactKind = "unanswered" | "other";

/** What a run shows, before it is judged. */
type Observed = Pick<Judgement, "who" | "worst" | "impactKind">;

/** A run gets no verdict if it is invalid, if its scale is too coarse, or if it is too short to tell. Otherwise its goals and errors decide. */
export function judgementOf(result: Result): Judgement {
  const observed = observedIn(result);
  const withDoubt = (doubt: Doubt): Judgement => ({ ...observed, doubt, tone: doubt.tone });

  const invalid = missingVerdict(result);
  if (invalid !== undefined) return withDoubt(invalid);
  const neededK = decidingScale(result);
  if (neededK !== undefined) {
    if (hasCollapsed(result)) return { ...observed, tone: "bad" };
    const scale = withText(sumAt(result, "scale", "k"), (k) => `1/${k}`);
    const why = msg`scale ${scale} is too coarse; use ${{ name: `--scale 1/${neededK}` }}`;
    return withDoubt({ tone: "warn", why, neededK });
  }
  const tone = toneOf(result, observed);
  const why = hasManyErrors(observed) ? undefined : whyUndecided(result, tone);
  if (why !== undefined) return withDoubt({ tone: "warn", why, isOfGoal: Boolean(result.goals?.length) });
  // Unprocessed work at the end turns a good result into a warning.
  const leavesWork = tone === "good" && (undeliveredText(result) !== undefined || hasLateWithoutGoal(result));
  return { ...observed, tone: leavesWork ? "warn" : tone };
}

function observedIn(result: Result): Observed {
  const errors = impactOf(result);
  const worst = worstMinute(result);
  const impactKind = impactKindOf(result, errors);
  const observed = worst === undefined ? { who: errors } : { who: errors, worst };
  return impactKind === undefined ? observed : { ...observed, impactKind };
}

/** Whether the errors and delays of a run may only come from its scale. They are then not described as events. */
export const isTooCoarse = (result: Result): boolean => judgementOf(result).doubt?.neededK !== undefined;

/** Whether the errors are so many that they are reported as a share instead of a count. */
const hasManyErrors = ({ impactKind, who }: Pick<Judgement, "impactKind" | "who">): boolean =>
  impactKind === "unanswered" && who.share.value >= LOSS_SHARES.many;

function missingVerdict(result: Result): Doubt | undefined {
  const { money, complete, incompleteBecause, undecided } = result;
  if (!complete)
    return {
      tone: "bad",
      why: msg`the run is incomplete: ${{ name: incompleteBecause.join("; ") || "no reason was given" }}`,
    };
  if (money.violations.length > 0)
    return {
      tone: "bad",
      why: msg`the simulated money does not add up: ${{ name: money.violations.join("; ") }}`,
    };
  if (undecided !== undefined) return { tone: "warn", why: [{ name: undecided }] };
  return stepsOf(result).every((step) => result.totals[step].offered === 0)
    ? { tone: "warn", why: msg`there were no requests` }
    : undefined;
}

/** What a longer run, or a more complete file, might change about the verdict. */
function whyUndecided(result: Result, tone: Tone): Sentence | undefined {
  const { goals = [], needs = [] } = result;
  if (goals.some(({ isKept: isMet }) => isMet === false)) return undefined;
  const [unsettled] = goals.flatMap((goal) => goal.unsettled ?? []);
  if (unsettled !== undefined) return [{ name: unsettled }];
  const rare = rareNeeds(needs);
  if (tone !== "good" || goals.length > 0 || rare.length === 0) return undefined;
  return msg`${needsTold(result, rare, "would")}. ${keysSentence(rare)}`;
}

/** The coarsest scale 1/k that allows a verdict, if the result's own is too coarse. */
function decidingScale({ scale: { k, decisive } }: Result): number | undefined {
  return decisive !== undefined && k > decisive ? decisive : undefined;
}

/** Minimum shares of errors, late and missing messages for a failure that cannot be chance. */
const COLLAPSED = 0.9;
const LATE = 0.5;
const MISSING = 0.1;

/** A failure so large that even a coarse scale proves it: of nearly all requests of a core request type, or of a queue that never caught up. */
function hasCollapsed(result: Result): boolean {
  const isLost = coreStepsOf(result).some((step) => {
    const { value: lost } = unansweredRequests(result, step);
    return lost / result.scale.k >= REPORTED_MIN && lost / result.totals[step].offered >= COLLAPSED;
  });
  return (
    isLost ||
    lateQueues(result).some(({ queue, late }) => {
      const { owed = 0, missing = 0 } = result.books?.[queue] ?? {};
      return late.value / owed >= LATE && missing / owed >= MISSING;
    })
  );
}

/** Errors are the impact if they miss a goal, if no goal excuses them, or if they are too many for any excuse. */
function impactKindOf(result: Result, { lost: errors, share: errorRate }: Impact): ImpactKind | undefined {
  const missesLatency = missedGoal(result, (goal) => isOn(goal, "response time")) !== undefined;
  const missedAvailability = missedGoal(result, isOnAvailability);
  const isMostlyDegraded =
    missedAvailability !== undefined && wereMostDegraded(result, missedAvailability, errorRate.value);
  const doErrorsMissGoal = missedAvailability !== undefined && !isMostlyDegraded;
  // A latency goal counts errors as too slow, so a goal on availability does not excuse them if that one is missed.
  const isExcused = hasAvailabilityGoal(result) && !missesLatency;
  const errorRateMin = isExcused ? LOSS_SHARES.many : LOSS_SHARES.some;
  const areBeyondChance = errors.value / result.scale.k >= REPORTED_MIN;
  if (areBeyondChance && (doErrorsMissGoal || errorRate.value >= errorRateMin)) return "unanswered";

  const hasLateMessages = lateQueues(result).length > 0 || hasLateCredits(result);
  const missesLateness =
    hasLateMessages && missedGoal(result, (goal) => isOn(goal, "late messages")) !== undefined;
  return isMostlyDegraded || missesLatency || missesLateness ? "other" : undefined;
}

/** Whether a goal for complete responses was missed more by degraded responses than by errors. */
const wereMostDegraded = (result: Result, goal: Goal, errorRate: number): boolean =>
  budgetOf(result, goal)?.answers === "full" && 1 - (goal.value ?? 0) > 2 * errorRate;

const isOnAvailability = (goal: Goal): boolean => isOn(goal, "responses", "share");

/** Judged by the scenario's goals. Errors count, too, if no goal covers them, or if they are too many for any goal to excuse. */
function toneOf(result: Result, observed: Observed): Tone {
  const { goals = [] } = result;
  const { who: errors, impactKind, worst } = observed;
  const hasUncoveredErrors = impactKind === "unanswered" && !hasAvailabilityGoal(result);
  const missesGoal = goals.some(({ isKept: isMet, severity }) => isMet === false && severity === "error");
  if (missesGoal || hasUncoveredErrors || hasManyErrors(observed) || isWorse(worst, LOSS_SHARES.most))
    return "bad";
  const hasBadMinute = isWorse(worst, LOSS_SHARES.some);
  if (goals.length > 0) {
    const areSurelyMet =
      result.missedByChance === undefined &&
      goals.every(({ isKept: isMet, alone }) => isMet === true && alone === undefined);
    return areSurelyMet && !hasBadMinute ? "good" : "warn";
  }
  if (hasBadMinute) return "bad";
  return isWorse(worst, LOSS_SHARES.few) || errors.share.value > LOSS_SHARES.some ? "warn" : "good";
}

/** Whether more than a share of requests were lost in the worst minute. */
export const isWorse = (worst: WorstMinute | undefined, share: number): boolean =>
  worst !== undefined && worst.answered.value < 1 - share;

/** The missed goal of some metrics that is furthest beyond its limit. */
function missedGoal(result: Result, isOfMetric: (goal: Goal) => boolean): Goal | undefined {
  const missed = goalsOn(result, isOfMetric).filter(({ isKept }) => isKept === false);
  return greatest(missed, (goal) => usedOf(goal) ?? 0);
}

const hasAvailabilityGoal = (result: Result): boolean => goalsOn(result, isOnAvailability).length > 0;

/** Leaves out budgets with a reversed limit, such as a maximum availability. They reproduce a failure, and promise nothing. */
const goalsOn = (result: Result, isOfMetric: (goal: Goal) => boolean): Goal[] =>
  (result.goals ?? []).filter((goal) => isOfMetric(goal) && !hasReversedLimit(goal));
