import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerTo, steady } from "./some-minutes.ts";

const USERS = "client: {retries: 1, timeout: {wifi: 5s, cellular: 5s}}";
const UP = "budgets: [{id: up, figure: availability, min: 99.5%}]";

test("A fix of several changes leaves out a change that the last one makes needless.", async () => {
  const all = await answerTo(
    "cure",
    `${USERS}
traffic:
  buy:
    background: [{from: 0s, to: 5min, rate: 20/s}]
    rounds: [{name: sale, at: 1min, frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 50/s}, {after: 120s, rate: 50/s}, {after: 130s, rate: 0/s}]}]
requests: {buy: {does: [call: api]}}
services: {api: {servers: 2, threads: 20, cores: 1, does: [logic: {exponential: 40ms}]}}
actions: [{set: access.admit, to: 50%, at: 100s, for: 3min}]
${UP}`,
    5,
  );
  expect(all[0]).toMatch(
    /^What would help: leaving out the action at 10:01:40 \([^)]+\), and \d servers of api instead of 2\. .+ meets the goal “up”/,
  );
  expect(all).not.toContainEqual(matching(/^Tried: .*leaving out the action/));
}, 120_000);

test("A slowed service gets more cores if more servers are not enough.", async () => {
  const [first] = await answerTo(
    "cure",
    `${USERS}
traffic: {get: ${steady(40)}}
requests: {get: {does: [call: api]}}
services:
  api: {servers: 3, threads: 100, cores: 2, does: [logic: 3ms, call: stock], calls: {stock: {timeout: 500ms, retries: 3}}}
  stock: {servers: 2, threads: 8, cores: 1, queue: 200, does: [logic: {exponential: 30ms}]}
faults: [{kind: grayService, service: stock, slower: 4, at: 1min, for: 20s}]
${UP}`,
  );
  expect(first).toMatch(
    /^What would help: \d cores in each server of stock instead of 1\. .+ meets the goal “up”/,
  );
}, 180_000);

test("A fix that saves all kinds of requests but one names that kind.", async () => {
  const [first] = await answerTo(
    "cure",
    `${USERS}
traffic: {browse: ${steady(30)}, pay: ${steady(6)}}
requests: {browse: {does: [call: shop/browse]}, pay: {does: [call: shop/pay]}}
services: {shop: {servers: 2, threads: 16, cores: 2, does: {browse: [logic: 15ms], pay: [logic: 20ms, call: psp]}}}
partners: {psp: {serviceTime: 400ms}}
faults: [{kind: grayPartner, partner: psp, delay: 10s, at: 1min, for: 1min}]
budgets: [{id: browsing, figure: availability, steps: [browse], min: 99.9%}]`,
  );
  expect(first).toMatch(
    / Then (\d+) requests .+ The \1 unanswered requests would all have been pay requests\./,
  );
}, 120_000);

const STORM = `${USERS}
traffic: {quote: ${steady(60, 6)}}
requests: {quote: {does: [call: edge]}}
services:
  edge: {servers: 2, threads: 200, cores: 2, does: [logic: 1ms, call: pricing], calls: {pricing: {timeout: 2s, retries: 2}}}
  pricing: {servers: 2, threads: 100, cores: 2, does: [logic: 3ms, call: rules], calls: {rules: {timeout: 500ms, retries: 2}}}
  rules: {servers: 2, threads: 8, cores: 1, queue: 200, does: [logic: {exponential: 22ms}]}
faults: [{kind: grayService, service: rules, slower: 3, at: 1min, for: 20s}]
${UP}`;

test("A fix of a collapse gets as many seeds as its own, shorter runs allow.", async () => {
  const all = await sentencesOf(STORM, "to: 6min");
  expect(all).not.toContainEqual(matching(/^What would help: 6 servers of rules .+ This meets the goal/));
  expect(all).toContainEqual(matching(/^What would help: a queue of /));
}, 240_000);

test("A fix that other seeds refute is named among the changes that were tried.", async () => {
  expect(await answerTo("cure", STORM, 6)).toContainEqual(
    matching(/^Tried: 6 servers of rules instead of 2 \(fails with other random numbers\); /),
  );
}, 300_000);

test("Load shedding is not advised if it makes users retry on a day without the fault.", async () => {
  const all = await answerTo(
    "cure",
    `client: {retries: 2, timeout: {wifi: 4s, cellular: 4s}}
traffic: {quote: ${steady(50)}}
requests: {quote: {does: [call: gateway]}}
services:
  gateway: {servers: 2, threads: 200, cores: 2, does: [logic: 1ms, call: pricing], calls: {pricing: {timeout: 800ms, retries: 3}}}
  pricing: {servers: 2, threads: 8, cores: 1, queue: 200, does: [logic: {exponential: 28ms}]}
faults: [{kind: grayService, service: pricing, slower: 3, at: 1min, for: 20s}]
${UP}`,
  );
  expect(all).toContainEqual(matching(/^What would help: /));
  expect(all).not.toContainEqual(matching(/^What would help: .*load shedding/));
}, 240_000);

test("A fix that loses no message only with the run's seed says that the run was lucky.", async () => {
  const all = await sentencesOf(
    `traffic:
  signup: {background: [{from: 0s, to: 6min, rate: 10/s}]}
requests: {signup: {does: [call: app]}}
services: {app: {servers: 2, threads: 10, cores: 1, does: [logic: 10ms, write: 1, publish: mails]}}
queues: {mails: {consumers: {all: 3}, calls: ses}}
partners: {ses: {serviceTime: 200ms, limit: 14/s, whenFull: refuse}}
faults: [{kind: stopConsumers, queue: mails, at: 1min, for: 90s}]
budgets: [{id: mail-age, figure: queueAge, queue: mails, max: 60s}]`,
    "to: 6min",
  );
  expect(all).toContainEqual(
    matching(/ Then no messages would have been late or missing\. But that run was lucky\. /),
  );
}, 120_000);

test("A fix is not told again with a further change that gains nothing.", async () => {
  const all = await answerTo(
    "cure",
    `traffic:
  look: {background: [{from: 0s, to: 4min, rate: 25/s}]}
  refill: {background: [{from: 0s, to: 4min, rate: 4/s}]}
requests: {look: {does: [call: web/look]}, refill: {does: [call: web/refill]}}
services:
  web: {servers: 2, threads: 12, cores: 2, does: {look: [logic: 8ms], refill: [logic: 10ms, call: insurer, write: 1]}}
partners: {insurer: {serviceTime: {lognormal: {median: 400ms, p99: 2s}}}}
faults: [{kind: grayPartner, partner: insurer, silent: 60%, at: 1min, for: 70s}]
budgets: [{id: looks, figure: availability, steps: [look], min: 99.5%}, {id: refills, figure: availability, steps: [refill], min: 95%}]`,
    4,
  );
  expect(all.filter((text) => text.startsWith("What would help: a time-out of "))).toEqual([
    matching(/: a time-out of 4.1 s for calls from web to insurer\. Then 110 requests /),
    matching(/: a time-out of 4.1 s and one retry for calls to insurer\. .+ Then 34 requests /),
  ]);
}, 120_000);
