import { expect, test } from "vitest";
import { matching, resultOf, sentencesOf } from "../result/findings/claims-of.ts";
import { answerTo, steady } from "./some-minutes.ts";

const logins = `client: {retries: 0}
traffic: {login: ${steady(30)}}
requests: {login: {does: [call: auth]}}
services:
  auth:
    servers: 2
    threads: 30
    cores: 2
    does: [logic: 15ms, call: sms]
    calls: {sms: {timeout: 3s, whenFailed: {call: spare}}, spare: {timeout: 3s}}
partners: {sms: {serviceTime: 250ms, limit: 100/s}, spare: {serviceTime: 400ms, limit: 20/s, whenFull: refuse}}
faults: [{kind: grayPartner, partner: sms, silent: 100%, at: 1min, for: 1min}]
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: login, quantile: 0.95, max: 2s}`;

test("A setting and a size that meet a goal only together are found as a pair.", async () => {
  const [first] = await answerTo("cure", logins);
  expect(first).toMatch(
    /^What would help: two changes together\. First, a circuit breaker .+ Second, (?:.+ the rate limit of spare|a limit of \d+ calls a second at spare instead of \d+)\. This advice holds only if spare agrees\. .+ meets the goals “up” and “fast”\./,
  );
}, 120_000);

const mails = `traffic: {order: ${steady(25)}}
requests: {order: {does: [call: api]}}
services: {api: {servers: 2, threads: 20, cores: 2, does: [logic: 10ms, publish: mails]}}
queues: {mails: {consumers: 6, calls: smtp, retries: 3, retryPause: 2s}}
partners: {smtp: {serviceTime: 200ms, limit: 30/s, whenFull: refuse}}
faults: [{kind: stopConsumers, queue: mails, at: 30s, for: 40s}]
budgets: [{id: soon, figure: queueAge, queue: mails, max: 30s}]`;

test("Two sizes of which neither helps alone are found as a pair.", async () => {
  const [first] = await answerTo(
    "cure",
    mails.replace(/budgets: .*/, "budgets: [{id: soon, figure: lateRecords, of: mails, max: 30%}]"),
  );
  expect(first).toMatch(
    /^What would help: \d+ consumers of mails instead of 6, and .+ the rate limit of smtp, provided that smtp agrees\./,
  );
}, 120_000);

test("A rate limit that a backlog runs into is a cause of the messages that are given up.", async () => {
  const all = await answerTo("why", mails.replace("consumers: 6", "consumers: 8"));
  expect(all).toContainEqual(
    matching(/^Cause: the rate limit of smtp\. .+ missing messages would have arrived/),
  );
});

