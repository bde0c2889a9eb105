import { expect, test } from "vitest";
import { scenarioOf } from "../../system/laws/small-night.ts";

const regions = (...ids: string[]) =>
  `[${ids.map((id) => `{id: ${id}, campuses: [${id}-a], users: 50%}`).join(", ")}]`;

const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 10s}
regions: ${regions("east", "west")}
traffic: {page: {background: [{rate: 1/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: {east: 4, west: 3}, threads: 1, does: [logic: 1ms]}}
`;

test("setting the servers of a new region keeps only those of regions that still exist", () => {
  const { services } = scenarioOf(SHOP, [
    `regions=${regions("east", "north")}`,
    "services.web.servers.north=2",
  ]);
  expect(services?.web?.servers).toEqual({ east: 4, north: 2 });
});
