import { expect, test } from "vitest";
import { summary } from "../../src/findings/summary.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

/** A shop with 4 threads, whose pages take 100 ms. It can answer 40 a second. */
const shop = (rate: number, queue = "") =>
  scenarioOf(`
version: 1
name: a shop
defaults: neutral
run: {from: 2026-01-01 09:00, to: 20s}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 20s, rate: ${rate}/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 4, ${queue} does: [wait: 100ms]}}
`);

const DEFAULT =
  "A server refuses further calls when 100 are waiting. This limit is a default (services.web.queue)";

test("A default queue is named if it rejected requests, but not if the file sets it or if it was long enough.", async () => {
  const said = async (...args: Parameters<typeof shop>) =>
    summary(await run(shop(...args)), { colour: false }).replace(/\s+/g, " ");
  expect(await said(60)).toContain(DEFAULT);
  expect(await said(60, "queue: 100,")).not.toContain(DEFAULT);
  expect(await said(20)).not.toContain(DEFAULT);
});

test("A default timeout of calls to databases is named if requests failed because of it.", async () => {
  // One row of 10 ms takes 100 of 300 orders a second.
  const row = (network = "") =>
    scenarioOf(`
version: 1
name: one row
defaults: neutral
run: {from: 2026-01-01 09:00, to: 10s}
client: {retries: 0}
traffic: {order: {background: [{from: 0s, to: 10s, rate: 300/s}]}}
requests: {order: {does: [write: stock]}}
items: {stock: {count: 1, turn: 10ms}}
${network}`);
  const said = async (network?: string) =>
    summary(await run(row(network)), { colour: false }).replace(/\s+/g, " ");
  expect(await said()).toContain("timeout of 1 s for calls to databases is a default (network.callTimeout)");
  expect(await said("network: {callTimeout: 1s}")).not.toContain("is a default");
});
