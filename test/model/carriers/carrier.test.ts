import { describe, expect, it } from "vitest";
import { compileDistribution, lognormalFromMeanSd } from "../../../src/kernel/compile-distribution.ts";
import { RandomStream } from "../../../src/kernel/random.ts";
import { AccessType } from "../../../src/model/carriers/access-type.ts";
import { accessOf, airPathOf } from "../../../src/model/carriers/air-path.ts";
import { CarrierEntry, type CarrierEntryParams, entryWeights } from "../../../src/model/carriers/carrier.ts";
import { entryConditions } from "../../../src/model/carriers/entry-conditions.ts";

/** When a message that reaches the uplink at nowMs arrives, with its time in the access network added at the end. */
function up(carrier: CarrierEntry, nowMs: number, path: number, bytes: number, stream: RandomStream): number {
  const atMs = carrier.sendOverUplink(nowMs, bytes);
  return (
    atMs +
    carrier.cityHalfMs +
    carrier.drawAndCountAirMs(path, stream) +
    carrier.congestionMs(nowMs, path, 0, stream)
  );
}

const WIFI_RTT = compileDistribution(lognormalFromMeanSd(20, 15));

function access(loss = 0, retransmit = 1000): AccessType[] {
  const wifi = new AccessType({ rtt: WIFI_RTT, loss, retransmit });
  const constant = (value: number): AccessType =>
    new AccessType({ rtt: compileDistribution({ kind: "constant", value }), loss, retransmit });
  return [wifi, constant(75), constant(200), constant(800)];
}

function entry(changes: Partial<CarrierEntryParams> = {}): CarrierEntry {
  const wide = { bandwidth: 1e15, buffer: 200 };
  return new CarrierEntry({
    name: "sz/mobile",
    weights: [1, 0, 0, 0],
    access: access(),
    cityRtt: 0,
    uplink: wide,
    downlink: wide,
    scaleK: 1,
    ...changes,
  });
}

