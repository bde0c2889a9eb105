import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerAbout } from "./every-question.ts";

const steady = (rate: number) => `{background: [{from: 0s, to: 5min, rate: ${rate}/s}]}`;
const HEAD = "version: 1\nname: small\ndefaults: neutral\nrun: {to: 5min}";

const TWO_FAULTS = `
client: {timeout: {wifi: 10s, cellular: 10s}, retries: 0}
traffic: {balance: ${steady(10)}, transfer: ${steady(3)}}
requests: {balance: {does: [call: gw/balance]}, transfer: {does: [call: gw/transfer]}}
services:
  gw:
    servers: 1
    threads: 11
    queue: 50
    does: {balance: [call: auth, read: 1], transfer: [call: auth, call: fraud]}
    calls: {auth: {timeout: 500ms}, fraud: {timeout: 6s}}
  auth: {threads: 20, does: [logic: 4ms]}
partners: {fraud: {serviceTime: 200ms}}
faults:
  - {kind: grayPartner, partner: fraud, delay: 5s, at: 1min, for: 45s}
  - {kind: grayService, service: auth, delay: 600ms, at: 3min, for: 20s}
budgets:
  - {id: up, figure: availability, min: 99.5%}
  - {id: fast, figure: latency, step: balance, max: 1s}`;

test("The search goes on from a fix with a condition, if another fault needs another fix.", async () => {
  expect(await answerAbout(HEAD + TWO_FAULTS, "cure")).toContainEqual(
    matching(/^What would help: .*time-out .* to auth.* This advice holds only if .* meets the goals? “up”/),
  );
});

test("Two free changes are tried together, although each misses another goal alone.", async () => {
  const text = `${HEAD}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {page: ${steady(30)}}
requests: {page: {does: [call: jvm]}}
services:
  jvm: {servers: 4, threads: 50, cores: 1, start: {takes: 20s, slower: 4, for: 40s}, does: [logic: {exponential: 60ms}]}
faults: [{kind: restartServers, service: jvm, maxSurge: 1, maxUnavailable: 1, drain: 10s, at: 1min}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: fast, figure: latency, step: page, quantile: 95%, max: 1s}]`;
  const [first] = await answerAbout(text, "cure");
  expect(first).toMatch(/keeps all servers .* least busy server of jvm\. Then all requests/);
});

test("Two faults with a long calm time between them are told as two outages.", async () => {
  const [first] = await sentencesOf(
    `
client: {retries: 0}
traffic: {pay: ${steady(10)}}
requests: {pay: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: bank, failures: 100%, at: 20s, for: 10s}
  - {kind: grayPartner, partner: bank, failures: 100%, at: 40s, for: 10s}
  - {kind: grayPartner, partner: bank, failures: 100%, at: 4min, for: 20s}`,
    "to: 5min",
  );
  expect(first).toMatch(/^From 12:00:20 to 12:00:50.* 12:04:00 to 12:04:20/);
});
