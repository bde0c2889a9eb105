import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { peakOf } from "../../result/capacity/demand.ts";
import { CASES, isDegraded, type Order } from "../../result/capacity/order.ts";
import { durationText, percentText } from "../../result/number-text.ts";
import { costText } from "../../result/schema/bill.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised } from "../../result/text/message.ts";
import { goalsText } from "../run/verdict-text.ts";
import { type Cell, cellOf, type Option, type Options } from "./options.ts";
import { planCaseText, quotedText, visibleShareText } from "./order-table.ts";
import { type Fact, type SearchAnswer, uncapitalised } from "./search-words.ts";

/** Adds the purchase with its price, and the risks that remain. */
export function withAdvice(result: CapacityResult, options: Options, answer: SearchAnswer): SearchAnswer {
  const { order } = result;
  const { advised, isGateOpen, notPassed } = options;
  const isUnsure = isGateOpen || advised?.caveat || (order && untestedTexts(order).length > 0);
  const which = notPassed.length > 0 ? ` for ${listText(notPassed, 3)}` : "";
  const gate = order || notPassed.length > 0 ? `does not pass${which}` : "is not known to pass";
  const degraded = order ? mostDegradedText(options) : undefined;
  return {
    ...answer,
    ...(degraded && { headline: `${answer.headline}. ${degraded}` }),
    tone:
      order && (isGateOpen || !advised)
        ? "bad"
        : (isUnsure || degraded) && answer.tone === "good"
          ? "warn"
          : answer.tone,
    purchase: purchaseText(result, options),
    but: isGateOpen
      ? `${order && advised ? `With option ${advised.letter}, the` : "The"} failure gate ${gate}.`
      : undefined,
    risks: risksOf(order, options),
  };
}

/** "With option B, 52 % of responses are degraded"; undefined unless most are, at the planned traffic. */
function mostDegradedText({ all: [today], advised = today }: Options): string | undefined {
  const { degraded = 0 } = cellOf(advised, "planned") ?? {};
  if (degraded <= 0.5) return undefined;
  return `${advised === today ? "At that traffic" : `With option ${advised.letter}`}, ${visibleShareText(degraded)} of responses are degraded`;
}

const ADDITIONS_MAX = 4;

/** "2 more servers of web, for 240 EUR/month" */
export function additionsText(
  { additions, cost, isPartlyPriced }: Pick<Option, "additions" | "cost" | "isPartlyPriced">,
  unit: string | undefined,
): string {
  const price =
    unit && cost !== null ? `, for ${isPartlyPriced ? "at least " : ""}${costText(cost, unit)}` : "";
  return `${listText(additions, ADDITIONS_MAX)}${price}`;
}

function noPurchaseText({ unmet: [first] }: Order): string {
  if (first?.clusterShortage) return "The cluster is too small";
  // A confirmation tries only a few larger purchases.
  return first?.cell.k === undefined ? "Adding capacity is not enough" : "No tested purchase was confirmed";
}

function purchaseText(
  { order, system }: CapacityResult,
  { all: [today], advised, purchase, isGateOpen }: Options,
): string | undefined {
  if (order && !advised) return `${noPurchaseText(order)} for the planned traffic.`;
  if (purchase === undefined)
    return order && !isGateOpen && cellOf(today, "planned")?.verdict === "met"
      ? `${order.withoutFaults ? "Without the faults, nothing" : "Nothing"} has to be bought.`
      : undefined;
  const { additions, changes, letter } = purchase;
  const added = additionsText(
    { ...purchase, additions: additions.length > 0 ? additions : changes },
    (order ?? system)?.bill?.unit,
  );
  const isForSurvival =
    order?.failures.isRequired && !isGateOpen && cellOf(today, "failure")?.verdict !== "met";
  const opening =
    purchase !== advised
      ? "For more headroom, you can add"
      : isForSurvival
        ? "To survive a failure as well, add"
        : "Add";
  return `${opening} ${added} (option ${letter}).`;
}

