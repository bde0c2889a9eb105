import { figureHas } from "../figures/budget-figures.ts";
import { judgesAnswers } from "../figures/figure-groups.ts";
import { timedQueue } from "../figures/target.ts";
import { scenarioList, scenarioValue } from "../resolved.ts";
import type { Result } from "../result.ts";
import { hasPackets } from "../steps.ts";
import { plus, type SourcedNumber, sumAt } from "../text/message.ts";
import { REPORTED_MIN } from "./loss-windows.ts";
import { messageWeight } from "./significance.ts";

/** Whether enough simulated credits were late or missing to report it. */
export function hasLateCredits({ money, scale }: Result): boolean {
  return (money.lateCredits + money.missingCredits) / scale.k >= REPORTED_MIN;
}

/** Late and missing credits. */
export const lateCredits = (result: Result): SourcedNumber =>
  plus(sumAt(result, "money", "lateCredits"), sumAt(result, "money", "missingCredits"));

/** A queue of the scenario's own, with its late and missing messages. */
export interface LateQueue {
  readonly queue: string;
  readonly late: SourcedNumber;
}

/** Queues with enough late messages to report, most first. */
export function lateQueues(result: Result): LateQueue[] {
  if (hasPackets(result)) return [];
  return Object.keys(result.books ?? {})
    .map((queue) => ({
      queue,
      late: plus(sumAt(result, "books", queue, "late"), sumAt(result, "books", queue, "missing")),
    }))
    .filter(({ queue, late }) => late.value / messageWeight(result, queue) >= REPORTED_MIN)
    .sort((a, b) => b.late.value - a.late.value);
}

/** All late and missing work: credits, or else messages of the scenario's own queues. */
export const lateMessageCount = (result: Result): SourcedNumber =>
  hasPackets(result)
    ? lateCredits(result)
    : plus(sumAt(result, "books", "*", "late"), sumAt(result, "books", "*", "missing"));

/** Late messages matter from this share of a queue's messages on. */
const MANY = 0.01;

/** The queues whose late or lost messages a goal counts. */
export const queuesWithGoal = (result: Result): string[] =>
  scenarioList(result, "budgets").flatMap((budget) =>
    budget.severity === "off" ? [] : (timedQueue(budget) ?? []),
  );

/** Whether there is late work that no goal limits. */
export function hasLateWithoutGoal(result: Result): boolean {
  const limited = queuesWithGoal(result);
  const isMany = (late: SourcedNumber, queue: string) =>
    !limited.includes(queue) && late.value > MANY * (result.books?.[queue]?.owed ?? 0);
  return hasPackets(result)
    ? hasLateCredits(result) && isMany(lateCredits(result), "wallet")
    : lateQueues(result).some(({ queue, late }) => isMany(late, queue));
}

/** Whether requests missed a goal, while messages met theirs, or have none and all arrived. Then requests are reported first, however many messages were late. */
export function isLatenessAllowed(result: Result): boolean {
  const { goals = [] } = result;
  const ofMessages = goals.filter((goal) => figureHas(goal, "about", "messages"));
  return (
    (ofMessages.length > 0 || (!hasPackets(result) && sumAt(result, "books", "*", "missing").value === 0)) &&
    ofMessages.every(({ isKept }) => isKept === true) &&
    goals.every((goal) => goal.isKept !== false || judgesAnswers(goal)) &&
    goals.some(({ isKept }) => isKept === false)
  );
}

/** Whether a queue with a visibility timeout delivered messages again, whether or not its consumers recognised them. */
export function hasRedeliveries(result: Result, queue: string): boolean {
  const { duplicatesStopped = 0, writtenTwice = 0 } = result.books?.[queue] ?? {};
  return (
    duplicatesStopped + writtenTwice > 0 &&
    scenarioValue(result, "queues", queue, "visibilityTimeout") !== undefined
  );
}

/** Whether goals limit late messages, and all of these goals are met. */
export function isLatenessWithinGoals({ goals = [] }: Result): boolean {
  const ofLateness = goals.filter((goal) => figureHas(goal, "about", "messages"));
  return ofLateness.length > 0 && ofLateness.every(({ isKept }) => isKept === true);
}
