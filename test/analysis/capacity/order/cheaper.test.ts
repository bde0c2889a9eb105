import { expect, test } from "vitest";
import { afterNearMiss, cheaper } from "../../../../src/analysis/capacity/order/cheaper.ts";
import { countIn, type Layout, TODAY } from "../../../../src/analysis/capacity/order/layout.ts";
import type { Size } from "../../../../src/analysis/capacity/order/sizes.ts";
import type { Headroom } from "../../../../src/result/parts/headroom.ts";

const sizeOf = (key: string): Size => ({ key, what: key, one: key, today: 2, unit: 1, relieves: () => true });
const [SERVERS, BANDWIDTH] = [sizeOf("servers"), sizeOf("bandwidth")];
const sizes = [SERVERS, BANDWIDTH];
const countsIn = (layout: Layout) => sizes.map((size) => countIn(layout, size));

/** A search in which a unit of bandwidth costs 100. It records the layouts that it tries. */
function searchOf(isEnough: (servers: number, bandwidth: number) => boolean, serverPrice: number) {
  const rooms = [{ full: { value: 1 }, lost: 0 }] as Headroom[];
  const tried = new Set<string>();
  const read = async (layout: Layout) => {
    const [servers = 0, bandwidth = 0] = countsIn(layout);
    tried.add(`${servers} ${bandwidth}`);
    return { isEnough: isEnough(servers, bandwidth), rooms, bottlenecks: () => rooms };
  };
  const ceiling: Layout = new Map(sizes.map((size) => [size, 40]));
  const search = { sizes, floor: TODAY, ceiling, step: 0.1, precision: 0.02, isValid: () => true, read };
  const costOf = (layout: Layout) =>
    serverPrice * countIn(layout, SERVERS) + 100 * countIn(layout, BANDWIDTH);
  return { search, costOf, tried };
}

/** The second search after a first one bought four more units of bandwidth. Enough servers would do instead. */
async function searched(needed: number, serverPrice: number) {
  const { search, costOf, tried } = searchOf(
    (servers, bandwidth) => servers >= needed || bandwidth >= 6,
    serverPrice,
  );
  const found = await cheaper(search, new Map([[BANDWIDTH, 6]]), costOf);
  tried.delete("2 6");
  return { counts: countsIn(found), guesses: tried.size };
}

test("Of two purchases that stand in for each other, a plan takes the cheaper one.", async () => {
  expect((await searched(5, 50)).counts).toEqual([5, 2]);
  expect((await searched(5, 150)).counts).toEqual([2, 6]);
});

test.each([
  ["does not help", Number.POSITIVE_INFINITY, 50],
  ["is far dearer", 8, 300],
  ["has no price", 5, 0],
])("The second search ends after one guess if the other size %s.", async (_, needed, price) => {
  expect(await searched(needed, price)).toEqual({ counts: [2, 6], guesses: 1 });
});

test.each([
  ["either step helps, and a server is cheaper", 50, 1, [5, 4]],
  ["either step helps, and bandwidth is cheaper", 150, 1, [4, 5]],
  ["only the dearer step helps", 50, 0, [2, 5]],
])(
  "After a near miss, the cheapest sufficient step is bought: %s.",
  async (_, price, serverWeight, counts) => {
    const isEnough = (servers: number, bandwidth: number) => serverWeight * (servers - 4) + bandwidth >= 5;
    const { search, costOf } = searchOf(isEnough, price);
    const refuted: Layout = new Map(sizes.map((size) => [size, 4]));
    expect(countsIn(await afterNearMiss(search, refuted, costOf))).toEqual(counts);
  },
);
