import { bracketOf } from "./bracket.ts";
import type { SearchRuns } from "./tested.ts";

/** Why a range has no limit. Without data at an end, it is unknown on which side it would be. */
export type NoLimit = "all hold" | "none holds" | "no data";

/** Maximum number of seeds for the values next to the limit. Others need only one. */
export const LIMIT_SEEDS = 5;
/** Number of seeds that are enough if they agree clearly. */
const FEW_SEEDS = 3;
/** Two neighbours must be this close, as a share of the value, before more seeds are spent on them. A straight line between them is then off by far less than 1 %. */
export const BRACKET_SHARE_MAX = 0.03;
/** The first two values are a guess multiplied and divided by this. */
const AROUND = 1.06;
/** Minimum distance of a new value from both neighbours, as a share of their distance. */
const ASIDE = 0.15;

/** Two neighbours between which the first budget breaks, confirmed with several seeds. */
export interface Neighbours {
  readonly good: number;
  readonly bad: number;
  /** The end of the range at which a budget is broken. */
  readonly badEnd: number;
  /** Whether they are as close as requested. */
  readonly isTight: boolean;
}

/**
 * Finds the value at which the first budget breaks: bisects with one seed, then refines with several, the same at both neighbours. Tested values
 * depend on the figures alone, so a repeated search tests the same ones.
 *
 * @param leftOver number of runs to leave for later steps
 * @param endSeeds number of seeds needed to decide that both ends are alike
 */
export async function searchLimit(
  tested: SearchRuns,
  leftOver: number,
  endSeeds: number,
): Promise<Neighbours | NoLimit> {
  const ends = knownPair(tested) ?? (await endsOfRange(tested, endSeeds));
  if (typeof ends === "string") return ends;
  const coarse = await halve(tested, ends, LIMIT_SEEDS);
  const close = await refine(tested, coarse, LIMIT_SEEDS, leftOver);
  return typeof close === "string" ? close : { ...close, badEnd: ends.bad };
}

/** Like `searchLimit`, but with one seed and from a guess, which takes fewer runs. Larger values must be the ones that break a budget. */
export async function searchNear(tested: SearchRuns, guess: number): Promise<Pair | NoLimit> {
  const { span } = tested;
  const snapInRange = (x: number) => span.snap(Math.min(span.last, Math.max(span.low, x)));
  let good = snapInRange(guess / AROUND);
  let bad = snapInRange(guess * AROUND);
  for (let by = AROUND ** 2; ; by *= by) {
    await tested.test([good, bad], 1);
    if (tested.holds(good) && !tested.holds(bad)) break;
    if (tested.holds(good)) {
      if (bad === span.last) return "all hold";
      [good, bad] = [bad, snapInRange(bad * by)];
    } else {
      if (good === span.low) return "none holds";
      [good, bad] = [snapInRange(good / by), good];
    }
  }
  return refine(tested, await halve(tested, { good, bad }, 1), 1, 0);
}

interface Pair {
  readonly good: number;
  readonly bad: number;
}

/** Among values that are already tested: the first one that breaks a budget, and the one before it, which passes. */
function knownPair(tested: SearchRuns): Pair | undefined {
  const { values } = tested;
  const at = values.findIndex((x) => tested.breaks(x));
  const good = values[at - 1];
  const bad = values[at];
  return good !== undefined && bad !== undefined && tested.holds(good) ? { good, bad } : undefined;
}

/** Decides which end passes. One seed is not enough to say that both are alike, or that there is no data. */
async function endsOfRange(tested: SearchRuns, most: number): Promise<Pair | NoLimit> {
  const { low, last } = tested.span;
  if (tested.values.some((x) => tested.breaks(x))) {
    await tested.test([low], 1);
    const pair = knownPair(tested);
    if (pair !== undefined) return pair;
  }
  for (const seeds of [1, most]) {
    await tested.test([low, last], seeds);
    if (tested.holds(low) && tested.breaks(last)) return { good: low, bad: last };
    if (tested.holds(last) && tested.breaks(low)) return { good: last, bad: low };
    // Several values that all hold, or all break, are as sure as several seeds at both ends.
    if (tested.values.length >= most + 2 && tested.values.every((x) => tested.holds(x))) return "all hold";
    if (tested.values.length >= most && tested.values.every((x) => tested.breaks(x))) return "none holds";
  }
  if (tested.holds(low) && tested.holds(last)) return "all hold";
  return tested.breaks(low) && tested.breaks(last) ? "none holds" : "no data";
}

