/** The search for a purchase: it tries the estimate, enlarges what a missed budget waits for, and trims the first purchase that is enough. */
import { least } from "d3-array";
import { enlargedAll } from "./enlarged.ts";
import type { Estimate } from "./estimate/arithmetic.ts";
import { areEqual, countIn, type Layout, type Layouts, withCounts } from "./layout.ts";
import { isPool, type Size } from "./size.ts";
import type { PurchaseSearch, Trial } from "./trial.ts";
import { trimmed } from "./trim.ts";

/** After each miss, the sizes behind it grow by at least the next of these factors, and at most by the last. */
const GROWTH = { long: [1.15, 1.3, 1.6, 2], cheap: [1.15, 1.3, 1.6, 2, 2, 2, 2] };
const GROWTH_MAX = 2;

/** The smallest purchase that was found to be enough. If none is, the largest that was tried. */
export async function searchPurchase<Tried extends Trial>(
  search: PurchaseSearch<Tried>,
  { layout, lasting }: Pick<Estimate, "layout" | "lasting">,
): Promise<Tried> {
  // The first trim removes what only brief faults need. If that is enough, the larger purchase needs no trial.
  const first = await search.tryOut(lasting);
  const start = first.isEnough || areEqual(lasting, layout) ? first : await search.tryOut(layout);
  const trials = await enlargedUntilEnough(search, start);
  const last = trials.at(-1) as Tried;
  if (!last.isEnough) return last;
  const missed = start === first || !start.isEnough ? trials.slice(0, -1) : [first];
  const smallest = await trimmed(search, last, missed);
  return search.isCheap ? withoutDearest(search, smallest) : smallest;
}

async function enlargedUntilEnough<Tried extends Trial>(
  search: PurchaseSearch<Tried>,
  start: Tried,
  kept?: Size,
): Promise<Tried[]> {
  const trials = [start];
  let last = start;
  for (const growth of search.isCheap ? GROWTH.cheap : GROWTH.long) {
    if (last.isEnough) break;
    const behind = new Map([...last.behind].filter(([size]) => size !== kept));
    const larger = enlargedBehind(search.layouts, last.layout, behind, growth);
    if (areEqual(larger, last.layout)) break;
    last = await search.tryOut(larger);
    trials.push(last);
  }
  return trials;
}

/** @param growth the least factor */
export function enlargedBehind(
  layouts: Layouts,
  layout: Layout,
  behind: ReadonlyMap<Size, number>,
  growth = GROWTH.long[0] as number,
): Layout {
  const complete = layouts.completed(layout);
  const grown = (sizes: readonly Size[]) => {
    const factorOf = (size: Size) => Math.min(GROWTH_MAX, Math.max(growth, behind.get(size) ?? 0));
    const counts = new Map(sizes.map((size) => [size, factorOf(size) * countIn(complete, size) || 1]));
    return layouts.withRoom(enlargedAll(layouts, layout, counts));
  };
  const sizes = [...behind.keys()];
  const larger = grown(sizes.filter(({ key }) => !key.endsWith(".maxConnections")));
  // A limit on connections rises only if it keeps a saturated pool from growing.
  const fitted = layouts.completed(larger);
  const isCapped = sizes.some((size) => isPool(size) && countIn(fitted, size) <= countIn(complete, size));
  return isCapped ? grown(sizes) : larger;
}

/** Does without the dearest size, if more of the others is cheaper: against a congestion, either bandwidth or servers for the retries may do. */
async function withoutDearest<Tried extends Trial>(
  search: PurchaseSearch<Tried>,
  found: Tried,
): Promise<Tried> {
  const { layouts, floor } = search;
  const priceOf = (layout: Layout) => layouts.priceOf(layout) ?? 0;
  const without = (size: Size) =>
    layouts.withRoom(withCounts(found.layout, [size], () => countIn(floor, size)));
  // A size that the usual traffic saturates has no substitute.
  const optional = layouts
    .grownIn(found.layout)
    .filter((size) => !size.isLimit && search.saturatingCount(size, found) <= countIn(floor, size))
    .filter((size) => layouts.isValid(without(size)) && priceOf(without(size)) < priceOf(found.layout));
  const dearest = least(optional, (size) => priceOf(without(size)));
  if (dearest === undefined) return found;
  const trials = await enlargedUntilEnough(search, await search.tryOut(without(dearest)), dearest);
  const last = trials.at(-1) as Tried;
  if (!last.isEnough) return found;
  const other = await trimmed(search, last, trials.slice(0, -1));
  return priceOf(other.layout) < priceOf(found.layout) ? other : found;
}
