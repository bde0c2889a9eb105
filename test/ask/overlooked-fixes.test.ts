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
