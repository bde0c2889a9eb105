import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerAbout } from "./every-question.ts";
import { steady, system } from "./small-system.ts";

test("If other seeds reject a fix, the search goes on with the next one.", async () => {
  const lines = await answerAbout(
    `version: 1
name: sqs
defaults: neutral
run: {from: 2026-03-02 12:00, to: 5min}
traffic: {upload: {background: [{from: 0s, to: 5min, rate: 4/s}]}}
requests: {upload: {does: [call: api]}}
services: {api: {servers: 2, threads: 50, cores: 2, does: [logic: 5ms, publish: invoices]}}
queues: {invoices: {consumers: {all: 20}, calls: erp, visibilityTimeout: 10s, unrecognised: 100%, allowedLag: 2min}}
partners: {erp: {serviceTime: {lognormal: {median: 2s, p99: 6s}}, limit: 50/s}}
faults: [{kind: grayPartner, partner: erp, slower: 6, at: 1min, for: 1min}]
budgets: [{id: right, figure: wrongRecords, of: invoices, max: 0}]`,
    "cure",
  );
  expect(lines[0]).toMatch(
    /^What would help: skipping messages in the queue invoices that were handled before/,
  );
});

test("A hot partition is the cause of a growing backlog, before any message is late.", async () => {
  const lines = await answerAbout(
    `version: 1
name: ring
defaults: neutral
run: {from: 2026-03-02 12:00, to: 4min}
client: {retries: 0}
traffic: {ingest: {background: [{from: 0s, to: 4min, rate: 40/s}]}}
requests: {ingest: {does: [publish: logs]}}
queues: {logs: {consumers: {all: 4}, partitions: 4, readBy: owner, largest: 40%, serviceTime: 50ms, allowedLag: 30s}}
budgets: [{id: soon, figure: lateRecords, of: logs, max: 1%}]`,
    "why",
  );
  expect(lines[1]).toMatch(/^Cause: the hot partition of logs/);
});

test("The only server of a region is not saturated while it restarts, and a rolling update is the fix.", async () => {
  const lines = await sentencesOf(
    `
client: {retries: 1}
regions: [{id: us, users: 70%, campuses: [us1, us2]}, {id: eu, users: 30%, campuses: [eu1]}]
access: {servers: {us: 2, eu: 2}}
traffic: {view: {background: [{from: 0s, to: 4min, rate: 40/s}]}}
requests: {view: {does: [call: app]}}
services: {app: {servers: {us: 2, eu: 1}, threads: 20, cores: 1, start: {takes: 20s}, does: [logic: 30ms]}}
faults: [{kind: restartServers, service: app, region: eu, batches: 1, at: 1min, for: 20s}]
budgets: [{id: up, figure: availability, min: 99%}]`,
    "to: 4min",
  );
  expect(lines).not.toContainEqual(matching(/saturated/));
  expect(lines).toContainEqual(
    matching(/^What would help: a rolling update of app that starts each new server/),
  );
});

test("A job is not moved to the end of the run if the traffic is the same then.", async () => {
  const lines = await answerAbout(
    system(`
traffic: {page: ${steady(25)}, report: {background: [{from: 10s, to: 15s, rate: 6/s}]}}
requests: {page: {does: [call: db/small]}, report: {core: false, does: [call: db/big]}}
services: {db: {threads: none, cores: 2, does: {small: [logic: 30ms], big: [logic: 2s]}}}
budgets: [{id: fast, figure: latency, step: page, clock: service, quantile: 90%, max: 200ms}]`),
    "cure",
  );
  expect(lines).not.toContainEqual(matching(/the “report” requests from \S+ on/));
});

test("A hold that is too short is a cause, although fewer users pay without it.", async () => {
  const lines = await answerAbout(
    `version: 1
name: drop
defaults: neutral
run: {from: 2026-03-02 12:00, to: 4min}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
traffic: {reserve: {background: [{from: 0s, to: 4min, rate: 20/s}]}}
items: {seats: {count: 1, stock: 2000, hold: 40s}}
partners: {psp: {serviceTime: 500ms, timeout: 3s}}
requests:
  reserve: {does: [logic: 5ms, take: seats], then: [{request: pay, share: 70%, after: {lognormal: {median: 15s, p99: 60s}}}]}
  pay: {does: [call: psp, keep: seats, write: 1]}
sets: {count: 1}
budgets:
  - {id: paid, figure: availability, steps: [pay], min: 97%}`,
    "why",
  );
  expect(lines[0]).toMatch(/^Cause: the limit of 40 s on holds of seats/);
});

test("The outage of a rare kind of requests lasts to the end if none of them is answered again.", async () => {
  const lines = await sentencesOf(
    `
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
traffic: {view: {background: [{from: 0s, to: 3min, rate: 50/s}]}, save: {background: [{from: 0s, to: 3min, rate: 0.5/s}]}}
requests: {view: {does: [call: app/view]}, save: {does: [call: app/save]}}
services:
  app: {servers: 4, threads: 50, cores: 2, does: {view: [logic: 10ms], save: [logic: 10ms, call: s3]}}
partners: {s3: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: s3, failures: 100%, at: 90s}]
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: view, max: 1s}`,
    "to: 3min",
  );
  expect(lines).toContainEqual(matching(/^From 12:01:31 to the end, all save requests went unanswered/));
});
