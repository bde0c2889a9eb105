import { describe, expect, it } from "vitest";
import { RandomStream } from "../../../src/kernel/random.ts";
import { FcfsStation } from "../../../src/kernel/station.ts";
import { AdaptiveLimit } from "../../../src/model/overload/adaptive-limit.ts";
import {
  createOverloadControl,
  type OverloadParams,
} from "../../../src/model/overload/create-overload-control.ts";
import { GradientLimit } from "../../../src/model/overload/gradient-limit.ts";
import { expectMean } from "../../kernel/expect-mean.ts";

/** Share of requests that a control rejects in front of M/M/c at 1.2 times its capacity. */
function refusedShare(params: OverloadParams, servers: number, seed: number): number {
  const draws = new RandomStream(`limits ${seed}`);
  const station = new FcfsStation({ servers });
  const control = createOverloadControl(params);
  let refused = 0;
  let nowMs = 0;
  const requests = 50_000;
  for (let i = 0; i < requests; i++) {
    nowMs += draws.exponential(1 / (1.2 * servers));
    if (!control.admit(nowMs, draws)) {
      refused++;
      continue;
    }
    const serviceMs = draws.exponential(1);
    const startMs = station.arrive(nowMs, serviceMs);
    control.observe(startMs - nowMs, startMs);
    control.ended(startMs + serviceMs - nowMs, startMs + serviceMs);
  }
  return refused / requests;
}

/** Blocking probability of M/M/c/K with offered load a. */
function blocking(a: number, c: number, k: number): number {
  let term = 1;
  let sum = 1;
  for (let n = 1; n <= k; n++) {
    term *= a / Math.min(n, c);
    sum += term;
  }
  return term / sum;
}

describe("limits that learn of ends in advance", () => {
  it.each([
    ["a concurrency limit", { kind: "concurrencyLimit", limit: 7 }],
    ["a bounded queue", { kind: "boundedQueue", length: 3 }],
  ] as const)("%s of 4 servers and 3 places rejects as many requests as M/M/4/7", (_, params) => {
    const runs = Array.from({ length: 50 }, (_run, seed) => refusedShare(params, 4, seed));
    expectMean(runs, blocking(4.8, 4, 7), 0.01);
  });
});

describe("AdaptiveLimit", () => {
  const params = {
    kind: "adaptiveLimit",
    initial: 20,
    min: 5,
    max: 200,
    target: 20,
    window: 1000,
    backOff: 0.9,
  } as const;

  it("shrinks by a tenth after a slow window, and grows by one after a fast one in which it was reached", () => {
    const limit = new AdaptiveLimit(params);
    const window = (from: number, responseMs: number, requests: number) => {
      for (let i = 0; i < requests; i++) if (limit.admit(from + 1)) limit.ended(responseMs, from + 500);
      limit.admit(from + 1000);
      limit.ended(0, from + 1000);
      return limit.limit;
    };
    expect(window(0, 30, 25)).toBeCloseTo(18, 9);
    expect(window(1000, 30, 25)).toBeCloseTo(16.2, 9);
    expect(window(2000, 10, 25)).toBeCloseTo(17.2, 9);
    expect(window(3000, 10, 3)).toBeCloseTo(17.2, 9);
  });

  it("settles where responses take about the target time, at 1.5 times the capacity", () => {
    const draws = new RandomStream("adaptive");
    const station = new FcfsStation();
    const limit = new AdaptiveLimit(params);
    let served = 0;
    let sumMs = 0;
    for (let nowMs = 0; nowMs < 300_000; nowMs += draws.exponential(1 / 1.5)) {
      if (!limit.admit(nowMs)) continue;
      const serviceMs = draws.exponential(1);
      const startMs = station.arrive(nowMs, serviceMs);
      limit.ended(startMs + serviceMs - nowMs, startMs + serviceMs);
      if (nowMs < 60_000) continue;
      served++;
      sumMs += startMs + serviceMs - nowMs;
    }
    expect(served / 240_000).toBeGreaterThan(0.98);
    expect(sumMs / served).toBeGreaterThan(12);
    expect(sumMs / served).toBeLessThan(22);
  });
});

describe("GradientLimit", () => {
  /** The mean limit and the utilisation of the workers, at five times their capacity. */
  const settled = (workers: number, serviceMs: number) => {
    const draws = new RandomStream(`gradient ${workers} ${serviceMs}`);
    const station = new FcfsStation({ servers: workers });
    const windowMs = (1000 * serviceMs) / workers;
    const limit = new GradientLimit({
      kind: "gradient",
      buffer: 0.25,
      window: windowMs,
      every: 1e9,
      requests: 200,
      least: 3,
      max: 1000,
    });
    let limits = 0;
    let busyMs = 0;
    let requests = 0;
    for (let nowMs = 0; requests < 300_000; nowMs += draws.exponential(serviceMs / workers / 5)) {
      requests++;
      const isLate = requests > 150_000;
      if (isLate) limits += limit.limit;
      if (!limit.admit(nowMs)) continue;
      const requestMs = draws.exponential(serviceMs);
      const startMs = station.arrive(nowMs, requestMs);
      limit.ended(startMs + requestMs - nowMs, startMs + requestMs);
      if (isLate) busyMs += requestMs;
    }
    return { limit: limits / 150_000, use: busyMs / (150_000 * (serviceMs / 5)) };
  };

  it.each([
    [20, 1],
    [20, 50],
    [100, 1],
  ])("admits a + sqrt(a) requests with a = 1.25 x %d workers and services of %d ms", (workers, serviceMs) => {
    const { limit, use } = settled(workers, serviceMs);
    const a = 1.25 * workers;
    expect(limit / (a + Math.sqrt(a))).toBeCloseTo(1, 1);
    expect(use).toBeGreaterThan(0.9);
  });

  it("measures the shortest response time again at the minimum limit, then returns to its previous limit", () => {
    const limit = new GradientLimit({
      kind: "gradient",
      buffer: 0,
      window: 10,
      every: 50,
      requests: 2,
      least: 3,
      max: 100,
    });
    const limits = Array.from({ length: 10 }, (_, window) => {
      for (let i = 0; i < 200; i++) if (limit.admit(window * 10)) limit.ended(5, window * 10 + 5);
      return Math.floor(limit.limit);
    });
    // Response times do not change, so each window adds the root of the limit.
    expect(limits).toEqual([3, 3, 4, 6, 9, 12, 3, 3, 12, 16]);
  });
});
