import { least, pairs, sort } from "d3-array";
import { clusterShortageIn } from "../experiment/cluster-shortage.ts";
import { crossing, isExcessKnown } from "../experiment/excess.ts";
import { SEEDS_MAX } from "../search/base-run.ts";
import { type Bracket, bracketOf } from "../search/limit/bracket.ts";
import { LIMIT_SEEDS, type NoLimit, searchLimit } from "../search/limit/search.ts";
import type { SearchRuns } from "../search/limit/tested.ts";
import type { Guess } from "./guess-limit.ts";
import { checkAt, PROOF_SEEDS, type Proven, prove, TRIES } from "./proof.ts";
import type { Note } from "./trying.ts";

export interface Found {
  status: "found" | NoLimit;
  bracket?: Bracket;
  proven?: Proven;
  /** The first value that misses a budget, if values between it and the limit meet all. */
  gap?: number;
  /** Whether some runs near the limit miss a budget by far, while others meet all. */
  isCollapsing?: boolean;
  notes: Note[];
}

/** A bracket around the limit, as far as the runs could narrow it. */
interface NarrowedLimit {
  readonly bracket: Bracket;
  /** The farthest value beyond the limit that the search may test. */
  readonly badEnd: number;
  /** False if the runs ran out before the two values were close. */
  readonly isTight: boolean;
}

/** A value at which some runs miss a budget by far, while others meet all budgets. */
interface Collapse {
  readonly value: number;
  readonly collapsedRuns: number;
  readonly allRuns: number;
}

/** Minimum number of runs: both ends of the range with all seeds. */
export const RUNS_MIN = 2 * LIMIT_SEEDS;
/** Maximum number of runs to find the budget that is missed next, and the precision of its limit, as a share. */
const NEXT_MISS_RUNS_MAX = 4;
const NEXT_MISS_PRECISION = 0.06;
/** A run has collapsed if a metric is four times its limit. Excesses are compared as logarithms. */
const COLLAPSE_LOG = Math.log(4);
/** Values within this factor of the limit are not reported as unexpected. */
const NEAR_LIMIT = 1.05;
/** Maximum number of values that `searchInside` tries, and the maximum between values that miss the same budget. */
const INSIDE_TRIES_MAX = 8;
const SAME_MISS_TRIES_MAX = 3;

/**
 * Finds the value at which the first budget is missed, proves a value near it, and finds the budget that is missed next. In a bracket,
 * `good` meets all budgets and `bad` misses one. Either may be the larger value: more load is worse, but more servers are better.
 *
 * @param loadsToJudge today's load and the planned load, in ascending order
 */
export async function search(
  tested: SearchRuns,
  endSeeds = LIMIT_SEEDS,
  guess?: Guess,
  loadsToJudge: readonly number[] = [],
): Promise<Found> {
  const runsForProof = tested.spareRuns > 0 ? TRIES * SEEDS_MAX : PROOF_SEEDS;
  const firstLimit = guess
    ? { bracket: bracketOf(tested, guess.good, guess.bad), badEnd: guess.bad, isTight: true }
    : await narrowLimit(tested, endSeeds, runsForProof);
  if (typeof firstLimit === "string") return noLimit(tested, firstLimit);

  // A bracket has no error if a metric leaps in it. The good value of a guess keeps its distance from such a leap.
  const isLeap = guess === undefined && firstLimit.bracket.error === undefined;
  const firstProof = await prove(tested, firstLimit.bracket, isLeap);
  const { bracket, proven } = await checkLoads(tested, loadsToJudge, firstLimit.bracket, firstProof);

  let limit: NarrowedLimit = { ...firstLimit, bracket };
  if (hasProofMovedLimit(tested, bracket.good, proven)) {
    const movedLimit = await narrowLimit(tested, endSeeds, 0);
    if (typeof movedLimit !== "string") limit = movedLimit;
  }
  await findNextMiss(tested, limit);
  await retestUnexpectedValues(tested, limit.bracket);
  return foundLimit(tested, limit, proven);
}

/** The limit between two close neighbours. */
async function narrowLimit(
  tested: SearchRuns,
  endSeeds: number,
  runsToLeave: number,
): Promise<NarrowedLimit | NoLimit> {
  const neighbours = await searchLimit(tested, runsToLeave, endSeeds);
  if (typeof neighbours === "string") return neighbours;
  const { good, bad, badEnd, isTight } = neighbours;
  const bracket = bracketOf(tested, good, bad);
  if (isTight) return { bracket, badEnd, isTight };
  // Between two distant values a metric may be far from linear, so the limit may be anywhere between them.
  return { bracket: { ...bracket, low: Math.min(good, bad), high: Math.max(good, bad) }, badEnd, isTight };
}

