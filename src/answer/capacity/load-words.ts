import type { Answer } from "../../result/answer.ts";
import { costText } from "../../result/bill.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import {
  BUSY_MIN,
  type Larger,
  largestUseful,
  type System,
  type SystemPart,
} from "../../result/capacity/system.ts";
import { changedCommand } from "../../result/command-text.ts";
import { listText } from "../../result/listed.ts";
import { capitalised, plainText } from "../../result/message.ts";
import { countText, percentText } from "../../result/number-text.ts";
import { PART_KINDS } from "../../result/parts/kinds.ts";
import { conditionsOf, keysSentence, needsSentence, rareNeeds } from "../../result/parts/needs.ts";
import { fractionText } from "../../result/people-text.ts";
import { missedText, perSecondText, type SearchAnswer } from "./search-words.ts";
import { moreText } from "./size-words.ts";
import { isVague } from "./vague.ts";

const small = (words: string): string => words.charAt(0).toLowerCase() + words.slice(1);

/** "12 % more than", "twice", "2.5 times" */
function timesWords(factor: number): string {
  const text = countText(factor, 2);
  if (factor === 1) return "as much as";
  if (text === "2") return "twice";
  return factor > 1 && factor < 2 ? `${percentText(factor - 1, 2)} more than` : `${text} times`;
}

/** The load that the system has to carry: the planned traffic, or the scenario's own. */
export const wantedLoad = ({ own, plan }: System): System["own"] => plan ?? own;

/** The largest load, whether it is enough, the part that is full first, and the cost of more capacity. */
export function loadAnswer(result: CapacityResult, system: System): SearchAnswer {
  const answer = answerOf(result, system);
  if (system.withoutFaults === undefined) return answer;
  const { headline, tone } = answer;
  return {
    ...answer,
    headline: `Without the faults, ${small(headline)}`,
    tone: tone === "good" ? "warn" : tone,
  };
}

