import { expect, test } from "vitest";
import { safeFactor } from "../../../src/analysis/fixes/safe-size.ts";
import { type SizeParameter, sizeParametersOf } from "../../../src/scenario/reasoning/parameters/levers.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** The factor that is advised for the servers of a shop if a number of them was just enough. */
function advisedFactor(service: string, enough: number, more = ""): number {
  const scenario = scenarioOf(`version: 1
name: shop
defaults: neutral
run: {to: 60s}
traffic: {browse: {background: [{from: 0s, to: 60s, rate: 100/s}]}, order: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {browse: {does: [call: shop/browse]}, order: {does: [call: shop/order]}}
services: {shop: {threads: 50, ${service}}}
${more}`);
  const servers = sizeParametersOf(scenario).find(
    ({ key }) => key === "services.shop.servers",
  ) as SizeParameter;
  return safeFactor(scenario, servers, enough);
}

test("Servers are advised with headroom for the time in which some of them are lost.", () => {
  // 140 requests a second of 25 ms need 3.5 cores, or 3.9 servers that are busy for 90 % of the time.
  const work = "servers: 4, cores: 1, does: {browse: [logic: 25ms], order: [logic: 25ms]}";
  expect(4 * advisedFactor(work, 1)).toBe(4);
  const lost = "faults: [{kind: loseServers, service: shop, servers: 1, at: 10s}]";
  expect(4 * advisedFactor(work, 1, lost)).toBeCloseTo(3.5 / 0.9 + 1);
});

test("If measurements leave a range of times, servers are advised for the most work.", () => {
  const logic = (ms: number) => `[logic: {lognormal: {median: ${ms}ms, sigma: 0.01}}]`;
  const work = `servers: 2, cores: 4, does: {browse: ${logic(15)}, order: ${logic(50)}}`;
  const range = "workRange: [{browse: 10ms, order: 100ms}, {browse: 19ms, order: 10ms}]";
  // 100 and 40 requests a second need 3.5 cores with the times in the file, and 5 with the longest ones.
  expect(advisedFactor(work, 1.2)).toBeCloseTo(1.2);
  expect(advisedFactor(`${work}, ${range}`, 1.2)).toBeCloseTo((1.2 * 5) / 3.5, 1);
});
