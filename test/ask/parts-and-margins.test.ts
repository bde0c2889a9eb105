import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerTo, steady } from "./some-minutes.ts";

test("Two faults are never told as three causes.", async () => {
  const pauses = await answerTo(
    "why",
    `client: {retries: 0}
traffic: {query: ${steady(40)}}
requests: {query: {does: [call: front], timeout: 4s}}
services:
  front: {servers: 2, threads: 60, cores: 2, does: [logic: 5ms, all: [{call: es, shards: all}]], calls: {es: {timeout: 3s}}}
  es: {shards: 3, servers: 6, threads: 13, cores: 4, queue: 1000, does: [logic: {exponential: 25ms}]}
faults:
  - {kind: grayService, service: es, shards: 1, servers: 1, frozen: true, at: 1min, for: 8s}
  - {kind: grayService, service: es, shards: 1, servers: 1, frozen: true, at: 2min, for: 8s}
budgets:
  - {id: p99, figure: latency, step: query, clock: service, max: 500ms}
  - {id: up, figure: availability, min: 99.9%}`,
  );
  expect(pauses).toEqual([
    matching(/^Cause: .+ at 10:01:00 and .+ at 10:02:00\. /),
    matching(/^Leaving out only .+ is not enough for the goals “p99” and “up”/),
    matching(/^Leaving out only .+ met the goal “p99”\. That is not enough for the goal “up”\. /),
  ]);
  const partners = await answerTo(
    "why",
    `client: {retries: 0}
traffic: {pay: ${steady(8)}, look: ${steady(25)}}
requests: {pay: {does: [call: shop/pay]}, look: {does: [call: shop/look]}}
services:
  shop: {servers: 2, threads: 12, cores: 2, does: {look: [logic: 8ms], pay: [logic: 10ms, call: risk, call: bank]}, calls: {risk: {timeout: 5s}, bank: {timeout: 8s}}}
partners: {risk: {serviceTime: 300ms}, bank: {serviceTime: 500ms}}
faults:
  - {kind: grayPartner, partner: risk, delay: 1500ms, at: 40s, for: 60s}
  - {kind: grayPartner, partner: bank, delay: 1500ms, at: 60s, for: 60s}
budgets:
  - {id: look, figure: latency, step: look, max: 1s}
  - {id: pay, figure: availability, steps: [pay], min: 99%}`,
  );
  expect(partners).toEqual([
    matching(/^Cause: risk was slow\./),
    matching(/^Cause: bank was slow\./),
    "Leaving out both the slow partner risk and the slow partner bank would also have met the goal “look”.",
  ]);
});

test("A cause is not minor if it does most of the harm with another seed.", async () => {
  const all = await answerTo(
    "why",
    `traffic: {search: ${steady(60, 4)}, login: ${steady(10, 4)}}
requests:
  search: {does: [call: gateway/search], timeout: 3s}
  login: {does: [call: gateway/login], timeout: 3s}
services:
  gateway:
    servers: 2
    threads: 50
    does: {search: [logic: 2ms, call: search], login: [logic: 2ms, call: auth]}
    calls: {search: {timeout: 1s, retries: 2}, auth: {timeout: 1s}}
  search: {servers: 4, cores: 1, threads: 20, start: {takes: 20s, slower: 4, for: 40s}, does: [logic: {exponential: 40ms}]}
  auth: {servers: 2, threads: 10, does: [logic: 30ms]}
faults: [{kind: restartServers, service: search, at: 1min}]
budgets:
  - {id: search-up, figure: availability, steps: [search], min: 99.9%}
  - {id: login-up, figure: availability, steps: [login], min: 99.9%}`,
    4,
  );
  expect(all).toContainEqual(
    matching(
      /^Cause: the warm-up .+ had more effect on unanswered requests of that kind: none without it, and [\d,]+ with it\.$/,
    ),
  );
});

