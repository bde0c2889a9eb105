import { expect, test } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
import { RateLimit } from "../../../src/model/base/rate-limit.ts";

function meanWaitMs(limit: RateLimit, ratePerS: number, n: number): number {
  const stream = openStream("limit", `${ratePerS}`);
  let nowMs = 0;
  for (let i = 0; i < n; i++) {
    nowMs += stream.exponential(1000 / ratePerS);
    limit.arrive(nowMs);
  }
  return limit.waitedMs / n;
}

test("A slower limit keeps its waiting operations, which take longer by the same factor.", () => {
  const limit = new RateLimit({ ratePerS: 1000, k: 1 });
  for (let i = 0; i < 10; i++) limit.arrive(0);
  limit.slow(5, 2);
  // Five operations have passed, and each of the others now takes 2 ms.
  expect(limit.backlogMs(5)).toBe(10);
});

// Exact: M/D/1 at .8 waits 2 services on average.
test("At full size, operations wait as for a server with a constant service time.", () => {
  const waits = Array.from({ length: 20 }, (_, i) =>
    meanWaitMs(new RateLimit({ ratePerS: 1000, k: 1 }), 800 + i * 1e-9, 200_000),
  );
  const mean = waits.reduce((sum, wait) => sum + wait, 0) / waits.length;
  expect(mean).toBeGreaterThan(2 * 0.98);
  expect(mean).toBeLessThan(2 * 1.02);
});

test("A limit never passes more than its rate and its burst.", () => {
  for (const k of [1, 35]) {
    const limit = new RateLimit({ ratePerS: 7000, k });
    const starts = Array.from({ length: 5000 }, () => limit.arrive(1000)).sort((a, b) => a - b);
    const lastMs = (starts.at(-1) as number) - 1000;
    expect(5000 - lastMs * limit.ratePerMs).toBeLessThanOrEqual(13);
    expect(limit.passed(1e9)).toBe(5000);
  }
});

test("At a coarse scale, waits are no longer than at full size below the rate, and equal above it.", () => {
  expect(meanWaitMs(new RateLimit({ ratePerS: 9500, k: 106 }), (9500 * 0.8) / 106, 100_000)).toBeLessThan(1);
  const whole = new RateLimit({ ratePerS: 9500, k: 1 });
  const shrunk = new RateLimit({ ratePerS: 9500, k: 106 });
  for (let nowMs = 0; nowMs < 60_000; nowMs += 1000 / 11_400) whole.arrive(nowMs);
  for (let nowMs = 0; nowMs < 60_000; nowMs += 106_000 / 11_400) shrunk.arrive(nowMs);
  expect(shrunk.backlogMs(60_000) / whole.backlogMs(60_000)).toBeGreaterThan(0.97);
  expect(shrunk.backlogMs(60_000) / whole.backlogMs(60_000)).toBeLessThan(1.03);
});

test("An operation that is known in advance does not delay earlier operations.", () => {
  const limit = new RateLimit({ ratePerS: 1000, k: 1 });
  expect([limit.arrive(0, 50), limit.arrive(0), limit.arrive(0, 7), limit.arrive(10)]).toEqual([
    50, 1, 9, 10,
  ]);
});

test("An infinite rate limits nothing.", () => {
  const limit = new RateLimit({ ratePerS: Number.POSITIVE_INFINITY, k: 35 });
  for (let i = 0; i < 100; i++) expect(limit.arrive(i)).toBe(i);
});