describe("CarrierEntry", () => {
  it("gives each carrier a third of the traffic when WiFi users enter through the fixed-line carrier", () => {
    const mix = [0.55, 0.15, 0.2, 0.1];
    const shares = [
      { wifi: 0.483, cellular: 0.15 },
      { wifi: 0.418, cellular: 0.23 },
      { wifi: 0.099, cellular: 0.62 },
    ];
    for (const carrier of shares) {
      const sum = entryWeights(mix, carrier).reduce((total, weight) => total + weight, 0);
      expect(Math.abs(sum - 1 / 3)).toBeLessThan(0.001);
    }
  });

  it("draws access types in proportion to their weights", () => {
    const weights = entryWeights([0.55, 0.15, 0.2, 0.1], { wifi: 0.099, cellular: 0.62 });
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    const carrier = entry({ weights });
    const stream = new RandomStream("mix");
    const n = 1_000_000;
    const counts = [0, 0, 0, 0];
    for (let i = 0; i < n; i++) {
      const type = accessOf(carrier.draw(stream));
      counts[type] = (counts[type] as number) + 1;
    }
    weights.forEach((weight, type) => {
      const p = weight / total;
      expect(Math.abs((counts[type] as number) / n - p)).toBeLessThanOrEqual(
        4 * Math.sqrt((p * (1 - p)) / n),
      );
    });
  });

  it("draws round trip times evenly from the distribution of each access type", () => {
    const even = new AccessType({
      rtt: compileDistribution({ kind: "uniform", min: 0, max: 2 }),
      loss: 0,
      retransmit: 0,
    });
    const carrier = entry({ weights: [0.1, 0.5, 0.25, 0.15], access: [even, even, even, even] });
    const stream = new RandomStream("path");
    const delaysByType: number[][] = [[], [], [], []];
    for (let i = 0; i < 200_000; i++) {
      const path = carrier.draw(stream);
      delaysByType[accessOf(path)]?.push(carrier.drawAndCountAirMs(path, stream));
    }
    for (const delays of delaysByType) {
      delays.sort((a, b) => a - b);
      // Kolmogorov-Smirnov distance to the uniform law: 1.95 / sqrt(n) is passed once in 1,000.
      const distance = delays.reduce(
        (max, ms, i) => Math.max(max, Math.abs(ms - (i + 0.5) / delays.length)),
        0,
      );
      expect(distance).toBeLessThan(1.95 / Math.sqrt(delays.length));
    }
  });

  it("draws lost and other attempts separately with the same figures as together", () => {
    const lossy = (loss: number, min: number) =>
      new AccessType({
        rtt: compileDistribution({ kind: "uniform", min, max: 2 * min }),
        loss,
        retransmit: 1000,
      });
    const carrier = entry({
      weights: [0.4, 0.3, 0.2, 0.1],
      access: [lossy(0, 20), lossy(0.05, 80), lossy(0.1, 200), lossy(0.3, 800)],
    });
    expect(carrier.retransmittedShare).toBeCloseTo(0.3 * 0.05 + 0.2 * 0.1 + 0.1 * 0.3, 12);
    expect(carrier.losslessAirMaxMs).toBeCloseTo(800, 4);
    const n = 400_000;
    let longestMs = 0;
    /** By access type: attempts, how many of them were lost, and their total time in the access network. */
    const sums = (draw: (stream: RandomStream) => { path: number; airMs: number; resent: boolean }) => {
      const stream = new RandomStream("kinds");
      const totals = ["wifi", "4g", "3g", "2g"].map(() => ({ count: 0, resent: 0, airMs: 0 }));
      for (let i = 0; i < n; i++) {
        const { path, airMs, resent } = draw(stream);
        const sum = totals[accessOf(path)] as (typeof totals)[number];
        sum.count++;
        sum.resent += resent ? 1 : 0;
        sum.airMs += airMs;
        if (!resent) longestMs = Math.max(longestMs, airMs);
      }
      return totals;
    };
    const together = sums((stream) => {
      const path = carrier.draw(stream);
      const lossDraw = stream.uniform();
      return {
        path,
        airMs: carrier.airMsForLossDraw(path, lossDraw, stream),
        resent: carrier.isRetransmitted(path, lossDraw),
      };
    });
    const separate = sums((stream) => {
      const resent = stream.chance(carrier.retransmittedShare);
      const path = carrier.airPathAt(stream.uniform(), resent);
      return { path, airMs: carrier.airMsForOutcome(path, resent, stream), resent };
    });
    expect(separate[0]?.resent).toBe(0);
    expect(longestMs).toBeLessThanOrEqual(carrier.losslessAirMaxMs);
    expect(longestMs).toBeGreaterThan(0.99 * carrier.losslessAirMaxMs);
    together.forEach((sum, type) => {
      const kind = separate[type] as typeof sum;
      // Counts differ by at most 5 standard errors of a difference; mean times on the air by 5 %.
      expect(Math.abs(kind.count - sum.count)).toBeLessThan(5 * Math.sqrt(2 * sum.count));
      expect(Math.abs(kind.resent - sum.resent)).toBeLessThanOrEqual(5 * Math.sqrt(2 * sum.resent));
      expect(Math.abs(kind.airMs / kind.count / (sum.airMs / sum.count) - 1)).toBeLessThan(0.05);
    });
  });

  it("has the round trip times of the distribution: mean, spread and tail", () => {
    const carrier = entry({ cityRtt: 8 });
    const stream = new RandomStream("rtt");
    const n = 400_000;
    const rttMs = new Float64Array(n);
    for (let i = 0; i < n; i++) {
      const path = carrier.draw(stream);
      const there = up(carrier, i, path, 300, stream) - i;
      rttMs[i] = there + carrier.sendResponse(i, path, 600, stream) - i - 8;
    }
    rttMs.sort();
    const mean = rttMs.reduce((sum, ms) => sum + ms, 0) / n;
    const variance = rttMs.reduce((sum, ms) => sum + (ms - mean) ** 2, 0) / n;
    expect(Math.abs(mean - 20)).toBeLessThanOrEqual((4 * 15) / Math.sqrt(n));
    expect(Math.abs(Math.sqrt(variance) / 15 - 1)).toBeLessThan(0.02);
    for (const p of [0.01, 0.1, 0.5, 0.9, 0.99, 0.999, 0.9999]) {
      // Share of the samples below the p-quantile of the distribution.
      const below = rttMs.findIndex((ms) => ms > WIFI_RTT.quantile(p)) / n;
      expect(Math.abs(below - p)).toBeLessThanOrEqual(4 * Math.sqrt((p * (1 - p)) / n));
    }
  });

  it("delays a lost message by doubling timeouts: mean q/(1-2q) R, P(>= R) = q, P(>= 3R) = q^2", () => {
    const flat = new AccessType({
      rtt: compileDistribution({ kind: "constant", value: 0 }),
      loss: 0.1,
      retransmit: 1000,
    });
    const carrier = entry({ access: [flat, flat, flat, flat] });
    const stream = new RandomStream("loss");
    const path = carrier.draw(stream);
    const n = 2_000_000;
    let sum = 0;
    let squares = 0;
    let atLeastR = 0;
    let atLeast3R = 0;
    for (let i = 0; i < n; i++) {
      const seconds = Math.round(up(carrier, i, path, 0, stream) - i) / 1000;
      sum += seconds;
      squares += seconds * seconds;
      if (seconds >= 1) atLeastR++;
      if (seconds >= 3) atLeast3R++;
    }
    const mean = sum / n;
    const se = Math.sqrt((squares / n - mean * mean) / n);
    expect(Math.abs(mean - 0.125)).toBeLessThanOrEqual(4 * se);
    expect(se).toBeLessThanOrEqual((0.02 * 0.125) / 4);
    expect(Math.abs(atLeastR / n - 0.1)).toBeLessThanOrEqual(4 * Math.sqrt(0.09 / n));
    expect(Math.abs(atLeast3R / n - 0.01)).toBeLessThanOrEqual(4 * Math.sqrt(0.0099 / n));
  });

  it("shares an uplink among all access types, and has a separate downlink", () => {
    const uplink = { bandwidth: 8000, buffer: 25 };
    const carrier = entry({ uplink, access: access().map(() => access()[1] as AccessType) });
    const stream = new RandomStream("shared");
    const arrivals = [0, 1, 2, 3].map((type) => up(carrier, 0, airPathOf(type, 75), 10, stream) - 37.5);
    expect(arrivals).toEqual([10, 20, 30, Infinity]);
    expect(carrier.sendResponse(0, airPathOf(0, 75), 0, stream)).toBe(37.5);
    expect([carrier.uplink.messages, carrier.uplink.drops, carrier.downlink.messages]).toEqual([3, 1, 1]);
  });

  it("has less capacity, more delay and more loss only during congestion", () => {
    const jam = { capacityShare: 0.5, extraRttMs: 80, extraLoss: 0 };
    const storm = { capacityShare: 0.5, extraRttMs: 40, extraLoss: 0.9 };
    const congestions = [
      { fromMs: 1000, toMs: 9000, impairment: jam },
      { fromMs: 2000, toMs: 8000, impairment: storm },
    ];
    const carrier = entry({
      uplink: { bandwidth: 8000, buffer: 1000 },
      conditions: entryConditions({ congestions, outages: [] }),
    });
    const stream = new RandomStream("jam");
    const before = up(carrier, 0, airPathOf(1, 75), 10, stream);
    carrier.update(1000);
    expect(up(carrier, 1000, airPathOf(1, 75), 10, stream) - 1000).toBe(before + 10 + 40);
    carrier.update(2000);
    const hit = Array.from(
      { length: 50 },
      (_, i) => up(carrier, 2000 + 100 * i, airPathOf(1, 75), 10, stream) - 2000 - 100 * i,
    );
    expect(Math.min(...hit)).toBe(before + 30 + 60);
    expect(hit.filter((ms) => ms > before + 500).length).toBeGreaterThan(30);
    carrier.update(8000);
    expect(up(carrier, 8000, airPathOf(1, 75), 10, stream) - 8000).toBe(before + 10 + 40);
    carrier.update(9000);
    expect(up(carrier, 9000, airPathOf(1, 75), 10, stream) - 9000).toBe(before);
  });

  it("loses messages only during an outage", () => {
    const carrier = entry({
      conditions: entryConditions({ congestions: [], outages: [1, 2].map((toMs) => ({ fromMs: 0, toMs })) }),
    });
    const stream = new RandomStream("out");
    carrier.update(0);
    expect(up(carrier, 0, 0.5, 10, stream)).toBe(Infinity);
    carrier.update(1);
    expect(carrier.sendResponse(1, 0.5, 10, stream)).toBe(Infinity);
    carrier.update(2);
    expect(up(carrier, 2, 0.5, 10, stream)).toBeLessThan(Infinity);
    expect(carrier.lostByOutage).toBe(2);
    expect(carrier.uplink.messages).toBe(1);
  });

  it("sends a later reply through the current queue", () => {
    const carrier = entry();
    const stream = new RandomStream("ahead");
    const now = carrier.sendResponse(0, airPathOf(1, 75), 10, stream);
    expect(carrier.sendResponse(1, airPathOf(1, 75), 10, stream, 7) - 8).toBeCloseTo(now, 9);
  });

  it("rejects weights of the wrong number, or all 0", () => {
    expect(() => entry({ weights: [1, 1] })).toThrow(RangeError);
    expect(() => entry({ weights: [0, 0, 0, 0] })).toThrow(RangeError);
  });
});
