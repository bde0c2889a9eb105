import { min, range, sum } from "d3-array";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { figureHas, isOn } from "../../result/figures/budget-figures.ts";
import { ignoredErrorsText, MISSED_BY_ERRORS } from "../../result/figures/latency-errors.ts";
import { countsUnanswered, STOPPED_QUEUE } from "../../result/figures/metric-notes.ts";
import { limitedQueue } from "../../result/figures/target.ts";
import { allowedLagMs } from "../../result/parts/part-loads.ts";
import type { JsonRecord } from "../../result/resolved.ts";
import type { Goal, Result, Step } from "../../result/result.ts";
import type { Note } from "../../result/schema/form.ts";
import { hasPackets, stepsOf, stepsOfBudget } from "../../result/steps.ts";
import { budgetIdOf, budgetOf, countsCopies } from "../first-screen/budget-words.ts";
import { hasClosedClients } from "../run/closed-clients.ts";
import { areManyRequests } from "../run/count-text.ts";
import { isBeyondItsLimit, slowAnswers } from "../run/slow-answers.ts";
import { present } from "./cells.ts";
import { note } from "./note-codes.ts";

const STOPPED_QUEUE_NOTE = `${STOPPED_QUEUE}, so its messages count as too old`;

/** How a goal counts, where its verdict would otherwise seem to contradict the impact. */
export function countingNotes(result: Result, goal: Goal): Note[] {
  const rule = hasPackets(result) ? undefined : ruleFor(goal);
  const texts = rule?.(result, goal, budgetOf(result, goal) ?? {}) ?? [];
  return present([errorsNote(goal), ...texts]).map((text) => note("counting", text, [goal.id]));
}

function errorsNote(goal: Goal): string | false {
  if (goal.isMissedByErrors) return MISSED_BY_ERRORS;
  return goal.isKept === true && goal.ignoredErrors !== undefined && ignoredErrorsText(goal.ignoredErrors);
}

type Rule = (result: Result, goal: Goal, budget: JsonRecord) => (string | false)[];

export const ONLY_ANSWERS = "this latency leaves out errors";

function ruleFor(goal: Goal): Rule | undefined {
  if (isOn(goal, "response time", "quantile")) return ofLatency;
  if (isOn(goal, "responses", "duration")) return ofRecovery;
  return isOn(goal, "message age") ? ofAge : undefined;
}

const ofLatency: Rule = (result, goal, budget) => {
  const step = stepsOf(result).find((name) => name === budget.step);
  if (step === undefined) return [];
  const slow = slowAnswers(result).find(({ id }) => id === budgetIdOf(goal));
  const hasLosses = areManyRequests(result, unansweredRequests(result, step));
  return [
    isBeyondItsLimit(goal) &&
      !errorsNote(goal) &&
      (slow?.isTippedByLosses ?? goal.inTime !== undefined) &&
      "errors count as too slow",
    !isBeyondItsLimit(goal) && !errorsNote(goal) && hasLosses && !countsUnanswered(goal) && ONLY_ANSWERS,
    slow !== undefined &&
      hasClosedClients(result, step) &&
      "these clients wait for each response before they send again, so real users would see more slow responses",
  ];
};

const ofRecovery: Rule = (result, { isKept, max }, budget) => {
  if (isKept !== false) return [];
  const shortestMs = min(result.incidents ?? [], ({ atMs, untilMs }) => (untilMs ?? 0) - atMs) ?? 0;
  return [
    budget.fault !== undefined &&
      shortestMs > (max ?? shortestMs) &&
      "the time counts from the start of the fault, which itself lasts longer than the budget allows",
    isBelowBeforeFaults(result, stepsOfBudget(result, budget), Number(budget.good)) &&
      "availability was sometimes too low even before the fault",
  ];
};

const ofAge: Rule = (result, goal, budget) => {
  if (goal.hasStoppedQueue) return [STOPPED_QUEUE_NOTE];
  if (!figureHas(goal, "shape", "peak")) return [];
  const queue = limitedQueue(budget);
  const hasLate = Boolean(result.books?.[queue]?.late);
  const allowsMore = (goal.max ?? 0) > allowedLagMs(result, queue).value;
  return [
    hasLate &&
      allowsMore &&
      `messages count as late after queues.${queue}.allowedLag, not after this budget’s longer limit`,
    goal.isKept === false &&
      !hasLate &&
      Boolean(result.books?.[queue]?.missing) &&
      "lost messages count as too old",
    hasLate &&
      !allowsMore &&
      goal.isKept === true &&
      "this budget counts only the time that a message waits for a consumer",
    goal.isKept === false &&
      countsCopies(result, goal) &&
      "redelivered messages count until they are acknowledged",
  ];
};

/** Losses that a system has anyway may keep it from ever counting as recovered. */
function isBelowBeforeFaults(result: Result, steps: readonly Step[], good: number): boolean {
  const firstMs = min(result.incidents ?? [], ({ atMs }) => atMs) ?? result.series.fromMs;
  const series = steps.flatMap((step) => result.series.steps[step] ?? []);
  const windows = Math.floor((firstMs - result.series.fromMs) / result.series.stepWindowMs);
  return range(windows).some((at) => {
    const lost = sum(series, ({ refused, failed }) => (refused[at] ?? 0) + (failed[at] ?? 0));
    return (
      lost > (1 - good) * (lost + sum(series, ({ full, degraded }) => (full[at] ?? 0) + (degraded[at] ?? 0)))
    );
  });
}
