import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { peakOf } from "../../result/capacity/demand.ts";
import { CASES, isDegraded, type Order } from "../../result/capacity/order.ts";
import { durationText, percentText } from "../../result/number-text.ts";
import { amountText } from "../../result/schema/bill.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised } from "../../result/text/message.ts";
import { goalsText } from "../run/verdict-text.ts";
import { certaintyText } from "./certainty.ts";
import { briefFaultTexts, limitsText } from "./limit-words.ts";
import { loadsOf, loadText } from "./loads.ts";
import { type Cell, cellOf, type Option, type Options } from "./options.ts";
import { addText, headroomOf, priceText, quotedText, visibleShareText, whenText } from "./order-table.ts";
import { purchaseTable, shortfallText } from "./purchase-table.ts";
import type { Fact, SearchAnswer } from "./search-words.ts";

/** Adds the purchase with its price, and the risks that remain. */
export function withAdvice(result: CapacityResult, options: Options, answer: SearchAnswer): SearchAnswer {
  const { order } = result;
  const { advised, purchase, isGateOpen, notPassed } = options;
  const which = notPassed.length > 0 ? ` for ${listText(notPassed, 3)}` : "";
  const gate = order || notPassed.length > 0 ? `does not pass${which}` : "is not known to pass";
  return {
    ...withHeadline(result, options, answer),
    tone: toneOf(order, options, answer.tone),
    purchases:
      purchase &&
      purchaseTable(`Option ${purchase.letter}`, purchase, unitOf(result), order && headroomOf(order)),
    certainty: order && certaintyText(order, advised ?? purchase ?? options.all[0]),
    but: isGateOpen
      ? `${order && advised ? `With option ${advised.letter}, the` : "The"} failure gate ${gate}.`
      : conditionText(order, options),
    risks: risksOf(order, options),
  };
}

/** What a conditional purchase misses while its limits stay as they are. */
function conditionText(order: Order | undefined, { isConditional }: Options): string | undefined {
  if (!isConditional || order?.withRealLimits === undefined) return undefined;
  const { withRealLimits: shortfall, limits = [] } = order;
  const miss =
    shortfall.verdict === "met"
      ? "the failure gate does not pass"
      : shortfallText(headroomOf(order), shortfall);
  return `With today’s ${limits.length > 1 ? "limits" : "limit"}, ${miss}.`;
}

const unitOf = ({ order, system }: CapacityResult): string | undefined => (order ?? system)?.bill?.unit;

function toneOf(
  order: Order | undefined,
  options: Options,
  ofLimit: SearchAnswer["tone"],
): SearchAnswer["tone"] {
  const { advised, isGateOpen } = options;
  if (order && (isGateOpen || !advised || options.isConditional)) return "bad";
  const isUnsure =
    isGateOpen || advised?.caveat || isMostlyDegraded(advised) || (order && untestedTexts(order).length > 0);
  return isUnsure && ofLimit === "good" ? "warn" : ofLimit;
}

const degradedShareOf = (option: Option | undefined): number => cellOf(option, "planned")?.degraded ?? 0;
const isMostlyDegraded = (option: Option | undefined): boolean => degradedShareOf(option) > 0.5;
/** "Today's system is enough" must not stand alone if most responses are degraded. Other degradation is a risk. */
const isDegradationInAnswer = ({ all: [today], advised }: Options): boolean =>
  advised === today && isMostlyDegraded(today);

type Headline = Pick<SearchAnswer, "headline" | "figure">;

/** A purchase that is needed, or the lack of any that helps, comes before the limit of today's system. */
function withHeadline(result: CapacityResult, options: Options, answer: SearchAnswer): SearchAnswer {
  const { order } = result;
  const { all, advised } = options;
  const [today] = all;
  const limits =
    order?.isConditional && order.limits ? [`First ${limitsText(order.limits, headroomOf(order))}.`] : [];
  const details = [
    ...limits,
    ...briefFaultTexts(order?.briefFaults, unitOf(result)),
    `${answer.headline}.`,
    ...answer.details,
  ];
  if (order && !advised) return { ...answer, ...noPurchaseHeadline(result, order), details };
  if (advised && advised !== today)
    return { ...answer, ...purchaseHeadline(result, options, advised), details };
  const shareIn = (option: Option | undefined) => visibleShareText(degradedShareOf(option));
  const { purchase } = options;
  const withPurchase = purchase ? `, and option ${purchase.letter} degrades ${shareIn(purchase)}` : "";
  const degraded = `Today’s system degrades ${shareIn(today)} of responses at the plan${withPurchase}.`;
  return {
    ...answer,
    details: isDegradationInAnswer(options) ? [degraded, ...answer.details] : answer.details,
    purchase: offerText(result, options),
  };
}

