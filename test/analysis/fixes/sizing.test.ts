import { expect, test } from "vitest";
import { sizesOf } from "../../../src/analysis/changes/change.ts";
import { advisedAmount, sizeChange } from "../../../src/analysis/fixes/sizing.ts";
import {
  outside,
  type SizeParameter,
  sizeParametersOf,
} from "../../../src/scenario/reasoning/parameters/levers.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** Four sets are in the north, and two in the south. */
const system = (servers: string) => `version: 1
name: small
defaults: neutral
run: {to: 10s}
regions: [{id: north, users: 70%, campuses: [n1, n2]}, {id: south, users: 30%, campuses: [s1]}]
lines: [{id: main, between: [north, south], bandwidth: 100Mbps, delay: 15ms}]
routes: [{id: across, between: [north, south], lines: [main]}]
sets: {count: 6}
traffic: {give: {background: [{rate: 5/s}]}}
requests: {give: {does: [call: gift]}}
services: {gift: {${servers}, threads: 10, does: [logic: 5ms]}}
`;

test.each([
  ["shards: sets, servers: 12", [], 24],
  ["shards: sets, servers: {north: 8, south: 4}", [], 24],
  ["shards: sets, servers: {north: 8, south: 6}", ["south"], 16],
  ["shards: sets, servers: {north: 8, south: 6}", ["north"], 12],
  ["shards: sets, servers: 12", ["north"], 8],
  ["servers: 12", [], 21],
])("advice gives each set whole servers: %s, outside %j", (servers, others, advised) => {
  const scenario = scenarioOf(system(servers));
  const all = sizeParametersOf(scenario).find(({ key }) => key === "services.gift.servers") as SizeParameter;
  expect(advisedAmount(outside(scenario, all, others), 1.7)).toBe(advised);
});

test.each([
  ["servers: {north: 6, south: 2}", [], 10, 2],
  ["servers: {north: 4, south: 4}", [], 10, 2],
  ["servers: {n1: 6, n2: 2, s1: 4}", ["s1"], 10, 2],
])("advice states the servers that it sets and bills: %s", (servers, lost, to, cost) => {
  const scenario = scenarioOf(system(servers), ["costs={serviceServer: 1 EUR/month}"]);
  const all = sizeParametersOf(scenario).find(({ key }) => key === "services.gift.servers") as SizeParameter;
  const size = outside(scenario, all, lost);
  const change = sizeChange(scenario, size, advisedAmount(size, 1.25));
  expect([sizesOf(change), change.cost]).toMatchObject([[{ size: { from: 8, to } }], cost]);
});
