import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { RandomStream } from "../../../src/kernel/random.ts";
import { Health, type HealthParams } from "../../../src/model/masking/health.ts";
import type { TimelineEntry } from "../../../src/model/measure/timeline.ts";
import { GrayFailures } from "../../../src/model/sets/gray-failures.ts";

const PARAMS: HealthParams = {
  window: 1000,
  minCalls: 20,
  failures: 0.5,
  gray: { window: 30_000, minCalls: 200, failures: 0.1, peers: 3 },
  open: 10_000,
  openMax: 300_000,
  probes: 1,
  successes: 1,
  ramp: 20_000,
  rampFrom: 0.1,
};

interface Surroundings {
  events?: TimelineEntry[];
  mayMask?: () => boolean;
  peersFailureShare?: number;
}

function health(
  surroundings: Surroundings = {},
  changes: Partial<HealthParams> = {},
  failsEvenly = false,
): Health {
  const { events = [], mayMask = () => true, peersFailureShare = 0 } = surroundings;
  const peers = { mayMask, failureShare: () => peersFailureShare };
  return new Health(
    "set-03 seen from sz",
    { ...PARAMS, ...changes },
    peers,
    (event) => events.push(event),
    () => failsEvenly,
  );
}

/** Disables the second window, to test the first alone. */
const NO_GRAY = { gray: { ...PARAMS.gray, minCalls: Infinity } };

/** Reports a call every 10 ms, and returns when the part was masked, or Infinity [ms]. */
function maskedAtMs(part: Health, ok: (ms: number) => boolean, untilMs: number): number {
  for (let ms = 0; ms < untilMs; ms += 10) {
    part.report(ok(ms), false, ms);
    if (part.isMasked) return ms;
  }
  return Infinity;
}

describe("Health", () => {
  it("masks a part half a window after a total failure, when half of the window's calls have failed", () => {
    const at = maskedAtMs(health(), (ms) => ms < 5000, 10_000);
    // The window slides in tenths: it holds 0.9 to 1 s.
    expect(at - 5000).toBeGreaterThanOrEqual(440);
    expect(at - 5000).toBeLessThanOrEqual(500);
  });

  it("masks a part that fails 60 % of its calls, but not a part that fails 30 %", () => {
    const draws = new RandomStream("gray");
    expect(maskedAtMs(health({}, NO_GRAY), () => draws.uniform() > 0.6, 60_000)).toBeLessThan(5000);
    expect(maskedAtMs(health({}, NO_GRAY), () => draws.uniform() > 0.3, 600_000)).toBe(Infinity);
  });

  it("never masks a part with fewer than the minimum number of calls in a window", async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 53, max: 1000 }), { maxLength: 200 }), (gaps) => {
        const part = health();
        let nowMs = 0;
        // At least 53 ms apart, a window of 1 s holds 19.
        for (const gap of gaps) {
          nowMs += gap;
          part.report(false, false, nowMs);
        }
        expect(part.masks).toBe(0);
      }),
      { seed: 10, numRuns: 200 },
    );
  });

  it("sends single probes once the mask has lasted `open`, and unmasks the part after a success", () => {
    const events: TimelineEntry[] = [];
    const part = health({ events });
    const maskMs = maskedAtMs(part, () => false, 1000);
    expect(maskMs).toBe(190);
    // This success may belong to a call from before the failure, so it does not count.
    part.report(true, false, maskMs + 100);
    const probed: number[] = [];
    for (let ms = maskMs; ms < maskMs + 13_000; ms += 10) if (part.takesProbe(ms)) probed.push(ms - maskMs);
    expect(probed).toEqual([10_000, 11_000, 12_000]);
    part.report(false, false, maskMs + 13_000);
    expect(part.isMasked).toBe(true);
    part.report(true, false, maskMs + 13_100);
    expect(part.isMasked).toBe(false);
    expect(part.takesProbe(maskMs + 13_100)).toBe(false);
    expect(events.map((event) => event.kind)).toEqual(["mask", "probe", "probe", "probe", "unmask"]);
  });

  it("ignores failures from before an unmask", () => {
    const part = health();
    const maskMs = maskedAtMs(part, () => false, 1000);
    part.takesProbe(maskMs + 10_000);
    part.report(true, false, maskMs + 10_010);
    for (let i = 0; i < 19; i++) part.report(false, false, maskMs + 10_020 + i);
    expect(part.isMasked).toBe(false);
    part.report(false, false, maskMs + 10_040);
    expect(part.masks).toBe(2);
  });

  it("admits a growing share of users after an unmask: a tenth at first, all after 20 s", () => {
    const part = health();
    const maskMs = maskedAtMs(part, () => false, 1000);
    expect(part.openShare(maskMs)).toBe(0);
    part.takesProbe(maskMs + 10_000);
    part.report(true, false, maskMs + 10_000);
    const shares = [0, 1000, 5000, 19_000, 20_000].map((ms) => part.openShare(maskMs + 10_000 + ms));
    expect(shares).toEqual([0.1, 0.1, 0.25, 0.95, 1]);
  });

  it("unmasks a part after `successes` probes in a row succeed in time", () => {
    const part = health({}, { successes: 3 });
    const maskMs = maskedAtMs(part, () => false, 1000);
    const outcomes = ["ok", "ok", "slow", "ok", "fails", "ok", "ok", "ok"];
    const masked = outcomes.map((outcome, i) => {
      const ms = maskMs + 10_000 + 1000 * i;
      part.takesProbe(ms);
      part.report(outcome !== "fails", outcome === "slow", ms);
      return part.isMasked;
    });
    expect(masked).toEqual([true, true, true, true, true, true, true, false]);
  });

  it("masks a part for twice as long after each relapse, up to `openMax`", () => {
    const part = health({}, { openMax: 60_000 });
    let ms = 0;
    const openMs = Array.from({ length: 5 }, () => {
      for (; !part.isMasked; ms += 10) part.report(false, false, ms);
      const maskMs = ms;
      while (!part.takesProbe(ms)) ms += 100;
      const probedMs = ms;
      part.report(true, false, ms);
      return probedMs - maskMs;
    });
    expect(openMs).toEqual([10_000, 20_000, 40_000, 60_000, 60_000]);
  });

  it("masks no part beyond the allowed share, and reports that once per `open`", () => {
    const events: TimelineEntry[] = [];
    const part = health({ events, mayMask: () => false });
    expect(maskedAtMs(part, () => false, 25_000)).toBe(Infinity);
    expect(events.map(({ kind }) => kind)).toEqual(["detect", "detect", "detect"]);
    expect(events[0]?.text).toMatch(/^not masked/);
  });
});

