import { describe, expect, test } from "vitest";
import { coarsestScale } from "../../../src/scenario/scale/scale-notes.ts";
import { web } from "../web.ts";
import { coarsestScaleUnsampled } from "./unsampled.ts";

const scaleOf = (keys: string, ...set: string[]) =>
  coarsestScaleUnsampled(web("requests.get.does=[publish: jobs]", `queues.jobs={${keys}}`, ...set), [
    "queues.jobs",
  ]);
const fault = (keys: string) => `faults=[{${keys}, queue: jobs, at: 5s, for: 10s}]`;
const CRASH = fault("kind: loseBroker, broker: 0");
const FREEZE = fault("kind: stopConsumers, frozen: true");

describe.each(["serviceTime: 5ms", "calls: web"])("A queue with %s", (work) => {
  const plain = `partitions: 400, consumers: 400, ${work}`;

  test("may be scaled if any consumer takes any one message.", () => {
    for (const faults of [CRASH, FREEZE]) expect(scaleOf(plain, faults)).toBeGreaterThanOrEqual(20);
  });

  test.each([
    "order: user",
    "readBy: owner, poison: 1%",
    "largest: 10%",
    "batch: {size: 2}",
    "batch: {size: 1}, fetch: 20ms",
    "prefetch: 1",
    "visibilityTimeout: 30s",
  ])("needs 1/1 with %s.", (key) => {
    expect(scaleOf(`${plain}, ${key}`)).toBe(1);
  });

  test.each([
    ["unrecognised: 100%", CRASH],
    ["brokers: {acknowledge: taken}", CRASH],
    ["sessionTimeout: 5s", FREEZE],
    ["ttl: 5s", FREEZE],
    ["depthMax: 5k, whenFull: dropOldest", FREEZE],
  ])("and %s needs 1/1 only with a fault.", (key, faults) => {
    expect(scaleOf(`${plain}, ${key}`, faults)).toBe(1);
    expect(scaleOf(`${plain}, ${key}`)).toBeGreaterThanOrEqual(20);
  });
});

test("A queue without messages does not limit the scale.", () => {
  expect(coarsestScale(web("queues.jobs={order: user}"))).toBe(coarsestScale(web()));
});

test("The consumers of each set are a pool of their own.", () => {
  expect(scaleOf("consumers: 10, serviceTime: 250ms", "sets.count=24")).toBe(1);
  expect(scaleOf("consumers: {all: 240}, serviceTime: 250ms", "sets.count=24")).toBe(38);
});

test("The busiest set's queue limits the scale.", () => {
  const scaleWith = (users: number) =>
    scaleOf(
      "consumers: 125, serviceTime: 100ms",
      "sets.count=2",
      `regions=[{id: a, users: ${users}%, campuses: [a1]}, {id: b, users: ${100 - users}%, campuses: [b1]}]`,
      "lines=[{id: ab, between: [a, b], bandwidth: 10Gbps, delay: 5ms}]",
    );
  expect(scaleWith(90)).toBe(50);
  expect(scaleWith(50)).toBeGreaterThan(50);
});

test("A scale must leave three of a queue's few lost messages or dead letters.", () => {
  const failing = (share: string) =>
    scaleOf(
      "calls: api",
      "partners.api={serviceTime: 5ms}",
      `faults=[{kind: grayPartner, partner: api, failures: ${share}, at: 5s, for: 10s}]`,
    );
  // Of 10,000 messages, 7.3 fail six times.
  expect(failing("30%")).toBe(2);
  expect(failing("5%")).toBeGreaterThanOrEqual(20);
  expect([scaleOf("loss: 0.1%"), scaleOf("poison: 0.1%")]).toEqual([6, 6]);
});

test("A scale must leave three of the messages that a fault loses.", () => {
  expect(scaleOf("", fault("kind: loseMessages, share: 0.1%"))).toBe(3);
  expect(scaleOf("", fault("kind: loseMessages, share: 5%"))).toBeGreaterThanOrEqual(20);
});

const SLOWER = fault("kind: stopConsumers, slower: 2");
const FAILING = "faults=[{kind: grayService, service: web, failures: 40%, at: 5s, for: 10s}]";

test.each([
  ["count, of: books.jobs.dead, max: 0", 1, FAILING],
  ["count, of: books.jobs.late, max: 30", 10, SLOWER],
  ["lateRecords, of: jobs, max: 0.1%", 6, SLOWER],
])("With a fault, the budget {%s} needs the scale 1/%d.", (keys, k, faults) => {
  const queue = "partitions: 400, consumers: 400, calls: web";
  const budget = `budgets=[{id: few, figure: ${keys}}]`;
  expect([scaleOf(queue, budget, faults), scaleOf(queue, budget), scaleOf(queue, faults)]).toEqual([
    k,
    40,
    40,
  ]);
});

test("Sets that join later do not allow a coarser scale.", () => {
  const scaleWith = (...set: string[]) =>
    coarsestScale(web("requests.get.does=[write: 1]", "sets.storage.commits=1250/s", ...set));
  expect([scaleWith(), scaleWith("sets.joins=[{at: 15s, count: 3}]")]).toEqual([50, 50]);
});
