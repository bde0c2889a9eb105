import { aboutFile } from "../../result/command-text.ts";
import { budgetFigure } from "../../result/figures/budget-figures.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Goal, Result } from "../../result/result.ts";
import { blockedThreadsText } from "../findings/blocked-threads.ts";
import { saturatedAtEndText } from "../findings/saturated-at-end.ts";
import { judgementOf } from "../judgement.ts";
import { figureOfGoal, isClaim } from "./goal-words.ts";

/** The `hongbao ask` command for a result's scenario, with the run's overrides. */
export function askCommand(result: Result, question: string): string {
  const { command = "", seed } = result;
  const options = seed === scenarioValue(result, "run", "seed") ? "set|from|to" : "set|from|to|seed";
  const changes = command.match(new RegExp(String.raw` --(?:${options})[ =](?:'[^']*'|\S+)`, "g")) ?? [];
  return aboutFile(command, "ask", `${question}${changes.join("")}`);
}

/** The question that helps most after this run: how to meet the missed goals, or how much headroom is left. */
export function nextQuestion(result: Result): "cure" | "room" | undefined {
  const { tone, doubt } = judgementOf(result);
  const { goals = [] } = result;
  // The questions count a figure that keeps growing as a missed goal.
  const isGrowing = goals.some(({ unsettled }) =>
    / longer and longer| queue grows| still growing| may miss it/.test(unsettled ?? ""),
  );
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
    goal.severity === "error" &&
    !isClaim(result, goal) &&
    budgetFigure(figureOfGoal(result, goal))?.tells !== undefined;
  return goals.some(isOfRequests) ? undefined : "cure";
}
