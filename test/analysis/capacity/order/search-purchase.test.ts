import { sum } from "d3-array";
import { expect, test } from "vitest";
import { roundedUp } from "../../../../src/analysis/capacity/order/enlarged.ts";
import {
  countIn,
  type Layout,
  type Layouts,
  TODAY,
  withCounts,
} from "../../../../src/analysis/capacity/order/layout.ts";
import { GIVE_BACK_TRIALS, searchPurchase } from "../../../../src/analysis/capacity/order/search-purchase.ts";
import type { Size } from "../../../../src/analysis/capacity/order/sizes.ts";

/** A size of which there are 100 today. */
interface Part {
  readonly demand: number;
  /** The count below which a budget is missed. */
  readonly needed: number;
  /** Whether only a fault causes the demand, so that arithmetic refutes no count. */
  readonly isOfFault?: boolean;
  readonly price: number;
}

async function searched(parts: readonly Part[], isCheap: boolean, isPossible = true) {
  const sizes = parts.map(
    (_, i): Size => ({ key: `${i}`, what: "", one: "", today: 100, unit: 1, relieves: () => true }),
  );
  const partOf = (size: Size) => parts[sizes.indexOf(size)] as Part;
  const countsIn = (layout: Layout) => sizes.map((size) => countIn(layout, size));
  const layouts = {
    sizes,
    withRoom: (layout: Layout) => layout,
    isValid: () => true,
    priceOf: (layout: Layout) => sum(sizes, (size) => partOf(size).price * (countIn(layout, size) - 100)),
  } as unknown as Layouts;
  const tried: number[][] = [];
  const found = await searchPurchase({
    layouts,
    floor: TODAY,
    top: isPossible ? withCounts(TODAY, sizes, () => 2000) : undefined,
    isCheap,
    layoutAt: (utilisation) =>
      withCounts(TODAY, sizes, (size) => Math.max(100, roundedUp(size, partOf(size).demand / utilisation))),
    isTooSmall: (layout) =>
      !isCheap &&
      sizes.some((size) => !partOf(size).isOfFault && partOf(size).demand > 1.1 * countIn(layout, size)),
    passes: async (layout) => {
      tried.push(countsIn(layout));
      return sizes.every((size) => countIn(layout, size) >= partOf(size).needed);
    },
  });
  return { best: found[0] && countsIn(found[0]), found: found.map(countsIn), tried };
}

const SENSITIVE = { demand: 140, needed: 199, price: 1 };

test("One sensitive size lowers the utilisation for all, and the dear ones go back to their demand.", async () => {
  const { best, tried } = await searched([SENSITIVE, { demand: 300, needed: 300, price: 10 }], false);
  expect(best).toEqual([200, 300]);
  expect(tried.filter(([first = 0, second = 0]) => first < 140 / 1.1 || second < 300 / 1.1)).toEqual([]);
});

test.each([true, false])(
  "A size that nothing needs is not bought, also without a price. Cheap runs: %s",
  async (isCheap) => {
    const needless = [0, 0, 5].map((price) => ({ demand: 95, needed: 0, price }));
    expect((await searched([SENSITIVE, ...needless], isCheap)).best?.slice(1)).toEqual([100, 100, 100]);
  },
);

test("A size that is already near its demand still shrinks, if the budgets need far less.", async () => {
  const congested = { demand: 400, needed: 130, price: 1, isOfFault: true };
  const { best: [, count = 0] = [] } = await searched(
    [{ demand: 150, needed: 155, price: 3 }, congested],
    false,
  );
  expect(count).toBeGreaterThanOrEqual(130);
  expect(count).toBeLessThan(1.15 * 130);
});

test("A needless size is given back, even if dearer sizes have used up the long trials.", async () => {
  const dear = Array.from({ length: GIVE_BACK_TRIALS.long }, () => ({ demand: 105, needed: 110, price: 10 }));
  const { best } = await searched([...dear, { demand: 102, needed: 0, price: 1 }], false);
  expect(best?.at(-1)).toBe(100);
});

test("With cheap runs, each size ends within two steps of what it needs.", async () => {
  const { best: [first = 0, second = 0] = [] } = await searched(
    [SENSITIVE, { demand: 300, needed: 230, price: 1 }],
    true,
  );
  expect(first).toBe(200);
  expect(second / 230).toBeGreaterThanOrEqual(1);
  expect(second / 230).toBeLessThan(1.04);
});

test("The number of long trials does not grow with the number of sizes, and each later purchase is larger.", async () => {
  const many = Array.from({ length: 30 }, (_, i) => ({ demand: 105, needed: 105 + 5 * i, price: 1 }));
  const { tried, found } = await searched(many, false);
  expect(tried.length).toBeLessThanOrEqual(7 + GIVE_BACK_TRIALS.long);
  const totals = found.map((counts) => sum(counts));
  expect(totals).toEqual(totals.toSorted((a, b) => a - b));
  expect(found[0]?.every((count, i) => count >= 105 + 5 * i)).toBe(true);
});

test("If the ample system fails, one purchase is still tried.", async () => {
  const fits = await searched([{ demand: 150, needed: 160, price: 1 }], false, false);
  const hopeless = await searched([{ demand: 150, needed: 5000, price: 1 }], false, false);
  expect(fits.best?.[0]).toBeGreaterThanOrEqual(160);
  expect([hopeless.found, hopeless.tried.length]).toEqual([[], 1]);
});
