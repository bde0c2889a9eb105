import { expect, test } from "vitest";
import { headline } from "../../../src/answer/findings/headline.ts";
import { isOpeningFinal, opening, summary } from "../../../src/answer/summary.ts";
import { renderReport } from "../../../src/report/report.ts";
import { plainText } from "../../../src/result/message.ts";
import { steady } from "../../ask/some-minutes.ts";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

const textOf = (page: string) => page.replace(/<[^>]+>/g, "").replace(/\s+/g, " ");

test("The terminal begins with the luck of a run whose goal most other seeds miss, and says it once.", async () => {
  const result = await resultOf(`client: {retries: 0}
traffic: {buy: ${steady(20, 1)}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 1, threads: 24, does: [call: tax]}}
partners: {tax: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: tax, silent: 10%, at: 10s, for: 10s}]
budgets: [{id: up, figure: availability, min: 90%}]`);
  const lucky = { ...result, missedByChance: { ...result.missedByChance, runs: 11 } };
  expect(isOpeningFinal({ ...result, missedByChance: undefined })).toBe(false);
  expect(opening(lucky, false)).toMatch(
    /^This run was lucky: the scenario misses the goal “up” in 11 of 20 runs/,
  );
  expect(summary(lucky, { colour: false }).match(/11 of 20/g)).toHaveLength(1);
  expect(isOpeningFinal({ ...result, goals: [] })).toBe(true);
  const rare = { ...result, missedByChance: { ...result.missedByChance, runs: 10 } };
  expect(opening(rare, false)).toMatch(/^The goal was met in this run/);
});

test("Requests that found no server, and were not sent again, are told as unanswered.", async () => {
  const { incidents } = await resultOf(
    `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
regions: [{id: eu, users: 100%, campuses: [az-a, az-b, az-c]}]
traffic: {get: ${steady(200)}, put: ${steady(20)}}
requests: {get: {does: [call: api/get]}, put: {does: [call: api/put]}}
services:
  api:
    servers: 9
    threads: 32
    cores: 1
    does: {get: [logic: {exponential: 20ms}, read: 1], put: [logic: 25ms, write: 1]}
    health: {passive: {failures: 3}}
faults: [{kind: loseIdc, idc: az-b, at: 60s, for: 60s}]`,
    "to: 3min",
  );
  expect(incidents).toMatchObject([{ harm: { kind: "unanswered" } }]);
});

test("A cause of unanswered requests says that it also decides the only goal, if that is on latency.", async () => {
  const all = await sentencesOf(
    `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {page: ${steady(45)}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, threads: none, cores: 500m, does: [logic: {lognormal: {median: 28ms, p99: 150ms}}]}}
faults: [{kind: loseServers, service: web, servers: 1, at: 60s, for: 60s}]
budgets: [{id: fast, figure: latency, step: page, quantile: 95%, clock: service, max: 700ms}]`,
    "to: 3min",
  );
  expect(all).toContainEqual(
    matching(/^Cause: .+ all requests would have been answered\. This would have met the goal “fast”\./),
  );
});

test("The burst that a scaling rule followed too late is a cause beside that rule.", async () => {
  const all = await sentencesOf(
    `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  feed:
    background: [{from: 0s, to: 3min, rate: 40/s}]
    rounds: [{name: push, at: 30s, frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 110/s}, {after: 90s, rate: 50/s}, {after: 120s, rate: 0/s}]}]
requests: {feed: {does: [call: api]}}
services:
  api: {servers: 3, threads: 20, cores: 1, start: {takes: 40s}, scaling: {by: cores, target: 70%, min: 3, max: 12}, does: [logic: {exponential: 40ms}]}
budgets: [{id: up, figure: availability, min: 99.5%}]`,
    "to: 3min",
  );
  expect(all.filter((text) => text.startsWith("Cause: "))).toEqual([
    matching(/^Cause: the burst /),
    matching(/^Cause: the 40 s that new servers of api need to start/),
  ]);
});

test("The report lists each busy service, and says if a figure is that of one shard.", async () => {
  const result = await resultOf(`client: {retries: 0}
traffic: {query: ${steady(80, 1)}}
requests: {query: {does: [call: search]}}
services:
  search: {servers: 2, threads: 64, cores: 2, does: [logic: 3ms, all: [{call: index, shards: all}]], calls: {index: {timeout: 2s}}}
  index: {shards: 4, servers: 8, threads: 8, cores: 2, does: [logic: {exponential: 12ms}]}
faults: [{kind: grayService, service: index, servers: 1, slower: 10, at: 10s, for: 40s}]`);
  const [section = ""] = /<section id="fullest".+?<\/section>/s.exec(renderReport(result)) ?? [];
  expect(textOf(section)).toMatch(/indexservice, cores, busiest shard.+ and all its servers.+searchservice/);
});

test("A lock of all tables is not told as that of one, and 49 seconds are no minute.", async () => {
  const result = await resultOf(
    `client: {timeout: {wifi: 1s, cellular: 1s}, retries: 0}
traffic: {page: ${steady(20, 2)}}
requests: {page: {does: [call: db]}}
services: {db: {threads: 10, queue: 0, does: [wait: 5ms]}}
faults: [{kind: lockTable, service: db, at: 10s, for: 49s}]`,
    "to: 2min",
  );
  expect(plainText(headline(result))).toMatch(/^All tables of db were locked: .*(49 seconds|\d requests)/);
  expect(plainText(headline({ ...result, reruns: [] }))).toMatch(/^For 49 seconds, /);
});

