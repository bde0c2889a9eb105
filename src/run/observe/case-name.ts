/**
 * Names of budgets as JUnit cases. CI systems keep the history of a case by its name, so these words never change, nor may
 * the descriptions of the counts that a budget can name. Readers see the names of `metric-name.ts`.
 */

import { countsOf } from "../../result/derived/counts.ts";
import type { MetricNotes } from "../../result/figures/metric-notes.ts";
import { olderNotesText } from "../../result/json/older-budget-texts.ts";
import { durationText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { listText } from "../../result/text/listed.ts";
import { quantileText } from "../../result/text/quantile-text.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { share } from "../../scenario/units/unit.ts";
import { caseFaultName } from "./case-fault-name.ts";
import { ownTimeouts } from "./metric-name.ts";
import type { Steps } from "./request-outcomes.ts";

export function caseName(budget: Budget, scenario: Scenario, result: Result, notes: MetricNotes): string {
  const timeouts = ownTimeouts(budget, scenario);
  return [
    subjectText(budget, scenario, result),
    timeouts.length === 0 ? "" : ` (timeout ${timeouts.join(", ")})`,
    hasNotesInName(budget) ? olderNotesText(notes) : "",
    placeText(budget),
    periodText(budget, scenario, result),
  ].join("");
}

/** A latency or a queue's age says how it counts losses only if it has a `max` and no `min`. */
const hasNotesInName = ({ figure, max, min }: Budget): boolean =>
  !["latency", "meanLatency", "queueAge"].includes(figure) || (max !== undefined && min === undefined);

const GROUPS = {
  core: "core requests",
  won: "winning shakes",
  packets: "packet requests",
  whole: "requests of all steps",
};

const requestsText = (steps: Steps): string =>
  typeof steps === "string" ? GROUPS[steps] : `${steps.join(" and ")} requests`;

const RECORDS: Readonly<Partial<Record<string, string>>> = {
  wallet: "credits",
  lists: "entries of lists",
  orders: "records of orders",
  avatars: "pictures",
};
const recordsOf = (book: string): string => RECORDS[book] ?? `${book} messages`;

function subjectText(budget: Budget, scenario: Scenario, result: Result): string {
  const correctAgain = (book: string, fault: string | undefined) =>
    `time${fault === undefined ? "" : ` from ${caseFaultName(scenario, fault)}`} until ${book === "wallet" ? "the money was" : `${recordsOf(book)} were`} right for good`;
  switch (budget.figure) {
    case "latency":
      return `${quantileText(budget.quantile)} of the ${budget.clock} latency of ${budget.step}`;
    case "meanLatency":
      return `mean of the ${budget.clock} latency of ${budget.step}`;
    case "availability":
      return `${requestsText(budget.steps)} answered${budget.answers === "full" ? " in full" : ""}`;
    case "refused":
    case "failed":
      return `${requestsText(budget.steps)} ${budget.figure}`;
    case "goodput":
      return `${requestsText(budget.steps)} answered a second`;
    case "amplification":
      return `attempts for each of ${requestsText(budget.steps)}`;
    case "utilisation":
      return `highest utilisation of ${budget.of}`;
    case "lag":
      return `longest lag of a replica${budget.of === undefined ? "" : ` of ${budget.of}`}${budget.except ? ` other than ${listText(budget.except, 3)}` : ""}`;
    case "queueAge":
      return `age of the oldest ${budget.queue} message`;
    case "timeToMask":
      return `time from ${caseFaultName(scenario, budget.fault)} until its sets were masked, or the traffic ended`;
    case "blastRadius":
      return `${budget.of} hurt at once, each by more than ${share.print(budget.hurt)}`;
    case "rto":
      return `longest time without a write to ${budget.of}`;
    case "rpo":
      return `period of lost writes of ${budget.of}`;
    case "lostWrites":
      return `acknowledged writes lost by ${budget.of}`;
    case "staleReads":
      return `stale reads${budget.of ? ` of ${budget.of}` : ""}${budget.steps ? ` by ${listText(budget.steps)} requests` : ""}`;
    case "staleAge":
      return `${quantileText(budget.quantile)} of how old stale reads are`;
    case "ledgerError":
      return "what the books are off by";
    case "count":
      return countsOf(result).find(({ path }) => path === budget.of)?.meaning ?? budget.of;
    case "lateCredits":
      return `${recordsOf(budget.book)} later than allowed, or missing`;
    case "lateRecords":
      return `${recordsOf(budget.of)} later than allowed, or missing`;
    case "bookLag":
      return `${quantileText(budget.quantile)} of the lag of ${recordsOf(budget.book)}`;
    case "moneyRight":
      return correctAgain(budget.book, budget.fault);
    case "allRight":
      return correctAgain(budget.of, budget.fault);
    case "wrongRecords":
      return `records of ${budget.of} missing, or made twice`;
    case "soldOut":
      return `time until ${budget.of} is sold out`;
    case "lapsed":
      return `${budget.step} requests that came when the hold was over`;
    case "recovery": {
      const since =
        budget.fault === undefined ? `the end of "${budget.phase}"` : caseFaultName(scenario, budget.fault);
      return `time from ${since} until ${share.print(budget.good)} of ${requestsText(budget.steps)} are answered again`;
    }
  }
}

function placeText(budget: Budget): string {
  if (!("regions" in budget || "carriers" in budget) || budget.judge === "each") return "";
  const { regions, carriers } = budget;
  return `${carriers === undefined ? "" : `, on ${listText(carriers)}`}${regions === undefined ? "" : `, in ${listText(regions)}`}`;
}

function periodText(budget: Budget, scenario: Scenario, { clock }: Result): string {
  const when = ("when" in budget ? budget.when : undefined) ?? {};
  if (when.during !== undefined)
    return `, during ${caseFaultName(scenario, when.during)}${when.margin ? ` and the ${durationText(when.margin)} after it` : ""}`;
  if (when.after !== undefined)
    return `, ${when.for === undefined ? "" : `in the ${durationText(when.for)} `}after ${caseFaultName(scenario, when.after)}`;
  if (when.phase !== undefined) return `, in "${when.phase}"`;
  const from = when.from === undefined ? "" : `, from ${timeOfDay(clock.start, when.from)}`;
  return when.to === undefined ? from : `${from || ","} to ${timeOfDay(clock.start, when.to)}`;
}
