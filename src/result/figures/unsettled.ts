import { durationText } from "../number-text.ts";
import { roundedCountText } from "../text/people-text.ts";
import type { Figure } from "./figure.ts";

/** A wait that grows by less than this share of the time is no lasting overload. */
const SHARE_MIN = 0.01;
/** Growth must exceed this many standard errors, if arrivals and services vary like Poisson processes. */
const ERRORS_MIN = 3;
const SCATTER = 2;
/** Growth must also exceed this many standard errors of the mean over runs, which covers larger variation. */
const AGREED = 2.2;
/** A backlog must grow by this many standard errors, in this many steps over all runs, which is enough to know their variance. */
const BACKLOG_ERRORS_MIN = 4;
const STEPS_MIN = 8;

/** Why a longer run would give another value: most runs say so themselves, or the waits of all runs together still grow at the end. */
export function unsettledIn(figures: readonly Figure[]): Figure["unsettled"] {
  const reasons = figures.flatMap(({ unsettled }) => unsettled ?? []);
  if (2 * reasons.length > figures.length) return reasons[0];
  const decisive = reasons.find(
    ({ isForGood, isOfCluster, isOfScale }) => isForGood || isOfCluster || isOfScale,
  );
  if (decisive !== undefined) return decisive;
  const names = new Set(figures.flatMap(({ waits = [] }) => waits.map(({ of }) => of)));
  for (const name of names) {
    const waits = figures.flatMap(({ waits = [] }) => waits.filter(({ of }) => of === name));
    const share = 2 * waits.length > figures.length ? growthOf(waits) : undefined;
    if (share === undefined) continue;
    const more = durationText(1000 * share, 2);
    return {
      why: `${name} wait longer and longer, ${more} longer with each second until the traffic ends`,
      about: [...new Set(waits.flatMap((wait) => wait.name ?? []))],
      endless: false,
    };
  }
  return backlogsIn(figures);
}

/** The service whose backlog grows by more than chance over all runs. Perhaps only some of its servers get more work than they can do. */
function backlogsIn(figures: readonly Figure[]): Figure["unsettled"] {
  const all = figures.flatMap(({ backlogs = [] }) => backlogs);
  for (const name of new Set(all.map(({ of }) => of))) {
    const same = all.filter(({ of }) => of === name);
    const sum = (value: (backlog: (typeof all)[number]) => number) =>
      same.reduce((total, backlog) => total + value(backlog), 0);
    const grown = sum(({ grown: calls }) => calls);
    const chance = Math.sqrt(sum(({ steps, scatter }) => steps * scatter));
    if (sum(({ steps }) => steps) < STEPS_MIN || grown <= BACKLOG_ERRORS_MIN * chance) continue;
    const more = roundedCountText(Math.ceil((60_000 * grown) / sum(({ overMs }) => overMs)));
    return {
      why: `the queue at ${name} is still growing when the traffic ends, by ${more} calls a minute`,
      about: [name],
      endless: false,
    };
  }
  return undefined;
}

/**
 * Growth of a wait as a share of the time, if it is no chance. At 5 % more load than capacity, each request waits 50 ms longer than a request
 * one second before.
 */
function growthOf(waits: NonNullable<Figure["waits"]>): number | undefined {
  const sum = (value: (wait: (typeof waits)[number]) => number) =>
    waits.reduce((total, wait) => total + value(wait), 0);
  const share = sum(({ grownMs }) => grownMs) / sum(({ apartMs }) => apartMs);
  const arrivals = sum(({ samples }) => samples);
  const isChance = share * arrivals <= ERRORS_MIN * Math.sqrt(SCATTER * arrivals);
  if (!(share >= SHARE_MIN) || isChance) return undefined;
  const n = waits.length;
  const variance = sum(({ grownMs, apartMs }) => (grownMs / apartMs - share) ** 2) / (n - 1);
  return n > 1 && share <= AGREED * Math.sqrt(variance / n) ? undefined : share;
}
