/** The search for a purchase has one variable: the utilisation for which all sizes are bought. Then it gives back what is not needed. */
import { greatest, least, sum } from "d3-array";
import { halfway, roundedUp } from "./enlarged.ts";
import { areEqual, countIn, type Layout, type Layouts, withCounts } from "./layout.ts";
import type { Size } from "./sizes.ts";

export interface PurchaseSearch {
  readonly layouts: Layouts;
  /** The purchase includes `floor`. `top` is known to be enough; undefined if no purchase is. */
  readonly floor: Layout;
  readonly top: Layout | undefined;
  readonly isCheap: boolean;
  layoutAt(utilisation: number): Layout;
  /** Whether a trial of a layout is needless, because the demand shows that it is too small. */
  isTooSmall(layout: Layout): boolean;
  passes(layout: Layout): Promise<boolean>;
}

/** The first is tried first. Bisection of the others takes at most four trials. */
const UTILISATIONS = [1, 0.95, 0.9, 0.85, 0.8, 0.75, 0.7, 0.6, 0.5, 0.4, 0.3, 0.2];
/** An ample system may fail because it is too large, as with too many connections. So this utilisation gets a trial even then. */
const USUAL_UTILISATION = 0.8;
/** The trials that give something back, if runs are long and if they are cheap. */
export const GIVE_BACK_TRIALS = { long: 6, cheap: 40 };
/** A smaller count is worth a long trial if it saves this share of the price, and a cheap one if it is this much smaller. */
const SAVING_MIN = 0.05;
const STEP_MIN = 0.02;

/** The purchases that are enough, the cheapest first; none if no trial has passed. The later ones are for a check that refutes the first. */
export async function searchPurchase(search: PurchaseSearch): Promise<Layout[]> {
  const { floor, top, layoutAt, isTooSmall, passes } = search;
  const steps = distinct(top ? [...UTILISATIONS.map(layoutAt), top] : [layoutAt(USUAL_UTILISATION)]);
  if (!isTooSmall(floor) && (await passes(floor))) return distinct([floor, ...steps]);
  let missed = -1;
  let passed = top ? steps.length - 1 : steps.length;
  while (passed - missed > 1) {
    const middle = missed < 0 ? 0 : Math.floor((missed + passed) / 2);
    if (await passes(steps[middle] as Layout)) passed = middle;
    else missed = middle;
  }
  const [found, ...larger] = steps.slice(passed).map((step) => search.layouts.withRoom(step));
  if (found === undefined) return [];
  const smallest = await givenBack(search, found);
  return distinct([...(await withoutDearest(search, smallest)), smallest, found, ...larger]);
}

/**
 * A cheaper purchase that does without the dearest size, and has more of the others; none if there is none, or runs are long. One utilisation for
 * all sizes cannot find that: against a congestion, it buys both bandwidth and servers for the retries, where either would do.
 */
async function withoutDearest(search: PurchaseSearch, layout: Layout): Promise<Layout[]> {
  const { layouts, floor, top, isCheap, passes } = search;
  const priceOf = (some: Layout) => layouts.priceOf(some) ?? 0;
  const without = (size: Size) => withCounts(layout, [size], () => countIn(floor, size));
  const priced = layouts.sizes.filter(
    (size) => layouts.isValid(without(size)) && priceOf(without(size)) < priceOf(layout),
  );
  const dearest = least(priced, (size) => priceOf(without(size)));
  const others = priced.filter((size) => size !== dearest);
  if (!isCheap || !top || !dearest || others.length === 0) return [];
  const start = withCounts(without(dearest), others, (size) => countIn(top, size));
  if (!layouts.isValid(start) || !(await passes(start))) return [];
  const other = await givenBack(search, start);
  return priceOf(other) < priceOf(layout) ? [other] : [];
}

const distinct = (all: readonly Layout[]): Layout[] =>
  all.filter((layout, i) => all.findIndex((other) => areEqual(layout, other)) === i);

/** Shrinks one size in each trial, the largest saving first: to the floor, else to its demand, else by bisection. Those without a turn share a last trial. */
async function givenBack(search: PurchaseSearch, found: Layout): Promise<Layout> {
  const { layouts, floor, isCheap, isTooSmall, passes } = search;
  const saturated = search.layoutAt(1);
  let layout = layouts.withRoom(found);
  const withCount = (size: Size, count: number) => layouts.withRoom(withCounts(layout, [size], () => count));
  const bought = () => layouts.sizes.filter((size) => countIn(layout, size) > countIn(floor, size));
  // Without any prices, the growth of the sizes stands for them.
  const priceOf = (some: Layout) =>
    layouts.priceOf(some) ?? sum(layouts.sizes, (size) => countIn(some, size) / size.today - 1);
  const savingOf = (smaller: Layout) => (layouts.isValid(smaller) ? priceOf(layout) - priceOf(smaller) : 0);
  const tooSmall = new Map<Size, number>();

  function nextCount(size: Size): number | undefined {
    const count = countIn(layout, size);
    const missed = tooSmall.get(size);
    if (missed === undefined) return countIn(floor, size);
    const demand = roundedUp(size, countIn(saturated, size));
    const isWorthwhile = (next: number) =>
      isCheap
        ? count - missed > STEP_MIN * count
        : savingOf(withCount(size, next)) >= SAVING_MIN * priceOf(layout);
    // The demand of a brief fault may be far more than the budgets need.
    return [demand, halfway(size, missed, count)].find(
      (next) => next > missed && next < count && isWorthwhile(next),
    );
  }

  /** Returns several sizes to the floor, in one trial. */
  async function giveBackAll(isChosen: (size: Size, without: Layout) => boolean): Promise<void> {
    const sizes = bought().filter((size) => {
      const without = withCount(size, countIn(floor, size));
      return isChosen(size, without) && !isTooSmall(without);
    });
    const rest = layouts.withRoom(withCounts(layout, sizes, (size) => countIn(floor, size)));
    if (!areEqual(rest, layout) && layouts.isValid(rest) && (await passes(rest))) layout = rest;
  }

  let trials = isCheap ? GIVE_BACK_TRIALS.cheap : GIVE_BACK_TRIALS.long;
  // Sizes without a price would never get their turn.
  await giveBackAll((size, without) => size.scales === undefined && savingOf(without) === 0);
  while (trials > 0) {
    const tries = bought().flatMap((size) => {
      const count = nextCount(size) ?? countIn(layout, size);
      const smaller = withCount(size, count);
      return areEqual(smaller, layout) ? [] : { size, count, smaller };
    });
    const best = greatest(tries, ({ smaller }) => savingOf(smaller));
    if (best === undefined) break;
    const { size, count, smaller } = best;
    const needsTrial = layouts.isValid(smaller) && !isTooSmall(smaller);
    if (needsTrial) trials--;
    if (needsTrial && (await passes(smaller))) layout = smaller;
    else tooSmall.set(size, count);
  }
  await giveBackAll((size) => !tooSmall.has(size));
  return layout;
}
