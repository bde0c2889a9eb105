import { expect, test } from "vitest";
import { diagramOf } from "../../../src/report/map/diagram.ts";
import { systemOfResult } from "../../../src/report/map/system.ts";
import { run } from "../../../src/run/run.ts";
import { billOf } from "../../../src/scenario/reasoning/parameters/bill.ts";
import { scenarioOf } from "../laws/small-night.ts";

const SYSTEM = `
version: 1
name: a small region without sets
defaults: neutral
run: {to: 30s, drain: 5s}
client: {retries: 0}
carriers: {uplink: {bandwidth: 1Gbps}, downlink: {bandwidth: 2Gbps}}
regions:
  - {id: hill, users: 40%, campuses: [h]}
  - {id: coast, users: 50%, campuses: [c], capacity: 2}
  - {id: isle, users: 10%, campuses: [i], capacity: 0.5, orders: hill}
sets: {count: 2}
traffic: {tip: {background: [{rate: 30/s}]}}
requests: {tip: {does: [call: purse]}}
services:
  purse: {shards: sets, servers: 2, threads: 100, does: [call: ledger], calls: {ledger: {timeout: 500ms}}}
  ledger: {servers: {coast: 1}, threads: 100, does: [logic: 1ms]}
costs: {carrierBandwidth: 100 EUR/Gbps/month}
`;
const runWithCut = (line: string, otherFault = "") =>
  run(scenarioOf(SYSTEM, [`faults=[{kind: cutLine, line: ${line}, at: 5s, for: 10s}, ${otherFault}]`]));
const result = await runWithCut("hill-coast-main");

test("carrier bandwidth is billed with the capacity factor of each region", () => {
  expect(billOf(scenarioOf(SYSTEM, []))?.total).toBe((1 + 2 + 0.5) * 2 * (1 + 2) * 100);
});

test("the cut of a line that only services use is over when its errors end", async () => {
  const [cut] = result.incidents ?? [];
  expect(cut?.recoveredAfterMs).toBeGreaterThanOrEqual(4000);
  expect(cut?.recoveredAfterMs).toBeLessThanOrEqual(5000);
  const [idle] = (await runWithCut("hill-coast-backup")).incidents ?? [];
  expect(idle?.recoveredAfterMs).toBe(0);
});

test("the cut of an idle line does not take the recovery time of a later fault", async () => {
  const later = "{kind: grayService, service: ledger, failures: 50%, at: 10s, for: 10s}";
  const [idle] = (await runWithCut("hill-coast-backup", later)).incidents ?? [];
  expect(idle?.recoveredAfterMs).toBe(0);
});

test("the map of a region without sets names only the region whose sets it calls", () => {
  const stubs = diagramOf(systemOfResult(result))
    .regions.flatMap(({ callers }) => callers)
    .filter(({ shape }) => shape === "stub");
  expect(stubs.map(({ region, part, detail }) => [region, part.name, detail])).toEqual([
    ["hill", "ledger", "in coast"],
    ["isle", "purse", "in hill"],
  ]);
});
