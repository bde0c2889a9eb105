import { min, range, sum } from "d3-array";
import { LOST_COUNTS, NO_ANSWER_COUNTS, NOT_RECOVERED } from "../../result/figure-text.ts";
import { budgetFigure } from "../../result/figures/budget-figures.ts";
import { isLatenessAllowed } from "../../result/late-messages.ts";
import { REPORTED_MIN } from "../../result/loss-windows.ts";
import { LOSS_SHARES } from "../../result/losses.ts";
import {
  constant,
  countAt,
  dividedBy,
  minus,
  msg,
  plus,
  type SourcedNumber,
  sumAt,
  times,
} from "../../result/message.ts";
import { durationText } from "../../result/number-text.ts";
import { conditionsOf } from "../../result/parts/needs.ts";
import { allowedLagMs } from "../../result/parts/part-loads.ts";
import { isOnlyRepeating, repeatedMessages } from "../../result/people-of.ts";
import { isJsonRecord, textMember } from "../../result/resolved.ts";
import type { Goal, Result, Step } from "../../result/result.ts";
import { hasPackets, stepsOf, stepsOfBudget } from "../../result/steps.ts";
import { unansweredRequests } from "../../result/unanswered.ts";
import { aloneText, partlyMet } from "../first/alone-text.ts";
import { budgetNumber } from "../first/goal-scope.ts";
import { budgetIdOf, budgetOf, countsCopies, figureNoun, isClaim } from "../first/goal-words.ts";
import { mostReduced, muchReduced } from "../first/left-out.ts";
import { peakOf } from "../first/peak.ts";
import { isWorse, judgementOf } from "../judgement.ts";
import { undeliveredText } from "../undelivered.ts";
import { blockedThreadsText } from "./blocked-threads.ts";
import { caveatText, unjudgedLosses } from "./caveat.ts";
import { areManyRequests, NAMED_MAX, TENTH } from "./count-text.ts";
import type { Finding, FindingOf } from "./finding.ts";
import { unanswered } from "./outage.ts";
import { timesOf } from "./outage-times.ts";
import { growingQueueText, saturatedAtEndText } from "./saturated-at-end.ts";
import { slowAnswers } from "./slow-answers.ts";
import { standstillText } from "./standstill.ts";
import { goalsText, reasonText } from "./verdict-text.ts";

/** The weight of a finding that comes after all counted harms, but before "all requests were answered". */
const BEFORE_GOOD_NEWS = Number.MIN_VALUE;

/** What happened, by counts of the run alone. */
export const harms = (result: Result): Finding[] => [
  ...noVerdict(result),
  ...requestFindings(result),
  ...ofMessages(result),
  ...blockedThreads(result),
  ...saturatedAtEnd(result),
  ...slowAnswers(result).map((slow) => ({ question: "what", kind: "slow", ...slow }) as const),
  ...reduced(result),
  ...goals(result),
  ...worst(result),
  ...assumes(result),
  ...besides(result),
];

function noVerdict(result: Result): Finding[] {
  const { doubt } = judgementOf(result);
  if (doubt === undefined) return [];
  const { why, but: hint } = doubt;
  const weight = Number.POSITIVE_INFINITY;
  return [{ question: "what", kind: "noVerdict", why, weight, ...(hint && { hint }) }];
}

/** At a coarse scale, a few simulated requests or messages may be chance. */
const isFew = ({ scale: { k } }: Result, { value }: SourcedNumber): boolean =>
  k > 1 && value < REPORTED_MIN * k;

/** How many requests went unanswered, and when; or that all were answered. */
export function requestFindings(result: Result): Finding[] {
  const of = sumAt(result, "totals", "*", "offered");
  if (of.value === 0) return [];
  const count = unansweredRequests(result);
  if (count.value > 0 && !isFew(result, count)) return [unanswered(result, count, of)];
  const fewerThan = times(constant(REPORTED_MIN), sumAt(result, "scale", "k"));
  return [{ question: "what", kind: "answered", of, weight: 0, ...(count.value === 0 ? {} : { fewerThan }) }];
}

