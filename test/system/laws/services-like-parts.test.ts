import { expect, test } from "vitest";
import { simulatedFigure } from "../../../src/result/measured/simulated-figure.ts";
import { run } from "../../../src/run/run.ts";
import { billOf } from "../../../src/scenario/reasoning/parameters/bill.ts";
import { sizeParametersOf } from "../../../src/scenario/reasoning/parameters/levers.ts";
import { coarsestScaleUnsampled } from "../../scenario/reasoning/scale/unsampled.ts";
import { scenarioOf } from "./small-night.ts";

const SHOP = `
version: 1
name: a shop of services
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
traffic: {buy: {background: [{from: 0s, to: 1min, rate: 200/s}]}}
requests: {buy: {does: [call: shop]}}
services:
  shop: {servers: 20, threads: 10, cores: 2, does: [logic: 10ms, call: payer]}
partners: {payer: {serviceTime: 300ms, connections: 120}}
costs: {serviceServer: 100 EUR/month}
budgets:
  - {id: threads, figure: utilisation, of: services, parts: [shop], max: 25%}
  - {id: payer, figure: utilisation, of: partners, max: 80%}
`;

test("Services have budgets, prices, levers and measured figures, as other parts have.", async () => {
  const scenario = scenarioOf(SHOP);
  const result = await run(scenario);
  // 200/s x 310 ms are 62 of 200 threads, and 60 of 120 connections.
  expect(result.goals?.map(({ id, isKept }) => [id, isKept])).toEqual([
    ["threads", false],
    ["payer", true],
  ]);
  const over = (name: string) => simulatedFigure(result, name)?.over(10_000, 50_000) ?? 0;
  expect(Math.abs(over("shop threads") - 0.31)).toBeLessThan(0.02);
  expect(Math.abs(over("cpu of shop") - 0.05)).toBeLessThan(0.01);
  expect(billOf(scenario)).toMatchObject({ total: 2000, items: [{ of: "servers of services", count: 20 }] });
  expect(sizeParametersOf(scenario).map(({ key }) => key)).toEqual(
    expect.arrayContaining(["services.shop.servers", "services.shop.threads", "partners.payer.connections"]),
  );
});

test("The coarsest scale keeps enough cores and threads of each shard to leave little to chance.", () => {
  const coarsest = (...set: string[]) => coarsestScaleUnsampled(scenarioOf(SHOP, set), ["services.shop"]);
  // Ten of the 20 servers have to be left.
  expect(coarsest()).toBe(2);
  // Then the partner rules: 120 connections of 300 ms are 400 calls a second, and 25 have to be left.
  expect(coarsest("services.shop.servers=1k")).toBe(16);
  const shards = ["services.shop.shards=4", "services.shop.servers=4", "services.shop.threads=50"];
  // One server for each of 4 shards, busy for 30 %: (1.5 / 0.7)^2 = 4.6 threads have to be left.
  expect(coarsest(...shards, "services.shop.does=[call: payer]")).toBe(10);
  // With its logic, it keeps its real servers.
  expect(coarsest(...shards)).toBe(1);
});