test("A retry of calls that change data has a condition, and a generous time-out.", async () => {
  const all = await sentencesOf(`client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {transfer: ${steady(40, 1)}}
requests: {transfer: {does: [call: bank]}}
services:
  bank: {threads: 20, does: [logic: 5ms, call: books]}
  books: {threads: 40, does: [logic: 4ms, write: 1]}
faults: [{kind: degradeCalls, from: bank, to: books, loss: 2%, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  const retries = all.filter((text) => /^What would help: .*retry/.test(text));
  expect(retries).toEqual([
    matching(
      /a time-out of 1 s and one retry for calls to books, provided that books recognises a repeated call\./,
    ),
  ]);
});

test("Retries that are advised are not advised against, and are tried together with the fix of another trouble.", async () => {
  const all = await answerTo(
    "cure",
    `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {get: ${steady(70)}}
requests: {get: {does: [call: api]}}
services:
  api: {servers: 6, threads: 20, cores: 1, does: [logic: {exponential: 44ms}, call: geo], calls: {geo: {timeout: 500ms}}}
partners: {geo: {serviceTime: 40ms}}
actions: [{set: services.api.servers, to: 3, at: 40s, for: 70s}]
faults: [{kind: grayPartner, partner: geo, failures: 10%, at: 140s, for: 20s}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: fast, figure: latency, step: get, max: 1s}]`,
  );
  expect(all[0]).toMatch(
    /^What would help: leaving out the action .+ for calls to geo.+ meets the goals “up” and “fast”/,
  );
  expect(all).not.toContainEqual(matching(/^Setting .*calls\.geo\.retries/));
}, 120_000);

const videos = (servers: number, consumers: number) => `client: {retries: 0}
traffic: {upload: ${steady(4, 4)}}
requests: {upload: {does: [call: api]}}
services:
  api: {servers: 2, threads: 20, cores: 2, does: [logic: 20ms, publish: jobs]}
  ffmpeg: {servers: ${servers}, threads: 6, cores: 4, does: [logic: {lognormal: {median: 2500ms, p99: 8s}}]}
queues: {jobs: {consumers: {all: ${consumers}}, calls: ffmpeg, visibilityTimeout: 10s}}
faults: [{kind: grayService, service: ffmpeg, slower: 3, at: 50s, for: 40s}]
budgets: [{id: soon, figure: queueAge, queue: jobs, max: 30s}]`;

test("Copies that consumers recognise still take their time, so the visibility time-out is a cause and a fix.", async () => {
  const all = await sentencesOf(videos(4, 20), "to: 4min");
  expect(all).toContainEqual(matching(/^Cause: the visibility time-out of 10 s of jobs\./));
  expect(all).toContainEqual(matching(/^What would help: a visibility time-out of 40 s instead of 10 s/));
});

test("A goal on the age of messages that is missed without a late message says that it counts copies.", async () => {
  expect(await sentencesOf(videos(8, 40), "to: 4min")).toContainEqual(
    matching(/^Goal missed: soon\. The age .+ That goal also counts copies /),
  );
});

test("A short queue is advised without a shorter time-out that would lose more requests.", async () => {
  const all = await answerTo(
    "cure",
    `client: {timeout: {wifi: 3s, cellular: 3s}, retries: 2}
traffic: {view: ${steady(75, 2)}}
requests: {view: {does: [call: catalog]}}
services:
  catalog: {servers: 3, threads: 100, does: [logic: 4ms, call: rows], calls: {rows: {timeout: 400ms, retries: 2}}}
  rows: {threads: 150, queue: 500, cores: 2, does: [logic: {exponential: 16ms}]}
faults: [{kind: grayService, service: rows, slower: 3, at: 30s, for: 15s}]
budgets: [{id: up, figure: availability, min: 99%}]`,
    2,
  );
  expect(all).toContainEqual(
    matching(
      /^What would help: load shedding at each server of rows \(at most 4 concurrent calls instead of \d+, plus 4 waiting\)\./,
    ),
  );
}, 120_000);

test("A change that saves requests, but leaves the system down, says so.", async () => {
  const all = await answerTo(
    "cure",
    `client: {timeout: {wifi: 3s, cellular: 3s}, retries: 2}
traffic: {product: ${steady(250, 2)}}
requests: {product: {does: [call: web]}}
services:
  web:
    servers: 4
    threads: 50
    does: [logic: 4ms, call: pg]
    calls: {pg: {timeout: 1s, retries: 1, pool: 20, whenFull: wait, cache: {hit: 92%, entries: 5000, location: apart}}}
  pg: {threads: none, cores: 2, does: [logic: {exponential: 20ms}]}
faults: [{kind: loseCallCache, service: web, at: 20s, for: 1s}]
budgets: [{id: up, figure: availability, min: 99.9%}]`,
    2,
  );
  expect(all).toContainEqual(
    matching(/^What would help: .+ Requests would still have been failing at the end of the run\./),
  );
}, 120_000);

test("A change with which most requests of a rare kind fail says that they are most.", async () => {
  const all = await sentencesOf(
    `traffic:
  dashboard: {background: [{from: 0s, to: 3min, rate: 40/s}]}
  export: {background: [{from: 50s, to: 110s, rate: 1.5/s}]}
requests:
  dashboard: {does: [call: app/dash]}
  export: {core: false, timeout: 60s, retries: 0, does: [call: app/export]}
services:
  app:
    servers: 2
    threads: 60
    cores: 4
    does: {dash: [logic: 8ms, call: db/small], export: [logic: 50ms, call: db/big]}
    calls: {db: {pool: 8, whenFull: wait, timeout: 30s}}
  db: {is: database, threads: none, cores: 4, maxConnections: 100, does: {small: [logic: 12ms], big: [logic: 4s]}}
budgets:
  - {id: dash-fast, figure: latency, step: dashboard, max: 1s}
  - {id: dash-up, figure: availability, steps: [dashboard], min: 99.9%}`,
    "to: 3min",
  );
  const harmful = all.findIndex((text) =>
    / But the remaining losses are most of the export requests: /.test(text),
  );
  const harmless = all.findIndex((text) => /^What would help: \d+ cores /.test(text));
  expect(harmless).toBeGreaterThan(0);
  expect(harmful).toBeGreaterThan(harmless);
});

test("Advice for servers in several regions says where they are.", async () => {
  const all = await sentencesOf(
    `traffic:
  play: {background: [{from: 0s, to: 3min, rate: 70/s}]}
regions: [{id: us, users: 60%, campuses: [us-1]}, {id: eu, users: 40%, campuses: [eu-1]}]
access: {elsewhere: 20s}
requests:
  play: {does: [call: api]}
services:
  api:
    servers: {us: 3, eu: 2}
    threads: 20
    cores: 1
    start: {takes: 30s}
    does: [logic: {exponential: 40ms}]
faults:
  - {kind: loseIdc, name: us down, idc: us-1, at: 45s, for: 90s}
budgets:
  - {id: up, figure: availability, min: 90%}`,
    "to: 3min",
  );
  expect(all).toContainEqual(matching(/ Of the servers of api, there would be \d+ in us and \d+ in eu\./));
});

test("Callers of a service that loses a server are advised to retry.", async () => {
  const [first] = await answerTo(
    "cure",
    `client: {retries: 0}
traffic: {get: ${steady(40, 2)}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 40, does: [logic: 5ms, call: api], calls: {api: {timeout: 500ms}}}
  api: {servers: 3, threads: 20, does: [logic: 10ms]}
faults: [{kind: loseServers, service: api, servers: 1, at: 30s, for: 60s}]
budgets: [{id: up, figure: availability, min: 99.99%}]`,
    2,
  );
  expect(first).toMatch(
    /^What would help: one retry for calls to api\. Then all requests would have been answered/,
  );
});

test("Two fixes that each meet one goal are told together, even if one has a condition.", async () => {
  const all = await answerTo(
    "cure",
    `traffic:
  browse: {background: [{from: 0s, to: 3min, rate: 60/s}]}
  pay: {background: [{from: 0s, to: 3min, rate: 10/s}]}
client: {retries: 0}
requests: {browse: {does: [call: shop/browse]}, pay: {does: [call: shop/pay]}}
services:
  shop: {servers: 3, threads: 30, cores: 2, does: {browse: [logic: 10ms, call: search], pay: [logic: 10ms, call: stripe]}, calls: {search: {timeout: 1s}, stripe: {timeout: 8s}}}
  search: {servers: 3, threads: 10, cores: 2, does: [logic: {exponential: 30ms}]}
partners: {stripe: {serviceTime: 500ms}}
faults:
  - {kind: grayService, name: noisy neighbour, service: search, servers: 1, slower: 10, at: 30s, for: 40s}
  - {kind: grayPartner, name: stripe errors, partner: stripe, failures: 30%, at: 110s, for: 40s}
budgets: [{id: browsing, figure: availability, steps: [browse], min: 99.5%}, {id: paying, figure: availability, steps: [pay], min: 99%}]`,
  );
  expect(all).toContainEqual(
    matching(/^What would help: a load balancer .+, and 2 retries for calls to stripe/),
  );
}, 120_000);

test("After a collapse, a fix that only the report shows is tried with other seeds, too.", async () => {
  const { cures } = await resultOf(
    `traffic:
  search: {background: [{from: 0s, to: 3min, rate: 60/s}]}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 2}
requests: {search: {does: [call: edge]}}
services:
  edge: {servers: 2, threads: 200, cores: 2, does: [logic: 1ms, call: catalog], calls: {catalog: {timeout: 2s, retries: 2}}}
  catalog: {servers: 3, threads: 100, cores: 2, does: [logic: 5ms, call: elastic], calls: {elastic: {timeout: 500ms, retries: 2}}}
  elastic: {servers: 2, threads: 4, cores: 4, queue: 1000, does: [logic: {exponential: 80ms}]}
faults: [{kind: grayService, name: merge, service: elastic, slower: 3, at: 50s, for: 15s}]`,
    "to: 3min",
  );
  expect(cures).toContainEqual(
    expect.objectContaining({ set: ["services.elastic.servers=6"], unconfirmedGoals: ["answered"] }),
  );
});
