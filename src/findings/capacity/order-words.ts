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
import {
  addedBy,
  grownItems,
  growthText,
  isPartlyPriced,
  letterOf,
  planCaseText,
  recommendedOf,
  visibleShareText,
} from "./order-table.ts";
import { limitToday, UNMET, untestedTexts } from "./plan-notes.ts";
import {
  comparisonText,
  perSecondText,
  requestsText,
  type SearchAnswer,
  valueTexts,
} from "./search-words.ts";
import { unitsText } from "./size-words.ts";

/** The headline of a capacity plan, and its lead. */
export function orderAnswer(result: CapacityResult, order: Order): SearchAnswer {
  const choice = recommendedOf(order);
  const caveat = limitToday(result, order) && result.system?.caveat;
  const but = warningsOf(order).join(" ") || undefined;
  return {
    ...headlineOf(order),
    tone: choice === undefined || missesGate(order) ? "bad" : but ? "warn" : "good",
    details: [
      ...(choice && choice !== order.choices[0]
        ? [...headroomText(order, choice), optionText(order, choice)]
        : []),
      ...(choice && isDegraded(caseResultOf(choice, "planned")) ? [degradationText(order, choice)] : []),
      planText(result, order),
      ...todayText(result, order),
    ],
    caveat: caveat && `But ${caveat}.`,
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
    ? unitsText(what, added)
    : `${amountText(added)} ${added === 1 ? "server" : "servers"} to ${service}`;
}

const isForSurvival = ({ failures }: Order, { purposes }: Choice): boolean =>
  failures.isRequired && purposes.includes("survives");

const isForHeadroom = (order: Order, choice: Choice): boolean =>
  !missesGate(order) && !isForSurvival(order, choice) && caseResultOf(choice, "moreWork")?.verdict === "met";

function purposeText(order: Order, choice: Choice): string {
  if (isForSurvival(order, choice)) return "to survive a failure";
  return isForHeadroom(order, choice)
    ? `for ${percentText(order.reserve)} headroom`
    : "for the planned traffic";
}

/** What the headroom of the headline means. */
const headroomText = (order: Order, choice: Choice): string[] =>
  isForHeadroom(order, choice)
    ? [`With this headroom, the budgets are still met ${planCaseText(order, "moreWork")}.`]
    : [];

/** The letter of the option that the headline is about, and its price. */
function optionText(order: Order, choice: Choice): string {
  const { bill } = order;
  const cost = costOf(choice);
  const name = `option ${letterOf(order, choice)}`;
  const opening = missesGate(order) ? `For the planned traffic, the best is ${name}` : `This is ${name}`;
  return bill && cost
    ? `${opening}, which costs ${isPartlyPriced(choice) ? "at least " : ""}${costText(cost, bill.unit)} more than today.`
    : `${opening}.`;
}

function planText({ system }: CapacityResult, { load, growth }: Order): string {
  if (system === undefined) return `You plan for ${comparisonText(growth)} today’s traffic.`;
  const today = growth === 1 ? "peak" : requestsText(perSecondText(system, system.own.load));
  return `You plan for a peak of ${requestsText(perSecondText(system, load))}, ${comparisonText(growth)} today’s ${today}.`;
}

/** A search proves a load some way below the real limit, so the system may handle more. */
function todayText(result: CapacityResult, order: Order): string[] {
  const { proven, system } = result;
  const limit = limitToday(result, order);
  if (limit === undefined) return [];
  const short = system && limit.number < system.own.load ? ", which is less than today’s peak" : "";
  const handles = system?.caveat
    ? "met the budgets in a simulation at up to"
    : `${proven ? "" : "probably "}handles at least`;
  const choice = recommendedOf(order);
  const lacks = choice && isForSurvival(order, choice) ? "to survive a failure" : "for that headroom";
  const isEnough =
    limit.number >= order.load &&
    choice !== undefined &&
    choice !== order.choices[0] &&
    (isForSurvival(order, choice) || isForHeadroom(order, choice));
  return [
    `Today’s system ${handles} ${valueTexts(result, limit)[1]}${system?.withoutFaults ? " without its faults" : ""}${short}${isEnough ? `: enough for the plan, but not ${lacks}` : ""}.`,
  ];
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