/** "the planned 60 requests/s" */
function wantedText(result: CapacityResult): string {
  const { plan, wanted = 1 } = loadsOf(result);
  return `${plan === undefined ? "today’s peak of" : "the planned"} ${loadText(result, wanted)}`;
}

function purchaseHeadline(
  result: CapacityResult,
  { all: [today], isGateOpen, isConditional }: Options,
  advised: Option,
): Headline {
  const { order, system } = result;
  const unit = unitOf(result);
  const isForSurvival =
    order?.failures.isRequired && !isGateOpen && cellOf(today, "failure")?.verdict !== "met";
  const aim = `${isForSurvival ? "survive a failure at" : "handle"} ${wantedText(result)}`;
  const isMet = cellOf(advised, "planned")?.verdict === "met";
  const raise = `raise ${order?.limits?.length === 1 ? "a limit" : "limits"}`;
  const actions = [
    ...(isConditional ? [raise] : []),
    ...(advised.items.length > 0 ? [addText(advised, unit)] : []),
  ];
  const advice = `${actions.join(" and ")}${isMet ? " to" : ", which may"} ${aim}`;
  return {
    figure: priceText(advised, unit) ?? "",
    headline: (order ?? system)?.withoutFaults ? `Without the faults, ${advice}` : capitalised(advice),
  };
}

function noPurchaseHeadline(result: CapacityResult, { unmet: [first] }: Order): Headline {
  const wanted = wantedText(result);
  if (first?.clusterShortage) return { figure: "", headline: `The cluster is too small for ${wanted}` };
  // The search checks only a few larger purchases, and no size that the file refuses.
  if (first?.isOpen || first?.cell.verdict === "undecided")
    return { figure: "", headline: `No tested purchase was confirmed for ${wanted}` };
  const headline = `Adding capacity is not enough for ${wanted}`;
  if (!first?.full) return { figure: "", headline };
  return { figure: first.full, headline: `${headline}: the bottleneck is ${first.full}` };
}

/** The sentence on buying, if no purchase is advised. */
function offerText(
  result: CapacityResult,
  { all: [today], purchase, isGateOpen }: Options,
): string | undefined {
  const { order } = result;
  if (purchase) return `For more headroom, you can ${addText(purchase, unitOf(result))}.`;
  if (order === undefined || isGateOpen || cellOf(today, "planned")?.verdict !== "met") return undefined;
  return `${order.withoutFaults ? "Without the faults, nothing" : "Nothing"} has to be bought.`;
}

/** "with 20 % more traffic, it misses budget “fast” (14 % of all requests fail)" */
export function missText(order: Order | undefined, cell: Cell, system: string): string {
  const { verdict, goals = [], why, errorRate = 0 } = cell;
  const budgets = goals.length > 0 ? goalsText(goals) : "a budget";
  const miss =
    verdict === "overloaded"
      ? `${system} is overloaded${why === undefined ? ", so a longer run would be worse" : ` (${why})`}`
      : (why ?? `${verdict === "missed" ? "" : "it is undecided whether "}${system} misses ${budgets}`);
  return `${whenText(order && headroomOf(order), cell)}, ${miss}${errorRate > 0 ? ` (${visibleShareText(errorRate)} of all requests ${cell.failure ? "keep failing" : "fail"})` : ""}`;
}

function risksOf(order: Order | undefined, options: Options): Fact | undefined {
  const { all, advised = all[0], isGateOpen } = options;
  const [today] = all;
  const name = advised === today ? "today’s system" : `option ${advised.letter}`;
  // Without a plan, only today's system is tested with failures, and the headline has its other verdict.
  const clauses = order
    ? planRisks(order, options, advised, name)
    : [
        ...today.cells.flatMap((cell) => (cell.failure ? caseRisk(order, cell, "today’s system") : [])),
        ...(advised === today ? [] : [`${name} rests on one run, without an added failure`]),
      ];
  const texts = clauses.map((clause) => `${capitalised(clause)}.`);
  return texts.length === 0 ? undefined : { label: isGateOpen ? "Open risks" : "Risks", texts };
}

