import { tQuantile } from "../../stats/student.ts";
import { mayHideCollapse } from "../check/decide.ts";
import { alphaOf, LOOKS, looksFor } from "../check/limit.ts";
import { excessOfBounds } from "../experiment/excess.ts";
import { check, forecast, type Judgement } from "../experiment/judge.ts";
import { SEEDS_MAX } from "../search/base-run.ts";
import type { Bracket } from "../search/limit/bracket.ts";
import type { SearchRuns, SearchSpace } from "../search/limit/tested.ts";

/** Usual number of seeds to prove a value. */
export const PROOF_SEEDS = 10;
/** Maximum number of values to try, without spare runs. */
export const TRIES = 2;
/** With spare runs, further values are tried. Each lies this share of the last value farther from the limit. */
const SPARE_STEPS = [0.08, 0.16, 0.32];
/** Longest of the first steps if there are spare runs, as a share of the limit. */
const STEP_MAX = 0.08;
/** Shortest step, as a share of the limit. */
const STEP_MIN = 0.005;
/** Factors by which steps are made longer than computed, because a slightly too short step wastes a try. The first is less certain. */
export const STEP_MARGIN = 1.4;
const FIRST_STEP_MARGIN = 2;
/** Length of a step where a metric leaps, in widths of the bracket. */
const LEAP_STEP_WIDTHS = 2;

/** A value that passed a check with this many seeds. */
export interface Proven {
  readonly x: number;
  readonly seeds: number;
}

/** How far a value is from passing a check. An excess is the logarithm of the factor by which a confidence interval exceeds its limit. */
interface Shortfall {
  readonly worstExcess: number;
  readonly failingBudgets: readonly { id: string; excess: number }[];
}

/** A value judged by a check. */
export interface Proof extends Shortfall {
  readonly passes: boolean;
  readonly seeds: number;
}

/**
 * Looks for a value near the limit that passes a check. At the limit itself, a metric is too close to its budget for that. So each try
 * that does not pass is followed by a step away from the limit, towards the end of the range that meets all budgets.
 *
 * @param isLeap whether a metric leaps at the limit, so that a few seeds prove nothing
 * @returns undefined if no value passed, or the runs ran out
 */
export async function prove(
  tested: SearchRuns,
  bracket: Bracket,
  isLeap = bracket.error === undefined,
): Promise<Proven | undefined> {
  const { span } = tested;
  const { good, bad, at: limit } = bracket;
  if (tested.binding.length === 0 || areRunsTooShort(tested, good, seedsOfWholeCheck(tested, good))) {
    // Runs that are too short for a proof may still show a collapse.
    if (tested.replications(good).some(mayHideCollapse) && hasRunsToSpare(tested, good))
      await tested.test([good], SEEDS_MAX);
    return undefined;
  }

  const direction = Math.sign(good - bad);
  const goodEnd = direction < 0 ? span.low : span.last;
  const slope = slopeOf(tested, bracket);
  // A flat or noisy metric asks for a step to the end of the range. With spare runs, several shorter steps are better.
  const stepMax = hasRunsToSpare(tested, good) ? STEP_MAX * Math.abs(limit) : Number.POSITIVE_INFINITY;
  const stepMin = Math.max(STEP_MIN * Math.abs(limit), span.grain ?? 0);
  const triesMax = tested.spareRuns > 0 ? TRIES + SPARE_STEPS.length : TRIES;

  let value = firstValueToTry(tested, bracket, stepMax, goodEnd);
  let unprovenValue = good;
  for (let attempt = 0; attempt < triesMax; attempt++) {
    const seedsMin = seedsMinOf(tested, attempt, isLeap);
    // A small step away from the limit is usually cheaper than hundreds of seeds. A step of a count costs the user money, though.
    const isLastTry = attempt === triesMax - 1 || value === goodEnd;
    const prefersStep = span.grain === undefined && !isLastTry;
    let proof = await checkAt(tested, value, { seedsMin, prefersStep, isProvisional: true });
    if (proof?.passes) {
      // That was only a first look. If a value nearer to the limit passes, this one needs no whole check.
      const nearerValue = await provenMiddle(tested, value, unprovenValue);
      if (nearerValue !== undefined) return nearerValue;
      proof = await checkAt(tested, value, { seedsMin, prefersStep });
    }
    if (proof === undefined) return undefined;
    if (proof.passes) return { x: value, seeds: proof.seeds };
    if (value === goodEnd || areRunsTooShort(tested, value, seedsOfWholeCheck(tested, value)))
      return undefined;

    const spareStep = SPARE_STEPS[attempt + 1 - TRIES];
    const neededStep = isLeap
      ? LEAP_STEP_WIDTHS * Math.abs(good - bad)
      : stepToRemove(proof.worstExcess, slope, limit);
    const step = spareStep === undefined ? Math.min(stepMax, neededStep) : spareStep * Math.abs(value);
    const stepInRange = Math.min(Math.max(step, stepMin), Math.abs(goodEnd - value));
    unprovenValue = value;
    value = span.towards(value + direction * stepInRange, goodEnd);
  }
  return undefined;
}