/** Whether requests still went unanswered when the traffic ended. */
export const hasLastingOutage = (result: Result): boolean =>
  requestFindings(result).some((one) => one.kind === "unanswered" && one.isOpenEnded);

/** Late and missing messages of each queue. Of the gala's queues, only late payments affect users. */
function late(result: Result): FindingOf<"late">[] {
  const isGala = hasPackets(result);
  const queues = isGala ? ["wallet"] : Object.keys(result.books ?? {});
  return queues.flatMap((queue): FindingOf<"late">[] => {
    const counts = isGala
      ? [sumAt(result, "money", "lateCredits"), sumAt(result, "money", "missingCredits")]
      : [sumAt(result, "books", queue, "late"), sumAt(result, "books", queue, "missing")];
    const count = counts.reduce(plus);
    const of = sumAt(result, "books", queue, "owed");
    if (count.value === 0 || isFew(result, count)) return [];
    const [, missing] = counts as [SourcedNumber, SourcedNumber];
    // Beside many lost messages, a few late ones would only blur the loss.
    const isNeverHandled = !isGala && missing.value >= (1 - TENTH) * count.value;
    const limitMs = allowedLagMs(result, queue);
    const weight = isLatenessAllowed(result) || isOnlyRepeating(result) ? 1 : count.value;
    const some = !isGala && !isNeverHandled && missing.value > 0 && { missing };
    return [
      {
        question: "what",
        kind: "late",
        queue,
        count: isNeverHandled ? missing : count,
        of,
        limitMs,
        isNeverHandled,
        weight,
        ...some,
      },
    ];
  });
}

/** Of the scenario's own queues. The gala's reconciliation takes repeated payments back. */
const twice = (result: Result): Finding[] =>
  Object.keys(hasPackets(result) ? {} : (result.books ?? {})).flatMap((queue): Finding[] => {
    const [count, of] = [repeatedMessages(result, queue), sumAt(result, "books", queue, "owed")];
    return count.value < 2 || isFew(result, count)
      ? []
      : [{ question: "what", kind: "twice", queue, count, of, weight: count.value }];
  });

/** Late and repeated messages, and work that was left at the end. */
function ofMessages(result: Result): Finding[] {
  const lateOnes = late(result);
  const told = lateOnes.flatMap(({ queue, isNeverHandled, missing }) =>
    isNeverHandled || missing ? [queue] : [],
  );
  const what = undeliveredText(result, told);
  return [
    ...lateOnes,
    ...twice(result),
    ...(what === undefined
      ? []
      : [{ question: "what", kind: "unfinished", what, weight: BEFORE_GOOD_NEWS } as const]),
  ];
}

/** While an outage goes on, blocked threads are a part of it. */
function blockedThreads(result: Result): Finding[] {
  const what = blockedThreadsText(result);
  const isDown = () => hasLastingOutage(result) && areManyRequests(result, unansweredRequests(result));
  return what === undefined || isDown()
    ? []
    : [{ question: "what", kind: "unfinished", what, weight: BEFORE_GOOD_NEWS }];
}

/** A goal without a verdict is warning enough, and so is a missed goal for the parts that requests need. */
function saturatedAtEnd(result: Result): Finding[] {
  const { tone, doubt } = judgementOf(result);
  const what =
    doubt === undefined ? (tone === "bad" ? growingQueueText : saturatedAtEndText)(result) : undefined;
  return what === undefined ? [] : [{ question: "what", kind: "unfinished", what, weight: BEFORE_GOOD_NEWS }];
}

function reduced(result: Result): Finding[] {
  const most = mostReduced(result);
  if (most === undefined) return [];
  const { step } = most;
  // A reader would take it that kinds which are not named lacked nothing. The gala's kinds lack different things.
  const some = hasPackets(result) ? [step] : stepsOf(result).filter((one) => muchReduced(result, one));
  const steps = some.length > NAMED_MAX ? stepsOf(result) : some;
  const count = steps.map((one) => sumAt(result, "totals", one, "answered", "degraded")).reduce(plus);
  const of = steps.map((one) => sumAt(result, "totals", one, "offered")).reduce(plus);
  // Degraded answers are answers, so any other harm comes first. If most answers are degraded, they outweigh the good news.
  const weight = most.share.value > LOSS_SHARES.most ? BEFORE_GOOD_NEWS : 0;
  return [{ question: "what", kind: "reduced", step, steps, count, of, weight }];
}

