import { pairs, range, sum } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { withoutStrays } from "../../result/derived/spell-core.ts";
import { type Spell, spellsOf } from "../../result/derived/spells.ts";
import { lostIn, unansweredByWindow } from "../../result/derived/unanswered.ts";
import type { Result, Step } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { dividedBy, plus, type SourcedNumber, sumAt } from "../../result/text/message.ts";
import { startOf, windowAt } from "../moments/moment.ts";
import { TENTH } from "./count-text.ts";

/** Maximum number of spells that a sentence names. */
const SPELLS_MAX = 2;
/** Losses go on to the end if a spell ends at most this long before the traffic, and requests fail after it [ms]. */
const LAST_MS = 2000;
/** An outage is over after a time without losses in which it would have had this many. */
const EXPECTED_LOSSES = 3;
/** An outage that only eases to this part of its share of unanswered requests has not ended. */
export const STILL_BAD = 0.25;
/** Kinds of requests with less than this share of the losses are not named. */
const NAMED_MIN = 0.02;
/** Kinds of requests share a sentence if at least this part of the share that the most affected kind lost is lost of them, too. */
export const SIMILAR_LOSS_RATIO = 0.5;
/** If fewer than this share of the requests that began during an outage ended in it, the others waited. */
const WAITED = 0.8;
/** "Nearly all" needs this share of the requests that began during an outage. */
export const NEARLY_ALL_ENDED = 0.9;
/** Losses have ended once there are none for this long [ms]. */
export const GAP_MS = 5000;

/** The time before the end of the traffic that shows whether an outage is over [ms]. */
export const REST_MS = 20_000;

export const endsByWindow = (
  result: Result,
  steps: readonly Step[],
): [lost: number[], answered: number[]] => [
  byWindow(steps.map((step) => unansweredByWindow(result, step))),
  byWindow(steps.flatMap((step) => [result.series.steps[step].full, result.series.steps[step].degraded])),
];

export const offeredIn = ({ series }: Result, steps: readonly Step[], spell: Spell): number =>
  sum(steps, (step) => sum(series.steps[step].offered.slice(...spell)));

export const answeredIn = (result: Result, step: Step, spell: Spell): SourcedNumber =>
  ["full", "degraded"].map((name) => sumAt(result, "series", "steps", step, name, spell)).reduce(plus);

/** The share of unanswered requests among the requests of some kinds that ended in some times. */
export function lostShare(result: Result, spells: readonly Spell[], steps: readonly Step[]): SourcedNumber {
  const sumOf = (countIn: typeof answeredIn) =>
    spells.flatMap((spell) => steps.map((step) => countIn(result, step, spell))).reduce(plus);
  const lost = sumOf(lostIn);
  return dividedBy(lost, plus(sumOf(answeredIn), lost));
}

export type Times = ReturnType<typeof timesOf>;

export const spellOf = (
  result: Result,
  { fromMs, toMs }: Record<"fromMs" | "toMs", SourcedNumber>,
): Spell => [windowAt(result, fromMs.value), windowAt(result, toMs.value)];

