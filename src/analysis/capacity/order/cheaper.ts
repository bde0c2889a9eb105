/** If two purchases can stand in for each other, the price decides. */
import { least } from "d3-array";
import { ampleLayout } from "./first-sizes.ts";
import { countIn, type Layout, withCounts } from "./layout.ts";
import type { Size } from "./sizes.ts";
import { multiplied, type SizeSearch, smallest } from "./smallest.ts";

/** The bill of a layout; 0 without prices. */
type CostOf = (layout: Layout) => number;

/**
 * Searches once more without the dearest size of a layout, and returns the cheaper result. If no other size can do that job, one guess shows it.
 *
 * @param layout the result of the first search
 */
export async function cheaper(search: SizeSearch, layout: Layout, costOf: CostOf): Promise<Layout> {
  const { floor, read, isValid } = search;
  const without = (size: Size) => withCounts(layout, [size], () => countIn(floor, size));
  const bought = search.sizes.filter(
    (size) => countIn(layout, size) > countIn(floor, size) && isValid(without(size)),
  );
  const dearest = least(bought, (size) => costOf(without(size)));
  if (dearest === undefined) return layout;
  const rest = without(dearest);
  const saving = costOf(layout) - costOf(rest);
  if (saving <= 0 || !(await read(layout)).isEnough) return layout;

  const substitutes = search.sizes.filter((size) => size !== dearest);
  const ceiling = multiplied(search, rest, substitutes, (size) =>
    affordableFactor(search, rest, size, saving, costOf),
  );
  const generous = ampleLayout({ ...search, floor: rest, ceiling });
  if (!(await read(generous)).isEnough) return layout;
  const other = await smallest({ ...search, ceiling }, rest);
  return (await read(other)).isEnough && costOf(other) < costOf(layout) ? other : layout;
}

/** The factor by which a sum of money enlarges a size. A size without a price does not grow, because it only seems to be free. */
function affordableFactor(
  search: SizeSearch,
  layout: Layout,
  size: Size,
  money: number,
  costOf: CostOf,
): number {
  const larger = multiplied(search, layout, [size], () => 2);
  const growth = countIn(larger, size) / countIn(layout, size) - 1;
  const price = costOf(larger) - costOf(layout);
  return price > 0 ? 1 + (growth * money) / price : 1;
}

/**
 * A layout that is enough, for one that guesses accepted and more seeds refuted. Each size that it buys is at its limit, so the busiest one need
 * not be the cause, and the cheapest step is tried first.
 */
export async function afterNearMiss(search: SizeSearch, layout: Layout, costOf: CostOf): Promise<Layout> {
  const steps = search.sizes
    .filter((size) => countIn(layout, size) > size.today)
    .map((size) => multiplied(search, layout, [size], () => 1 + search.step))
    .filter((larger) => costOf(larger) > costOf(layout));
  const cheapest = steps.length > 1 ? least(steps, costOf) : undefined;
  if (cheapest !== undefined && (await search.read(cheapest)).isEnough) return cheapest;
  return smallest(search, layout);
}
