import { extent } from "d3-array";
import type { CapacityResult, Place } from "../../result/capacity/capacity-result.ts";
import { peakOf } from "../../result/capacity/demand.ts";
import {
  CASES,
  type CaseResult,
  type Choice,
  caseResultOf,
  isDegraded,
  judgedLoss,
  missesGate,
  type Order,
  PURCHASE_FACTOR_MAX,
} from "../../result/capacity/order.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import { countText, durationText, percentText } from "../../result/number-text.ts";
import { needsSentence } from "../../result/parts/needs-text.ts";
import { FULL } from "../../result/parts/part-loads.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised, plainText } from "../../result/text/message.ts";
import { goalsText } from "../run/verdict-text.ts";
import { graceText } from "./option-rows.ts";
import { letterOf, planCaseText, recommendedOf, visibleShareText } from "./order-table.ts";
import { ifText } from "./search-words.ts";

/** A labelled remark on a capacity plan. Each text begins a line. */
export interface PlanNote {
  readonly label: string;
  readonly texts: readonly string[];
}

const note = (label: string, texts: readonly string[]): PlanNote[] =>
  texts.length === 0 ? [] : [{ label, texts }];

/** Today's limit, unless the table contradicts it: only the result of a case counts the overload of a queue without a budget. */
export function limitToday(result: CapacityResult, { load, choices: [today] }: Order): Place | undefined {
  const limit = theLimit(result);
  return limit && (limit.number < load || today?.purposes.includes("minimum")) ? limit : undefined;
}

const quoted = (names: readonly string[]): string[] => names.map((name) => `“${name}”`);

/** "with 20 % more traffic" */
const whenText = (order: Order, { case: kind, failure }: CaseResult): string =>
  failure ? ifText(failure.label) : planCaseText(order, kind);

/**
 * "with 20 % more traffic, option B misses budget “fast” (error rate 14 %)"
 *
 * @param system the name of the system that was tested
 */
function missText(order: Order, caseResult: CaseResult, system: string): string {
  const { verdict, goals, why } = caseResult;
  const errorRate = judgedLoss(caseResult);
  const budgets = goalsText(goals);
  const miss =
    verdict === "overloaded"
      ? `${system} is overloaded, so a longer run would be worse`
      : (why ??
        (verdict === "missed"
          ? `${system} misses ${budgets}`
          : `it is undecided whether ${system} meets ${budgets}`));
  return `${whenText(order, caseResult)}, ${miss}${errorRate > 0 ? ` (error rate ${visibleShareText(errorRate)})` : ""}`;
}

/** Runs have covered the peak if they reach this share of it. */
const PEAK_MIN = 0.99;

/** What the table leaves out, for all options. */
export function untestedTexts(order: Order): string[] {
  const { withoutFaults, demand, failures, gate } = order;
  const choice = recommendedOf(order);
  const covered = demand ? demand.simulated.peakPerSecond / peakOf(demand) : 1;
  return [
    ...(choice && gate?.open.length
      ? [
          `With option ${letterOf(order, choice)}, the failure gate does not pass for ${listText(gate.open, 3)}.`,
        ]
      : []),
    ...(withoutFaults
      ? [
          "The scenario’s faults were left out: with them, a budget is missed with every capacity that was tested.",
        ]
      : []),
    ...(covered < PEAK_MIN
      ? [`The simulated period reaches only ${percentText(covered, 2)} of the peak traffic.`]
      : []),
    ...(failures.untested.length > 0
      ? [`These failures could not be simulated: ${listText(quoted(failures.untested))}.`]
      : []),
  ];
}

export const UNMET = {
  minimum: "No option meets the budgets",
  reserve: "No option has the required headroom",
  survives: "No option survives a failure",
  fullAnswers: "No option avoids degradation",
};

/** The labels of the commands that say more about a purpose that no option serves. */
export const NEXT_STEPS = {
  minimum: "Look for other fixes",
  reserve: "Look for other fixes",
  survives: "Examine the failures",
  fullAnswers: "See why responses are degraded",
};

