import { expect, test } from "vitest";
import { steady } from "../../ask/some-minutes.ts";
import { scenarioOf } from "../../laws/small-night.ts";
import { explained, matching, refuted, sentencesOf, simulator } from "./claims-of.ts";
import { REPORTS_BESIDE_API } from "./lucky-fix.ts";
import { missedWithNewSeeds } from "./new-seeds.ts";

/** The sentences about a system. Neither its own runs nor new seeds may refute one of them. */
async function confirmedSentences(text: string, minutes: number): Promise<string[]> {
  const head = `version: 1\nname: small\ndefaults: neutral\nrun: {from: 2026-05-04 10:00, to: ${minutes}min}`;
  const read = (set: readonly string[]) => scenarioOf(`${head}\n${text}`, set);
  const own = await explained(read, true);
  expect(await missedWithNewSeeds(own, simulator(read))).toEqual([]);
  expect(await refuted(own, read)).toEqual([]);
  return own.findings.map((finding: { text: string }) => finding.text);
}

test("A goal that half of the seeds miss without a cause is not called probably met.", async () => {
  const all = await confirmedSentences(
    `traffic: {call: ${steady(45, 5)}}
requests: {call: {does: [call: app]}}
services:
  app: {servers: 3, cores: 2, threads: 30, start: {takes: 30s, slower: 3, for: 40s}, does: [logic: {exponential: 90ms}]}
faults: [{kind: restartServers, name: release, service: app, maxSurge: 0, maxUnavailable: 1, at: 1min}]
budgets:
  - {id: up, figure: availability, steps: [call], min: 99.9%}
  - {id: fast, figure: latency, step: call, max: 800ms}`,
    5,
  );
  expect(all).toContainEqual(matching(/^Cause: .+ met “fast” in this run, but not in every run\./));
}, 240_000);

test("A fix that only the report shows is tried with other seeds, too.", async () => {
  const all = await confirmedSentences(REPORTS_BESIDE_API, 4);
  expect(all).toContainEqual(matching(/^What would help: admitting .+ “api-up” in only \d of 8 runs\./));
}, 240_000);

test("A run whose verdict depends on assumed retries is not told as one that misses the goal.", async () => {
  const all = await sentencesOf(
    `traffic: {book: ${steady(6, 3)}}
requests: {book: {does: [call: api]}}
services: {api: {servers: 2, threads: 30, does: [logic: 10ms, call: sms, call: tax]}}
partners: {sms: {serviceTime: 50ms}, tax: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: sms, failures: 100%, at: 50s, for: 60s}
  - {kind: grayPartner, partner: tax, failures: 7%, at: 2min, for: 20s}
budgets: [{id: up, figure: availability, min: 99%}]`,
    "to: 3min, seed: a",
  );
  expect(all).toContainEqual(matching(/^Cause: sms .+ “up” in this run, but another run gives no verdict\./));
}, 240_000);

test("A goal that retries only just save is not said to be met if users retry.", async () => {
  const all = await confirmedSentences(
    `traffic: {search: ${steady(20, 4)}, hours: ${steady(20, 4)}}
requests: {search: {does: [call: app/search]}, hours: {does: [call: app/hours]}}
services:
  app: {servers: 3, threads: 30, start: {takes: 50s}, health: {every: 5s, failures: 2, needs: db, restart: true, whenMore: askNone}, does: {search: [logic: 10ms, call: db], hours: [logic: 3ms]}, calls: {db: {pool: 10, whenFull: wait, timeout: 1s}}}
  db: {threads: none, cores: 2, does: [logic: 15ms]}
faults: [{kind: grayService, service: db, frozen: true, at: 1min, for: 20s}]
budgets:
  - {id: hours-up, figure: availability, steps: [hours], min: 99.9%}
  - {id: search-up, figure: availability, steps: [search], min: 90%}`,
    4,
  );
  expect(all).toContainEqual(matching(/“search-up” is too close to call if users retry/));
}, 240_000);

test("A fix says so if other seeds miss a goal that the unchanged run meets.", async () => {
  const all = await confirmedSentences(
    `client: {retries: 2}
traffic: {login: ${steady(35, 4)}}
requests: {login: {does: [call: gw]}}
services:
  gw: {servers: 2, threads: 100, does: [logic: 2ms, call: auth], calls: {auth: {timeout: 2s, retries: 2}}}
  auth: {servers: 2, threads: 50, does: [logic: 5ms, call: ldap], calls: {ldap: {timeout: 600ms, retries: 2}}}
  ldap: {servers: 1, threads: 4, queue: 200, does: [wait: {exponential: 70ms}]}
faults: [{kind: grayService, service: ldap, slower: 4, at: 1min, for: 20s}]
budgets:
  - {id: logins, figure: availability, steps: [login], min: 99%}
  - {id: quick, figure: latency, step: login, quantile: 99%, max: 1s}`,
    4,
  );
  expect(all).toContainEqual(matching(/^What would help: a queue of .+, and probably misses “quick”\./));
}, 240_000);
