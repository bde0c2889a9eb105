import { cumsum, maxIndex, range, sum } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { worstPartOf } from "../../result/derived/spell-core.ts";
import type { Spell } from "../../result/derived/spells.ts";
import { lostIn, unansweredRequests } from "../../result/derived/unanswered.ts";
import type { Result, Step } from "../../result/result.ts";
import { coreStepsOf, hasPackets, stepsOf } from "../../result/steps.ts";
import { constant, plus, type SourcedNumber, sumAt } from "../../result/text/message.ts";
import { budgetOf } from "../first-screen/budget-words.ts";
import { startOf, windowAt } from "../moments/moment.ts";
import { areManyRequests, SHARE_MIN, TENTH } from "./count-text.ts";
import type { FindingOf } from "./finding.ts";
import {
  answeredIn,
  endsByWindow,
  GAP_MS,
  lostShare,
  mostAffected,
  NEARLY_ALL_ENDED,
  offeredIn,
  REST_MS,
  SIMILAR_LOSS_RATIO,
  STALL_MS,
  STILL_BAD,
  spellOf,
  type Times,
  timesOf,
} from "./outage-times.ts";
import { lossWeight } from "./slow-answers.ts";

/** An outage of another kind of requests is told, too, if it has this share of the losses. */
const OTHER_OUTAGE = 0.2;
/** Core requests are told alone if they have at least this share of the losses. */
const CORE_MIN = 0.1;

/** When requests went unanswered, and which kinds of them. */
function unanswered(result: Result, count: SourcedNumber, of: SourcedNumber): FindingOf<"unanswered"> {
  const lostSteps = stepsOf(result).filter((step) => unansweredRequests(result, step).value > 0);
  const lostOf = (step: Step) => unansweredRequests(result, step).value;
  // Other requests may be refused on purpose, and would hide the outage.
  const core = lostSteps.filter((step) => coreStepsOf(result).includes(step));
  const told = sum(core, lostOf) >= CORE_MIN * count.value ? core : lostSteps;
  const shareOf = (step: Step) => lostOf(step) / result.totals[step].offered;
  // A kind that always fails would blur the outage of another one.
  const ofWholeRun = mostAffected(told, lostOf, (step) => result.totals[step].offered).filter(
    (step, _, [most = step]) => shareOf(step) < 1 - TENTH || shareOf(most) >= SIMILAR_LOSS_RATIO,
  );
  // A kind with steady traffic has a small share in the whole run, even if it fares as badly during the outage.
  const { hardHit, spells } = timesOf(result, ofWholeRun, lostSteps);
  const lostDuring = (step: Step, some: Times["spells"]) =>
    sum(some, (spell) => lostIn(result, step, spellOf(result, spell)).value);
  // A kind that mostly fails at other times has an outage of its own.
  const alike = hardHit.filter((step) => 2 * lostDuring(step, spells) >= lostOf(step));
  const ofWorst = timesOf(result, [...new Set([...ofWholeRun, ...alike])]);
  // A frequent kind of requests may have had an outage at another time, which is a small share of its whole run.
  const isElsewhere = (step: Step) => {
    const lost = lostOf(step) - lostDuring(step, ofWorst.spells);
    const isOwnOutage = lost > Math.max(REPORTED_MIN * result.scale.k, lostOf(step) / 2);
    return lost > OTHER_OUTAGE * count.value || (isOwnOutage && missesOwnGoal(result, step));
  };
  // A short outage may also lie within the long one of another kind.
  const isWithin = (step: Step) =>
    lostOf(step) > Math.max(OTHER_OUTAGE * count.value, REPORTED_MIN * result.scale.k) &&
    lastedMs(timesOf(result, [step])) < OTHER_OUTAGE * lastedMs(ofWorst);
  const elsewhere = lostSteps.filter(
    (step) => !ofWorst.steps.includes(step) && (isElsewhere(step) || isWithin(step)),
  );
  const ofMost = elsewhere.length === 0 ? ofWorst : withOutage(ofWorst, timesOf(result, elsewhere));
  // A small share is not said, and neither are its kinds of requests, so the times have to be those of all losses.
  const { hardHit: _, ...times } = ofMost.share.value < SHARE_MIN ? timesOf(result, lostSteps) : ofMost;
  const later = laterLosses(result, times);
  return {
    question: "what",
    kind: "unanswered",
    weight: lossWeight(result) * count.value,
    count,
    of,
    ...times,
    ...restOf(result, times, later.later?.untilMs.value),
    ...peakIn(result, times),
    ...earlierLosses(result, times),
    ...later,
    ...standstillIn(result, times),
    ...backlogBefore(result, times),
  };
}

