import { groups, sum } from "d3-array";
import { costText } from "../../result/bill.ts";
import type { CapacityResult, Place } from "../../result/capacity/capacity-result.ts";
import { peakOf } from "../../result/capacity/demand.ts";
import {
  CASES,
  type Choice,
  cellOf,
  costOf,
  isScalingMinimum,
  type Order,
  type OrderCell,
  PURCHASE_FACTOR_MAX,
} from "../../result/capacity/order.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import { timeOfDay } from "../../result/clock-text.ts";
import { listText } from "../../result/listed.ts";
import { capitalised, plainText } from "../../result/message.ts";
import { countText, durationText, factorText, percentText } from "../../result/number-text.ts";
import { needsSentence } from "../../result/parts/needs.ts";
import { caseName, goalIds, isPartlyPriced, letterOf, recommendedOf, shareText } from "./order-table.ts";
import { perSecondText, requestsText, type SearchAnswer, valueTexts } from "./search-words.ts";
import { moreText } from "./size-words.ts";

/** Today's limit, unless the table contradicts it: only a cell counts the overload of a queue without a goal. */
export function limitToday(result: CapacityResult, { load, choices: [today] }: Order): Place | undefined {
  const limit = theLimit(result);
  return limit && (limit.number < load || today?.purposes.includes("minimum")) ? limit : undefined;
}

/** The headline of an order, and its lead. */
export function orderAnswer(result: CapacityResult, order: Order): SearchAnswer {
  const { system } = result;
  const choice = recommendedOf(order);
  const limit = limitToday(result, order);
  const rate = system ? `, and peaks at ${requestsText(perSecondText(system, order.load))}` : "";
  const but = warningsOf(order).join(" ") || undefined;
  const met = choice ? metText(order, choice) : "";
  return {
    ...headlineOf(order),
    tone: choice === undefined ? "bad" : but ? "warn" : "good",
    details: [
      `The plan is ${factorText(order.growth)} times today’s traffic${rate}.`,
      ...(limit
        ? [
            `Today’s system ${result.proven ? "carries" : "probably carries at least"} ${valueTexts(result, limit)[system ? 0 : 1]}${system?.withoutFaults ? " without its faults" : ""}.`,
          ]
        : []),
      ...(choice && met ? [`Choice ${letterOf(order, choice)} meets all goals ${met}.`] : []),
    ],
    more: [],
    but,
  };
}

function headlineOf(order: Order): Pick<SearchAnswer, "headline" | "figure"> {
  const { bill, choices, failures } = order;
  const choice = recommendedOf(order);
  if (choice === undefined) return { headline: "No purchase carries the plan", figure: "No purchase" };
  const enough = `Today’s system is ${cellOf(choices[0], "planned")?.verdict === "met" ? "" : "probably "}enough for the plan`;
  if (choice === choices[0])
    return order.gate?.open.length
      ? { headline: `${enough}, but does not pass the failure gate`, figure: "does not pass" }
      : { headline: enough, figure: "enough" };
  const grown = choice.items.filter(({ from, to }) => to > from);
  const paid = grown.filter((item) => !isScalingMinimum(item));
  const sizes = groups(paid.length > 0 ? paid : grown, ({ key }) => key).flatMap(
    ([key, [first, ...others]]) => {
      if (first === undefined) return [];
      const size = {
        key,
        what: first.what,
        count: first.total,
        isCounted: first.texts === undefined,
        each: null,
      };
      return moreText(size, first.total + sum([first, ...others], ({ from, to }) => to - from));
    },
  );
  const bought = sizes.length > 2 ? `more of ${sizes.length} parts` : listText(sizes);
  const cost = costOf(choice);
  const price =
    bill && cost ? ` for ${isPartlyPriced(choice) ? "at least " : ""}${costText(cost, bill.unit)}` : "";
  const reason =
    failures.isRequired && choice.purposes.includes("survives") ? "To survive a failure" : "For a reserve";
  const opening = choices[0]?.purposes.includes("minimum") ? `${enough}. ${reason}, order` : "Order";
  return { headline: `${opening} ${bought}${price}`, figure: bought };
}

/** "with 20 % more work" */
const whenText = (order: Order, { case: kind, failure }: OrderCell): string =>
  failure
    ? `after the failure “${failure.label}”`
    : kind === "planned"
      ? "as planned"
      : `with ${caseName(order, kind)}`;

const shownCells = (choice: Choice): OrderCell[] => CASES.flatMap((kind) => cellOf(choice, kind) ?? []);

/** The cases in which a choice meets all goals: "as planned and with 20 % more work"; "" for none. */
export function metText(order: Order, choice: Choice): string {
  const { count } = order.failures;
  const met = shownCells(choice).filter(({ verdict }) => verdict === "met");
  return listText(
    met.map((cell) =>
      cell.failure && count > 1 ? `after any one of ${count} failures` : whenText(order, cell),
    ),
  );
}

/** "with 20 % more work, “fast” is missed (14 % of requests lost)" */
function harmText(order: Order, cell: OrderCell): string {
  const { verdict, goals, lost, why } = cell;
  const harm =
    verdict === "overloaded"
      ? "work piles up"
      : (why ?? `${goalIds(goals)} ${goals.length > 1 ? "are" : "is"} ${verdict}`);
  return `${whenText(order, cell)}, ${harm}${lost > 0 ? ` (${shareText(lost)} of requests lost)` : ""}`;
}

