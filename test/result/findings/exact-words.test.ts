import { expect, test } from "vitest";
import { headline } from "../../../src/answer/findings/headline.ts";
import { plainText } from "../../../src/result/message.ts";
import { rush, steady } from "../../ask/small-system.ts";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

test("An outage in which requests wait before they begin to fail says until when no answers came.", async () => {
  const [first] = await sentencesOf(`client: {timeout: {wifi: 40s, cellular: 40s}, retries: 0}
traffic: {get: ${steady(50)}}
requests: {get: {does: [call: web]}}
services:
  web:
    threads: 10
    queue: 2000
    health: {every: 5s, timeout: 1s, failures: 3, answeredBy: threads, whenMore: askNone}
    does: [wait: 50ms, call: db]
  db: {threads: none, does: [wait: 2ms]}
faults: [{kind: grayService, service: db, frozen: true, at: 10s, for: 22s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(first).toMatch(/Hardly any \w+ requests were answered until 12:00:32\./);
});

test("A fault is not cleared while the few requests that it loses may miss a goal.", async () => {
  const result = await resultOf(`client: {retries: 0}
traffic: {view: ${rush(40, 100)}, buy: ${steady(10)}}
requests: {view: {does: [call: api]}, buy: {does: [call: api, call: bank]}}
services: {api: {threads: 100, overload: {kind: tokenBucket, rate: 70/s, burst: 60}, does: [logic: 2ms]}}
partners: {bank: {serviceTime: 50ms}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 50s, for: 2s}]
budgets: [{id: buy, figure: availability, steps: [buy], min: 98%}, {id: view, figure: availability, steps: [view], min: 99%}]`);
  expect(result.findings.map(({ kind }: { kind: string }) => kind)).not.toContain("harmless");
});

test("A headline does not stop at answered requests if a service is saturated at the end.", async () => {
  const result = await resultOf(`client: {timeout: {wifi: 60s, cellular: 60s}, retries: 0}
traffic: {chat: {background: [{from: 0s, to: 60s, rate: 5/s}, {from: 45s, to: 60s, rate: 8/s}]}}
requests: {chat: {does: [call: web]}}
services: {web: {threads: 10, queue: 2000, does: [wait: 1s]}}`);
  expect(plainText(headline(result))).toMatch(/ answered, but web was saturated at the end$/);
});

test("Calls that get no answer hang, and do not fail.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {get: ${steady(20)}}
requests: {get: {does: [call: web]}}
services: {web: {threads: 50, does: [call: post], calls: {post: {timeout: 1s}}}}
partners: {post: {serviceTime: 50ms}}
faults: [{kind: grayPartner, partner: post, silent: 20%, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(all).toContainEqual(matching(/^Cause: post often hung\./));
});

test("A queue is not called full before it rejects a message.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {order: ${steady(30)}}
requests: {order: {does: [publish: billing]}}
queues: {billing: {consumers: {all: 2}, serviceTime: 100ms, depthMax: 270, whenFull: refuse}}
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(all).toContainEqual(matching(/^12:00:(2[3-9]|30) The queue billing is full/));
});

test("A goal on the age of messages sees the last seconds of a run, in which the backlog is worked off.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {vote: {background: [{from: 0s, to: 50s, rate: 5/s}, {from: 50s, to: 60s, rate: 90/s}]}}
requests: {vote: {does: [publish: tally]}}
queues: {tally: {consumers: {all: 2}, serviceTime: 40ms, failure: 0%}}
budgets: [{id: fresh, figure: queueAge, queue: tally, max: 6s}]`);
  expect(all).toContainEqual(matching(/ in the queue tally were not handled within 6 s\.$/));
  expect(all).toContain("Goal missed: fresh.");
});
