import { expect, test } from "vitest";
import { conditionsOf } from "../../src/result/parts/needs.ts";
import { needsSentence } from "../../src/result/parts/needs-text.ts";
import { plainText } from "../../src/result/text/message.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

/** A deploy of a service whose database can answer the calls only if the cache still has most answers. */
const DEPLOY = `
version: 1
name: a deploy
defaults: neutral
run: {from: 2026-03-01 06:00, to: 1min}
client: {retries: 0}
traffic: {read: {background: [{from: 0s, to: 1min, rate: 120/s}]}}
requests: {read: {does: [call: news]}}
services:
  news:
    servers: 3
    threads: 200
    does: [call: texts]
    calls: {texts: {timeout: 1s, cache: {hit: 95%, entries: 5k}}}
  texts: {threads: 2, queue: 10, does: [wait: 100ms]}
faults: [{kind: restartServers, service: news, batches: 3, at: 10s, for: 20s}]
budgets: [{id: readers, figure: availability, steps: [read], min: 98%}]
`;

test("A deploy empties caches in the servers' memory. Without a location, a verdict names the condition.", async () => {
  const outcome = async (...set: string[]) => {
    const { goals, needs = [] } = await run(scenarioOf(DEPLOY, set));
    return { isKept: goals?.[0]?.isKept, only: plainText(needsSentence(conditionsOf(needs), "has")) };
  };
  const key = "services.news.calls.texts.cache.location";
  expect(await outcome(`${key}=server`)).toMatchObject({ isKept: false });
  expect(await outcome(`${key}=apart`)).toEqual({ isKept: true, only: "" });
  expect(await outcome()).toEqual({ isKept: true, only: "the cache of news outlives its servers" });
});
