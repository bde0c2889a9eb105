import { SEEDS_MAX } from "../ask/base-run.ts";
import { excessOfBounds, type Judged } from "../ask/excess.ts";
import type { Bracket } from "../ask/limit/bracket.ts";
import type { SearchRuns, SearchSpace } from "../ask/limit/tested.ts";
import { mayHideCollapse } from "../check/decide.ts";
import { judge } from "../check/judge.ts";
import { alphaOf, limitCount } from "../check/limit.ts";
import type { Replication } from "../result/figures/figure.ts";
import { tQuantile } from "../stats/student.ts";

/** Usual number of seeds to prove a value. */
export const PROOF_SEEDS = 10;
/**
 * Clear cases pass with fewer seeds, and a tenth of the error probability. It comes on top of that for all seeds, which is little beside the
 * half that `alphaOf` holds back.
 */
const [FIRST_SEEDS, FIRST_SHARE] = [5, 0.1];
/** Maximum number of values to prove. The allowed error probability is divided among them. */
export const TRIES = 2;
/** With spare runs, further values are tried with most seeds and `FIRST_SHARE`. Each lies this share of its value beyond the last. */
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
  const stepFor = (beyond: number) =>
    isLeap ? LEAP_STEPS * Math.abs(good - bad) : (LONGER * Math.max(0, beyond)) / steepness;
  const atGood = proofOf(tested, good, mostSeeds(tested, good));
  if (tested.binding.length === 0 || isTooShort(tested, good, atGood)) {
    // Runs that are too short for a proof may still show a collapse.
    if (tested.replications(good).some(mayHideCollapse) && mostSeeds(tested, good) > PROOF_SEEDS)
      await tested.test([good], SEEDS_MAX);
    return undefined;
  }
  // A flat or noisy figure asks for a step to the end of the range. Further tries make that unnecessary.
  const longest = mostSeeds(tested, good) > PROOF_SEEDS ? STEP_MAX * Math.abs(at) : Number.POSITIVE_INFINITY;
  let [x, unproven] = [good, good];
  if (error !== undefined && !atGood.passes) {
    const near = at + way * Math.min(longest, FIRST_LONGER * error * Math.sqrt(seeds) * reachOf(tested));
    // The last good value has been simulated already.
    if ((near - good) * way > 0) x = span.towards(near, farthest);
  }
  for (let attempt = 0; attempt < TRIES + (tested.spareRuns > 0 ? FURTHER.length : 0); attempt++) {
    const least =
      attempt >= TRIES ? SEEDS_MAX : isLeap || (attempt > 0 && tested.spareRuns > 0) ? PROOF_SEEDS : 0;
    const proof = await checkAt(tested, x, least);
    if (proof === undefined) return undefined;
    if (proof.passes) return (await provenBetween(tested, x, unproven)) ?? { x, seeds: proof.seeds };
    unproven = x;
    if (x === farthest || isTooShort(tested, x, proofOf(tested, x, mostSeeds(tested, x)))) return undefined;
    const further = FURTHER[attempt + 1 - TRIES];
    const step = further === undefined ? Math.min(longest, stepFor(proof.bound)) : further * Math.abs(x);
    const apart = Math.max(step, APART * Math.abs(at), span.grain ?? 0);
    x = span.towards(x + way * Math.min(apart, Math.abs(farthest - x)), farthest);
  }
  return undefined;
}

/** A step may go much further than necessary. Spare runs try half of it. */
async function provenBetween(tested: SearchRuns, proven: number, unproven: number) {
  const x = tested.span.middle(proven, unproven);
  const proof = tested.span.areClose(proven, unproven, STEP_MAX / 2)
    ? undefined
    : await checkAt(tested, x, SEEDS_MAX);
  return proof?.passes ? { x, seeds: proof.seeds } : undefined;
}

/** Whether runs are too short to prove a budget even without any loss, which no other value can improve. */
function isTooShort(tested: SearchRuns, x: number, { short }: Proof): boolean {
  // Copies of a single run make its chance look like a trend.
  if (tested.replications(x).length === 1) return false;
  return short.some(({ id }) => {
    const budget = tested.binding.find((judged) => judged.id === id);
    return budget !== undefined && tested.reading(budget, x).excess.log === Number.NEGATIVE_INFINITY;
  });
}

