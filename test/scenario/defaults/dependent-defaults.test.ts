import { expect, test } from "vitest";
import { scenarioOf } from "../../system/laws/small-night.ts";

const SHOP = `
version: 1
name: a shop that grows
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
traffic: {buy: {background: [{from: 0s, to: 1min, rate: 1/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {threads: 20, scaling: {min: 1, max: 5}, does: [wait: 5ms]}}
`;

test.each([
  ["threads if a service has no cores", [], "threads"],
  ["cores if it has some", ["services.shop.cores=2"], "cores"],
  ["cores if it requests some", ["services.shop.scaling.request=500m"], "cores"],
])("An autoscaler measures %s.", (_, set, by) => {
  expect(scenarioOf(SHOP, set).services?.shop?.scaling?.by).toBe(by);
});

test("An autoscaler that measures cores needs some.", () => {
  expect(() => scenarioOf(SHOP, ["services.shop.scaling.by=cores"])).toThrow(/a value for cores/);
});
