import { crossing, excessOfBounds, hasFigure, type Judged } from "../ask/excess.ts";
import { type Bracket, bracketOf } from "../ask/limit/bracket.ts";
import { LIMIT_SEEDS, type NoLimit, searchLimit } from "../ask/limit/search.ts";
import type { SearchRuns, SearchSpace } from "../ask/limit/tested.ts";
import { judge } from "../check/judge.ts";
import { alphaOf, limitCount } from "../check/limit.ts";
import type { Replication } from "../result/figures/figure.ts";
import { tQuantile } from "../stats/student.ts";

export interface Found {
  status: "found" | NoLimit;
  bracket?: Bracket;
  proven?: { x: number; seeds: number };
  /** The first value that misses a budget, if values between it and the limit meet all. */
  gap?: number;
  notes: string[];
}

/** Minimum number of runs: both ends of the range with all seeds. */
export const RUNS_MIN = 2 * LIMIT_SEEDS;
/** Maximum number of runs to find the budget that fails next, and the precision of its limit, as a share. */
const STEPS_ON = 4;
const NEXT = 0.06;

/** Finds the value at which the first budget fails, proves a value near it, and finds the budget that fails next. */
export async function search(tested: SearchRuns, endSeeds = LIMIT_SEEDS): Promise<Found> {
  const first = await narrowLimit(tested, endSeeds, PROOF_SEEDS);
  if (typeof first === "string") return noLimit(tested, first);
  const proven = await prove(tested, first.bracket);
  // The seeds of the proof may have moved the limit.
  const isMoved = !tested.holds(first.bracket.good);
  const moved = isMoved ? await narrowLimit(tested, endSeeds, 0) : first;
  const { bracket, badEnd, isTight } = typeof moved === "string" ? first : moved;
  await findNextFailure(tested, bracket, badEnd);
  const { again, gap } = furtherLimits(tested, bracket);
  return {
    status: "found",
    bracket,
    // Beyond a gap, a value that passes promises nothing for those before it.
    ...(gap !== undefined ? { gap } : proven === undefined ? {} : { proven }),
    notes: [
      ...(isTight ? [] : ["the runs allowed were too few to come closer to the limit"]),
      ...(again.length === 0
        ? []
        : [`beyond the limit all budgets hold again at ${again.map((x) => tested.span.text(x)).join(", ")}`]),
    ],
  };
}

/** The limit between two close neighbours. */
async function narrowLimit(
  tested: SearchRuns,
  endSeeds: number,
  leftOver: number,
): Promise<{ bracket: Bracket; badEnd: number; isTight: boolean } | NoLimit> {
  const pair = await searchLimit(tested, LIMIT_SEEDS, leftOver, endSeeds);
  if (typeof pair === "string") return pair;
  const { good, bad, badEnd, isTight } = pair;
  const bracket = bracketOf(tested, good, bad);
  // Between two distant values a figure may be far from linear, which the interval from seeds does not cover.
  const whole = { low: Math.min(good, bad), high: Math.max(good, bad) };
  return { bracket: isTight ? bracket : { ...bracket, ...whole }, badEnd, isTight };
}

/** The result without a limit. If data are missing, notes say for which budgets, and at which end. */
function noLimit(tested: SearchRuns, status: NoLimit): Found {
  const { span, binding } = tested;
  const notes = [span.low, span.last].flatMap((x) => {
    const blank = binding.filter((judged) => !hasFigure(tested.reading(judged, x).excess));
    const ids = [...new Set(blank.map(({ limit }) => limit.id))].join(", ");
    if (ids === "") return [];
    return [
      `at ${span.text(x)} too little was seen of ${ids}, or a run was cut short: try longer runs, or another range (--vary)`,
    ];
  });
  return { status, notes: status === "no data" ? notes : [] };
}

/** Runs a few values beyond the limit, to find where the next budget fails. */
async function findNextFailure(tested: SearchRuns, { first, bad }: Bracket, end: number): Promise<void> {
  for (let step = 0; step < STEPS_ON; step++) {
    const others = tested.judged.filter(({ id }) => id !== first);
    const pairs = others.flatMap((judged) => breaksBetween(tested, judged.id, bad, end) ?? []);
    const [nearest] = pairs.sort((a, b) => Math.abs(a.good - bad) - Math.abs(b.good - bad));
    if (nearest === undefined || tested.span.areClose(nearest.good, nearest.bad, NEXT)) return;
    const middle = tested.span.middle(nearest.good, nearest.bad);
    if (!tested.affords([middle], 1)) return;
    await tested.test([middle], 1);
  }
}