/** The allowed error probability of a single bound, divided among all tries and limits as in a check. */
function alphaAt(judged: readonly Judged[], { limit }: Judged, seeds = PROOF_SEEDS): number {
  const limits = judged.reduce((sum, judged) => sum + limitCount(judged.limit), 0);
  const share = seeds === PROOF_SEEDS ? 1 : FIRST_SHARE;
  return alphaOf(1 - (share * (1 - limit.confidence)) / TRIES, 1, limits);
}

/** Half width of the confidence interval with `PROOF_SEEDS` seeds, in standard deviations of a run. */
function reachOf(tested: SearchRuns): number {
  const alphas = tested.binding.map((judged) => alphaAt(tested.binding, judged));
  return tQuantile(1 - Math.min(...alphas), PROOF_SEEDS - 1) / Math.sqrt(PROOF_SEEDS);
}

/** A value judged as in a check. */
interface Proof {
  readonly passes: boolean;
  /** Number of seeds. */
  readonly seeds: number;
  /** How far the interval of the worst budget exceeds its limit, as a logarithm. */
  readonly bound: number;
  /** The budgets that do not pass, each with this distance. */
  readonly short: readonly { id: string; bound: number }[];
}

/**
 * Judges a value after a few seeds, and after more if these may make it pass; undefined if too few runs are left.
 *
 * @param least the smallest number of seeds with which it may pass: where a figure leaps, a few may miss that it does
 */
export async function checkAt<Searched extends SearchSpace>(
  tested: SearchRuns<Searched>,
  x: number,
  least = 0,
): Promise<Proof | undefined> {
  const most = mostSeeds(tested, x);
  if (least > most) return undefined;
  let proof: Proof | undefined;
  for (const seeds of new Set([FIRST_SEEDS, PROOF_SEEDS, most])) {
    if (!tested.affords([x], seeds)) return undefined;
    await tested.test([x], seeds);
    const runs = tested.replications(x);
    const needed = least > 0 || runs.some(mayHideCollapse) ? most : 0;
    proof = proofOf(tested, x, Math.max(needed, runs.length));
    if (proof.passes ? runs.length >= needed : !proofOf(tested, x, most).passes) break;
  }
  return proof;
}

/** As many seeds as in a check, if the command sets no limit on runs, and enough runs are left. */
const mostSeeds = (tested: SearchRuns<SearchSpace>, x: number): number =>
  tested.spareRuns > 0 && tested.affords([x], SEEDS_MAX) ? SEEDS_MAX : PROOF_SEEDS;

/** Judges a value by its runs. If it has fewer seeds, they are repeated, which forecasts the judgement. */
function proofOf<Searched extends SearchSpace>(
  tested: SearchRuns<Searched>,
  x: number,
  seeds: number,
): Proof {
  const known = tested.replications(x);
  const replications = Array.from({ length: seeds }, (_, i) => known[i % known.length] as Replication);
  const there = new Set(replications[0]?.budgets.map(({ id }) => id));
  const judged = tested.binding.filter(({ id }) => there.has(id));
  const all = judged.map((budget) => {
    const verdict = judge(
      { budget: budget.limit, index: 0 },
      budget.id,
      replications,
      alphaAt(judged, budget, seeds),
    );
    return { id: budget.id, bound: excessOfBounds(verdict).log, passes: verdict.verdict === "pass" };
  });
  const short = all.filter(({ passes }) => !passes);
  return {
    passes: all.length > 0 && short.length === 0,
    seeds,
    bound: Math.max(...all.map(({ bound }) => bound)),
    short,
  };
}

/** Slope of the first budget's excess over the axis. */
function steepnessOf(tested: SearchRuns, first: string | undefined, good: number, bad: number): number {
  const budget = tested.binding.find(({ id }) => id === first);
  if (budget === undefined) return Number.NaN;
  const rise = tested.reading(budget, bad).excess.log - tested.reading(budget, good).excess.log;
  return rise / Math.abs(bad - good);
}
