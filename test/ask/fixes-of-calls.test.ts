import { expect, test } from "vitest";
import { matching } from "../result/findings/claims-of.ts";
import { answerTo, steady } from "./some-minutes.ts";

test("A breaker that stops the calls to all shards for one of them is split.", async () => {
  const [first] = await answerTo(
    "cure",
    `client: {retries: 0}
traffic: {inbox: ${steady(30)}}
requests: {inbox: {does: [call: chat]}}
services:
  chat: {threads: 40, does: [call: store], calls: {store: {timeout: 500ms, breaker: {per: service, failures: 20%, open: 30s}}}}
  store: {shards: 4, threads: 20, does: [wait: 10ms]}
faults: [{kind: loseServers, service: store, shards: 1, at: 1min, for: 30s}]
budgets: [{id: up, figure: availability, min: 93%}]`,
  );
  expect(first).toMatch(
    /^What would help: a separate breaker from chat to each shard of store\. .+ meets the goal/,
  );
});

const flaky = (fault: string, terms: string, min: string) => `client: {retries: 0}
traffic: {pay: ${steady(20)}}
requests: {pay: {does: [call: app]}}
services: {app: {threads: 100, does: [call: bank], calls: {bank: ${terms}}}}
partners: {bank: {serviceTime: 50ms}}
faults: [{kind: grayPartner, partner: bank, ${fault}, at: 1min, for: 40s}]
budgets: [{id: up, figure: availability, min: ${min}}]`;

test("A breaker that stops calls which retries would have saved opens later.", async () => {
  const terms = "{timeout: 1s, retries: 1, breaker: {failures: 50%, open: 10s}}";
  const [first] = await answerTo("cure", flaky("failures: 60%", terms, "90%"));
  expect(first).toMatch(/ only when 90 % of the calls fail instead of 50 %\. .+ meets the goal/);
});

test.each(["failures: 60%", "silent: 60%"])(
  "With %s, retries are advised only if they do not add to the failures.",
  async (fault) => {
    expect(await answerTo("cure", flaky(fault, "{timeout: 300ms}", "90%"))).toContainEqual(
      matching(
        /retr(y|ies) for calls to bank.+ more calls do not make bank fail more often\. .+ meets the goal/,
      ),
    );
  },
);

test("A minimum of servers that some of twenty seeds refute is raised.", async () => {
  const [first] = await answerTo(
    "cure",
    `traffic:
  feed: {background: [{from: 0s, to: 6min, rate: 15/s}], rounds: [{name: push, at: 2min, frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 60/s}, {after: 90s, rate: 60/s}, {after: 95s, rate: 0/s}]}]}
requests: {feed: {does: [call: api]}}
services:
  api: {servers: 2, threads: 30, cores: 500m, start: {takes: 45s}, scaling: {min: 2, max: 8, target: 70%, request: 500m}, does: [logic: {exponential: 30ms}]}
budgets: [{id: p95, figure: latency, step: feed, quantile: 95%, max: 1s}]`,
    6,
  );
  expect(first).toMatch(/^What would help: a minimum of 6 servers of api .+ This meets the goal “p95”/);
});
