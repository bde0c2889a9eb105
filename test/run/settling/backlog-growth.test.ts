import { expect, test } from "vitest";
import type { Figure } from "../../../src/result/figures/figure.ts";
import { unsettledIn } from "../../../src/result/figures/unsettled.ts";
import { verdictsOf } from "../../system/laws/verdicts-of.ts";

/** Pages share the four cores of a database with rare notes, each of which takes 1 s of them from 30 s on: `notes` cores. */
const shop = (notes: string) => `
version: 1
name: a dropped index
defaults: neutral
run: {from: 2026-01-01 04:45, to: 2min}
traffic:
  page: {background: [{from: 0s, to: 2min, rate: 50/s}]}
  note: {background: [{from: 0s, to: 2min, rate: ${notes}/s}]}
requests: {page: {does: [call: db/page]}, note: {does: [call: db/note]}}
services:
  db: {servers: 1, threads: none, cores: 4, does: {page: [logic: 5ms], note: [{part: index, does: [logic: 5ms]}]}}
faults: [{kind: grayService, service: db, part: index, slower: 200, at: 30s}]
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
`;

test("A service that gets more work than its cores can do passes no budget, even while all pages are answered.", async () => {
  expect(await verdictsOf(shop("6"))).toEqual({ answered: "undecided" });
  // 3.25 of 4 cores.
  expect(await verdictsOf(shop("3"))).toEqual({ answered: "pass" });
});

test("A backlog is described by its calls, because only one of the service's servers may have too much work.", () => {
  const backlogs = [{ of: "db", grown: 800, overMs: 60_000, steps: 10, scatter: 1 }];
  const why = unsettledIn([{ backlogs } as unknown as Figure])?.why;
  expect(why).toBe("the queue at db is still growing when the traffic ends, by 800 calls a minute");
});

test("A rate limit whose burst hides a lasting overload passes no budget.", async () => {
  const paying = (rate: string) => `
version: 1
name: a limit per hour
defaults: neutral
run: {from: 2026-01-01 09:00, to: 2min}
traffic: {pay: {background: [{from: 0s, to: 2min, rate: ${rate}}]}}
requests: {pay: {does: [call: provider]}}
partners: {provider: {serviceTime: 20ms, limit: 10/s, burst: 1000, whenFull: refuse}}
budgets: [{id: answered, figure: availability, min: 99%}]
`;
  // 5/s too many use up the burst after 200 s.
  expect(await verdictsOf(paying("15/s"))).toEqual({ answered: "undecided" });
  expect(await verdictsOf(paying("9/s"))).toEqual({ answered: "pass" });
});

/** 60 jobs begin together in each of ten minutes. */
const eachMinute = (serviceTime: string) => `
version: 1
name: jobs that begin each minute
defaults: neutral
run: {from: 2026-01-01 09:00, to: 10min}
traffic:
  job: {background: [${Array.from({ length: 10 }, (_, i) => `{from: ${60 * i}s, to: ${60 * i + 1}s, rate: 60/s}`).join(", ")}]}
requests: {job: {does: [publish: jobs]}}
queues: {jobs: {consumers: {all: 1}, serviceTime: ${serviceTime}, allowedLag: 5min}}
budgets: [{id: late, figure: lateRecords, of: jobs, max: 5%}]
`;

test("Jobs that begin together each minute pass no budget if they need more than a minute, even before any is late.", async () => {
  expect(await verdictsOf(eachMinute("1170ms"))).toEqual({ late: "undecided" });
  expect(await verdictsOf(eachMinute("900ms"))).toEqual({ late: "pass" });
});

/** Jobs of a second for five workers. A `share` of the jobs start a successor. */
const successors = (perMinute: number, share: string, allowedLag: string) => `
version: 1
name: jobs that start their successor
defaults: neutral
run: {from: 2026-01-01 09:00, to: 4min}
traffic: {sync: {background: [{from: 0s, to: 4min, rate: ${perMinute}/min}]}}
requests: {sync: {does: [publish: jobs]}}
services: {sync: {threads: 20, does: [wait: 1s, {part: next page, share: ${share}, does: [publish: jobs]}]}}
queues: {jobs: {consumers: {all: 5}, calls: sync, allowedLag: ${allowedLag}}}
budgets: [{id: late, figure: lateRecords, of: jobs, max: 5%}]
`;

test("Jobs that start their successor pass no budget if all together are too many, and miss it as soon as they are late.", async () => {
  // 24 starts a minute lead to 8 jobs a second, of which 5 are done. In four minutes, the wait reaches 6 s.
  expect(await verdictsOf(successors(24, "95%", "1min"))).toEqual({ late: "undecided" });
  expect(await verdictsOf(successors(24, "95%", "2s"))).toEqual({ late: "fail" });
  // 2 jobs a second.
  expect(await verdictsOf(successors(24, "80%", "1min"))).toEqual({ late: "pass" });
});
