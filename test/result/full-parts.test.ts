import { expect, test } from "vitest";
import { partLoads } from "../../src/result/parts/part-loads.ts";
import { runWorld, scenarioOf } from "../system/laws/small-night.ts";

test("if a service's cores are saturated, its threads wait for them, and do not count as saturated", () => {
  const { result } = runWorld(
    scenarioOf(`version: 1
name: a full service
defaults: neutral
run: {from: 2026-01-01 09:00, to: 30s, drain: 1s}
traffic: {look: {background: [{from: 0s, to: 30s, rate: 300/s}]}}
requests: {look: {does: [call: shop]}}
services: {shop: {servers: 1, threads: 10, cores: 2, does: [logic: 10ms]}}
`),
  );
  const fullest = (what: string) =>
    partLoads(result)
      .filter(({ part, kind }) => part === "shop" && kind.what === what)
      .map(({ full }) => Math.max(...full.map((value) => value ?? 0)));
  expect(result.series.parts.services?.shop?.threadsUtilisation?.[1]).toBeGreaterThan(0.99);
  expect(fullest("cores")).toEqual([expect.closeTo(1, 2)]);
  expect(fullest("threads")[0]).toBeLessThan(0.99);
});
