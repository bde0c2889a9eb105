import { expect, test } from "vitest";
import { scenarioOf } from "../../laws/small-night.ts";
import { explained, matching, refuted, sentencesOf } from "./claims-of.ts";
import { variedSystem } from "./varied-system.ts";

const traffic = (rate: number, to = 60) => `
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: ${to}s, rate: ${rate}/s}]}}
requests: {get: {does: [call: api]}}`;

test("An outage that only eases is not told as over.", async () => {
  const [first] = await sentencesOf(`${traffic(60)}
partners: {api: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: api, failures: 100%, at: 10s, for: 20s}
  - {kind: grayPartner, partner: api, failures: 5%, at: 30s}`);
  expect(first).toMatch(
    /^From 12:00:10 to 12:00:30, .+\. In the last 30 s of the traffic, 1 in \d\d get requests still went unanswered\./,
  );
});

test("The course of a run has the second in which answers stopped, and each opening of a breaker.", async () => {
  const sentences = await sentencesOf(
    `${traffic(40, 90)}
services:
  api: {threads: 100, does: [call: db], calls: {db: {breaker: {failures: 10%, open: 20s}}}}
partners: {db: {serviceTime: 5ms}}
faults:
  - {kind: grayPartner, partner: db, failures: 100%, at: 13s, for: 2s}
  - {kind: grayPartner, partner: db, failures: 100%, at: 50s, for: 2s}`,
    "to: 90s",
  );
  expect.soft(sentences).toContainEqual(matching(/^12:00:1[34] Fewer than 1 in 100 requests are answered/));
  expect(sentences).toContainEqual(matching(/^12:00:5[01] The circuit breaker from api to db opens again/));
});

test("Calm seconds between a mild and a bad phase belong to neither.", async () => {
  const read = (set: readonly string[]) => scenarioOf(variedSystem("aa/108"), set);
  const own = await explained(read, false);
  expect(JSON.stringify(own.findings)).toMatch(/From 12:00:10 to 12:00:40, .+ From 12:00:42 to /);
  expect(await refuted(own, read)).toEqual([]);
});
