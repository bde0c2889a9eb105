import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerTo, steady } from "./some-minutes.ts";

const ROLLOUT = `traffic: {api: ${steady(50, 5)}}
requests: {api: {does: [call: app]}}
services:
  app: {servers: 4, threads: 50, start: {takes: 15s}, does: [logic: 15ms, call: pg], calls: {pg: {pool: 20, whenFull: wait, timeout: 3s}}}
  pg: {threads: none, maxConnections: 80, does: [wait: {exponential: 12ms}]}
faults:
  - {kind: restartServers, name: deploy, service: app, drain: 20s, at: 1min}
  - {kind: grayService, name: slow queries, service: pg, delay: 900ms, at: 3min, for: 40s}
budgets:
  - {id: up, figure: availability, min: 99.9%}
  - {id: p90, figure: latency, step: api, quantile: 90%, max: 300ms}`;

test("Connections that run out in an update are not blamed on the time-outs of a later fault.", async () => {
  expect(await sentencesOf(ROLLOUT, "to: 5min")).toContainEqual(
    matching(
      /^Cause: the limit of 80 .+\. During the update, both old and new servers of app hold connections\.$/,
    ),
  );
}, 240_000);

test("An answer tells a limit once, and names the smaller pools with which more servers were tried.", async () => {
  const all = await answerTo("cure", ROLLOUT, 5);
  expect(all.filter((text) => /^What would help: a limit of \d+ connections/.test(text))).toHaveLength(1);
  expect(all.join("\n")).toMatch(/\d+ servers of app, with smaller pools/);
}, 480_000);

test("A few unanswered requests do not show that a fix helps less in a longer fault.", async () => {
  const all = await sentencesOf(
    `traffic: {get: ${steady(50, 4)}}
requests: {get: {does: [call: edge]}}
services:
  edge: {servers: 2, threads: 100, does: [logic: 2ms, call: profile], calls: {profile: {timeout: 2s}}}
  profile: {servers: 4, threads: 20, does: [logic: {exponential: 40ms}]}
faults: [{kind: grayService, service: profile, servers: 1, slower: 20, at: 1min, for: 2min}]
budgets: [{id: p99, figure: latency, step: get, quantile: 99%, max: 500ms}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(
    matching(/^What would help: .+ passive health checks .+ meets the goal “p99”\.$/),
  );
}, 240_000);

test("A run describes the default goal instead of naming it.", async () => {
  const all = await sentencesOf(
    `traffic: {balance: ${steady(40, 4)}}
requests: {balance: {does: [call: bff]}}
services:
  bff: {servers: 2, threads: 20, does: [logic: 5ms, call: ledger]}
  ledger: {servers: 2, threads: 20, does: [logic: 20ms]}
faults: [{kind: degradeCalls, from: bff, to: ledger, loss: 5%, at: 1min, for: 1min}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(
    matching(/ a goal of 99\.9 % answered requests is too close to call if users retry/),
  );
  expect(all).not.toContainEqual(matching(/“answered”/));
}, 240_000);

test("Without a goal for a queue, the advised consumers have its messages in time, not just half of them.", async () => {
  const all = await sentencesOf(
    `traffic: {upload: {background: [{from: 0s, to: 1min, rate: 15/s}, {from: 1min, to: 3min, rate: 55/s}, {from: 3min, to: 5min, rate: 15/s}]}}
requests: {upload: {does: [call: collector]}}
services: {collector: {servers: 2, threads: 30, does: [logic: 4ms, publish: readings]}}
queues: {readings: {consumers: 3, serviceTime: 100ms, depthMax: 1000, whenFull: dropOldest}}`,
    "to: 5min",
  );
  expect(all).toContainEqual(
    matching(/^What would help: [67] consumers .+ Then no messages would have been late/),
  );
}, 240_000);

test("A breaker that opens after a few failures in a row gets a failure rate for brief faults, and a shorter pause.", async () => {
  const all = await sentencesOf(
    `client: {retries: 1}
traffic: {book: ${steady(30, 2)}}
requests: {book: {does: [call: booking]}}
services:
  booking: {servers: 2, threads: 40, does: [logic: 10ms, call: seats], calls: {seats: {timeout: 1s, breaker: {inARow: 3, open: 60s}}}}
  seats: {servers: 2, threads: 20, does: [logic: 30ms]}
faults: [{kind: grayService, service: seats, failures: 30%, at: 30s, for: 5s}]
budgets: [{id: booked, figure: availability, min: 99%}]`,
    "to: 2min",
  );
  expect(all).toContainEqual(
    matching(/^What would help: opening the breaker .+ instead of 3 in a row\. .+ fails only briefly/),
  );
  expect(all).toContainEqual(matching(/^What would help: a breaker that tries .+ again after /));
}, 240_000);

test("The course of a run tells no health check that changes nothing, and no later fault as the tail of an outage.", async () => {
  const all = await sentencesOf(
    `client: {retries: 0}
traffic: {page: ${steady(40, 4)}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 100, does: [logic: 5ms, call: ads, call: psp], calls: {ads: {timeout: 1s}}}
  ads: {threads: none, does: [wait: 20ms]}
partners: {psp: {serviceTime: 50ms}}
faults:
  - {kind: grayService, service: ads, silent: 100%, at: 30s, for: 50s}
  - {kind: grayPartner, partner: psp, failures: 3%, at: 2min, for: 1min}`,
    "to: 4min",
  );
  expect(all).toContainEqual(matching(/ ads: never answers for 50 s$/));
  expect(all).not.toContainEqual(matching(/more go unanswered until 12:0[23]/));
}, 240_000);

test("An answer without a failing shard keeps the data of the other shards.", async () => {
  const all = await sentencesOf(`traffic: {profile: ${steady(50, 1)}}
requests: {profile: {does: [call: api]}}
services:
  api: {servers: 2, threads: 50, does: [logic: 4ms, call: users], calls: {users: {timeout: 500ms, breaker: {per: service, failures: 25%, open: 45s}}}}
  users: {shards: 3, threads: 20, does: [wait: 10ms]}
faults: [{kind: grayService, service: users, shards: 1, failures: 100%, at: 10s, for: 40s}]`);
  // The failing shard gets a third of 50 requests a second, and its breaker stays open for 45 s.
  expect(all).toContainEqual(
    matching(/separate breaker for each shard\)\. .+ But [6-8]\d0 requests would have got a degraded/),
  );
}, 240_000);

test("A file without goals is not told that no goal was missed after its messages were lost.", async () => {
  const all = await answerTo(
    "why",
    `traffic: {upload: ${steady(20, 1)}}
requests: {upload: {does: [logic: 5ms, publish: scans]}}
queues: {scans: {consumers: 1, serviceTime: 100ms, depthMax: 100, whenFull: dropOldest}}`,
    1,
  );
  expect(all[1]).toBe("The scenario has no goal for its messages.");
}, 240_000);
