import { expect, test } from "vitest";
import { advisedAmount } from "../../../../src/analysis/ask/fixes/sizing.ts";
import {
  inRegion,
  type SizeParameter,
  sizeParametersOf,
} from "../../../../src/scenario/parameters/levers.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";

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
  ["shards: sets, servers: 12", undefined, 24],
  ["shards: sets, servers: {north: 8, south: 4}", undefined, 24],
  ["shards: sets, servers: {north: 8, south: 6}", "north", 16],
  ["shards: sets, servers: {north: 8, south: 6}", "south", 12],
  ["servers: 12", undefined, 21],
])("advice gives each set whole servers: %s, region %s", (servers, region, advised) => {
  const scenario = scenarioOf(system(servers));
  const all = sizeParametersOf(scenario).find(({ key }) => key === "services.gift.servers") as SizeParameter;
  expect(advisedAmount(region === undefined ? all : inRegion(scenario, all, region), 1.7)).toBe(advised);
});
