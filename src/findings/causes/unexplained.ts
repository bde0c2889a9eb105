import { sum } from "d3-array";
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
import { savedBy } from "../run/comparison.ts";
import { areManyRequests } from "../run/count-text.ts";
import { comparisonOf, type Finding } from "../run/finding.ts";
import { slowAnswers } from "../run/slow-answers.ts";
import { isOfMessages, JOINT_SAVING_SHARE, SIMILAR_SAVING_SHARE, type Tried } from "./tried.ts";

/** Whether a goal is missed that no single cause accounts for. */
export const goalsLeft = ({ goals = [] }: Result, causes: readonly Finding[]): boolean =>
  goals.some(
    ({ id, isKept }) => isKept === false && !causes.some((one) => "goals" in one && one.goals.includes(id)),
  );

/** Without this finding, a reader takes the cause of a lesser impact for that of the requests in the first sentence. */
export function lossesUnexplained(
  result: Result,
  proven: readonly Finding[],
  tried: readonly Tried[],
): Finding[] {
  const lost = unansweredRequests(result);
  const found = { question: "why", kind: "lossesUnexplained", weight: 0 } as const;
  if (proven.length === 0) return [];
  if (areManyRequests(result, lost)) {
    const runs = proven.flatMap((cause) => comparisonOf(cause) ?? []);
    if (runs.every(isOfMessages)) return [{ ...found, impact: "unanswered" }];
    const ofRequests = runs.map((run) =>
      run.fewerLost ? { ...run.fewerLost, measure: "unanswered" as const } : run,
    );
    const saved = sum(ofRequests, (run) => (run.measure === "unanswered" ? savedBy(run) : 0));
    const isCounted = saved > 0 && !runs.some(({ measure }) => measure === "answered");
    // The rest may be the requests of a burst that was left out.
    const isOpen =
      goalsLeft(result, proven) || proven.every((cause) => "faults" in cause && cause.faults.length > 0);
    return isCounted && isOpen && saved < JOINT_SAVING_SHARE * lost.value
      ? [{ ...found, impact: "rest" }]
      : [];
  }
  const [slow] = slowAnswers(result);
  if (slow === undefined) return [];
  const isHalvedBy = ({ at }: Tried) =>
    (rerunAndUnchangedCounts(result, at)?.after.tooSlow(slow.id)?.value ?? slow.count.value) <
    JOINT_SAVING_SHARE * slow.count.value;
  const explainsSlow = (cause: Finding) =>
    tried.some((run) => run.comparison === comparisonOf(cause) && isHalvedBy(run)) ||
    comparisonOf(cause)?.measure === "slow" ||
    ("goals" in cause && cause.goals.some((id) => budgetIdOf({ id }) === slow.id));
  return proven.some(explainsSlow) ? [] : [{ ...found, impact: "slow" }];
}

/** Late and missing messages may be the first impact, while all causes that were found are those of another one. */
export function latenessUnexplained(
  result: Result,
  proven: readonly Finding[],
  tried: readonly Tried[],
): Finding[] {
  const late = lateMessageCount(result).value;
  const isLargestImpact = late > Math.max(REPORTED_MIN * result.scale.k, unansweredRequests(result).value);
  const runs = tried.filter(({ comparison }) => proven.some((cause) => comparisonOf(cause) === comparison));
  const isExplained = runs.some(
    ({ rerun, comparison }) =>
      comparison.measure === "missing" || sum(Object.values(rerun.late)) < SIMILAR_SAVING_SHARE * late,
  );
  return isLargestImpact &&
    runs.length > 0 &&
    !isExplained &&
    !isLatenessAllowed(result) &&
    !isLatenessWithinGoals(result)
    ? [{ question: "why", kind: "lossesUnexplained", weight: 0, impact: "late" }]
    : [];
}
