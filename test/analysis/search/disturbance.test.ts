import { expect, test } from "vitest";
import { disturbancesOf, ownRateOf, runOf } from "../../../src/analysis/search/disturbance.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const shop = (more: string) =>
  scenarioOf(`version: 1
name: a shop
defaults: neutral
run: {to: 20min}
requests: {buy: {does: [call: db]}}
services: {db: {threads: 10, does: [logic: 10ms]}}
${more}`);

test("Traffic stays at its higher level, times the load; only faults that begin and end together are varied together.", () => {
  const scenario =
    shop(`traffic: {buy: {background: [{from: 0s, to: 10min, rate: 100/s}, {from: 10min, to: 20min, rate: 300/s}]}}
faults:
  - {kind: grayService, service: db, slower: 5, at: 5min, for: 10s}
  - {kind: loseServers, service: db, at: 5min, for: 10s}
  - {kind: loseServers, service: db, at: 310s, for: 10s}`);
  const [found] = disturbancesOf(scenario, 0, 1_200_000);
  if (found === undefined) throw new Error("no disturbance");
  expect(found).toMatchObject({ kind: "faults", atMs: 300_000, lastsMs: 10_000 });
  expect(disturbancesOf(scenario, 0, 1_200_000).map(({ faults }) => faults.length)).toEqual([2, 1]);
  expect(ownRateOf(scenario, found)).toBe(300);
  const { scenario: held, fromMs, toMs, disturbance } = runOf(scenario, found, 1.5, 40_000, 60_000);
  expect(disturbance).toMatchObject({ atMs: 300_000, overMs: 340_000 });
  expect(fromMs).toBe(220_000);
  expect(held.traffic.load).toBe(1.5);
  expect(held.traffic).toMatchObject({ buy: { background: [{ from: 0, to: toMs, rate: 300 }] } });
  expect(held.faults).toMatchObject([
    { at: 300_000, for: 40_000 },
    { at: 300_000, for: 40_000 },
  ]);
  expect(runOf(scenario, found, 1, 0, 60_000).scenario.faults).toEqual([]);
});

test("Clients who wait for their answers are multiplied once, by the load.", () => {
  const scenario = shop(
    "traffic: {buy: {closed: {clients: 100, think: 1s}}}\nfaults: [{kind: grayService, service: db, slower: 5, at: 5min, for: 10s}]",
  );
  const [found] = disturbancesOf(scenario, 0, 1_200_000);
  if (found === undefined) throw new Error("no disturbance");
  const { traffic } = runOf(scenario, found, 2, 10_000, 60_000).scenario;
  expect(traffic).toMatchObject({ load: 2, buy: { closed: { clients: 100 } } });
});

test("Without faults the rush is the disturbance: longer or shorter, and as high as the load says.", () => {
  const scenario = shop(`traffic:
  buy:
    background: [{from: 0s, to: 20min, rate: 50/s}]
    rounds: [{name: sale, at: 5min, frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 400/s}, {after: 1min, rate: 0/s}]}]`);
  const [found] = disturbancesOf(scenario, 0, 1_200_000);
  if (found === undefined) throw new Error("no disturbance");
  expect(found).toMatchObject({ kind: "rush", atMs: 300_000, lastsMs: 60_000 });
  expect(ownRateOf(scenario, found)).toBe(450);
  const { traffic } = runOf(scenario, found, 2, 120_000, 60_000).scenario;
  expect(traffic).toMatchObject({
    load: 1,
    buy: {
      background: [{ rate: 50 }],
      rounds: [{ at: 300_000, frames: [{ after: 0 }, { after: 20_000, rate: 800 }, { after: 120_000 }] }],
    },
  });
  expect(
    disturbancesOf(shop("traffic: {buy: {background: [{from: 0s, to: 20min, rate: 50/s}]}}"), 0, 1_200_000),
  ).toEqual([]);
});

test("An earlier action stays in force only if it outlasts the scenario.", () => {
  const scenario = shop(`traffic: {buy: {background: [{from: 0s, to: 20min, rate: 100/s}]}}
faults: [{kind: grayService, service: db, slower: 5, at: 5min, for: 10s}]
actions: [{set: services.db.servers, to: 2, at: 1min, for: 1min}, {set: requests.buy.admit, to: 50%, at: 3min, for: 1h}]`);
  const [found = expect.fail("no disturbance")] = disturbancesOf(scenario, 0, 1_200_000);
  const { actions } = runOf(scenario, found, 1, 10_000, 60_000).scenario;
  expect(actions.map((action) => [action.set, action.for])).toEqual([["requests.buy.admit", undefined]]);
});
