import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { endsDuringPeak } from "../../result/capacity/demand.ts";
import { BUSY_MIN, type Larger, type System, type SystemPart } from "../../result/capacity/system.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import { countText, percentText } from "../../result/number-text.ts";
import { PART_KINDS } from "../../result/parts/kinds.ts";
import { conditionsOf, rareNeeds } from "../../result/parts/needs.ts";
import { keysSentence, needsSentence } from "../../result/parts/needs-text.ts";
import type { Answer } from "../../result/schema/answer.ts";
import { costText } from "../../result/schema/bill.ts";
import { changedCommand } from "../../result/text/command-text.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised, plainText } from "../../result/text/message.ts";
import { goalsText } from "../run/verdict-text.ts";
import {
  comparisonText,
  isClusterFull,
  missedText,
  perSecondText,
  type SearchAnswer,
  uncapitalised,
} from "./search-words.ts";
import { moreText } from "./size-words.ts";

/** The largest load, whether it is enough, the part that is full first, and the cost of more capacity. */
export function loadAnswer(result: CapacityResult, system: System): SearchAnswer {
  const answer = answerOf(result, system);
  if (system.withoutFaults === undefined) return answer;
  const { headline, tone } = answer;
  return {
    ...answer,
    headline: `Without the faults, ${uncapitalised(headline)}`,
    tone: tone === "good" ? "warn" : tone,
  };
}

function answerOf(result: CapacityResult, system: System): SearchAnswer {
  const { status, limit, proven, to, from } = result;
  const { plan, own, needs, unlimited = [] } = system;
  const { load } = plan ?? own;
  const rare = rareNeeds(needs);
  const most = (theLimit(result) ?? (status === "none holds" ? from : to)).number;
  const figure = perSecondText(system, most);
  const answer = (tone: Answer["tone"], headline: string, ...details: readonly string[]): SearchAnswer => ({
    tone,
    figure,
    headline,
    details: [...details, ...(status === "found" || system.withoutFaults ? faultsText(system) : [])],
    more: [...bottleneckText(result, system), ...assumedText(result)],
    hints: [
      ...keysText(needs),
      ...(status === "all hold" && unlimited.length === 0
        ? [`To test higher loads: --vary traffic.load=${to.text}..HIGHEST`]
        : []),
    ],
  });
  if (status === "all hold" && (unlimited.length > 0 || rare.length === 0)) {
    const open =
      unlimited.length === 0 ? "" : `: the scenario limits ${listText(unlimited.map(limitsText), 3)}`;
    return answer(
      load <= most && open === "" ? "good" : "warn",
      `No limit found up to ${figure} requests/s${open}`,
    );
  }
  if (rare.length > 0 && (status === "all hold" || limit !== null))
    return answer(
      "warn",
      `It is undecided whether the budgets are met at ${figure} requests/s`,
      `${capitalised(plainText(needsSentence(rare, "would")))}.`,
    );
  if (status === "none holds" && isClusterFull(result))
    return answer("bad", `The cluster is full even at ${figure} requests/s`);
  if (status === "none holds")
    return answer(
      "bad",
      `A budget is missed even at ${figure} requests/s`,
      `${missedText(result)} at every tested load.`,
    );
  if (limit === null)
    return answer(
      "warn",
      "The limit is not known",
      "At one end of the tested range, there are too few requests to evaluate a budget.",
    );
  const whose = plan === null ? "today’s traffic" : "the planned traffic";
  const peak = `${perSecondText(system, load)} requests/s`;
  const reach = `${proven === null ? "the budgets may be" : "all budgets are"} met up to ${figure} requests/s`;
  const opening = `${capitalised(whose)} peaks at ${peak}.`;
  const isTooMuch =
    load > limit.high.number || ROUNDED * load >= (result.missed?.number ?? Number.POSITIVE_INFINITY);
  if (isTooMuch) return answer("bad", `${capitalised(whose)} is too high: ${reach}`, opening);
  if (load > ROUNDED * most)
    return answer("warn", `${capitalised(whose)} may be too high: ${reach}`, opening);
  const [first] = system.parts;
  if (proven !== null && system.caveat !== undefined && first?.full && first.full.load < load)
    return answer(
      "warn",
      `All budgets are met at ${whose}, but ${partIs(first)} saturated`,
      opening,
      `${capitalised(reach)}.`,
    );
  return answer(
    proven === null ? "warn" : "good",
    capitalised(reach),
    `That is ${comparisonText(most / load)} ${whose}, which peaks at ${peak}.`,
  );
}

/** Tested loads have four digits, so a plan may differ from its own run by this factor. */
const ROUNDED = 1.0005;

/** The part that is full first, a layout that carries more, and the part that is full next. */
export function bottleneckText(result: CapacityResult, system: System): string[] {
  const limit = theLimit(result)?.number;
  if (limit === undefined) return [];
  if (system.clusterShortage !== undefined) return [`Beyond the limit, ${system.clusterShortage}.`];
  const next = system.parts.slice(1).find(({ full }) => full !== null && full.load > limit);
  return [
    ...stepText(system, limit),
    ...cutBacklogText(system),
    ...(next?.full && next.full.load < DISTANT * limit
      ? [
          `Next bottleneck: ${partIs(next)} ${isQueuePart(next) ? "lagging" : "saturated"} at about ${perSecondText(system, next.full.load)} requests/s.`,
        ]
      : []),
  ];
}

/** The utilisation of a queue allows for the time for which messages may wait, so it is not how busy consumers are. */
export const isQueuePart = ({ size }: SystemPart): boolean => size?.key.startsWith("queues.") === true;