/** The risks of an option, each with the first of the larger options that avoids it. */
function planRisks(order: Order, options: Options, option: Option, name: string): string[] {
  const larger = options.all.slice(options.all.indexOf(option) + 1);
  const withRemedy = (risks: readonly string[], kind: Cell["case"], avoids: (cell: Cell) => boolean) => {
    const remedy = larger.find((other) => {
      const cell = cellOf(other, kind);
      return cellOf(other, "planned")?.verdict === "met" && cell?.verdict === "met" && avoids(cell);
    });
    return risks.map((risk) => (remedy ? `${risk}. ${remedyText(order, option, remedy)}` : risk));
  };
  const degraded = CASES.map((kind) => cellOf(option, kind)).find(isDegraded);
  return [
    ...(degraded && !isDegradationInAnswer(options)
      ? withRemedy([degradationRisk(order, option, degraded)], degraded.case, (other) => !isDegraded(other))
      : []),
    ...(option.caveat ? [option.caveat] : []),
    ...CASES.flatMap((kind) => {
      const cell = cellOf(option, kind);
      // The risk of a case that is met lies in its first errors.
      const avoids = (other: Cell) => cell?.verdict !== "met" || other.failure?.lost?.atFirst === 0;
      return withRemedy(caseRisk(order, cell, name), kind, avoids);
    }),
    ...untestedTexts(order),
  ];
}

/** "Option D avoids this, for 700 EUR/month instead of 400" */
function remedyText({ bill }: Order, advised: Option, remedy: Option): string {
  const price = priceText(remedy, bill?.unit);
  const clause = `Option ${remedy.letter} avoids this`;
  if (price === undefined) return clause;
  // An option that adds only components without a price has the same known cost.
  const isDearer = advised.cost && advised.cost !== remedy.cost;
  return `${clause}, for ${price}${isDearer ? ` instead of ${amountText(advised.cost)}` : ""}`;
}

function degradationRisk(order: Order, option: Option, cell: Cell): string {
  const features =
    cell.case === "planned" && option.rungs ? `, with ${quotedText(option.rungs)} turned off` : "";
  return `${whenText(headroomOf(order), cell)}, ${visibleShareText(cell.degraded ?? 0)} of responses are degraded${features}`;
}

/** A case that is not met, or the errors after a failure that budgets do not count. */
function caseRisk(order: Order | undefined, cell: Cell | undefined, name: string): string[] {
  if (cell === undefined) return [];
  if (cell.verdict !== "met") return [missText(order, cell, name)];
  const { lost, atMs = 0, judgedFromMs = 0 } = cell.failure ?? {};
  return lost?.atFirst
    ? [
        `${whenText(order && headroomOf(order), cell)}, ${name} has an error rate of ${visibleShareText(lost.atFirst)} in the first ${durationText(judgedFromMs - atMs)}`,
      ]
    : [];
}

/** Runs have covered the peak if they reach this share of it. */
const PEAK_MIN = 0.99;

/** The risk of a simulated period that does not have the peak; none if it has. */
export function missedPeakTexts(demand: Order["demand"]): string[] {
  const covered = demand ? demand.simulated.peakPerSecond / peakOf(demand) : 1;
  if (covered >= PEAK_MIN) return [];
  return [`the simulated period reaches only ${percentText(covered, 2)} of the peak traffic`];
}

/** What a plan leaves out, for all options. */
function untestedTexts(order: Order): string[] {
  const { withoutFaults, demand, failures, undecidable, limits, isConditional } = order;
  const reasons = failures.whyUntested.join("; ");
  return [
    ...(withoutFaults
      ? [
          "the options leave out the scenario’s faults: with them, a budget is missed with every capacity that was tested",
        ]
      : []),
    ...(undecidable
      ? [`nothing more is bought for ${goalsText(undecidable)}: far more capacity gave no verdict either`]
      : []),
    ...(limits && !isConditional
      ? [
          `the budgets are met with today’s limits, but by arithmetic the plan reaches them: ${limitsText(limits, headroomOf(order))}`,
        ]
      : []),
    ...missedPeakTexts(demand),
    ...(failures.untested.length > 0
      ? [
          `these failures could not be simulated: ${quotedText(failures.untested)}${reasons && ` (${reasons})`}`,
        ]
      : []),
  ];
}