test("The row of a run without some requests does not count their goal as met.", async () => {
  const result = await resultOf(`traffic: {read: ${steady(30, 1)}, batch: {closed: {clients: 8, think: 10ms}}}
requests:
  read: {does: [call: api], timeout: 2s, retries: 0}
  batch: {does: [call: api], core: false}
services: {api: {servers: 2, threads: 20, does: [logic: 12ms, call: maps], calls: {maps: {timeout: 1s}}}}
partners: {maps: {serviceTime: 100ms, limit: 50/s, whenFull: refuse}}
budgets:
  - {id: reads, figure: availability, steps: [read], min: 99.9%}
  - {id: job, figure: goodput, steps: [batch], min: 10/s}`);
  expect(textOf(renderReport(result))).toContain(
    "In that run, there is nothing to judge for the goal “job”.",
  );
});

test("If only some requests hang, the first lines say since when, and not only when their clients gave up.", async () => {
  const [first] = await sentencesOf(`client: {timeout: {wifi: 15s, cellular: 15s}, retries: 0}
traffic: {get: ${steady(30, 1)}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 1, threads: none, does: [call: maps]}}
partners: {maps: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: maps, silent: 50%, at: 10s, for: 25s}]`);
  expect(first).toMatch(/^From 12:00:2\d to .+ Requests had been piling up since 12:00:(09|10|11)\./);
});

test("No share of a window exceeds 1, although calls that waited are rejected in a later window.", async () => {
  const { series } = await resultOf(
    `traffic: {home: ${steady(70, 1)}}
requests: {home: {does: [call: front]}}
services:
  front: {servers: 3, threads: 25, does: [logic: 6ms, call: recs], calls: {recs: {timeout: 3s, whenFailed: goOn}}}
  recs: {servers: 2, threads: 20, cores: 2, does: [logic: 20ms]}
faults: [{kind: grayService, service: recs, frozen: true, at: 10s, for: 39.9s}]`,
  );
  expect(Math.max(...series.parts.services.recs.refusedShare)).toBe(1);
});

test("A hot shard is a cause beside the burst that saturated it.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {api: {background: [{from: 0s, to: 60s, rate: 50/s}, {from: 15s, to: 45s, rate: 50/s}]}}
requests: {api: {does: [call: tenants], timeout: 2s}}
services: {tenants: {shards: 4, largest: 60%, threads: 10, cores: 1, does: [logic: {exponential: 22ms}]}}
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(all).toContainEqual(matching(/^Cause: the hot shard of tenants \(60 % of the users\)\./));
});

test("A change by an operator is a cause beside a fault that did a little more than half of the harm.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {home: ${steady(40, 1)}}
requests: {home: {does: [call: front]}}
services:
  front: {threads: 50, does: [call: catalog], calls: {catalog: {timeout: 1s}}}
  catalog: {threads: 50, does: [wait: 50ms]}
actions: [{set: services.front.calls.catalog.timeout, to: 30ms, at: 5s, for: 12s}]
faults: [{kind: grayService, service: catalog, failures: 100%, at: 35s, for: 16s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(all).toContainEqual(matching(/^Cause: the action at 12:00:05 /));
});

test("An outage begins with its first bad second, even if it gets worse after that.", async () => {
  const [first] = await sentencesOf(`client: {retries: 0}
traffic: {get: ${steady(200, 1)}}
requests: {get: {does: [call: maps]}}
partners: {maps: {serviceTime: 5ms}}
faults:
  - {kind: grayPartner, partner: maps, failures: 25%, at: 10s, for: 4s}
  - {kind: grayPartner, partner: maps, failures: 60%, at: 14s, for: 30s}`);
  expect(first).toMatch(/^From 12:00:10 to 12:00:44, /);
});

test("A burst of a rare kind of requests is not told as their return, nor as lasting to the end if the traffic stops before.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {export: {background: [{from: 0s, to: 8s, rate: 0.5/s}, {from: 30s, to: 50s, rate: 20/s}]}}
requests: {export: {does: [call: app], timeout: 1s}}
services: {app: {threads: 2, does: [wait: 500ms]}}`);
  expect(all[0]).toMatch(/^From 12:00:31 to 12:00:51, /);
  expect(all).toContainEqual(matching(/^12:00:30 Far more export requests arrive/));
});

test("A change by an operator has one row in the report, although leaving it out is also the fix.", async () => {
  const result = await resultOf(`client: {retries: 0}
traffic: {get: ${steady(40, 1)}}
requests: {get: {does: [call: front]}}
services:
  front: {threads: 50, does: [call: catalog], calls: {catalog: {timeout: 1s}}}
  catalog: {threads: 50, does: [wait: 50ms]}
actions: [{set: services.front.calls.catalog.timeout, to: 30ms, at: 5s, for: 12s}]`);
  expect(result.cures).toContainEqual(expect.objectContaining({ set: ["actions.0.off=true"] }));
  const [section = ""] = /<section id="why".+?<\/section>/s.exec(renderReport(result)) ?? [];
  expect(textOf(section).match(/the action at 12:00:05/g)).toHaveLength(1);
});
