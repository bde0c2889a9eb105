/** Counts of sizes that can be bought: whole steps, within the limits of the scenario. */
import { AMOUNT_GRAIN, countIn, type Layout, type Layouts, withCounts } from "./layout.ts";
import type { Size } from "./size.ts";

export function roundedUp({ unit, today, isLimit }: Size, count: number): number {
  // Somebody has to ask for a higher limit, so it gets two digits.
  const grain = isLimit
    ? Math.max(unit, 10 ** (Math.floor(Math.log10(count)) - 1))
    : unit || AMOUNT_GRAIN * today;
  return Number((grain * Math.ceil(count / grain - 1e-9)).toPrecision(12));
}

/** The larger count if there is none between the two. */
function halfway(size: Size, low: number, high: number): number {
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

/** Raises several sizes. Reading a scenario takes time, so one reading accepts all of them, if it can. */
export function enlargedAll(layouts: Layouts, layout: Layout, wanted: ReadonlyMap<Size, number>): Layout {
  const grown = [...wanted].filter(([size, count]) => count > countIn(layout, size));
  if (grown.length === 0) return layout;
  const all = new Map([...layout, ...grown.map(([size, count]) => [size, roundedUp(size, count)] as const)]);
  if (layouts.isValid(all)) return all;
  return grown.reduce((larger, [size, count]) => enlarged(layouts, larger, size, count), layout);
}
