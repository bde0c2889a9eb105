import { sum } from "d3-array";
import { LOST_COUNTS, NO_ANSWER_COUNTS } from "../figure-text.ts";
import { budgetFigure } from "../figures/budget-figures.ts";
import { aloneText, partlyMet } from "../first/alone-text.ts";
import { budgetNumber } from "../first/goal-scope.ts";
import { budgetIdOf, budgetOf, isClaim } from "../first/goal-words.ts";
import { mostReduced, muchReduced } from "../first/left-out.ts";
import { peakOf } from "../first/peak.ts";
import { isWorse, judgementOf } from "../judgement.ts";
import { isLatenessAllowed } from "../late-messages.ts";
import { REPORTED_MIN } from "../loss-windows.ts";
import { LOSS_SHARES } from "../losses.ts";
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
} from "../message.ts";
import { conditionsOf } from "../parts/needs.ts";
import { allowedLagMs } from "../parts/part-loads.ts";
import { repeatedMessages } from "../people-of.ts";
import type { Goal, Result, Step } from "../result.ts";
import { coreStepsOf, hasPackets, stepsOf } from "../steps.ts";
import { lostIn, unansweredByWindow, unansweredRequests } from "../unanswered.ts";
import { undeliveredText } from "../undelivered.ts";
import { blockedThreadsText } from "./blocked-threads.ts";
import { caveatText } from "./caveat.ts";
import { areManyRequests, NAMED_MAX, SHARE_MIN, TENTH } from "./count-text.ts";
import type { Finding, FindingOf } from "./finding.ts";
import { startOf, windowAt } from "./moments/moment.ts";
import { saturatedAtEndText } from "./saturated-at-end.ts";
import { lossWeight, slowAnswers } from "./slow-answers.ts";
import { type Spell, spellsOf } from "./spells.ts";
import { goalsText } from "./verdict-text.ts";

/** Maximum number of spells that a sentence names. */
const SPELLS_MAX = 2;
/** Losses go on to the end if a spell ends at most this long before the traffic, and requests fail after it [ms]. */
const LAST_MS = 2000;
/** An outage that only eases to this part of its share of unanswered requests has not ended. */
const STILL_BAD = 0.25;
/** Kinds of requests with less than this share of the losses are not named. */
const NAMED_MIN = 0.02;
/** Kinds of requests share a sentence if at least this part of the share that the most affected kind lost is lost of them, too. */
const ALIKE = 0.5;
/** If fewer than this share of the requests that began during an outage ended in it, the others waited. */
const WAITED = 0.8;
/** An outage of another kind of requests is told, too, if it has this share of the losses. */
const OTHER_OUTAGE = 0.2;
/** Core requests are told alone if they have at least this share of the losses. */
const CORE_MIN = 0.1;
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

function unanswered(result: Result, count: SourcedNumber, of: SourcedNumber): Finding {
  const lostSteps = stepsOf(result).filter((step) => unansweredRequests(result, step).value > 0);
  const lostOf = (step: Step) => unansweredRequests(result, step).value;
  // Other requests may be refused on purpose, and would hide the outage.
  const core = lostSteps.filter((step) => coreStepsOf(result).includes(step));
  const told = sum(core, lostOf) >= CORE_MIN * count.value ? core : lostSteps;
  const shareOf = (step: Step) => lostOf(step) / result.totals[step].offered;
  // A kind that always fails would blur the outage of another one.
  const ofWholeRun = mostAffected(told, lostOf, (step) => result.totals[step].offered).filter(
    (step, _, [most = step]) => shareOf(step) < 1 - TENTH || shareOf(most) >= ALIKE,
  );
  // A kind with steady traffic has a small share in the whole run, even if it fares as badly during the outage.
  const { hardHit, spells } = timesOf(result, ofWholeRun, lostSteps);
  const lostDuring = (step: Step, some: Times["spells"]) =>
    sum(some, (spell) => lostIn(result, step, spellOf(result, spell)).value);
  // A kind that mostly fails at other times has an outage of its own.
  const alike = hardHit.filter((step) => 2 * lostDuring(step, spells) >= lostOf(step));
  const ofWorst = timesOf(result, [...new Set([...ofWholeRun, ...alike])]);
  // A frequent kind of requests may have had an outage at another time, which is a small share of its whole run.
  const isElsewhere = (step: Step) =>
    lostOf(step) - lostDuring(step, ofWorst.spells) > OTHER_OUTAGE * count.value;
  const elsewhere = lostSteps.filter((step) => !ofWorst.steps.includes(step) && isElsewhere(step));
  const ofMost = elsewhere.length === 0 ? ofWorst : withOutage(ofWorst, timesOf(result, elsewhere));
  // A small share is not said, and neither are its kinds of requests, so the times have to be those of all losses.
  const { hardHit: _, ...times } = ofMost.share.value < SHARE_MIN ? timesOf(result, lostSteps) : ofMost;
  return {
    question: "what",
    kind: "unanswered",
    weight: lossWeight(result) * count.value,
    count,
    of,
    ...times,
  };
}

