import { expect, test } from "vitest";
import { questioned } from "../../ask/every-question.ts";
import { matching, sentencesOf } from "./claims-of.ts";

const steady = (rate: number) => `{background: [{from: 0s, to: 60s, rate: ${rate}/s}]}`;

test("A queue that is too small is a cause of its late messages, although a fault explains the unanswered requests.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {upload: ${steady(10)}}
requests: {upload: {does: [call: store, publish: scans]}}
partners: {store: {serviceTime: 10ms}}
queues: {scans: {consumers: {all: 1}, serviceTime: 200ms}}
faults: [{kind: grayPartner, partner: store, failures: 100%, at: 40s, for: 5s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(all).toContainEqual(matching(/^Cause: store failed\./));
  expect(all).toContainEqual(matching(/^Cause: too few consumers of scans\./));
});

test("A full queue is blamed on its consumers, not on its places.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {order: ${steady(30)}}
requests: {order: {does: [publish: billing]}}
queues: {billing: {consumers: {all: 2}, serviceTime: 100ms, depthMax: 200, whenFull: refuse}}
budgets: [{id: up, figure: availability, min: 99%}, {id: soon, figure: queueAge, queue: billing, max: 5min}]`);
  expect(all).toContainEqual(matching(/^Cause: too few consumers of billing\./));
});

test("Two faults that harm one kind of requests only together are told as a pair, once.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {pay: ${steady(10)}, look: ${steady(200)}}
requests: {pay: {does: [call: till]}, look: {does: [call: pages]}}
services: {till: {threads: 50, does: [call: first], calls: {first: {whenFailed: {call: second}}}}}
partners: {first: {serviceTime: 10ms}, second: {serviceTime: 10ms}, pages: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: first, failures: 100%, at: 5s, for: 20s}
  - {kind: grayPartner, partner: second, failures: 100%, at: 15s, for: 20s}
  - {kind: grayPartner, partner: pages, failures: 100%, at: 5s, for: 45s}
budgets: [{id: paying, figure: availability, steps: [pay], min: 99%}]`);
  expect(all).toContain("Cause: first failed. Without that, all pay requests would have been answered.");
  expect(all).toContain("Cause: second failed. Without that, all pay requests would have been answered.");
});

test("A circuit breaker and a health check that enlarge a fault are causes, too.", async () => {
  const system = (more: string) => `
client: {retries: 0}
traffic: {cart: ${steady(5)}, page: ${steady(50)}}
requests: {cart: {does: [call: web/cart]}, page: {does: [call: web/page]}}
services:
  web: {servers: 2, threads: 50, does: {cart: [call: cache], page: [logic: 2ms]}, ${more}}
  cache: {threads: 20, does: [wait: 1ms]}
faults: [{kind: grayService, service: cache, failures: 100%, at: 10s, for: 10s}]
budgets: [{id: up, figure: availability, min: 99.9%}]`;
  expect(await sentencesOf(system("calls: {cache: {breaker: {minCalls: 5, open: 35s}}}"))).toContainEqual(
    matching(/^Cause: the circuit breaker from web to cache\./),
  );
  expect(await sentencesOf(system("health: {needs: cache, every: 1s, whenMore: askNone}"))).toContainEqual(
    matching(/^Cause: the call to cache in the health checks of web\./),
  );
});

test("A switch that was thrown is a cause under its name.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {get: ${steady(20)}}
requests: {get: {does: [call: api]}}
partners: {api: {serviceTime: 10ms}}
switches: [{name: close, set: requests.get.admit, to: 0%, at: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(all).toContainEqual(matching(/^Cause: the switch “close” at 12:00:30\./));
});

test("Met goals say that clients who wait for their answers stood still.", async () => {
  const [first] = await sentencesOf(`
traffic: {get: {closed: {clients: 10, think: 100ms}}}
requests: {get: {does: [call: db]}}
services: {db: {threads: 20, does: [wait: 5ms]}}
faults: [{kind: grayService, service: db, frozen: true, at: 20s, for: 10s}]
budgets: [{id: fast, figure: latency, step: get, max: 200ms}]`);
  expect(first).toMatch(
    /^The goal was met.* But from 12:00:2\d to \S+, get requests had to wait: no answer came for \d+ s\./,
  );
});

test("A retry of calls to a partner is advised only if the partner recognises it.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {pay: ${steady(30)}}
requests: {pay: {does: [call: till]}}
services: {till: {threads: 50, does: [call: bank], calls: {bank: {timeout: 100ms}}}}
partners: {bank: {serviceTime: 50ms}}
faults: [{kind: degradeCalls, from: till, to: bank, loss: 3%, at: 5s, for: 40s}]
budgets: [{id: up, figure: availability, min: 99.5%}]`);
  expect(all).toContainEqual(
    matching(
      /^What would help: one retry for calls to bank, provided that bank recognises a repeated call\./,
    ),
  );
});

test("Of two rushes, the higher one is varied alone, and named by its time.", async () => {
  const rush = (at: number, rate: number) =>
    `{name: at ${at}, at: ${at}s, frames: [{after: 0s, rate: ${rate}/s}, {after: 10s, rate: ${rate}/s}]}`;
  const { ask, refuted } = questioned(`version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 90s, rate: 10/s}], rounds: [${rush(10, 5)}, ${rush(60, 40)}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 1, threads: 4, queue: 100, does: [wait: 100ms]}}
budgets: [{id: fast, figure: latency, step: get, quantile: 95%, max: 1s}]`);
  const answer = await ask("edge");
  expect(await refuted(answer)).toEqual([]);
  expect(answer.headline).toMatch(/^All goals are met if the rush at 12:01:00 lasts up to [2-5](\.\d)? s\./);
}, 300_000);

test("Met goals say that a harmful fault had only just begun.", async () => {
  const [first] = await sentencesOf(`
