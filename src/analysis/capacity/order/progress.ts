import { isPartlyPriced } from "../../../findings/capacity/order-table.ts";
import { costOf } from "../../../result/capacity/order.ts";
import { costText } from "../../../result/schema/bill.ts";
import { billOf } from "../../../scenario/parameters/bill.ts";
import type { Trials } from "../../ask/trials/trials.ts";
import type { Window } from "../../execute/task.ts";
import { areEqual, TODAY } from "./layout.ts";
import type { Recommendation } from "./recommend.ts";

const STAGES = [
  "the recommendation",
  "other options",
  "comparing the options",
  "today's limit",
  "the next bottleneck",
] as const;

/** Names a stage of a search with a plan: "4 of 5: today's limit". */
export function tellStage({ options }: Trials<Window>, stage: (typeof STAGES)[number]): void {
  options.onStage?.(`${STAGES.indexOf(stage) + 1} of ${STAGES.length}: ${stage}`);
}

/** Shows the recommendation before the rest of the plan, which may take minutes. */
export function tellRecommendation(
  { options }: Trials<Window>,
  { purchases, minimum, chosen, gate, withoutFaults }: Recommendation,
): void {
  if (chosen === undefined) return;
  const { layouts, simulator } = purchases;
  const items = layouts.itemsOf(chosen.layout);
  const [cost, bill] = [costOf({ items }), billOf(simulator.read([]))];
  const atLeast = isPartlyPriced({ items }) ? "at least " : "";
  // Whether more capacity is only an offer depends on today's limit, which is not known yet.
  const mayBeOffer = items.length > 0 && areEqual(minimum.layout, TODAY);
  const purpose =
    chosen.purpose === "survives" ? "that has headroom and survives a failure" : "with headroom";
  const clauses = [
    `the ${mayBeOffer ? `option ${purpose}` : "recommended option"} needs ${layouts.overridesOf(chosen.layout).join(", ") || "no added capacity"}`,
    cost && bill && `it adds ${atLeast}${costText(cost, bill.unit)}`,
    `its budgets are ${chosen.outcome.caseResult.verdict} at the planned traffic${withoutFaults ? ", but only without the file's faults" : ""}`,
    gate?.open.length && "it does not pass the failure gate",
  ];
  options.onFinding?.(clauses.filter(Boolean).join("; "), true);
}