/** The kind of requests with most losses, and those that fared about as badly. */
export function mostAffected(
  steps: readonly Step[],
  lost: (step: Step) => number,
  all: (step: Step) => number,
): Step[] {
  const shareOf = (step: Step) => lost(step) / all(step);
  const least = NAMED_MIN * sum(steps, lost);
  const [most, ...others] = steps.filter((step) => lost(step) > least).sort((a, b) => lost(b) - lost(a));
  const isAlike = (step: Step) => most === undefined || shareOf(step) >= SIMILAR_LOSS_RATIO * shareOf(most);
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
export function timesOf(result: Result, steps: readonly Step[], others: readonly Step[] = []) {
  const [lostByWindow, answers] = endsByWindow(result, steps);
  const all = inTwoOutages(spellsOf(lostByWindow, answers)).map(([from, to], i, spells): Spell => {
    const earliest = spells[i - 1]?.[1] ?? 0;
    const first = startOfStall(result, steps, startOfLosses(result, steps, [from, to], earliest), earliest);
    return [first, endOfLosses(result, steps, [from, to], spells[i + 1]?.[0] ?? lostByWindow.length)];
  });
  const isOnAndOff = all.length > SPELLS_MAX;
  const [[from], [, to]] = [all[0], all.at(-1)] as [Spell, Spell];
  const start = (window: number) => startOf(result, "stepWindowMs", window);
  const trafficEnd = sumAt(result, "clock", "toMs");
  // The last moments of the traffic may have fewer losses by chance.
  const last = windowAt(result, trafficEnd.value) - 1;
  const isLostAtLast = start(to).value >= trafficEnd.value - LAST_MS && (lostByWindow[last] ?? 0) > 0;
  const isStillBad = () =>
    (lostByWindow[last] ?? 0) > 0 &&
    lostShare(result, [[to, last + 1]], steps).value >=
      STILL_BAD * lostShare(result, all.slice(-1), steps).value;
  // A rare kind of requests may have its last one some seconds before the end.
  const isNeverBack = start(to).value >= trafficEnd.value - REST_MS / 4 && sum(answers.slice(to - 1)) === 0;
  // The series also ends early if the traffic stops before the run does.
  const isAtEnd =
    to === lostByWindow.length &&
    (start(to).value >= trafficEnd.value - LAST_MS || steps.some((step) => result.totals[step].inFlight > 0));
  const isPaused = () => endsInPause(result, steps, all.at(-1) as Spell);
  const isOpenEnded = isAtEnd || to > last || isLostAtLast || isStillBad() || isNeverBack || isPaused();
  const [lastBegins] = all.at(-1) as Spell;
  /** Requests that waited through an outage were answered after it, and count, too. */
  const toldShare = (some: readonly Spell[], kinds: readonly Step[]) => {
    const all = some.flatMap((spell) => kinds.map((step) => [step, spell] as const));
    const lost = all.map(([step, spell]) => lostIn(result, step, spell)).reduce(plus);
    const offered = all
      .map(([step, spell]) => sumAt(result, "series", "steps", step, "offered", spell))
      .reduce(plus);
    const ended = lost.value + sum(all, ([step, spell]) => answeredIn(result, step, spell).value);
    const isOver = !isOpenEnded || some.every(([, end]) => end <= Math.min(lastBegins, last));
    const ofEnded = lostShare(result, some, kinds);
    const least = ofEnded.value > NEARLY_ALL_ENDED ? NEARLY_ALL_ENDED : WAITED;
    return isOver && ended < least * offered.value ? dividedBy(lost, offered) : ofEnded;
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
      (step) => lost(step) + sum(some, (spell) => answeredIn(result, step, spell).value),
    );
  };
  const told = spells.map((whole, i) => {
    const kinds = spells.length === 1 ? steps : mostIn([whole], steps);
    const latest = spells[i + 1]?.[0] ?? whole[1];
    return { kinds, spell: kinds.length === steps.length ? whole : withLosses(result, whole, kinds, latest) };
  });
  // The kinds that the last spell names may be answered again, while a few requests of other kinds still fail.
  const isAnsweredAgain = told.slice(-1).every(({ kinds, spell }) => {
    const [, end] = spell;
    const since = end > last ? 0 : sum(kinds, (step) => answeredIn(result, step, [end, last + 1]).value);
    return (since / result.scale.k) * lostShare(result, [spell], kinds).value >= EXPECTED_LOSSES;
  });
  return {
    hardHit: spells.flatMap((spell) => mostIn([spell], others)),
    steps,
    isOnAndOff,
    isOpenEnded: isOpenEnded && !isAnsweredAgain,
    share: toldShare(spells, steps),
    spells: told.map(({ kinds, spell }) => {
      const fromMs = start(spell[0]);
      const toMs = start(spell[1]);
      // After the traffic, only requests that were still waiting fail.
      const isCut = fromMs.value < trafficEnd.value && toMs.value > trafficEnd.value;
      return { fromMs, toMs: isCut ? trafficEnd : toMs, steps: kinds, share: toldShare([spell], kinds) };
    }),
  };
}