/** Whether a goal on the availability of this kind of requests alone is missed. */
const missesOwnGoal = (result: Result, step: Step): boolean =>
  !hasPackets(result) &&
  (result.goals ?? []).some(
    (goal) =>
      goal.isKept === false && goal.figure === "availability" && `${budgetOf(result, goal)?.steps}` === step,
  );

/** A total outage has a small share of unanswered requests if clients wait until it is over. */
function standstillIn(
  result: Result,
  { steps, spells: [spell, ...others], isOpenEnded }: Omit<Times, "hardHit">,
): Pick<FindingOf<"unanswered">, "isStandstill" | "stalledUntilMs"> {
  if (spell === undefined || others.length > 0 || isOpenEnded || spell.share.value > NEARLY_ALL_ENDED)
    return { isStandstill: false };
  const [from, to] = spellOf(result, spell);
  const answeredUntil = (end: number) => sum(steps, (step) => answeredIn(result, step, [from, end]).value);
  const isStalledUntil = (end: number) =>
    answeredUntil(end) < (TENTH / 2) * offeredIn(result, steps, [from, end]);
  // A few answers may be a good part of the requests that did not fail.
  const notLost = (1 - spell.share.value) * offeredIn(result, steps, [from, to]);
  if (isStalledUntil(to) && answeredUntil(to) < 2 * TENTH * notLost) return { isStandstill: true };
  let until = from;
  while (until < to && isStalledUntil(until + 1)) until++;
  const isLong = 2 * until > from + to && (until - from) * result.series.stepWindowMs >= STALL_MS;
  return { isStandstill: false, ...(isLong && { stalledUntilMs: startOf(result, "stepWindowMs", until) }) };
}

/** Requests pile up while fewer than this share of them end. A shorter time than this is not told [ms]. */
const PILING = { share: 0.8, ms: 8000 };

/** If only some requests hang, they fail when their clients give up. Somebody on call needs the time at which they began to hang. */
function backlogBefore(
  result: Result,
  { steps, spells: [spell], share }: Omit<Times, "hardHit">,
): Pick<FindingOf<"unanswered">, "waitingSinceMs"> {
  if (spell === undefined || share.value < TENTH || hasPackets(result)) return {};
  const [from] = spellOf(result, spell);
  const [lost, answered] = endsByWindow(result, steps);
  // The backlog began where the sum of this excess, taken backwards, is largest.
  const excess = cumsum(
    range(from - 1, -1, -1),
    (w) => PILING.share * offeredIn(result, steps, [w, w + 1]) - (lost[w] ?? 0) - (answered[w] ?? 0),
  );
  const windows = maxIndex(excess) + 1;
  const isLong = windows * result.series.stepWindowMs >= PILING.ms;
  if (!isLong || (excess[windows - 1] ?? 0) < REPORTED_MIN * result.scale.k) return {};
  const since = startOf(result, "stepWindowMs", from - windows);
  // A few more arrivals just before a fault are chance, and no backlog yet.
  const fault = (result.incidents ?? []).findIndex(
    ({ atMs }) => since.value < atMs && atMs < since.value + PILING.ms / 2,
  );
  return { waitingSinceMs: fault < 0 ? since : sumAt(result, "incidents", fault, "atMs") };
}

/** Beside a collapse, the outage that led to it is too small for a spell. But somebody on call needs its time. */
function earlierLosses(
  result: Result,
  { steps, spells }: Omit<Times, "hardHit">,
): Pick<FindingOf<"unanswered">, "earlier"> {
  const beginMs = Math.min(...spells.map(({ fromMs }) => fromMs.value));
  const lostUntil = (ms: number) =>
    steps.map((step) => lostIn(result, step, [0, Math.max(0, windowAt(result, ms))])).reduce(plus);
  const wellBefore = lostUntil(beginMs - REST_MS);
  if (wellBefore.value < REPORTED_MIN * result.scale.k || !areManyRequests(result, wellBefore)) return {};
  const first = endsByWindow(result, steps)[0].findIndex((lost) => lost > 0);
  return { earlier: { count: lostUntil(beginMs), fromMs: startOf(result, "stepWindowMs", first) } };
}

