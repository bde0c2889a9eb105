import { range } from "d3-array";
import { describe, expect, test } from "vitest";
import { compileDistribution } from "../../../src/kernel/compile-distribution.ts";
import { desk } from "../../model/queues/desk.ts";
import { isMet, jobs } from "./jobs.ts";

describe("With `order: user`, a failed message", () => {
  const FAILING = ["order=user", "failure=2%", "retryPause=30s"];

  test.each(["batch.size=1", "batch.size=10", "prefetch=10"])("delays no other user, with %s", (key) => {
    const { late, byRetry } = jobs([...FAILING, key]);
    expect(late).toBeGreaterThan(0);
    expect(late).toBeLessThanOrEqual(byRetry);
  });

  test.each(["partitions=4", "largest=50%"])("delays the messages behind it, with %s", (key) => {
    const { late, byRetry } = jobs([...FAILING, key]);
    expect(late).toBeGreaterThan(10 * byRetry);
  });
});

test("A long pause before a retry is a growing backlog only if it blocks other messages.", async () => {
  const queue = ["order=user", "failure=1%", "retryPause=90s"];
  const isKept = (...keys: string[]) =>
    isMet([...queue, ...keys], [], "run.drain=30min", "budgets.0.max=20min");
  expect([await isKept(), await isKept("partitions=4")]).toEqual([true, null]);
});

describe("The largest customer of an ordered queue without partitions", () => {
  // The customer sends five messages a second, and one consumer can do two.
  const HOT = ["order=user", "largest=50%", "consumers=10", "serviceTime={constant: 500ms}"];

  test("has one consumer at a time, which takes whole batches", () => {
    expect(jobs(HOT).ageS).toBeGreaterThan(60);
    expect(jobs([...HOT, "batch={size: 10, serviceTime: {constant: 500ms}}"]).ageS).toBeLessThan(1.1);
  });

  // Fifteen messages take 7.5 s.
  test.each([
    [["ttl=4s"], 4],
    [["depthMax=15", "whenFull=dropOldest"], 7.5],
  ])("loses blocked messages, with %s", (keys, ageMaxS) => {
    const { ageS, missing } = jobs([...HOT, ...keys]);
    expect(ageS).toBeLessThan(ageMaxS + 0.01);
    expect(missing).toBeGreaterThan(0);
    expect(jobs([...HOT, ...keys, "order=none"]).missing).toBe(0);
  });
});

describe.each([
  ["users", { partitions: 1, userOf: (message: number) => message % 7 }],
  ["partitions", { partitions: 6, readBy: "owner" as const }],
])("Locks on %s keep each user's order through failures and a killed consumer", (_, locks) => {
  const bulk = { batchMs: compileDistribution({ kind: "exponential", mean: 20 }) };

  test.each([
    ["one by one", { batchSize: 1 }],
    ["in batches", {}],
    ["in prefetched batches", { prefetch: 20, fetch: 2 }],
    ["in prefetched bulks", { ...bulk, prefetch: 20, fetch: 2 }],
  ])("%s", (_, way) => {
    const done: number[] = [];
    const { simulation, queue, openUntil } = desk({
      ...locks,
      ...way,
      isScenarioDefined: true,
      ordered: true,
      keyed: true,
      consumers: 3,
      failure: 0.1,
      retries: 100,
      retryPause: 30,
      consume: (message) => done.push(message) > 0,
    });
    openUntil(4000, 400);
    simulation.at(
      2000,
      simulation.register(() => queue.consumers.impair({ consumers: 1 })),
    );
    simulation.runIdle();
    const byUser = (messages: number[]) => messages.toSorted((a, b) => (a % 7) - (b % 7));
    expect(queue.retried).toBeGreaterThan(100);
    expect(byUser(done)).toEqual(byUser(range(queue.published)));
  });
});
