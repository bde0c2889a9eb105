import { expect, test } from "vitest";
import { steady } from "../../ask/some-minutes.ts";
import { matching, sentencesOf } from "./claims-of.ts";

test("A server is not said to fail its checks when its fault ends.", async () => {
  const all = await sentencesOf(
    `traffic: {product: ${steady(25)}}
requests: {product: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, cores: 2, does: [logic: 5ms, call: reviews], calls: {reviews: {timeout: 2s, whenFailed: goOn}}}
  reviews: {servers: 2, threads: 10, cores: 2, does: [logic: 10ms]}
faults: [{kind: grayService, service: reviews, frozen: true, at: 1min, for: 1min}]`,
    "to: 3min",
  );
  expect(all.filter((text) => text.includes(" fails its health checks"))).toEqual([matching(/^12:01:20 /)]);
}, 120_000);

test("Busy cores are not blamed on a later wait, and smaller pools are named before the effect of more servers.", async () => {
  const all = await sentencesOf(
    `traffic:
  order:
    background: [{from: 0s, to: 4min, rate: 15/s}]
    rounds: [{at: 1min, name: rush, frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 55/s}, {after: 70s, rate: 55/s}, {after: 80s, rate: 0/s}]}]
requests: {order: {does: [call: app]}}
services:
  app:
    {servers: 2, threads: 20, cores: 1, start: {takes: 10s}, scaling: {min: 2, max: 8, target: 50%},
     does: [logic: 40ms, call: pg], calls: {pg: {pool: 10, whenFull: wait, timeout: 2s}}}
  pg: {servers: 1, threads: 30, cores: 4, maxConnections: 30, does: [logic: 5ms]}
budgets: [{id: up, figure: availability, min: 99%}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(matching(/^12:01:10 app is saturated; nearly all of its cores busy/));
  expect(all).toContainEqual(
    matching(/ servers of app instead of 2\. The change includes a pool of only 3 /),
  );
}, 120_000);

test("A mild outage after a severe one has its own beginning and end.", async () => {
  const [first] = await sentencesOf(
    `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
traffic:
  balance: {background: [{from: 0s, to: 8min, rate: 40/s}]}
  transfer: {background: [{from: 0s, to: 8min, rate: 8/s}]}
requests: {balance: {does: [call: bank-api/balance]}, transfer: {does: [call: bank-api/transfer]}}
services:
  bank-api: {servers: 3, threads: 30, cores: 2, does: {balance: [logic: 5ms, call: auth, read: 1], transfer: [logic: 10ms, call: auth, call: fraud, write: 1]}, calls: {auth: {timeout: 500ms, retries: 1}, fraud: {timeout: 2s}}}
  auth: {servers: 1, threads: 30, cores: 2, does: [logic: 5ms], start: {takes: 15s}}
partners: {fraud: {serviceTime: 200ms}}
faults:
  - {name: auth OOM, kind: loseServers, service: auth, at: 1min, for: 10s}
  - {name: fraud flaky, kind: grayPartner, partner: fraud, failures: 40%, at: 4min, for: 2min}`,
    "to: 8min",
  );
  expect(first).toMatch(
    / From 12:04:0\d to 12:0(?:5:5\d|6:0\d), 1 in \d transfer requests went unanswered\./,
  );
}, 120_000);

const rush = (usual: number) => `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
traffic:
  page:
    background: [{from: 0s, to: 5min, rate: ${usual}/s}]
    rounds: [{name: promo, at: 1min, frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 70/s}, {after: 150s, rate: 70/s}, {after: 160s, rate: 0/s}]}]
requests: {page: {does: [call: web]}}`;

test("Retries that build up slowly are dated from their beginning.", async () => {
  const all = await sentencesOf(
    `${rush(20)}
services:
  web: {servers: 2, threads: 30, cores: 1, does: [logic: {exponential: 45ms}], start: {takes: 60s}, scaling: {min: 2, max: 8, target: 70%}}`,
    "to: 5min",
  );
  expect(all).toContainEqual(matching(/^12:01:[12]0 Clients retry; /));
}, 120_000);

test("A limit on connections as a cause says that the scale-up ran into it.", async () => {
  const all = await sentencesOf(
    `${rush(25)}
services:
  web: {servers: 4, threads: 30, cores: 1, does: [logic: 55ms, call: db], calls: {db: {pool: 20, whenFull: wait, timeout: 2s}}, start: {takes: 15s}, scaling: {min: 4, max: 12, target: 60%}}
  db: {threads: none, maxConnections: 97, does: [wait: 10ms]}`,
    "to: 5min",
  );
  expect(all).toContainEqual(
    matching(
      /^Cause: the limit of 97 connections to db\. .+ The autoscaler added servers of web, and some of them got no connection to db\./,
    ),
  );
}, 120_000);

test("Rejections are not dated by the time-outs that come before them in the same window.", async () => {
  const all = await sentencesOf(
    `traffic:
  home: {background: [{from: 0s, to: 5min, rate: 40/s}]}
  cart: {background: [{from: 0s, to: 5min, rate: 15/s}]}
client: {timeout: {wifi: 8s, cellular: 8s}, retries: 0}
requests: {home: {does: [call: rails/home]}, cart: {does: [call: rails/cart]}}
services:
  rails: {servers: 3, threads: 16, cores: 2, does: {home: [logic: 15ms, call: db/read], cart: [logic: 20ms, call: db/carts]}, calls: {db: {pool: 8, whenFull: wait, timeout: 5s}}}
  db: {threads: none, maxConnections: 97, does: {read: [wait: {exponential: 5ms}], carts: [wait: {exponential: 12ms}]}}
faults: [{kind: lockTable, service: db, work: carts, at: 2min, for: 30s}]
budgets: [{id: home-up, figure: availability, steps: [home], min: 99.9%}]`,
    "to: 5min",
  );
  expect(all).toContainEqual(matching(/^12:02:09 rails is rejecting requests/));
}, 120_000);
