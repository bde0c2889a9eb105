import { STOPPED_QUEUE } from "../figures/metric-notes.ts";
import { inPlainWords } from "../lab/lab-figures.ts";
import { percentText } from "../number-text.ts";
import { budgetText } from "./figure-text.ts";
import { capitalised } from "./message.ts";
import {
  type BudgetVerdict,
  budgetWords,
  type DecidingErrors,
  estimateDigits,
  isOfLostMessages,
  isOfStoppedQueue,
} from "./verdict-table.ts";

/** "99 % confidence interval: 82.8 % to 83.6 %"; undefined if the verdict has no interval. */
export function confidenceIntervalText(judged: BudgetVerdict): string | undefined {
  const { range } = budgetWords(judged);
  return range && `${percentText(judged.confidence)} confidence interval: ${range}`;
}

/** The metric of a budget against its limit: "availability of browse requests is 83.2 %; it must be at least 99.9 %". */
export function metricClause(judged: BudgetVerdict): string {
  const { estimate, needs } = budgetWords(judged);
  const metric = inPlainWords(judged.text);
  if (judged.verdict === "fail" && isOfLostMessages(judged))
    return `${metric} must be ${needs}, but messages were lost`;
  if (isOfStoppedQueue(judged)) return `${metric} must be ${needs}, but ${STOPPED_QUEUE}`;
  if (judged.verdict === "fail" && judged.isUnrecovered)
    return `${metric} must be ${needs}, but is ${estimate}`;
  return budgetText({ ...judged, text: metric }, judged.estimate, estimateDigits(judged));
}

/** Replaces `metricClause` if errors decide a latency, whose value is then only the time with which they count. */
export function decidingErrorsClause(judged: BudgetVerdict): string | undefined {
  const { decidingErrors: errors, text } = judged;
  return (
    errors && `${slowErrorsClause(errors)}; the ${inPlainWords(text)} must be ${budgetWords(judged).needs}`
  );
}

/** Follows the share of the errors that count in a latency. */
export const slowErrorsClause = ({ share, isSliced }: DecidingErrors): string =>
  `${percentText(share)} of the requests${isSliced ? " in the worst time window" : ""} were errors, which count as too slow`;

/** The `why` of a verdict, for a text that has already stated the deciding errors. */
export function remainingWhy({ why, decidingErrors: errors }: BudgetVerdict): string | null {
  if (why === null || errors === undefined) return why;
  const clauses = why.split("; ").filter((clause) => clause !== slowErrorsClause(errors));
  return clauses.join("; ") || null;
}

/** `metricClause` with the confidence interval. */
export function verdictClause(judged: BudgetVerdict): string {
  const interval = confidenceIntervalText(judged);
  const clause = `the ${metricClause(judged)}`;
  return interval === undefined ? clause : `across all runs, ${clause} (${interval})`;
}

export const verdictSentence = (judged: BudgetVerdict): string => `${capitalised(verdictClause(judged))}.`;