function goals(result: Result): Finding[] {
  const { goals = [] } = result;
  const rateOf = (step: Step) => peakOf(result, step).rate;
  const [most, ...others] = stepsOf(result).toSorted((a, b) => rateOf(b).value - rateOf(a).value);
  if (goals.length === 0 || most === undefined) return [];
  // The gala is known by its shakes.
  const beside = hasPackets(result) ? [] : others.filter((step) => result.totals[step].offered > 0);
  const busiest = [most, ...beside];
  const idsOf = (state: boolean | null) => goals.flatMap(({ id, isKept }) => (isKept === state ? [id] : []));
  const [missed, undecided] = [idsOf(false), idsOf(null)];
  const of = countAt(result, ["goals", "*", "id"]);
  const peak = peakOf(result, most, ...beside).rate;
  const hasClaims = goals.some((goal) => isClaim(result, goal));
  // An ordinary goal stays a goal, whatever else the file expects.
  const named = missed.length > 0 ? missed : undecided;
  const areClaims = goals.some(
    (goal) => isClaim(result, goal) && (named.length === 0 || named.includes(goal.id)),
  );
  // Goals come first if they were met. They may be too lax for a harm, or expect it.
  const isGood = missed.length === 0 && !hasClaims && judgementOf(result).tone !== "bad";
  const weight = isGood ? Number.MAX_VALUE : 0;
  const alone = partlyMet(result);
  const partly = caveatText(
    result,
    alone &&
      msg`${aloneText(result, alone)}. Judged alone, these requests would miss ${{ name: goalsText([alone.id]) }}`,
  );
  const outage = named.length === 0 && !isGood && !hasClaims && unjudgedLosses(result);
  const isUnrecovered = goals.some(({ figure, isKept }) => figure === "recovery" && isKept === false);
  const stall =
    isUnrecovered && !areManyRequests(result, unansweredRequests(result)) && standstillText(result);
  const slow = slowAnswers(result);
  const isByLosses = (goal: Goal) =>
    slow.find(({ id }) => id === budgetIdOf(goal))?.isTippedByLosses ?? goal.inTime !== undefined;
  const byLosses = goals.flatMap((goal) => (goal.isKept === false && isByLosses(goal) ? [goal.id] : []));
  const whyOpen = judgementOf(result).doubt === undefined ? whyUndecided(result, goals) : undefined;
  return [
    {
      ...{ question: "what", kind: "goals", missed, undecided, areClaims, of, busiest, peak, weight },
      ...(whyOpen === undefined ? {} : { whyOpen }),
      ...measuredGoal(result),
      byLosses,
      byLostMessages: goals.flatMap((goal) => (isMissedByLostMessages(result, goal) ? goal.id : [])),
      ...(partly && { partly }),
      ...(outage && { metBesideOutage: { goals: idsOf(true), step: outage.step } }),
      ...(stall && { stall }),
    },
  ];
}

const isMissedByLostMessages = (result: Result, goal: Goal): boolean =>
  goal.isKept === false &&
  goal.text.includes(LOST_COUNTS) &&
  result.books?.[textMember(budgetOf(result, goal) ?? {}, "queue")]?.late === 0;

/** The period of a goal's figure as the beginning of a sentence; empty for the whole run. */
function periodText({ when, slices }: { when?: unknown; slices?: unknown }): string {
  if (!isJsonRecord(slices)) return when === undefined ? "" : "in the period of this goal, ";
  const length = durationText(Number(slices.each));
  return slices.bad ? `in one of the worst slices of ${length}, ` : `in the worst ${length}, `;
}

/** Figures of goals of which no count of requests or messages gives an idea. */
const UNCOUNTED = ["meanLatency", "goodput", "amplification", "utilisation", "lag", "staleAge", "staleReads"];

