import { expect, test } from "vitest";
import { steady } from "../../ask/some-minutes.ts";
import { matching, sentencesOf } from "./claims-of.ts";

test("A service with as many threads as cores lacks servers, because more cores would not help.", async () => {
  const all = await sentencesOf(`traffic: {quote: ${steady(45, 1)}}
requests: {quote: {does: [call: routing]}}
services: {routing: {threads: 2, cores: 2, does: [logic: 60ms]}}`);
  expect(all).toContainEqual(matching(/^Cause: too few servers of routing\. /));
}, 120_000);

test("A goal on recovery that is shorter than its fault says from when it counts.", async () => {
  const all = await sentencesOf(`traffic: {slots: ${steady(30, 1)}}
requests: {slots: {does: [call: db]}}
services: {db: {threads: 10, does: [logic: 8ms]}}
faults: [{kind: grayService, name: failover, service: db, failures: 100%, at: 10s, for: 15s}]
budgets: [{id: back, figure: recovery, fault: failover, max: 10s}]`);
  expect(all).toContainEqual(matching(/ For the goal “back”, the time counts from the start of the fault, /));
}, 120_000);

test("A full pool is not dated after the rejections that it caused.", async () => {
  const all = await sentencesOf(
    `client: {retries: 0, timeout: {wifi: 5s, cellular: 5s}}
traffic:
  dash: ${steady(30, 4)}
  export: {background: [{from: 0s, to: 4min, rate: 0.1/s}, {from: 1min, to: 2min, rate: 1.2/s}]}
requests: {dash: {does: [call: bi/dash]}, export: {timeout: 60s, does: [call: bi/export]}}
services:
  bi: {servers: 2, cores: 4, threads: 40, does: {dash: [logic: 10ms, call: dwh/small], export: [logic: 50ms, call: dwh/big]}, calls: {dwh: {pool: 5, whenFull: wait, timeout: 40s}}}
  dwh: {is: database, threads: none, cores: 16, does: {small: [logic: 30ms], big: [logic: {uniform: {min: 6s, max: 12s}}]}}`,
    "to: 4min",
  );
  const caller = all.findIndex((text) => / bi is .+ wait for a connection to dwh/.test(text));
  expect(caller).toBeGreaterThan(0);
  expect(all.slice(caller)).not.toContainEqual(matching(/The pool from bi to dwh is saturated/));
}, 120_000);

test("An old server that only finishes its requests does not show as a lack of connections.", async () => {
  const all = await sentencesOf(
    `traffic: {open: ${steady(50, 3)}}
requests: {open: {does: [call: crm]}}
services:
  crm: {servers: 4, cores: 1, threads: 20, start: {takes: 20s, slower: 4, for: 30s}, does: [logic: 45ms, call: db], calls: {db: {pool: 9, whenFull: wait, timeout: 2s}}}
  db: {is: database, threads: none, cores: 4, maxConnections: 45, does: [logic: 6ms]}
faults: [{kind: restartServers, service: crm, at: 1min}]`,
    "to: 3min",
  );
  expect(all).toContainEqual(matching(/ crm is rejecting requests/));
  expect(all).not.toContainEqual(matching(/ has no connection to db/));
}, 120_000);
