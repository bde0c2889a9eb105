import { expect, test } from "vitest";
import { compileDistribution } from "../../../src/kernel/compile-distribution.ts";
import { openStream } from "../../../src/kernel/random.ts";
import {
  AccessRungs,
  AccessServer,
  VERDICT_ACCEPTED,
  VERDICT_SKIPPED,
} from "../../../src/model/access/access-server.ts";
import { createRelease } from "../../../src/model/access/create-release.ts";
import { REFUSED_BY_ACCESS } from "../../../src/model/measure/step-counts.ts";
import { createOverloadControl } from "../../../src/model/overload/create-overload-control.ts";
import { Priorities } from "../../../src/model/overload/priorities.ts";
import { type CountedWindows, WindowedCounts } from "../../../src/stats/time-series.ts";

const tenMs = compileDistribution({ kind: "constant", value: 10 });

function server(
  options: {
    workers?: number;
    queueMax?: number;
    speed?: number;
    chanceMs?: number;
    burstOnsetMs?: number;
  } = {},
): AccessServer {
  return new AccessServer({
    name: "server",
    workers: options.workers ?? 1,
    queueMax: options.queueMax ?? 100,
    speed: options.speed ?? 1,
    ...(options.chanceMs === undefined ? {} : { chanceMs: options.chanceMs }),
    burstOnsetMs: options.burstOnsetMs,
    shakeMeanMs: 1,
    createOverload: () => createOverloadControl({ kind: "none" }),
    priorities: new Priorities([0], 1),
    rungs: new AccessRungs(),
    release: createRelease({ rateRps: 0, windows: [] }),
    stream: openStream("server", "server"),
    windowMs: 1000,
  });
}

test("An access server serves first come, first served, with all its workers.", () => {
  const made = server({ workers: 2 });
  const departures = [0, 1, 2, 3].map((atMs) => {
    made.serve(atMs, tenMs);
    return made.departureMs;
  });
  expect(departures).toEqual([10, 11, 20, 21]);
  expect(made.waitSumMs).toBe(8 + 8);
});

test("A request that finds the queue full is rejected, and takes no worker's time.", () => {
  const made = server({ queueMax: 2 });
  expect([0, 0, 0, 0].map((atMs) => made.serve(atMs, tenMs))).toEqual([
    VERDICT_ACCEPTED,
    VERDICT_ACCEPTED,
    VERDICT_ACCEPTED,
    REFUSED_BY_ACCESS,
  ]);
  expect([made.arrived, made.rejected]).toEqual([4, 1]);
  expect(made.busyMs(30)).toBe(30);
  expect(made.serve(30, tenMs)).toBe(VERDICT_ACCEPTED);
});

test("A server that represents two needs half the time for each request, and the full time if one is lost.", () => {
  const made = server({ speed: 2 });
  made.serve(0, tenMs);
  expect(made.busyMs(50)).toBe(5);
  made.keep(0.5);
  made.serve(100, tenMs);
  expect(made.busyMs(150)).toBe(15);
});

test("A tenth of a server has the response times of a whole server.", () => {
  const exponential = compileDistribution({ kind: "exponential", mean: 1 });
  /** Mean response time at 90 % load, with arrivals slowed by a factor. */
  const meanMs = (speed: number) => {
    const made = server({ speed, workers: 4, queueMax: 1e9 });
    const stream = openStream("arrivals", "slow");
    let atMs = 0;
    let sum = 0;
    for (let i = 0; i < 200_000; i++) {
      atMs += stream.exponential(1 / 3.6 / speed);
      made.serve(atMs, exponential);
      sum += made.departureMs - atMs;
    }
    return sum / 200_000;
  };
  // M/M/4 at 90 %: a service of 1 ms, and a wait of 1.97 ms by Erlang C.
  expect(Math.abs(meanMs(0.1) / 2.969 - 1)).toBeLessThan(0.1);
  expect(Math.abs(meanMs(1) / 2.969 - 1)).toBeLessThan(0.1);
});

test("A lasting overload causes the same waits at a tenth of a server as at a whole one.", () => {
  const made = server({ speed: 0.1, chanceMs: 10, queueMax: 1e9 });
  // The load is twice the capacity: after 10 s the backlog is 10 s of work.
  for (let atMs = 0; atMs < 10_000; atMs += 50) made.serve(atMs, tenMs);
  expect(made.departureMs - 9950).toBeGreaterThan(9_500);
  expect(made.departureMs - 9950).toBeLessThan(10_100);
});

test("A tenth of a server shows a short overload in full, if its requests come evenly.", () => {
  const made = server({ speed: 0.1, chanceMs: 120, burstOnsetMs: 300, queueMax: 1e9 });
  // A quarter more than the capacity for 2 s leaves a backlog of 0.5 s, which is only 50 simulated requests.
  for (let atMs = 0; atMs <= 2000; atMs += 8) made.serveShake(atMs, 1);
  expect(made.departureMs - 2000).toBeCloseTo(501, 6);
});

test("A tenth of a server hardly ever takes random arrivals below its capacity for an overload.", () => {
  const meanWaitMs = (options: { burstOnsetMs?: number }) => {
    const made = server({ speed: 0.1, chanceMs: 120, queueMax: 1e9, ...options });
    const stream = openStream("arrivals", "random");
    for (let i = 0, atMs = 0; i < 200_000; i++) {
      atMs += stream.exponential(10 / 0.9);
      made.serveShake(atMs, stream.exponential(1));
    }
    return made.waitSumMs / made.served;
  };
  expect(meanWaitMs({ burstOnsetMs: 300 }) / meanWaitMs({})).toBeLessThan(1.1);
});

test("Shakes count in the window in which they arrive.", () => {
  const made = server();
  for (const atMs of [0, 999, 1000, 2500]) made.serveShake(atMs, 10);
  expect(made.shakes).toBe(4);
  const shakes = WindowedCounts.of(made.snapshot.shakes as CountedWindows);
  expect([0, 1, 2].map((window) => shakes.at(0, window))).toEqual([2, 1, 1]);
});

test("A request is skipped if its handset gives up before its turn.", () => {
  const made = server();
  expect([0, 0].map((atMs) => made.serve(atMs, tenMs))).toEqual([VERDICT_ACCEPTED, VERDICT_ACCEPTED]);
  expect([made.serve(1, tenMs, 19), made.expired]).toEqual([VERDICT_SKIPPED, 1]);
  expect([made.serve(1, tenMs, 20), made.departureMs]).toEqual([VERDICT_ACCEPTED, 30]);
  expect([made.busyMs(30), made.rejected]).toEqual([30, 0]);
});