/** Whether a goal on availability covers only a small part of the losses that the first sentence counts. */
function isOfFewLosses(result: Result, goal: Goal, told: readonly Step[]): boolean {
  const { steps, answers } = budgetOf(result, goal) ?? {};
  if (goal.figure !== "availability" || !Array.isArray(steps) || answers === "full" || hasPackets(result))
    return false;
  const lostOf = (some: readonly Step[]) => sum(some, (step) => unansweredRequests(result, step).value);
  const covered = told.filter((step) => steps.includes(step));
  const isJudged = (step: Step) =>
    (result.goals ?? []).some(
      (other) => other.figure === "availability" && [budgetOf(result, other)?.steps].flat().includes(step),
    );
  return covered.length > 0 && 2 * lostOf(told.filter(isJudged)) < lostOf(told);
}

function measuredGoal(result: Result): Pick<FindingOf<"goals">, "measured"> {
  const { goals = [] } = result;
  // A single lost request may spoil a second, which is no outage to a reader.
  const hasNoOutage = !areManyRequests(result, unansweredRequests(result));
  const lost = requestFindings(result).find((one) => one.kind === "unanswered");
  const lastedMs = (lost?.spells.at(-1)?.toMs.value ?? 0) - (lost?.spells[0]?.fromMs.value ?? 0);
  // The first sentence has the time of nearly all losses, which may be shorter than the goal allows.
  const seemsRecovered = ({ max }: Goal) =>
    hasNoOutage || (lost?.isOpenEnded === false && lastedMs <= (max ?? 0));
  const place = goals.findIndex(
    (goal) =>
      goal.isKept === false &&
      goal.value !== null &&
      (UNCOUNTED.includes(goal.figure ?? "") ||
        isOfFewLosses(result, goal, lost?.steps ?? []) ||
        (goal.figure === "recovery" && seemsRecovered(goal) && !goal.text.includes(NOT_RECOVERED)) ||
        (goal.figure === "queueAge" && late(result).length === 0 && !goal.text.includes(LOST_COUNTS))) &&
      !isClaim(result, goal),
  );
  const goal = goals[place];
  if (goal === undefined) return {};
  const side = goal.max !== null && (goal.value ?? 0) > goal.max ? "max" : "min";
  const [value, limit] = [sumAt(result, "goals", place, "value"), sumAt(result, "goals", place, side)];
  const lossTime = goal.text.split(`${NO_ANSWER_COUNTS} `)[1]?.split(",")[0];
  const budget = goal.figure === "recovery" ? budgetOf(result, goal) : undefined;
  const good = budget && budgetNumber(result, budget, "good");
  return {
    measured: {
      id: goal.id,
      what: figureNoun(result, goal, place),
      unit: goal.unit,
      value,
      limit,
      lossTime,
      countsCopies: countsCopies(result, goal),
      period: periodText(budgetOf(result, goal) ?? {}),
      ...(good && {
        good,
        isOfFull: budget.answers === "full",
        isBelowBefore: isBelowBeforeFaults(result, stepsOfBudget(result, budget), good.value),
      }),
    },
  };
}

/** Losses that a system has anyway may keep it from ever counting as recovered. */
function isBelowBeforeFaults(result: Result, steps: readonly Step[], good: number): boolean {
  const firstMs = min(result.incidents ?? [], ({ atMs }) => atMs) ?? result.series.fromMs;
  const series = steps.flatMap((step) => result.series.steps[step] ?? []);
  const windows = Math.floor((firstMs - result.series.fromMs) / result.series.stepWindowMs);
  return range(windows).some((at) => {
    const lost = sum(series, ({ refused, failed }) => (refused[at] ?? 0) + (failed[at] ?? 0));
    return (
      lost > (1 - good) * (lost + sum(series, ({ full, degraded }) => (full[at] ?? 0) + (degraded[at] ?? 0)))
    );
  });
}

/** A run misses a goal by far if it loses this many times the requests that the goal allows. */
const FAR = 3;

const isMissedByFar = ({ figure, value, min }: Goal): boolean =>
  figure === "availability" && value !== null && min !== null && value < min && 1 - value >= FAR * (1 - min);

