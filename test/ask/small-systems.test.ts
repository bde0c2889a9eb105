import { expect, test } from "vitest";
import { matching, resultOf } from "../result/findings/claims-of.ts";
import { answerTo, steady } from "./some-minutes.ts";

test("A fix of a busy service is not said to meet a goal that several seeds miss narrowly.", async () => {
  const all = await answerTo(
    "cure",
    `client: {retries: 0}
traffic: {contact: ${steady(70, 4)}}
requests: {contact: {does: [call: crm]}}
services:
  crm: {servers: 4, threads: 20, cores: 1, does: [logic: {exponential: 40ms}], start: {takes: 20s, slower: 3, for: 30s}}
faults: [{kind: restartServers, service: crm, maxSurge: 0, maxUnavailable: 2, at: 1min}]
budgets: [{id: snappy, figure: latency, step: contact, quantile: p95, max: 800ms}]`,
    4,
  );
  const update = all.find((text) =>
    /^What would help: two changes together\. First, a rolling update/.test(text),
  );
  expect(update).toMatch(/this change met the goal “snappy” in only \d+ of 20 runs| probably meets /);
}, 240_000);

test("Runs of a fix that are within the limit, but have no verdict, are not said to miss the goal.", async () => {
  const all = await answerTo(
    "cure",
    `traffic: {order: ${steady(6, 4)}}
requests: {order: {does: [call: api]}}
services: {api: {threads: 30, does: [logic: 20ms, call: psp], calls: {psp: {timeout: 3s}}}}
partners: {psp: {serviceTime: 400ms}}
faults: [{kind: grayPartner, partner: psp, failures: 30%, at: 2min, for: 40s}]
budgets: [{id: orders, figure: availability, min: 99.5%}]`,
    4,
  );
  expect(all).toContainEqual(
    matching(/ With this change, \d+ of 20 runs met the goal “orders”, and the other runs gave no verdict/),
  );
}, 240_000);

test("Beside a waiting room, a higher rate limit of the partner is advised.", async () => {
  const all = await answerTo(
    "cure",
    `traffic:
  submit:
    background: [{from: 0s, to: 4min, rate: 3/s}]
    rounds: [{name: rush, at: 1min, frames: [{after: 0s, rate: 20/s}, {after: 70s, rate: 20/s}]}]
requests: {submit: {does: [call: portal]}}
services: {portal: {threads: 80, does: [logic: 4ms, call: eid]}}
partners: {eid: {serviceTime: 250ms, limit: 15/s, whenFull: refuse}}
budgets: [{id: up, figure: availability, min: 99%}]`,
    4,
  );
  expect(all).toContainEqual(matching(/^What would help: a waiting room /));
  expect(all).toContainEqual(
    matching(/^What would help: .*the rate limit of eid, provided that eid agrees\./),
  );
}, 240_000);

test("An answer states a harm that no goal covers before its cause.", async () => {
  const all = await answerTo(
    "why",
    `traffic: {upload: ${steady(8, 1)}}
requests: {upload: {does: [logic: 5ms, publish: scans]}}
queues: {scans: {consumers: 4, serviceTime: 700ms}}`,
    1,
  );
  expect(all[0]).toMatch(/^\d+ of \d+ messages in the queue scans were not handled within 5 s\./);
  expect(all).toContainEqual(matching(/^Cause: too few consumers/));
}, 120_000);

test.each([
  ["for: 20s", 20_000],
  ["", null],
])(
  "The incident of a failing partner (%s) has the time until its last unanswered request.",
  async (lasts, afterMs) => {
    const { incidents } = await resultOf(`client: {retries: 0}
traffic: {pay: ${steady(20, 1)}}
requests: {pay: {does: [call: bank]}}
partners: {bank: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 10s, ${lasts}}]`);
    expect(incidents[0].recoveredAfterMs).toEqual(afterMs && expect.closeTo(afterMs, -3.5));
  },
  120_000,
);

test("A goal without a fix gets the advice of a standby, although another goal has a fix.", async () => {
  const all = await answerTo(
    "cure",
    `client: {retries: 0}
traffic: {pick: ${steady(20)}}
requests: {pick: {does: [write: 1, publish: sync]}}
queues: {sync: {consumers: 1, serviceTime: 70ms}}
faults: [{kind: setDatabaseDown, set: set-00, at: 1min, for: 20s}]
budgets: [{id: up, figure: availability, min: 99%}, {id: soon, figure: queueAge, queue: sync, max: 20s}]`,
  );
  expect(all).toContainEqual(matching(/^What would help: .+ meets the goal “soon”/));
  expect(all).toContain(
    "No fix was found for the goal “up”. Consider a standby for the database (not simulated).",
  );
}, 240_000);

