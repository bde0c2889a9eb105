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
