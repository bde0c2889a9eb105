import { peakOf } from "../../result/capacity/demand.ts";
import { isDegraded } from "../../result/capacity/order.ts";
import type { OptionSoFar, PlanSoFar, PurchaseSoFar, Stage } from "../../result/capacity/so-far.ts";
import { factorText } from "../../result/number-text.ts";
import { capitalised } from "../../result/text/message.ts";
import { wrapped } from "../../result/text/terminal-text.ts";
import { goalsText } from "../run/verdict-text.ts";
import { missedPeakTexts } from "./advice.ts";
import { briefFaultTexts, limitsText } from "./limit-words.ts";
import { addText, PURPOSE_NAMES, planCaseText, priceOf, priceText, visibleShareText } from "./order-table.ts";
import { changeTexts, purchaseTable } from "./purchase-table.ts";
import { type Fact, rateText, type SearchAnswer } from "./search-words.ts";

/** "7,500 requests/s" */
const planText = ({ demand, growth }: PlanSoFar): string =>
  demand === null ? `${factorText(growth)} times today’s traffic` : `${rateText(peakOf(demand))} requests/s`;

const buyText = ({ bill }: PlanSoFar, purchase: PurchaseSoFar): string =>
  purchase.items.length === 0 ? "nothing has to be bought" : addText(priceOf(purchase), bill?.unit);

/** The limits that a purchase assumes, and what it spends on brief faults. */
function conditionsOf({ bill, headroom }: PlanSoFar, { limits, briefFaults }: PurchaseSoFar): string[] {
  const ofLimits = limits ? [`Not for sale, but assumed: ${limitsText(limits, headroom)}.`] : [];
  return [...briefFaultTexts(briefFaults, bill?.unit), ...ofLimits];
}

/** The estimate for a terminal, before any run. */
export function estimateLines(plan: PlanSoFar): string[] {
  const { estimate, headroom } = plan;
  return [
    ...wrapped(`Estimate, ${planCaseText(headroom, "moreWork")}: ${buyText(plan, estimate)}.`),
    ...changeTexts(estimate.items).flatMap((text) => wrapped(text, LINE_MAX).map((line) => `    ${line}`)),
    ...conditionsOf(plan, estimate).flatMap((text) => wrapped(text)),
  ];
}

const LINE_MAX = 76;

/** The top of the page that is shown while a plan is still searched: the purchase so far, and how sure it is. */
export function soFarAnswer(plan: PlanSoFar): SearchAnswer {
  const { purchase, isWithoutFaults, bill, headroom } = plan;
  const shown = purchase ?? plan.estimate;
  const finding = `${buyText(plan, shown)} for the planned ${planText(plan)}`;
  const risks = missedPeakTexts(plan.demand).map((clause) => `${capitalised(clause)}.`);
  const details = conditionsOf(plan, shown);
  if (isDegraded(purchase?.cell))
    details.push(`${visibleShareText(purchase?.cell.degraded ?? 0)} of responses are degraded.`);
  if (isWithoutFaults)
    details.push(
      "No tested purchase meets the budgets with the scenario’s faults, so this one leaves them out.",
    );
  return {
    tone: "warn",
    figure: priceText(priceOf(shown), bill?.unit) ?? "",
    headline: `${purchaseHead(purchase)}: ${finding}`,
    certainty: certaintyOf(purchase),
    purchases:
      shown.items.length > 0 ? purchaseTable(purchaseHead(purchase), shown, bill?.unit, headroom) : undefined,
    details,
    but: purchase?.checked?.gate?.open.length
      ? "With this option, the failure gate does not pass."
      : undefined,
    risks: risks.length > 0 ? { label: "Risks", texts: risks } : undefined,
  };
}

function certaintyOf(purchase: OptionSoFar | undefined): string {
  if (purchase === undefined) return "This is arithmetic. No run has confirmed it yet.";
  if (purchase.checked === undefined) return "It has passed a trial, but is not checked yet.";
  const { verdict, goals } = purchase.cell;
  if (verdict === "met") return "It has met all budgets in a check.";
  return `A verdict on ${goals.length > 0 ? goalsText(goals) : "its budgets"} is still missing.`;
}

/** The name of the purchase so far; without one, that of the estimate. */
export function purchaseHead(purchase: OptionSoFar | undefined): string {
  if (purchase?.checked === undefined) return purchase ? "Best so far" : "Estimate";
  return purchase.checked.isRecommended
    ? "Recommended"
    : capitalised(PURPOSE_NAMES[purchase.checked.purpose]);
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

function optionTexts(option: Pick<PurchaseSoFar, "items">, unit: string | undefined): string[] {
  if (option.items.length === 0) return ["Nothing has to be bought."];
  return [`${capitalised(addText(priceOf(option), unit))}:`, ...changeTexts(option.items).map(capitalised)];
}
