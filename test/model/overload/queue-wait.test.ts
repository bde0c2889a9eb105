import { describe, expect, it } from "vitest";
import { RandomStream } from "../../../src/kernel/random.ts";
import { FcfsStation } from "../../../src/kernel/station.ts";
import { createOverloadControl } from "../../../src/model/overload/create-overload-control.ts";
import type { OverloadControl } from "../../../src/model/overload/overload-control.ts";
import { QueueWaitControl } from "../../../src/model/overload/queue-wait.ts";

const stream = new RandomStream("queue wait");
const PARAMS = { kind: "queueWait", threshold: 20, window: 1000, step: 0.05, max: 0.99 } as const;

/** Offers `rateRps` for `seconds` to a server with a capacity of 1,000/s. Waits are reported as soon as they are known. */
function serve(control: OverloadControl, rateRps: number, seconds: number, station: FcfsStation, fromS = 0) {
  const draws = new RandomStream(`serve ${rateRps} ${fromS}`);
  let served = 0;
  let refused = 0;
  let waitSumMs = 0;
  for (let nowMs = fromS * 1000; ;) {
    nowMs += draws.exponential(1000 / rateRps);
    if (nowMs >= (fromS + seconds) * 1000) return { served, refused, meanWaitMs: waitSumMs / served };
    if (!control.admit(nowMs, draws)) {
      refused++;
      continue;
    }
    const startMs = station.arrive(nowMs, draws.exponential(1));
    control.observe(startMs - nowMs, startMs);
    served++;
    waitSumMs += startMs - nowMs;
  }
}

describe("QueueWaitControl", () => {
  it("rejects 5 points more after each window above 20 ms, up to 99 %, and 5 points less after others", () => {
    const control = new QueueWaitControl(PARAMS);
    const shares: number[] = [];
    for (let second = 0; second < 48; second++) {
      control.observe(second < 22 ? 20.1 : 20, second * 1000 + 500);
      control.admit((second + 1) * 1000, stream);
      shares.push(control.rejectShare);
    }
    for (let i = 0; i < 19; i++) expect(shares[i]).toBeCloseTo(0.05 * (i + 1), 9);
    expect(shares[19]).toBe(0.99);
    expect(shares[21]).toBe(0.99);
    expect(shares[22]).toBeCloseTo(0.94, 9);
    expect(shares[40]).toBeCloseTo(0.04, 9);
    expect(shares[41]).toBe(0);
    expect(shares[47]).toBe(0);
  });

  it("rejects the share that it reports", () => {
    const control = new QueueWaitControl(PARAMS);
    for (let second = 0; second < 6; second++) {
      control.observe(100, second * 1000);
      control.admit((second + 1) * 1000, stream);
    }
    const n = 100_000;
    let refused = 0;
    for (let i = 0; i < n; i++) if (!control.admit(6500, stream)) refused++;
    expect(Math.abs(refused / n - 0.3)).toBeLessThanOrEqual(4 * Math.sqrt(0.21 / n));
  });

  it("rejects as many requests with priorities as without, the least important first", () => {
    const control = new QueueWaitControl({ ...PARAMS, levels: 3 });
    // Of ten requests one is of priority 0, two are of priority 1, seven of priority 2.
    const MIX = [0, 1, 1, 2, 2, 2, 2, 2, 2, 2];
    const admittedShares = (nowMs: number) => {
      const admitted = [0, 0, 0];
      for (let i = 0; i < 100_000; i++) {
        const priority = MIX[i % 10] as number;
        if (control.admit(nowMs, stream, priority)) admitted[priority] = (admitted[priority] as number) + 1;
      }
      return admitted.map((count, priority) => count / (10_000 * MIX.filter((p) => p === priority).length));
    };
    admittedShares(500);
    const shares = [];
    for (let second = 1; second <= 17; second++) {
      control.observe(100, second * 1000 - 1);
      shares.push(admittedShares(second * 1000));
    }
    // 35 % of all requests are half of those with priority 2.
    expect(shares[6]?.[0]).toBe(1);
    expect(shares[6]?.[1]).toBe(1);
    expect(shares[6]?.[2]).toBeCloseTo(0.5, 1);
    // 80 % of all requests are those with priority 2, and half of those with priority 1.
    expect(shares[15]?.[0]).toBe(1);
    expect(shares[15]?.[1]).toBeCloseTo(0.5, 1);
    expect(shares[15]?.[2]).toBe(0);
  });

  it("counts a wait in the window in which service begins, even if it is known earlier", () => {
    const control = new QueueWaitControl(PARAMS);
    control.observe(500, 2500);
    const shares = [1000, 2000, 2999, 3000, 4000].map((ms) => {
      control.admit(ms, stream);
      return control.rejectShare;
    });
    expect(shares).toEqual([0, 0, 0, 0.05, 0]);
  });

  it("counts a window without requests as a window without waits", () => {
    const control = new QueueWaitControl(PARAMS);
    for (let second = 0; second < 19; second++) {
      control.observe(100, second * 1000);
      control.admit((second + 1) * 1000, stream);
    }
    control.admit(24_000, stream);
    expect(control.rejectShare).toBeCloseTo(0.7, 9);
    control.admit(1e6, stream);
    expect(control.rejectShare).toBe(0);
    control.observe(100, 1e6 + 10);
    control.admit(1e6 + 1000, stream);
    expect(control.rejectShare).toBe(0.05);
  });

  it("keeps waits bounded and the server 90 % busy at 1.5 times the capacity", () => {
    const withControl = serve(createOverloadControl(PARAMS), 1500, 120, new FcfsStation());
    expect(withControl.served / 120).toBeGreaterThan(900);
    expect(withControl.meanWaitMs).toBeLessThan(1500);
    const withoutControl = serve(createOverloadControl({ kind: "none" }), 1500, 120, new FcfsStation());
    expect(withoutControl.refused).toBe(0);
    expect(withoutControl.meanWaitMs).toBeGreaterThan(10_000);
  });

  it("rejects no request at 0.8 times the capacity, even soon after an overload", () => {
    const control = createOverloadControl(PARAMS);
    const station = new FcfsStation();
    expect(serve(control, 800, 60, station).refused).toBe(0);
    expect(serve(control, 3000, 20, station, 60).refused).toBeGreaterThan(10_000);
    serve(control, 800, 120, station, 80);
    expect(serve(control, 800, 30, station, 200).refused).toBe(0);
  });
});
