import { least, min } from "d3-array";
import { isExcessKnown, type Judged } from "../../experiment/excess.ts";
import { LIMIT_SEEDS } from "../../search/limit/search.ts";
import type { SearchRuns } from "../../search/limit/tested.ts";
import { checkAt, type Proof, type Proven, STEP_MARGIN, TRIES } from "../proof.ts";
import type { Grid } from "./grid.ts";
import { cheapestOf, costAt, nextMix, openMixes, TOLERANCE } from "./next-mix.ts";

export interface FoundMix {
  /** found: cheaper mixes miss a budget; all hold: even the smallest mix passes; none holds: even the largest mix fails. */
  status: "found" | "all hold" | "none holds" | "no data";
  cheapest?: number;
  /** Lower bound for the cost of a mix that meets all budgets. */
  atLeast?: number;
  proven?: Proven;
  notes: string[];
}

/** Mixes, and the number of seeds that each is to get. */
interface WantedRuns {
  readonly mixes: number[];
  readonly seeds: number;
}

/** What the search does next. */
type Step =
  | ({ readonly kind: "test" } & WantedRuns)
  | { readonly kind: "leave out"; readonly mix: number }
  | { readonly kind: "prove"; readonly mix: number; readonly notes: string[] }
  | { readonly kind: "give up"; readonly result: FoundMix };

/** A budget is clearly missed if its metric exceeds the limit by this many times the scatter between seeds. */
const CLEAR_MISS_SCATTERS = 3;

const TOO_FEW_RUNS = "there were too few runs to rule out all cheaper mixes: raise --runs";

/**
 * Searches for the cheapest mix that meets all budgets. A mix is its number in the grid; a *good* mix meets all budgets. The search assumes that
 * larger values never make things worse. It first finds the minimum of each value, with all others at their maximum. Then it repeatedly tests the
 * mix that decides most others. All mixes that the result depends on are tested with several seeds; if these change a verdict, the search goes on.
 *
 * @param whyTooLarge why a mix opens too many connections. If the largest mix fails and does so, only the other mixes are searched.
 */
