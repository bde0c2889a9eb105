import { expect, test } from "vitest";
import { runWorld, scenarioOf } from "./small-night.ts";

/** Means over the last 50 s of a minute for the pool through which `shop` calls `store`. */
function pool(connections: number, rate: number) {
  const { result } = runWorld(
    scenarioOf(`
version: 1
name: a pool
defaults: neutral
run: {from: 2026-01-01 09:00, to: 60s}
client: {retries: 0}
traffic: {look: {background: [{from: 0s, to: 60s, rate: ${rate}/s}]}}
requests: {look: {does: [call: shop]}}
services:
  shop:
    servers: 2
    choose: random
    threads: none
    does: [call: store]
    calls: {store: {pool: ${connections}, whenFull: wait}}
  store: {servers: 1, threads: none, does: [wait: {exponential: 50ms}]}
`),
  );
  const metrics = result.series.parts.calls?.["shop > store"] ?? {};
  return (metric: string) => {
    const values = (metrics[metric] ?? []).slice(1, 6).map((value) => value ?? 0);
    return values.reduce((sum, value) => sum + value, 0) / values.length;
  };
}

test("A pool is in use as Little's law says, and calls wait for a connection as Erlang C says.", () => {
  // Each of two servers has 4 connections for 50 calls/s of 50 ms: a load of 0.625.
  const figureOf = pool(4, 100);
  expect(figureOf("poolUtilisation")).toBeCloseTo(0.625, 1);
  // Erlang C: 0.32 of the calls wait, for 50 ms / (4 - 2.5) on average.
  expect(figureOf("poolCrowdedShare")).toBeCloseTo(0.32, 1);
  expect(Math.abs(figureOf("poolWaitMeanMs") - (0.32 * 50) / 1.5)).toBeLessThan(3);
});

test("No call waits for a connection of a large pool, and every call waits if the pool is too small.", () => {
  const large = pool(100, 100);
  const small = pool(2, 100);
  expect([large("poolCrowdedShare"), large("poolWaitMeanMs")]).toEqual([0, 0]);
  expect(small("poolUtilisation")).toBeGreaterThan(0.98);
  expect(small("poolCrowdedShare")).toBeGreaterThan(0.95);
});
