import { describe, expect, test } from "vitest";
import { desk } from "../../model/queues/desk.ts";
import { runWorld, scenarioOf } from "./small-night.ts";

const RATE = 500;
const SECONDS = 120;

/** Requests that only publish, to one consumer of a queue with a few places. */
const PUBLISHERS = `
version: 1
name: publishers
defaults: neutral
run: {from: 2026-01-01 09:00, to: ${SECONDS}s, seed: "1"}
client: {retries: 0}
traffic: {ask: {background: [{from: 0s, to: ${SECONDS}s, rate: ${RATE}/s}]}}
requests: {ask: {does: [publish: jobs]}, look: {does: [write: 1]}}
sets: {count: 1}
queues:
  jobs: {consumers: 1, partitions: 1, batch: {size: 1, wait: 0ms}, pollIdle: 1us, failure: 0%, depthMax: 5, whenFull: refuse}
`;

describe("A full queue that refuses", () => {
  // M/M/1/K, with one message at the consumer and K - 1 in the queue: P(K) = (1 - a) a^K / (1 - a^(K + 1)).
  test.each([0.9, 1.5])("rejects as many requests as M/M/1/K blocks, at a load of %f", (load) => {
    const { result } = runWorld(
      scenarioOf(PUBLISHERS, [`queues.jobs.serviceTime={exponential: ${(1000 * load) / RATE}ms}`]),
    );
    const { offered, refused } = result.totals.ask as { offered: number; refused: { set?: number } };
    const exact = ((1 - load) * load ** 6) / (1 - load ** 7);
    expect(Math.abs((refused.set ?? 0) / offered / exact - 1)).toBeLessThan(0.05);
  });

  test("rejects no request that publishes no message.", () => {
    const busy = ["queues.jobs.serviceTime=1s", `traffic.look.background=[{from: 0s, to: 10s, rate: 10/s}]`];
    const { totals } = runWorld(scenarioOf(PUBLISHERS, ["run.to=10s", ...busy])).result;
    expect(totals.ask?.refused.set).toBeGreaterThan(4900);
    expect(totals.look?.refused).toEqual({});
  });
});

test("With `whenFull: stop`, a full queue processes no message, however many consumers there are.", () => {
  const made = desk({
    consumers: 1,
    service: { kind: "constant", value: 2 },
    depthMax: 1000,
    whenFull: "stop",
  });
  made.openUntil(20_000, 1000);
  // 500 more come in a second than are done.
  made.simulation.runUntil(1800);
  expect(made.queue.isFull).toBe(false);
  made.simulation.runUntil(2200);
  expect(made.queue.isFull).toBe(true);
  const { acked } = made.queue;
  made.queue.setConsumers(100);
  made.simulation.runUntil(20_000);
  expect(made.queue.acked).toBe(acked);
});

test("A poison message fails at every attempt, also after it was replayed from the dead letters.", () => {
  const made = desk({ poison: 0.02, retries: 3, replayAfter: 5000 });
  made.openUntil(10_000, 1000);
  made.simulation.runUntil(100_000);
  const { published, acked, dead, depth } = made.queue;
  expect(Math.abs((published - acked) / published / 0.02 - 1)).toBeLessThan(0.02);
  expect(dead + depth).toBe(published - acked);
  expect(made.queue.replayed).toBeGreaterThan(5 * (published - acked));
});
