import { expect, test } from "vitest";
import { cheapestTandem, TANDEM, tandemMix } from "./known-mix.ts";
import { priced, searchedMixes } from "./made-up-mixes.ts";

const RANGES = ["40..120", "12..36"];

test("If parts do not replace each other, the cheapest mix has the smallest sufficient number of each.", async () => {
  const { parts, cost, cheapest, runs } = await searchedMixes(RANGES, [900, 4000], ([a = 0, b = 0]) =>
    Math.min(0.9 + (a - 70) / 200, 0.9 + (b - 20) / 100),
  );
  expect(parts).toEqual([70, 20]);
  expect(cost).toBe(cheapest);
  expect(runs).toBeLessThan(60);
});

test.each([
  ["few servers and many sets", 900, 1000],
  ["many servers and few sets", 50, 4000],
])("If parts can replace each other, their prices decide: %s.", async (_, server, set) => {
  const { found, cost, cheapest } = await searchedMixes(
    RANGES,
    [server, set],
    ([a = 0, b = 0], seed) => 0.9 + ((a - 20) * (b - 5)) / 5000 - 0.15 + 0.0002 * seed,
  );
  expect(found.status).toBe("found");
  expect(cost / cheapest).toBeLessThan(1.01);
});

test("A wrong answer of the first seed is corrected by the other seeds.", async () => {
  const { parts } = await searchedMixes(RANGES, [900, 4000], ([a = 0, b = 0], seed) => {
    const luck = seed === 0 ? 0.02 : 0;
    return Math.min(0.9 + (a - 70) / 200, 0.9 + (b - 20) / 100) + luck;
  });
  // With the luck of the first alone 66 and 18 would do; of five it moves the mean by 0.004.
  expect(parts).toEqual([70, 20]);
});

test("If all mixes of a range meet the budgets, or none does, the status says so.", async () => {
  const always = await searchedMixes(RANGES, [1, 1], () => 0.95);
  expect([always.found.status, always.parts]).toEqual(["all hold", [40, 12]]);
  const never = await searchedMixes(RANGES, [1, 1], () => 0.5);
  expect([never.found.status, never.found.cheapest]).toEqual(["none holds", undefined]);
});

test("The cost of each mix is computed from the mixes at the corners of the ranges, even if two numbers are multiplied.", async () => {
  const { grid, costs } = await priced(["1..5", "10Gbps..20Gbps"], [3, 7]);
  const x = grid.at([2, 5]);
  const [a = 0, b = 0] = grid.texts(x).map(Number.parseFloat);
  expect(costs[x]).toBeCloseTo(3 * a + 7 * b);
});

test("If a range has too many values, the search tries only some, including the end of the range.", async () => {
  const { grid } = await priced(["1..70001", "1..70001"], [1, 1]);
  expect(grid.size).toBeLessThan(200_000);
  expect(grid.texts(grid.top)).toEqual(["70001", "70001"]);
  expect(grid.coarse).toHaveLength(2);
});

test("For two stations in a row, the search finds the same cheapest mix as Erlang's formula.", async () => {
  const found = await tandemMix();
  expect(found.status).toBe("found");
  expect(found.mixes[found.cheapest ?? -1]).toMatchObject(cheapestTandem());
  expect(found.fewer.map(({ mix }) => found.mixes[mix]?.broken)).toEqual([["fast"], ["fast"]]);
  expect(found.runs).toBeLessThan(100);
  expect(found.unit).toBe(TANDEM.unit);
});