type Times = ReturnType<typeof timesOf>;

/** Adds the outage of other kinds of requests, unless there are too many times to name. */
function withOutage(main: Times, other: Times): Times {
  if (main.isOnAndOff || other.isOnAndOff) return main;
  const spells = [...main.spells, ...other.spells].sort(
    (a, b) => a.toMs.value - b.toMs.value || a.fromMs.value - b.fromMs.value,
  );
  return {
    ...main,
    spells,
    steps: [...main.steps, ...other.steps],
    isOpenEnded: main.isOpenEnded || other.isOpenEnded,
  };
}

const spellOf = (result: Result, { fromMs, toMs }: Record<"fromMs" | "toMs", SourcedNumber>): Spell => [
  windowAt(result, fromMs.value),
  windowAt(result, toMs.value),
];

/** The kind of requests with most losses, and those that fared about as badly. */
function mostAffected(
  steps: readonly Step[],
  lost: (step: Step) => number,
  all: (step: Step) => number,
): Step[] {
  const shareOf = (step: Step) => lost(step) / all(step);
  const least = NAMED_MIN * sum(steps, lost);
  const [most, ...others] = steps.filter((step) => lost(step) > least).sort((a, b) => lost(b) - lost(a));
  const isAlike = (step: Step) => most === undefined || shareOf(step) >= ALIKE * shareOf(most);
  // Rare kinds are not named, but if all kinds fared alike, none is.
  return most === undefined
    ? [...steps]
    : [most, ...(steps.every(isAlike) ? steps.filter((step) => step !== most) : others.filter(isAlike))];
}

/**
 * When requests of some kinds went unanswered, and their share in these times.
 *
 * @param others kinds of which `hardHit` has the most affected ones in these times
 */
function timesOf(result: Result, steps: readonly Step[], others: readonly Step[] = []) {
  const lostByWindow = byWindow(steps.map((step) => unansweredByWindow(result, step)));
  const answers = steps.flatMap((step) => [
    result.series.steps[step].full,
    result.series.steps[step].degraded,
  ]);
  const all = spellsOf(lostByWindow, byWindow(answers));
  const isOnAndOff = all.length > SPELLS_MAX;
  const [[from], [, to]] = [all[0], all.at(-1)] as [Spell, Spell];
  const start = (window: number) => startOf(result, "stepWindowMs", window);
  const trafficEnd = sumAt(result, "clock", "toMs");
  // The last moments of the traffic may have fewer losses by chance.
  const last = windowAt(result, trafficEnd.value) - 1;
  const isLostAtLast = start(to).value >= trafficEnd.value - LAST_MS && (lostByWindow[last] ?? 0) > 0;
  const answeredIn = (step: Step, spell: Spell) =>
    ["full", "degraded"].map((name) => sumAt(result, "series", "steps", step, name, spell)).reduce(plus);
  const shareIn = (some: readonly Spell[], kinds: readonly Step[]) => {
    const sumOf = (countIn: (step: Step, spell: Spell) => SourcedNumber) =>
      some.flatMap((spell) => kinds.map((step) => countIn(step, spell))).reduce(plus);
    const lost = sumOf((step, spell) => lostIn(result, step, spell));
    return dividedBy(lost, plus(sumOf(answeredIn), lost));
  };
  const isStillBad = () =>
    (lostByWindow[last] ?? 0) > 0 &&
    shareIn([[to, last + 1]], steps).value >= STILL_BAD * shareIn(all.slice(-1), steps).value;
  const isOpenEnded = to === lostByWindow.length || to > last || isLostAtLast || isStillBad();
  const [lastBegins] = all.at(-1) as Spell;
  /** Requests that waited through an outage were answered after it, and count, too. */
  const toldShare = (some: readonly Spell[], kinds: readonly Step[]) => {
    const all = some.flatMap((spell) => kinds.map((step) => [step, spell] as const));
    const lost = all.map(([step, spell]) => lostIn(result, step, spell)).reduce(plus);
    const offered = all
      .map(([step, spell]) => sumAt(result, "series", "steps", step, "offered", spell))
      .reduce(plus);
    const [ofEnded, ofOffered] = [shareIn(some, kinds), dividedBy(lost, offered)];
    const isOver = !isOpenEnded || some.every(([, end]) => end <= lastBegins);
    return isOver && offered.value > 0 && ofOffered.value < WAITED * ofEnded.value ? ofOffered : ofEnded;
  };
  const spells = (isOnAndOff ? [[from, to] as const] : all).map(
    ([first, end]): Spell => [
      first,
      isOpenEnded && end === to ? Math.max(end, Math.min(last + 1, lostByWindow.length)) : end,
    ],
  );
  const mostIn = (some: readonly Spell[], kinds: readonly Step[]) => {
    const lost = (step: Step) => sum(some, (spell) => lostIn(result, step, spell).value);
    return mostAffected(
      kinds,
      lost,
      (step) => lost(step) + sum(some, (spell) => answeredIn(step, spell).value),
    );
  };
  return {
    hardHit: spells.flatMap((spell) => mostIn([spell], others)),
    ...{ steps, isOnAndOff, isOpenEnded, share: toldShare(spells, steps) },
    spells: spells.map((whole) => {
      const kinds = spells.length === 1 ? steps : mostIn([whole], steps);
      const spell = kinds.length === steps.length ? whole : withLosses(result, whole, kinds);
      const [fromMs, toMs] = [start(spell[0]), start(spell[1])];
      // After the traffic, only requests that were still waiting fail.
      const isCut = fromMs.value < trafficEnd.value && toMs.value > trafficEnd.value;
      return { fromMs, toMs: isCut ? trafficEnd : toMs, steps: kinds, share: toldShare([spell], kinds) };
    }),
  };
}