/** A queue takes a higher peak if the peak is shorter. */
const cutBacklogText = ({ parts: [first], demand }: System): string[] =>
  first && isQueuePart(first) && demand && endsDuringPeak(demand)
    ? [
        "Warning: the runs end during the peak, so the backlog may keep growing, and the real limit may be lower.",
      ]
    : [];

/** A part that is full only at this multiple of the limit does not matter. */
export const DISTANT = 5;

/** "neither cores nor threads of web", "no threads of web" */
function limitsText({ name, limits }: NonNullable<System["unlimited"]>[number]): string {
  const [first, ...others] = limits;
  const isOne = others.length === 0;
  return `${isOne ? "no" : "neither"} ${first}${others.map((other) => ` nor ${other}`).join("")} of ${name}`;
}

/** The additions of a larger layout: "11 more access servers and 3 more sets". */
function addedText({ parts }: System, to: Larger["to"]): string {
  return listText(
    to.flatMap(({ part, count }) => {
      const size = parts[part]?.size;
      return size == null ? [] : [moreText(size, count)];
    }),
  );
}

/** The part that is full first, and a layout that carries more load. */
function stepText({ parts, larger, bill, ...system }: System, limit: number): string[] {
  const [first, next] = parts;
  if (first === undefined || first.full === null) return [];
  const is = (part: SystemPart) => capitalised(partIs(part));
  const { busy, when } = first.full;
  const used = `${percentText(busy, 2)} busy${when === undefined ? " near the limit" : when === "calm" ? " outside the faults" : " at its peak"}`;
  const state =
    busy >= NEARLY
      ? "saturated first"
      : `the ${busy < BUSY_MIN ? "busiest component" : "bottleneck"}${isQueuePart(first) ? "" : `, ${used}`}`;
  // A part that is full long before any goal is missed may have nothing to do with the limit.
  const full =
    first.full.load < EARLY * limit && next?.full != null && EARLY * next.full.load < limit
      ? `${is(first)} saturated at or above ${perSecondText(system, first.full.load)} requests/s, but no budget is missed because of that. ${is(next)} saturated next`
      : `${is(first)} ${state}`;
  if (larger === null) {
    const { most, count = 0, what } = first.size ?? {};
    if (most === undefined) return [`${full}.`];
    // A scaling rule may exceed the limit already, so that no number of servers is known to fit.
    return most.count > count
      ? [
          `${full}. You can use at most ${countText(most.count)} ${what} (now ${countText(count)}). Beyond that, ${most.why}.`,
        ]
      : [`${full}. Adding more has a limit: ${most.why}.`];
  }
  const added = addedText({ parts, larger, bill, ...system }, larger.to);
  const load = perSecondText(system, larger.load);
  if (larger.holds === false)
    return [`${full}. With ${added}, the limit was still below ${load} requests/s.`];
  const cost = larger.cost === null || bill === null ? "" : `, for ${costText(larger.cost, bill.unit)} more`;
  const isScaled = larger.sets.some((set) => set.includes(".scaling.min="));
  const what = `${added}${isScaled ? " and higher limits in the scaling rule" : ""}`;
  // At that load the next part is full, so goals may be missed before it.
  return larger.holds === null
    ? [`${full}. To raise the limit towards ${load} requests/s, try ${what}${cost} (not simulated).`]
    : [`${full}. One run met all budgets at ${load} requests/s with ${what}${cost}.`];
}

/** "access servers are", "the service shop is" */
const partIs = ({ name }: SystemPart): string => (isMany(name) ? `${name} are` : `the ${name} is`);

/** Share of the limit below which a part is full early. */
const EARLY = 0.85;

/** Utilisation from which on a part is called full. */
const NEARLY = 0.95;

/** Whether a name is a plural. Names that the scenario gives to single parts may also end with "s". */
const isMany = (name: string): boolean =>
  ![...PART_KINDS, { one: "database" }].some(({ one }) => name.startsWith(`${one} `)) &&
  /s$/.test(name.replace(/ between .*/, ""));

/** That the limit is the one with the scenario's faults, or the reason for leaving them out. */
export function faultsText({ withoutFaults, lowestWithFaults, hasFaults, parts, own }: System): string[] {
  if (withoutFaults === undefined)
    return (hasFaults ?? parts[0]?.full?.when) ? ["These runs include the scenario’s faults."] : [];
  const subject =
    withoutFaults.length === 0
      ? "a budget is"
      : `${goalsText(withoutFaults)} ${withoutFaults.length > 1 ? "are" : "is"}`;
  const at =
    lowestWithFaults === undefined
      ? "at every tested load"
      : `even at ${perSecondText({ own }, lowestWithFaults)} requests/s`;
  return [`With the faults, ${subject} missed ${at}.`];
}

/** "there are no errors", "the error rate is 33 %" */
export const errorsClause = (availability: number): string =>
  availability === 1 ? "there are no errors" : `the error rate is ${percentText(1 - availability, 2)}`;

/** "This assumes that each of 12 databases does 29 k reads a second." */
export function assumedText({ system, assumes }: CapacityResult): string[] {
  const conditions = conditionsOf(system?.needs ?? []);
  return [
    ...(assumes === undefined ? [] : [`This assumes that ${assumes}.`]),
    ...(conditions.length === 0 ? [] : [`This assumes that ${plainText(needsSentence(conditions, "has"))}.`]),
  ];
}

/** The keys that are missing in the scenario: "The file does not say: `services.app.cores`." */
export function keysText(needs: System["needs"]): string[] {
  const rare = rareNeeds(needs);
  const unsaid = rare.length > 0 ? rare : conditionsOf(needs);
  return unsaid.length === 0 ? [] : [`${plainText(keysSentence(unsaid))}.`];
}

/** The command that simulates an estimated larger layout. */
export const proofCommand = ({ command, larger }: System): string | undefined =>
  larger === null ? undefined : changedCommand(command, larger.sets);
