import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { expectWithin } from "./systems.ts";

const SHOP = `version: 1
name: Eight products in four sets
defaults: neutral
run: {to: 30s, scale: 1/20}
client: {retries: 0}
sets: {count: 4}
items: {product: {count: 8, stock: 1M, turn: 0.2ms}}
traffic: {buy: {background: [{rate: 2000/s}]}}
requests: {buy: {does: [take: product]}}
budgets: [{id: buying, figure: availability, steps: [buy], min: 99%}]
`;

const availabilityOf = async (...set: string[]) => (await run(scenarioOf(SHOP, set))).goals?.[0]?.value;

test.each([
  ["two of eight rows", [], 2 / 8],
  ["two of six rows", ["items.product.count=6"], 2 / 6],
  ["one of two hot rows", ["items.product.hot={count: 2, share: 80%}"], 0.8 / 2 + 0.2 / 4],
])("at a coarse scale, a set with %s fails their share of the requests", async (_, set, share) => {
  const fault = "faults=[{kind: setDatabaseDown, set: set-01, at: 10s, for: 10s}]";
  const expected = 1 - share / 3;
  expectWithin(await availabilityOf(...set, fault), expected - 0.015, expected + 0.015);
});

test("at a coarse scale, sets with equal rows have equal commits", async () => {
  expect(await availabilityOf("sets.storage.commits=1000/s")).toBeGreaterThan(0.999);
});

test("at a coarse scale, the neighbours of a hot set take none of its commits", async () => {
  const availability = await availabilityOf(
    "run={to: 40s, scale: 1/10}",
    "sets={count: 12, storage: {commits: 400/s}}",
    "items.product.count=1",
    "traffic={buy: {background: [{rate: 500/s}]}, look: {background: [{rate: 3000/s}]}}",
    "requests.look={does: [logic: 1ms]}",
  );
  expect(availability).toBeLessThan(0.2);
});
