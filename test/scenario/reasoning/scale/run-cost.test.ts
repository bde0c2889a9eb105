import { expect, test } from "vitest";
import {
  CALL_MS,
  costNotes,
  durationOf,
  MESSAGE_MS,
  REQUEST_MS,
  runCost,
} from "../../../../src/scenario/reasoning/scale/run-cost.ts";
import { coarsestScale } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { web } from "../../web.ts";

const hour = (...set: string[]) => web("run.to=1h", ...set);
const UNSCALABLE = ["faults=[{kind: stopConsumers, queue: wallet, consumers: 1, at: 5s, for: 5s}]"];
/** The time of `hour()` at 1/1, whose requests make one call each [ms]. */
const RUN_MS = 3_600_000 * (REQUEST_MS + CALL_MS);

test("A slow command has its time, and a faster scale that keeps enough requests.", () => {
  const cost = runCost([{ scenario: hour(), k: 1, runs: 20 }]);
  expect(cost).toMatchObject({ requests: 3_600_000, runs: 20, k: 1, limits: [] });
  expect(cost?.fasterK).toBe(Math.min(36, coarsestScale(hour())));
  expect(cost?.durationMs).toBeCloseTo(20 * RUN_MS);
});

test("A short period, a coarse scale and a single run have no cost worth naming.", () => {
  expect(runCost([{ scenario: hour(), k: 1, runs: 10, toMs: 60_000 }])).toBeUndefined();
  expect(runCost([{ scenario: hour(), k: 20, runs: 10 }])).toBeUndefined();
  expect(runCost([{ scenario: hour(), k: 1, runs: 1 }])).toBeUndefined();
});

test("Runs at a finer scale add to the time of a command.", () => {
  const scenario = hour();
  const cost = runCost([
    { scenario, k: 20, runs: 20 },
    { scenario, k: 1, runs: 19 },
  ]);
  expect(cost?.durationMs).toBeCloseTo(19 * RUN_MS + 20 * durationOf([{ scenario, k: 20, runs: 1 }]));
});

test("The messages of a queue take as long at any scale, while the requests take less.", () => {
  const messagesMs = (k: number) =>
    durationOf([
      {
        scenario: web("run.to=1min", "requests.get.does=[publish: jobs]", "queues.jobs={consumers: 1000}"),
        k,
        runs: 1,
      },
    ]) - durationOf([{ scenario: web("run.to=1min", "requests.get.does=[logic: 1ms]"), k, runs: 1 }]);
  for (const k of [1, 50]) expect(messagesMs(k)).toBeCloseTo(60_000 * MESSAGE_MS);
});

test("A faster scale suits all scenarios that share it, and a command that stays slow has its limit.", () => {
  const cost = runCost([
    { scenario: hour(...UNSCALABLE), k: 1, runs: 10 },
    { scenario: hour(), k: 1, runs: 10 },
  ]);
  expect(cost).toMatchObject({
    fasterK: undefined,
    limits: [{ cause: "a fault of single consumers", k: 1 }],
  });
});

const closed = (clients: number) => `traffic.get.closed={clients: ${clients}, think: 1ms}`;

test("Each limit that keeps a command slow is named, the finest first.", () => {
  const limitsWith = (runs: number, ...set: string[]) =>
    runCost([{ scenario: hour(...set), k: 1, runs }])?.limits;
  const ofClients = { cause: "closed clients", k: 8 };
  const ofQueue = { cause: "a fault of single consumers", k: 1 };
  expect(limitsWith(200, closed(80))).toEqual([ofClients]);
  expect(limitsWith(200, closed(80), ...UNSCALABLE)).toEqual([ofQueue, ofClients]);
  // These few runs would be quick at 1/8.
  expect(limitsWith(10, "sets.storage.applyRate=800/s", ...UNSCALABLE)).toEqual([ofQueue]);
});

test("A limit beyond the scale of the runs comes with the reason why they do not use it.", () => {
  const [, atLimit] = costNotes(runCost([{ scenario: hour(closed(80)), k: 8, runs: 2000 }]));
  const [, finer] = costNotes(runCost([{ scenario: hour(closed(80)), k: 6, runs: 2000 }]));
  expect(finer).toBe(`a coarser scale would save little, because ${atLimit}`);
});

test.for([
  ["no call", ["requests.get.does=[logic: 1ms]"], 0],
  [
    "repeated calls",
    ["services.web.does=[{call: db, times: 3}]", "services.db={threads: 100, does: [wait: 1ms]}"],
    4,
  ],
  ["calls of a called service", ["services.web.does=[call: bank]", "partners.bank={serviceTime: 1ms}"], 2],
  [
    "queries of all instances of a database",
    [
      "services.web.does=[{call: db/get, from: replica}]",
      "regions=[{id: eu, users: 100%, campuses: [a, b, c]}]",
      "databases.db={primary: a, replicas: [{in: b}, {in: c}], reads: {get: [wait: 1ms]}}",
    ],
    2,
  ],
  [
    "messages, and the calls of their consumers",
    ["requests.get.does=[publish: jobs]", "queues.jobs={consumers: 1000, calls: web}"],
    2,
  ],
] as const)("The time of a request counts %s.", ([, set, calls]) => {
  const durationMs = durationOf([{ scenario: hour(...set), k: 1, runs: 1 }]);
  expect(durationMs / 3_600_000).toBeCloseTo(REQUEST_MS + calls * CALL_MS, 6);
});
