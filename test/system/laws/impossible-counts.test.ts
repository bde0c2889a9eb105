import { expect, test } from "vitest";
import { summary } from "../../../src/findings/summary.ts";
import { run } from "../../../src/run/run.ts";
import { impossibleCounts, meanAttemptsOf } from "./expect-lawful.ts";
import { scenarioOf } from "./small-night.ts";

test("Parts above their whole, and maxima below the mean, are impossible counts.", () => {
  const few = "up to 2 attempts per new request";
  const text = `600 of 500 requests. 1,200 of 1.1 k calls. 70 errors in 60 requests. ${few}`;
  expect(impossibleCounts(text, 3)).toEqual([
    "600 of 500 requests",
    "1,200 of 1.1 k calls",
    "70 errors in 60 requests",
    few,
  ]);
  const possible =
    "11,000 of 66,000 in all, 18,000 of 2.8 million. 40 of 12 %, 3 of 12 servers, 9 errors in ~5 million requests. up to 3 attempts per new request";
  expect(impossibleCounts(possible, 2.5)).toEqual([]);
});

test("If clients wait long before each retry, the highest number of attempts is at least the mean.", async () => {
  const result = await run(
    scenarioOf(`
version: 1
name: late retries
defaults: neutral
run: {to: 40s}
traffic: {buy: {background: [{from: 0s, to: 30s, rate: 20/s}]}}
requests: {buy: {does: [call: shop], timeout: 2s, retries: 4, retryPause: 12s, backOff: 1}}
services: {shop: {threads: 1, queue: 1, whenFull: drop, does: [wait: 1s]}}
`),
  );
  const text = summary(result, { colour: false }).replace(/\s+/g, " ");
  expect(text).toMatch(/up to [\d.]+ attempts per new request/);
  expect(impossibleCounts(text, meanAttemptsOf(result))).toEqual([]);
});
