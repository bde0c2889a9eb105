import { describe, expect, test } from "vitest";
import {
  lastTrigger,
  probedTrigger,
  probeRecovery,
  recoveredAfterMs,
  steadyRps,
  withLoad,
} from "../../../../src/analysis/ask/probe/recovery.ts";
import type { Result } from "../../../../src/result/result.ts";
import type { RecoveryTry } from "../../../../src/result/schema/recovery-probe.ts";
import type { Scenario } from "../../../../src/scenario/scenario.ts";
import { smallNight } from "../../../system/laws/small-night.ts";

/** The part of a result that the probe reads: for each second from 20:00 on, ten shakes, all answered or all failed. */
function resultOf(answered: readonly boolean[]): Result {
  const none = answered.map(() => 0);
  const step = { full: none, degraded: none, refused: none, failed: none };
  const shake = {
    ...step,
    full: answered.map((ok) => (ok ? 10 : 0)),
    failed: answered.map((ok) => (ok ? 0 : 10)),
  };
  return {
    clock: { toMs: answered.length * 1000 },
    series: { fromMs: 0, stepWindowMs: 1000, steps: { shake, open: step, share: step } },
  } as unknown as Result;
}

/** Two minutes, in which all shakes fail from 60 s on for this long [s]. */
const badFor = (seconds: number) =>
  resultOf(Array.from({ length: 120 }, (_, i) => i < 60 || i >= 60 + seconds));

describe("the time of a recovery", () => {
  test("runs from the trigger's end to the end of the last five-second window with failures", () => {
    expect([0, 1, 5, 22].map((seconds) => recoveredAfterMs(badFor(seconds), 60_000))).toEqual([
      0, 5000, 5000, 25_000,
    ]);
  });

  test("is null unless the last 15 s of the run are free of failures", () => {
    expect(recoveredAfterMs(badFor(45), 60_000)).toBe(45_000);
    expect(recoveredAfterMs(badFor(46), 60_000)).toBe(null);
    expect(recoveredAfterMs(badFor(60), 60_000)).toBe(null);
  });
});

describe("the trigger after which recovery is probed", () => {
  const scenario = smallNight();
  const cut = smallNight(
    'faults=[{kind: cutLine, line: sz-sh-main, at: "20:00:30", for: 10s, name: digger}]',
  );

  test("is the fault that ends last, or the round if no fault ends during the run", () => {
    expect(lastTrigger(cut, 0, 120_000)).toEqual({ name: "digger", overMs: 40_000, varied: "traffic" });
    expect(lastTrigger(scenario, 0, 120_000)).toEqual({
      name: "round 20:00",
      overMs: 100_000,
      varied: "background",
    });
    expect(lastTrigger(scenario, 0, 90_000)).toBe(undefined);
    expect(lastTrigger(cut, 40_000, 120_000)).toMatchObject({ name: "round 20:00" });
  });

  test("must be followed by at least 30 s of arrivals", () => {
    expect(probedTrigger(scenario, 0, 120_000)).toBe(
      'traffic for at least 30 s after the end of "round 20:00"',
    );
    expect(probedTrigger(cut, 0, 120_000)).toMatchObject({ name: "digger" });
    expect(probedTrigger(scenario, 0, 50_000)).toBe(
      "a fault or spike that ends within the run, before the traffic does",
    );
  });

  test("does not change the scenario: the background alone, or all traffic, is varied in a copy", () => {
    const rates = ({ traffic }: Scenario) => [
      steadyRps({ traffic } as Scenario, 110_000),
      ...[traffic.shake.rounds[0]?.frames[1], traffic.send.background[0]].map(
        (part) => (part?.rate ?? 0) * (traffic.load ?? 1),
      ),
    ];
    expect(rates(withLoad(scenario, 0.5, "background"))).toEqual([5000, 20_000, 50]);
    expect(rates(withLoad(scenario, 2, "traffic"))).toEqual([20_000, 40_000, 200]);
    expect(rates(scenario)).toEqual([10_000, 20_000, 100]);
  });

  test("varies measured traffic, too", () => {
    const measured = structuredClone(scenario);
    measured.traffic.shake.measured = measured.traffic.shake.background.splice(0);
    expect(steadyRps(withLoad(measured, 2, "traffic"), 110_000)).toBe(20_000);
  });
});

describe("the probe", () => {
  const scenario = smallNight();
  const trigger = { name: "round", overMs: 60_000, varied: "background" as const };

  /** Probes a system that recovers at loads below a limit, and takes longer the closer the load is to it. */
  async function probe(limit: number) {
    const tried: number[] = [];
    const at = (factor: number) => badFor(factor < limit ? Math.floor((40 * factor) / limit) : 60);
    const reported: RecoveryTry[] = [];
    const run = async ({ traffic }: Scenario) => {
      const factor = traffic.load ?? 1;
      tried.push(factor);
      return at(factor);
    };
    return {
      tried,
      reported,
      probe: await probeRecovery(scenario, trigger, at(1), run, (attempt) => reported.push(attempt)),
    };
  }

  test.each([0.07, 0.4, 0.99, 1.01, 3, 7.9])(
    "finds a limit of %s times the load to within a tenth",
    async (limit) => {
      const { probe: found, tried, reported } = await probe(limit);
      expect(found.holds).toBeLessThan(limit);
      expect(found.fails).toBeGreaterThanOrEqual(limit);
      expect((found.fails ?? 0) / (found.holds ?? 1)).toBeLessThanOrEqual(1.1);
      expect(tried.length).toBeLessThanOrEqual(9);
      expect(reported.length).toBe(tried.length + 1);
      const factors = found.tries.map(({ factor }) => factor);
      expect(factors).toEqual([...factors].sort((a, b) => a - b));
    },
  );

  test("reports only one bound if the system recovers at every load, or at none", async () => {
    expect((await probe(100)).probe).toMatchObject({ holds: 8, fails: null });
    expect((await probe(0.01)).probe).toMatchObject({ holds: null, fails: 1 / 16 });
  });
});