function answerOf(result: CapacityResult, system: System): SearchAnswer {
  const { status, limit, proven, to, from, assumes } = result;
  const { plan, own, needs } = system;
  const { load } = wantedLoad(system);
  const rare = rareNeeds(needs);
  const isProven = proven !== null && load <= proven.at.number;
  const { number: most } = isProven ? proven.at : (limit?.at ?? (status === "none holds" ? from : to));
  const figure = perSecondText(system, most);
  const isShort = status === "none holds" || load > most;
  const conditions = conditionText(needs);
  const steps = [
    // Goals that every load misses may have nothing to do with a full part.
    ...((limit === null && status === "all hold") ||
    (status === "none holds" && system.larger?.holds !== true)
      ? []
      : stepText(system, most)),
    ...(assumes === undefined ? [] : [`This assumes that ${assumes}.`]),
  ];
  const answer = (tone: Answer["tone"], headline: string, ...details: readonly string[]): SearchAnswer => ({
    tone,
    figure,
    headline,
    details: [
      ...details,
      ...(status === "found" || system.withoutFaults ? faultsText(system) : []),
      ...(isShort ? steps : []),
      ...conditions,
    ],
    more: [...keysText(needs), ...(isShort ? [] : steps)],
    but: lostText(system),
  });
  const { unlimited = [] } = system;
  if (status === "all hold" && (unlimited.length > 0 || rare.length === 0)) {
    const isEnough = plan === null || plan.load <= most;
    const open = unlimited.length === 0 ? "" : `: the file limits ${listText(unlimited.map(limitsText), 3)}`;
    return answer(
      isEnough && unlimited.length === 0 ? "good" : "warn",
      `${plan !== null && isEnough ? "The plan fits: no" : "No"} limit found up to ${figure} requests/s${open}`,
      ...(unlimited.length > 0
        ? []
        : [`Higher loads were not tested. To test them: --vary traffic.load=${to.text}..HIGHEST`]),
    );
  }
  if (rare.length > 0 && (status === "all hold" || limit !== null))
    return {
      ...answer("warn", `It is undecided whether ${figure} requests/s meet all goals`),
      details: [`${capitalised(plainText(needsSentence(rare, "would")))}.`],
    };
  if (status === "none holds")
    return answer(
      "bad",
      `Not even ${figure} requests/s meet all goals`,
      `${missedText(result)} at every tested load.`,
    );
  if (limit === null)
    return answer(
      "warn",
      "The limit is not known",
      "At an end of the tested range, a goal has too few requests for a figure.",
    );
  const [low, high] = [limit.low.number, limit.high.number];
  const today = `today’s ${perSecondText(system, own.load)}`;
  const opening =
    plan === null
      ? `Today’s busiest second has ${perSecondText(system, own.load)} requests`
      : `The plan is ${perSecondText(system, plan.load)} requests/s, ${timesWords(plan.load / own.load)} ${today}`;
  const whose = plan === null ? "Today’s traffic" : "The plan";
  // At an estimate of the limit, about half of the runs miss a goal.
  const isWide = isVague({ low, high });
  const breaks = `the first goal breaks ${isWide ? `between ${perSecondText(system, low)} and ${perSecondText(system, high)}` : `at about ${figure}`} requests/s`;
  // Within the interval of the limit, the load may be above or below it.
  if (load > most && load > high)
    return answer(
      "bad",
      `${whose} does not fit: ${breaks}`,
      `${opening}.`,
      ...(plan !== null && own.load > high ? ["Today’s traffic does not fit either."] : []),
    );
  if (isProven) {
    const reach = `all goals are met up to ${figure} requests/s`;
    const [first] = system.parts;
    if (system.caveat !== undefined && first?.full && first.full.load < load)
      return answer(
        "warn",
        `${whose} meets all goals, but ${theName(first.name)} ${isMany(first.name) ? "are" : "is"} full`,
        `${opening}.`,
        `${capitalised(reach)}.`,
      );
    return plan === null
      ? answer("good", `${capitalised(reach)}, ${timesWords(most / own.load)} today’s traffic`)
      : answer("good", `The plan fits: ${reach}`, `${opening}.`);
  }
  if (load > Math.min(most, low)) return answer("warn", `${whose} may not fit: ${breaks}`, `${opening}.`);
  return answer("warn", `${whose} probably fits: ${breaks}`, `${opening}.`);
}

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
  const is = ({ name }: SystemPart) => `${capitalised(theName(name))} ${isMany(name) ? "are" : "is"}`;
  const { busy, when } = first.full;
  const used = `${percentText(busy, 2)} busy${when === undefined ? " near the limit" : when === "calm" ? " outside the faults" : " at its peak"}`;
  // The figure of a queue includes the time for which messages may wait, so it is not how busy consumers are.
  const isQueue = first.size?.key.startsWith("queues.");
  const state =
    busy >= NEARLY
      ? "full first"
      : `the ${busy < BUSY_MIN ? "busiest part" : "bottleneck"}${isQueue ? "" : `, at ${used}`}`;
  // A part that is full long before any goal is missed may have nothing to do with the limit.
  const full =
    first.full.load < EARLY * limit && next?.full != null && EARLY * next.full.load < limit
      ? `${is(first)} full from ${perSecondText(system, first.full.load)} requests/s on, which no goal notices. ${is(next)} next`
      : `${is(first)} ${state}`;
  if (larger === null) {
    const { most, count = 0, what } = first.size ?? {};
    if (most === undefined) return [`${full}.`];
    // A scaling rule may exceed the limit already, so that no number of servers is known to fit.
    return most.count > count
      ? [
          `${full}. There is room for at most ${countText(most.count)} ${what} (now ${countText(count)}). Beyond that, ${most.why}.`,
        ]
      : [`${full}. Its growth is limited: ${most.why}.`];
  }
  const added = addedText({ parts, larger, bill, ...system }, larger.to);
  const load = perSecondText(system, larger.load);
  if (larger.holds === false)
    return [`${full}. With ${added}, the limit was still below ${load} requests/s.`];
  const cost = larger.cost === null || bill === null ? "" : `: ${costText(larger.cost, bill.unit)} more`;
  const isScaled = larger.sets.some((set) => set.includes(".scaling.min="));
  const what = `${added}${isScaled ? " and higher limits in the scaling rule" : ""}`;
  // At that load the next part is full, so goals may be missed before it.
  return larger.holds === null
    ? [`${full}. To move the limit towards ${load} requests/s, try ${what}${cost} (not simulated).`]
    : [`${full}. One simulation carried ${load} requests/s with ${what}${cost}.`];
}

