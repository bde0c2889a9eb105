import { least } from "d3-array";
import type { Grid } from "./grid.ts";

/** Mixes whose costs differ by less than this share count as equal. */
export const TOLERANCE = 0.01;

export function cheapestOf(costs: Float64Array, mixes: readonly number[]): number | undefined {
  return least(mixes, (mix) => costAt(costs, mix));
}

export function costAt(costs: Float64Array, mix: number): number {
  return costs[mix] ?? Number.POSITIVE_INFINITY;
}

/** The undecided mixes below a cost. A bad mix misses a budget, and so rules out every mix that has no larger value. */
export function openMixes(
  grid: Grid,
  costs: Float64Array,
  costMax: number,
  badMixes: readonly number[],
): number[] {
  const isRuledOut = new Uint8Array(grid.size);
  for (const mix of badMixes) isRuledOut[mix] = 1;
  forEachNeighbour(grid, "larger", (mix, largerMix) => {
    if (isRuledOut[largerMix] === 1) isRuledOut[mix] = 1;
  });
  const mixes: number[] = [];
  for (let mix = 0; mix < grid.size; mix++)
    if (isRuledOut[mix] === 0 && costAt(costs, mix) < costMax) mixes.push(mix);
  return mixes;
}

/**
 * The mix to test next, as in a binary search in several dimensions. If a mix passes, that decides all mixes that cost at least as much.
 * If it fails, that decides all mixes without a larger value. The best mix decides most in the worse of these two cases.
 */
export function nextMix(
  grid: Grid,
  costs: Float64Array,
  undecidedMixes: readonly number[],
): number | undefined {
  const countsUpTo = countsWithoutLargerValue(grid, undecidedMixes);
  const mixesByCost = undecidedMixes.toSorted((a, b) => costAt(costs, a) - costAt(costs, b) || a - b);
  let best: { mix: number; decidedMin: number; decidedMax: number } | undefined;
  let cheaperCount = 0;
  let previousCost: number | undefined;
  for (const [index, mix] of mixesByCost.entries()) {
    const cost = costAt(costs, mix);
    if (cost !== previousCost) cheaperCount = index;
    previousCost = cost;
    const decidedByPass = mixesByCost.length - cheaperCount;
    const decidedByFailure = countsUpTo[mix] ?? 0;
    const decidedMin = Math.min(decidedByPass, decidedByFailure);
    const decidedMax = Math.max(decidedByPass, decidedByFailure);
    if (
      best === undefined ||
      decidedMin > best.decidedMin ||
      (decidedMin === best.decidedMin && decidedMax > best.decidedMax)
    )
      best = { mix, decidedMin, decidedMax };
  }
  return best?.mix;
}

/** For each mix of the grid, how many of some mixes have no larger value. These are prefix sums along every axis. */
function countsWithoutLargerValue(grid: Grid, mixes: readonly number[]): Float64Array {
  const counts = new Float64Array(grid.size);
  for (const mix of mixes) counts[mix] = 1;
  forEachNeighbour(grid, "smaller", (mix, smallerMix) => {
    counts[mix] = (counts[mix] ?? 0) + (counts[smallerMix] ?? 0);
  });
  return counts;
}

/** Axis by axis, visits each mix with its smaller or larger neighbour. The neighbour is visited first, so that a value can spread along the axis. */
function forEachNeighbour(
  grid: Grid,
  side: "smaller" | "larger",
  visit: (mix: number, neighbour: number) => void,
): void {
  // The numbers of two neighbours on the axis differ by this much.
  let stride = 1;
  for (const { values } of grid.axes) {
    for (let i = 0; i < grid.size; i++) {
      const mix = side === "smaller" ? i : grid.size - 1 - i;
      const index = Math.floor(mix / stride) % values.length;
      if (side === "smaller" && index > 0) visit(mix, mix - stride);
      if (side === "larger" && index < values.length - 1) visit(mix, mix + stride);
    }
    stride *= values.length;
  }
}
