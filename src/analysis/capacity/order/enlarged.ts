/** Counts of sizes that can be bought: whole steps, within the limits of the scenario. */
import { countIn, type Layout, type Layouts, withCounts } from "./layout.ts";
import type { Size } from "./sizes.ts";

/** Amounts, such as bandwidths, are bought in this share of today's. Finer steps end so near a budget's limit that checks take long. */
const AMOUNT_GRAIN = 0.1;

export function roundedUp({ unit, today }: Size, count: number): number {
  const grain = unit || AMOUNT_GRAIN * today;
  return Number((grain * Math.ceil(count / grain - 1e-9)).toPrecision(12));
}

/** The larger count if there is none between the two. */
export function halfway(size: Size, low: number, high: number): number {
  const middle = roundedUp(size, (low + high) / 2);
  return middle > low ? Math.min(middle, high) : high;
}

/** Raises a size to a count, or as far as the scenario accepts: a key may have a maximum. */
export function enlarged(layouts: Layouts, layout: Layout, size: Size, wanted: number): Layout {
  const withCount = (count: number) => withCounts(layout, [size], () => count);
  let low = countIn(layout, size);
  let high = roundedUp(size, wanted);
  if (wanted <= low) return layout;
  if (layouts.isValid(withCount(high))) return withCount(high);
  for (let middle = halfway(size, low, high); middle < high; middle = halfway(size, low, high))
    if (layouts.isValid(withCount(middle))) low = middle;
    else high = middle;
  return withCount(low);
}
