import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
import { Ladder, type RungSwitch } from "../../../src/model/degradation/ladder.ts";
import type { TimelineEntry } from "../../../src/model/measure/timeline.ts";

const RUNGS = [
  { name: "avatars", on: 0.85, off: 0.7 },
  { name: "detail pages", on: 0.9, off: 0.75 },
  { name: "balance credit", on: 0.95, off: 0.8 },
];

function ladder(events: TimelineEntry[] = []): Ladder {
  return new Ladder({ part: "ladder", rungs: RUNGS, dwell: 10_000 }, (event) => events.push(event));
}

/** Number of rungs that the load has taken. */
const levelOf = ({ history }: Ladder): number => history.reduce((level, { on }) => level + (on ? 1 : -1), 0);

describe("Ladder", () => {
  it("takes a later rung while an earlier one waits for its dwell time", () => {
    const steps = ladder();
    steps.update(0, 0.86);
    steps.update(10_000, 0.5);
    steps.update(11_000, 0.92);
    expect([0, 1, 2].map((rung) => steps.active(rung))).toEqual([false, true, false]);
  });

  it("gives rungs back in reverse order, and never switches a rung twice within the dwell time", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.integer({ min: 1, max: 3000 }), fc.double({ min: 0.5, max: 1.2, noNaN: true }))),
        (loads) => {
          const steps = ladder();
          let nowMs = 0;
          for (const [waitMs, load] of loads) {
            nowMs += waitMs;
            const before = steps.history.length;
            steps.update(nowMs, load);
            for (const { rung, on } of steps.history.slice(before))
              if (!on) expect(steps.highest).toBeLessThanOrEqual(rung);
          }
          RUNGS.forEach((_, rung) => {
            const switches = steps.history.filter((change) => change.rung === rung);
            switches.forEach((change, i) => {
              expect(change.on).toBe(i % 2 === 0);
              const last: RungSwitch | undefined = switches[i - 1];
              if (last !== undefined) expect(change.atMs - last.atMs).toBeGreaterThanOrEqual(10_000);
            });
          });
        },
      ),
      { seed: 9, numRuns: 300 },
    );
  });

  it("takes rungs in order as the load rises, and gives them back in reverse order as it falls", () => {
    const steps = ladder();
    const levels = [0.8, 0.86, 0.91, 0.96, 0.81, 0.79, 0.74, 0.69].map((load, i) => {
      steps.update(i * 20_000, load);
      return levelOf(steps);
    });
    expect(levels).toEqual([0, 1, 2, 3, 3, 2, 1, 0]);
  });

  it("takes several rungs at once when the load jumps", () => {
    const steps = ladder();
    steps.update(0, 2);
    expect(levelOf(steps)).toBe(3);
    steps.update(9_999, 0);
    expect(levelOf(steps)).toBe(3);
    steps.update(10_000, 0);
    expect(levelOf(steps)).toBe(0);
  });

  it("gives rungs back one by one, a settling time apart, if the load is still low enough", () => {
    const steps = new Ladder({ part: "ladder", rungs: RUNGS, dwell: 5_000, settle: 7_000 });
    steps.update(0, 2);
    const levels = [10, 16, 17, 18, 24, 25].map((second) => {
      steps.update(1000 * second, second === 24 ? 0.72 : 0.1);
      return levelOf(steps);
    });
    expect(levels).toEqual([2, 2, 1, 1, 1, 0]);
    steps.update(40_000, 2);
    expect(levelOf(steps)).toBe(3);
  });

  it("keeps its rungs between the two thresholds", () => {
    const steps = ladder();
    for (let i = 0; i < 100; i++) steps.update(i * 20_000, i % 2 === 0 ? 0.86 : 0.84);
    expect(steps.history).toEqual([{ atMs: 0, rung: 0, on: true }]);
  });

  it("records each switch in the timeline", () => {
    const events: TimelineEntry[] = [];
    const steps = ladder(events);
    steps.update(5, 0.87);
    steps.update(20_000, 0.1);
    expect(events.map(({ atMs, kind, text, rung, state }) => [atMs, kind, text, rung, state])).toEqual([
      [5, "rung", "avatars turned off", "avatars", "up"],
      [20_000, "rung", "avatars turned on again", "avatars", "back"],
    ]);
  });

  it("rejects a rung whose `off` is above its `on`", () => {
    const rungs = [{ name: "odd", on: 0.5, off: 0.6 }];
    expect(() => new Ladder({ part: "ladder", rungs, dwell: 1 })).toThrow(/odd/);
  });

  it("switches each rung at most once an hour under a noisy load at a threshold", () => {
    const stream = openStream("noise", "ladder");
    const steps = ladder();
    for (let second = 0; second < 3600; second++) {
      steps.update(1000 * second, 0.85 + 0.12 * (stream.uniform() - 0.5));
    }
    // avatars and detail pages: on at 85 and 90 %, back below 70 and 75 %
    expect(steps.history.length).toBe(2);
  });

  it("switches a rung at most once per dwell time under a load that jumps across both thresholds", () => {
    const steps = ladder();
    for (let second = 0; second < 3600; second++) steps.update(1000 * second, second % 2 === 0 ? 1 : 0);
    for (const rung of [0, 1, 2]) {
      const { length } = steps.history.filter((change) => change.rung === rung);
      expect(length).toBeGreaterThan(300);
      expect(length).toBeLessThanOrEqual(360);
    }
  });

  it("takes a rung for any of its reasons, and gives it back when none is left", () => {
    const rungs = [{ name: "avatars", on: 0.85, off: 0.7, also: [{ figure: 1, on: 20, off: 5 }] }];
    const steps = new Ladder({ part: "ladder", rungs, dwell: 0 });
    const levels = [
      [0.1, 19],
      [0.1, 20],
      [0.1, 5],
      [0.8, 4],
      [0.9, 4],
      [0.1, 4],
    ].map(([load = 0, wait = 0], i) => {
      steps.update(i * 1000, load, [999, wait]);
      return levelOf(steps);
    });
    expect(levels).toEqual([0, 1, 1, 1, 1, 0]);
  });

  it("keeps a rung that was taken by hand until the operator gives it back and the load is low", () => {
    const events: TimelineEntry[] = [];
    const steps = ladder(events);
    steps.take(0, 1);
    expect([levelOf(steps), steps.active(0), steps.active(1)]).toEqual([0, false, true]);
    steps.update(1000, 0.95);
    // A rung that is still taken has been held until now.
    expect(steps.heldMs(0, 1500)).toBe(500);
    steps.letGo(2000, 1);
    expect([0, 1, 2].map((rung) => steps.active(rung))).toEqual([true, true, true]);
    steps.take(3000, 0);
    steps.update(20_000, 0.1);
    expect([0, 1, 2].map((rung) => steps.active(rung))).toEqual([true, false, false]);
    steps.letGo(30_000, 0);
    expect(steps.activeRungs).toBe(0);
    expect([steps.taken[1], steps.heldMs(1, 99_000), steps.heldMs(0, 99_000)]).toEqual([1, 20_000, 29_000]);
    expect(events.map(({ atMs, text }) => [atMs, text])).toEqual([
      [0, "detail pages turned off by hand"],
      [1000, "avatars turned off"],
      [1000, "balance credit turned off"],
      [20_000, "balance credit turned on again"],
      [20_000, "detail pages turned on again"],
      [30_000, "avatars turned on again by hand"],
    ]);
  });
});
