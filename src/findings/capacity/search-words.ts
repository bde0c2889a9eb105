import { ambiguityOf } from "../../result/capacity/ambiguity.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult, Place } from "../../result/capacity/capacity-result.ts";
import type { MixResult } from "../../result/capacity/mix-result.ts";
import type { System } from "../../result/capacity/system.ts";
import type { TooCoarse } from "../../result/capacity/too-coarse.ts";
import { countText, factorText, percentText } from "../../result/number-text.ts";
import type { Answer } from "../../result/schema/answer.ts";
import { budgetText } from "../../result/text/figure-text.ts";
import { capitalised } from "../../result/text/message.ts";
import { countWithDigits } from "../../result/text/people-text.ts";
import { goalsText } from "../run/verdict-text.ts";
import { brokenThroughout } from "./budget-used.ts";
import type { PurchaseTable } from "./purchase-table.ts";
import { groupedText, nounAt, partText } from "./size-words.ts";

/** Labelled sentences. Each text begins a line. */
export interface Fact {
  readonly label: string;
  readonly texts: readonly string[];
}

/** The answer of a search. Its page and the terminal begin with it. */
export interface SearchAnswer extends Answer {
  /** The figure that the headline is about. */
  readonly figure: string;
  /** For a mix: how certain the answer is. */
  readonly more?: readonly string[];
  /** Sentences with options or commands. The page folds them away. */
  readonly hints?: readonly string[];
  /** A sentence on the purchase, if the headline is not about it. */
  readonly purchase?: string | undefined;
  readonly purchases?: PurchaseTable | undefined;
  /** For a plan: how sure its purchase is. */
  readonly certainty?: string | undefined;
  readonly risks?: Fact | undefined;
  /** A warning in red, about failures that must be survived. */
  readonly but?: string | undefined;
}

/** The answer of any search whose scale is too coarse. It names no figure that a reader could buy by. */
export const coarseAnswer = (tooCoarse: TooCoarse, wanted: "capacity plan" | "limit"): SearchAnswer => ({
  tone: "warn",
  figure: "",
  headline: `No ${wanted}: the simulation was too coarse`,
  details: [
    whyTooCoarse(tooCoarse),
    `Scale 1/${tooCoarse.decidingK} is fine enough, and takes ${countText(tooCoarse.k / tooCoarse.decidingK, 2)} times as long.`,
  ],
  hints: [`Repeat the command with --scale 1/${tooCoarse.decidingK}`],
});

function whyTooCoarse({ k, cause = "this system" }: TooCoarse): string {
  return `Scale 1/${k} cannot model ${cause}, with the load and sizes that the search has reached.`;
}

/** ", with --scale 1/10". The search for the limit may have left out faults that the runs of a plan have. */
export function flagsText({ tested, system, order }: CapacityResult): string {
  const { flags } = tested.plan;
  if (flags.length === 0) return "";
  const isOnlyOfLimit = order !== undefined && system?.withoutFaults !== undefined && !order.withoutFaults;
  return `, ${isOnlyOfLimit ? "those for today’s limit " : ""}with ${flags.join(" ")}`;
}

/** "163,000", "8.4". With two digits, the rates on both sides of a limit would look alike. */
export const rateText = (perSecond: number): string =>
  perSecond < 100 ? countText(perSecond) : countWithDigits(perSecond, 3);

/** The requests in the busiest second at a load. */
export const perSecondText = ({ own }: Pick<System, "own">, load: number): string =>
  rateText((own.perSecond * load) / own.load);

/** What a text needs to know to name a value of a search. */
type Axis = Pick<CapacityResult, "axis" | "system" | "order" | "sheet">;

/** A load, and its requests in the busiest second; undefined if the rate is not known. A plan without today's limit has no `system`. */
export const knownRateOf = ({ system, order, sheet }: Axis): Pick<System, "own"> | undefined =>
  system ?? (order && sheet && { own: { load: order.load, perSecond: sheet.perSecond } });

/** A tested value without its unit: "38", "160,000". */
export function valueText(result: Axis, { number, text }: Place): string {
  const { axis } = result;
  const rate = knownRateOf(result);
  if (axis === LOAD) return rate === undefined ? factorText(number) : perSecondText(rate, number);
  return nounAt(axis) === undefined ? text : groupedText(text);
}

/** A tested value with its unit: "38 access servers", "160,000 requests/s". */
export function valueWithUnit(result: Axis, value: Place): string {
  const { axis, system } = result;
  if (axis === LOAD)
    return `${valueText(result, value)} ${knownRateOf(result) === undefined ? "times the scenario’s traffic" : "requests/s"}`;
  return nounAt(axis) === undefined ? value.text : partText(axis, value.text, system?.hasOneSet);
}

/** "at 140 requests/s", "with 3 servers of web", "with client.retries=2" */
export function atText(result: Axis, place: Place): string {
  const { axis } = result;
  if (axis !== LOAD && nounAt(axis) === undefined) return `with ${axis}=${place.text}`;
  return `${axis === LOAD ? "at" : "with"} ${valueWithUnit(result, place)}`;
}

/** Whether the lowest load without a pass only lacks nodes or quota. */
export const isClusterFull = (result: CapacityResult): boolean =>
  result.system?.clusterShortage !== undefined &&
  result.first === null &&
  brokenThroughout(result).length === 0;

