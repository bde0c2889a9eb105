import { expect, test } from "vitest";
import { customStep } from "../../../../src/result/steps.ts";
import { run } from "../../../../src/run/run.ts";
import { notesOnNetworks } from "../../../../src/scenario/reasoning/notes/notes-on-networks.ts";
import { untestedIn } from "../../../../src/scenario/reasoning/tested/untested.ts";
import { networkMeanMs, networkQuantileMs } from "../../../../src/scenario/users-networks.ts";
import { load } from "../../small.ts";

const SHOP = `version: 1
name: Shop
defaults: neutral
run: {from: 2026-01-01 20:00, to: 20s}
traffic: {buy: {background: [{rate: 500/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {threads: none, does: [wait: 0ms]}}
budgets: [{id: fast, figure: latency, step: buy, quantile: 99%, max: 200ms}]
`;

test("A latency budget that the users' networks alone miss gets the override that measures at the servers.", () => {
  expect(notesOnNetworks(load(SHOP))).toEqual([
    expect.stringMatching(/272 ms.*budgets\.fast\.clock=service$/),
  ]);
  const mean = "budgets.fast={id: fast, figure: meanLatency, step: buy, max: 20ms}";
  expect(notesOnNetworks(load(SHOP, [mean]))).toHaveLength(1);
});

test.each([
  "budgets.fast.clock=service",
  "budgets.fast.max=300ms",
  "budgets.fast.quantile=95%",
  "budgets.fast.severity=off",
  "carriers.access.4g.loss=0%",
  "traffic.buy={closed: {clients: 5}}",
])("With %s, the budget gets no note on networks.", (override) => {
  expect(notesOnNetworks(load(SHOP, [override]))).toEqual([]);
});

test("Only the networks of the users that a budget covers count.", () => {
  const notes = (carrier: string) =>
    notesOnNetworks(load(SHOP, ["carriers.access.wifi.loss=0%", `budgets.fast.carriers=[${carrier}]`]));
  expect([notes("fixed").length, notes("mobile").length]).toEqual([0, 1]);
});

const CONGESTED = `${SHOP}faults: [{kind: congestCarrier, region: main, carrier: mobile, capacity: 1%, at: 5s, for: 10s}]`;

test("A congestion that leaves far more of the default bandwidth than users need tests nothing.", () => {
  expect(untestedIn(load(CONGESTED)).map(({ path }) => path)).toEqual(["faults.0"]);
});

test.each([
  "carriers.downlink.bandwidth=90Gbps",
  "carriers.entries=[{id: mobile, wifi: 100%, cellular: 100%, uplink: {bandwidth: 90Gbps}}]",
  "faults.0.capacity=0.001%",
  "faults.0.loss=1%",
  "faults.0.extraRtt=50ms",
  "bytes.other.down=1MB",
])("With %s, a congestion counts as tested.", (override) => {
  expect(untestedIn(load(CONGESTED, [override]))).toEqual([]);
});

test("The calculated times of the networks are close to those of a run with idle servers.", async () => {
  const scenario = load(SHOP);
  const { p99, mean } = (await run(scenario)).latencyMs[customStep("buy")].client;
  const shares = [
    networkQuantileMs(scenario.carriers, 0.99) / Number(p99),
    networkMeanMs(scenario.carriers) / Number(mean),
  ];
  for (const share of shares) expect(share).toBeGreaterThan(0.75);
  for (const share of shares) expect(share).toBeLessThan(1.02);
});