/** The result without a limit. If data are missing, notes say for which budgets, and at which end. */
function noLimit(tested: SearchRuns, status: NoLimit): Found {
  if (status !== "no data") return { status, notes: [] };
  const { span, binding: requiredBudgets } = tested;
  const notes: Note[] = [];
  for (const end of [span.low, span.last]) {
    const budgetsWithoutData = requiredBudgets.filter(
      (budget) => !isExcessKnown(tested.reading(budget, end).excess),
    );
    if (budgetsWithoutData.length === 0) continue;
    const ids = [...new Set(budgetsWithoutData.map(({ limit }) => limit.id))].join(", ");
    notes.push({
      at: span.text(end),
      text: `there is too little data for ${ids}, or a run was cut short: try longer runs, or another range (--vary)`,
    });
  }
  return { status, notes };
}

/** Checks each load that lies between the proven load and the missed one, so that the report need not guess its verdict. */
async function checkLoads(
  tested: SearchRuns,
  loads: readonly number[],
  firstBracket: Bracket,
  firstProof: Proven | undefined,
): Promise<{ bracket: Bracket; proven: Proven | undefined }> {
  let bracket = firstBracket;
  let proven = firstProof;
  for (const load of loads.map((exactLoad) => tested.span.snap(exactLoad))) {
    const { good, bad, low } = bracket;
    const isUndecided = good < bad && load > (proven?.x ?? low) && load < bad;
    if (!isUndecided) continue;
    const proof = await checkAt(tested, load);
    if (proof?.passes) proven = { x: load, seeds: proof.seeds };
    if (load <= good) continue;
    if (tested.holds(load)) bracket = bracketOf(tested, load, bad);
    else if (tested.breaks(load)) bracket = bracketOf(tested, good, load);
  }
  return { bracket, proven };
}

/** A proof runs more seeds. With these, a value from the proven one to the good one may no longer meet all budgets. */
function hasProofMovedLimit(tested: SearchRuns, good: number, proven: Proven | undefined): boolean {
  const provenValue = proven?.x ?? good;
  const valuesBetween = tested.values.filter((value) => (value - good) * (value - provenValue) <= 0);
  return valuesBetween.some((value) => !tested.holds(value));
}

/** Bisects with a few runs beyond the limit, to find where the next budget is missed. */
async function findNextMiss(
  tested: SearchRuns,
  { bracket: { first, bad }, badEnd }: NarrowedLimit,
): Promise<void> {
  for (let run = 0; run < NEXT_MISS_RUNS_MAX; run++) {
    const otherBudgets = tested.judged.filter(({ id }) => id !== first);
    const intervals = otherBudgets.flatMap(({ id }) => breaksBetween(tested, id, bad, badEnd) ?? []);
    const nearest = least(intervals, ({ good }) => Math.abs(good - bad));
    if (nearest === undefined || tested.span.areClose(nearest.good, nearest.bad, NEXT_MISS_PRECISION)) return;
    const middle = tested.span.middle(nearest.good, nearest.bad);
    if (!tested.affords([middle], 1)) return;
    await tested.test([middle], 1);
  }
}

/** An unexpected outcome may be the chance of one seed, so it gets more seeds. */
async function retestUnexpectedValues(tested: SearchRuns, bracket: Bracket): Promise<void> {
  const { metAgain, gap } = unexpectedValues(tested, bracket);
  const values = gap === undefined ? metAgain : [...metAgain, gap];
  if (tested.affords(values, LIMIT_SEEDS)) await tested.test(values, LIMIT_SEEDS);
}

function foundLimit(tested: SearchRuns, limit: NarrowedLimit, proven: Proven | undefined): Found {
  const { span } = tested;
  const collapse = firstCollapse(tested, limit.bracket, proven);
  const bracket = withFinalInterval(tested, limit.bracket, proven, collapse);
  const { metAgain, gap } = unexpectedValues(tested, bracket);

  const notes: Note[] = [];
  if (collapse && !clusterShortageIn(tested.replications(collapse.value)).clusterShortage)
    notes.push({
      at: span.text(collapse.value),
      text: `results vary widely: a budget is missed by far in ${collapse.collapsedRuns} of ${collapse.allRuns} runs`,
    });
  if (!limit.isTight) notes.push({ text: "a larger --runs would come closer to the limit" });
  if (!collapse && metAgain[0] !== undefined)
    notes.push({ at: span.text(metAgain[0]), text: "all budgets are met again, beyond the limit" });

  // A proven value should vouch for all easier values. It cannot if one of them misses a budget.
  const found: Found = { status: "found", bracket, isCollapsing: collapse !== undefined, notes };
  if (gap !== undefined) return { ...found, gap };
  return proven ? { ...found, proven } : found;
}

/** The least tested load above this one that misses a budget. */
export const firstMissedAfter = (tested: SearchRuns, load: number): number | undefined =>
  tested.values.find((other) => other > load && tested.breaks(other));