/** Why no option serves a purpose. */
export function unmetText(
  order: Order,
  { purpose, cell, full, clusterShortage }: Order["unmet"][number],
): string {
  if (clusterShortage !== undefined)
    return `${UNMET[purpose]}, because ${clusterShortage}. Raise that key, and plan again.`;
  const most =
    purpose === "minimum"
      ? ""
      : `, within ${PURCHASE_FACTOR_MAX} times the capacity that the planned traffic needs`;
  const reason =
    purpose === "fullAnswers" && isDegraded(cell)
      ? `${visibleShareText(cell.degraded ?? 0)} of responses stay degraded`
      : missText(order, cell, "the largest system tested");
  return `${UNMET[purpose]}${most}: ${reason}.${full === null ? "" : ` Still saturated: ${full}.`}`;
}

/** A failure that the file's gate forbids is an open risk. */
export function risksTitle(order: Order, choice: Choice): string {
  const failsGate = order.failures.isRequired && caseResultOf(choice, "failure")?.verdict !== "met";
  return missesGate(order) || failsGate ? "Open risk" : "Remaining risk";
}

/** The risks that remain with an option. */
export function risksOf(order: Order, choice: Choice): string[] {
  const caseResults = CASES.flatMap((kind) => caseResultOf(choice, kind) ?? []);
  const name = `option ${letterOf(order, choice)}`;
  return [
    ...degradationRisks(order, choice, caseResults),
    ...caseResults.flatMap((caseResult) =>
      caseResult.verdict === "met"
        ? earlyErrorsText(caseResult, name)
        : `${capitalised(missText(order, caseResult, name))}.`,
    ),
    ...(choice.caveat ? [`${capitalised(choice.caveat)}.`] : []),
    ...untestedTexts(order),
    untestedText(order, choice),
  ];
}

/** The table shows degradation only at the planned traffic, so other cases are named if only they have it. */
function degradationRisks(order: Order, choice: Choice, caseResults: readonly CaseResult[]): string[] {
  const isAlways = isDegraded(caseResultOf(choice, "planned"));
  return caseResults.flatMap((caseResult) => {
    const { case: kind, degraded = 0 } = caseResult;
    if (kind === "planned" ? degraded === 0 : isAlways || !isDegraded(caseResult)) return [];
    const rules = kind === "planned" ? choice.rungs : undefined;
    const reason = rules ? `, because degradation rules turn off ${listText(quoted(rules))}` : "";
    return `${capitalised(whenText(order, caseResult))}, ${visibleShareText(degraded)} of responses are degraded${reason}.`;
  });
}

/** The errors after a failure that budgets do not count. */
function earlyErrorsText({ failure, lost }: CaseResult, option: string): string[] {
  if (failure === undefined || lost === 0) return [];
  return [
    failure.lost?.atFirst
      ? `${capitalised(ifText(failure.label))}, ${option} still has an error rate of ${visibleShareText(failure.lost.atFirst)} in the first ${graceText(failure)}.`
      : `A failure still causes errors: ${visibleShareText(lost)} of the requests in its run.`,
  ];
}

function untestedText(order: Order, choice: Choice): string {
  const ofGate = choice === recommendedOf(order) ? (order.gate?.others?.length ?? 0) : 0;
  const count = order.failures.count + ofGate;
  if (count === 0) return "Failures were not tested.";
  return count === 1 ? "No other failure was tested." : `Only ${count} failures were tested.`;
}

/** The risks of an option, and what it needs of components whose limits the file does not give. */
export function optionNotes(order: Order, choice: Choice): PlanNote[] {
  const assumed = [plainText(needsSentence(choice.needs, "has")), choice.assumes].filter(Boolean);
  return [
    ...note(risksTitle(order, choice), risksOf(order, choice)),
    ...note("Assumption", assumed.length === 0 ? [] : [`${capitalised(assumed.join(", and "))}.`]),
  ];
}

/** The failures that the table does not name. */
function failuresText(order: Order): string[] {
  const { choices, failures, gate } = order;
  const shown = choices.flatMap((choice) => caseResultOf(choice, "failure")?.failure ?? []);
  const choice = recommendedOf(order);
  // Older plans have only the labels in the results of their cases.
  const { count, unjudged, tested = [...new Set(shown.map(({ label }) => label))] } = failures;
  const names = [...quoted(tested), ...(count > tested.length ? [`${count - tested.length} more`] : [])];
  return [
    ...(count > 1 && shown.length > 0 ? [`Tested one at a time: ${listText(names, names.length)}.`] : []),
    ...(choice && gate?.others?.length
      ? [
          `For the failure gate, option ${letterOf(order, choice)} was also tested with ${listText(gate.others, Number.POSITIVE_INFINITY)}.`,
        ]
      : []),
    ...(unjudged.length > 0 ? [`Not evaluated after a failure: ${goalsText(unjudged)}.`] : []),
  ];
}

