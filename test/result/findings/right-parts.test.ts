import { expect, test } from "vitest";
import { matching, sentencesOf } from "./claims-of.ts";

const steady = (rate: number, to = "60s") => `{background: [{from: 0s, to: ${to}, rate: ${rate}/s}]}`;

test("A partition whose owner falls behind leaves no verdict, although most consumers are idle.", async () => {
  const [first] = await sentencesOf(
    `
traffic: {track: ${steady(60, "120s")}}
requests: {track: {does: [publish: clicks]}}
queues: {clicks: {partitions: 6, readBy: owner, largest: 25%, consumers: {all: 6}, serviceTime: 55ms}}
budgets: [{id: lag, figure: queueAge, queue: clicks, max: 2min}]`,
    "to: 120s",
  );
  expect(first).toMatch(/^No verdict: messages in the queue clicks wait longer and longer/);
});

test("The rates of an overloaded shard are not called those of its service.", async () => {
  const [first] = await sentencesOf(`
client: {timeout: {wifi: 60s, cellular: 60s}, retries: 0}
traffic: {query: ${steady(100)}}
requests: {query: {does: [call: store]}}
services: {store: {shards: 5, servers: 5, largest: 42%, threads: 2, queue: 5000, does: [logic: 50ms]}}
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(first).toMatch(/^No verdict: a shard of store receives 42\/s and can serve 40\/s/);
});

test("Lost messages get a cause although all goals are met, and a fault at the same time is not named.", async () => {
  const all = await sentencesOf(`
traffic: {home: ${steady(50)}, buy: ${steady(5)}}
requests: {home: {does: [call: web]}, buy: {does: [publish: invoices]}}
services: {web: {servers: 4, threads: 20, does: [logic: 5ms]}}
partners: {erp: {serviceTime: 50ms}}
queues: {invoices: {consumers: {all: 4}, calls: erp, retries: 0}}
faults:
  - {kind: grayService, service: web, slower: 2, at: 5s}
  - {kind: grayPartner, partner: erp, failures: 100%, at: 30s, for: 20s}
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(all).toContainEqual(matching(/^Cause: erp failed\./));
  expect(all).not.toContainEqual(matching(/^When web was slow/));
});

test("A fault in one region is told with its region.", async () => {
  const all = await sentencesOf(`
regions: [{id: east, users: 50%, campuses: [e]}, {id: west, users: 50%, campuses: [w]}]
client: {retries: 0}
traffic: {get: ${steady(40)}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 4, threads: 20, does: [logic: 5ms]}}
faults: [{kind: grayService, service: api, region: west, failures: 100%, at: 20s, for: 10s}]`);
  expect(all).toContainEqual(matching(/^Cause: api in west failed\./));
  expect(all).toContainEqual(matching(/^12:00:20 api in west: /));
});

const rush = (name: string, at: string) =>
  `{name: ${name}, at: ${at}, frames: [{after: 0s, rate: 60/s}, {after: 10s, rate: 60/s}]}`;

test("The rush before a second outage is in the course of the run, by its name.", async () => {
  const all = await sentencesOf(
    `
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 150s, rate: 10/s}], rounds: [${rush("mail", "20s")}, ${rush("news", "120s")}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 1, threads: 2, queue: 10, does: [logic: 50ms]}}`,
    "to: 150s, drain: 10s",
  );
  expect(all).toContainEqual(matching(/^12:00:20 The rush “mail” of get requests begins$/));
  expect(all).toContainEqual(matching(/^12:02:00 The rush “news” of get requests begins$/));
});

test("A system that stays down after a rush is said not to recover.", async () => {
  const all = await sentencesOf(
    `
client: {timeout: {wifi: 1s, cellular: 1s}, retries: 3, retryPause: 100ms, backOff: 1}
traffic: {get: {background: [{from: 0s, to: 120s, rate: 25/s}], rounds: [${rush("mail", "20s")}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 1, threads: 2, queue: 200, does: [logic: 50ms]}}`,
    "to: 120s, drain: 10s",
  );
  expect(all).toContainEqual(
    matching(
      /^Cause: the burst .* The rush ended at 12:00:30, but the system had not recovered when the run ended\./,
    ),
  );
});

test("If a campus is lost, callers are advised to avoid its servers.", async () => {
  const all = await sentencesOf(`
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 2}
traffic: {get: ${steady(60)}}
requests: {get: {does: [call: app]}}
services: {app: {servers: 6, threads: 50, does: [logic: 10ms]}}
faults: [{kind: loseIdc, idc: a, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 99.5%}]`);
  expect(all).toContainEqual(
    matching(/^What would help: passive health checks that take out a server of app /),
  );
});

test("A goal on the age of messages that only their loss meets does not prevent their replay.", async () => {
  const all = await sentencesOf(
    `
traffic: {save: ${steady(20)}}
requests: {save: {does: [publish: crm]}}
partners: {sales: {serviceTime: 20ms}}
queues: {crm: {consumers: {all: 4}, calls: sales, retries: 0}}
faults: [{kind: grayPartner, partner: sales, failures: 100%, at: 10s, for: 10s}]
budgets:
  - {id: complete, figure: wrongRecords, of: crm, max: 0}
  - {id: soon, figure: queueAge, queue: crm, max: 10s}`,
    "to: 60s, drain: 60s",
  );
  expect(all).toContainEqual(
    matching(/^What would help: putting the dead letters of crm back .* “complete”/),
  );
});

test("Goals that are met beside the fault of an unused database say that nobody needed it.", async () => {
  const [first] = await sentencesOf(`
traffic: {get: ${steady(50)}}
requests: {get: {does: [call: db]}}
services: {db: {threads: 20, does: [logic: 5ms]}}
faults: [{kind: setDatabaseDown, set: set-00, at: 20s, for: 20s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(first).toMatch(
    /^The goal was met in this run, .* But no request needed the database during its fault\.$/,
  );
});

test("A kind of requests that always fails is not merged with the short outage of another kind.", async () => {
  const [first] = await sentencesOf(`
client: {retries: 0}
traffic: {book: ${steady(20)}, export: ${steady(2)}}
requests: {book: {does: [call: pay]}, export: {timeout: 500ms, does: [logic: 2s]}}
partners: {pay: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: pay, failures: 100%, at: 20s, for: 10s}]`);
  expect(first).toMatch(
    /^From 12:00:20 to 12:00:3\d, all book requests went .* to the end, all export requests went /,
  );
});

test("A backlog that shrinks is no growth, although its oldest message is older than after the burst.", async () => {
  const [first] = await sentencesOf(
    `
traffic: {hook: {background: [{from: 0s, to: 6min, rate: 40/s}], rounds: [{name: import, at: 60s, frames: [{after: 0s, rate: 90/s}, {after: 60s, rate: 90/s}]}]}}
requests: {hook: {does: [publish: sync]}}
queues: {sync: {consumers: {all: 7}, serviceTime: 150ms}}
budgets: [{id: fresh, figure: queueAge, queue: sync, max: 3min}]`,
    "to: 6min",
  );
  expect(first).toMatch(/^The goal was met/);
});

test("A goal that is met only because the run ends during an outage gets no verdict.", async () => {
  const [first] = await sentencesOf(`
client: {retries: 0}
traffic: {get: ${steady(100)}}
requests: {get: {does: [call: api]}}
partners: {api: {serviceTime: 5ms}}
faults: [{kind: grayPartner, partner: api, failures: 20%, at: 50s}]
budgets: [{id: up, figure: availability, min: 90%}]`);
  expect(first).toMatch(
    /^No verdict: “up” is met over the whole run, but not in its last 10 s \([78]\d.* % answered\), so /,
  );
});

test("A queue that will be full soon after the run, and then fails requests, leaves no verdict.", async () => {
  const [first] = await sentencesOf(`
traffic: {order: ${steady(70)}}
requests: {order: {does: [publish: billing]}}
queues: {billing: {consumers: {all: 4}, serviceTime: 60ms, depthMax: 1000, whenFull: refuse}}
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(first).toMatch(/^No verdict: billing receives 70\/s and can serve 66\.7\/s/);
});
