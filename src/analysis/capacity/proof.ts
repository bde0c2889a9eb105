import { tQuantile } from "../../stats/student.ts";
import { mayHideCollapse } from "../check/decide.ts";
import { alphaOf, LOOKS } from "../check/limit.ts";
import { excessOfBounds } from "../experiment/excess.ts";
import { check, forecast } from "../experiment/judge.ts";
import { SEEDS_MAX } from "../search/base-run.ts";
import type { Bracket } from "../search/limit/bracket.ts";
import type { SearchRuns, SearchSpace } from "../search/limit/tested.ts";

/** Usual number of seeds to prove a value. */
export const PROOF_SEEDS = 10;
/** Maximum number of values to prove. */
export const TRIES = 2;
/** With spare runs, further values are tried with most seeds. Each lies this share of its value beyond the last. */
const FURTHER = [0.08, 0.16, 0.32];
/** Longest of the first steps if there are spare runs, as a share of the limit. */
const STEP_MAX = 0.08;
/**
 * Factor by which steps are made longer than computed, because a slightly too short step wastes a try. The first step is less certain.
 */
export const LONGER = 1.4;
const FIRST_LONGER = 2;
/** Where a figure leaps, the next try is this many times as far away as the neighbours of the limit are from each other. */
const LEAP_STEPS = 2;
/** Minimum distance between two tries, as a share of the limit. */
const APART = 0.005;

/**
 * Looks for a value near the limit at which all budgets pass as in a check. The first try is the last good value, which has some seeds
 * already, or is further away if the limit's error asks for it. If a try fails, the next one is further away: by the excess of its confidence
 * interval, divided by the slope of the first failing budget.
 *
 * @param isLeap whether a figure leaps at the limit, so that a few seeds prove nothing
 */
export async function prove(
  tested: SearchRuns,
  { good, bad, at, error, first, seeds }: Bracket,
  isLeap = error === undefined,
): Promise<{ x: number; seeds: number } | undefined> {
  const { span } = tested;
  const way = Math.sign(good - bad);
  const farthest = way < 0 ? span.low : span.last;
  const steepness = steepnessOf(tested, first, good, bad);
  // The slope of a figure that leaps tells nothing.
  const stepFor = (beyond: number) => {
    if (isLeap) return LEAP_STEPS * Math.abs(good - bad);
    const step = (LONGER * Math.max(0, beyond)) / steepness;
    return Number.isFinite(steepness) && !Number.isNaN(step) ? step : STEP_MAX * Math.abs(at);
  };
  const atGood = shortfallAt(tested, good, mostSeeds(tested, good));
  if (tested.binding.length === 0 || isTooShort(tested, good, atGood)) {
    // Runs that are too short for a proof may still show a collapse.
    if (tested.replications(good).some(mayHideCollapse) && mostSeeds(tested, good) > PROOF_SEEDS)
      await tested.test([good], SEEDS_MAX);
    return undefined;
  }
  // A flat or noisy figure asks for a step to the end of the range. Further tries make that unnecessary.
  const longest = mostSeeds(tested, good) > PROOF_SEEDS ? STEP_MAX * Math.abs(at) : Number.POSITIVE_INFINITY;
  let x = good;
  let unproven = good;
  if (error !== undefined && atGood.short.length > 0) {
    const near = at + way * Math.min(longest, FIRST_LONGER * error * Math.sqrt(seeds) * reachOf(tested));
    // The last good value has been simulated already.
    if ((near - good) * way > 0) x = span.towards(near, farthest);
  }
  for (let attempt = 0; attempt < TRIES + (tested.spareRuns > 0 ? FURTHER.length : 0); attempt++) {
    const least =
      attempt >= TRIES ? SEEDS_MAX : isLeap || (attempt > 0 && tested.spareRuns > 0) ? PROOF_SEEDS : 0;
    // If a nearer value is proven, this value needs no whole check.
    const look = await checkAt(tested, x, least, true);
    const nearer = look?.passes ? await provenBetween(tested, x, unproven) : undefined;
    if (nearer !== undefined) return nearer;
    const proof = look?.passes ? await checkAt(tested, x, least) : look;
    if (proof === undefined) return undefined;
    if (proof.passes) return { x, seeds: proof.seeds };
    unproven = x;
    if (x === farthest || isTooShort(tested, x, shortfallAt(tested, x, mostSeeds(tested, x))))
      return undefined;
    const further = FURTHER[attempt + 1 - TRIES];
    const step = further === undefined ? Math.min(longest, stepFor(proof.bound)) : further * Math.abs(x);
    const apart = Math.max(step, APART * Math.abs(at), span.grain ?? 0);
    x = span.towards(x + way * Math.min(apart, Math.abs(farthest - x)), farthest);
  }
  return undefined;
}