/** "Budget “fast” is missed" */
export function missedText(result: CapacityResult): string {
  const ids = brokenThroughout(result).map(({ id }) => id);
  if (ids.length === 0) return "A budget is missed or undecided";
  return `${capitalised(goalsText(ids))} ${ids.length === 1 ? "is" : "are"} missed`;
}

/** A missed budget with its metric at a tested value: "budget “fast” is missed: p99 latency is 2.4 s; it must be at most 2 s". */
export function missAt(
  { budgets, tested }: Pick<MixResult, "budgets" | "tested">,
  pointIndex: number,
  id: string,
): string {
  const budget = budgets.find((budget) => budget.id === id);
  const metricIndex = tested.figures.findIndex((figure) => figure.budgeted && figure.id === id);
  const estimate = tested.points[pointIndex]?.figures[metricIndex]?.estimate;
  const name = goalsText([id]);
  if (budget === undefined) return `${name} is missed`;
  const { text, max, min } = budget;
  const isWithin = estimate !== undefined && estimate <= (max ?? estimate) && estimate >= (min ?? estimate);
  // A budget can be missed although its metric is within the limit, because the metric would grow in a longer run.
  if (isWithin) return `${name} would be missed in a longer run`;
  return estimate === undefined
    ? `${name} is missed: ${text} is too large to measure`
    : `${name} is missed: ${budgetText(budget, estimate)}`;
}

/** How well the limit is known, in sentences without their full stops. */
export function sureText(result: CapacityResult): string[] {
  const { limit, proven, missed, axis, find } = result;
  if (limit === null) return [];
  if (proven === null) {
    const subject = axis === LOAD ? "The limit" : `${intervalText(result, limit)}. That`;
    return [
      `${subject} is only an estimate: the runs could not confirm any value near it. Longer runs may do so`,
    ];
  }
  const proof = proofText(result, proven);
  if (missed && isClusterFull(result))
    return [proof, `${capitalised(atText(result, missed))}, the cluster is full, so there is no verdict`];

  // For a load or a smallest count, only the proven value is named. Readers would take the estimate for a second limit.
  const isMinimum = find === "smallest";
  if (axis === LOAD || (isMinimum && nounAt(axis) !== undefined)) return [proof];
  const isEstimateProven = isSingleValue(result, limit) && limit.at.number === proven.at.number;
  if (isMinimum && isEstimateProven) return [proof];

  const safeEnd = isMinimum ? limit.high : limit.low;
  const hasMargin = Math.abs(safeEnd.number / proven.at.number - 1) > UNEXPLAINED_MARGIN_MAX;
  const reason = hasMargin
    ? ". Results that close to it vary from run to run, so the value above keeps a safety margin"
    : "";
  return [`${intervalText(result, limit)}${reason}`, proof];
}

type Limit = NonNullable<CapacityResult["limit"]>;
type Proven = NonNullable<CapacityResult["proven"]>;

/** Whether both ends of a limit's interval are printed alike. */
const isSingleValue = (result: Axis, { low, high }: Limit): boolean =>
  valueText(result, low) === valueText(result, high);

/** "The minimum lies between 3 and 5 servers of web", "The limit is about 2s" */
function intervalText(result: CapacityResult, limit: Limit): string {
  const subject = result.find === "smallest" ? "The minimum" : "The limit";
  const high = valueWithUnit(result, limit.high);
  if (!isSingleValue(result, limit))
    return `${subject} lies between ${valueText(result, limit.low)} and ${high}`;
  return nounAt(result.axis) === undefined ? `${subject} is about ${high}` : `${subject} is ${high}`;
}

/** "At 140 requests/s, both budgets were met in 10 runs" */
function proofText(result: CapacityResult, proven: Proven): string {
  const count = result.budgets.filter(({ severity }) => severity === "error").length;
  const subject = { 1: "the budget was", 2: "both budgets were" }[count] ?? `all ${count} budgets were`;
  const exception = isGateOpen(result, proven.at.number)
    ? ", but that does not include the failure gate"
    : "";
  return `${capitalised(atText(result, proven.at))}, ${subject} met in ${proven.seeds} runs${exception}`;
}

/** Whether a failure that must be survived has not passed the gate at a proven value. */
const isGateOpen = ({ afterFailures = [] }: CapacityResult, proven: number): boolean =>
  afterFailures.some(({ isRequired, met }) => isRequired && (met?.load ?? 0) < proven);

/** If the proven value is farther from the limit than this share, the report says why. */
const UNEXPLAINED_MARGIN_MAX = 0.02;

/** "97 %", "saturated" */
export function busyText(busy: number | null): string {
  if (busy === null) return "-";
  return busy >= 1 ? "saturated" : percentText(busy, 2);
}

/** "97 % busy", "saturated" */
export const useText = (busy: number): string => (busy >= 1 ? "saturated" : `${busyText(busy)} busy`);

/** Withholds the answer for ambiguous input. If the verdict differs within `workRange`, limits the answer to the end that was searched. */
export function withSearchDoubts(result: CapacityResult | MixResult, answer: SearchAnswer): SearchAnswer {
  const { workRangeDoubt } = result;
  const ambiguity = ambiguityOf(result);
  if (ambiguity !== undefined)
    return {
      tone: "warn",
      figure: "",
      headline: "The limit is not known, because the input is ambiguous",
      details: [`${ambiguity}.`],
    };
  if (workRangeDoubt === undefined) return answer;
  return {
    tone: "warn",
    figure: "",
    headline: "It is undecided whether the budgets are met",
    details: [`${capitalised(workRangeDoubt)}.`, `With the most CPU time: ${answer.headline}.`],
  };
}
