import { expect, test } from "vitest";
import { formOf } from "../../src/findings/form/form.ts";
import { run } from "../../src/run/run.ts";
import { load } from "../scenario/small.ts";

/** One request in fifty buys something. The provider is down for half of the time. */
const shop = (budget: string) =>
  load(`version: 1
name: shop
defaults: neutral
run: {from: 2026-01-01 12:00, to: 20s}
client: {retries: 0}
traffic:
  browse: {background: [{from: 0s, to: 20s, rate: 490/s}]}
  buy: {background: [{from: 0s, to: 20s, rate: 10/s}]}
requests: {browse: {does: [call: shop/browse]}, buy: {does: [call: shop/buy]}}
services:
  shop: {servers: 4, threads: none, cores: 8, does: {browse: [logic: 1ms], buy: [call: provider]}}
partners: {provider: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: provider, delay: 1min, at: 5s, for: 10s}]
budgets: [{id: core, figure: availability, min: 95%, ${budget}}]
`);

test("If one kind of request misses a goal that all kinds together meet, the answer warns of it.", async () => {
  const result = await run(shop("slices: {each: 10s}"));
  const [goal] = result.goals ?? [];
  expect(goal).toMatchObject({ id: "core", isKept: true, alone: { step: "buy" } });
  expect(goal?.alone?.value).toBeLessThan(0.7);
  expect(formOf(result).notes[0]).toMatchObject({ code: "one-kind", goals: ["core"] });
});

test("`judge: eachStep` judges each kind of request by itself.", async () => {
  const { goals = [] } = await run(shop("judge: eachStep"));
  expect(goals.map(({ id, isKept }) => [id, isKept])).toEqual([
    ["core[browse]", true],
    ["core[buy]", false],
  ]);
});

test("Beside a missed goal, undecided ones are named.", async () => {
  const result = await run(shop("severity: error"));
  const { alone: _, ...goal } = result.goals?.[0] ?? expect.fail("no goal");
  const near = { ...goal, id: "near", isKept: null, between: [0.9, 0.96] as [number, number] };
  const goals = [{ ...goal, isKept: false }, near];
  expect(formOf({ ...result, goals }).notes[0]).toMatchObject({ code: "close", goals: ["near"] });
});
