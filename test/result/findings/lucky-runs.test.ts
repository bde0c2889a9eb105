import { expect, test } from "vitest";
import { headline } from "../../../src/answer/findings/headline.ts";
import { judgementOf } from "../../../src/answer/judgement.ts";
import { withUnluckySeed } from "../../../src/ask/doubts.ts";
import { plainText } from "../../../src/result/message.ts";
import { questioned } from "../../ask/every-question.ts";
import { steady, system } from "../../ask/small-system.ts";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

/** Each lost call blocks a thread for good. About 20 calls are lost. */
const leaking = (threads: number) => `
client: {retries: 0}
traffic: {buy: ${steady(20)}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 1, threads: ${threads}, does: [call: tax]}}
partners: {tax: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: tax, silent: 10%, at: 10s, for: 10s}]
budgets: [{id: up, figure: availability, min: 90%}]`;

test("A run that meets its goal by luck says how many other seeds miss it.", async () => {
  const result = await resultOf(leaking(24));
  expect(result.goals).toMatchObject([{ isKept: true }]);
  expect(plainText(headline(result))).toMatch(/^The goal was met this time, but \d+ of 20 runs missed it$/);
  expect(judgementOf(result).tone).toBe("warn");
  expect(await sentencesOf(leaking(60))).not.toContainEqual(matching(/^Chance decides/));
});

test("A system has not recovered while a lock holds up all requests, although the last of them are answered.", async () => {
  const { goals } = await resultOf(`
client: {retries: 0}
traffic: {buy: ${steady(20)}}
requests: {buy: {does: [call: db/orders], timeout: 10s}}
services: {db: {threads: 500, does: {orders: [wait: 2ms]}}}
faults: [{kind: lockTable, service: db, work: orders, at: 10s, for: 12s}]
budgets: [{id: back, figure: recovery, fault: lockTable, max: 5s}]`);
  expect(goals).toMatchObject([{ isKept: false, value: 12_000 }]);
});

test("A recovery is not charged with a later rolling update whose servers start slowly.", async () => {
  const { goals } = await resultOf(
    `
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 2, threads: 5, queue: 5, start: {takes: 25s, slower: 100, for: 10s}, does: [logic: 20ms, call: tax]}}
partners: {tax: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: tax, failures: 100%, at: 10s, for: 5s}
  - {kind: restartServers, service: shop, maxSurge: 1, maxUnavailable: 0, drain: 0s, at: 90s}
budgets: [{id: back, figure: recovery, fault: grayPartner, max: 10s}]`,
    "to: 3min",
  );
  expect(goals).toMatchObject([{ isKept: true, text: matching(/later fault/) }]);
});

test("No fix lets users in without the service that checks who they are.", async () => {
  const withSlow = (name: string) =>
    sentencesOf(`
traffic: {page: ${steady(20)}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 20, does: [call: ${name}, logic: 10ms, read: 1]}
  ${name}: {threads: 20, does: [wait: 5ms]}
faults: [{kind: loseServers, service: ${name}, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(await withSlow("authors")).toContainEqual(matching(/answer without authors/));
  expect(await withSlow("auth")).not.toContainEqual(matching(/answer without auth/));
});

test("A fix whose run has a warning is tried with twenty seeds, and owns up to a seed that misses its goal.", async () => {
  const text = system(leaking(6).replace("client: {retries: 0}", ""));
  const { trials } = questioned(text);
  const fix = (threads: number) => ({
    goals: ["up"],
    set: [`services.shop.threads=${threads}`],
    unanswered: 0,
    more: [],
  });
  expect((await withUnluckySeed(trials, fix(24), { kept: [] }))?.cure).toMatchObject({
    goals: [],
    unconfirmedGoals: ["up"],
    missedByChance: { of: 20 },
    others: [{ missed: ["up"] }],
  });
  expect(await withUnluckySeed(trials, fix(60), { kept: [] })).toBeUndefined();
});
