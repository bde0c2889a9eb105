import { groups, sum } from "d3-array";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import {
  type Choice,
  caseResultOf,
  costOf,
  isDegraded,
  isScalingMinimum,
  missesGate,
  type Order,
  type OrderItem,
} from "../../result/capacity/order.ts";
import { percentText } from "../../result/number-text.ts";
import { amountText, costText } from "../../result/schema/bill.ts";
import { listText } from "../../result/text/listed.ts";
import { goalsText } from "../run/verdict-text.ts";
import { addedBy, grownItems, growthText, letterOf, recommendedOf, visibleShareText } from "./order-table.ts";
import { limitToday, UNMET, untestedTexts } from "./plan-notes.ts";
import type { SearchAnswer } from "./search-words.ts";
import { unitsText } from "./size-words.ts";

/** The headline of a capacity plan, and its lead. */
export function orderAnswer(result: CapacityResult, order: Order): SearchAnswer {
  const choice = recommendedOf(order);
  const caveat = limitToday(result, order) && result.system?.caveat;
  const but = warningsOf(order).join(" ") || undefined;
  return {
    ...headlineOf(order),
    tone: choice === undefined || missesGate(order) ? "bad" : but ? "warn" : "good",
    details: choice && isDegraded(caseResultOf(choice, "planned")) ? [degradationText(order, choice)] : [],
    caveat: caveat && `At today’s limit, the budgets were met, but ${caveat}.`,
    more: [],
    but,
  };
}

function headlineOf(order: Order): Pick<SearchAnswer, "headline" | "figure"> {
  const { choices } = order;
  const choice = recommendedOf(order);
  if (choice === undefined) {
    const lacking = order.unmet[0]?.clusterShortage
      ? "The cluster is too small"
      : "Adding capacity is not enough";
    return { headline: `${lacking} for the planned traffic`, figure: "not enough" };
  }
  const isToday = choice === choices[0];
  const enough = `${caseResultOf(choices[0], "planned")?.verdict === "met" ? "is" : "is probably"} enough for the planned traffic`;
  if (missesGate(order))
    return {
      headline: isToday
        ? `Today’s system ${enough}, but does not pass the failure gate`
        : "Even with more capacity, the system does not pass the failure gate",
      figure: "does not pass",
    };
  if (isToday) return { headline: `Today’s system ${enough}`, figure: "enough" };
  const additions = additionsOf(choice);
  const isLong = additions.length > ADDITIONS_MAX;
  const figure = isLong ? `${additions.length} resources` : listText(additions);
  return { headline: `${isLong ? "Increase" : "Add"} ${figure} ${purposeText(order, choice)}`, figure };
}

/** A headline names at most this many additions. */
const ADDITIONS_MAX = 2;

/** "28 access servers", "7.1 % of carrier downlink bandwidth" */
function additionsOf(choice: Choice): string[] {
  const grown = grownItems(choice);
  const paid = grown.filter((item) => !isScalingMinimum(item));
  return groups(paid.length > 0 ? paid : grown, ({ what }) => what).map(([what, items]) =>
    additionText(what, items),
  );
}

function additionText(what: string, items: readonly OrderItem[]): string {
  if (items.some(({ texts }) => texts)) return `${growthText(items)} of ${what}`;
  const added = addedBy(items);
  const [, service] = /^services\.([^.]+)\.servers\b/.exec(items[0]?.key ?? "") ?? [];
  return service === undefined
    ? unitsText({ what, one: items[0]?.one }, added)
    : `${amountText(added)} ${added === 1 ? "server" : "servers"} to ${service}`;
}

const isForSurvival = ({ failures }: Order, { purposes }: Choice): boolean =>
  failures.isRequired && purposes.includes("survives");

const isForHeadroom = (order: Order, choice: Choice): boolean =>
  !missesGate(order) && !isForSurvival(order, choice) && caseResultOf(choice, "moreWork")?.verdict === "met";

function purposeText(order: Order, choice: Choice): string {
  if (isForSurvival(order, choice)) return "to survive a failure";
  if (!isForHeadroom(order, choice)) return "for the planned traffic";
  const margin = percentText(order.reserve);
  return order.assumption
    ? `for the planned traffic with ${margin} longer processing`
    : `for ${margin} more traffic than planned`;
}

/** How many responses an option degrades, and the price of avoiding that. */
function degradationText(order: Order, choice: Choice): string {
  const { bill, choices } = order;
  const share = visibleShareText(caseResultOf(choice, "planned")?.degraded ?? 0);
  const opening = `With option ${letterOf(order, choice)}, ${share} of responses are degraded at the planned traffic.`;
  const full = choices.find(({ purposes }) => purposes.includes("fullAnswers"));
  if (full === undefined) return opening;
  const extra = (costOf(full) ?? 0) - (costOf(choice) ?? 0);
  const unpriced = ({ items }: Choice) => sum(items, ({ from, to, cost }) => (cost === null ? to - from : 0));
  const price =
    bill && extra > 0
      ? ` for ${unpriced(full) > unpriced(choice) ? "at least " : ""}another ${costText(extra, bill.unit)}`
      : "";
  return `${opening} Option ${letterOf(order, full)} avoids that${price}.`;
}

function warningsOf(order: Order): string[] {
  const { verdict, goals = [] } = caseResultOf(recommendedOf(order), "planned") ?? {};
  return [
    ...order.unmet.flatMap(({ purpose }) =>
      purpose === "reserve" || (purpose === "survives" && order.failures.isRequired)
        ? `${UNMET[purpose]}.`
        : [],
    ),
    ...(verdict === "undecided" ? [`The runs have too little data to decide ${goalsText(goals)}.`] : []),
    ...untestedTexts(order),
  ];
}
