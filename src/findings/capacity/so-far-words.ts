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

/** How today's system fares at the planned traffic, and the purchase so far. Only a checked purchase has a price. */
export function soFarAnswer(plan: PlanSoFar): SearchAnswer {
  const { today, purchase, isWithoutFaults, missesGate } = plan;
  const { verdict, goals } = today.cell;
  const budgets = goals.length > 0 ? goalsText(goals) : "a budget";
  const finding = {
    met: today.isChecked
      ? "today’s system meets its budgets"
      : "in a first run, today’s system meets its budgets",
    undecided: `it is undecided whether today’s system meets ${budgets}`,
    overloaded: "today’s system is overloaded",
    missed: `today’s system misses ${budgets}`,
  }[verdict];
  const figure = planText(plan);
  const shown = purchase ?? today;
  const bought = purchase?.items.length ? purchase : undefined;
  const risks = missedPeakTexts(plan.demand).map((clause) => `${capitalised(clause)}.`);
  return {
    tone: verdict === "missed" || verdict === "overloaded" ? "bad" : "warn",
    figure,
    headline: capitalised(
      `${isWithoutFaults ? "without the faults, " : ""}${finding} at the planned ${figure}`,
    ),
    purchase: bought && purchaseText(plan, bought),
    purchases: bought && purchaseTable(purchaseHead(bought), bought, unitOf(plan, bought)),
    details: [
      ...(isDegraded(shown.cell)
        ? [
            `${shown.items.length > 0 ? "With that purchase, " : ""}${visibleShareText(shown.cell.degraded ?? 0)} of responses are degraded.`,
          ]
        : []),
      ...(isWithoutFaults ? ["No tested purchase meets the budgets with the scenario’s faults."] : []),
    ],
    but: missesGate ? "With this option, the failure gate does not pass." : undefined,
    risks: risks.length > 0 ? { label: "Risks", texts: risks } : undefined,
  };
}

function purchaseText(plan: PlanSoFar, purchase: Purchase): string {
  const { isChecked, isRecommended } = purchase;
  const added = addText(priceOf(purchase), unitOf(plan, purchase));
  if (!isChecked) return `A first guess, which is not checked and has no headroom: ${added}.`;
  const doubt = doubtText(purchase);
  if (!isRecommended) return `Just enough, without headroom: ${added}.${doubt}`;
  return `${plan.today.cell.verdict === "met" ? `For the option “${PURPOSE_NAMES[purchase.purpose]}”` : "Recommended"}: ${added}.${doubt}`;
}

function doubtText({ cell, isUnconfirmed }: Purchase): string {
  if (cell.verdict !== "met") return ` A verdict on ${goalsText(cell.goals)} is still missing.`;
  return isUnconfirmed ? " This is not confirmed yet." : "";
}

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
  const { limitPerSecond, demand, today, others = [], stagesLeft } = plan;
  // Only a plan counts a queue without a budget, so it may refute the limit.
  const isRefuted = today.cell.verdict !== "met" && (limitPerSecond ?? 0) >= (demand ? peakOf(demand) : 0);
  const facts: Fact[] = [
    {
      label: "Limit",
      texts:
        limitPerSecond && !isRefuted
          ? [`Today’s system handles ${rateText(limitPerSecond)} requests/s.`]
          : [],
    },
    ...others.map((option) => ({
      label: capitalised(PURPOSE_NAMES[option.purpose]),
      texts:
        option.items.length > 0
          ? [
              `${capitalised(addText(priceOf(option), plan.bill?.unit))}:`,
              ...changeTexts(option.items).map(capitalised),
            ]
          : ["Nothing has to be bought."],
    })),
    { label: "Still to come", texts: stagesLeft.map((stage) => `${capitalised(TO_COME[stage])}.`) },
  ];
  return facts.filter(({ texts }) => texts.length > 0);
}
