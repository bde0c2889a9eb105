import { peakOf } from "../../result/capacity/demand.ts";
import { isDegraded } from "../../result/capacity/order.ts";
import type { PlanSoFar, Stage } from "../../result/capacity/so-far.ts";
import { factorText } from "../../result/number-text.ts";
import { capitalised } from "../../result/text/message.ts";
import { goalsText } from "../run/verdict-text.ts";
import { missedPeakTexts } from "./advice.ts";
import { addText, PURPOSE_NAMES, priceOf, visibleShareText } from "./order-table.ts";
import { changeTexts, purchaseTable } from "./purchase-table.ts";
import { type Fact, rateText, type SearchAnswer } from "./search-words.ts";

type Purchase = NonNullable<PlanSoFar["purchase"]>;

/** "7,500 requests/s" */
const planText = ({ demand, growth }: PlanSoFar): string =>
  demand === null ? `${factorText(growth)} times today’s traffic` : `${rateText(peakOf(demand))} requests/s`;

/** The top of the page that is shown while a plan is still searched: how today's system fares at the planned traffic, and the purchase so far. */
export function soFarAnswer(plan: PlanSoFar): SearchAnswer {
  const { today, purchase, isWithoutFaults, missesGate } = plan;
  const { verdict } = today.cell;
  const figure = planText(plan);
  const finding = `${todaysVerdictText(today)} at the planned ${figure}`;
  const neededPurchase = purchase?.items.length ? purchase : undefined;
  const risks = missedPeakTexts(plan.demand).map((clause) => `${capitalised(clause)}.`);
  return {
    tone: verdict === "missed" || verdict === "overloaded" ? "bad" : "warn",
    figure,
    headline: capitalised(isWithoutFaults ? `without the faults, ${finding}` : finding),
    purchase: neededPurchase && purchaseText(plan, neededPurchase),
    purchases:
      neededPurchase &&
      purchaseTable(purchaseHead(neededPurchase), neededPurchase, unitOf(plan, neededPurchase)),
    details: detailsOf(plan),
    but: missesGate ? "With this option, the failure gate does not pass." : undefined,
    risks: risks.length > 0 ? { label: "Risks", texts: risks } : undefined,
  };
}

function todaysVerdictText({ cell: { verdict, goals }, isChecked }: PlanSoFar["today"]): string {
  const budgets = goals.length > 0 ? goalsText(goals) : "a budget";
  switch (verdict) {
    case "met":
      return `${isChecked ? "" : "in a first run, "}today’s system meets its budgets`;
    case "undecided":
      return `it is undecided whether today’s system meets ${budgets}`;
    case "overloaded":
      return "today’s system is overloaded";
    case "missed":
      return `today’s system misses ${budgets}`;
  }
}

function detailsOf({ today, purchase, isWithoutFaults }: PlanSoFar): string[] {
  const { cell, items } = purchase ?? today;
  const details: string[] = [];
  if (isDegraded(cell)) {
    const degradation = `${visibleShareText(cell.degraded ?? 0)} of responses are degraded.`;
    details.push(items.length > 0 ? `With that purchase, ${degradation}` : degradation);
  }
  if (isWithoutFaults) details.push("No tested purchase meets the budgets with the scenario’s faults.");
  return details;
}

function purchaseText(plan: PlanSoFar, purchase: Purchase): string {
  const { isChecked, isRecommended, purpose } = purchase;
  const addition = addText(priceOf(purchase), unitOf(plan, purchase));
  if (!isChecked) return `A first guess, which is not checked and has no headroom: ${addition}.`;
  const doubt = doubtText(purchase);
  if (!isRecommended) return `Just enough, without headroom: ${addition}.${doubt}`;
  // If today's system is enough, the purchase may turn out to be only an offer.
  const label =
    plan.today.cell.verdict === "met" ? `For the option “${PURPOSE_NAMES[purpose]}”` : "Recommended";
  return `${label}: ${addition}.${doubt}`;
}

function doubtText({ cell, isUnconfirmed }: Purchase): string {
  if (cell.verdict !== "met") return ` A verdict on ${goalsText(cell.goals)} is still missing.`;
  return isUnconfirmed ? " This is not confirmed yet." : "";
}

/** The unit of prices. A purchase that is not checked gets none, and so shows no price. */
const unitOf = ({ bill }: PlanSoFar, { isChecked }: Purchase): string | undefined =>
  isChecked ? bill?.unit : undefined;

/** The head of a purchase's column. */
export const purchaseHead = ({ isChecked, isRecommended, purpose }: Purchase): string =>
  isChecked ? capitalised(PURPOSE_NAMES[isRecommended ? purpose : "minimum"]) : "First guess";

const TO_COME: Readonly<Record<Stage, string>> = {
  recommendation: "the recommended purchase, with headroom",
  confirmation: "the confirmation of this purchase, at a finer scale if a budget is close",
  survives: "a purchase that survives a failure",
  redesign: "a change of design that survives the loss of a data centre",
  fullAnswers: "a purchase without degradation, if responses are degraded",
  limit: "the limit of today’s system",
  curve: "the next bottleneck",
  comparison: "a table that compares the options",
};

/** What later stages have found, and what is still to come. */
export function soFarFacts(plan: PlanSoFar): Fact[] {
  const { limitPerSecond, demand, today, bill, others = [], stagesLeft } = plan;
  const facts: Fact[] = [];
  // The limit is not shown if it covers the planned traffic, but the plan finds today's system too small. That can happen because only
  // a plan counts a growing queue without a budget.
  const plannedPeak = demand ? peakOf(demand) : 0;
  if (limitPerSecond && (today.cell.verdict === "met" || limitPerSecond < plannedPeak))
    facts.push({ label: "Limit", texts: [`Today’s system handles ${rateText(limitPerSecond)} requests/s.`] });
  for (const option of others)
    facts.push({ label: capitalised(PURPOSE_NAMES[option.purpose]), texts: optionTexts(option, bill?.unit) });
  if (stagesLeft.length > 0)
    facts.push({
      label: "Still to come",
      texts: stagesLeft.map((stage) => `${capitalised(TO_COME[stage])}.`),
    });
  return facts;
}

function optionTexts(option: Pick<Purchase, "items">, unit: string | undefined): string[] {
  if (option.items.length === 0) return ["Nothing has to be bought."];
  return [`${capitalised(addText(priceOf(option), unit))}:`, ...changeTexts(option.items).map(capitalised)];
}
