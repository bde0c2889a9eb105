import { STOPPED_QUEUE } from "../figures/metric-notes.ts";
import { inPlainWords } from "../lab/lab-figures.ts";
import { percentText } from "../number-text.ts";
import { budgetText } from "./figure-text.ts";
import { capitalised } from "./message.ts";
import {
  type BudgetVerdict,
  budgetWords,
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

/** `metricClause` with the confidence interval. */
export function verdictClause(judged: BudgetVerdict): string {
  const interval = confidenceIntervalText(judged);
  const clause = `the ${metricClause(judged)}`;
  return interval === undefined ? clause : `across all runs, ${clause} (${interval})`;
}

export const verdictSentence = (judged: BudgetVerdict): string => `${capitalised(verdictClause(judged))}.`;
