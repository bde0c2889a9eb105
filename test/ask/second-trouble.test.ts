/** Answers stay true if a system has a second fault, bottleneck or goal beside the obvious one. */

import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerAbout, questioned } from "./every-question.ts";
import { steady, system } from "./small-system.ts";

const UP = "{id: up, figure: availability, min: 99%}";

test("A standby is not advised if another fault loses the same requests.", async () => {
  const withFaults = (more: string) =>
    sentencesOf(`client: {retries: 0}
traffic: {get: ${steady(20)}}
requests: {get: {does: [call: api]}}
services:
  api: {threads: 50, does: [call: geo], calls: {geo: {timeout: 300ms}}}
  geo: {threads: 30, does: [call: maps]}
partners: {maps: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: maps, failures: 100%, at: 10s, for: 20s}${more}]
budgets: [${UP}]`);
  const standby = matching(/Consider a standby for maps/);
  expect(await withFaults("")).toContainEqual(standby);
  expect(
    await withFaults(", {kind: degradeCalls, from: api, to: geo, delay: 500ms, at: 10s, for: 20s}"),
  ).not.toContainEqual(standby);
});

test("Consumers and the service that they shield are enlarged together.", async () => {
  const lines = await sentencesOf(
    `traffic: {upload: {background: [{from: 0s, to: 4min, rate: 5/s}]}}
requests: {upload: {does: [publish: jobs]}}
services: {coder: {servers: 4, threads: 4, cores: 2, does: [logic: {exponential: 2s}]}}
queues: {jobs: {consumers: 8, calls: coder}}
budgets: [{id: age, figure: queueAge, queue: jobs, max: 1min}]`,
    "to: 4min",
  );
  expect(lines).toContainEqual(matching(/^Cause: too few consumers of jobs, and too few \w+ \w+ coder\./));
  expect(lines).toContainEqual(matching(/^What would help: \d+ consumers of jobs .+ servers of coder /));
});

test("A change comes before a larger one that contains it and loses more requests.", async () => {
  const lines = await sentencesOf(
    `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
traffic: {feed: {background: [{from: 0s, to: 4min, rate: 24/s}]}}
requests: {feed: {does: [call: app]}}
services:
  app: {servers: 3, threads: 20, cores: 2, does: [call: rank, call: kv], calls: {rank: {hedge: 150ms, timeout: 2s}}}
  rank: {servers: 3, threads: 4, cores: 1, does: [logic: {exponential: 75ms}]}
  kv: {servers: 2, threads: 20, cores: 1, does: [logic: 2ms]}
faults: [{kind: grayService, service: kv, slower: 2, at: 30s, for: 30s}]
budgets: [${UP}, {id: p99, figure: latency, step: feed, clock: service, max: 900ms}]`,
    "to: 4min",
  );
  expect(lines.filter((line) => line.startsWith("What would help")).slice(0, 2)).toEqual([
    matching(/: no hedged calls from app to rank\. Then all requests/),
    matching(/ First, no hedged calls from app to rank\. Second, a time-out .+ Third, /),
  ]);
});

test("A goal on a queue's records has no verdict if its consumers are slightly overloaded.", async () => {
  const verdictAt = async (rate: number) => {
    const { trials } = questioned(
      system(`traffic: {issue: ${steady(rate)}}
requests: {issue: {does: [publish: pdfs]}}
partners: {printer: {serviceTime: 500ms}}
queues: {pdfs: {consumers: {all: 4}, calls: printer}}
budgets: [{id: once, figure: wrongRecords, of: pdfs, max: 0}]`),
    );
    return (await trials.result()).goals?.[0]?.isKept;
  };
  expect([await verdictAt(7), await verdictAt(8.1)]).toEqual([true, null]);
});

const bank = (lockedFor: string) =>
  system(`traffic: {balance: ${steady(25)}, transfer: ${steady(5)}}
requests: {balance: {does: [call: api/balance]}, transfer: {does: [call: api/transfer]}}
services:
  api:
    servers: 3
    threads: 40
    does: {balance: [call: db/accounts], transfer: [call: fraud, call: db/transfers]}
    calls: {db: {pool: 8, whenFull: wait, timeout: 5s}, fraud: {timeout: 600ms, whenFailed: goOn}}
  fraud: {threads: 10, does: [wait: 80ms]}
  db: {threads: none, maxConnections: 97, does: {accounts: [wait: 5ms], transfers: [wait: 20ms]}}
faults:
  - {kind: loseServers, service: fraud, servers: 1, at: 5s, for: 5s}
  - {kind: lockTable, service: db, work: transfers, at: 25s, for: ${lockedFor}, name: migration}
switches: [{name: no transfers, set: requests.transfer.admit, to: 0%}]
budgets: [${UP}, {id: quick, figure: latency, step: balance, max: 1s}]`);

test("The question edge says how long a second fault may last, although it misses no goal yet.", async () => {
  expect(await answerAbout(bank("2s"), "edge")).toContainEqual(
    matching(/all goals are met if the fault “migration” \(db\) lasts up to [\d.]+ s\./),
  );
});

test("A switch is judged at the fault that it is for.", async () => {
  expect((await answerAbout(bank("20s"), "plan"))[0]).toMatch(
    /^A trade-off: the switch "no transfers", thrown at 12:00:25 and back at 12:00:45\./,
  );
});

test("The range of a pool ends at the connection limit of its database.", async () => {
  expect(await answerAbout(bank("2s"), "settings")).toContainEqual(
    matching(/services\.api\.calls\.db\.pool is (\d+ to|at most) 3[0-2] /),
  );
});

const app = (fault: string, servers: number) => `traffic: {get: ${steady(25)}}
requests: {get: {does: [call: app]}}
services: {app: {servers: ${servers}, threads: 10, queue: 5, cores: 1, start: {takes: 15s}, does: [logic: 50ms]}}
faults: [{service: app, at: 10s, ${fault}}]
budgets: [${UP}]`;

test("An update without a surge gets the advice to start new servers first.", async () => {
  expect(
    await answerAbout(system(app("kind: restartServers, maxSurge: 0, maxUnavailable: 1", 2)), "cure"),
  ).toContainEqual(matching(/^What would help: a rolling update of app that starts each new server before/));
});

test("If the shortest loss of servers misses a goal, the answer names their time to start.", async () => {
  expect(await answerAbout(system(app("kind: loseServers, servers: 1, for: 5s", 2)), "duration")).toContain(
    "However short the fault is, lost servers need 15 s to start.",
  );
});

test("A queue is not called overloaded by messages that a partner's limit holds back.", async () => {
  const verdictWith = async (steps: string) => {
    const { trials } = questioned(
      system(`traffic: {pay: ${steady(33)}}
requests: {pay: {does: [call: api]}}
services: {api: {threads: 100, does: [${steps}]}}
partners: {psp: {serviceTime: 100ms, limit: 25/s, whenFull: refuse}}
queues: {receipts: {consumers: 3, serviceTime: 100ms}}
budgets: [{id: soon, figure: queueAge, queue: receipts, max: 40s}]`),
    );
    return (await trials.result()).goals?.[0]?.isKept;
  };
  expect(await verdictWith("call: psp, publish: receipts")).toBe(true);
  expect(await verdictWith("publish: receipts, call: psp")).toBe(null);
});
