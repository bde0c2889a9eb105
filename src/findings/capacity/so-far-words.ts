import { peakOf } from "../../result/capacity/demand.ts";
import { isConfirmed, isDegraded } from "../../result/capacity/order.ts";
import type { PlanSoFar, Stage } from "../../result/capacity/so-far.ts";
import { countText, factorText, percentText } from "../../result/number-text.ts";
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
  const { today, purchase, isWithoutFaults } = plan;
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
    purchases: neededPurchase && purchaseTable(purchaseHead(neededPurchase), neededPurchase, plan.bill?.unit),
    details: detailsOf(plan),
    but: purchase?.checked?.gate?.open.length
      ? "With this option, the failure gate does not pass."
      : undefined,
    risks: risks.length > 0 ? { label: "Risks", texts: risks } : undefined,
  };
}

function todaysVerdictText({ cell: { verdict, goals } }: PlanSoFar["today"]): string {
  const budgets = goals.length > 0 ? goalsText(goals) : "a budget";
  switch (verdict) {
    case "met":
      return "in a first run, today’s system meets its budgets";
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
  const details = today.cell.why === undefined ? [] : [`${capitalised(today.cell.why)}.`];
  if (isDegraded(cell)) {
    const degradation = `${visibleShareText(cell.degraded ?? 0)} of responses are degraded.`;
    details.push(items.length > 0 ? `With that purchase, ${degradation}` : degradation);
  }
  if (isWithoutFaults) details.push("No tested purchase meets the budgets with the scenario’s faults.");
  return details;
}

function purchaseText(plan: PlanSoFar, purchase: Purchase): string {
  const { cell, checked } = purchase;
  const addition = addText(priceOf(purchase), plan.bill?.unit);
  if (checked === undefined) return `The best purchase so far, which is not checked: ${addition}.`;
  // If today's system is enough, the purchase may turn out to be only an offer.
  const isAdvised =
    isConfirmed(cell, checked.gate) && !plan.isWithoutFaults && plan.today.cell.verdict !== "met";
  const label = isAdvised ? "Recommended" : `For the option “${PURPOSE_NAMES[checked.purpose]}”`;
  const doubt = cell.verdict === "met" ? "" : ` A verdict on ${goalsText(cell.goals)} is still missing.`;
  return `${label}: ${addition}.${doubt}`;
}

/** The head of a purchase's column. */
export const purchaseHead = ({ checked }: Purchase): string =>
  checked ? capitalised(PURPOSE_NAMES[checked.purpose]) : "Best so far";

/** A size and its place, followed by what is needed, what there is, and what to buy. An amount is a share of today's. */
export function sizeRow({
  what,
  place,
  isCounted,
  needed,
  today,
  bought,
}: PlanSoFar["sizes"][number]): string[] {
  const text = (count: number) => (isCounted ? countText(Math.ceil(count)) : percentText(count / today, 2));
  const name = capitalised(place ? `${what} in ${place}` : what);
  return [name, text(needed), text(today), bought > today ? `+${text(bought - today)}` : ""];
}

const TO_COME: Readonly<Record<Stage, string>> = {
  recommendation: "the recommended purchase, with headroom, and its check",
  minimum: "a purchase that is just enough",
  survives: "a purchase that survives a failure",
  redesign: "a change of design that survives the loss of a data centre",
  fullAnswers: "a purchase without degradation, if responses are degraded",
  limit: "the limit of today’s system",
  curve: "the next bottleneck",
  comparison: "a table that compares the options",
};

/** What later stages have found, and what is still to come. */
export function soFarFacts(plan: PlanSoFar): Fact[] {
  const { limitPerSecond, bill, others = [], stagesLeft } = plan;
  const facts: Fact[] = [];
  if (limitPerSecond)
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
