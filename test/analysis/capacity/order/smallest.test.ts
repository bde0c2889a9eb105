import { expect, test } from "vitest";
import { countIn, type Layout, TODAY } from "../../../../src/analysis/capacity/order/layout.ts";
import type { Size } from "../../../../src/analysis/capacity/order/sizes.ts";
import { smallest } from "../../../../src/analysis/capacity/order/smallest.ts";
import type { Headroom } from "../../../../src/result/parts/headroom.ts";

const sizeOf = (key: string, unit: number): Size => ({
  key,
  what: key,
  one: key,
  today: 2,
  unit,
  relieves: () => true,
});

test("A size that no budget needs is given back whole, although it looks busy and a step on the way fails by chance.", async () => {
  const [servers, bandwidth] = [sizeOf("servers", 1), sizeOf("bandwidth", 0)];
  const start: Layout = new Map([
    [servers, 3],
    [bandwidth, 6],
  ]);
  const rooms = [{ full: { value: 0.97 } }] as Headroom[];
  const read = async (layout: Layout) => ({
    isEnough: countIn(layout, servers) >= 3 && countIn(layout, bandwidth) !== 5.8,
    rooms,
    bottlenecks: () => rooms,
  });
  const sizes = [servers, bandwidth];
  const search = { sizes, floor: TODAY, ceiling: start, step: 0.1, isValid: () => true, read };
  const found = await smallest(search, start);
  expect(sizes.map((size) => countIn(found, size))).toEqual([3, 2]);
});
