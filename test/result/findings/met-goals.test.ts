import { expect, test } from "vitest";
import { answerAbout, questioned } from "../../ask/every-question.ts";
import { steady, system } from "../../ask/small-system.ts";
import { matching, sentencesOf } from "./claims-of.ts";

test("Met goals have a warning if they rest on a partner that recognises repeated messages.", async () => {
  const [first] = await sentencesOf(`client: {retries: 0}
traffic: {event: ${steady(20)}}
requests: {event: {does: [publish: hooks]}}
queues: {hooks: {consumers: {all: 200}, calls: customer, visibilityTimeout: 3s, failure: 0%}}
partners: {customer: {serviceTime: 100ms, timeout: 10s}}
faults: [{kind: grayPartner, partner: customer, delay: 4s, at: 10s, for: 15s}]
budgets: [{id: once, figure: wrongRecords, of: hooks, max: 0}]`);
  expect(first).toMatch(
    /^The goal was met in this run, .+ But the simulation assumes that customer recognises \d+ repeated messages from the queue hooks\.$/,
  );
});

test("A goal on latency that only unanswered requests tip says so beside the count of slow answers.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {get: ${steady(100)}}
requests: {get: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: bank, delay: 2s, at: 10s, for: 5s}
  - {kind: grayPartner, partner: bank, failures: 100%, at: 40s, for: 4s}
budgets: [{id: fast, figure: latency, step: get, quantile: 90%, max: 1s}]`);
  expect(all).toContainEqual(matching(/ answered get requests took over 1 s\.$/));
  expect(all).toContain("Goal missed: fast. Unanswered requests count as too slow.");
});

test("A pool that a lasting fault would keep saturated is not advised.", async () => {
  const [first] = await answerAbout(
    system(`traffic: {page: ${steady(138)}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 60, does: [call: pg], calls: {pg: {pool: 3, whenFull: wait, timeout: 2min}}}
  pg: {threads: none, does: [wait: 8ms]}
faults: [{kind: degradeCalls, from: web, to: pg, delay: 21ms, at: 10s}]
budgets: [{id: up, figure: availability, min: 99.9%}]`),
    "cure",
  );
  expect(first).toMatch(/^What would help: 5 connections from each server of web to pg instead of 3\./);
});

test("The time until which a switch has half of its effect is that of the requests in the sentence before it.", async () => {
  const { ask, refuted } = questioned(`version: 1
name: late servers
defaults: neutral
run: {from: 2026-05-04 10:00, to: "10:04"}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 2}
traffic:
  view:
    background: [{from: "10:00", to: "10:04", rate: 20/s}]
    rounds: [{name: push, at: "10:01", frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 60/s}, {after: 90s, rate: 60/s}, {after: 100s, rate: 0/s}]}]
requests: {view: {does: [call: app]}}
services:
  app:
    servers: 2
    threads: 20
    cores: 1
    start: {takes: 30s}
    scaling: {by: cores, target: 60%, min: 2, max: 10}
    does: [logic: {exponential: 45ms}, call: pg]
    calls: {pg: {pool: 10, whenFull: wait, timeout: 2s}}
  pg: {threads: none, cores: 4, maxConnections: 45, does: [logic: 5ms]}
switches: [{name: shed, set: access.admit, to: 70%}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  const answer = await ask("plan");
  expect(answer.told).toContainEqual(
    matching(/^To get at least half of this effect, throw the switch by 10:01:/),
  );
  expect(await refuted(answer)).toEqual([]);
});

test("If all other seeds miss a goal that one run leaves undecided, the goal is missed, and gets its cause.", async () => {
  const all = await sentencesOf(
    `client: {retries: 0}
traffic: {query: {background: [{from: 0s, to: 180s, rate: 30/s}]}}
requests: {query: {does: [call: web]}}
services:
  web: {threads: 40, does: [call: ranker], calls: {ranker: {timeout: 500ms, retries: 1}}}
  ranker: {threads: 20, does: [wait: 25ms]}
faults: [{kind: degradeCalls, from: web, to: ranker, loss: 16%, at: 100s, for: 35s}]
budgets: [{id: up, figure: availability, min: 99.9%}]`,
    "to: 180s, drain: 10s",
  );
  expect(all).toContain(
    "Goal missed: up. With different random numbers, 20 of 20 runs missed the goal “up”.",
  );
  expect(all).toContainEqual(matching(/^Cause: /));
  expect(all).not.toContainEqual(matching(/undecided|Chance decides/));
});

test("A goal on the age of messages counts the time for which a partner works on a message.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {event: ${steady(5)}}
requests: {event: {does: [publish: hooks]}}
queues: {hooks: {consumers: {all: 200}, calls: customer, failure: 0%}}
partners: {customer: {serviceTime: 100ms, timeout: 30s}}
faults: [{kind: grayPartner, partner: customer, delay: 12s, at: 10s, for: 15s}]
budgets: [{id: fresh, figure: queueAge, queue: hooks, max: 8s}]`);
  expect(all).toContainEqual(matching(/ in the queue hooks were not handled within 8 s\.$/));
  expect(all).toContain("Goal missed: fresh.");
});
