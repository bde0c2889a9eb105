import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerTo, steady } from "./some-minutes.ts";

test("More servers are tried beside a failing one, although an open breaker keeps them idle.", async () => {
  const [first] = await answerTo(
    "cure",
    `client: {retries: 1}
traffic: {vote: {background: [{from: 0s, to: 4min, rate: 30/s}, {from: 1min, to: 2min, rate: 60/s}]}}
requests: {vote: {does: [call: edge]}}
services:
  edge: {servers: 2, cores: 2, threads: 100, does: [logic: 2ms, call: tally], calls: {tally: {timeout: 1s, breaker: {failures: 20%, open: 20s}}}}
  tally: {servers: 3, cores: 1, threads: 10, health: {answeredBy: nobody}, does: [logic: {exponential: 25ms}]}
faults: [{kind: grayService, service: tally, servers: 1, failures: 100%, at: 70s, for: 40s}]
budgets: [{id: votes, figure: availability, min: 99%}]`,
    4,
  );
  expect(first).toMatch(/ \d+ servers of tally instead of 3\. .+ meets the goal “votes”/);
}, 240_000);

test("A partner whose own p99 is beyond a goal is its cause.", async () => {
  const all = await sentencesOf(
    `client: {timeout: {wifi: 8s, cellular: 8s}, retries: 1}
traffic: {chat: ${steady(12, 4)}}
requests: {chat: {does: [call: bot]}}
services: {bot: {servers: 2, threads: 80, does: [logic: 10ms, call: model]}}
partners: {model: {serviceTime: {lognormal: {median: 2s, p99: 9s}}, timeout: 30s}}
budgets: [{id: answers, figure: latency, step: chat, max: 7s}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(
    matching(/^Cause: the slow tail of model \(1 % of its calls take over 9 s\)\. /),
  );
}, 120_000);

test("A fix for requests tells the lost messages that it saves, too.", async () => {
  const all = await answerTo(
    "cure",
    `client: {retries: 1}
traffic: {invoice: ${steady(40, 4)}}
requests: {invoice: {does: [call: bill]}}
services:
  bill: {servers: 2, threads: 30, does: [logic: 15ms, call: db, publish: hooks], calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}}
  db: {is: database, threads: none, cores: 2, does: [logic: {exponential: 15ms}]}
partners: {erp: {serviceTime: 100ms, timeout: 5s}}
queues: {hooks: {consumers: 16, calls: erp, retries: 3, retryPause: 2s}}
faults:
  - {kind: grayPartner, partner: erp, failures: 70%, at: 40s, for: 1min}
  - {kind: grayService, service: db, slower: 6, at: 2min, for: 40s}
budgets: [{id: up, figure: availability, min: 99.5%}, {id: soon, figure: queueAge, queue: hooks, max: 30s}]`,
    4,
  );
  expect(all).toContainEqual(
    matching(/ dead letters .+ Also, the \d+ missing messages would have arrived\./),
  );
}, 240_000);

test("The fix of a small system is tried with twenty seeds, even if its first runs raise no doubt.", async () => {
  const all = await sentencesOf(
    `client: {retries: 0}
traffic: {event: ${steady(15, 4)}}
requests: {event: {does: [call: api]}}
services: {api: {servers: 2, cores: 1, threads: 10, does: [logic: 5ms, publish: hooks]}}
partners: {customer: {serviceTime: 200ms, timeout: 3s}}
queues: {hooks: {consumers: 6, calls: customer, retries: 3, retryPause: 2s}}
faults: [{kind: grayPartner, partner: customer, failures: 100%, at: 1min, for: 40s}]
budgets: [{id: delivered, figure: queueAge, queue: hooks, max: 60s}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(
    matching(/ dead letters .+ this change met the goal “\S+” in only 1\d of 20 runs\./),
  );
}, 120_000);

test("A fix that saves the requests, but misses a goal on latency, counts its slow answers.", async () => {
  const all = await answerTo(
    "cure",
    `client: {retries: 0, timeout: {wifi: 5s, cellular: 5s}}
traffic:
  chat: {background: [{from: 0s, to: 4min, rate: 3/s}, {from: 1min, to: 3min, rate: 3/s}]}
  faq: ${steady(20, 4)}
requests: {chat: {timeout: 20s, does: [call: bot/chat]}, faq: {does: [call: bot/faq]}}
services:
  bot: {cores: 1, threads: 10, scaling: {min: 2, max: 10, by: cores, target: 70%}, start: {takes: 20s}, does: {chat: [logic: 15ms, call: llm], faq: [logic: 8ms]}}
partners: {llm: {serviceTime: {lognormal: {median: 3s, p99: 9s}}, timeout: 15s}}
budgets: [{id: up, figure: availability, steps: [chat], min: 99%}, {id: fast, figure: latency, step: faq, quantile: 95%, max: 500ms}]`,
    4,
  );
  expect(all).toContainEqual(
    matching(/ still misses the goal “fast”\. \d+ faq requests would still have taken over 500 ms\./),
  );
}, 240_000);

test("A lost single server gets a second one, even if the file gives no number of servers.", async () => {
  const [first] = await answerTo(
    "cure",
    `client: {retries: 0}
traffic: {chart: ${steady(20, 2)}}
requests: {chart: {does: [call: ehr]}}
services:
  ehr: {servers: 3, threads: 30, does: [logic: 10ms, call: db], calls: {db: {timeout: 1s}}}
  db: {is: database, threads: none, cores: 4, does: [logic: 5ms]}
faults: [{kind: loseServers, service: db, servers: 1, at: 30s, for: 25s}]
budgets: [{id: up, figure: availability, min: 99%}]`,
    2,
  );
  expect(first).toMatch(/ 2 servers of db instead of 1.+ both servers of db can answer any call\./);
}, 240_000);

test("No more cores are advised than the threads of a server can use.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {score: ${steady(70, 1)}}
requests: {score: {does: [call: model]}}
services: {model: {threads: 8, cores: 2, does: [logic: 100ms]}}
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(all).toContainEqual(matching(/^What would help: 8 cores in each server of model instead of 2\./));
}, 120_000);
