/** All questions hold their advice to the rules of `cure`, and pass on the warnings of its runs. */

import { expect, test } from "vitest";
import { parts } from "../../src/report/first/parts.ts";
import { viewOf } from "../../src/report/view.ts";
import { matching, resultOf, sentencesOf } from "../result/findings/claims-of.ts";
import { answerAbout } from "./every-question.ts";
import { rush, steady, system } from "./small-system.ts";

const RUSHED = `
traffic: {page: ${rush(20, 50)}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, cores: 1, threads: 16, queue: 30, does: [logic: 15ms, {part: recs, does: [logic: 25ms]}, call: geo]}
partners: {geo: {serviceTime: 50ms}}
budgets: [{id: up, figure: availability, min: 98%}]`;
const SWITCH = "\nswitches: [{name: no recs, set: services.web.does.recs.share, to: 0%}]";
const LEAK = "\nfaults: [{kind: grayPartner, partner: geo, silent: 10%, at: 10s, for: 6s}]";

test("A fix that would leave threads blocked comes with a time-out.", async () => {
  const lines = await answerAbout(system(RUSHED + LEAK), "cure");
  expect(lines).toContainEqual(matching(/^What would help: no “recs” .+, and a time-out of 400 ms/));
});

test("A switch that meets a goal carries the warning of its own run.", async () => {
  const [first] = await answerAbout(system(RUSHED + LEAK + SWITCH), "plan");
  expect(first).toMatch(/This warning remains: .+ still blocked on geo\./);
});

test("A switch against a rush is thrown for the time of the rush.", async () => {
  const [first] = await answerAbout(system(RUSHED + SWITCH), "plan");
  expect(first).toContain("thrown at 12:00:20 and back at 12:00:40.");
});

const withPartner = (partner: string, terms = "timeout: 2s") => `
traffic: {quote: ${rush(12, 14)}}
requests: {quote: {does: [call: web]}}
services: {web: {threads: 100, does: [call: carrier], calls: {carrier: {${terms}}}}}
partners: {carrier: {serviceTime: 200ms, ${partner}}}
budgets: [{id: fast, figure: latency, step: quote, quantile: 90%, max: 1s}]`;
const QUOTA = withPartner("limit: 20/s, whenFull: refuse", "timeout: 2s, retries: 2, retryPause: 1s");

test("A setting has the same condition in every answer.", async () => {
  const lines = await answerAbout(system(withPartner("connections: 4")), "settings");
  expect(lines).toContainEqual(
    matching(/: (\d|10) connections to carrier instead of 4, provided that carrier can take as many/),
  );
});

test("Faster retries are no advice against a rate limit.", async () => {
  const lines = await answerAbout(
    `version: 1
name: quota
defaults: neutral
run: {from: 2026-04-14 11:00, to: "11:03"}
client: {retries: 0}
traffic: {quote: {background: [{from: "11:00", to: "11:03", rate: 12/s}, {from: "11:00:40", to: "11:01:20", rate: 14/s}]}}
requests: {quote: {does: [call: web]}}
services:
  web: {servers: 2, cores: 2, threads: 20, queue: 20, does: [logic: 10ms, call: carrier], calls: {carrier: {timeout: 2s, retries: 2, retryPause: 1s, breaker: {failures: 50%}}}}
partners: {carrier: {serviceTime: 200ms, limit: 20/s, whenFull: refuse}}
budgets: [{id: ok, figure: availability, min: 99%}, {id: fast, figure: latency, step: quote, quantile: 95%, max: 1s}]`,
    "settings",
  );
  expect(lines).not.toContainEqual(
    matching(/^What would help: (?:\w+ changes together\. First, )?a pause of \d+ ms/),
  );
});

test("The quota of a partner is a cause beside the burst that ran into it.", async () => {
  const lines = await sentencesOf(`client: {retries: 0}${QUOTA}`);
  expect(lines).toContainEqual(matching(/^Cause: the burst/));
  expect(lines).toContainEqual(matching(/^Cause: the rate limit of carrier\./));
});

const PAYING = `
traffic: {page: ${steady(10)}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, cores: 1, threads: 10, does: [logic: 120ms, call: pay]}}
partners: {pay: {serviceTime: 100ms}}
budgets: [{id: up, figure: availability, min: 95%}]`;

test("If a time-out lets a system recover, no other limit is advised with it.", async () => {
  const fault = "faults: [{kind: grayPartner, partner: pay, silent: 30%, at: 20s, for: 20s}]";
  const lines = await answerAbout(system(`${PAYING}\n${fault}`), "edge");
  expect(lines.filter((line) => line.startsWith("With a "))).toEqual([
    matching(/^With a time-out of 800 ms for calls from web to pay, the/),
  ]);
});

