import { expect, test } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
import { Pool } from "../../../src/model/base/pool.ts";
import { SharedLoad } from "../../../src/model/base/shared-load.ts";

test("Similar parts divide their total load by their shares.", () => {
  const load = new SharedLoad(3);
  load.deal([1, 1, 2]);
  let borne = 0;
  for (let i = 0; i < 40; i++) borne += load.come(0, 1);
  expect(borne).toBeCloseTo(10);
  expect([load.due(1), load.due(2)]).toEqual([10, 20]);
  expect(load.due(2)).toBe(0);
});

test("A separated part gets only its own requests, and its remaining earlier load.", () => {
  const load = new SharedLoad(2);
  load.deal([1, 1]);
  expect(load.come(0, 10)).toBe(5);
  load.deal([1, 0]);
  expect(load.come(1, 3)).toBe(3 + 5);
  expect(load.come(0, 4)).toBe(4);
});

test("Eight pools that share their load vary as little as at a scale eight times finer.", () => {
  /** Standard deviation of the utilisation of pools with 48 servers in windows of 10 s, at 2/3 load and scale 1/1000. */
  const deviation = (together: boolean) => {
    const load = new SharedLoad(8);
    load.deal(new Array<number>(8).fill(together ? 1 : 0));
    const pools = Array.from(
      { length: 8 },
      (_, i) => new Pool({ servers: 48, k: 1000, among: load.placeOf(i) }),
    );
    const stream = openStream("pools", "x");
    const before = pools.map(() => 0);
    const loads: number[] = [];
    let windowMs = 0;
    for (let nowMs = 0; nowMs < 1e6; nowMs += stream.exponential(1 / (8 * 0.032))) {
      if (nowMs >= windowMs + 10_000) {
        windowMs += 10_000;
        pools.forEach((pool, i) => {
          const busyMs = pool.busyMs(nowMs);
          loads.push((busyMs - (before[i] as number)) / 480);
          before[i] = busyMs;
        });
      }
      (pools[stream.integer(8)] as Pool).arrive(nowMs, 1);
    }
    const mean = loads.reduce((sum, x) => sum + x, 0) / loads.length;
    return Math.sqrt(loads.reduce((sum, x) => sum + (x - mean) ** 2, 0) / loads.length) / mean;
  };
  // Poisson: 1 / sqrt(320) for a single pool, 1 / sqrt(8 x 320) for eight.
  expect(deviation(false)).toBeGreaterThan(0.05);
  expect(deviation(true)).toBeLessThan(0.025);
});
