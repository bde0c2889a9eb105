import { extent, groups, sum } from "d3-array";
import { costText } from "../../result/bill.ts";
import type { CapacityResult, Place } from "../../result/capacity/capacity-result.ts";
import { peakOf } from "../../result/capacity/demand.ts";
import {
  CASES,
  type Choice,
  cellOf,
  costOf,
  isDegraded,
  isScalingMinimum,
  judgedLoss,
  missesGate,
  NEXT_COMMANDS,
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
import { FULL } from "../../result/parts/part-loads.ts";
import {
  addedBy,
  caseName,
  goalIds,
  grownItems,
  growthText,
  isPartlyPriced,
  letterOf,
  recommendedOf,
  shareText,
} from "./order-table.ts";
import { perSecondText, requestsText, type SearchAnswer, valueTexts } from "./search-words.ts";
import { moreUnitsText } from "./size-words.ts";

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
    tone: choice === undefined || missesGate(order) ? "bad" : but ? "warn" : "good",
    details: [
      `The plan is ${factorText(order.growth)} times today’s traffic${rate}.`,
      ...(limit ? [limitText(result, limit)] : []),
      ...(choice && met ? [`Choice ${letterOf(order, choice)} meets all goals ${met}.`] : []),
      ...(choice && isDegraded(cellOf(choice, "planned")) ? [savingText(order, choice)] : []),
    ],
    more: [],
    but,
  };
}

/** A search proves a load some way below the edge, so the system may carry more. */
function limitText(result: CapacityResult, limit: Place): string {
  const { proven, system } = result;
  const short =
    system && limit.number < system.own.load
      ? `, which is less than today’s peak of ${perSecondText(system, system.own.load)}`
      : "";
  return `Today’s system ${proven ? "" : "probably "}carries at least ${valueTexts(result, limit)[system ? 0 : 1]}${system?.withoutFaults ? " without its faults" : ""}${short}.`;
}

const quoted = (names: readonly string[]): string[] => names.map((name) => `“${name}”`);

/** "gives up “pictures”, and degrades 91 % of the answers" */
const degradedText = (choice: Choice): string =>
  `${choice.rungs ? `gives up ${listText(quoted(choice.rungs))}, and ` : ""}degrades ${shareText(cellOf(choice, "planned")?.degraded ?? 0)} of the answers`;

/** What a choice saves by degrading answers. */
function savingText(order: Order, choice: Choice): string {
  const { bill, choices } = order;
  const opening = `As planned, choice ${letterOf(order, choice)} ${degradedText(choice)}.`;
  const full = choices.find(({ purposes }) => purposes.includes("fullAnswers"));
  if (full === undefined) return opening;
  const saved = (costOf(full) ?? 0) - (costOf(choice) ?? 0);
  const unpriced = ({ items }: Choice) => sum(items, ({ from, to, cost }) => (cost === null ? to - from : 0));
  return bill && saved > 0
    ? `${opening} That saves ${unpriced(full) > unpriced(choice) ? "at least " : ""}${costText(saved, bill.unit)} against choice ${letterOf(order, full)}.`
    : `${opening} Choice ${letterOf(order, full)} avoids that.`;
}

function headlineOf(order: Order): Pick<SearchAnswer, "headline" | "figure"> {
  const { bill, choices, failures } = order;
  const choice = recommendedOf(order);
  if (choice === undefined) return { headline: "No purchase carries the plan", figure: "No purchase" };
  const enough = `Today’s system is ${cellOf(choices[0], "planned")?.verdict === "met" ? "" : "probably "}enough for the plan`;
  if (choice === choices[0])
    return missesGate(order)
      ? { headline: `${enough}, but does not pass the failure gate`, figure: "does not pass" }
      : { headline: enough, figure: "enough" };
  const grown = grownItems(choice);
  const paid = grown.filter((item) => !isScalingMinimum(item));
  const sizes = groups(paid.length > 0 ? paid : grown, ({ what }) => what).map(([what, items]) =>
    items.some(({ texts }) => texts)
      ? `${growthText(items)} more ${what}`
      : moreUnitsText(what, addedBy(items)),
  );
  const bought = sizes.length > 2 ? `more of ${sizes.length} parts` : listText(sizes);
  const cost = costOf(choice);
  const price =
    bill && cost ? ` for ${isPartlyPriced(choice) ? "at least " : ""}${costText(cost, bill.unit)}` : "";
  if (missesGate(order))
    return {
      headline: `With ${bought}${price}, the system does not pass the failure gate`,
      figure: "does not pass",
    };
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
  const { verdict, goals, why } = cell;
  const lost = judgedLoss(cell);
  const harm =
    verdict === "overloaded"
      ? "work piles up"
      : (why ?? `${goalIds(goals)} ${goals.length > 1 ? "are" : "is"} ${verdict}`);
  return `${whenText(order, cell)}, ${harm}${lost > 0 ? ` (${shareText(lost)} of requests lost)` : ""}`;
}