/** The first two neighbouring values, towards the failing end, between which a budget fails. Values without data are skipped. */
export function breaksBetween(
  tested: SearchRuns,
  id: string,
  from: number,
  to: number,
): { good: number; bad: number; at: number } | undefined {
  const budget = tested.judged.find((judged) => judged.id === id);
  if (budget === undefined) return undefined;
  const way = Math.sign(to - from) || 1;
  const values = tested.values.filter((x) => (x - from) * way >= 0 && (to - x) * way >= 0);
  if (way < 0) values.reverse();
  const readings = values.map((x) => tested.reading(budget, x)).filter(({ excess }) => hasFigure(excess));
  for (const [i, bad] of readings.entries()) {
    const good = readings[i - 1];
    if (good === undefined || good.excess.plain > 0 || bad.excess.plain <= 0) continue;
    return { good: good.x, bad: bad.x, at: crossing(good, bad) };
  }
  return undefined;
}

/** A value within this factor of the limit is the limit to a reader. */
const NEAR = 1.05;

/** Values on the other side of the limit that unexpectedly pass, and the first that unexpectedly fails. Values within its interval are ignored. */
export function furtherLimits(tested: SearchRuns, { at, good, bad, low, high }: Bracket) {
  const [least, most] = [Math.min(low, good, bad, at / NEAR), Math.max(high, good, bad, at * NEAR)];
  const [below, above] = [tested.values.filter((x) => x < least), tested.values.filter((x) => x > most)];
  const [before, beyond] = bad > good ? [below, above] : [above, below];
  const sooner = before.filter((x) => tested.breaks(x));
  return { again: beyond.filter((x) => tested.holds(x)), gap: sooner.at(bad > good ? 0 : -1) };
}

/** Maximum number of seeds to prove a value. */
const PROOF_SEEDS = 10;
/**
 * Clear cases pass with fewer seeds, and a tenth of the error probability. It comes on top of that for all seeds, which is little beside the
 * half that `alphaOf` holds back.
 */
const [FIRST_SEEDS, FIRST_SHARE] = [5, 0.1];
/** Maximum number of values to prove. The allowed error probability is divided among them. */
export const TRIES = 2;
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
 */
export async function prove(
  tested: SearchRuns,
  { good, bad, at, error, first, seeds }: Bracket,
): Promise<{ x: number; seeds: number } | undefined> {
  const { span } = tested;
  const way = Math.sign(good - bad);
  const farthest = way < 0 ? span.low : span.last;
  const steepness = steepnessOf(tested, first, good, bad);
  // Without an error, a figure leaps, and its slope tells nothing.
  const stepFor = (beyond: number) =>
    error === undefined ? LEAP_STEPS * Math.abs(good - bad) : (LONGER * Math.max(0, beyond)) / steepness;
  const atGood = proofOf(tested, good, PROOF_SEEDS);
  if (tested.binding.length === 0 || isTooShort(tested, good, atGood)) return undefined;
  let x = good;
  if (error !== undefined && !atGood.passes) {
    const near = at + way * FIRST_LONGER * error * Math.sqrt(seeds) * reachOf(tested);
    // The last good value has been simulated already.
    if ((near - good) * way > 0) x = span.towards(near, farthest);
  }
  for (let attempt = 0; attempt < TRIES; attempt++) {
    const proof = await checkAt(tested, x, error === undefined ? PROOF_SEEDS : 0);
    if (proof === undefined) return undefined;
    if (proof.passes) return { x, seeds: proof.seeds };
    if (x === farthest || isTooShort(tested, x, proof)) return undefined;
    const apart = Math.max(stepFor(proof.bound), APART * Math.abs(at), span.grain ?? 0);
    x = span.towards(x + way * Math.min(apart, Math.abs(farthest - x)), farthest);
  }
  return undefined;
}

/** Whether runs are too short to prove a budget even without any loss, which no other value can improve. */
function isTooShort(tested: SearchRuns, x: number, { short }: Proof): boolean {
  return short.some(({ id }) => {
    const budget = tested.binding.find((judged) => judged.id === id);
    return budget !== undefined && tested.reading(budget, x).excess.log === Number.NEGATIVE_INFINITY;
  });
}

/** The allowed error probability of a single bound, divided among all tries and limits as in a check. */
function alphaAt(judged: readonly Judged[], { limit }: Judged, seeds = PROOF_SEEDS): number {
  const limits = judged.reduce((sum, judged) => sum + limitCount(judged.limit), 0);
  const share = seeds < PROOF_SEEDS ? FIRST_SHARE : 1;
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
  let proof: Proof | undefined;
  for (const seeds of [FIRST_SEEDS, PROOF_SEEDS]) {
    if (!tested.affords([x], seeds)) return undefined;
    await tested.test([x], seeds);
    const isFew = tested.replications(x).length < least;
    proof = proofOf(tested, x, isFew ? PROOF_SEEDS : tested.replications(x).length);
    if (isFew ? !proof.passes : proof.passes || !proofOf(tested, x, PROOF_SEEDS).passes) break;
  }
  return proof;
}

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