/** After a collapse, fewer requests may keep failing for a while. A goal on recovery counts that time, too. */
function laterLosses(
  result: Result,
  { steps, spells, isOpenEnded }: Omit<Times, "hardHit">,
): Pick<FindingOf<"unanswered">, "later"> {
  const [lost] = endsByWindow(result, steps);
  const from = windowAt(result, spells.at(-1)?.toMs.value ?? Number.POSITIVE_INFINITY);
  const gap = GAP_MS / result.series.stepWindowMs;
  let to = from;
  while (lost.slice(to, to + gap).some((count) => count > 0)) to++;
  const untilMs = startOf(result, "stepWindowMs", to);
  if (isOpenEnded || to === from || untilMs.value >= result.clock.toMs - GAP_MS) return {};
  const count = steps.map((step) => lostIn(result, step, [from, to])).reduce(plus);
  const isLong = (to - from) * result.series.stepWindowMs >= REST_MS;
  // A reader takes the time for the end of all losses.
  const isLast = sum(lost.slice(to)) <= TENTH * sum(lost.slice(from, to));
  return isLong && isLast && count.value >= REPORTED_MIN * result.scale.k
    ? { later: { count, untilMs } }
    : {};
}

function peakIn(
  result: Result,
  { steps, spells: [spell, ...others] }: Omit<Times, "hardHit">,
): Pick<FindingOf<"unanswered">, "peak"> {
  if (spell === undefined || others.length > 0) return {};
  const peak = worstPartOf(spellOf(result, spell), ...endsByWindow(result, steps));
  if (peak === undefined) return {};
  const fromMs = startOf(result, "stepWindowMs", peak[0]);
  const toMs = startOf(result, "stepWindowMs", peak[1]);
  return { peak: { fromMs, toMs, share: lostShare(result, [peak], steps) } };
}

/**
 * An end time would say that the outage is over, although it has only eased.
 *
 * @param toldMs the time until which other sentences tell the losses
 */
function restOf(
  result: Result,
  { steps, spells, isOpenEnded }: Omit<Times, "hardHit">,
  toldMs = spells.at(-1)?.toMs.value ?? 0,
): Pick<FindingOf<"unanswered">, "rest"> {
  const { toMs } = result.clock;
  if (isOpenEnded || spells.some((spell) => spell.toMs.value > toMs - REST_MS)) return {};
  const last = (ms: number): Spell => [windowAt(result, toMs - ms), windowAt(result, toMs)];
  const lost = sum(steps, (step) => lostIn(result, step, last(REST_MS)).value);
  const share = lostShare(result, [last(REST_MS)], steps);
  const goesOn = lostShare(result, [last(REST_MS / 4)], steps).value >= SHARE_MIN;
  if (!goesOn || share.value < SHARE_MIN || lost < REPORTED_MIN * result.scale.k) return {};
  const isAlikeBefore = (ms: number) =>
    toMs - ms - REST_MS / 2 >= toldMs &&
    lostShare(result, [[last(ms + REST_MS / 2)[0], last(ms)[0]]], steps).value >= STILL_BAD * share.value;
  let forMs = REST_MS;
  while (isAlikeBefore(forMs)) forMs += REST_MS / 2;
  return { rest: { forMs: constant(forMs), share: lostShare(result, [last(forMs)], steps) } };
}

const lastedMs = ({ spells }: Times): number => sum(spells, ({ fromMs, toMs }) => toMs.value - fromMs.value);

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

/** Whether the requests failed only when no new ones came any more, so that neither times nor a share describe the outage. */
export const isAfterTraffic = ({ clock }: Result, { spells }: FindingOf<"unanswered">): boolean =>
  spells.every(({ fromMs }) => fromMs.value >= clock.toMs);

/** When requests went unanswered. Undefined if none did, or fewer than a coarse scale can tell from chance. */
export function lossesOf(result: Result): FindingOf<"unanswered"> | undefined {
  const { k } = result.scale;
  const count = unansweredRequests(result);
  const isFew = count.value === 0 || (k > 1 && count.value < REPORTED_MIN * k);
  return isFew ? undefined : unanswered(result, count, sumAt(result, "totals", "*", "offered"));
}

/** Whether requests still went unanswered when the traffic ended. */
export const hasLastingOutage = (result: Result): boolean => lossesOf(result)?.isOpenEnded === true;
