import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { estimateLoad } from "../../../src/scenario/reasoning/flow/flow.ts";
import { notesOnCallsToShards } from "../../../src/scenario/services/calls-to-shards.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** A catalogue in 5 shards, one of which answers 2 s late. */
const catalogue = (call: string) => `
version: 1
name: A library's catalogue
defaults: neutral
run: {from: 2026-02-03 12:00, to: 20s}
traffic: {find: {background: [{from: 0s, to: 20s, rate: 10/s}]}}
requests: {find: {does: [call: desk]}}
services:
  desk: {threads: 200, cores: 4, does: [all: [${call}]]}
  shelf: {shards: 5, threads: 100, does: [wait: 5ms]}
faults: [{kind: grayService, service: shelf, shards: 1, delay: 2s, at: 0s}]
`;
const EACH = "{call: shelf, shards: all}";
const SAME = "{call: shelf, times: 5}";

test("A request that asks every shard is as slow as the slowest, and one that asks its own shard five times is not.", async () => {
  const p50 = async (call: string) =>
    (await run(scenarioOf(catalogue(call)))).latencyMs.find?.service.p50 ?? 0;
  expect(await p50(EACH)).toBeGreaterThan(2000);
  expect(await p50(SAME)).toBeLessThan(100);
});

test("Calls to all shards count for each shard.", () => {
  const rateOf = (call: string) =>
    estimateLoad(scenarioOf(catalogue(call)))
      .services.get("shelf")
      ?.loads.reduce((sum, { rateRps }) => sum + rateRps, 0);
  expect(rateOf(EACH)).toBeCloseTo(50, 6);
  expect(rateOf("{call: shelf, shards: all, times: 2}")).toBeCloseTo(100, 6);
});

test("A note names `shards: all` if a service calls one shard as often as there are shards.", () => {
  const notesFor = (call: string) => notesOnCallsToShards(scenarioOf(catalogue(call)));
  expect(notesFor(SAME)).toEqual([expect.stringContaining("{call: shelf, shards: all}")]);
  expect(notesFor(EACH)).toEqual([]);
  expect(notesFor("{call: shelf, times: 2}")).toEqual([]);
});
