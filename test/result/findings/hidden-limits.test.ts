import { expect, test } from "vitest";
import { steady } from "../../ask/some-minutes.ts";
import { matching, sentencesOf } from "./claims-of.ts";

test("A service that is too small as a standby is a cause beside the fault.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {get: ${steady(80, 1)}}
requests: {get: {does: [call: web]}}
services:
  web:
    servers: 3
    threads: 100
    does: [logic: 4ms, call: search]
    calls: {search: {timeout: 500ms, whenFailed: {call: spare}}, spare: {timeout: 1s}}
  search: {servers: 4, cores: 2, threads: 20, does: [logic: 40ms]}
  spare: {servers: 1, cores: 2, threads: 20, does: [logic: 40ms]}
faults: [{kind: loseServers, service: search, servers: 4, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99.5%}]`);
  expect(all).toContainEqual(matching(/^Cause: servers of search were lost\. /));
  expect(all).toContainEqual(matching(/^Cause: too few cores for spare\. /));
}, 120_000);

test("If most losses are of requests without a goal, the missed goal has its own figure.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic:
  user: ${steady(20, 1)}
  bot: {background: [{from: 20s, to: 40s, rate: 150/s}]}
requests: {user: {does: [call: web]}, bot: {does: [call: web]}}
services: {web: {servers: 2, threads: 30, overload: {kind: tokenBucket, rate: 30/s}, does: [logic: 10ms]}}
budgets: [{id: users, figure: availability, steps: [user], min: 99.5%}]`);
  expect(all).toContainEqual(
    matching(
      /^Goal missed: users\. The share of answered user requests was [\d.]+ %, and the goal “users” needs /,
    ),
  );
}, 120_000);

test("Servers that get no connection while they start are said to be starting.", async () => {
  const all = await sentencesOf(
    `client: {retries: 1}
traffic: {buy: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {buy: {does: [call: web]}}
services:
  web:
    {servers: 2, cores: 1, threads: 30, scaling: {min: 2, max: 10, target: 50%}, start: {takes: 40s},
     does: [logic: 18ms, call: db], calls: {db: {pool: 20, whenFull: wait, timeout: 2s}}}
  db: {cores: 4, threads: 100, maxConnections: 50, does: [logic: 3ms]}`,
    "to: 2min",
  );
  expect(all).toContainEqual(matching(/ no connection to db on .+, counting those that are still starting/));
}, 120_000);

const RUSH =
  "rounds: [{name: rush, at: 1min, frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 60/s}, {after: 120s, rate: 60/s}, {after: 130s, rate: 0/s}]}]";
const rushing = (rate: number) => `{background: [{from: 0s, to: 5min, rate: ${rate}/s}], ${RUSH}}`;

test("A rule that admits half of the requests is the cause, and the rush beside it is none.", async () => {
  const all = await sentencesOf(
    `traffic: {reserve: ${rushing(5)}}
requests: {reserve: {admit: 50%, does: [call: shop]}}
services: {shop: {servers: 2, threads: 20, does: [logic: 30ms]}}
budgets: [{id: up, figure: availability, min: 99.5%}]`,
    "to: 5min",
  );
  expect(all.filter((text) => text.startsWith("Cause"))).toEqual([
    matching(/^Cause: the rule that admits only 50 % of the “reserve” requests\. /),
  ]);
}, 120_000);

test("A rush is no cause if the same share of the requests fails without it.", async () => {
  const all = await sentencesOf(
    `client: {retries: 0}
traffic: {pay: ${rushing(5)}}
requests: {pay: {timeout: 400ms, does: [call: shop]}}
services: {shop: {servers: 2, threads: 50, does: [logic: 3ms, call: bank]}}
partners: {bank: {serviceTime: {exponential: 300ms}}}
budgets: [{id: up, figure: availability, min: 99.5%}]`,
    "to: 5min",
  );
  expect(all[0]).toMatch(/ went unanswered/);
  expect(all.join()).not.toContain("ause: the burst");
}, 120_000);

test("A rush is named beside the CPU limit that it runs into.", async () => {
  const all = await sentencesOf(
    `traffic: {get: ${rushing(10)}}
requests: {get: {does: [call: pod]}}
services: {pod: {servers: 3, threads: 8, cores: 500m, does: [logic: 30ms]}}
budgets: [{id: up, figure: availability, min: 99.5%}]`,
    "to: 5min",
  );
  expect(all).toContainEqual(matching(/^Cause: the CPU limit of pod\./));
  expect(all).toContainEqual(matching(/^Cause: the burst /));
}, 120_000);

test("A fix that only just prevents a collapse is tried with many seeds.", async () => {
  const all = await sentencesOf(
    `traffic: {list: ${rushing(15)}}
requests: {list: {does: [call: app]}}
services:
  app:
    {threads: 20, cores: 1, does: [logic: 50ms, call: pg], start: {takes: 10s},
     scaling: {min: 2, max: 10, target: 60%}, calls: {pg: {pool: 20, whenFull: wait, timeout: 2s}}}
  pg: {servers: 1, threads: 60, maxConnections: 60, cores: 4, does: [logic: 5ms]}
budgets: [{id: up, figure: availability, min: 99.5%}]`,
    "to: 5min",
  );
  expect(all).toContainEqual(
    matching(/^What would help: 2 cores .+ this change met the goal “up” in only \d+ of 20 runs\./),
  );
  expect(all.join()).not.toMatch(/confirms? the fix/);
}, 120_000);
