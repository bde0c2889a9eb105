import { expect, test } from "vitest";
import { headline } from "../../../src/answer/findings/headline.ts";
import { plainText } from "../../../src/result/message.ts";
import { headroomByPart } from "../../../src/result/parts/headroom.ts";
import { run } from "../../../src/run/run.ts";
import { answerAbout } from "../../ask/every-question.ts";
import { scenarioOf } from "../../laws/small-night.ts";
import { explained, matching, refuted, resultOf, sentencesOf } from "./claims-of.ts";
import { variedSystem } from "./varied-system.ts";

const steady = (rate: number) => `{background: [{from: 0s, to: 3min, rate: ${rate}/s}]}`;
const IMPATIENT = "client: {timeout: {wifi: 3s, cellular: 3s}, retries: 0}";
const whole = (text: string) =>
  `version: 1\nname: whole\ndefaults: neutral\nrun: {from: 2026-11-27 10:00, to: 3min}\n${text}`;

test("The headline of a load test blames the lost server for its losses, not the cores that limit its rate.", async () => {
  const result = await resultOf(
    `traffic: {search: {closed: {clients: 60, think: 500ms}}}
requests: {search: {does: [call: api]}}
services:
  api: {servers: 2, threads: 10, cores: 2, does: [logic: 5ms, call: es]}
  es: {servers: 3, threads: 4, cores: 2, does: [logic: {lognormal: {median: 50ms, p99: 400ms}}]}
faults: [{kind: loseServers, service: es, servers: 1, at: 40s, for: 40s}]
budgets: [{id: throughput, figure: goodput, steps: [search], min: 80/s}]`,
    "to: 2min",
  );
  expect(result.findings.map(({ text }: { text: string }) => text)).toContainEqual(
    matching(/^Cause: too few cores for es\./),
  );
  expect(plainText(headline(result))).toMatch(/^A server of es was lost: /);
});

test("A scale-down soon after a harmless fault has its own saturation, and each of the two is a cause once.", async () => {
  const text = `${IMPATIENT}
traffic: {api: ${steady(70)}, export: {closed: {clients: 4, think: 1s}}}
requests: {api: {does: [call: app/api]}, export: {does: [call: app/export], core: false, timeout: 60s}}
services: {app: {servers: 4, threads: 10, cores: 1, does: {api: [logic: 25ms], export: [logic: 400ms]}}}
faults: [{kind: grayService, service: app, servers: 1, failures: 10%, at: 30s, for: 30s}]
actions: [{set: services.app.servers, to: 2, at: 100s, for: 40s}]
budgets:
  - {id: up, figure: availability, min: 99.9%}
  - {id: fast, figure: latency, step: api, quantile: 95%, max: 500ms}`;
  expect(await sentencesOf(text, "to: 3min")).toContainEqual(matching(/^12:01:40 app is saturated/));
  expect(await answerAbout(whole(text), "why")).toEqual([
    matching(/^Cause: the action at 10:01:40 /),
    matching(/^Second cause: a server of app often failed\. Without both causes, /),
  ]);
});

test("A fix is judged by the requests that it is for, and the list of other changes names their goals.", async () => {
  const all = await answerAbout(
    whole(`${IMPATIENT}
traffic: {img: {batch: 10, background: [{from: 0s, to: 3min, rate: 80/s}]}, cart: ${steady(10)}}
requests: {img: {does: [call: origin]}, cart: {does: [call: cart]}}
services:
  origin: {servers: 2, threads: 4, queue: 8, cores: 2, does: [logic: 15ms, wait: 30ms]}
  cart: {servers: 2, threads: 10, cores: 1, does: [logic: 10ms, call: tax], calls: {tax: {timeout: 1s}}}
partners: {tax: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: tax, delay: 700ms, at: 60s, for: 60s}]
budgets:
  - {id: img, figure: availability, steps: [img], min: 99.5%}
  - {id: cart, figure: latency, step: cart, quantile: 95%, max: 500ms}`),
    "cure",
  );
  expect(all).toEqual([
    matching(
      /^What would help: a queue of 80 .+ but still misses “cart”\. \d+ cart requests would still have taken over 500 ms\.$/,
    ),
    "No fix was found for the goal “cart”.",
    matching(/6 servers of origin \(helps only with the goal “img”\)/),
  ]);
});

test("A fix that turns missing messages into late ones counts both apart.", async () => {
  const all = await sentencesOf(
    `${IMPATIENT}
traffic: {hook: ${steady(20)}, ui: ${steady(40)}}
requests: {hook: {does: [logic: 2ms, publish: jobs]}, ui: {does: [call: crm]}}
services: {crm: {servers: 2, threads: 8, cores: 1, does: [logic: {exponential: 20ms}]}}
queues: {jobs: {consumers: {all: 200}, calls: crm, visibilityTimeout: 2s, unrecognised: 100%}}
faults: [{kind: stopConsumers, queue: jobs, at: 30s, for: 50s}]
budgets:
  - {id: ui, figure: latency, step: ui, quantile: 95%, max: 500ms}
  - {id: once, figure: wrongRecords, of: jobs, max: 0}`,
    "to: 3min",
  );
  expect(all).toContainEqual(
    matching(
      /Also, the \d+ missing messages would have arrived\. .+ But more messages would have arrived late: [\d,]+ instead of \d+\./,
    ),
  );
});

