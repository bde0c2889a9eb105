import { hasRedeliveries } from "../../result/derived/late-messages.ts";
import { REPORTED_MIN, windowsOf, windowsWithLosses } from "../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { isOn, traitsOf } from "../../result/figures/budget-figures.ts";
import { countsUnanswered, STOPPED_QUEUE } from "../../result/figures/metric-notes.ts";
import { limitedQueue } from "../../result/figures/target.ts";
import { percentText } from "../../result/number-text.ts";
import { hasServiceAbove, UTILISATION_BUSY } from "../../result/parts/part-loads.ts";
import { type JsonRecord, scenarioList, textMember } from "../../result/resolved.ts";
import type { Goal, Incident, Result, Step } from "../../result/result.ts";
import { coreStepsOf, customStep, hasPackets, stepsOfBudget } from "../../result/steps.ts";
import { figureText, limitText, roughFigureText } from "../../result/text/figure-text.ts";
import { listText } from "../../result/text/listed.ts";
import { msg, type Sentence, type SourcedNumber, sumAt, withText } from "../../result/text/message.ts";
import { roundedCountText } from "../../result/text/people-text.ts";
import { countIn } from "../form/cells.ts";
import { calledFault, faultId } from "./fault-words.ts";

/** A budget in words, with the metric and the numbers that the terminal prints. */
export interface GoalWords {
  /** "availability of browse requests must be at least 99.9 %" */
  readonly text: Sentence;
  /** The run's value, with a remark if it would mislead without one: "83.2 %". */
  readonly value: Sentence;
  /** Share of the allowance that was used; above 1 the goal is missed. Undefined if it has no such share. */
  readonly used?: number;
}

/** Puts the goal at this index into words. */
export function goalWords(result: Result, place: number): GoalWords {
  const goal = result.goals?.[place];
  if (goal === undefined) throw new Error(`there is no budget ${place}`);
  const context = { result, goal, place, budget: budgetOf(result, goal) ?? {} };
  const metric = [{ name: `${goal.text}${uncountedErrorsText(context)}${unseenText(result, goal)}` }];
  const limit = [
    withText(sumAt(result, "goals", place, goal.max === null ? "min" : "max"), () =>
      limitText(goal.max, goal.min, goal.unit),
    ),
  ];
  const used = usedInTime(goal, context.budget) ?? usedOf(goal);
  return {
    text: msg`${metric} must be ${limit}`,
    value: valueText(context),
    ...(used === undefined ? {} : { used }),
  };
}

/** Whether the goal is the wrong way round, as in a file that demonstrates a failure: at most 50 % answered, or at least 1 s latency. */
export const hasReversedLimit = (goal: Goal): boolean => isReversed(goal.figure, goal);

/** Whether limits keep a metric from being good. @param name the budget's `figure` */
export function isReversed(name: string, { max, min }: Pick<Goal, "max" | "min">): boolean {
  const figure = traitsOf({ figure: name });
  return figure !== undefined && (figure.better === "more" ? max : min) !== null;
}

