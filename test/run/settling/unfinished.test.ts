import { expect, test } from "vitest";
import { verdictsOf } from "../../system/laws/verdicts-of.ts";

/** 1,000 mails in a second, of which the provider takes 5 a second: 200 s. */
const newsletter = (allowedLag: string) => `
version: 1
name: a newsletter
defaults: neutral
run: {from: 2026-01-01 08:00, to: 1min}
traffic: {mail: {background: [{from: 0s, to: 1s, rate: 1k/s}]}}
requests: {mail: {does: [publish: mails]}}
queues: {mails: {consumers: {all: 20}, calls: provider, allowedLag: ${allowedLag}}}
partners: {provider: {serviceTime: 100ms, limit: 5/s, timeout: 60s}}
sets: {count: 1}
budgets:
  - {id: late, figure: lateRecords, of: mails, max: 10%}
  - {id: age, figure: queueAge, queue: mails, max: ${allowedLag}}
`;

test("Messages that wait when the traffic ends are late if they come too late, however long that takes.", async () => {
  // The default drain of 10 min would be too short for both.
  const slowly = "partners.provider.limit=1/s";
  expect(await verdictsOf(newsletter("13min"), slowly)).toEqual({ late: "fail", age: "fail" });
  expect(await verdictsOf(newsletter("19min"), slowly)).toEqual({ late: "pass", age: "pass" });
});

test("If the file ends the run while messages wait that may be late, there is no verdict.", async () => {
  const verdicts = { late: "undecided", age: "undecided" };
  expect(await verdictsOf(newsletter("3min"), "run.drain=1min")).toEqual(verdicts);
  expect(await verdictsOf(newsletter("4min"), "run.drain=4min")).toEqual({ late: "pass", age: "pass" });
});

test("A job that always starts its successor is no backlog.", async () => {
  const sync = `
version: 1
name: a sync that never ends
defaults: neutral
run: {from: 2026-01-01 08:00, to: 5min}
traffic: {sync: {background: [{from: 0s, to: 1s, rate: 20/s}]}}
requests: {sync: {does: [publish: jobs]}}
services: {sync: {servers: 1, threads: 100, does: [wait: 5s, publish: jobs]}}
queues: {jobs: {consumers: {all: 50}, calls: sync, allowedLag: 30s}}
budgets: [{id: late, figure: lateRecords, of: jobs, max: 50%}]
`;
  expect(await verdictsOf(sync)).toEqual({ late: "pass" });
});
