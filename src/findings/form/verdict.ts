import type { Goal, Result, Step } from "../../result/result.ts";
import type { Cell, Explanation, Line } from "../../result/schema/form.ts";
import { hasPackets, usedSteps } from "../../result/steps.ts";
import { msg, type Sentence } from "../../result/text/message.ts";
import { peakOf } from "../first-screen/peak.ts";
import { judgementOf } from "../judgement.ts";
import { kinds } from "../run/count-text.ts";
import { quotedList } from "./cells.ts";

export type GoalState = NonNullable<Cell["state"]>;

export const STATE_WORDS: Readonly<Record<GoalState, string>> = {
  met: "met",
  missed: "MISSED",
  undecided: "undecided",
  unknown: "no data",
};

const LABELS: Readonly<Record<Explanation["verdict"], string>> = {
  met: "MET",
  missed: "MISSED",
  undecided: "UNDECIDED",
  noVerdict: "NO VERDICT",
  noGoals: "NO BUDGETS",
};

/** A goal that this run meets is undecided if other seeds miss it. */
export function stateOf({ missedByChance }: Result, { id, isKept }: Goal): GoalState {
  if (isKept === false) return "missed";
  return isKept === null || missedByChance?.goals.includes(id) ? "undecided" : "met";
}

const goalsThatAre = (result: Result, state: GoalState): string[] =>
  (result.goals ?? []).flatMap((goal) => (stateOf(result, goal) === state ? goal.id : []));

export function verdictOf(result: Result): Explanation["verdict"] {
  const { doubt } = judgementOf(result);
  if (doubt !== undefined && !doubt.isOfGoal) return "noVerdict";
  return (
    (["missed", "undecided", "met"] as const).find((state) => goalsThatAre(result, state).length > 0) ??
    "noGoals"
  );
}

/** The first line of the form. It counts the warnings about the run, because readers stop at "MET". */
export function verdictLine(result: Result, warnings: number): Line {
  const verdict = verdictOf(result);
  const line = { question: "what", kind: "goals", label: LABELS[verdict] } as const;
  const tail = warnings === 0 ? [] : [{ name: `; ${warnings} warning${warnings === 1 ? "" : "s"}` }];
  if (verdict === "noVerdict")
    return { ...line, kind: "noVerdict", text: msg`${judgementOf(result).doubt?.why ?? []}${tail}` };
  if (verdict === "noGoals")
    return { ...line, text: msg`the scenario sets no budgets (SLOs), so nothing is judged${tail}` };
  const goals = goalsThatAre(result, verdict);
  const which = verdict === "met" ? msg`, at ${peakText(result)}` : msg`: ${{ name: quotedList(goals) }}`;
  const { length } = result.goals ?? [];
  const count = `${budgetCount(result, verdict)} (SLO${length === 1 ? "" : "s"})`;
  return { ...line, goals, text: msg`${{ name: count }}${which}${tail}` };
}

/** "3 of 15 budgets" */
function budgetCount(result: Result, state: GoalState): string {
  const { length } = result.goals ?? [];
  return `${goalsThatAre(result, state).length} of ${length} budget${length === 1 ? "" : "s"}`;
}

/** "3 of 15 budgets missed" */
export const goalCount = (result: Result, state: GoalState): Sentence => [
  { name: `${budgetCount(result, state)} ${state}` },
];

/** "a peak of 230 requests a second". The gala is known by its shakes alone. */
export function peakText(result: Result): Sentence {
  const rateOf = (step: Step) => peakOf(result, step).value;
  const [most, ...others] = usedSteps(result).sort((a, b) => rateOf(b) - rateOf(a));
  if (most === undefined) return ["no load"];
  const beside = hasPackets(result) ? [] : others;
  return msg`a peak of ${peakOf(result, most, ...beside)} ${kinds(result, [most, ...beside])} a second`;
}
