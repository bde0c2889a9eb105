import { least } from "d3-array";
import type { Grid } from "./grid.ts";

/** Mixes whose costs differ by less than this share count as equal. */
export const TOLERANCE = 0.01;

/** The cheapest mix that meets all budgets. */
export function cheapestOf(costs: Float64Array, good: readonly number[]): number | undefined {
  return least(good, (x) => costAt(costs, x));
}

export function costAt(costs: Float64Array, x: number): number {
  return costs[x] ?? Number.POSITIVE_INFINITY;
}

/** Undecided mixes that cost less than `below`: no failing mix has values that are all at least as large. */
export function openMixes(grid: Grid, costs: Float64Array, below: number, bad: readonly number[]): number[] {
  const isBad = new Uint8Array(grid.size);
  for (const x of bad) isBad[x] = 1;
  // A mix fails if a mix with a larger value fails.
  forEachAxis(
    grid,
    (x, stride) => {
      if (isBad[x + stride] === 1) isBad[x] = 1;
    },
    "down",
  );
  const open: number[] = [];
  for (let x = 0; x < grid.size; x++) if (isBad[x] === 0 && costAt(costs, x) < below) open.push(x);
  return open;
}

/**
 * The mix whose run decides most mixes. If it passes, all mixes that cost as much are excluded; if it fails, all mixes without a larger
 * value. It returns the mix that leaves the fewest undecided mixes in the worse case, like a binary search in several dimensions.
 */
export function nextMix(grid: Grid, costs: Float64Array, open: readonly number[]): number | undefined {
  const within = new Float64Array(grid.size);
  for (const x of open) within[x] = 1;
  forEachAxis(
    grid,
    (x, stride) => {
      within[x] = (within[x] ?? 0) + (within[x - stride] ?? 0);
    },
    "up",
  );
  const byCost = [...open].sort((a, b) => costAt(costs, a) - costAt(costs, b) || a - b);
  let best: { x: number; worse: number; better: number } | undefined;
  let cheaper = 0;
  for (const [i, x] of byCost.entries()) {
    if (costAt(costs, x) > costAt(costs, byCost[cheaper] ?? x)) cheaper = i;
    const ifGood = byCost.length - cheaper;
    const ifBad = within[x] ?? 0;
    const worse = Math.min(ifGood, ifBad);
    const better = Math.max(ifGood, ifBad);
    if (best === undefined || worse > best.worse || (worse === best.worse && better > best.better))
      best = { x, worse, better };
  }
  return best?.x;
}

/** Visits each mix once for each axis, with the distance to its neighbour on that axis: the smaller one (up) or the larger one (down). */
function forEachAxis(grid: Grid, visit: (x: number, stride: number) => void, direction: "up" | "down"): void {
  let stride = 1;
  for (const { values } of grid.axes) {
    const { length } = values;
    for (let i = 0; i < grid.size; i++) {
      const x = direction === "up" ? i : grid.size - 1 - i;
      const at = Math.floor(x / stride) % length;
      if (direction === "up" ? at > 0 : at < length - 1) visit(x, stride);
    }
    stride *= length;
  }
}
