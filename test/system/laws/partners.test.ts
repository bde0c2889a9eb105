import { expect, test } from "vitest";
import { TraceRecorder } from "../../../src/model/trace/story-book.ts";
import { recordTraces } from "../../../src/model/trace/witness.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { STEPS } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { runWorld, scenarioOf } from "./small-night.ts";

const SHOP = `
version: 1
name: a shop with partners
defaults: neutral
run: {from: 2026-01-01 09:00, to: 20s, scale: 1/1}
traffic:
  buy: {background: [{from: 0s, to: 20s, rate: 100/s}]}
  visit: {background: [{from: 0s, to: 20s, rate: 100/s}]}
requests:
  buy: {does: [write: 1, call: payer, publish: mails]}
  visit: {does: [call: web]}
services:
  web: {servers: 10, threads: 40, does: [logic: 1ms, call: payer], calls: {payer: {retries: 3, retryPause: 1s}}}
partners: {payer: {serviceTime: 50ms}, post: {serviceTime: 10ms}}
queues: {mails: {consumers: 20, calls: post, failure: 0%}}
client: {retries: 0}
`;

test("A partner counts the calls of all callers: requests, services and the consumers of queues.", async () => {
  const { partners, totals } = await run(scenarioOf(SHOP));
  const { buy, visit } = totals;
  expect(partners?.payer?.calls).toBe((buy?.offered ?? 0) + (visit?.offered ?? 0));
  expect(partners?.post?.calls).toBe(buy?.answered.full);
});

test("If operators switch off the calls to a partner, there are no calls and no retries.", async () => {
  const { partners, totals, latencyMs, series } = await run(
    scenarioOf(SHOP, ["actions=[{set: partners.payer.made, to: 0%, at: 10s}]"]),
  );
  const { buy, visit } = totals;
  const called = partners?.payer?.calls ?? 0;
  expect(called).toBe((buy?.answered.full ?? 0) + (visit?.answered.full ?? 0));
  expect(buy?.failed.partner).toBeGreaterThan(900);
  expect(visit?.failed.service).toBeGreaterThan(900);
  expect(series.parts.calls?.["web > payer"]?.tries?.at(-1)).toBe(0);
  expect(latencyMs.visit?.client.max).toBeLessThan(1000);
});

test("A scenario's own partner may have the name `bank`, and a fault of it affects all its callers.", async () => {
  const named = SHOP.replaceAll("payer", "bank")
    .replaceAll("post", "bank")
    .replace("bank: {serviceTime: 50ms}, ", "")
    .replace("call: bank, publish: mails", "publish: mails, call: bank");
  const { partners, series, totals } = await run(
    scenarioOf(named, [
      "faults=[{kind: grayPartner, partner: bank, silent: 100%, at: 0s}]",
      "queues.mails.retries=0",
      "partners.bank.timeout=100ms",
    ]),
  );
  const calls = partners?.bank?.calls ?? 0;
  expect(calls).toBeGreaterThan(5000);
  expect(partners?.bank?.timedOut).toBe(calls);
  expect(totals.buy?.answered.full).toBe(0);
  expect(Object.keys(series.parts.partners ?? {})).toEqual(["bank"]);
  expect(series.parts.bank).toBeUndefined();
});

test("All callers together never exceed a partner's rate limit.", async () => {
  const set = [
    "partners.post.limit=100/s",
    "requests.visit.does=[call: web, call: post]",
    "traffic.buy.background.0.rate=300/s",
  ];
  const { series } = await run(scenarioOf(SHOP, set));
  const visits = (series.steps.visit?.full ?? []).slice(10, 20).reduce((total, full) => total + full, 0) / 10;
  const messages = series.parts.queues?.mails?.doneRps?.[1] ?? 0;
  // Calls are served in turn, and each of the 20 consumers has only one call in the line.
  expect(messages).toBeGreaterThan(3);
  expect(visits + messages).toBeGreaterThan(90);
  expect(visits + messages).toBeLessThan(110);
});