describe("a gray failure", () => {
  it("of one call in five is detected after 200 calls", () => {
    // At 100 calls a second, 200 calls take 2 s. One failure in five is above the limit of one in ten.
    const foundMs = maskedAtMs(health(), (ms) => ms % 50 !== 0, 60_000);
    expect(foundMs).toBeGreaterThanOrEqual(1990);
    expect(foundMs).toBeLessThanOrEqual(2040);
  });

  it("after a healthy period is detected once it fills half of the window", () => {
    const onset = 60_000;
    // The window holds 27 to 30 s of calls; 10 % of them have failed when half of them were made during the failure.
    const foundMs = maskedAtMs(health(), (ms) => ms < onset || ms % 50 !== 0, 120_000) - onset;
    expect(foundMs).toBeGreaterThan(13_400);
    expect(foundMs).toBeLessThan(15_100);
  });

  it("that only slows calls is detected, too", () => {
    const part = health();
    let ms = 0;
    for (; !part.isMasked && ms < 60_000; ms += 10) part.report(true, ms % 50 === 0, ms);
    expect(ms).toBeLessThan(3000);
  });

  it("masks a part only if it is three times as bad as its peers", () => {
    const masks = [0.06, 0.07].map((peersFailureShare) => {
      return maskedAtMs(health({ peersFailureShare }), (ms) => ms % 50 !== 0, 20_000) < Infinity;
    });
    expect(masks).toEqual([true, false]);
  });

  it("is judged at scale 1/k by as many simulated calls as at 1/1, from a window up to k times as long", () => {
    // Ten of the last twenty calls must have failed, and the oldest tenth of the window may hold more.
    expect(noticedMs(1000)).toBeGreaterThanOrEqual(9 * 200);
    expect(noticedMs(1000)).toBeLessThanOrEqual(10 * 200);
    // There are twenty simulated calls in four windows. At 1/4 each window had twenty real calls.
    expect(noticedMs(5)).toBe(noticedMs(1000));
    // There are ten simulated calls in two windows. A real window had too few calls, too.
    expect(noticedMs(2)).toBe(Infinity);
    expect(noticedMs(1)).toBe(Infinity);
  });

  it("masks a set at the third failure in five calls at a coarse scale", () => {
    expect(noticedMs(1000, true)).toBe(2 * 200);
    // Below 1/32 failures are not spread evenly.
    expect(noticedMs(5, true)).toBe(noticedMs(5));
  });

  it("is detected at a coarse scale as at 1/1, at most five simulated calls later", () => {
    // At 1/1 two thousand calls a second, at 1/1000 two.
    const grayMs = (failShare: number, scaleK: number) => {
      const grays = new GrayFailures(scaleK, new RandomStream(`gray/${failShare}`));
      const part = health({}, { scaleK, ...NO_GRAY }, true);
      for (let ms = 0; ms < 120_000; ms += scaleK / 2) {
        if (ms === 20_000) grays.begin({ failShare, delayMs: 0 });
        part.report(!grays.fails("judged"), false, ms);
        if (part.isMasked) return ms - 20_000;
      }
      return Infinity;
    };
    for (const failShare of [0.6, 0.8, 1])
      expect(Math.abs(grayMs(failShare, 1000) - grayMs(failShare, 1))).toBeLessThanOrEqual(5 * 500);
    for (const failShare of [0.1, 0.2])
      expect([grayMs(failShare, 1000), grayMs(failShare, 1)]).toEqual([Infinity, Infinity]);
  });

  it("is never found by chance in a healthy set, at any scale", () => {
    // One call in twenty fails. Ten failures in twenty calls occur once in 10^8 windows.
    const draws = new RandomStream("chance");
    const part = health({}, { scaleK: 1000, ...NO_GRAY });
    for (let ms = 0; ms < 3_600_000; ms += 150) part.report(draws.uniform() > 0.05, false, ms);
    expect(part.masks).toBe(0);
  });
});

/** How long after a total failure a part is masked, if it is called every 200 ms, five times in a window [ms]. */
function noticedMs(scaleK: number, failsEvenly = false): number {
  const part = health({}, { scaleK, ...NO_GRAY }, failsEvenly);
  for (let ms = 0; ms < 60_000; ms += 200) {
    part.report(ms < 20_000, false, ms);
    if (part.isMasked) return ms - 20_000;
  }
  return Infinity;
}
