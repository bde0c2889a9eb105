import { sum } from "d3-array";
import { lateMessagesIn } from "../../result/derived/evidence.ts";
import {
  isLatenessAllowed,
  isLatenessWithinGoals,
  lateMessageCount,
} from "../../result/derived/late-messages.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import type { Result } from "../../result/result.ts";
import { budgetIdOf } from "../first-screen/budget-words.ts";
import { rerunAndUnchangedCounts } from "../run/accounts.ts";
import type { Comparison } from "../run/comparison.ts";
import { areManyRequests } from "../run/count-text.ts";
import { comparisonOf, type Finding, type FindingOf } from "../run/finding.ts";
import { savedBy } from "../run/main-change.ts";
import { slowAnswers } from "../run/slow-answers.ts";
import { isOfMessages, JOINT_SAVING_SHARE, SIMILAR_SAVING_SHARE, type Tried } from "./tried.ts";

/** Whether a goal is missed that no single cause accounts for. */
export const goalsLeft = ({ goals = [] }: Result, causes: readonly Finding[]): boolean =>
  goals.some(
    ({ id, isKept: isMet }) => isMet === false && !causes.some((cause) => goalsOf(cause).includes(id)),
  );

const goalsOf = (cause: Finding): readonly string[] => ("goals" in cause ? cause.goals : []);

const unexplained = (impact: FindingOf<"lossesUnexplained">["impact"]): Finding[] => [
  { question: "why", kind: "lossesUnexplained", weight: 0, impact },
];

/**
 * Warns if causes were found, but not for the run's errors or, if these are few, for its slow responses. A reader would otherwise take the
 * cause of a lesser impact for that of the main one.
 */
export function lossesUnexplained(
  result: Result,
  causes: readonly Finding[],
  tried: readonly Tried[],
): Finding[] {
  if (causes.length === 0) return [];
  const hasManyErrors = areManyRequests(result, unansweredRequests(result));
  return hasManyErrors ? errorsUnexplained(result, causes) : slownessUnexplained(result, causes, tried);
}

function errorsUnexplained(result: Result, causes: readonly Finding[]): Finding[] {
  const comparisons = causes.map(comparisonOf).filter((comparison) => comparison !== undefined);
  if (comparisons.every(isOfMessages)) return unexplained("unanswered");
  // If responses are counted, the runs send different numbers of requests, and their errors cannot be compared.
  if (comparisons.some(({ measure }) => measure === "answered")) return [];
  const saved = sum(comparisons, errorsSavedBy);
  const leavesMostErrors = saved > 0 && saved < JOINT_SAVING_SHARE * unansweredRequests(result).value;
  // If a spike is a cause, the other errors may be its own requests. They then count only if a goal is still missed.
  const areAllFaults = causes.every((cause) => "faults" in cause && cause.faults.length > 0);
  return leavesMostErrors && (areAllFaults || goalsLeft(result, causes)) ? unexplained("rest") : [];
}

function errorsSavedBy(comparison: Comparison): number {
  const { fewerLost: errors, measure } = comparison;
  if (errors !== undefined) return errors.before.value - errors.after.value;
  return measure === "unanswered" ? savedBy(comparison) : 0;
}

function slownessUnexplained(result: Result, causes: readonly Finding[], tried: readonly Tried[]): Finding[] {
  const [slow] = slowAnswers(result);
  if (slow === undefined) return [];
  const halvesSlowResponses = ({ at: index }: Tried) => {
    const slowInRerun = rerunAndUnchangedCounts(result, index)?.after.tooSlow(slow.id);
    return slowInRerun !== undefined && slowInRerun.value < JOINT_SAVING_SHARE * slow.count.value;
  };
  const isExplained =
    rerunsOf(causes, tried).some(halvesSlowResponses) ||
    causes.some((cause) => comparisonOf(cause)?.measure === "slow") ||
    causes.flatMap(goalsOf).some((id) => budgetIdOf({ id }) === slow.id);
  return isExplained ? [] : unexplained("slow");
}

/** Warns if late and missing messages are the largest impact, and all causes that were found are those of another impact. */
export function latenessUnexplained(
  result: Result,
  causes: readonly Finding[],
  tried: readonly Tried[],
): Finding[] {
  const late = lateMessageCount(result).value;
  const isLargestImpact = late > Math.max(REPORTED_MIN * result.scale.k, unansweredRequests(result).value);
  const reruns = rerunsOf(causes, tried);
  if (!isLargestImpact || reruns.length === 0) return [];
  if (isLatenessAllowed(result) || isLatenessWithinGoals(result)) return [];
  const isExplained = reruns.some(
    ({ rerun, comparison }) =>
      comparison.measure === "missing" || lateMessagesIn(result, rerun) < SIMILAR_SAVING_SHARE * late,
  );
  return isExplained ? [] : unexplained("late");
}

/** The reruns that prove these causes. */
const rerunsOf = (causes: readonly Finding[], tried: readonly Tried[]): Tried[] =>
  tried.filter(({ comparison }) => causes.some((cause) => comparisonOf(cause) === comparison));