test("A goal that chance decides without a fault is not blamed on the shortest fault.", async () => {
  const all = await answerAbout(
    `version: 1
name: locked
defaults: neutral
run: {from: 2026-11-27 10:00, to: 2min}
traffic:
  list: {background: [{from: 0s, to: 2min, rate: 70/s}]}
  save: {background: [{from: 0s, to: 2min, rate: 15/s}]}
  report: {background: [{from: 0s, to: 2min, rate: 0.2/s}]}
client: {timeout: {wifi: 10s, cellular: 10s}, retries: 0}
requests:
  list: {does: [call: rails/list]}
  save: {does: [call: rails/save]}
  report: {does: [call: rails/report], core: false}
services:
  rails:
    servers: 3
    threads: 5
    cores: 2
    does: {list: [logic: 20ms, call: pg/items], save: [logic: 20ms, call: pg/orders], report: [logic: 100ms, call: pg/big]}
    calls: {pg: {pool: 5, whenFull: wait}}
  pg: {threads: none, does: {items: [wait: 8ms], orders: [wait: 15ms], big: [wait: 12s]}}
faults: [{kind: lockTable, service: pg, work: orders, at: 50s, for: 12s}]
budgets: [{id: fast, figure: latency, step: list, max: 1s}]`,
    "duration",
  );
  expect(all).toContainEqual(matching(/^Even without .+, the goal “fast” may be missed\.$/));
  expect(all).not.toContainEqual(matching(/^Even if .+ only /));
});

test("The figure of a goal on slices is told with its slice, and a fix for closed clients with its failures.", async () => {
  const all = await sentencesOf(
    `traffic: {vu: {closed: {clients: 40, think: 300ms}}}
requests: {vu: {timeout: 2s, does: [call: api]}}
services: {api: {servers: 3, threads: 10, cores: 1, does: [logic: {exponential: 22ms}]}}
faults: [{kind: grayService, service: api, servers: 1, silent: 100%, at: 1min, for: 1min}]
budgets:
  - {id: rate, figure: goodput, min: 90/s, slices: {each: 10s}}
  - {id: errors, figure: failed, max: 1%}`,
    "to: 3min",
  );
  expect(all).toContainEqual(matching(/ In the worst 10 s, the rate of answers to vu requests was /));
  expect(all).toContainEqual(
    matching(/^What would help: .+ would have sent more\. Also, \d+ requests would have gone unanswered /),
  );
});

test("A lost campus blames no database that nothing uses, and its idle servers call for a lower scaling target.", async () => {
  const text = whole(`regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic: {page: ${steady(90)}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 3, threads: 40, cores: 1, start: {takes: 45s}, scaling: {min: 3, max: 6, target: 80%}, does: [logic: {exponential: 24ms}]}
faults: [{kind: loseIdc, idc: b, at: 50s, for: 90s}]
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: page, max: 1500ms}`);
  expect(await answerAbout(text, "why")).not.toContainEqual(matching(/database/));
  expect(await answerAbout(text, "cure")).toContainEqual(
    matching(/^What would help: a scaling target of 60 % for web instead of 80 %\. .+ cost money /),
  );
});

test("A goal on the age of messages says if only lost messages have missed it.", async () => {
  const all = await sentencesOf(`traffic: {order: ${steady(20)}}
requests: {order: {does: [publish: jobs]}}
queues: {jobs: {consumers: 4, serviceTime: 20ms, loss: 1%}}
budgets: [{id: age, figure: queueAge, queue: jobs, max: 30s}]`);
  expect(all).toContain("Goal missed: age. For the goal “age”, lost messages count as too old.");
  expect(all).toContainEqual(matching(/^Cause: the loss of 1 % of the messages of jobs\. /));
});

test("Closed clients whose requests fail quickly are not said to wait out the outage.", async () => {
  const all = await sentencesOf(
    `traffic: {k6: {closed: {clients: 30, think: 300ms}}}
requests: {k6: {does: [call: api], timeout: 2s, retries: 0}}
services:
  api: {servers: 2, threads: 20, cores: 2, does: [logic: 10ms, call: auth], calls: {auth: {timeout: 500ms}}}
  auth: {servers: 2, threads: 20, cores: 2, does: [logic: 5ms]}
faults: [{kind: grayService, service: auth, silent: 100%, at: 60s, for: 30s}]
budgets: [{id: errors, figure: availability, min: 90%}]`,
    "to: 3min",
  );
  expect(all).toContainEqual(matching(/ on, all k6 requests failed for \d+ s\./));
});

test("A single request after the traffic is not the peak of a queue's rejections.", async () => {
  const result = await run(
    scenarioOf(
      whole(`traffic: {tick: ${steady(30)}}
requests: {tick: {does: [call: api], timeout: 3s, retries: 0}}
services: {api: {servers: 2, threads: 20, cores: 1, does: [logic: 4ms, publish: kafka]}}
queues: {kafka: {consumers: 8, partitions: 3, serviceTime: 120ms, depthMax: 400, whenFull: refuse}}`),
    ),
  );
  expect(result.series.parts.queues?.kafka?.refusedShare).toContain(1);
  expect(Math.max(...headroomByPart(result).map(({ lost }) => lost))).toBeCloseTo(0.23, 1);
});

test("The first cause of another one is not told as a mere part of a larger cause.", async () => {
  const read = (set: readonly string[]) => scenarioOf(variedSystem("y/38"), set);
  const own = await explained(read, false);
  expect(own.findings.map(({ text }: { text: string }) => text)).toContainEqual(matching(/^Another cause: /));
  expect(await refuted(own, read)).toEqual([]);
});