test.each([
  [
    "the load balancer’s choice of the least busy server of app",
    "choose: leastBusy, does: [logic: {exponential: 70ms}]",
    "{kind: grayService, service: app, servers: 1, failures: 100%, at: 1min, for: 1min}",
  ],
  [
    "the limit of 50 connections to pg",
    "start: {takes: 15s}, does: [logic: 20ms, call: pg], calls: {pg: {pool: 10, whenFull: wait, timeout: 3s}}",
    "{kind: restartServers, service: app, at: 1min, drain: 30s}",
  ],
])("Beside a fault, %s is a cause, too.", async (cause, app, fault) => {
  const all = await answerTo(
    "why",
    `client: {retries: 0}
traffic: {read: ${steady(80)}}
requests: {read: {does: [call: app]}}
services:
  app: {servers: 5, threads: 8, cores: 2, queue: 50, health: {every: 10s}, ${app}}
  pg: {threads: none, cores: 4, maxConnections: 50, does: [logic: 12ms]}
faults: [${fault}]
budgets: [{id: up, figure: availability, min: 99.5%}]`,
  );
  expect(all).toContainEqual(matching(new RegExp(`^Cause: ${cause}\\. `)));
});

test("The run without a CPU limit has no limit at all.", async () => {
  const all = await answerTo(
    "why",
    `client: {retries: 0}
traffic: {report: ${steady(3)}, click: ${steady(50)}}
requests: {report: {does: [call: node/report]}, click: {does: [call: node/click]}}
services:
  node: {servers: 3, threads: none, cores: 500m, does: {report: [logic: 250ms], click: [logic: 6ms]}}
budgets: [{id: fast, figure: latency, step: click, clock: service, max: 100ms}]`,
  );
  expect(all[0]).toMatch(/^Cause: the CPU limit of node\. Without that, no click requests would have taken /);
});

test("A size that some of 20 runs refute is enlarged, not left out.", async () => {
  const all = await answerTo(
    "cure",
    `client: {retries: 1}
traffic: {pay: ${steady(10)}, view: ${steady(50)}}
requests: {pay: {does: [call: edge/pay]}, view: {does: [call: edge/view]}}
services:
  edge:
    servers: 2
    threads: 200
    does: {pay: [logic: 2ms, call: ledger/pay], view: [logic: 2ms, call: ledger/view]}
    calls: {ledger: {timeout: 1s, retries: 2}}
  ledger:
    servers: 3
    threads: 50
    cores: 2
    does: {pay: [logic: 10ms, call: db/w, call: visa], view: [logic: 5ms, call: db/r]}
    calls: {db: {timeout: 400ms, retries: 2, pool: 30, whenFull: wait}, visa: {timeout: 5s}}
  db: {is: database, threads: none, cores: 2, maxConnections: 97, does: {r: [logic: {exponential: 18ms}], w: [logic: {exponential: 30ms}]}}
partners: {visa: {serviceTime: {exponential: 250ms}, limit: 100/s}}
faults: [{kind: grayService, service: db, slower: 3, at: 1min, for: 15s}]
budgets:
  - {id: paying, figure: availability, steps: [pay], min: 99%}
  - {id: viewing, figure: availability, steps: [view], min: 99%}`,
  );
  expect(all[0]).toMatch(/^What would help: 6 cores in each server of db .+ This meets the goals /);
});

test("More servers are not advised beside fewer ones that do as much.", async () => {
  const all = await answerTo(
    "cure",
    `client: {retries: 1}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic: {page: ${steady(90)}}
requests: {page: {does: [call: web]}}
services:
  web:
    servers: 3
    threads: 30
    cores: 1
    queue: 50
    health: {every: 10s, failures: 3}
    start: {takes: 60s}
    scaling: {min: 3, max: 6, target: 80%}
    does: [logic: 22ms, call: cart]
    calls: {cart: {timeout: 1s}}
  cart: {servers: 3, threads: 30, cores: 1, health: {every: 10s, failures: 3}, does: [logic: 8ms]}
faults: [{kind: loseIdc, idc: b, at: 1min}]
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: p95, figure: latency, step: page, quantile: 95%, max: 1s}`,
  );
  expect(all.filter((one) => one.startsWith("What would help: a minimum of"))).toEqual([
    matching(/: a minimum of 4 servers /),
  ]);
});

const withCallsTo = (part: string, terms: string, fault: string, goal: string) => `client: {retries: 0}
traffic: {cart: ${steady(40)}}
requests: {cart: {does: [call: shop]}}
services:
  shop: {servers: 3, threads: 50, cores: 2, does: [logic: 10ms, call: ${part}], calls: {${part}: ${terms}}}
  ${part === "recs" ? "recs: {servers: 3, threads: 20, does: [wait: 60ms]}" : ""}
${part === "tax" ? "partners: {tax: {serviceTime: 150ms, limit: 200/s}}" : ""}
faults: [{at: 1min, ${fault}}]
budgets: [{id: carts, ${goal}}]`;