test.each([
  ["kept answers need none", "services.web.calls={payer: {cache: {hit: 90%, entries: 1000}}}"],
  ["some are not made", "services.web.calls={payer: {made: 10%, whenFailed: goOn}}"],
  ["a caller is seldom called itself", "services.web.made=10%"],
])("Callers share a partner's limit by the calls that they make: %s.", async (_, fewer) => {
  const set = [
    "queues.mails.calls=payer",
    "requests.buy.does=[publish: mails]",
    "traffic.visit.background.0.rate=400/s",
    "traffic.buy.background.0.rate=40/s",
    "partners.payer.limit=100/s",
  ];
  const { series } = await run(scenarioOf(SHOP, [...set, fewer]));
  // Each of the two needs 40 calls a second.
  expect(series.parts.queues?.mails?.doneRps?.[1]).toBeGreaterThan(35);
});

test("A caller whose calls begin later in the run has a share of the partner's limit from the start.", async () => {
  const { series } = await run(
    scenarioOf(SHOP, [
      "queues.mails.calls=payer",
      "requests.buy.does=[publish: mails]",
      "services.web.made=0%",
      "actions=[{set: services.web.made, to: 100%, at: 10s}]",
      "partners.payer.limit=50/s",
    ]),
  );
  // 100 messages a second want one, and as many visits.
  expect(series.parts.queues?.mails?.doneRps?.[1]).toBeLessThan(30);
});

test("A trace contains the calls to partners, and does not change the result.", () => {
  const scenario = scenarioOf(SHOP, ["faults=[{kind: grayPartner, partner: payer, failures: 20%, at: 5s}]"]);
  const book = new TraceRecorder({ step: STEPS.length, fromMs: 0, count: 1_000_000, accepts: () => true });
  const traced = runWorld(scenario, {}, (world) => recordTraces(world, book));
  book.closeAll();
  expect(encodeResult(traced.result)).toEqual(encodeResult(runWorld(scenario).result));
  const partnerHops = book.stories.flatMap(({ hops }) => hops).filter(({ where }) => where === "payer");
  expect(partnerHops.length).toBe(traced.result.totals.buy?.attempts);
});

/** Messages done and visits answered a second, if a partner has ten connections and takes 500 ms. */
async function doneWithTen(set: readonly string[]) {
  const { series } = await run(
    scenarioOf(SHOP, [
      "queues.mails={consumers: 100, calls: payer, failure: 0%}",
      "requests.buy.does=[publish: mails]",
      "partners.payer={serviceTime: 500ms, connections: 10, timeout: none}",
      ...set,
    ]),
  );
  const visits = (series.steps.visit?.full ?? []).slice(10, 20).reduce((total, full) => total + full, 0) / 10;
  return { visits, messages: series.parts.queues?.mails?.doneRps?.[1] ?? 0 };
}

test("Consumers handle as many messages as a partner's connections allow: connections / service time.", async () => {
  const { messages } = await doneWithTen(["requests.visit.does=[logic: 1ms]"]);
  expect(messages).toBeCloseTo(10 / 0.5, 0);
});

test("Requests and consumers share a partner's connections.", async () => {
  const { visits, messages } = await doneWithTen([
    "traffic.visit.background.0.rate=6/s",
    "queues.mails.consumers=10",
  ]);
  expect(visits).toBeGreaterThan(4);
  expect(Math.abs(visits + messages - 10 / 0.5)).toBeLessThan(2);
});

test("Consumers that take batches need one connection each.", async () => {
  const { partners } = await run(
    scenarioOf(SHOP, [
      "queues.mails={consumers: {all: 9}, calls: payer, failure: 0%, batch: {size: 32}}",
      "requests={buy: {does: [publish: mails]}, visit: {does: [logic: 1ms]}}",
      "partners.payer={serviceTime: 500ms, connections: 9, timeout: 600ms}",
    ]),
  );
  expect(partners?.payer?.calls).toBeGreaterThan(300);
  expect(partners?.payer?.timedOut).toBe(0);
});