const BUDGETS_MAX = 6;

/** The budgets, and what was simulated. */
export function methodNotes(order: Order): PlanNote[] {
  const { goals, demand, start, failures } = order;
  const time = (ms: number) => timeOfDay(start, ms);
  const budgets = goals.slice(0, BUDGETS_MAX).map(({ id, text }) => `“${id}”: ${text}`);
  if (goals.length > BUDGETS_MAX) budgets.push(`and ${goals.length - BUDGETS_MAX} more`);
  const failure =
    failures.count === 0
      ? ""
      : ` ${failures.count === 1 ? "The" : "Each"} failure was tested at peak traffic.`;
  return [
    ...note(goals.length === 1 ? "Budget" : "Budgets", budgets),
    ...note(
      "Simulated",
      demand
        ? [`The period from ${time(demand.simulated.fromMs)} to ${time(demand.simulated.toMs)}.${failure}`]
        : [],
    ),
    ...note("Failures", failuresText(order)),
  ];
}

/** "170 µs", "50 ms" */
export const workText = (ms: number): string => (ms < 1 ? `${countText(1000 * ms)} µs` : durationText(ms));

/** The smallest choice that is enough if the work is less than assumed, as assumed, or more. */
export interface WorkCase {
  readonly kind: CaseResult["case"];
  /** On the assumed work. */
  readonly factor: number;
  readonly enough: Choice | undefined;
  /** False if the result of the case is undecided. */
  readonly isMet: boolean;
}

export const workCases = ({ choices, reserve }: Order): WorkCase[] =>
  (["lessWork", "planned", "moreWork"] as const).flatMap((kind, i) => {
    if (caseResultOf(choices[0], kind) === undefined) return [];
    const [met, open] = ["met", "undecided"].map((verdict) =>
      choices.find((choice) => caseResultOf(choice, kind)?.verdict === verdict),
    );
    return { kind, factor: 1 + (i - 1) * reserve, enough: met ?? open, isMet: met !== undefined };
  });

/** The choice that is the smallest for all these cases; undefined if the order changes with the work. */
export const commonChoice = (cases: readonly WorkCase[]): Choice | undefined =>
  cases.every(({ enough }) => enough === cases[0]?.enough) ? cases[0]?.enough : undefined;

/** The noun for the time at a key of the scenario. */
export function timeNoun(key: string): string {
  if (key.endsWith(".logic")) return "CPU time";
  return key.endsWith(".wait") ? "waiting time" : "processing time";
}

/** The time on which the plan depends most, and its source. */
function keyAssumptionText(order: Order): string[] {
  if (order.assumption === null) return [];
  const { key, part, meanMs, mark, source } = order.assumption;
  const cases = workCases(order);
  const common = commonChoice(cases);
  const [least = 1, most = 1] = extent(cases, ({ factor }) => factor);
  const origin =
    mark === "yours" ? "The value is from your file" : `The value is a default, not measured (${source})`;
  const advice = common
    ? `Option ${letterOf(order, common)} is ${cases.every(({ isMet }) => isMet) ? "" : "perhaps "}enough for ${workText(least * meanMs)} to ${workText(most * meanMs)}.`
    : "Confirm it with a load test of one server.";
  return [
    `The result depends most on one input: ${workText(meanMs)} of ${timeNoun(key)} per call in the ${part} (\`${key}\`). ${origin}. ${advice}`,
  ];
}

function nextBottleneckText({ next }: Order): string[] {
  if (next === null) return [];
  const name = capitalised(next.part);
  return [
    next.busy >= FULL
      ? `${name}: already saturated at the planned peak.`
      : `${name}: ${percentText(next.busy, 2)} busy at the planned peak, which leaves headroom for about ${percentText(1 / next.busy - 1, 2)} more traffic.`,
  ];
}

/** What could make the recommended option too small. */
export const assumptionNotes = (order: Order): PlanNote[] => [
  ...note("Next bottleneck", nextBottleneckText(order)),
  ...note("Key assumption", keyAssumptionText(order)),
];