/** The id of a goal's budget. A goal's id may end with its part: "core[sz]". */
export const budgetIdOf = ({ id }: Pick<Goal, "id">): string => id.replace(/\[.*$/s, "");

export const budgetOf = (result: Result, goal: Goal): JsonRecord | undefined =>
  scenarioList(result, "budgets").find((budget) => textMember(budget, "id") === budgetIdOf(goal));

/** The request types that a goal covers. Empty for a goal on other things. */
export function stepsOfGoal(result: Result, goal: Goal): readonly Step[] {
  const { step, steps, judge } = budgetOf(result, goal) ?? {};
  const all = stepsOfBudget(result, { steps: step === undefined ? steps : [step] });
  return judge === "eachStep" ? all.filter((one) => goal.id.endsWith(`[${one}]`)) : all;
}

/** Whether a goal counts group members who were never shown their packet. They sent no request, so tables of requests leave them out. */
export const countsUnseen = (result: Result, goal: Goal): boolean =>
  isOn(goal, "responses", "share") &&
  stepsOfGoal(result, goal).includes("grab") &&
  sumAt(result, "totals", "grab", "unseen").value > 0;

/** Follows the words of a goal, to tell its metric from the share in the table of requests. */
export const unseenText = (result: Result, goal: Goal): string =>
  countsUnseen(result, goal) ? " (a packet that never reached a group member counts as an error)" : "";

/** For a minimum, the allowance is what may be missing: 99.9 % answered allows 1 in 1,000. */
export function usedOf({
  value,
  max,
  min,
  unit,
}: Pick<Goal, "value" | "max" | "min" | "unit">): number | undefined {
  if (value === null) return undefined;
  if (max !== null) return max > 0 ? value / max : value > 0 ? Number.POSITIVE_INFINITY : 0;
  if (min === null) return undefined;
  if (unit === "share") return min < 1 ? (1 - value) / (1 - min) : value < 1 ? Number.POSITIVE_INFINITY : 0;
  return value > 0 ? min / value : Number.POSITIVE_INFINITY;
}

/** The used allowance of a latency goal whose figure is the share answered in time: of 99 in 100, one may be late. */
function usedInTime({ inTime }: Goal, budget: JsonRecord = {}): number | undefined {
  const { quantile } = budget;
  return inTime === undefined || typeof quantile !== "number" || quantile >= 1
    ? undefined
    : (1 - inTime) / (1 - quantile);
}

interface GoalContext {
  readonly result: Result;
  readonly goal: Goal;
  readonly place: number;
  readonly budget: JsonRecord;
}

/** A latency leaves out errors if another budget limits them. */
function uncountedErrorsText({ result, goal, budget }: GoalContext): string {
  const isUncounted =
    isOn(goal, "response time") &&
    goal.max !== null &&
    !countsUnanswered(goal) &&
    unansweredRequests(result, customStep(textMember(budget, "step"))).value > 0;
  return isUncounted ? " (errors are not counted)" : "";
}

function valueText(context: GoalContext): Sentence {
  const { result, goal, place } = context;
  if (goal.value === null)
    return [isOn(goal, "response time", "quantile") && result.complete ? "too few requests" : "no data"];
  const value = withText(sumAt(result, "goals", place, "value"), (number) =>
    figureText(number, goal.unit, goal.min, goal.max),
  );
  const remark = remarkOf(context) ?? rangeRemark(context);
  return remark === undefined ? [value] : msg`${value} (${remark})`;
}

/** What a reader must know about a value of this metric. */
function remarkOf(context: GoalContext): Sentence | undefined {
  const { goal } = context;
  if (isOn(goal, "response time", "quantile")) return inTimeRemark(context);
  if (isOn(goal, "message age", "peak")) return stoppedRemark(context) ?? lostRemark(context);
  if (isOn(goal, "message age")) return stoppedRemark(context);
  if (goal.ignoresLaterFault) return undefined;
  if (isOn(goal, "late messages", "duration"))
    return neverCorrectRemark(context) ?? stragglersRemark(context);
  return isOn(goal, "responses", "duration")
    ? (unrecoveredRemark(context) ?? laterFaultRemark(context))
    : undefined;
}

/** The estimated range over seeds, if the value is uncertain. */
function rangeRemark({
  result,
  goal: { between, unit, max, min },
  place,
}: GoalContext): Sentence | undefined {
  if (between === undefined) return undefined;
  // The range assumes that requests fare independently. Before a busy service, they wait and fail in bunches.
  if (!hasPackets(result) && hasServiceAbove(result, UTILISATION_BUSY))
    return ["other runs may differ widely"];
  const end = (index: number) =>
    withText(sumAt(result, "goals", place, "between", index), (value) =>
      roughFigureText(value, unit, max, min),
    );
  return msg`other runs may give ${end(0)} to ${end(1)}`;
}

/** If the quantile falls on errors, the latency says less than the share of fast responses. */
function inTimeRemark({ result, goal, place }: GoalContext): Sentence | undefined {
  return goal.inTime === undefined
    ? undefined
    : msg`${withText(sumAt(result, "goals", place, "inTime"), percentText)} of the requests were fast enough`;
}

function stoppedRemark({ goal }: GoalContext): Sentence | undefined {
  return goal.hasStoppedQueue ? [STOPPED_QUEUE] : undefined;
}

/** Messages that were given up have no age. They miss the budget, or another budget limits them. */
function lostRemark({ result, goal, budget }: GoalContext): Sentence | undefined {
  const lost = sumAt(result, "books", limitedQueue(budget), "missing");
  const late = sumAt(result, "books", limitedQueue(budget), "late");
  if (lost.value === 0) return undefined;
  const count = (number: SourcedNumber) => countIn(result, number, roundedCountText);
  const messages = msg`${count(lost)} lost ${lost.value === 1 ? "message" : "messages"}`;
  if (goal.isKept === true) return msg`not counting ${messages}`;
  if (goal.isKept === null || goal.lostCountAsMs === undefined) return undefined;
  return late.value > lost.value ? msg`${messages}, and ${count(late)} late messages` : messages;
}

/** If records stay wrong, the value is only the time until the run ended. */
function neverCorrectRemark({ result, goal, budget }: GoalContext): Sentence | undefined {
  const book = result.books?.[limitedQueue(budget)];
  if (book?.rightAgainAtMs !== null || goal.isKept !== false) return undefined;
  return [`until the run ended; some messages were ${book.missing > 0 ? "never handled" : "handled twice"}`];
}

/** A backlog may be gone in time, while single messages are late because an attempt has failed. */
function stragglersRemark({ result, goal, budget }: GoalContext): Sentence | undefined {
  const { fromMs, partWindowMs, parts } = result.series;
  const sinceMs = result.incidents?.find((one) => faultId(one) === budget.fault)?.atMs ?? fromMs;
  const { depth = [] } = parts.queues?.[limitedQueue(budget)] ?? {};
  const last = depth.findLastIndex((count) => Number(count) >= REPORTED_MIN * result.scale.k);
  const isGone = last >= 0 && fromMs + (last + 2) * partWindowMs <= sinceMs + (goal.max ?? 0);
  return isGone && goal.isKept === false
    ? ["the backlog was gone in time, but single messages were late after that"]
    : undefined;
}

/** If requests failed until the traffic ended, the value is only the time until then. */
function unrecoveredRemark({ result, goal, budget: { steps } }: GoalContext): Sentence | undefined {
  const judged = Array.isArray(steps) ? steps.map((step) => customStep(String(step))) : coreStepsOf(result);
  const isOpen =
    (windowsWithLosses(result, windowsOf(result, judged)).at(-1)?.toMs ?? 0) >= result.clock.toMs;
  return isOpen && goal.isKept === false && goal.max !== null ? ["or more"] : undefined;
}

/** The last requests that failed may be those of another fault. */
function laterFaultRemark({ result, goal, budget }: GoalContext): Sentence | undefined {
  const isOwn = (incident: Incident) => faultId(incident) === budget.fault;
  const sinceMs = result.incidents?.find(isOwn)?.atMs;
  if (sinceMs === undefined || goal.isKept !== false) return undefined;
  const later = (result.incidents ?? []).filter(
    (other) => !isOwn(other) && other.atMs > sinceMs && other.atMs < sinceMs + (goal.value ?? 0),
  );
  const names = [...new Set(later.map((one) => `“${calledFault(result, faultId(one))}”`))];
  return names.length === 0
    ? undefined
    : msg`including the later ${names.length > 1 ? "faults" : "fault"} ${{ name: listText(names, 2) }}`;
}

/** Whether a goal on the age of messages may be missed by copies alone, although no message is late. */
export const countsCopies = (result: Result, goal: Goal): boolean =>
  isOn(goal, "message age", "peak") && hasRedeliveries(result, limitedQueue(budgetOf(result, goal)));
