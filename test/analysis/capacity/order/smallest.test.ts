import { expect, test } from "vitest";
import { countIn, type Layout, TODAY } from "../../../../src/analysis/capacity/order/layout.ts";
import { precisionFor } from "../../../../src/analysis/capacity/order/purchases.ts";
import type { Size } from "../../../../src/analysis/capacity/order/sizes.ts";
import { multiplied, smallest } from "../../../../src/analysis/capacity/order/smallest.ts";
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
  const search = {
    sizes,
    floor: TODAY,
    ceiling: start,
    step: 0.1,
    precision: 0.02,
    isValid: () => true,
    read,
  };
  const found = await smallest(search, start);
  expect(sizes.map((size) => countIn(found, size))).toEqual([3, 2]);
});

test("A size that the scenario limits grows to its largest valid count.", () => {
  const consumers = sizeOf("consumers", 1);
  const isValid = (layout: Layout) => countIn(layout, consumers) <= 10_000;
  const search = { ceiling: new Map([[consumers, 20_000]]), isValid };
  expect(
    countIn(
      multiplied(search, TODAY, [consumers], () => 6000),
      consumers,
    ),
  ).toBe(10_000);
});

test("Long runs find a count to 6 % instead of 2 %, in fewer steps.", async () => {
  const servers = { ...sizeOf("servers", 1), today: 500 };
  const start: Layout = new Map([[servers, 2000]]);
  const searchWith = async (events: number) => {
    const tried = new Set<number>();
    const read = async (layout: Layout) => {
      const count = countIn(layout, servers);
      tried.add(count);
      return {
        isEnough: count >= 1000,
        rooms: [{ full: { value: 700 / count } }] as Headroom[],
        bottlenecks: () => [],
      };
    };
    const search = { sizes: [servers], floor: TODAY, ceiling: start, step: 0.1, isValid: () => true, read };
    const found = await smallest({ ...search, precision: precisionFor(events) }, start);
    return { count: countIn(found, servers), steps: tried.size };
  };
  const [short, long] = [await searchWith(4e6), await searchWith(6e6)];
  expect(short.count).toBeLessThanOrEqual(1020);
  expect(long.count).toBeLessThanOrEqual(1060);
  expect(long.steps).toBeLessThan(short.steps);
});

test("If a seed that is found while trimming refutes the sizes so far, the search enlarges them again.", async () => {
  const servers = sizeOf("servers", 1);
  const rooms = [{ full: { value: 1 }, lost: 0 }] as Headroom[];
  let needed = 10;
  const read = async (layout: Layout) => {
    if (countIn(layout, servers) < 10) needed = 13;
    return { isEnough: countIn(layout, servers) >= needed, rooms, bottlenecks: () => rooms };
  };
  const ceiling: Layout = new Map([[servers, 40]]);
  const search = {
    sizes: [servers],
    floor: TODAY,
    ceiling,
    step: 0.1,
    precision: 0.02,
    isValid: () => true,
    read,
  };
  expect(countIn(await smallest(search, new Map([[servers, 11]])), servers)).toBe(13);
});