/** The first value with a collapse, after the proven value and up to the bad one. */
function firstCollapse(
  tested: SearchRuns,
  { good, bad }: Bracket,
  proven: Proven | undefined,
): Collapse | undefined {
  const values = bad > good ? tested.values : tested.values.reverse();
  const start = proven ? values.indexOf(proven.x) + 1 : 0;
  for (const value of values.slice(start, values.indexOf(bad) + 1)) {
    const worstLogs = tested.replications(value).map((_, seedIndex) => {
      const excesses = tested.binding.map((budget) => tested.ofSeed(budget, value, seedIndex));
      return Math.max(...excesses.filter(isExcessKnown).map(({ log }) => log));
    });
    const collapsedRuns = worstLogs.filter((log) => log > COLLAPSE_LOG).length;
    const hasGoodRun = worstLogs.some((log) => log <= 0);
    if (collapsedRuns > 0 && hasGoodRun) return { value, collapsedRuns, allRuns: worstLogs.length };
  }
  return undefined;
}

/** Fits the interval of the limit to all runs: it begins no earlier than the proven value, and ends at the first clear miss at the latest. */
function withFinalInterval(
  tested: SearchRuns,
  bracket: Bracket,
  proven: Proven | undefined,
  collapse: Collapse | undefined,
): Bracket {
  const { good, bad, at } = bracket;
  const ends = [bracket.low, bracket.high];
  // One collapsed run dominates the mean of a few, so the computed interval is far too narrow. It is extended to the safe side.
  if (collapse) ends.push(proven?.x ?? collapse.value);
  const [later, earlier] = bad > good ? [Math.max, Math.min] : [Math.min, Math.max];
  const valuesFromBad = tested.values.filter((value) => later(value, bad) === value);
  const clearMisses = valuesFromBad.filter((value) => tested.breaks(value) && tested.isClear(value));
  const fittedEnds = ends.map((end) => earlier(later(end, proven?.x ?? end), ...clearMisses));
  return { ...bracket, low: Math.min(...fittedEnds, at), high: Math.max(...fittedEnds, at) };
}

/** The values far beyond the limit that meet all budgets, and the first value far before it that misses one. */
export function unexpectedValues(
  tested: SearchRuns,
  { at, good, bad, low, high }: Bracket,
): { metAgain: number[]; gap: number | undefined } {
  const valuesBelow = tested.values.filter((value) => value < Math.min(low, good, bad, at / NEAR_LIMIT));
  const valuesAbove = tested.values.filter((value) => value > Math.max(high, good, bad, at * NEAR_LIMIT));
  const [valuesBefore, valuesBeyond] =
    bad > good ? [valuesBelow, valuesAbove] : [valuesAbove.reverse(), valuesBelow];
  return {
    metAgain: valuesBeyond.filter((value) => tested.holds(value)),
    gap: valuesBefore.find((value) => tested.breaks(value)),
  };
}

/** The first two neighbouring values, from `from` towards `to`, between which a budget becomes missed. Values without data are skipped. */
export function breaksBetween(
  tested: SearchRuns,
  budgetId: string,
  from: number,
  to: number,
): { good: number; bad: number; at: number } | undefined {
  const budget = tested.judged.find(({ id }) => id === budgetId);
  if (budget === undefined) return undefined;
  const values = tested.values.filter((value) => value >= Math.min(from, to) && value <= Math.max(from, to));
  if (to < from) values.reverse();
  const readings = values
    .map((value) => tested.reading(budget, value))
    .filter(({ excess }) => isExcessKnown(excess));
  for (const [good, bad] of pairs(readings)) {
    if (good.excess.plain > 0 || bad.excess.plain <= 0) continue;
    return { good: good.x, bad: bad.x, at: crossing(good, bad) };
  }
  return undefined;
}

/**
 * Looks for a value that meets all budgets between two ends that do not: a timeout or a pool may be too small or too large. Such a value
 * is most likely between two neighbours that miss different budgets, so these are bisected first, the widest interval first.
 */
export async function searchInside(tested: SearchRuns): Promise<number | undefined> {
  const { span } = tested;
  const sharedMisses = ([low, high]: [number, number]) =>
    tested.broken(low).filter(({ id }) => tested.broken(high).some((budget) => budget.id === id)).length;
  for (let attempt = 0; attempt < INSIDE_TRIES_MAX; attempt++) {
    const divisibleIntervals = pairs(tested.values).filter((ends) => !ends.includes(span.middle(...ends)));
    const [interval] = sort(divisibleIntervals, sharedMisses, ([low, high]) => low / high);
    if (interval === undefined || (attempt >= SAME_MISS_TRIES_MAX && sharedMisses(interval) > 0)) break;
    const middle = span.middle(...interval);
    if (!tested.affords([middle], LIMIT_SEEDS)) break;
    await tested.test([middle], 1);
    if (tested.holds(middle)) await tested.test([middle], LIMIT_SEEDS);
    if (tested.holds(middle)) return middle;
  }
  return undefined;
}
