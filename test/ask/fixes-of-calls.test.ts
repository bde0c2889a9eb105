import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerTo, steady } from "./some-minutes.ts";

test("A breaker that stops the calls to all shards for one of them is split.", async () => {
  const [first] = await answerTo(
    "cure",
    `client: {retries: 0}
traffic: {inbox: ${steady(30)}}
requests: {inbox: {does: [call: chat]}}
services:
  chat: {threads: 40, does: [call: store], calls: {store: {timeout: 500ms, breaker: {per: service, failures: 20%, open: 30s}}}}
  store: {shards: 4, threads: 20, does: [wait: 10ms]}
faults: [{kind: loseServers, service: store, shards: 1, at: 1min, for: 30s}]
budgets: [{id: up, figure: availability, min: 93%}]`,
  );
  expect(first).toMatch(
    /^What would help: a separate breaker from chat to each shard of store\. .+ meets the goal/,
  );
});

const flaky = (fault: string, terms: string, min: string) => `client: {retries: 0}
traffic: {pay: ${steady(20)}}
requests: {pay: {does: [call: app]}}
services: {app: {threads: 100, does: [call: bank], calls: {bank: ${terms}}}}
partners: {bank: {serviceTime: 50ms}}
faults: [{kind: grayPartner, partner: bank, ${fault}, at: 1min, for: 40s}]
budgets: [{id: up, figure: availability, min: ${min}}]`;

test("A breaker that stops calls which retries would have saved opens later.", async () => {
  const terms = "{timeout: 1s, retries: 1, breaker: {failures: 50%, open: 10s}}";
  const [first] = await answerTo("cure", flaky("failures: 60%", terms, "90%"));
  expect(first).toMatch(/ only when 90 % of the calls fail instead of 50 %\. .+ meets the goal/);
});

test.each(["failures: 60%", "silent: 60%"])(
  "With %s, retries are advised only if they do not add to the failures.",
  async (fault) => {
    expect(await answerTo("cure", flaky(fault, "{timeout: 300ms}", "90%"))).toContainEqual(
      matching(
        /retr(y|ies) for calls to bank.+ more calls do not make bank fail more often\. .+ meets the goal/,
      ),
    );
  },
);

test("A minimum of servers that some of twenty seeds refute is raised.", async () => {
  const [first] = await answerTo(
    "cure",
    `traffic:
  feed: {background: [{from: 0s, to: 6min, rate: 15/s}], rounds: [{name: push, at: 2min, frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 60/s}, {after: 90s, rate: 60/s}, {after: 95s, rate: 0/s}]}]}
requests: {feed: {does: [call: api]}}
services:
  api: {servers: 2, threads: 30, cores: 500m, start: {takes: 45s}, scaling: {min: 2, max: 8, target: 70%, request: 500m}, does: [logic: {exponential: 30ms}]}
budgets: [{id: p95, figure: latency, step: feed, quantile: 95%, max: 1s}]`,
    6,
  );
  expect(first).toMatch(/^What would help: a minimum of 6 servers of api .+ This meets the goal “p95”/);
});

test("A time-out for retries stays well above the delay of the bad network, and names the risk for money.", async () => {
  const [first] = await answerTo(
    "cure",
    `traffic: {pay: ${steady(30)}}
requests: {pay: {does: [call: api]}}
services:
  api: {servers: 2, threads: 30, does: [logic: 5ms, call: ledger], calls: {ledger: {timeout: 5s}}}
  ledger: {servers: 2, threads: 20, does: [logic: 15ms]}
faults: [{kind: degradeCalls, from: api, to: ledger, loss: 10%, delay: 100ms, at: 1min, for: 90s}]
budgets: [{id: fast, figure: latency, step: pay, quantile: 99%, max: 1s}]`,
  );
  expect(first).toMatch(
    /^What would help: a time-out of [2-9]\d0 ms and .+ ledger recognises a repeated call\./,
  );
});

test("More consumers come with more connections to their slow partner.", async () => {
  const [first] = await answerTo(
    "cure",
    `traffic: {event: ${steady(20)}}
requests: {event: {does: [publish: hooks]}}
partners: {crm: {serviceTime: 200ms, connections: 8}}
queues: {hooks: {consumers: 6, calls: crm}}
faults: [{kind: grayPartner, partner: crm, slower: 5, at: 30s, for: 1min}]
budgets: [{id: prompt, figure: queueAge, queue: hooks, max: 10s}]`,
  );
  expect(first).toMatch(
    / connections to crm instead of 8, and \d+ consumers of hooks .+ meets the goal “prompt”/,
  );
});

test("Runs that lack a verdict only because of assumed retries are not told as bad luck.", async () => {
  const all = await answerTo(
    "cure",
    `traffic: {ride: ${steady(15, 5)}, track: ${steady(60, 5)}}
requests: {ride: {does: [call: api/ride]}, track: {does: [call: api/track]}}
services:
  api: {servers: 3, cores: 1, threads: 20, health: {every: 5s}, does: {ride: [logic: 20ms, call: maps], track: [logic: 20ms]}, calls: {maps: {timeout: 4s}}}
partners: {maps: {serviceTime: 150ms}}
faults:
  - {kind: loseServers, service: api, servers: 2, at: 1min, for: 1min}
  - {kind: grayPartner, partner: maps, failures: 40%, at: 3min, for: 1min}
budgets: [{id: rides, figure: availability, steps: [ride], min: 99%}, {id: tracking, figure: availability, steps: [track], min: 99%}]`,
    5,
  );
  expect(all).toContainEqual(
    matching(/ 1 of 20 runs met the goal “rides”, and the other runs gave no verdict\. .+ if users retry/),
  );
});

test("A minimum of servers whose pools exceed a connection limit comes with smaller pools.", async () => {
  const all = await sentencesOf(
    `traffic: {result: {background: [{from: 0s, to: 2min, rate: 10/s}, {from: 30s, to: 90s, rate: 45/s}]}}
requests: {result: {does: [call: portal]}}
services:
  portal: {servers: 2, cores: 1, threads: 30, start: {takes: 60s}, scaling: {target: 70%, min: 2, max: 6}, does: [logic: 60ms, call: db], calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}}
  db: {threads: none, cores: 2, maxConnections: 45, does: [logic: 10ms]}
budgets: [{id: up, figure: availability, min: 99%}]`,
    "to: 2min, drain: 20s",
  );
  expect(all).toContainEqual(
    matching(/^What would help: a minimum of 5 servers .+ includes a pool of only \d /),
  );
});