const theName = (name: string): string => (isMany(name) ? name : `the ${name}`);

/** Share of the limit below which a part is full early. */
const EARLY = 0.85;

/** Utilisation from which on a part is called full. */
const NEARLY = 0.95;

/** "full", or "too busy" if a goal breaks before the part is full. */
export const fullWord = ({ full }: SystemPart): string =>
  full === null || full.busy >= NEARLY ? "full" : `too busy (${percentText(full.busy, 2)})`;

/** Whether a name is a plural. Names that the scenario gives to single parts may also end with "s". */
const isMany = (name: string): boolean =>
  !PART_KINDS.some(({ one }) => name.startsWith(`${one} `)) && /s$/.test(name.replace(/ between .*/, ""));

/** That the limit is the one with the scenario's faults, or the reason for leaving them out. */
export function faultsText({ withoutFaults, lowestWithFaults, hasFaults, parts, own }: System): string[] {
  if (withoutFaults === undefined)
    return (hasFaults ?? parts[0]?.full?.when)
      ? ["These runs include the scenario’s faults. Ask “room” for the limit without them."]
      : [];
  const goals = listText(
    withoutFaults.map((id) => `“${id}”`),
    3,
  );
  const subject =
    withoutFaults.length > 1 ? `the goals ${goals} are` : goals === "" ? "a goal is" : `the goal ${goals} is`;
  const at =
    lowestWithFaults === undefined
      ? "at every tested load"
      : `even at ${perSecondText({ own }, lowestWithFaults)} requests/s`;
  return [`With the faults, ${subject} missed ${at}.`];
}

/** The effect of losing a data centre: "If the data centre fra-1 is lost, only 2 of 3 requests are answered." */
function lostText({ lost }: System): string | undefined {
  if (lost === null || lost.holds) return undefined;
  return `If the data centre ${lost.campus} is lost, ${answeredText(lost.answered)}.`;
}

/** "all requests are answered", "only 2 of 3 requests are answered" */
export const answeredText = (share: number): string =>
  `${share === 1 ? "all" : share > NEARLY ? `${percentText(share)} of the` : `only ${fractionText(share)}`} requests are answered`;

/** "This answer assumes that each of 12 databases does 29 k reads a second." */
function conditionText(needs: System["needs"]): string[] {
  const conditions = conditionsOf(needs);
  return conditions.length === 0
    ? []
    : [`This answer assumes that ${plainText(needsSentence(conditions, "has"))}.`];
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

export const FIXED_SIZE = "Cannot be enlarged";

/** The additions that a part needs for a load, and their cost: "2 more sets", "each a database", "8,800 EUR/month". */
export function priceLines(
  { bill }: System,
  { size, full }: SystemPart,
  load: number,
  to?: number,
): string[] {
  if (full === null || full.load >= load) return ["Enough"];
  if (size === null) return [FIXED_SIZE, "the scenario has no size for it"];
  const needed = (size.count * load) / full.load;
  const count = to ?? (size.isCounted ? Math.ceil(needed) : needed);
  if (count > largestUseful(size)) return [FIXED_SIZE, "there are no connections for more"];
  const cost = size.each === null || bill === null ? undefined : (count - size.count) * size.each;
  return [
    moreText(size, count),
    ...(size.holds === undefined ? [] : [`each ${size.holds}`]),
    cost === undefined || bill === null ? "no price is known" : costText(cost, bill.unit),
  ];
}