test("An action with an end does not make the current load too high.", async () => {
  const lines = await answerAbout(
    system(`${PAYING.replace("threads: 10", "threads: 10, queue: 2000").replace("120ms", "160ms")}
actions: [{set: services.web.servers, to: 1, at: 10s, for: 70s}]
faults: [{kind: grayPartner, partner: pay, delay: 1s, at: 20s, for: 5s}]`),
    "edge",
  );
  expect(lines).toContainEqual(matching(/^The system recovers/));
});

test("Harm without a goal is told at the lowest load that showed it.", async () => {
  const lines = await answerAbout(
    system(`
traffic: {order: ${steady(10)}}
requests: {order: {does: [call: web]}}
services: {web: {threads: 50, does: [logic: 1ms, publish: mails]}}
queues: {mails: {consumers: {all: 2}, serviceTime: 100ms}}
budgets: [{id: up, figure: availability, min: 99%}]`),
    "room",
  );
  expect(lines).toContainEqual(
    matching(/^But already at 2\.\d times the current load, messages in the queue mails are late/),
  );
});

test("Health checks are allowed to take out all servers that a fault has taken.", async () => {
  const lines = await answerAbout(
    system(`
traffic: {page: ${steady(40)}}
requests: {page: {does: [call: web], timeout: 2s}}
services: {web: {servers: 6, threads: 30, health: {every: 1s, outMax: 20%}, does: [logic: 20ms]}}
faults: [{kind: loseServers, service: web, servers: 2, at: 10s}]
budgets: [{id: up, figure: availability, min: 95%}]`),
    "cure",
  );
  expect(lines).toContainEqual(
    matching(/^What would help: health checks that may take out 50 % .+ instead of 20 %/),
  );
});

test("A retry has a condition if a partner behind the called service may get a call twice.", async () => {
  const lines = await answerAbout(
    system(`
traffic: {pay: ${steady(40)}}
requests: {pay: {does: [call: gate]}}
services:
  gate: {threads: 100, does: [call: orders], calls: {orders: {timeout: 500ms}}}
  orders: {threads: 50, does: [call: bank]}
partners: {bank: {serviceTime: 100ms}}
faults: [{kind: degradeCalls, from: gate, to: orders, loss: 10%, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 98%}]`),
    "cure",
  );
  expect(lines[0]).toContain(
    "one retry for calls to orders, provided that orders recognises a repeated call.",
  );
});

test("A cache is no advice before a database whose transactions may write.", async () => {
  const lines = await answerAbout(
    system(`
traffic: {view: ${steady(10)}, buy: ${rush(3, 80)}}
requests: {view: {does: [call: web/view]}, buy: {does: [call: web/buy]}}
services:
  web: {threads: 60, does: {view: [call: db/select], buy: [call: db/insert]}, calls: {db: {timeout: 2s}}}
  db: {threads: none, cores: 2, does: {select: [logic: 5ms], insert: [logic: 40ms]}}
budgets: [{id: up, figure: availability, min: 99%}]`),
    "cure",
  );
  expect(lines).not.toContainEqual(matching(/a cache of/));
  expect(lines).toContainEqual(matching(/^What would help: \d (cores in each server|servers) of db/));
});

test("A queue that loses messages gets enough places for all of them.", async () => {
  const lines = await sentencesOf(`
traffic: {event: ${steady(30)}}
requests: {event: {does: [publish: ledger]}}
queues: {ledger: {consumers: {all: 6}, serviceTime: 80ms, depthMax: 170, whenFull: dropOldest}}
faults: [{kind: stopConsumers, queue: ledger, at: 5s, for: 20s}]`);
  expect(lines).toContainEqual(
    matching(/^What would help: \d+ slots .+ missing messages would have arrived\./),
  );
});

test("If smaller pools are not enough, the fix is a higher limit on connections.", async () => {
  const result = await resultOf(`
client: {retries: 0}
traffic: {order: ${rush(15, 45)}}
requests: {order: {does: [call: web]}}
services:
  web: {servers: 4, threads: 30, does: [call: db], calls: {db: {pool: 10, whenFull: wait, timeout: 1s}}}
  db: {threads: none, maxConnections: 8, does: [wait: 200ms]}
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(result.cures).toContainEqual(
    expect.objectContaining({ set: ["services.db.maxConnections=40"], condition: "db can take as many" }),
  );
  expect(parts(viewOf(result))?.text).toContain("all were open, so some callers got no connection");
});
