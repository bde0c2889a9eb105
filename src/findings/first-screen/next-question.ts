import { judgesAnswers } from "../../result/figures/figure-groups.ts";
import { isNearLimit } from "../../result/figures/near-limit.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Goal, Result } from "../../result/result.ts";
import { aboutFile, changedCommand, commandText, optionsOf } from "../../result/text/command-text.ts";
import { judgementOf } from "../judgement.ts";
import { blockedThreadsText } from "../run/blocked-threads.ts";
import { saturatedAtEndText } from "../run/saturated-at-end.ts";
import { hasReversedLimit } from "./budget-words.ts";

/** A command about the scenario of a result. It repeats the options of the run, except a seed and a scale that it has anyway. */
export function commandOn(result: Result, verb: string, ...words: readonly string[]): string {
  const { command = "", seed } = result;
  const options = optionsOf(command, ["set", "from", "to", ...(namesScale(result, verb) ? ["scale"] : [])]);
  const whole = aboutFile(command, verb, ...words, ...options);
  if (scenarioValue(result, "run", "seed") === seed) return whole;
  // `check` has no option for its first seed.
  return verb === "check"
    ? changedCommand(whole, [`run.seed=${JSON.stringify(seed)}`])
    : `${whole} ${commandText([`--seed=${seed}`])}`;
}

/** Only `run` repeats a chosen scale. Other commands choose their own, and may then change to a finer one. */
function namesScale(result: Result, verb: string): boolean {
  const { k, origin } = result.scale;
  if (origin === undefined) return scenarioValue(result, "run", "scale") !== k;
  return origin === "stated" || verb === "run";
}

/** The budgets whose verdict a chosen scale does not decide: those that are not met, or only narrowly. */
export function provisionalGoals({ scale, goals = [] }: Result): Goal[] {
  if (scale.origin !== "chosen" || scale.k === 1) return [];
  return goals.filter((goal) => !goal.isKept || goal.value === null || isNearLimit(goal.value, goal));
}

/** The question that helps most after this run: how to meet the missed goals, or how much headroom is left. */
export function nextQuestion(result: Result): "cure" | "room" | undefined {
  const { tone, doubt } = judgementOf(result);
  const { goals = [] } = result;
  // The questions count a figure that keeps growing as a missed goal.
  const isGrowing = goals.some(({ unsettled }) => unsettled !== undefined);
  if (doubt !== undefined) return isGrowing && result.complete ? "cure" : undefined;
  if (goals.some(({ isKept }) => isKept === false)) return "cure";
  // Neither a goal that may be missed nor threads that are blocked for good leave room for more load.
  if (
    goals.some(({ isKept }) => isKept === null) ||
    result.missedByChance ||
    blockedThreadsText(result) !== undefined
  )
    return undefined;
  if (tone !== "bad") return saturatedAtEndText(result) === undefined ? "room" : undefined;
  // The search for a fix assumes a goal for requests only if the scenario has none.
  const isOfRequests = (goal: Goal) =>
    goal.severity === "error" && !hasReversedLimit(goal) && judgesAnswers(goal);
  return goals.some(isOfRequests) ? undefined : "cure";
}
