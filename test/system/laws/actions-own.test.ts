import { expect, test } from "vitest";
import type { Result } from "../../../src/result/result.ts";
import { violatedInvariants } from "../../../src/run/violated-invariants.ts";
import { messages } from "../../scenario/small.ts";
import { runWorld, scenarioOf } from "./small-night.ts";

const SHOP = `version: 1
name: a shop with a door
defaults: neutral
run: {from: 2026-01-01 10:00, to: 30s, seed: "1"}
sets: {count: 4}
traffic: {look: {background: [{from: 0s, to: 30s, rate: 400/s}]}}
requests:
  look: {does: [read: 1, publish: mails], then: [{request: buy, after: 100ms}]}
  buy: {does: [write: 1]}
queues: {mails: {consumers: 40, serviceTime: 100ms}}
`;

function shop(...actions: string[]): Result {
  const { world, result } = runWorld(scenarioOf(SHOP, [`actions=[${actions.join(", ")}]`]));
  expect(violatedInvariants(world.snapshot, result)).toEqual([]);
  return result;
}

const sum = (values: readonly (number | null)[] = [], from = 0, to = values.length) =>
  values.slice(from, to).reduce((total: number, value) => total + (value ?? 0), 0);

test("while an operator admits one in ten own requests, the others are rejected at once and counted", () => {
  const { series, totals, latencyMs } = shop("{set: access.admit, to: 10%, at: 10s, for: 10s}");
  const { offered, refused, full } = series.steps.look as Result["series"]["steps"]["shake"];
  expect(sum(full, 11, 20) / sum(offered, 11, 20)).toBeCloseTo(0.1, 1);
  expect(sum(refused, 0, 10) + sum(refused, 21)).toBe(0);
  expect(totals.look?.refused).toEqual({ admission: sum(refused) });
  // Requests that were admitted continue.
  expect(totals.buy?.refused).toEqual({});
  expect(totals.buy?.offered).toBe(totals.look?.answered.full);
  expect(latencyMs.look?.client.p50).toBeLessThan(100);
});

test("while an operator admits no requests of a kind, they are also rejected as follow-ups of other requests", () => {
  const { series } = shop("{set: requests.buy.admit, to: 10%, at: 10s, for: 10s}");
  const { look, buy } = series.steps as Readonly<Record<string, Result["series"]["steps"]["shake"]>>;
  expect(sum(buy?.full, 11, 20) / sum(buy?.offered, 11, 20)).toBeCloseTo(0.1, 1);
  expect(sum(buy?.refused, 0, 10) + sum(buy?.refused, 21) + sum(look?.refused)).toBe(0);
});

test("an operator can change the consumers of a scenario's own queue for a while", () => {
  const depths = ({ series }: Result) => (series.parts.queues?.mails?.depth ?? []).map(Number);
  const slower = depths(shop("{set: queues.mails.consumers, to: 1, at: 0s, for: 10s}"));
  expect(Math.max(...depths(shop()))).toBeLessThan(100);
  // Of 4,000 messages the single consumer of each of four sets has worked off a hundred.
  expect(Math.max(...slower) / 3600).toBeCloseTo(1, 1);
  expect(slower.at(-1)).toBeLessThan(100);
});

test("a setting without effect on own requests is rejected, and the error suggests the most similar setting with an effect", () => {
  const problemsOf = (set: string, to: string) =>
    messages(SHOP, [`actions=[{set: ${set}, to: ${to}, at: 5s}]`]);
  const expected =
    "expected a setting that affects the scenario's requests: access.admit, queues.mails.consumers, requests.look.admit, requests.buy.admit";
  expect(problemsOf("population.shakeGap", "8s")).toEqual([
    expect.stringContaining(`found "population.shakeGap", ${expected} (did you mean "access.admit"?)`),
  ]);
  expect(problemsOf("queues.wallet.consumers", "8")).toEqual([
    expect.stringContaining(
      `found "queues.wallet.consumers", ${expected} (did you mean "queues.mails.consumers"?)`,
    ),
  ]);
  expect(problemsOf("queues.mials.consumers", "8")).toEqual([
    expect.stringContaining('(did you mean "queues.mails.consumers"?)'),
  ]);
});

const SERVICES = `version: 1
name: cards
defaults: neutral
run: {from: 2026-01-01 10:00, to: 30s, seed: "1"}
traffic: {look: {background: [{from: 0s, to: 30s, rate: 400/s}]}}
requests: {look: {does: [call: front]}}
services:
  front:
    servers: 4
    threads: 20
    does: [{part: discover, share: 50%, does: [call: cards]}]
    calls: {cards: {timeout: 1s, pool: 10, whenFull: fail, whenFailed: goOn}}
  cards: {servers: 4, threads: 50, does: [wait: 50ms]}
`;

const servicesWith = (...actions: string[]): Result =>
  runWorld(scenarioOf(SERVICES, [`actions=[${actions.join(", ")}]`])).result;

test("operators change servers, timeouts, pools and calls of services for a while", () => {
  const change = (set: string, to: string) =>
    servicesWith(`{set: services.${set}, to: ${to}, at: 10s, for: 10s}`);
  // Parts are recorded in windows of ten seconds.
  const before = [1, 0, 1];
  const calls = (terms: string, to: string, metric: string) =>
    change(`front.calls.cards.${terms}`, to).series.parts.calls?.["front > cards"]?.[metric]?.slice(0, 3) ??
    [];
  expect(calls("made", "20%", "tries").map((tries) => Math.round(10 * Number(tries)))).toEqual([10, 2, 10]);
  // Shorter than any answer.
  expect(calls("timeout", "40ms", "failShare").map((share) => 1 - Math.round(Number(share)))).toEqual(before);
  // Four connections for ten calls under way: Erlang's loss formula says 64.7 %, if nobody waits.
  const [full = 0, small = 0, again = 0] = calls("pool", "1", "failShare").map(Number);
  expect([full, again]).toEqual([0, 0]);
  expect(small).toBeGreaterThan(0.6);
  const used = change("cards.servers", "16").series.parts.services?.cards?.threadsUtilisation ?? [];
  expect(used.slice(0, 3).map((share) => Math.round(Number(share) * 400))).toEqual([20, 5, 20]);
});

test("while operators have switched off the calls to a service or partner, no caller calls it", () => {
  const givenUp = (set: string) => {
    const partner = SERVICES.replace("does: [call: front]", "does: [call: house, call: front]");
    const scenario = scenarioOf(`${partner}partners: {house: {serviceTime: 10ms}}\n`, [
      `actions=[{set: ${set}, to: 0%, at: 10s, for: 10s}]`,
      "client.retries=0",
    ]);
    const { full, degraded } = runWorld(scenario).result.series.steps
      .look as Result["series"]["steps"]["shake"];
    return [5, 15, 25].map((second) =>
      Math.round((10 * (full[second] ?? 0)) / ((full[second] ?? 0) + (degraded[second] ?? 0) || 400)),
    );
  };
  // Half of the answers are without what cards would have said; no answer comes without the house.
  expect(givenUp("services.cards.made")).toEqual([10, 5, 10]);
  expect(givenUp("partners.house.made")).toEqual([10, 0, 10]);
});