/** A spell from the first to the last loss of some kinds of requests. */
function withLosses(result: Result, [from, to]: Spell, steps: readonly Step[]): Spell {
  const lost = byWindow(steps.map((step) => unansweredByWindow(result, step))).slice(from, to);
  const isLost = (count: number) => count > 0;
  return [from + lost.findIndex(isLost), from + lost.findLastIndex(isLost) + 1];
}

const byWindow = (series: readonly (readonly number[])[]): number[] =>
  (series[0] ?? []).map((_, w) => sum(series, (counts) => counts[w]));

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
    const weight = isLatenessAllowed(result) ? 1 : count.value;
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
  const isDown = () =>
    requestFindings(result).some(
      (one) => one.kind === "unanswered" && one.isOpenEnded && areManyRequests(result, one.count),
    );
  return what === undefined || isDown()
    ? []
    : [{ question: "what", kind: "unfinished", what, weight: BEFORE_GOOD_NEWS }];
}

/** A missed goal, or one without a verdict, is warning enough. */
function saturatedAtEnd(result: Result): Finding[] {
  const { tone, doubt } = judgementOf(result);
  const what =
    tone === "bad" || doubt !== undefined || blockedThreadsText(result)
      ? undefined
      : saturatedAtEndText(result);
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
  const partly =
    alone === undefined
      ? caveatText(result)
      : msg`${aloneText(result, alone)}. Judged alone, these requests would miss ${{ name: goalsText([alone.id]) }}`;
  const slow = slowAnswers(result);
  const byLosses = goals.flatMap((goal) =>
    goal.isKept === false && goal.inTime !== undefined && !slow.some(({ id }) => id === budgetIdOf(goal))
      ? [goal.id]
      : [],
  );
  const whyOpen = judgementOf(result).doubt === undefined ? whyUndecided(goals) : undefined;
  return [
    {
      ...{ question: "what", kind: "goals", missed, undecided, areClaims, of, busiest, peak, weight },
      ...(whyOpen === undefined ? {} : { whyOpen }),
      ...measuredGoal(result),
      byLosses,
      ...(partly && { partly }),
    },
  ];
}

/** Figures of goals of which no count of requests or messages gives an idea. */
const UNCOUNTED = ["meanLatency", "goodput", "amplification", "utilisation", "lag", "staleAge", "staleReads"];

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
        (goal.figure === "recovery" && seemsRecovered(goal)) ||
        (goal.figure === "queueAge" && late(result).length === 0 && !goal.text.includes(LOST_COUNTS))) &&
      !isClaim(result, goal),
  );
  const goal = goals[place];
  if (goal === undefined) return {};
  const side = goal.max !== null && (goal.value ?? 0) > goal.max ? "max" : "min";
  const [value, limit] = [sumAt(result, "goals", place, "value"), sumAt(result, "goals", place, side)];
  const countsLosses = goal.text.includes(NO_ANSWER_COUNTS);
  const budget = goal.figure === "recovery" ? budgetOf(result, goal) : undefined;
  const good = budget && budgetNumber(result, budget, "good");
  return {
    measured: {
      id: goal.id,
      unit: goal.unit,
      value,
      limit,
      countsLosses,
      ...(good && { good, isOfFull: budget.answers === "full" }),
    },
  };
}

/** The reason that all undecided goals share. */
function whyUndecided(goals: readonly Goal[]): string | undefined {
  const open = goals.filter(({ isKept }) => isKept === null);
  const them = open.length === 1 ? "it" : "them";
  const reasons = open.map(({ id, unsettled, between, figure, value, min, max }) => {
    if (unsettled !== undefined)
      return open.length === 1 ? unsettled.replace(`“${id}” is`, "it is") : unsettled;
    if (between === undefined || value === null)
      return budgetFigure(figure)?.tells ? "this run has too few requests to tell" : undefined;
    const isWithin = value >= (min ?? value) && value <= (max ?? value);
    return `this run ${isWithin ? "meets" : "misses"} ${them}, but one with other random numbers may not`;
  });
  if (new Set(reasons).size === 1) return reasons[0];
  return reasons.length > 0 && reasons.every((why) => why?.endsWith("random numbers may not"))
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
