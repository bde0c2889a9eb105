import { expect, test } from "vitest";
import { summary } from "../../../src/findings/summary.ts";
import { run } from "../../../src/run/run.ts";
import { impossibleCounts } from "./expect-lawful.ts";
import { scenarioOf } from "./small-night.ts";

test("Parts above their whole, and maxima below the mean, are impossible counts.", () => {
  const few = "up to 2 times as many attempts as new requests";
  const text = `600 of 500 requests. 1,200 of 1.1 k calls. ${few}. Answered: 3 %; 3 tries each`;
  expect(impossibleCounts(text)).toEqual(["600 of 500 requests", "1,200 of 1.1 k calls", few]);
  const possible =
    "11,000 of 66,000 in all, 18,000 of 2.8 million. 40 of 12 %, 3 of 12 servers. up to 3 times as many attempts as new requests";
  expect(impossibleCounts(`${possible}. Answered: 3 %; 2.5 tries each`)).toEqual([]);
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
  expect(text).toMatch(/up to [\d.]+ times as many attempts as new requests/);
  expect(impossibleCounts(text)).toEqual([]);
});
