import { greatest } from "d3-array";
import { hasLateCredits, hasLateWithoutGoal, lateQueues } from "../result/derived/late-messages.ts";
import { REPORTED_MIN } from "../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../result/derived/losses.ts";
import { unansweredRequests } from "../result/derived/unanswered.ts";
import { rareNeeds } from "../result/parts/needs.ts";
import { keysSentence, needsTold } from "../result/parts/needs-text.ts";
import type { Goal, Result } from "../result/result.ts";
import { coreStepsOf, stepsOf } from "../result/steps.ts";
import { msg, type Sentence, sumAt, withText } from "../result/text/message.ts";
import type { Tone } from "../result/text/report-table.ts";
import { budgetOf, figureOfGoal, hasReversedLimit, usedOf } from "./first-screen/budget-words.ts";
import { type Impact, impactOf } from "./impact.ts";
import { undeliveredText } from "./undelivered.ts";
import { type WorstMinute, worstMinute } from "./worst-minute.ts";

/** The assessment of a run. Verdict, headline and colours all derive from it, so that they agree. */
export interface Judgement {
  readonly tone: Tone;
  /** Why there is no verdict. */
  readonly doubt?: Doubt;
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

export function judgementOf(result: Result): Judgement {
  const who = impactOf(result);
  const worst = worstMinute(result);
  const impactKind = impactKindOf(result, who);
  const found = { who, ...(worst && { worst }), ...(impactKind && { impactKind }) };
  const without = (doubt: Doubt): Judgement => ({ ...found, doubt, tone: doubt.tone });

  const nothing = missingVerdict(result);
  if (nothing !== undefined) return without(nothing);
  const neededK = decidingScale(result);
  if (neededK !== undefined) {
    if (hasCollapsed(result)) return { ...found, tone: "bad" };
    return without({
      tone: "warn",
      why: msg`scale ${withText(sumAt(result, "scale", "k"), (k) => `1/${k}`)} is too coarse; use ${{ name: `--scale 1/${neededK}` }}`,
      neededK,
    });
  }
  const tone = toneOf(result, found);
  const undecided = isMuch(found) ? undefined : openIn(result, tone);
  if (undecided !== undefined)
    return without({ tone: "warn", why: undecided, isOfGoal: Boolean(result.goals?.length) });
  // Unprocessed work at the end turns a good result into a warning.
  const isOwed = tone === "good" && (undeliveredText(result) !== undefined || hasLateWithoutGoal(result));
  return { ...found, tone: isOwed ? "warn" : tone };
}

/** Whether the errors and delays of a run may only come from its scale. They are then not described as events. */
export const isTooCoarse = (result: Result): boolean => judgementOf(result).doubt?.neededK !== undefined;

/** Whether the loss is large enough to report as a share instead of a count. */
const isMuch = ({ impactKind, who }: Pick<Judgement, "impactKind" | "who">): boolean =>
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
function openIn(result: Result, tone: Tone): Sentence | undefined {
  const { goals = [], needs = [] } = result;
  const [unsettled] = goals.some(({ isKept }) => isKept === false)
    ? []
    : goals.flatMap((goal) => goal.unsettled ?? []);
  if (unsettled !== undefined) return [{ name: unsettled }];
  const rare = rareNeeds(needs);
  return tone === "good" && goals.length === 0 && rare.length > 0
    ? msg`${needsTold(result, rare, "would")}. ${keysSentence(rare)}`
    : undefined;
}

/** The coarsest scale 1/k that allows a verdict, if the result's own is too coarse. */
function decidingScale({ scale: { k, decisive } }: Result): number | undefined {
  return decisive !== undefined && k > decisive ? decisive : undefined;
}

/** Shares of losses, late and missing messages from which on a failure cannot be chance. */
const COLLAPSED = 0.9;
const LATE = 0.5;
const MISSING = 0.1;

/** A failure so large that even a coarse scale proves it: of nearly all requests of a core step, or of a queue that never caught up. */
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

function impactKindOf(result: Result, { lost, share }: Impact): ImpactKind | undefined {
  const isSlow = missedGoal(result, "latency") !== undefined;
  // Unanswered requests also count as too late, and weigh more than slow ones.
  const isExcused = hasAvailabilityGoal(result) && !isSlow;
  const unmet = missedGoal(result, "availability");
  const isReduced = unmet !== undefined && wereMostDegraded(result, unmet, share.value);
  const isSome = (unmet !== undefined && !isReduced) || (!isExcused && share.value >= LOSS_SHARES.some);
  if (lost.value / result.scale.k >= REPORTED_MIN && (isSome || share.value >= LOSS_SHARES.many))
    return "unanswered";
  const isLate =
    (lateQueues(result).length > 0 || hasLateCredits(result)) &&
    LATENESS.some((figure) => missedGoal(result, figure) !== undefined);
  return isReduced || isSlow || isLate ? "other" : undefined;
}

/** Whether a goal for full answers was missed mainly because of degraded ones. */
const wereMostDegraded = (result: Result, goal: Goal, lost: number): boolean =>
  budgetOf(result, goal)?.answers === "full" && 1 - (goal.value ?? 0) > 2 * lost;

const LATENESS = ["lateCredits", "moneyRight", "lateRecords", "allRight"];

/** Judged by the scenario's goals. Losses count, too, if no goal covers them, or if they are too large for any goal to excuse. */
function toneOf(result: Result, found: Pick<Judgement, "who" | "impactKind" | "worst">): Tone {
  const { goals = [] } = result;
  const { who, impactKind, worst } = found;
  const isUncovered = impactKind === "unanswered" && !hasAvailabilityGoal(result);
  const isMissed = goals.some(({ isKept, severity }) => isKept === false && severity === "error");
  if (isMissed || isUncovered || isMuch(found) || isWorse(worst, LOSS_SHARES.most)) return "bad";
  if (goals.length > 0)
    return isWorse(worst, LOSS_SHARES.some) ||
      result.missedByChance !== undefined ||
      goals.some(({ isKept, alone }) => isKept !== true || alone !== undefined)
      ? "warn"
      : "good";
  if (isWorse(worst, LOSS_SHARES.some)) return "bad";
  return isWorse(worst, LOSS_SHARES.few) || who.share.value > LOSS_SHARES.some ? "warn" : "good";
}

/** Whether more than a share of requests were lost in the worst minute. */
export const isWorse = (worst: WorstMinute | undefined, share: number): boolean =>
  worst !== undefined && worst.answered.value < 1 - share;

/** The figure's missed goal that is furthest beyond its limit. */
function missedGoal(result: Result, figure: string): Goal | undefined {
  const missed = goalsOn(result, figure).filter(({ isKept }) => isKept === false);
  return greatest(missed, (goal) => usedOf(goal) ?? 0);
}

const hasAvailabilityGoal = (result: Result): boolean => goalsOn(result, "availability").length > 0;

/** A budget that reproduces a failure is no goal. */
const goalsOn = (result: Result, figure: string): Goal[] =>
  (result.goals ?? []).filter(
    (goal) => figureOfGoal(result, goal) === figure && !hasReversedLimit(result, goal),
  );
