import { sum } from "d3-array";
import { expect, test } from "vitest";
import {
  countIn,
  type Layout,
  type Layouts,
  TODAY,
  withCounts,
} from "../../../../src/analysis/capacity/order/layout.ts";
import { searchPurchase } from "../../../../src/analysis/capacity/order/search-purchase.ts";
import type { Size } from "../../../../src/analysis/capacity/order/size.ts";
import { TRIM_TRIALS } from "../../../../src/analysis/capacity/order/trim.ts";

/** A size of which there are 100 today. */
interface Part {
  readonly demand: number;
  readonly estimate: number;
  /** The estimate with brief faults, if that is larger. */
  readonly forFault?: number;
  /** The count below which a budget is missed. */
  readonly needed: number;
  readonly price?: number;
}

async function searched(parts: readonly Part[], isCheap: boolean) {
  const sizes = parts.map(
    (_, i): Size => ({ key: `${i}`, what: "", one: "", today: 100, unit: 1, relieves: () => true }),
  );
  const partOf = (size: Size) => parts[sizes.indexOf(size)] as Part;
  const countsIn = (layout: Layout) => sizes.map((size) => countIn(layout, size));
  const layouts = {
    sizes,
    withRoom: (layout: Layout) => layout,
    withRealLimits: (layout: Layout) => layout,
    completed: (layout: Layout) => layout,
    isValid: () => true,
    grainOf: () => 1,
    grownIn: (layout: Layout) => sizes.filter((size) => countIn(layout, size) > 100),
    priceOf: (layout: Layout) =>
      sum(sizes, (size) => (partOf(size).price ?? 1) * (countIn(layout, size) - 100)),
  } as unknown as Layouts;
  const tried: number[][] = [];
  const tryOut = async (layout: Layout) => {
    tried.push(countsIn(layout));
    const short = sizes.filter((size) => countIn(layout, size) < partOf(size).needed);
    return { layout, isEnough: short.length === 0, behind: new Map(short.map((size) => [size, 1])) };
  };
  const saturatingCount = (size: Size) => partOf(size).demand;
  const found = await searchPurchase(
    { layouts, floor: TODAY, isCheap, tryOut, saturatingCount, isTooSlow: () => false },
    {
      lasting: withCounts(TODAY, sizes, (size) => partOf(size).estimate),
      layout: withCounts(TODAY, sizes, (size) => partOf(size).forFault ?? partOf(size).estimate),
    },
  );
  return { best: found.isEnough ? countsIn(found.layout) : [], tried };
}

const SENSITIVE = { demand: 140, estimate: 170, needed: 199 };

test("After a miss, only the size behind it grows, and no long trial is far below a demand.", async () => {
  const dear = { demand: 300, estimate: 340, needed: 300, price: 10 };
  const { best, tried } = await searched([SENSITIVE, dear], false);
  expect(Math.max(...tried.map(([, count = 0]) => count))).toBe(340);
  expect(best[0]).toBeGreaterThanOrEqual(199);
  expect(best[1]).toBeLessThan(1.05 * 300);
  expect(tried.filter(([first = 0, second = 0]) => first < 140 / 1.1 || second < 300 / 1.1)).toEqual([]);
});

test.each([true, false])(
  "A size that nothing needs is not bought, also without a price. Cheap runs: %s",
  async (isCheap) => {
    const needless = [0, 0, 5].map((price) => ({ demand: 95, estimate: 112, needed: 0, price }));
    expect((await searched([SENSITIVE, ...needless], isCheap)).best.slice(1)).toEqual([100, 100, 100]);
  },
);

test.each([
  [0, 100],
  [400, 400],
])("What only a brief fault asks for is bought only after a miss: %i are needed.", async (needed, most) => {
  const { best, tried } = await searched([{ demand: 50, estimate: 100, forFault: 400, needed }], false);
  expect([tried[0], Math.max(...tried.flat()), best]).toEqual([[100], most, [most]]);
});

test("With cheap runs, each size ends within two steps of what it needs, even below its demand.", async () => {
  const {
    best: [first = 0, second = 0],
  } = await searched([SENSITIVE, { demand: 300, estimate: 350, needed: 230 }], true);
  for (const share of [first / 199, second / 230]) {
    expect(share).toBeGreaterThanOrEqual(1);
    expect(share).toBeLessThan(1.04);
  }
});

test("The number of long trials does not grow with the number of sizes.", async () => {
  const many = Array.from({ length: 30 }, (_, i) => ({ demand: 105, estimate: 140, needed: 105 + 2 * i }));
  const { tried, best } = await searched(many, false);
  expect(tried.length).toBeLessThanOrEqual(3 + TRIM_TRIALS.long);
  expect(best.map((count, i) => count >= 105 + 2 * i)).toEqual(many.map(() => true));
});

test("A search that nothing satisfies ends after five long trials.", async () => {
  const { best, tried } = await searched([{ demand: 150, estimate: 180, needed: 50_000 }], false);
  expect([best, tried.length]).toEqual([[], 5]);
});
