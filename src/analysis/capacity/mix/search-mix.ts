import { isExcessKnown, type Judged } from "../../experiment/excess.ts";
import { LIMIT_SEEDS } from "../../search/limit/search.ts";
import type { SearchRuns } from "../../search/limit/tested.ts";
import { checkAt, STEP_MARGIN, TRIES } from "../proof.ts";
import type { Grid } from "./grid.ts";
import { cheapestOf, costAt, nextMix, openMixes, TOLERANCE } from "./next-mix.ts";

export interface FoundMix {
  /** found: cheaper mixes break a budget; all hold: even the smallest mix passes; none holds: even the largest mix fails. */
  status: "found" | "all hold" | "none holds" | "no data";
  cheapest?: number;
  /** Lower bound for the cost of a mix that meets all budgets. */
  atLeast?: number;
  proven?: { x: number; seeds: number };
  notes: string[];
}

/** A budget fails for certain if its figure exceeds the limit by this many times the scatter between seeds. */
const SURE = 3;

/**
 * Searches for the cheapest mix that meets all budgets. It assumes that larger values never make things worse. It first finds the minimum of each
 * value, with all others at their maximum. Then it repeatedly tests the mix that decides most others. All mixes that the answer depends on
 * are tested with several seeds, the same for all mixes; if these contradict a result, the search continues.
 *
 * @param whyTooLarge why a mix opens too many connections. If the largest mix fails and does so, only the other mixes are searched.
 */
export async function searchMix(
  tested: SearchRuns<Grid>,
  costs: Float64Array,
  whyTooLarge: (x: number) => string | undefined = () => undefined,
): Promise<FoundMix> {
  const status = await checkEndsOfRange(tested);
  if (status === "all hold") return { status, notes: [], cheapest: 0, atLeast: costAt(costs, 0) };
  if (status === "found") {
    await findFloors(tested);
    return cheapestMix(tested, costs, () => false);
  }
  const why = whyTooLarge(tested.span.top);
  if (why === undefined) return { status, notes: [] };
  const found = await cheapestMix(
    tested,
    without(tested.span, costs, tested.span.top),
    (x) => whyTooLarge(x) !== undefined,
  );
  return {
    ...found,
    status: found.status === "none holds" ? status : found.status,
    notes: [...found.notes, `mixes that open too many connections are left out. In the largest mix, ${why}`],
  };
}

/** Takes a mix and all larger mixes out of a search, by giving them an infinite cost. */
const without = (grid: Grid, costs: Float64Array, mix: number): Float64Array =>
  costs.map((cost, x) => (Number.isFinite(cost) && grid.isWithin(mix, x) ? Number.POSITIVE_INFINITY : cost));

const TOO_FEW_RUNS = "there were too few runs to rule out all cheaper mixes: raise --runs";

async function cheapestMix(
  tested: SearchRuns<Grid>,
  allCosts: Float64Array,
  isTooLarge: (x: number) => boolean,
): Promise<FoundMix> {
  const grid = tested.span;
  let costs = allCosts;
  for (;;) {
    const { good, bad } = knownOf(tested, costs);
    const best = cheapestOf(costs, good) ?? grid.top;
    const open = openMixes(grid, costs, (1 - TOLERANCE) * costAt(costs, best), bad);
    const next = nextMix(grid, costs, open);
    if (next !== undefined && isTooLarge(next)) {
      costs = without(grid, costs, next);
      continue;
    }
    if (good.length === 0 && next === undefined) return { status: "none holds", notes: [] };
    const wanted = next === undefined ? mixesToConfirm(tested, costs, best) : { places: [next], seeds: 1 };
    const isEnough = wanted === undefined;
    if (!isEnough && tested.affords(wanted.places, wanted.seeds, next === undefined ? 0 : LIMIT_SEEDS)) {
      await tested.test(wanted.places, wanted.seeds);
      continue;
    }
    if (good.length === 0) return { status: "no data", notes: [TOO_FEW_RUNS] };
    // If the runs are used up, a mix tested with several seeds is preferred to one tested with a single seed.
    const cheapest = isEnough
      ? best
      : (cheapestOf(
          costs,
          good.filter((x) => isSure(tested, x)),
        ) ?? best);
    const proven = await prove(tested, cheapest);
    // The proof runs more seeds, with which the mix may fail.
    if (!holdsAt(tested, cheapest)) continue;
    const left = openMixes(grid, costs, costAt(costs, cheapest), knownOf(tested, costs).bad);
    const atLeast = left.reduce((least, x) => Math.min(least, costAt(costs, x)), costAt(costs, cheapest));
    return {
      status: "found",
      cheapest,
      atLeast,
      ...(proven === undefined ? {} : { proven }),
      notes: isEnough ? [] : [TOO_FEW_RUNS],
    };
  }
}

