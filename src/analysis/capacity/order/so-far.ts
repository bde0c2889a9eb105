/** What the search for a recommendation tells before the rest of the plan, which may take minutes. */
import { priceOf, priceText } from "../../../findings/capacity/order-table.ts";
import type { Order } from "../../../result/capacity/order.ts";
import type { OptionSoFar, PlanSoFar } from "../../../result/capacity/so-far.ts";
import { billOf } from "../../../scenario/parameters/bill.ts";
import { requiredIn } from "../../experiment/judge.ts";
import { searchLimitsOf } from "../../experiment/left-to-gate.ts";
import { budgetsIn } from "../../search/limit/tested.ts";
import { bottlenecksOfMiss } from "../bottleneck.ts";
import { NEARLY } from "../parts-full.ts";
import { componentsOf } from "./choices.ts";
import { areEqual, type Layout, TODAY } from "./layout.ts";
import type { Outcome } from "./outcome.ts";
import { plannedDemand } from "./planned-demand.ts";
import type { Purchase, Purchases } from "./purchases.ts";

/** The plan after the first run of today's system at the planned traffic. */
export function firstKnown(
  purchases: Purchases,
  today: Outcome,
  growth: number,
): Omit<PlanSoFar, "stagesLeft" | "isWithoutFaults"> {
  const { simulator } = purchases;
  const scenario = simulator.read([]);
  const bill = billOf(scenario);
  return {
    name: scenario.name,
    description: scenario.description,
    command: simulator.search,
    growth,
    demand: plannedDemand(simulator, growth),
    budgets: budgetsIn(requiredIn(searchLimitsOf(scenario), today.runs), today.runs[0]?.budgets ?? []),
    bill: bill ? { unit: bill.unit, total: bill.total } : null,
    today: optionSoFar(purchases, TODAY, today, false),
    bottlenecks: today.caseResult.goals
      .flatMap((goal) => bottlenecksOfMiss(today.result, goal))
      .flatMap(({ part, busy }) => (busy >= NEARLY ? part : [])),
  };
}

export const optionSoFar = (
  purchases: Purchases,
  layout: Layout,
  outcome: Outcome,
  isChecked: boolean,
): OptionSoFar => ({
  items: purchases.layouts.itemsOf(layout),
  cell: outcome.caseResult,
  components: componentsOf(purchases, layout, outcome),
  isChecked,
});

/** The recommendation as a clause for the terminal. */
export function recommendationText(
  purchases: Purchases,
  minimum: Purchase,
  chosen: Purchase,
  { gate, withoutFaults }: Pick<Order, "gate" | "withoutFaults">,
  isUnconfirmed: boolean,
): string {
  const { layouts, simulator } = purchases;
  const items = layouts.itemsOf(chosen.layout);
  const price = priceText(priceOf({ items }), billOf(simulator.read([]))?.unit);
  // Whether more capacity is only an offer depends on today's limit, which is not known yet.
  const mayBeOffer = items.length > 0 && areEqual(minimum.layout, TODAY);
  const purpose =
    chosen.purpose === "survives" ? "that has headroom and survives a failure" : "with headroom";
  const clauses = [
    `the ${mayBeOffer ? `option ${purpose}` : "recommended option"} needs ${layouts.overridesOf(chosen.layout).join(", ") || "no added capacity"}`,
    items.length > 0 && price && `it adds ${price}`,
    `its budgets are ${chosen.outcome.caseResult.verdict} at the planned traffic${withoutFaults ? ", but only without the file's faults" : ""}`,
    isUnconfirmed && "that is not confirmed yet, which may need a finer scale",
    gate?.open.length && "it does not pass the failure gate",
  ];
  return clauses.filter(Boolean).join("; ");
}
