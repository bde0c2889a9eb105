import { expect, test } from "vitest";
import { unsettledIn } from "../../../src/result/figures/unsettled.ts";
import { runWeb } from "../web-system.ts";

/** Whether a run withholds the pass of a budget. */
const isOpen = async (budget: string, ...set: string[]) =>
  unsettledIn((await runWeb(`budgets=[{id: one, ${budget}}]`, ...set)).budgets) !== undefined;

const PUBLISH = "services.web.does=[publish: q]";
const AGE = "figure: queueAge, queue: q, max: 100s";
const UP = "figure: availability, min: 90%";

test("a feature that is turned on during the drain hides no growing queue", async () => {
  const slowedBy = (factor: number) =>
    isOpen(
      AGE,
      "services.web.does=[logic: 60ms, publish: q, {part: x, does: [logic: 1ms]}]",
      'ladder={window: 2s, rungs: [{name: x, gives: web/x, watches: web, "on": 50%, "off": 10%}]}',
      "partners.p={serviceTime: 20ms}",
      "queues.q={consumers: 1, serviceTime: 1ms, calls: p}",
      `faults=[{kind: grayPartner, partner: p, slower: ${factor}, at: 5s}]`,
    );
  expect([await slowedBy(4), await slowedBy(1.5)]).toEqual([true, false]);
});

test.each([
  ["worker", "[wait: 20ms]"],
  ["worker/job", "{job: [wait: 20ms]}"],
])("a late fault of %s leaves its queue undecided only if the fault is permanent", async (call, work) => {
  const slowed = (time: string) =>
    isOpen(
      AGE,
      PUBLISH,
      `services.worker={servers: 1, threads: 50, does: ${work}}`,
      `queues.q={consumers: 1, serviceTime: 1ms, calls: ${call}}`,
      `faults=[{kind: grayService, service: worker, slower: 10, ${time}}]`,
    );
  expect([await slowed("at: 100s"), await slowed("at: 90s, for: 28s")]).toEqual([true, false]);
});

test("a fallback that uses up a small quota passes no budget", async () => {
  const limitedTo = (rate: number) =>
    isOpen(
      UP,
      "services.web.does=[call: p]",
      "services.web.calls.p={whenFailed: {call: spare}}",
      `partners={p: {serviceTime: 5ms}, spare: {serviceTime: 5ms, limit: ${rate}/s, burst: 450, whenFull: refuse}}`,
      "faults=[{kind: grayPartner, partner: p, failures: 100%, at: 40s}]",
    );
  expect([await limitedTo(16), await limitedTo(22)]).toEqual([true, false]);
});

test("a count of late messages does not pass if their queue is overloaded or has stopped", async () => {
  const withQueue = (ms: number, ...set: string[]) =>
    isOpen(
      "figure: count, of: books.q.late, max: 0",
      PUBLISH,
      `queues.q={consumers: 1, serviceTime: ${ms}ms, allowedLag: 60s}`,
      ...set,
    );
  expect(await withQueue(60)).toBe(true);
  expect(await withQueue(6, "faults=[{kind: stopConsumers, queue: q, at: 20s}]")).toBe(true);
  expect(await withQueue(6)).toBe(false);
});

test("an overloaded queue does not concern a database with the same name", async () => {
  const set = [
    "services.web.does=[publish: q, call: q/save]",
    "databases.q={cores: 4, replicas: [{in: main-2}], writes: {save: [wait: 1ms]}}",
    "queues.q={consumers: 1, serviceTime: 60ms}",
  ];
  expect(await isOpen("figure: lag, of: q, max: 5s", ...set)).toBe(false);
});

test("a few spilled messages lower the goodput only by their number", async () => {
  const set = [
    PUBLISH,
    "queues.q={consumers: 4, serviceTime: 5ms, confirms: true, depthMax: 30, whenFull: spill}",
    "faults=[{kind: stopConsumers, queue: q, at: 20s, for: 2s}]",
  ];
  expect(await isOpen("figure: goodput, min: 19/s", ...set)).toBe(false);
});

test("a limit on a change does not pass while a database is still down", async () => {
  const down = (time: string) =>
    isOpen(
      "figure: rto, of: db, maxIncrease: 10%",
      "services.web.does=[call: db/save]",
      "services.web.calls.db.timeout=1s",
      "databases.db={cores: 4, writes: {save: [wait: 1ms]}}",
      `faults=[{kind: loseServers, service: db, ${time}}]`,
    );
  expect([await down("at: 100s"), await down("at: 20s, for: 20s")]).toEqual([true, false]);
});

const SENDS = [
  "run.to=1min",
  "traffic.go.background=[{rate: 1/s}]",
  "traffic.send.background=[{rate: 10/s}]",
];

test("a built-in request type depends on the threads of the service that it calls", async () => {
  const withTimeout = (timeout: string) =>
    isOpen(
      `${UP}, steps: [send]`,
      ...SENDS,
      "chain.calls.send=web",
      "services.web.does=[call: p]",
      `partners.p={serviceTime: 5ms, timeout: ${timeout}}`,
      "faults=[{kind: grayPartner, partner: p, silent: 3%, at: 0s}]",
    );
  expect([await withTimeout("none"), await withTimeout("1s")]).toEqual([true, false]);
});

test("a built-in request type depends on the commits of its set", async () => {
  const withLine = (bandwidth: string) =>
    isOpen(
      `${UP}, steps: [send]`,
      ...SENDS,
      "access.blocking=false",
      "regions=[{id: n, users: 50%, campuses: [n1, n2]}, {id: s, users: 50%, campuses: [s1, s2]}]",
      `lines=[{id: main, between: [n, s], bandwidth: ${bandwidth}, delay: 20ms}]`,
      "sets.storage={placement: [0, 1, 2], regions: [0, 1, 1], write: 3}",
    );
  expect([await withLine("20kbps"), await withLine("1Gbps")]).toEqual([true, false]);
});
