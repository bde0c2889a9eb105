import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { retriesOf, triesForMs } from "../../../src/scenario/patience.ts";
import { scenarioOf } from "../laws/small-night.ts";

const MAPS = `
version: 1
name: maps that always fail
defaults: neutral
run: {from: 2026-03-01 06:00, to: 1min}
traffic: {look: {background: [{from: 0s, to: 1min, rate: 50/s}]}}
requests: {look: {does: [call: page]}}
services:
  page: {threads: none, does: [call: maps], calls: {maps: {retries: 3, retryPause: 100ms, whenFailed: goOn}}}
  maps: {threads: none, does: [wait: 1ms]}
faults: [{kind: grayService, service: maps, failures: 100%, at: 0s}]
`;

test.each([
  ["", 700],
  ["services.page.calls.maps.backOff=1", 300],
  ["services.page.calls.maps.backOff=1.5", 475],
  ["services.page.calls.maps.backOff=3", 1300],
])("Pauses between calls grow by `backOff`: %s.", async (set, pausesMs) => {
  const { latencyMs } = await run(scenarioOf(MAPS, set === "" ? [] : [set]));
  expect(Math.abs((latencyMs.look?.service.mean ?? 0) / pausesMs - 1)).toBeLessThan(0.05);
});

test("Pauses of users grow by the `backOff` of their request, or by default of `client`.", () => {
  const terms = ["client={retries: 3, retryPause: 1s, jitter: 0%, timeout: {wifi: 1s, cellular: 1s}}"];
  const after = (...set: string[]) => triesForMs(scenarioOf(MAPS, [...terms, ...set]), "look");
  expect(after()).toBe(4000 + 7000);
  expect(after("client.backOff=1")).toBe(4000 + 3000);
  expect(after("client.backOff=1", "requests.look.backOff=3")).toBe(4000 + 13_000);
  expect(retriesOf(scenarioOf(MAPS, ["client.backOff=1.5"]), "look").backOff).toBe(1.5);
});