async function halve(tested: SearchRuns, ends: Pair, seeds: number): Promise<Pair> {
  const { span } = tested;
  let { good, bad } = ends;
  while (!span.areClose(good, bad, BRACKET_SHARE_MAX) && tested.affords([], 0, 1 + 2 * seeds)) {
    const middle = span.middle(good, bad);
    await tested.test([middle], 1);
    // One seed may give too few samples.
    if (!tested.holds(middle) && !tested.breaks(middle)) await tested.test([middle], seeds);
    if (tested.holds(middle)) good = middle;
    else bad = middle;
  }
  return { good, bad };
}

/** Finds two close neighbours, one that passes and one that does not with all seeds, or that both ends are alike. */
async function refine(
  tested: SearchRuns,
  { good: from, bad: to }: Pair,
  seeds: number,
  leftOver: number,
): Promise<Omit<Neighbours, "badEnd"> | NoLimit> {
  const { span } = tested;
  const way = Math.sign(to - from);
  const [goodEnd, badEnd] = way > 0 ? [span.low, span.last] : [span.last, span.low];
  const snapInRange = (x: number) =>
    span.snap(Math.min(Math.max(goodEnd, badEnd), Math.max(Math.min(goodEnd, badEnd), x)));
  let good = from;
  let bad = to;
  for (let width = Math.abs(to - from); ;) {
    if (!tested.affords([good, bad], seeds))
      return { ...confirmedNeighbours(tested, goodEnd, badEnd, seeds), isTight: false };
    await tested.test([good, bad], 1);
    await confirm(tested, good, bad, seeds);
    if (!tested.holds(good)) {
      // More seeds have moved the limit: step towards the good end, doubling the width.
      if (good === goodEnd) return tested.breaks(good) ? "none holds" : "no data";
      [good, bad] = [snapInRange(good - way * width), good];
      width *= 2;
    } else if (tested.holds(bad)) {
      if (bad === badEnd) return "all hold";
      [good, bad] = [bad, snapInRange(bad + way * width)];
      width *= 2;
    } else {
      if (span.areClose(good, bad, BRACKET_SHARE_MAX)) return { good, bad, isTight: true };
      const middle = estimateBetween(tested, good, bad);
      if (!tested.affords([middle], seeds, leftOver)) return { good, bad, isTight: false };
      await tested.test([middle], FEW_SEEDS);
      if (tested.holds(middle)) good = middle;
      else bad = middle;
    }
  }
}

/** Runs more seeds at two neighbours, until their outcomes change, or until more seeds would tell nothing new. */
async function confirm(tested: SearchRuns, good: number, bad: number, seeds: number): Promise<void> {
  for (const some of [Math.min(FEW_SEEDS, seeds), seeds]) {
    // The value closer to the limit comes first: if more seeds change its outcome, the other is not needed.
    for (const values of [[closest(tested, good, bad)], [good, bad]]) {
      await tested.test(values, some);
      if (!tested.holds(good) || tested.holds(bad)) return;
    }
    const isLeap = bracketOf(tested, good, bad).error === undefined;
    if (isLeap && tested.isClear(good) && tested.isClear(bad)) return;
  }
}

function closest(tested: SearchRuns, good: number, bad: number): number {
  return Math.abs(bracketOf(tested, good, bad).at - good) < Math.abs(bad - good) / 2 ? good : bad;
}

/** The closest neighbours that several seeds confirm, or else the ends. */
function confirmedNeighbours(tested: SearchRuns, goodEnd: number, badEnd: number, seeds: number): Pair {
  const sure = tested.values.filter((x) => tested.replications(x).length >= Math.min(FEW_SEEDS, seeds));
  const values = [...(goodEnd < badEnd ? sure : sure.reverse()), badEnd];
  const at = values.findIndex((x) => !tested.holds(x));
  return { good: values[at - 1] ?? goodEnd, bad: values[at] ?? badEnd };
}

/** The estimated limit between two neighbours, but not too close to either. */
function estimateBetween(tested: SearchRuns, good: number, bad: number): number {
  const { at } = bracketOf(tested, good, bad);
  const share = Math.min(1 - ASIDE, Math.max(ASIDE, (at - good) / (bad - good)));
  const x = tested.span.snap(good + share * (bad - good));
  return x === good || x === bad ? tested.span.middle(good, bad) : x;
}
