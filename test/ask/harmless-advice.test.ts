import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerAbout, questioned } from "./every-question.ts";
import { rush, steady, system } from "./small-system.ts";

test("A change that newly misses a goal on messages is no fix, if the requests that it saves publish none.", async () => {
  const [headline] = await answerAbout(
    system(`
traffic: {notify: {background: [{from: 0s, to: 15s, rate: 90/s}]}, inbox: ${steady(60)}}
requests: {notify: {does: [publish: push]}, inbox: {does: [call: api]}}
services:
  api: {threads: 80, does: [call: db], calls: {db: {timeout: 300ms}}}
  sender: {threads: 200, does: [call: db, wait: 100ms]}
  db: {threads: none, cores: 2, does: [logic: 15ms]}
queues: {push: {consumers: 4, calls: sender, failure: 0%}}
actions: [{set: queues.push.consumers, to: 100, at: 15s}]
budgets: [{id: inbox, figure: availability, steps: [inbox], min: 99%}, {id: soon, figure: queueAge, queue: push, max: 22s}]`),
    "cure",
  );
  expect(headline).toContain("This meets the goal “inbox”.");
  expect(headline).not.toContain("newly misses");
});

test("A time-out that keeps a cache from ever filling again is no fix.", async () => {
  const all = await sentencesOf(
    `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {app: {background: [{from: 0s, to: 150s, rate: 100/s}]}}
requests: {app: {does: [call: backend]}}
services:
  backend:
    servers: 4
    threads: 20
    does: [logic: 8ms, call: flags]
    calls: {flags: {timeout: 2s, retries: 1, whenFailed: goOn, cache: {hit: 98%, entries: 200, location: apart}}}
  flags: {threads: 4, cores: 1, does: [logic: 25ms]}
faults: [{kind: loseCallCache, service: backend, at: 15s, for: 60s}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: fast, figure: latency, step: app, quantile: 95%, max: 500ms}]`,
    "to: 150s, drain: 10s",
  );
  expect(all).toContainEqual(matching(/^What would help: /));
  expect(all).not.toContainEqual(matching(/^What would help: .+ still failed at the end/));
});

test("A circuit breaker spares requests the time-out of an optional call.", async () => {
  const { ask, refuted } = questioned(
    system(`
traffic: {feed: ${steady(60)}}
requests: {feed: {does: [call: web]}}
services: {web: {threads: 100, does: [call: ads], calls: {ads: {timeout: 400ms, whenFailed: goOn}}}}
partners: {ads: {serviceTime: {lognormal: {median: 100ms, p99: 350ms}}}}
faults: [{kind: grayPartner, partner: ads, silent: 100%, at: 10s, for: 40s}]
budgets: [{id: fast, figure: latency, step: feed, quantile: 70%, max: 300ms}]`),
  );
  const answer = await ask("cure");
  expect(answer.headline).toMatch(/^What would help: a circuit breaker that stops calls from web to ads /);
  expect(await refuted(answer)).toEqual([]);
});

const LOGIN = `version: 1
name: login
defaults: neutral
run: {from: 2026-11-27 09:00, to: 2min}
client: {timeout: {wifi: 3s, cellular: 3s}, retries: 2, retryPause: 500ms}
traffic:
  login: {background: [{from: 0s, to: 2min, rate: 12/s}]}
  refresh: {background: [{from: 0s, to: 2min, rate: 20/s}]}
requests: {login: {does: [call: auth/login]}, refresh: {does: [call: auth/refresh]}}
services:
  auth:
    servers: 3
    threads: 20
    cores: 1
    queue: 200
    start: {takes: 20s}
    does: {login: [logic: {lognormal: {median: 120ms, p99: 250ms}}], refresh: [logic: 5ms]}
faults: [{kind: loseServers, service: auth, servers: 2, at: 20s, for: 15s}]
switches: [{name: shed, set: requests.login.admit, to: 40%, for: 15s}]
budgets: [{id: up, figure: availability, min: 99%}]`;

test("A switch that only changes which runs collapse is neither advised nor forbidden.", async () => {
  const all = await answerAbout(LOGIN, "plan");
  expect(all).toContain('The runs disagree on the effect of the switch "shed".');
});

const HOOKS = system(`
traffic: {event: ${steady(20)}}
requests: {event: {does: [publish: hooks]}}
partners: {crm: {serviceTime: 150ms}}
queues: {hooks: {consumers: {all: 6}, calls: crm, depthMax: 312, whenFull: refuse}}
faults: [{kind: grayPartner, partner: crm, slower: 6, at: 10s, for: 22s}]
budgets: [{id: accept, figure: availability, min: 99.95%}]`);

test("A few losses at the limit of a queue do not keep `room` from finding that limit.", async () => {
  const [headline] = await answerAbout(HOOKS, "room");
  expect(headline).toMatch(/^All goals are met at up to [789]\d % of the current load\./);
});

test("The consumers of a queue for all sets are a guess like any other size.", async () => {
  const all = await answerAbout(
    system(`
traffic: {buy: ${rush(10, 5)}}
requests: {buy: {does: [publish: mail]}}
queues: {mail: {consumers: {all: 4}, serviceTime: 200ms}}
budgets: [{id: soon, figure: queueAge, queue: mail, max: 5s}]`),
    "guesses",
  );
  expect(all).toContainEqual(matching(/queues\.mail\.consumers\.all.* is 2 instead of 4, the goal “soon”/));
});

test("A fault is named as the cause of a goal that too few requests decide in a single run.", async () => {
  const [headline] = await answerAbout(
    system(`
traffic: {search: ${steady(3)}}
requests: {search: {does: [call: admin]}}
services: {admin: {threads: 4, does: [logic: 50ms]}}
faults: [{kind: grayService, service: admin, failures: 100%, at: 20s, for: 3s}]
budgets: [{id: up, figure: availability, min: 98.5%}]`),
    "why",
  );
  expect(headline).toMatch(/^Cause: admin failed\./);
});