const whenText = (order: Order | undefined, { case: kind, failure }: Cell): string =>
  failure ? `if ${uncapitalised(failure.label)}` : order ? planCaseText(order, kind) : "at the peak";

/** "with 20 % more traffic, it misses budget “fast” (14 % of all requests fail)" */
export function missText(order: Order | undefined, cell: Cell, system: string): string {
  const { verdict, goals = [], why, errorRate = 0 } = cell;
  const budgets = goals.length > 0 ? goalsText(goals) : "a budget";
  const miss =
    verdict === "overloaded"
      ? `${system} is overloaded, so a longer run would be worse`
      : (why ?? `${verdict === "missed" ? "" : "it is undecided whether "}${system} misses ${budgets}`);
  return `${whenText(order, cell)}, ${miss}${errorRate > 0 ? ` (${visibleShareText(errorRate)} of all requests ${cell.failure ? "keep failing" : "fail"})` : ""}`;
}

function risksOf(
  order: Order | undefined,
  { all: [today], advised = today, isGateOpen }: Options,
): Fact | undefined {
  const name = advised === today ? "today’s system" : `option ${advised.letter}`;
  // Without a plan, only today's system is tested with failures, and the headline has its other verdict.
  const clauses = order
    ? [
        ...degradationRisk(order, advised),
        ...(advised.caveat ? [advised.caveat] : []),
        ...CASES.flatMap((kind) => caseRisk(order, cellOf(advised, kind), name)),
        ...untestedTexts(order),
      ]
    : [
        ...today.cells.flatMap((cell) => (cell.failure ? caseRisk(order, cell, "today’s system") : [])),
        ...(advised === today ? [] : [`${name} rests on one run, without an added failure`]),
      ];
  const texts = clauses.map((clause) => `${capitalised(clause)}.`);
  return texts.length === 0 ? undefined : { label: isGateOpen ? "Open risks" : "Risks", texts };
}

/** The first case in which an option degrades responses. */
function degradationRisk(order: Order, option: Option): string[] {
  const cell = CASES.map((kind) => cellOf(option, kind)).find(isDegraded);
  if (cell === undefined) return [];
  const features =
    cell.case === "planned" && option.rungs ? `, with ${quotedText(option.rungs)} turned off` : "";
  return [
    `${whenText(order, cell)}, ${visibleShareText(cell.degraded ?? 0)} of responses are degraded${features}`,
  ];
}

/** A case that is not met, or the errors after a failure that budgets do not count. */
function caseRisk(order: Order | undefined, cell: Cell | undefined, name: string): string[] {
  if (cell === undefined) return [];
  if (cell.verdict !== "met") return [missText(order, cell, name)];
  const { lost, atMs = 0, judgedFromMs = 0 } = cell.failure ?? {};
  return lost?.atFirst
    ? [
        `${whenText(order, cell)}, ${name} has an error rate of ${visibleShareText(lost.atFirst)} in the first ${durationText(judgedFromMs - atMs)}`,
      ]
    : [];
}

/** Runs have covered the peak if they reach this share of it. */
const PEAK_MIN = 0.99;

/** What a plan leaves out, for all options. */
function untestedTexts({ withoutFaults, demand, failures, undecidable }: Order): string[] {
  const covered = demand ? demand.simulated.peakPerSecond / peakOf(demand) : 1;
  return [
    ...(withoutFaults
      ? [
          "the options leave out the scenario’s faults: with them, a budget is missed with every capacity that was tested",
        ]
      : []),
    ...(undecidable
      ? [`nothing more is bought for ${goalsText(undecidable)}: far more capacity gave no verdict either`]
      : []),
    ...(covered < PEAK_MIN
      ? [`the simulated period reaches only ${percentText(covered, 2)} of the peak traffic`]
      : []),
    ...(failures.untested.length > 0
      ? [`these failures could not be simulated: ${quotedText(failures.untested)}`]
      : []),
  ];
}
