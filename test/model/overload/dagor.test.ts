import { describe, expect, it } from "vitest";
import { RandomStream } from "../../../src/kernel/random.ts";
import { FcfsStation } from "../../../src/kernel/station.ts";
import { CalleeLevels } from "../../../src/model/overload/callee-levels.ts";
import { Dagor } from "../../../src/model/overload/dagor.ts";
import { Priorities, userPriority } from "../../../src/model/overload/priorities.ts";

const stream = new RandomStream("dagor");
const PARAMS = {
  kind: "dagor",
  threshold: 20,
  window: 1000,
  requests: 2000,
  decrease: 0.05,
  increase: 0.01,
  users: 128,
} as const;

/** Sends `times` requests of each priority in a window, ends the window, and returns the new level. */
function window(control: Dagor, second: number, waitMs: number, upTo = 127, times = 1): number {
  for (let i = 0; i < times; i++) {
    for (let priority = 0; priority <= upTo; priority++) {
      if (control.admit(second * 1000 + 1, stream, priority)) control.observe(waitMs, second * 1000 + 2);
    }
  }
  control.admit((second + 1) * 1000, stream, 0);
  return control.level;
}

describe("Dagor", () => {
  it("admits only requests up to its level", () => {
    const control = new Dagor(PARAMS);
    const level = window(control, 0, 100);
    for (let priority = 0; priority < 128; priority++) {
      expect(control.admit(1500, stream, priority)).toBe(priority <= level);
    }
  });

  it("admits 5 % fewer requests after an overload, and 1 % more otherwise", () => {
    const control = new Dagor(PARAMS);
    expect(window(control, 0, 20.1)).toBe(120);
    // 5 % of 121 requests, and of the request that ended the previous window, are seven levels.
    expect(window(control, 1, 20.1)).toBe(113);
    expect(window(control, 2, 20)).toBe(115);
    expect(window(control, 3, 0)).toBe(117);
  });

  it("ends a window after 2,000 requests, too", () => {
    const control = new Dagor(PARAMS);
    for (let i = 0; i < 2000; i++) {
      control.admit(i / 10, stream, i % 128);
      control.observe(100, i / 10);
    }
    expect(control.level).toBe(127);
    control.admit(200, stream, 0);
    expect(control.level).toBeLessThan(122);
  });

  it("raises its level step by step even if callers send no requests above it", () => {
    const control = new Dagor(PARAMS);
    for (let second = 0; second < 20; second++) window(control, second, 100);
    const low = control.level;
    expect(low).toBeLessThan(60);
    for (let second = 20; second < 25; second++) {
      const before = control.level;
      const after = window(control, second, 0, before);
      expect(after).toBeGreaterThan(before);
      expect(after).toBeLessThanOrEqual(before + 2);
    }
  });

  it("raises its level by one for each window without requests", () => {
    const control = new Dagor(PARAMS);
    for (let second = 0; second < 20; second++) window(control, second, 100);
    const low = control.level;
    // The window that ends at 21 s, and ten empty ones.
    control.admit(31_500, stream, 127);
    expect(control.level).toBe(low + 11);
    control.admit(1_000_000, stream, 127);
    expect(control.level).toBe(127);
  });

  it("counts windows without requests after an overload, too", () => {
    const steady = new Dagor(PARAMS);
    const paused = new Dagor(PARAMS);
    for (const control of [steady, paused]) {
      for (let priority = 0; priority < 128; priority++) control.admit(1, stream, priority);
      control.observe(100, 2);
    }
    steady.admit(1000, stream, 0);
    paused.admit(4000, stream, 0);
    expect(steady.level).toBeLessThan(124);
    expect(paused.level).toBe(steady.level + 3);
  });

  it("counts a wait in the window in which service begins, even if it is known earlier", () => {
    const control = new Dagor(PARAMS);
    control.admit(1, stream, 0);
    control.observe(500, 1500);
    control.admit(1000, stream, 0);
    expect(control.level).toBe(127);
    for (let priority = 0; priority < 128; priority++) control.admit(1001, stream, priority);
    control.admit(2001, stream, 0);
    expect(control.level).toBeLessThan(127);
  });

  it("serves the most important half of the users at twice the capacity, with a busy server and a short queue", () => {
    const control = new Dagor(PARAMS);
    const station = new FcfsStation();
    const draws = new RandomStream("dagor server");
    const served = new Float64Array(128);
    let count = 0;
    let waitSumMs = 0;
    // The queue of the first seconds, when the level is still on its way down, takes a minute to drain.
    for (let nowMs = 0; nowMs < 400_000; nowMs += draws.exponential(0.5)) {
      const priority = draws.integer(128);
      if (!control.admit(nowMs, stream, priority)) continue;
      const startMs = station.arrive(nowMs, draws.exponential(1));
      control.observe(startMs - nowMs, startMs);
      if (nowMs < 200_000) continue;
      count++;
      waitSumMs += startMs - nowMs;
      served[priority] = (served[priority] as number) + 1;
    }
    expect(count / 200_000).toBeGreaterThan(0.93);
    expect(waitSumMs / count).toBeLessThan(60);
    expect(served.slice(0, 50).every((n) => n > 2500)).toBe(true);
    expect(served.slice(80).reduce((sum, n) => sum + n, 0)).toBeLessThan(0.01 * count);
  });
});

describe("CalleeLevels", () => {
  const grabs = 1;
  const levels = new CalleeLevels(2, new Priorities([0, 1], 128), PARAMS.window);
  const keepsBack = (callee: number, nowMs: number) => levels.keepsBack(callee, grabs, -1, 7, nowMs);

  it("holds back requests that the last answer rules out, until a window has passed without an answer", () => {
    levels.learn(0, 128, 5000);
    expect(keepsBack(0, 5001)).toBe(true);
    expect(keepsBack(1, 5001)).toBe(false);
    levels.learn(0, 128, 5900);
    expect(keepsBack(0, 6900)).toBe(true);
    expect(keepsBack(0, 6901)).toBe(false);
  });
});

describe("userPriority", () => {
  it("ranks users evenly, in a new order each hour", () => {
    const counts = new Float64Array(128);
    for (let user = 0; user < 128_000; user++) {
      const priority = userPriority(user, 1000, 128);
      counts[priority] = (counts[priority] as number) + 1;
    }
    expect(Math.min(...counts)).toBeGreaterThan(1000 - 4.5 * Math.sqrt(1000));
    expect(Math.max(...counts)).toBeLessThan(1000 + 4.5 * Math.sqrt(1000));
    let same = 0;
    let changed = 0;
    for (let user = 0; user < 12_800; user++) {
      if (userPriority(user, 3_599_999, 128) !== userPriority(user, 1000, 128)) changed++;
      if (userPriority(user, 3_600_000, 128) === userPriority(user, 1000, 128)) same++;
    }
    expect(changed).toBe(0);
    expect(same).toBeLessThan(200);
  });
});
