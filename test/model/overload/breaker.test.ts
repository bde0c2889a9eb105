import { describe, expect, it } from "vitest";
import type { TimelineEntry } from "../../../src/model/measure/timeline.ts";
import { CircuitBreaker } from "../../../src/model/overload/breaker.ts";

const PARAMS = { window: 10_000, minCalls: 20, failures: 0.5, open: 5000, probes: 1 };
const CALL_MS = 100;
const DEADLINE_MS = 1000;
const ANSWER_MS = 30;

/** Calls a part every 100 ms for a minute. It does not answer between silentFromMs and silentToMs. */
function minute(silentFromMs: number, silentToMs: number, params = PARAMS) {
  const events: TimelineEntry[] = [];
  const breaker = new CircuitBreaker("set-01", params, (entry) => events.push(entry));
  const outcomes: { atMs: number; calledMs: number; ok: boolean }[] = [];
  const madeMs: number[] = [];
  for (let nowMs = 0; nowMs < 60_000; nowMs += CALL_MS / 10) {
    outcomes.sort((a, b) => a.atMs - b.atMs);
    while (outcomes[0] !== undefined && outcomes[0].atMs <= nowMs) {
      const { atMs, calledMs, ok } = outcomes.shift() as (typeof outcomes)[number];
      breaker.report(ok, calledMs, atMs);
    }
    if (nowMs % CALL_MS !== 0 || !breaker.admits(nowMs)) continue;
    madeMs.push(nowMs);
    const ok = nowMs < silentFromMs || nowMs >= silentToMs;
    outcomes.push({ atMs: nowMs + (ok ? ANSWER_MS : DEADLINE_MS), calledMs: nowMs, ok });
  }
  return { breaker, madeMs, events };
}

const within = (times: readonly number[], fromMs: number, toMs: number) =>
  times.filter((ms) => ms >= fromMs && ms < toMs);

describe("CircuitBreaker", () => {
  it("opens when too many calls fail, sends one probe after each pause, and closes at the first success", () => {
    const { breaker, madeMs, events } = minute(20_000, 40_000);
    // From 21 s on, ten failures a second are known. After 5 s they are half of the window of 10 s, give or take a tenth.
    const openedMs = events[0]?.atMs as number;
    expect(openedMs).toBeGreaterThanOrEqual(25_000);
    expect(openedMs).toBeLessThanOrEqual(26_500);
    expect(within(madeMs, 20_000, openedMs).length).toBe((openedMs - 20_000) / CALL_MS);
    // Each probe follows a pause, and takes until its deadline. No other calls are made.
    const probes = within(madeMs, openedMs, 60_000).slice(0, 3);
    expect(probes).toEqual([0, 1, 2].map((i) => openedMs + 5000 + i * (5000 + DEADLINE_MS)));
    const lastMs = probes[2] as number;
    expect([probes[1], lastMs].map((ms) => (ms as number) < 40_000)).toEqual([true, false]);
    const closedMs = lastMs + ANSWER_MS;
    expect(events.map(({ kind, atMs }) => [kind, atMs])).toEqual([
      ["breaker", openedMs],
      ["breaker", closedMs],
    ]);
    expect([breaker.opened, breaker.reopened, breaker.probed]).toEqual([1, 2, 3]);
    expect(breaker.answeredAtOnce + madeMs.length).toBe(600);
    expect(breaker.openForMs(60_000)).toBe(closedMs - openedMs);
  });

  it("ignores answers to calls that were sent before it opened", () => {
    const breaker = new CircuitBreaker("sh", { ...PARAMS, minCalls: 1 });
    breaker.report(false, 0, 1000);
    breaker.report(true, 900, 1030);
    expect([breaker.isClosed, breaker.admits(5999), breaker.admits(6000)]).toEqual([false, false, true]);
    breaker.report(true, 5000, 6010);
    expect(breaker.isClosed).toBe(false);
    breaker.report(true, 6000, 6030);
    expect(breaker.isClosed).toBe(true);
  });

  it("sends no more probes than it needs successes, until their outcome is known", () => {
    const breaker = new CircuitBreaker("sh", { ...PARAMS, minCalls: 1, probes: 3 });
    breaker.report(false, 0, 0);
    expect([0, 1, 2, 3].map(() => breaker.admits(5000))).toEqual([true, true, true, false]);
    breaker.report(true, 5000, 5030);
    breaker.report(true, 5000, 5030);
    breaker.report(false, 5000, 6000);
    expect([breaker.isClosed, breaker.admits(10_999)]).toEqual([false, false]);
    expect([0, 1, 2, 3].map(() => breaker.admits(11_000))).toEqual([true, true, true, false]);
    for (let i = 0; i < 3; i++) breaker.report(true, 11_000, 11_030);
    expect(breaker.isClosed).toBe(true);
  });

  it("stays closed below the minimum number of calls or the limit on failures", () => {
    const withFewCalls = new CircuitBreaker("sh", PARAMS);
    for (let i = 0; i < 19; i++) withFewCalls.report(false, i, i);
    const withManyCalls = new CircuitBreaker("sh", PARAMS);
    for (let i = 0; i < 1000; i++) withManyCalls.report(i % 100 >= 49, i, i);
    expect([withFewCalls.isClosed, withManyCalls.isClosed]).toEqual([true, false]);
    const belowLimit = new CircuitBreaker("sh", { ...PARAMS, failures: 0.51 });
    for (let i = 0; i < 1000; i++) belowLimit.report(i % 2 === 0, i, i);
    expect(belowLimit.isClosed).toBe(true);
    const atLimit = new CircuitBreaker("sh", PARAMS);
    for (let i = 0; i < 20; i++) atLimit.report(i < 10, i, i);
    expect(atLimit.isClosed).toBe(false);
  });
});
