import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { caseResultOf, costOf, type Order } from "../../result/capacity/order.ts";
import { factorText } from "../../result/number-text.ts";
import { amountText } from "../../result/schema/bill.ts";
import { choiceName, isPartlyPriced, recommendedOf } from "./order-table.ts";
import { limitToday } from "./plan-notes.ts";
import { comparisonText, isClusterFull, type LeadNumber, perSecondText } from "./search-words.ts";

/** The four numbers with which a capacity plan begins. */
export function planNumbers(result: CapacityResult, order: Order): LeadNumber[] {
  const { load, growth } = order;
  const { system } = result;
  // Closed clients have no rate of their own.
  const unit = system ? "requests/s" : "times today’s traffic";
  const rateText = (at: number) => (system ? perSecondText(system, at) : factorText((at * growth) / load));
  return [
    { label: "Today’s peak", value: rateText(system?.own.load ?? load / growth), unit, remarks: [] },
    { label: "Planned peak", value: rateText(load), unit, remarks: [`${comparisonText(growth)} today’s`] },
    { label: "Today’s limit", ...limitNumber(result, order, rateText, unit) },
    { label: "Added cost", ...costNumber(order) },
  ];
}

type Unlabelled = Omit<LeadNumber, "label">;

const FOR_PLAN = {
  met: "enough for the plan",
  undecided: "perhaps enough for the plan",
  overloaded: "not enough for the plan",
  missed: "not enough for the plan",
};

/** A search only knows that the limit lies between a load that met the budgets and a load that did not. */
function limitNumber(
  result: CapacityResult,
  order: Order,
  rateText: (load: number) => string,
  unit: string,
): Unlabelled {
  const { status, from, to, missed, limit, proven, system } = result;
  const verdict = caseResultOf(order.choices[0], "planned")?.verdict ?? "undecided";
  const remarks = [`${FOR_PLAN[verdict]}${order.withoutFaults ? " without its faults" : ""}`];
  if (system?.withoutFaults && !order.withoutFaults) remarks.unshift("without its faults");
  const obstacle = isClusterFull(result) ? "the cluster is full" : "a budget is missed";
  if (status === "none holds" && result.workRangeDoubt === undefined)
    return { value: "none found", remarks: [`${obstacle} even at ${rateText(from.number)} ${unit}`] };
  if (status === "all hold" && verdict === "met")
    return { value: `over ${rateText(to.number)}`, unit, remarks };
  const low = limitToday(result, order)?.number;
  if (low === undefined) return { value: "not known", remarks };
  // A few seeds may miss a budget by chance, at a load that a check passes. The limit's confidence interval allows for that.
  const high = Math.max(low, missed?.number ?? low, limit?.high.number ?? low);
  return {
    value: [...new Set([low, high].map(rateText))].join(" to "),
    unit,
    remarks: proven ? remarks : ["not confirmed", ...remarks],
  };
}

function costNumber(order: Order): Unlabelled {
  const choice = recommendedOf(order);
  if (choice === undefined) return { value: "not known", remarks: ["no option is enough"] };
  const remarks = [`option ${choiceName(order, choice)}`];
  if (choice.items.length === 0) return { value: "none", remarks };
  const cost = costOf(choice);
  if (order.bill === null || cost === null) return { value: "no price", remarks };
  return {
    value: `${isPartlyPriced(choice) ? "at least " : ""}${amountText(cost)}`,
    unit: order.bill.unit,
    remarks,
  };
}