/** Losses come in bursts. A short calm at the end of the traffic is no recovery if the outage had such a pause before, and no fault has ended. */
function endsInPause(result: Result, steps: readonly Step[], [from, to]: Spell): boolean {
  const end = windowAt(result, result.clock.toMs);
  const hasFaultEnded = result.incidents?.some(
    ({ untilMs }) => untilMs !== null && untilMs < result.clock.toMs && windowAt(result, untilMs) > from,
  );
  const isShort = (end - to) * result.series.stepWindowMs < GAP_MS;
  if (hasFaultEnded || !isShort || lostShare(result, [[from, to]], steps).value < TENTH) return false;
  const [lost] = endsByWindow(result, steps);
  const losses = range(from, to).filter((w) => (lost[w] ?? 0) > 0);
  return pairs(losses).some(([before, after]) => after - before > end - to);
}

/** An outage may take some seconds to reach its usual share of losses. Somebody on call looks for its first second in the logs. */
function startOfLosses(result: Result, steps: readonly Step[], spell: Spell, earliest: number): number {
  const least = STILL_BAD * lostShare(result, [spell], steps).value;
  let [first] = spell;
  while (
    !hasPackets(result) &&
    first > earliest &&
    lostShare(result, [[first - 1, first]], steps).value >= least
  )
    first--;
  return first;
}

/** If few requests fail each second, the last seconds of an outage may have fewer losses by chance. They count if all losses end with them. */
function endOfLosses(result: Result, steps: readonly Step[], spell: Spell, latest: number): number {
  const [, to] = spell;
  const gap = GAP_MS / result.series.stepWindowMs;
  const after = endsByWindow(result, steps)[0].slice(to, Math.min(latest, to + 2 * gap));
  const windows = after.findLastIndex((lost) => lost > 0) + 1;
  if (hasPackets(result) || windows === 0 || windows > gap || to + 2 * gap > latest) return to;
  const isAlike =
    lostShare(result, [[to, to + windows]], steps).value >=
    STILL_BAD * lostShare(result, [spell], steps).value;
  return isAlike ? to + windows : to;
}

/** A shorter time without answers before the first failure is not told [ms]. */
export const STALL_MS = 3000;

/** The window from which on hardly any request got an answer. Requests fail only when their clients give up, which may be much later. */
function startOfStall(result: Result, steps: readonly Step[], from: number, earliest: number): number {
  const isStalled = (span: Spell) =>
    sum(steps, (step) => answeredIn(result, step, span).value) < TENTH * offeredIn(result, steps, span);
  let first = from;
  while (first > earliest && isStalled([first - 1, first])) first--;
  const isLong = (from - first) * result.series.stepWindowMs >= STALL_MS;
  return isLong && offeredIn(result, steps, [first, from]) >= REPORTED_MIN * result.scale.k ? first : from;
}

/** A calm time separates two outages if it is this many times as long as any other calm time. */
const LONG_CALM = 3;

/** Joins spells on either side of a long calm time. "On and off" across that time would describe neither outage. */
function inTwoOutages(spells: readonly Spell[]): readonly Spell[] {
  const gaps = pairs(spells, ([, from], [to]) => ({ from, to, windows: to - from }));
  const [longest, next] = gaps.sort((a, b) => b.windows - a.windows);
  if (longest === undefined || next === undefined || longest.windows < LONG_CALM * next.windows)
    return spells;
  return [
    [spells[0]?.[0] ?? 0, longest.from],
    [longest.to, spells.at(-1)?.[1] ?? 0],
  ];
}

/** The part of a spell in which some kinds of requests had their losses. It goes on while they fare about as badly, at most to the window `latest`. */
function withLosses(result: Result, [from, end]: Spell, steps: readonly Step[], latest: number): Spell {
  const share = lostShare(result, [[from, end]], steps).value;
  let to = end;
  while (to < latest && lostShare(result, [[to, to + 1]], steps).value >= SIMILAR_LOSS_RATIO * share) to++;
  const [lost, answered] = endsByWindow(result, steps);
  const losses = range(from, to).filter((w) => (lost[w] ?? 0) > 0);
  return withoutStrays([losses[0] ?? from, (losses.at(-1) ?? to - 1) + 1], lost, answered);
}

const byWindow = (series: readonly (readonly number[])[]): number[] =>
  (series[0] ?? []).map((_, w) => sum(series, (counts) => counts[w]));