test("A fix has no half that does nothing.", async () => {
  const [first] = await answerTo(
    "cure",
    withCallsTo(
      "recs",
      "{timeout: 1500ms, whenFailed: goOn}",
      "kind: grayService, service: recs, delay: 1200ms, for: 50s",
      "figure: latency, step: cart, clock: service, max: 600ms",
    ),
  );
  expect(first).toMatch(
    /^What would help: a time-out of 480 ms instead of 1\.5 s for calls from shop to recs\. /,
  );
});

test("Calls that fail at once now and then are retried.", async () => {
  const [first] = await answerTo(
    "cure",
    withCallsTo(
      "tax",
      "{timeout: 1s}",
      "kind: grayPartner, partner: tax, failures: 20%, for: 1min",
      "figure: availability, min: 99.5%",
    ),
  );
  expect(first).toMatch(
    /^What would help: 2 retries for calls to tax, provided that tax recognises a repeated /,
  );
});

test("A fix that many runs miss narrowly does not probably meet its goal, and a longer search finds a better one.", async () => {
  const text = withCallsTo(
    "tax",
    "{timeout: 1s, breaker: {inARow: 20, open: 60s}}",
    "kind: grayPartner, partner: tax, failures: 100%, for: 3s",
    "figure: availability, min: 96.9%",
  );
  expect(await sentencesOf(text, "to: 3min")).toContainEqual(
    matching(
      /again after 5 s .+ With other random numbers, this change met the goal “carts” in only \d+ of 20 runs/,
    ),
  );
  expect((await answerTo("cure", text))[0]).toMatch(/again after 1 s .+ This meets the goal “carts”/);
});

test("A surge and a balancer that spares warming servers are tried together.", async () => {
  const all = await answerTo(
    "cure",
    `traffic: {api: ${steady(60)}}
requests: {api: {does: [call: app], timeout: 5s, retries: 0}}
services: {app: {servers: 4, threads: 20, cores: 1, does: [logic: {exponential: 40ms}], start: {takes: 20s, slower: 3, for: 20s}}}
faults: [{kind: restartServers, service: app, maxSurge: 0, maxUnavailable: 2, drain: 5s, at: 40s}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: fast, figure: latency, step: api, max: 1s}]`,
  );
  expect(all).toContainEqual(
    matching(
      /^What would help: two changes together\. First, a rolling update .+ Second, a load balancer .+ This meets the goals /,
    ),
  );
});

test("A change with which an item no longer sells out sells less, too.", async () => {
  const all = await answerTo(
    "cure",
    `traffic:
  browse: ${steady(30)}
  buy: {rounds: [{name: drop, at: 60s, frames: [{after: 0s, rate: 0/s}, {after: 2s, rate: 70/s}, {after: 30s, rate: 50/s}, {after: 40s, rate: 0/s}]}]}
items: {sneaker: {count: 1, stock: 500, hold: 20s}}
requests:
  browse: {does: [call: shop/browse], timeout: 3s, retries: 1}
  buy: {does: [call: shop/buy], timeout: 5s, retries: 1, then: [{request: pay, share: 80%, after: {exponential: 10s}}]}
  pay: {does: [call: shop/pay], timeout: 8s, retries: 1}
services:
  shop: {servers: 2, threads: 12, cores: 2, does: {browse: [logic: 10ms, read: 1], buy: [logic: 15ms, take: sneaker], pay: [logic: 10ms, call: psp, keep: sneaker]}}
partners: {psp: {serviceTime: 1s, connections: 10}}
budgets:
  - {id: browse-ok, figure: availability, steps: [browse], min: 99.9%}
  - {id: pay-ok, figure: availability, steps: [pay], min: 99%}`,
  );
  expect(all).not.toContainEqual(
    matching(/^What would help: (?:\w+ changes together\. First, )?admitting only /),
  );
  expect(all).toContainEqual(matching(/admitting only [^;]+ but sells less\)/));
});