/** Runs have covered the peak if they reach this share of it. */
const PEAK_MIN = 0.99;

/** What the table leaves out, for all choices. */
function gapsOf(order: Order): string[] {
  const { withoutFaults, demand, failures, gate } = order;
  const choice = recommendedOf(order);
  const covered = demand ? demand.simulated.peakPerSecond / peakOf(demand) : 1;
  return [
    ...(choice && gate?.open.length
      ? [
          `The file’s failure gate does not pass with choice ${letterOf(order, choice)}: ${listText(gate.open, 3)}.`,
        ]
      : []),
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
    ...(verdict === "undecided" ? [`The runs have too little data to prove ${goalIds(goals)}.`] : []),
    ...gapsOf(order),
  ];
}

const UNMET = {
  minimum: "No purchase is enough",
  reserve: "No purchase gives a reserve",
  survives: "No purchase survives a failure",
  fullAnswers: "No purchase gives full answers",
};

/** The row of a purpose that no purchase serves. */
export function unmetText(order: Order, { purpose, cell, full }: Order["unmet"][number]): string {
  const most = purpose === "minimum" ? "" : `, up to ${PURCHASE_FACTOR_MAX} times the minimum`;
  const harm =
    purpose === "fullAnswers" && isDegraded(cell)
      ? `${shareText(cell.degraded ?? 0)} stay degraded`
      : harmText(order, cell);
  return [
    `${UNMET[purpose]}${most}: ${harm}.`,
    ...(full === null ? [] : [`Still full: ${full}.`]),
    `See \`${NEXT_COMMANDS[purpose].join(" ")}\`.`,
  ].join(" ");
}

/** A signature cannot accept a failure that the file's gate forbids. */
export function risksTitle(order: Order, choice: Choice): string {
  const failsGate = order.failures.isRequired && cellOf(choice, "failure")?.verdict !== "met";
  return missesGate(order) || failsGate ? "Open risk" : "Accepted risk";
}

/** The risks that remain with a choice. */
export function risksOf(order: Order, choice: Choice): string[] {
  const risks = shownCells(choice).flatMap((cell) => {
    if (cell.verdict !== "met") return `${capitalised(harmText(order, cell))}.`;
    const { failure, lost } = cell;
    if (failure === undefined || lost === 0) return [];
    return failure.lost?.atFirst
      ? `The failure “${failure.label}” still loses ${shareText(failure.lost.atFirst)} of the requests at first.`
      : `A failure still loses requests: ${shareText(lost)} in its simulation.`;
  });
  const { degraded = 0 } = cellOf(choice, "planned") ?? {};
  return [
    ...(degraded > 0 ? [`As planned, the system ${degradedText(choice)}.`] : []),
    ...risks,
    ...(choice.caveat ? [`${capitalised(choice.caveat)}.`] : []),
    ...gapsOf(order),
    untestedText(order, choice),
  ];
}

function untestedText(order: Order, choice: Choice): string {
  const ofGate = choice === recommendedOf(order) ? (order.gate?.others?.length ?? 0) : 0;
  const count = order.failures.count + ofGate;
  if (count === 0) return "Failures were not tested.";
  return count === 1 ? "No other failure was tested." : `Only ${count} failures were tested.`;
}

const withinText = ({ atMs, judgedFromMs }: NonNullable<OrderCell["failure"]>): string =>
  durationText(judgedFromMs - atMs);

/** The failures that were tested, and the times that their cells cover. */
function failuresText(order: Order): string[] {
  const { choices, failures, gate } = order;
  const shown = choices.flatMap((choice) => cellOf(choice, "failure")?.failure ?? []);
  const choice = recommendedOf(order);
  const ofGate =
    choice && gate?.others?.length
      ? [
          `For the gate, choice ${letterOf(order, choice)} was also tested with ${listText(gate.others, Number.POSITIVE_INFINITY)}.`,
        ]
      : [];
  const [first] = shown;
  if (first === undefined) return ofGate;
  // Older orders have only the labels of their cells.
  const { count, tested = [...new Set(shown.map(({ label }) => label))] } = failures;
  const names = [...quoted(tested), ...(count > tested.length ? [`${count - tested.length} more`] : [])];
  const within = `${listText([...new Set(shown.map(withinText))], 4, "or")} after the failure`;
  return [
    count > 1
      ? `The failures, one at a time: ${listText(names, names.length)}.`
      : `The failure “${first.label}” strikes at the peak.`,
    shown.every(({ lost }) => lost)
      ? `Goals and “lost” count from ${within}, “lost at first” until then.`
      : `Goals count from ${within}, lost requests from the start.`,
    ...ofGate,
  ];
}

