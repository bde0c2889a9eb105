/** How many rows of an item a scaled run keeps. A request goes to the set of its row, so each set must keep its share of the rows. */
import type { Scenario } from "../../scenario.ts";

export type Item = NonNullable<Scenario["items"]>[string];

/** With this many rows in each set, the shares of the sets differ by a twentieth at most. */
const EVEN_FROM = 20;

/** Beside hot rows, each set keeps this many rows. Rounding then changes the hot rows' share of all rows by a twentieth at most. */
const BESIDE_HOT_MIN = 10;

const isEven = (rows: number, sets: number): boolean => rows % sets === 0 || rows >= EVEN_FROM * sets;

/** About a k-th of some rows, and the same number in each set. */
const thinned = (rows: number, sets: number, k: number): number =>
  Math.min(rows, sets * Math.max(1, Math.round(rows / k / sets)));

/** The simulated rows in all sets, and how many of them are hot. An item keeps all its rows if the sets have unequal shares. */
export function simulatedRows({ count, hot }: Item, sets: number, k: number): { all: number; hot: number } {
  const hotCount = Math.min(count, hot?.count ?? 0);
  if (k === 1 || !isEven(count, sets) || !isEven(hotCount, sets)) return { all: count, hot: hotCount };
  if (hotCount === 0) return { all: thinned(count, sets, k), hot: 0 };
  const hotRows = thinned(hotCount, sets, Math.min(k, count / sets / BESIDE_HOT_MIN));
  return { all: thinned(count, sets, hotCount / hotRows), hot: hotRows };
}

/** The largest factor by which any scale reduces an item's rows. At a coarser scale, each simulated row gets only a part of its requests. */
export const thinningMax = (item: Item, sets: number): number =>
  item.count / simulatedRows(item, sets, Number.POSITIVE_INFINITY).all;

/** The share of an item's requests that go to the first of its sets, which has the most rows. */
export function busiestShareOfRows({ count, hot }: Item, sets: number): number {
  const shareOf = (rows: number) => Math.ceil(rows / sets) / rows;
  return hot === undefined
    ? shareOf(count)
    : hot.share * shareOf(hot.count) + (1 - hot.share) * shareOf(count);
}