test("A burst as the only cause comes with the part that it overloaded.", async () => {
  const [cause, moment] = await answerTo(
    "why",
    `traffic:
  login:
    background: [{from: 0s, to: 3min, rate: 6/s}]
    rounds: [{name: rush, at: 1min, frames: [{after: 0s, rate: 24/s}, {after: 60s, rate: 24/s}]}]
requests: {login: {does: [call: idp]}}
services: {idp: {servers: 2, threads: 50, cores: 2, does: [logic: 180ms]}}`,
  );
  expect(cause).toMatch(/^Cause: the burst /);
  expect(moment).toMatch(/^The overload shows from 10:01:\d\d on \(idp is saturated/);
}, 120_000);

test("The cause of a collapse says that retries bring the system down without it, too.", async () => {
  const [first] = await answerTo(
    "why",
    `traffic: {quote: ${steady(15)}}
requests: {quote: {does: [call: gateway]}}
services:
  gateway: {servers: 2, threads: 100, cores: 2, does: [logic: 3ms, call: pricing], calls: {pricing: {timeout: 2s, retries: 2}}}
  pricing: {servers: 2, threads: 50, cores: 2, does: [logic: 20ms, call: rules], calls: {rules: {timeout: 600ms, retries: 2}}}
  rules: {servers: 2, threads: 4, cores: 1, does: [logic: {exponential: 70ms}]}
faults: [{kind: grayService, service: rules, slower: 3, at: 1min, for: 15s}]`,
  );
  expect(first).toMatch(/^Cause: rules was slow\. .+ But the system can also fail without it: /);
}, 120_000);

test("An autoscaler that starts too late and stops too early gets a higher minimum and maximum.", async () => {
  const all = await answerTo(
    "cure",
    `traffic:
  pdf:
    background: [{from: 0s, to: 4min, rate: 3/s}]
    rounds: [{name: month end, at: 1min, frames: [{after: 0s, rate: 6/s}, {after: 90s, rate: 6/s}]}]
requests: {pdf: {does: [call: app]}}
services:
  app: {threads: 60, does: [logic: 10ms, call: renderer], calls: {renderer: {timeout: 8s}}}
  renderer: {threads: 4, cores: 1, scaling: {min: 2, max: 3, target: 70%}, start: {takes: 20s}, does: [logic: {exponential: 400ms}]}`,
    4,
  );
  expect(all).toContainEqual(
    matching(/^What would help: a fixed number of \d servers of renderer instead of 2 to 3\./),
  );
}, 240_000);

test("A longer time-out that meets the goal is advised, although a few of the saved requests take over 10 s.", async () => {
  const all = await answerTo(
    "cure",
    `client: {timeout: {wifi: 30s, cellular: 30s}, retries: 0}
traffic: {ask: ${steady(5, 4)}}
requests: {ask: {does: [call: bot]}}
services: {bot: {servers: 2, threads: 50, does: [logic: 20ms, call: llm], calls: {llm: {timeout: 3s, retries: 2}}}}
partners: {llm: {serviceTime: {lognormal: {median: 2.5s, p99: 12s}}, connections: 30}}
budgets: [{id: up, figure: availability, min: 99%}]`,
    4,
  );
  expect(all[0]).toMatch(/^What would help: a time-out of \d+ s instead of 3 s .+ meets the goal “up”/);
}, 240_000);

test("No time-out is advised that is as short as the usual response time, although a standby hides its failures.", async () => {
  const all = await answerTo(
    "cure",
    `traffic: {translate: ${steady(20, 4)}}
requests: {translate: {does: [call: api]}}
services:
  api: {servers: 2, threads: 50, does: [logic: 5ms, call: primary], calls: {primary: {timeout: 2s, whenFailed: {call: backup}}, backup: {timeout: 3s}}}
partners: {primary: {serviceTime: 500ms}, backup: {serviceTime: 700ms}}
faults: [{kind: grayPartner, partner: primary, silent: 100%, at: 1min, for: 80s}]
budgets: [{id: fast, figure: latency, step: translate, max: 2s}]`,
    4,
  );
  const [, amount, unit] =
    / a time-out of ([\d.]+) ?(m?s) .*calls from api to primary/.exec(all.join()) ?? [];
  expect(Number(amount) * (unit === "s" ? 1000 : 1)).toBeGreaterThanOrEqual(750);
}, 240_000);

test("A fix is tried with the smaller one of two sizes that do not meet the goal alone.", async () => {
  const [first] = await answerTo(
    "cure",
    `traffic: {read: {background: [{from: 0s, to: 1min, rate: 20/s}, {from: 1min, to: 3min, rate: 95/s}, {from: 3min, to: 4min, rate: 20/s}]}}
requests: {read: {does: [call: web]}}
services:
  web: {servers: 3, cores: 2, threads: 30, overload: {kind: concurrencyLimit, limit: 20}, does: [logic: 50ms, call: cms], calls: {cms: {timeout: 1s, cache: {hit: 95%, entries: 100}}}}
  cms: {cores: 2, threads: 10, does: [logic: 60ms]}
faults: [{kind: loseServers, service: web, servers: 1, at: 90s, for: 1min}]
budgets: [{id: up, figure: availability, min: 99%}]`,
    4,
  );
  expect(first).toMatch(/ First, 4 servers of web instead of 3\. Second, passive health checks /);
}, 240_000);

test("A fault during an outage is not acquitted without a warning.", async () => {
  const all = await answerTo(
    "why",
    `traffic: {quote: ${steady(40, 4)}}
requests: {quote: {does: [call: api]}}
services:
  api: {servers: 2, cores: 2, threads: 50, does: [logic: 5ms, call: pricing], calls: {pricing: {timeout: 500ms, retries: 3}}}
  pricing: {servers: 3, cores: 1, threads: 8, queue: 500, does: [logic: {exponential: 55ms}]}
faults: [{kind: loseServers, service: pricing, servers: 1, at: 1min, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]`,
    4,
  );
  expect(all).toContainEqual(matching(/^Not a cause: .+ But most requests were already failing, /));
}, 240_000);