/** Checks that the largest mix meets all budgets, and the smallest does not. */
async function checkEndsOfRange(tested: SearchRuns<Grid>): Promise<FoundMix["status"]> {
  const { top } = tested.span;
  for (const seeds of [1, LIMIT_SEEDS]) {
    await tested.test([0, top], seeds);
    if (tested.holds(top) && !tested.holds(0)) return "found";
  }
  if (tested.holds(0)) return "all hold";
  return tested.breaks(top) ? "none holds" : "no data";
}

/** Finds the minimum of each value, with all others at their maximum, by a binary search on all axes at once. */
async function findFloors(tested: SearchRuns<Grid>): Promise<void> {
  const grid = tested.span;
  const ends = grid.axes.map(({ values }) => ({ bad: -1, good: values.length - 1 }));
  const most = grid.placesOf(grid.top);
  for (;;) {
    const halves = ends.flatMap((end, axis) => {
      const middle = Math.floor((end.bad + end.good) / 2);
      return end.good - end.bad > 1 ? [{ end, middle, x: grid.at(most.with(axis, middle)) }] : [];
    });
    const all = halves.map(({ x }) => x);
    if (all.length === 0 || !tested.affords(all, 1, 2 * LIMIT_SEEDS)) break;
    await tested.test(all, 1);
    for (const { end, middle, x } of halves) {
      if (tested.holds(x)) end.good = middle;
      else end.bad = middle;
    }
  }
  const corner = grid.at(ends.map(({ good }) => good));
  if (tested.affords([corner], 1)) await tested.test([corner], 1);
}

/** The failure of a mix that is out of the search says nothing about smaller mixes. */
function knownOf(tested: SearchRuns<Grid>, costs: Float64Array): { good: number[]; bad: number[] } {
  const good = tested.values.filter((x) => holdsAt(tested, x));
  return { good, bad: tested.values.filter((x) => !good.includes(x) && Number.isFinite(costAt(costs, x))) };
}

const isSure = (tested: SearchRuns<Grid>, x: number): boolean => tested.replications(x).length >= LIMIT_SEEDS;

/** Whether a mix meets all budgets. With few seeds, their known deviation from the mean is subtracted. */
export function holdsAt(tested: SearchRuns<Grid>, x: number): boolean {
  if (isSure(tested, x)) return tested.holds(x);
  return tested.binding.every((judged) => {
    const { excess } = tested.reading(judged, x);
    return Number.isFinite(excess.log) ? excess.log <= seedDeviation(tested, judged, x) : excess.plain <= 0;
  });
}

/**
 * The deviation of a mix's seeds from the mean, as a logarithm. The same seeds deviate similarly in all mixes, so it is measured at a mix
 * with more seeds: the one closest to the limit.
 */
function seedDeviation(tested: SearchRuns<Grid>, judged: Judged, x: number): number {
  const seeds = tested.replications(x).length;
  const all = tested.values
    .filter((other) => isSure(tested, other))
    .map((other) => ({
      few: tested.reading(judged, other, seeds).excess.log,
      many: tested.reading(judged, other).excess.log,
    }))
    .filter(({ few, many }) => Number.isFinite(few) && Number.isFinite(many))
    .sort((a, b) => Math.abs(a.many) - Math.abs(b.many));
  const [closest] = all;
  return closest === undefined ? 0 : closest.few - closest.many;
}

/**
 * Mixes that the answer depends on and that need more seeds: the mix itself; the mixes with one smaller value, which show what fails; and
 * the mixes that exclude cheaper ones, unless they are far beyond a limit.
 */