client: {retries: 0}
traffic: {get: ${steady(5)}}
requests: {get: {does: [call: api]}}
partners: {api: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: api, failures: 50%, at: 56s}]
budgets: [{id: up, figure: availability, min: 80%}]`);
  expect(first).toMatch(/^The goal was met.* But a fault that loses requests began only 4 s before the end/);
});

test("More servers are advised, although the requests that they answer make a few messages late.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {join: {background: [{from: 0s, to: 60s, rate: 5/s}, {from: 10s, to: 30s, rate: 55/s}]}}
requests: {join: {does: [call: web]}}
services: {web: {servers: 1, threads: 3, cores: 3, queue: 3, does: [logic: 100ms, publish: mails]}}
queues: {mails: {consumers: {all: 4}, serviceTime: 100ms}}
budgets: [{id: up, figure: availability, min: 99%}, {id: soon, figure: queueAge, queue: mails, max: 8s}]`);
  expect(all).toContainEqual(matching(/^What would help: 3 servers of web .*, but newly misses “soon”/));
});

test("Slow answers at the time of a fault are counted, and their kind is named.", async () => {
  const all = await sentencesOf(`
traffic: {page: ${steady(20)}, buy: ${steady(20)}}
requests: {page: {does: [call: web]}, buy: {does: [call: pay]}}
services: {web: {threads: none, does: [wait: 5ms]}, pay: {threads: none, does: [wait: 5ms]}}
faults: [{kind: grayService, service: pay, delay: 1900ms, at: 20s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]
`);
  // 20 requests a second for 30 s.
  expect(all).toContainEqual(matching(/^When .+, at least (5[5-9]|6[0-5])0 buy requests took over 1 s\.$/));
});

test("Degraded answers are counted for every kind of requests that has many.", async () => {
  const all = await sentencesOf(`
traffic: {page: ${steady(20)}, post: ${steady(10)}, ping: ${steady(10)}}
requests: {page: {does: [call: web]}, post: {does: [call: web]}, ping: {does: [call: edge]}}
services:
  edge: {threads: none, does: [wait: 1ms]}
  web: {threads: none, does: [call: store], calls: {store: {timeout: 100ms, whenFailed: goOn}}}
  store: {threads: none, does: [wait: 5ms]}
faults: [{kind: grayService, service: store, failures: 100%, at: 20s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]
`);
  expect(all).toContainEqual(
    matching(/^\d+ of [\d,]+ page and post requests were answered without a reply from store\.$/),
  );
});

test("More threads are no cure for a service whose cores cannot do its work.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {pay: ${steady(140)}}
requests: {pay: {does: [call: payments]}}
services: {payments: {servers: 2, threads: 16, cores: 1, does: [logic: 15ms, wait: 200ms]}}
budgets: [{id: up, figure: availability, min: 99.5%}]
`);
  expect(all).toContainEqual(matching(/^What would help: 3 servers of payments instead of 2\./));
  expect(all.join()).not.toMatch(/too few threads|\d threads of each/);
});

test("A goal that either of two faults misses has both as its cause, although one did most of the harm.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {pay: ${steady(10)}}
requests: {pay: {does: [call: cards, call: fraud]}}
partners: {cards: {serviceTime: 10ms}, fraud: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: cards, failures: 100%, at: 10s, for: 20s}
  - {kind: grayPartner, partner: fraud, failures: 100%, at: 45s, for: 3s}
budgets: [{id: up, figure: availability, min: 99%}]
`);
  expect(all).toContainEqual(matching(/^Cause: cards failed\. /));
  expect(all).toContainEqual(matching(/^Second cause: fraud failed\. Without both faults, all requests/));
});

test("A time-out that a slow partner just exceeds is raised, provided that the partner gets no slower.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {buy: ${steady(5)}}
requests: {buy: {does: [call: shop]}}
services: {shop: {threads: 100, does: [call: tax], calls: {tax: {timeout: 2s, optional: false}}}}
partners: {tax: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: tax, slower: 30, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]
`);
  expect(all).toContainEqual(
    matching(
      /^What would help: a time-out of 3\.9 s instead of 2 s for calls from shop to tax, provided that tax gets no slower /,
    ),
  );
});

test("An outage begins when answers stop, not when the first clients give up.", async () => {
  const [first] = await sentencesOf(`
client: {retries: 0}
traffic: {buy: ${steady(30)}}
requests: {buy: {does: [call: db/orders], timeout: 8s}}
services: {db: {threads: 900, does: {orders: [wait: 2ms]}}}
faults: [{kind: lockTable, service: db, work: orders, at: 10s, for: 17s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(first).toMatch(/^From 12:00:1[01] to 12:00:2[78], (1 in 2|3 in 5) buy requests went unanswered\./);
});

test("The slow answers that miss a goal come before late messages without a goal.", async () => {
  const lines = await sentencesOf(`
traffic: {order: ${steady(30)}, browse: ${steady(20)}}
requests: {order: {does: [publish: jobs]}, browse: {does: [call: db]}}
services: {db: {threads: 8, does: [wait: 100ms]}}
queues: {jobs: {consumers: {all: 32}, calls: db}}
faults: [{kind: stopConsumers, queue: jobs, at: 5s, for: 20s}]
budgets: [{id: fast, figure: latency, step: browse, clock: service, quantile: 90%, max: 250ms}]`);
  expect(lines[0]).toMatch(/ browse requests took over 250 ms/);
  expect(lines).toContainEqual(
    matching(/^Cause: the consumers of jobs were stopped\. Without that, \w+ browse requests/),
  );
});