/** How a goal on latency counts unanswered requests, if its verdict would otherwise surprise. */
function unansweredNote(result: Result, goal: Goal, isMet: boolean): string {
  if (goal.text.includes(NO_ANSWER_COUNTS)) return isMet ? "" : " (unanswered requests count as too slow)";
  const step = stepsOf(result).find((name) => name === budgetOf(result, goal)?.step);
  const isOutage = step !== undefined && areManyRequests(result, unansweredRequests(result, step));
  return isMet && isOutage && goal.figure === "latency" ? " (only answered requests count)" : "";
}

/** The reason that all undecided goals share, or else the reason of the first unsettled goal. */
function whyUndecided(result: Result, goals: readonly Goal[]): string | undefined {
  const open = goals.filter(({ isKept }) => isKept === null);
  const ids = open.map(({ id }) => id);
  const them = open.length === 1 ? "it" : "them";
  const reasons = open.map((goal) => {
    const { unsettled, between, figure, value, min, max } = goal;
    if (unsettled !== undefined) return reasonText(ids, unsettled);
    if (between === undefined || value === null)
      return budgetFigure(figure)?.tells ? "this run has too few requests to tell" : undefined;
    const isWithin = value >= (min ?? value) && value <= (max ?? value);
    if (isMissedByFar(goal)) return `this run misses ${them} by far, but has too few requests to be sure`;
    const note = unansweredNote(result, goal, isWithin);
    // A count of other runs may follow, and must fit these words.
    const [here, there] = isWithin ? ["meets", "miss"] : ["misses", "meet"];
    return `this run ${here} ${them}${note}, but another run may ${there} ${them}`;
  });
  if (new Set(reasons).size === 1) return reasons[0];
  const far = open.filter((goal) => goal.unsettled === undefined && isMissedByFar(goal)).map(({ id }) => id);
  if (far.length > 0) return `this run misses ${goalsText(far)} by far, but has too few requests to be sure`;
  // A queue that grows may have nothing to do with the causes that follow.
  const { id, unsettled } = open.find((goal) => goal.unsettled !== undefined) ?? {};
  if (unsettled !== undefined) return unsettled.includes(`“${id}”`) ? unsettled : `for “${id}”, ${unsettled}`;
  return reasons.length > 0 && open.every((goal) => goal.between !== undefined && goal.value !== null)
    ? "chance may decide them"
    : undefined;
}

/** Goals over the whole run may hide a bad minute. */
function worst(result: Result): Finding[] {
  const { worst, tone } = judgementOf(result);
  if (worst === undefined || tone === "bad" || !isWorse(worst, LOSS_SHARES.some)) return [];
  const share = minus(constant(1), worst.answered);
  // The first sentence may say as much.
  if (requestFindings(result).some((one) => one.kind === "unanswered" && 2 * one.share.value >= share.value))
    return [];
  const { step, at: fromMs, until } = worst;
  const found = { question: "what", kind: "worstMinute", step, weight: 0 } as const;
  // A longer outage of this kind is told whole.
  const { spells, isOpenEnded, isOnAndOff } = timesOf(result, [step]);
  const [spell, ...others] = spells;
  const isLonger = spell !== undefined && spell.toMs.value - spell.fromMs.value > until.value - fromMs.value;
  return isLonger && others.length === 0 && !isOnAndOff && 2 * spell.share.value >= share.value
    ? [{ ...found, share: spell.share, fromMs: spell.fromMs, until: isOpenEnded ? "the end" : spell.toMs }]
    : [{ ...found, share, fromMs }];
}

function assumes(result: Result): Finding[] {
  const needs = conditionsOf(result.needs ?? []);
  const isGood = judgementOf(result).tone !== "bad";
  return isGood && needs.length > 0 ? [{ question: "what", kind: "assumes", needs, weight: 0 }] : [];
}

/** Other scenarios, by the requests that the picture shows. */
function besides(result: Result): Finding[] {
  const { step } = judgementOf(result).who;
  return (result.reruns ?? []).flatMap(({ series, what: name }, at): Finding[] => {
    if (series?.[step] === undefined || name === undefined) return [];
    const sumOf = (counts: string) => sumAt(result, "reruns", at, "series", step, counts);
    const lost = sumOf("unanswered");
    const share = dividedBy(lost, plus(sumOf("answered"), lost));
    return [{ question: "what", kind: "beside", name, step, share, weight: lost.value }];
  });
}
