import { expect, test } from "vitest";
import { questioned } from "../../ask/every-question.ts";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

const steady = (rate: number, to = "60s") => `{background: [{from: 0s, to: ${to}, rate: ${rate}/s}]}`;

/** The sentences of `ask edge`, none of which its runs refute. */
async function edgeOf(text: string): Promise<string[]> {
  const { ask, refuted } = questioned(`version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, drain: 10s, scale: 1/1}
${text}`);
  const answer = await ask("edge");
  expect(await refuted(answer)).toEqual([]);
  return [answer.headline, ...answer.told];
}

test("Recovery is tried with each fault alone, and told for the fault that the system survives for the shortest time.", async () => {
  const all = await edgeOf(`
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 2}
traffic: {get: ${steady(30, "90s")}}
requests: {get: {does: [call: web, call: ads]}}
services: {web: {servers: 1, threads: 2, queue: 300, does: [wait: 50ms]}}
partners: {ads: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: ads, delay: 10ms, at: 10s, for: 20s}
  - {kind: grayService, service: web, slower: 10, at: 50s, for: 1s}
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(all).toContainEqual(matching(/^Without the other faults.* if web stays slow for /));
  expect(all).toContainEqual(
    matching(/^The system recovers if web stays slow for .*, but not if that lasts /),
  );
  expect(all).toContain("The system recovers even if ads stays slow for 5 min.");
  expect(all.at(-1)).toBe("Faults were tried one at a time. Together they may do more harm.");
}, 300_000);

test("A system whose threads stay blocked is not said to recover.", async () => {
  const all = await edgeOf(`
traffic: {get: ${steady(20, "90s")}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 1, threads: 60, does: [call: stock]}
  stock: {threads: 20, does: [wait: 20ms]}
faults: [{kind: degradeCalls, from: web, to: stock, loss: 10%, at: 10s, for: 8s}]`);
  expect(all).toContainEqual(matching(/^The system never fully recovers\. .* the system stays down\.$/));
  expect(all).not.toContainEqual(matching(/^The system recovers /));
}, 300_000);

test("An outage of requests that are no core requests is told, if it has a time of its own.", async () => {
  const [first] = await sentencesOf(`
client: {retries: 0}
traffic: {search: ${steady(20)}, suggest: ${steady(40)}}
requests: {search: {does: [call: index]}, suggest: {core: false, does: [call: words]}}
partners: {index: {serviceTime: 10ms}, words: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: index, failures: 100%, at: 10s, for: 10s}
  - {kind: grayPartner, partner: words, failures: 100%, at: 40s, for: 10s}`);
  expect(first).toMatch(/all search requests went unanswered\. From 12:00:40 .*all suggest requests went/);
});

test("A fault that alone loses messages is no minor cause, and a replay of them is advised.", async () => {
  const all = await sentencesOf(
    `
traffic: {ingest: ${steady(40, "120s")}}
requests: {ingest: {does: [publish: hooks]}}
partners: {customer: {serviceTime: 100ms}}
queues: {hooks: {consumers: 10, calls: customer, retries: 1, retryPause: 1s}}
faults:
  - {kind: grayPartner, partner: customer, failures: 100%, at: 10s, for: 5s}
  - {kind: stopConsumers, queue: hooks, at: 40s, for: 40s}
budgets: [{id: fresh, figure: queueAge, queue: hooks, max: 10s}]`,
    "to: 120s, drain: 60s",
  );
  expect(all).toContainEqual(matching(/^Cause: customer failed\. Without that, the \d+ missing messages /));
  expect(all).toContainEqual(matching(/^What would help: putting the dead letters .* would have arrived\./));
});

test("Degraded answers begin with their fault, although single calls failed before it.", async () => {
  const all = await sentencesOf(`
traffic: {page: ${steady(100)}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 100, does: [call: ads], calls: {ads: {timeout: 200ms, whenFailed: goOn}}}}
partners: {ads: {serviceTime: {exponential: 40ms}}}
faults: [{kind: grayPartner, partner: ads, failures: 100%, at: 40s, for: 10s}]`);
  expect(all).toContainEqual(matching(/^12:00:40 web answers without ads/));
});

test("No advice answers without a database, whose transactions may change data.", async () => {
  const all = await sentencesOf(`
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 0}
traffic: {save: ${steady(20)}}
requests: {save: {does: [call: app]}}
services:
  app: {threads: 20, does: [logic: 30ms, call: pg]}
  pg: {servers: 1, threads: 50, does: [logic: 4ms]}
faults: [{kind: lockTable, service: pg, at: 20s, for: 10s}]
budgets: [{id: up, figure: availability, min: 99%}]`);
  expect(all).toContainEqual(matching(/^Cause: all tables of pg were locked/));
  expect(all).not.toContainEqual(matching(/answering without pg/));
});

test("Servers that a later fault takes out do not delay the reaction to an earlier one.", async () => {
  const { incidents } = await resultOf(
    `
regions:
  - {id: eu, name: Frankfurt, users: 50%, campuses: [e1, e2]}
  - {id: us, name: Virginia, users: 50%, campuses: [u1, u2]}
traffic: {feed: ${steady(20, "150s")}}
requests: {feed: {does: [call: app]}}
services: {app: {servers: {eu: 2, us: 2}, threads: 20, does: [logic: 5ms]}}
faults:
  - {kind: loseServers, service: app, region: eu, servers: 1, at: 10s, for: 50s}
  - {kind: loseIdc, idc: u1, at: 90s, for: 50s}`,
    "to: 150s, drain: 10s",
  );
  expect(incidents[0].avoidedAfterMs).toBeGreaterThan(0);
  expect(incidents[0].avoidedAfterMs).toBeLessThan(50_000);
});