/** Runs have covered the peak if they reach this share of it. */
const PEAK_MIN = 0.99;

/** What the table leaves out, for all choices. */
function gapsOf({ withoutFaults, demand, failures }: Order): string[] {
  const covered = demand ? demand.simulated.peakPerSecond / peakOf(demand) : 1;
  return [
    ...(withoutFaults ? ["The file’s own faults miss a goal with any purchase, so they are left out."] : []),
    ...(covered < PEAK_MIN
      ? [`The simulated period reaches only ${percentText(covered, 2)} of the peak.`]
      : []),
    ...(failures.untested.length > 0 ? [`Not simulated: ${listText(failures.untested)}.`] : []),
  ];
}

function warningsOf(order: Order): string[] {
  const { verdict, goals = [] } = cellOf(recommendedOf(order), "planned") ?? {};
  return [
    ...order.unmet.flatMap(({ purpose }) =>
      purpose === "reserve" || (purpose === "survives" && order.failures.isRequired)
        ? `${UNMET[purpose]}.`
        : [],
    ),
    ...(order.gate?.open.length
      ? [`The file’s failure gate does not pass with this choice: ${listText(order.gate.open, 3)}.`]
      : []),
    ...(verdict === "undecided" ? [`The runs have too little data to prove ${goalIds(goals)}.`] : []),
    ...gapsOf(order),
  ];
}

const UNMET = {
  minimum: "No purchase is enough",
  reserve: "No purchase gives a reserve",
  survives: "No purchase survives a failure",
};

/** The row of a purpose that no purchase serves. */
export function unmetText(order: Order, { purpose, cell, full }: Order["unmet"][number]): string {
  const most = purpose === "minimum" ? "" : `, up to ${PURCHASE_FACTOR_MAX} times the minimum`;
  return [
    `${UNMET[purpose]}${most}: ${harmText(order, cell)}.`,
    ...(full === null ? [] : [`Still full: ${full}.`]),
    `See \`ask ${purpose === "survives" ? "failures" : "cure"}\`.`,
  ].join(" ");
}

/** What the signature under a choice accepts. */
export function risksOf(order: Order, choice: Choice): string[] {
  const risks = shownCells(choice).flatMap((cell) => {
    if (cell.verdict !== "met") return `${capitalised(harmText(order, cell))}.`;
    return cell.failure && cell.lost > 0
      ? `A failure still loses requests: ${shareText(cell.lost)} in its simulation.`
      : [];
  });
  const { degraded = 0 } = cellOf(choice, "planned") ?? {};
  return [
    ...(degraded > 0 ? [`As planned, ${shareText(degraded)} of the answers are degraded.`] : []),
    ...risks,
    ...(choice.caveat ? [`${capitalised(choice.caveat)}.`] : []),
    ...gapsOf(order),
    `${order.failures.count > 0 ? "Other failures" : "Failures"} were not tested.`,
  ];
}

/** What a choice needs of parts whose limits the file does not give; "" for nothing. */
export const assumedText = ({ needs, assumes }: Choice): string =>
  [plainText(needsSentence(needs, "has")), assumes].filter(Boolean).join(", and ");

/** How the cells were judged, and the warning of the runs at today's limit. */
export function methodOf(result: CapacityResult, order: Order): string[] {
  const { goals, demand, start, choices, failures } = order;
  const caveat = limitToday(result, order) && result.system?.caveat;
  const time = (ms: number) => timeOfDay(start, ms);
  const { failure } = cellOf(choices[0], "failure") ?? {};
  return [
    `The goals: ${listText(
      goals.map(({ id, text }) => `${text} (“${id}”)`),
      6,
    )}.`,
    ...(demand ? [`Simulated from ${time(demand.simulated.fromMs)} to ${time(demand.simulated.toMs)}.`] : []),
    ...(failure
      ? [
          `The failure “${failure.label}” strikes at ${time(failure.atMs)}. Goals count from ${time(failure.judgedFromMs)}, lost requests from the start.`,
        ]
      : []),
    ...(failures.unjudged.length > 0 ? [`Not judged after a failure: ${goalIds(failures.unjudged)}.`] : []),
    ...(caveat ? [`A warning from the runs at today’s limit: ${caveat}.`] : []),
  ];
}

/** "170 µs", "50 ms" */
export const workText = (ms: number): string => (ms < 1 ? `${countText(1000 * ms)} µs` : durationText(ms));

/** The value on which the order depends most: a title, and where the value is from. */
export function assumptionText({ assumption }: Order): [title: string, text: string] {
  if (assumption === null)
    return [
      "The order hangs on the planned traffic",
      "No time in the file decides the load of every bottleneck, so the reserve is for more traffic.",
    ];
  const { key, part, meanMs, mark, source } = assumption;
  const origin = mark === "yours" ? "It comes from your file" : `It is a default, not measured (${source})`;
  return [
    `The order hangs on ${workText(meanMs)} of work`,
    `That time is the largest share of the load of the ${part} (\`${key}\`). ${origin}. A load test of one server would settle it.`,
  ];
}

export function nextText({ next }: Order): [title: string, text: string] | undefined {
  if (next === null) return undefined;
  return [
    `The next bottleneck: ${next.part}.`,
    `${percentText(next.busy, 2)} busy at the planned peak, and full at about ${factorText(1 / next.busy, 2)} times the plan.`,
  ];
}