/** The good value of the bracket, which has some seeds already, unless the scatter between seeds demands more distance from the limit. */
function firstValueToTry(tested: SearchRuns, bracket: Bracket, stepMax: number, goodEnd: number): number {
  const { good, bad, at: limit, error, seeds } = bracket;
  if (error === undefined || expectedShortfall(tested, good).failingBudgets.length === 0) return good;
  const direction = Math.sign(good - bad);
  // The standard error of the limit times the root of its seeds is the standard deviation of a single run.
  const step = FIRST_STEP_MARGIN * error * Math.sqrt(seeds) * intervalHalfWidth(tested);
  const value = limit + direction * Math.min(stepMax, step);
  return (value - good) * direction > 0 ? tested.span.towards(value, goodEnd) : good;
}

/** Half width of a check's confidence interval with `PROOF_SEEDS` seeds, in standard deviations of a run. */
function intervalHalfWidth({ binding: requiredBudgets }: SearchRuns): number {
  const alphas = requiredBudgets.map(({ limit }) => alphaOf(limit.confidence, LOOKS.length + 1));
  return tQuantile(1 - Math.min(...alphas), PROOF_SEEDS - 1) / Math.sqrt(PROOF_SEEDS);
}

/** Later tries may not pass early, with only a few seeds. */
function seedsMinOf({ spareRuns }: SearchRuns, attempt: number, isLeap: boolean): number {
  if (attempt >= TRIES) return SEEDS_MAX;
  return isLeap || (attempt > 0 && spareRuns > 0) ? PROOF_SEEDS : 0;
}

/** The slope of the first missed budget's excess across the bracket; NaN if that budget is unknown. */
function slopeOf(tested: SearchRuns, { first, good, bad }: Bracket): number {
  const budget = tested.binding.find(({ id }) => id === first);
  if (budget === undefined) return Number.NaN;
  const rise = tested.reading(budget, bad).excess.log - tested.reading(budget, good).excess.log;
  return rise / Math.abs(bad - good);
}

/** The step that should remove an excess, or the longest step if the slope does not tell. */
function stepToRemove(excess: number, slope: number, limit: number): number {
  const step = (STEP_MARGIN * Math.max(0, excess)) / slope;
  return Number.isFinite(slope) && !Number.isNaN(step) ? step : STEP_MAX * Math.abs(limit);
}

/** A step may go much farther than necessary, so spare runs try half of it. */
async function provenMiddle(
  tested: SearchRuns,
  passingValue: number,
  unprovenValue: number,
): Promise<Proven | undefined> {
  if (tested.span.areClose(passingValue, unprovenValue, STEP_MAX / 2)) return undefined;
  const middle = tested.span.middle(passingValue, unprovenValue);
  // If the middle does not pass, the runs must still be enough for the whole check of the farther value.
  if (!tested.affords([middle, passingValue], SEEDS_MAX)) return undefined;
  const proof = await checkAt(tested, middle, { seedsMin: SEEDS_MAX, prefersStep: true });
  return proof?.passes ? { x: middle, seeds: proof.seeds } : undefined;
}

/** Whether a budget cannot pass with this many seeds although its metric is perfect, as with no errors in too few requests. No other value would help then. */
function areRunsTooShort(tested: SearchRuns<SearchSpace>, value: number, seeds: number): boolean {
  // The forecast of a check copies the runs at hand, and a single run may be perfect by chance.
  if (tested.replications(value).length === 1) return false;
  return expectedShortfall(tested, value, seeds).failingBudgets.some(({ id, excess }) => {
    // Its interval is within the limit, so something else leaves it undecided, such as an overload.
    if (excess <= 0) return false;
    const budget = tested.binding.find((requiredBudget) => requiredBudget.id === id);
    return budget !== undefined && tested.reading(budget, value).excess.log === Number.NEGATIVE_INFINITY;
  });
}