/** A step may go much further than necessary. Spare runs try half of it. */
async function provenBetween(tested: SearchRuns, passing: number, unproven: number) {
  const x = tested.span.middle(passing, unproven);
  // If the middle does not pass, the runs must still be enough for the check of the farther value.
  const isWorthTrying =
    !tested.span.areClose(passing, unproven, STEP_MAX / 2) && tested.affords([x, passing], SEEDS_MAX);
  const proof = isWorthTrying ? await checkAt(tested, x, SEEDS_MAX) : undefined;
  return proof?.passes ? { x, seeds: proof.seeds } : undefined;
}

/** Whether runs are too short to prove a budget even without any loss, which no other value can improve. */
function isTooShort(tested: SearchRuns, x: number, { short }: Shortfall): boolean {
  // Copies of a single run make its chance look like a trend.
  if (tested.replications(x).length === 1) return false;
  return short.some(({ id }) => {
    const budget = tested.binding.find((judged) => judged.id === id);
    return budget !== undefined && tested.reading(budget, x).excess.log === Number.NEGATIVE_INFINITY;
  });
}

/** Half width of a check's confidence interval with `PROOF_SEEDS` seeds, in standard deviations of a run. */
function reachOf({ binding }: SearchRuns): number {
  const alphas = binding.map(({ limit }) => alphaOf(limit.confidence, LOOKS.length + 1));
  return tQuantile(1 - Math.min(...alphas), PROOF_SEEDS - 1) / Math.sqrt(PROOF_SEEDS);
}

/** A value judged by a check. */
interface Proof extends Shortfall {
  readonly passes: boolean;
  /** Number of seeds. */
  readonly seeds: number;
}

interface Shortfall {
  /** How far the interval of the worst budget exceeds its limit, as a logarithm. */
  readonly bound: number;
  /** The budgets that do not pass, each with this distance. */
  readonly short: readonly { id: string; bound: number }[];
}

/**
 * Runs a check at a value; undefined if too few runs are left.
 *
 * @param least if above 0, a pass needs all seeds that the search can afford, and at least this many
 * @param isProvisional whether the first look that passes is enough
 */
export async function checkAt(
  tested: SearchRuns<SearchSpace>,
  x: number,
  least = 0,
  isProvisional = false,
): Promise<Proof | undefined> {
  const most = mostSeeds(tested, x);
  if (least > most) return undefined;
  const runsOf = async (seeds: number) => {
    if (seeds > SEEDS_MAX || !tested.affords([x], seeds)) return undefined;
    await tested.test([x], seeds);
    return tested.replications(x);
  };
  const found = await check(tested.limits, runsOf, {
    seedsMax: most,
    seedsMin: least > 0 ? most : 0,
    isProvisional,
  });
  if (found === undefined) return undefined;
  const seeds = found.runs.length;
  return { ...shortfallAt(tested, x, Math.max(seeds, PROOF_SEEDS)), passes: found.state === "met", seeds };
}

/** As many seeds as in a check, if the command sets no limit on runs, and enough runs are left. */
const mostSeeds = (tested: SearchRuns<SearchSpace>, x: number): number =>
  tested.spareRuns > 0 && tested.affords([x], SEEDS_MAX) ? SEEDS_MAX : PROOF_SEEDS;

/** How far a value would be from passing a check with this many runs like its own. That only tells where to try next. */
function shortfallAt(tested: SearchRuns<SearchSpace>, x: number, seeds: number): Shortfall {
  const all = forecast(tested.limits, tested.replications(x), seeds).map((verdict) => ({
    id: verdict.id,
    bound: excessOfBounds(verdict).log,
    passes: verdict.verdict === "pass",
  }));
  return { bound: Math.max(...all.map(({ bound }) => bound)), short: all.filter(({ passes }) => !passes) };
}

/** Slope of the first budget's excess over the axis. */
function steepnessOf(tested: SearchRuns, first: string | undefined, good: number, bad: number): number {
  const budget = tested.binding.find(({ id }) => id === first);
  if (budget === undefined) return Number.NaN;
  const rise = tested.reading(budget, bad).excess.log - tested.reading(budget, good).excess.log;
  return rise / Math.abs(bad - good);
}