/** What a choice needs of parts whose limits the file does not give; "" for nothing. */
export const assumedText = ({ needs, assumes }: Choice): string =>
  [plainText(needsSentence(needs, "has")), assumes].filter(Boolean).join(", and ");

/** How the cells were judged, and the warning of the runs at today's limit. */
export function methodOf(result: CapacityResult, order: Order): string[] {
  const { goals, demand, start, failures } = order;
  const caveat = limitToday(result, order) && result.system?.caveat;
  const time = (ms: number) => timeOfDay(start, ms);
  return [
    `The goals: ${listText(
      goals.map(({ id, text }) => `${text} (“${id}”)`),
      6,
    )}.`,
    ...(demand ? [`Simulated from ${time(demand.simulated.fromMs)} to ${time(demand.simulated.toMs)}.`] : []),
    ...failuresText(order),
    ...(failures.unjudged.length > 0 ? [`Not judged after a failure: ${goalIds(failures.unjudged)}.`] : []),
    ...(caveat ? [`A warning from the runs at today’s limit: ${caveat}.`] : []),
  ];
}

/** "170 µs", "50 ms" */
export const workText = (ms: number): string => (ms < 1 ? `${countText(1000 * ms)} µs` : durationText(ms));

/** The smallest choice that is enough if the work is less than assumed, as assumed, or more. */
export interface WorkCase {
  readonly kind: OrderCell["case"];
  /** On the assumed work. */
  readonly factor: number;
  readonly enough: Choice | undefined;
  /** False if its cell is undecided. */
  readonly isMet: boolean;
}

export const workCases = ({ choices, reserve }: Order): WorkCase[] =>
  (["lessWork", "planned", "moreWork"] as const).flatMap((kind, i) => {
    if (cellOf(choices[0], kind) === undefined) return [];
    const [met, open] = ["met", "undecided"].map((verdict) =>
      choices.find((choice) => cellOf(choice, kind)?.verdict === verdict),
    );
    return { kind, factor: 1 + (i - 1) * reserve, enough: met ?? open, isMet: met !== undefined };
  });

/** The choice that is the smallest for all these cases; undefined if the order changes with the work. */
export const commonChoice = (cases: readonly WorkCase[]): Choice | undefined =>
  cases.every(({ enough }) => enough === cases[0]?.enough) ? cases[0]?.enough : undefined;

/** The value on which the order depends most: a title, and where the value is from. */
export function assumptionText(order: Order): [title: string, text: string] {
  const { assumption } = order;
  const cases = workCases(order);
  const common = commonChoice(cases);
  const [least = 1, most = 1] = extent(cases, ({ factor }) => factor);
  const holds =
    common &&
    `Choice ${letterOf(order, common)} is ${cases.every(({ isMet }) => isMet) ? "" : "perhaps "}enough`;
  if (assumption === null)
    return [
      holds
        ? `${holds} for ${factorText(least)} to ${factorText(most)} times the plan`
        : "The order hangs on the planned traffic",
      "No time in the file decides the load of every bottleneck, so the reserve is for more traffic.",
    ];
  const { key, part, meanMs, mark, source } = assumption;
  const origin = mark === "yours" ? "It comes from your file" : `It is a default, not measured (${source})`;
  const weight = `the largest share of the load of the ${part} (\`${key}\`). ${origin}.`;
  return holds
    ? [
        `${holds} for ${workText(least * meanMs)} to ${workText(most * meanMs)} of work`,
        `The assumed time of ${workText(meanMs)} is ${weight}`,
      ]
    : [
        `The order hangs on ${workText(meanMs)} of work`,
        `That time is ${weight} A load test of one server would settle it.`,
      ];
}

export function nextText({ next }: Order): [title: string, text: string] | undefined {
  if (next === null) return undefined;
  return [
    `The next bottleneck: ${next.part}.`,
    next.busy >= FULL
      ? "It is already full at the planned peak."
      : `${percentText(next.busy, 2)} busy at the planned peak, and full at about ${factorText(1 / next.busy, 2)} times the plan.`,
  ];
}