function mixesToConfirm(
  tested: SearchRuns<Grid>,
  costs: Float64Array,
  best: number,
): { places: number[]; seeds: number } | undefined {
  const grid = tested.span;
  const isShort = (x: number) => !isSure(tested, x);
  const fewer = grid.axes.flatMap((_, axis) => grid.beside(best, axis, -1) ?? []);
  // A single seed may already show that a smaller value is enough.
  const unseen = fewer.filter((x) => tested.replications(x).length === 0);
  if (unseen.length > 0) return { places: unseen, seeds: 1 };
  const beside = [best, ...fewer].filter(isShort);
  if (beside.length > 0) return { places: beside, seeds: LIMIT_SEEDS };
  const { bad } = knownOf(tested, costs);
  const sure = bad.filter((x) => !isShort(x) || isClear(tested, x, best, fewer));
  const open = openMixes(grid, costs, (1 - TOLERANCE) * costAt(costs, best), sure);
  const needed = bad.find((x) => !sure.includes(x) && open.some((mix) => grid.isWithin(mix, x)));
  return needed === undefined ? undefined : { places: [needed], seeds: LIMIT_SEEDS };
}

/** Whether a mix that fails with few seeds would also fail with more, because it is far enough beyond a limit. */
function isClear(tested: SearchRuns<Grid>, x: number, best: number, beside: readonly number[]): boolean {
  return tested.binding.some((judged) => {
    const { excess } = tested.reading(judged, x);
    if (!isExcessKnown(excess) || excess.plain <= 0) return false;
    const apart = beside.map((other) => scatterBetween(tested, judged, best, other)).filter(Number.isFinite);
    return !(excess.log - seedDeviation(tested, judged, x) <= SURE * Math.max(0, ...apart));
  });
}

/** Standard deviation between seeds of the difference of a budget's figure between two mixes, as a logarithm. */
function scatterBetween(tested: SearchRuns<Grid>, judged: Judged, a: number, b: number): number {
  const seeds = Math.min(tested.replications(a).length, tested.replications(b).length);
  const steps = Array.from(
    { length: seeds },
    (_, seed) => tested.ofSeed(judged, a, seed).log - tested.ofSeed(judged, b, seed).log,
  );
  const mean = steps.reduce((sum, step) => sum + step, 0) / seeds;
  return Math.sqrt(steps.reduce((sum, step) => sum + (step - mean) ** 2, 0) / (seeds - 1));
}

/**
 * The cheapest mix, or a slightly larger one, that passes all budgets as in a check, with more seeds and their confidence.
 */
async function prove(tested: SearchRuns<Grid>, best: number): Promise<FoundMix["proven"]> {
  let x = best;
  for (let attempt = 0; attempt < TRIES; attempt++) {
    const proof = await checkAt(tested, x);
    if (proof === undefined) return undefined;
    if (proof.passes) return { x, seeds: proof.seeds };
    x = enlargedMix(tested, x, proof.failingBudgets);
  }
  return undefined;
}

/** Enlarges each value by the steps that the failing budgets seem to need; if that is unknown, every value by one step. */
function enlargedMix(
  tested: SearchRuns<Grid>,
  x: number,
  short: readonly { id: string; excess: number }[],
): number {
  const grid = tested.span;
  const steps = grid.axes.map((_, axis) => {
    const less = grid.beside(x, axis, -1);
    const needs = short.flatMap(({ id, excess }) => {
      const budget = tested.binding.find((judged) => judged.id === id);
      if (budget === undefined || less === undefined || tested.reading(budget, less).excess.plain <= 0)
        return [];
      const gain = tested.reading(budget, less).excess.log - tested.reading(budget, x).excess.log;
      const count = Math.ceil((STEP_MARGIN * Math.max(0, excess)) / gain);
      return count > 0 && Number.isFinite(count) ? [count] : [];
    });
    return Math.max(0, ...needs);
  });
  const isKnown = steps.some((count) => count > 0);
  return grid.at(
    grid
      .placesOf(x)
      .map((at, axis) =>
        Math.min(at + (isKnown ? (steps[axis] ?? 0) : 1), (grid.axes[axis]?.values.length ?? 1) - 1),
      ),
  );
}