export async function searchMix(
  tested: SearchRuns<Grid>,
  costs: Float64Array,
  whyTooLarge: (mix: number) => string | undefined = () => undefined,
): Promise<FoundMix> {
  const grid = tested.span;
  const status = await checkEndsOfRange(tested);
  if (status === "all hold") return { status, notes: [], cheapest: 0, atLeast: costAt(costs, 0) };
  if (status === "found") {
    await findMinima(tested);
    return cheapestMix(tested, costs, () => false);
  }
  const why = whyTooLarge(grid.top);
  if (why === undefined) return { status, notes: [] };
  const found = await cheapestMix(
    tested,
    costsWithout(grid, costs, grid.top),
    (mix) => whyTooLarge(mix) !== undefined,
  );
  return {
    ...found,
    status: found.status === "none holds" ? status : found.status,
    notes: [...found.notes, `mixes that open too many connections are left out. In the largest mix, ${why}`],
  };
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

/** Finds the minimum of each value, with all others at their maximum, by a binary search on all axes at once. Then tests the mix of these minima. */
async function findMinima(tested: SearchRuns<Grid>): Promise<void> {
  const grid = tested.span;
  const largestIndexes = grid.placesOf(grid.top);
  const brackets = largestIndexes.map((index, axis) => ({ axis, bad: -1, good: index }));
  for (;;) {
    const probes = brackets
      .filter(({ good, bad }) => good - bad > 1)
      .map((bracket) => {
        const middle = Math.floor((bracket.bad + bracket.good) / 2);
        return { bracket, middle, mix: grid.at(largestIndexes.with(bracket.axis, middle)) };
      });
    const mixes = probes.map(({ mix }) => mix);
    if (mixes.length === 0 || !tested.affords(mixes, 1, 2 * LIMIT_SEEDS)) break;
    await tested.test(mixes, 1);
    for (const { bracket, middle, mix } of probes) {
      if (tested.holds(mix)) bracket.good = middle;
      else bracket.bad = middle;
    }
  }
  const mixOfMinima = grid.at(brackets.map(({ good }) => good));
  if (tested.affords([mixOfMinima], 1)) await tested.test([mixOfMinima], 1);
}

async function cheapestMix(
  tested: SearchRuns<Grid>,
  allCosts: Float64Array,
  isTooLarge: (mix: number) => boolean,
): Promise<FoundMix> {
  let costs = allCosts;
  for (;;) {
    const step = nextStep(tested, costs, isTooLarge);
    if (step.kind === "give up") return step.result;
    if (step.kind === "leave out") costs = costsWithout(tested.span, costs, step.mix);
    else if (step.kind === "test") await tested.test(step.mixes, step.seeds);
    else {
      const { mix: cheapest, notes } = step;
      const proven = await proveMix(tested, cheapest);
      // The proof runs more seeds, with which the mix may miss a budget.
      if (!holdsAt(tested, cheapest)) continue;
      const atLeast = lowestPossibleCost(tested, costs, cheapest);
      return proven
        ? { status: "found", cheapest, atLeast, proven, notes }
        : { status: "found", cheapest, atLeast, notes };
    }
  }
}

/** While a cheaper mix may be good, it is tested with one seed. Then the mixes that the result rests on get more seeds, and at last it is proven. */
function nextStep(tested: SearchRuns<Grid>, costs: Float64Array, isTooLarge: (mix: number) => boolean): Step {
  const grid = tested.span;
  const { goodMixes, badMixes } = testedMixes(tested, costs);
  const best = cheapestOf(costs, goodMixes) ?? grid.top;
  const candidate = nextMix(
    grid,
    costs,
    openMixes(grid, costs, (1 - TOLERANCE) * costAt(costs, best), badMixes),
  );
  if (candidate !== undefined) {
    if (isTooLarge(candidate)) return { kind: "leave out", mix: candidate };
    if (tested.affords([candidate], 1, LIMIT_SEEDS)) return { kind: "test", mixes: [candidate], seeds: 1 };
  } else {
    if (goodMixes.length === 0) return { kind: "give up", result: { status: "none holds", notes: [] } };
    const confirmation = runsToConfirm(tested, costs, best);
    if (confirmation === undefined) return { kind: "prove", mix: best, notes: [] };
    if (tested.affords(confirmation.mixes, confirmation.seeds)) return { kind: "test", ...confirmation };
  }

  // The runs are used up. A mix that was good with all seeds is preferred to a cheaper one that had a single seed.
  if (goodMixes.length === 0)
    return { kind: "give up", result: { status: "no data", notes: [TOO_FEW_RUNS] } };
  const confirmedMixes = goodMixes.filter((mix) => hasAllSeeds(tested, mix));
  return { kind: "prove", mix: cheapestOf(costs, confirmedMixes) ?? best, notes: [TOO_FEW_RUNS] };
}

/** Takes a mix and all larger mixes out of a search, by giving them an infinite cost. */
const costsWithout = (grid: Grid, costs: Float64Array, smallestMix: number): Float64Array =>
  costs.map((cost, mix) =>
    Number.isFinite(cost) && grid.isWithin(smallestMix, mix) ? Number.POSITIVE_INFINITY : cost,
  );

/** A mix that was taken out of the search does not count as bad, because its miss says nothing about smaller mixes. */
function testedMixes(
  tested: SearchRuns<Grid>,
  costs: Float64Array,
): { goodMixes: number[]; badMixes: number[] } {
  const goodMixes = tested.values.filter((mix) => holdsAt(tested, mix));
  const badMixes = tested.values.filter(
    (mix) => !goodMixes.includes(mix) && Number.isFinite(costAt(costs, mix)),
  );
  return { goodMixes, badMixes };
}

/** The cost of the cheapest mix that no run has ruled out. */
function lowestPossibleCost(tested: SearchRuns<Grid>, costs: Float64Array, cheapest: number): number {
  const cost = costAt(costs, cheapest);
  const cheaperMixes = openMixes(tested.span, costs, cost, testedMixes(tested, costs).badMixes);
  return min(cheaperMixes, (mix) => costAt(costs, mix)) ?? cost;
}

const hasAllSeeds = (tested: SearchRuns<Grid>, mix: number): boolean =>
  tested.replications(mix).length >= LIMIT_SEEDS;

/** Whether a mix meets all budgets. With few seeds, their known deviation from the mean is subtracted. */
export function holdsAt(tested: SearchRuns<Grid>, mix: number): boolean {
  if (hasAllSeeds(tested, mix) || tested.exclusionAt(mix)) return tested.holds(mix);
  return tested.binding.every((budget) => {
    const { excess } = tested.reading(budget, mix);
    return Number.isFinite(excess.log) ? excess.log <= seedDeviation(tested, budget, mix) : excess.plain <= 0;
  });
}

/**
 * The deviation of a mix's few seeds from the mean, as a logarithm. The same seeds deviate similarly in all mixes, so it is measured at a mix
 * with all seeds: the one closest to the budget's limit.
 */
function seedDeviation(tested: SearchRuns<Grid>, budget: Judged, mix: number): number {
  const seeds = tested.replications(mix).length;
  const excesses = tested.values
    .filter((other) => hasAllSeeds(tested, other))
    .map((other) => ({
      withFewSeeds: tested.reading(budget, other, seeds).excess.log,
      withAllSeeds: tested.reading(budget, other).excess.log,
    }))
    .filter(
      ({ withFewSeeds, withAllSeeds }) => Number.isFinite(withFewSeeds) && Number.isFinite(withAllSeeds),
    );
  const closest = least(excesses, ({ withAllSeeds }) => Math.abs(withAllSeeds));
  return closest === undefined ? 0 : closest.withFewSeeds - closest.withAllSeeds;
}

/**
 * The next runs that the result needs; undefined if it needs no more. All seeds are needed for the best mix, for its neighbours with one
 * smaller value, which show why less is not enough, and for each bad mix that rules out cheaper ones, unless its miss is clear.
 */
function runsToConfirm(tested: SearchRuns<Grid>, costs: Float64Array, best: number): WantedRuns | undefined {
  const grid = tested.span;
  const neighbours = grid.axes.flatMap((_, axis) => grid.beside(best, axis, -1) ?? []);
  // A single seed may already show that a smaller value is enough.
  const untestedNeighbours = neighbours.filter((mix) => tested.replications(mix).length === 0);
  if (untestedNeighbours.length > 0) return { mixes: untestedNeighbours, seeds: 1 };
  const unconfirmedMixes = [best, ...neighbours].filter((mix) => !hasAllSeeds(tested, mix));
  if (unconfirmedMixes.length > 0) return { mixes: unconfirmedMixes, seeds: LIMIT_SEEDS };

  const { badMixes } = testedMixes(tested, costs);
  const certainMisses = badMixes.filter(
    (mix) => hasAllSeeds(tested, mix) || isClearMiss(tested, mix, best, neighbours),
  );
  const cheaperMixes = openMixes(grid, costs, (1 - TOLERANCE) * costAt(costs, best), certainMisses);
  const doubtfulMiss = badMixes.find(
    (mix) =>
      !certainMisses.includes(mix) && cheaperMixes.some((cheaperMix) => grid.isWithin(cheaperMix, mix)),
  );
  return doubtfulMiss === undefined ? undefined : { mixes: [doubtfulMiss], seeds: LIMIT_SEEDS };
}

/** Whether a mix that misses a budget with few seeds would also miss it with more. The scatter is measured between the best mix and its neighbours. */
function isClearMiss(
  tested: SearchRuns<Grid>,
  mix: number,
  best: number,
  neighbours: readonly number[],
): boolean {
  if (tested.exclusionAt(mix)) return true;
  return tested.binding.some((budget) => {
    const { excess } = tested.reading(budget, mix);
    if (!isExcessKnown(excess) || excess.plain <= 0) return false;
    const scatters = neighbours.map((neighbour) => scatterBetween(tested, budget, best, neighbour));
    const scatter = Math.max(0, ...scatters.filter(Number.isFinite));
    const mayBeChance = excess.log - seedDeviation(tested, budget, mix) <= CLEAR_MISS_SCATTERS * scatter;
    return !mayBeChance;
  });
}

/** Standard deviation between seeds of the difference of a budget's metric between two mixes, as a logarithm. */
function scatterBetween(tested: SearchRuns<Grid>, budget: Judged, a: number, b: number): number {
  const seeds = Math.min(tested.replications(a).length, tested.replications(b).length);
  const differences = Array.from(
    { length: seeds },
    (_, seed) => tested.ofSeed(budget, a, seed).log - tested.ofSeed(budget, b, seed).log,
  );
  const mean = differences.reduce((sum, difference) => sum + difference, 0) / seeds;
  return Math.sqrt(differences.reduce((sum, difference) => sum + (difference - mean) ** 2, 0) / (seeds - 1));
}

/** The cheapest mix, or a slightly larger one, that passes a check. */
async function proveMix(tested: SearchRuns<Grid>, cheapest: number): Promise<Proven | undefined> {
  let mix = cheapest;
  for (let attempt = 0; attempt < TRIES; attempt++) {
    const proof = await checkAt(tested, mix);
    if (proof === undefined) return undefined;
    if (proof.passes) return { x: mix, seeds: proof.seeds };
    mix = enlargedMix(tested, mix, proof);
  }
  return undefined;
}

/** Enlarges each value by the steps that the failing budgets seem to need; if that is unknown, every value by one step. */
function enlargedMix(tested: SearchRuns<Grid>, mix: number, proof: Proof): number {
  const grid = tested.span;
  const neededSteps = grid.axes.map((_, axis) => stepsNeededOn(axis, tested, mix, proof));
  const steps = neededSteps.some((count) => count > 0) ? neededSteps : neededSteps.map(() => 1);
  const largestIndexes = grid.placesOf(grid.top);
  return grid.at(
    grid.placesOf(mix).map((index, axis) => Math.min(index + (steps[axis] ?? 0), largestIndexes[axis] ?? 0)),
  );
}

/** An axis helps a budget if one step less on it misses that budget. Each further step is expected to gain as much as that last one did. */
function stepsNeededOn(
  axis: number,
  tested: SearchRuns<Grid>,
  mix: number,
  { failingBudgets }: Proof,
): number {
  const smallerMix = tested.span.beside(mix, axis, -1);
  if (smallerMix === undefined) return 0;
  let mostSteps = 0;
  for (const { id, excess } of failingBudgets) {
    const budget = tested.binding.find((requiredBudget) => requiredBudget.id === id);
    if (budget === undefined || tested.reading(budget, smallerMix).excess.plain <= 0) continue;
    const gainPerStep =
      tested.reading(budget, smallerMix).excess.log - tested.reading(budget, mix).excess.log;
    const steps = Math.ceil((STEP_MARGIN * Math.max(0, excess)) / gainPerStep);
    if (Number.isFinite(steps) && steps > mostSteps) mostSteps = steps;
  }
  return mostSteps;
}