interface ProofTerms {
  /** If above 0, a pass needs all seeds that the search can afford, and at least this many. */
  readonly seedsMin?: number;
  /** Whether a value that is expected to pass is enough, without its whole check. */
  readonly isProvisional?: boolean;
  /** Whether a value that is too close to a limit for the search's seeds is given up, because another value will be tried. */
  readonly prefersStep?: boolean;
}

/** Checks a value with the runs of the search, and leaves the pass to the whole check; undefined if too few runs are left. */
export async function checkAt(
  tested: SearchRuns<SearchSpace>,
  value: number,
  { seedsMin = 0, isProvisional = false, prefersStep = false }: ProofTerms = {},
): Promise<Proof | undefined> {
  const seedsMax = affordableSeeds(tested, value);
  if (seedsMin > seedsMax) return undefined;
  const runsOf = async (seeds: number) => {
    if (seeds > SEEDS_MAX || !tested.affords([value], seeds)) return undefined;
    await tested.test([value], seeds);
    return tested.replications(value);
  };
  const judgement = await check(tested.limits, runsOf, {
    seedsMax,
    seedsMin: seedsMin > 0 ? seedsMax : 0,
    isProvisional,
  });
  if (judgement === undefined) return undefined;
  const seeds = judgement.runs.length;
  const shortfall = expectedShortfall(tested, value, Math.max(seeds, PROOF_SEEDS));
  const mayPass = judgement.state === "met" || needsMoreSeeds(tested, value, judgement, prefersStep);
  const passes = mayPass && tested.exclusionAt(value) === undefined;
  const whole = passes && !isProvisional ? await tested.confirm?.(value) : undefined;
  if (whole === undefined) return { ...shortfall, passes, seeds };
  if (whole.open.length === 0) return { ...shortfall, passes, seeds: whole.seeds };
  tested.refutation = { x: value, open: whole.open };
  const failingBudgets = whole.open.map((verdict) => ({
    id: verdict.id,
    excess: excessOfBounds(verdict).log,
  }));
  const worstExcess = Math.max(...failingBudgets.map(({ excess }) => excess));
  // A budget that only longer runs miss does not tell how far the next step has to go.
  return { failingBudgets, worstExcess: worstExcess > 0 ? worstExcess : Number.NaN, passes: false, seeds };
}

/** Whether the search's seeds leave a value open that the whole check is expected to pass with its further seeds. */
function needsMoreSeeds(
  tested: SearchRuns<SearchSpace>,
  value: number,
  { state }: Judgement,
  prefersStep: boolean,
): boolean {
  if (state !== "undecided" && state !== "untested") return false;
  const ownSeeds = affordableSeeds(tested, value);
  if (prefersStep && !areRunsTooShort(tested, value, ownSeeds)) return false;
  const seeds = seedsOfWholeCheck(tested, value);
  return seeds > ownSeeds && expectedShortfall(tested, value, seeds).failingBudgets.length === 0;
}

/** The most seeds that a proof can rest on. Those of a whole check do not count towards the runs of the search. */
function seedsOfWholeCheck(tested: SearchRuns<SearchSpace>, value: number): number {
  if (tested.confirm === undefined) return affordableSeeds(tested, value);
  return Math.max(...looksFor(tested.replications(value)[0]?.events ?? 0));
}

/** Whether the command sets no limit on runs, and a value can get as many seeds as in `hongbao check`. */
const hasRunsToSpare = (tested: SearchRuns<SearchSpace>, value: number): boolean =>
  tested.spareRuns > 0 && tested.affords([value], SEEDS_MAX);

const affordableSeeds = (tested: SearchRuns<SearchSpace>, value: number): number =>
  hasRunsToSpare(tested, value) ? SEEDS_MAX : PROOF_SEEDS;

/** Forecasts a check with this many runs like those at hand. That only tells where to try next. */
function expectedShortfall(
  tested: SearchRuns<SearchSpace>,
  value: number,
  seeds = affordableSeeds(tested, value),
): Shortfall {
  const budgets = forecast(tested.limits, tested.replications(value), seeds).map((verdict) => ({
    id: verdict.id,
    excess: excessOfBounds(verdict).log,
    passes: verdict.verdict === "pass",
  }));
  return {
    worstExcess: Math.max(...budgets.map(({ excess }) => excess)),
    failingBudgets: budgets.filter(({ passes }) => !passes),
  };
}
