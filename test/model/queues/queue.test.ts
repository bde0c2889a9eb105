import { expect, test } from "vitest";
import { compileDistribution } from "../../../src/kernel/compile-distribution.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { Simulation } from "../../../src/kernel/simulation.ts";
import { MessageQueue } from "../../../src/model/queues/queue.ts";
import type { MessageQueueOptions } from "../../../src/model/queues/queue-options.ts";

function createQueue(options: Partial<MessageQueueOptions> = {}) {
  const simulation = new Simulation();
  const consumed: [message: number, atMs: number][] = [];
  const queue = new MessageQueue({
    name: "wallet",
    simulation,
    k: 1,
    partitions: 1,
    consumers: 1,
    serviceMs: compileDistribution({ kind: "constant", value: 3 }),
    batchSize: 4,
    batchWait: 20,
    pollIdle: 0,
    retries: 1,
    retryPause: 1000,
    loss: 0,
    failure: 0,
    stream: openStream("queue", "test"),
    consume: (message, atMs) => {
      consumed.push([message, atMs]);
      return true;
    },
    ...options,
  });
  return { simulation, queue, consumed };
}

test("a full batch is fetched at once, and its messages are processed in sequence", () => {
  const { simulation, queue, consumed } = createQueue();
  for (let message = 0; message < 4; message++) queue.publish(0, message);
  simulation.runIdle();
  expect(consumed).toEqual([
    [0, 3],
    [1, 6],
    [2, 9],
    [3, 12],
  ]);
  expect(queue.batches).toBe(1);
});

test("no pause before a retry is longer than `retryPauseMax`", () => {
  const { queue, simulation } = createQueue({
    failure: 1,
    retries: 1,
    retryPause: 5000,
    retryPauseMax: 2000,
    batchSize: 1,
  });
  queue.publish(0, 7);
  simulation.runIdle();
  expect(simulation.now).toBeLessThan(2100);
});

test("the pause before a retry grows by the factor `backOff`", () => {
  const { queue, simulation } = createQueue({
    failure: 1,
    retries: 3,
    retryPause: 100,
    backOff: 2,
    batchSize: 1,
  });
  queue.publish(0, 7);
  simulation.runIdle();
  // Of four attempts of 3 ms, the last is known to fail when it begins.
  expect([queue.dead, simulation.now]).toEqual([1, 3 + 100 + 3 + 200 + 3 + 400]);
});

test("a batch that is not full is taken after `batchWait`", () => {
  const { simulation, queue, consumed } = createQueue();
  queue.publish(0, 7);
  simulation.runIdle();
  expect(consumed).toEqual([[7, 23]]);
});

test("an idle consumer finds a message only at its next look", () => {
  const atMs: number[] = [];
  for (let i = 0; i < 200; i++) {
    const { simulation, queue, consumed } = createQueue({
      partitions: 2,
      consumers: 8,
      pollIdle: 200,
      stream: openStream("look", `${i}`),
    });
    queue.publish(0, 1);
    simulation.runIdle();
    atMs.push((consumed[0] as [number, number])[1]);
  }
  // The four consumers of a partition look in turn, every 50 ms.
  expect(Math.min(...atMs)).toBeGreaterThanOrEqual(23);
  expect(Math.max(...atMs)).toBeLessThanOrEqual(73);
  expect(atMs.reduce((sum, ms) => sum + ms, 0) / 200).toBeCloseTo(48, -1);
});

test("messages wait in the queue while consumers are busy, and partitions take turns", () => {
  const { simulation, queue, consumed } = createQueue({ partitions: 2 });
  for (let message = 0; message < 16; message++) queue.publish(0, message);
  expect(queue.depth).toBe(12);
  simulation.runIdle();
  expect(consumed.map(([message]) => message)).toEqual([
    0, 2, 4, 6, 1, 3, 5, 7, 8, 10, 12, 14, 9, 11, 13, 15,
  ]);
  expect(consumed.at(-1)?.[1]).toBe(48);
});

test("a message is dead after the allowed number of attempts", () => {
  const { simulation, queue, consumed } = createQueue({ failure: 1 });
  queue.publish(0, 1);
  simulation.runIdle();
  expect(consumed).toEqual([]);
  expect([queue.retried, queue.dead, queue.depth]).toEqual([1, 1, 0]);
  expect(simulation.now).toBe(20 + 3 + 1000 + 20);
});

test("a lost message changes only the count of lost messages", () => {
  const { simulation, queue, consumed } = createQueue({ loss: 1 });
  queue.publish(0, 1);
  expect(queue.watermarkMs(5)).toBe(5);
  simulation.runIdle();
  expect([queue.lost, queue.depth, consumed.length]).toEqual([1, 0, 0]);
});

test("a wait below the clock's resolution does not block the queue late in a long run", () => {
  const { simulation, queue } = createQueue({
    k: 16,
    consumers: 48,
    partitions: 4,
    serviceMs: compileDistribution({ kind: "exponential", mean: 3 }),
  });
  // After 2^34 ms, the remainders of a drained backlog are too small to change the clock.
  simulation.runUntil(2 ** 34);
  for (let message = 0; message < 20_000; message++) queue.publish(simulation.now, message);
  const stepsMax = 100_000;
  for (let steps = 0; queue.depth > 0; steps++) {
    const nextMs = simulation.nextTime();
    simulation.runUntil(nextMs);
    expect(steps).toBeLessThan(stepsMax);
  }
  expect(queue.acked).toBe(20_000);
});

test.each([1, 2, 16])("a batch of %d messages causes the same delay at every scale", (batchSize) => {
  /** Mean time from publication to credit [ms] of 5,000 messages a second, at scale 1/k. */
  const lagMs = (k: number) => {
    let sum = 0;
    let count = 0;
    const published: number[] = [];
    const simulation = new Simulation();
    const queue = new MessageQueue({
      name: "wallet",
      simulation,
      k,
      partitions: 4,
      consumers: 64,
      serviceMs: compileDistribution({ kind: "exponential", mean: 3 }),
      batchSize,
      batchWait: 20,
      pollIdle: 0,
      retries: 0,
      retryPause: 1000,
      loss: 0,
      failure: 0,
      stream: openStream("batches", `${k}`),
      consume: (message, atMs) => {
        sum += atMs - (published[message] as number);
        count++;
        return true;
      },
    });
    const stream = openStream("publishing", `${k}`);
    const publish = simulation.register((message) => {
      published[message] = simulation.now;
      queue.publish(simulation.now, message);
      if (simulation.now < 5000 * Math.sqrt(k))
        simulation.after(stream.exponential(k / 5), publish, message + 1);
    }, "publish");
    simulation.after(0, publish, 0);
    simulation.runIdle();
    return sum / count;
  };
  const fullScaleMs = lagMs(1);
  expect(Math.abs(lagMs(100) / fullScaleMs - 1)).toBeLessThan(0.15);
});
