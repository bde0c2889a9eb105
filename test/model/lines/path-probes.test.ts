import { describe, expect, it } from "vitest";
import { RandomStream } from "../../../src/kernel/random.ts";
import { Simulation } from "../../../src/kernel/simulation.ts";
import { PathProbes, type ProbeParams } from "../../../src/model/lines/path-probes.ts";

interface Judgement {
  atMs: number;
  path: number;
  brown: boolean;
}

/** Probes every 100 ms; `echoMs` returns how long the echo of a probe takes [ms]. */
function probing(
  echoMs: (sentMs: number, path: number) => number,
  changes: Partial<ProbeParams> = {},
  seed = "probes",
): { sim: Simulation; judgements: Judgement[] } {
  const sim = new Simulation();
  const judgements: Judgement[] = [];
  const probes: PathProbes = new PathProbes(
    sim,
    {
      name: "sz-sh",
      every: 100,
      late: [120],
      window: 5000,
      brown: 0.2,
      clear: 0.05,
      untilMs: 60_000,
      send: (path, probe) => {
        const afterMs = echoMs(sim.now, path);
        if (afterMs < Infinity) sim.callAt(sim.now + afterMs, () => probes.receiveEcho(path, probe));
      },
      judge: (path, brown) => judgements.push({ atMs: sim.now, path, brown }),
      ...changes,
    },
    new RandomStream(seed),
  );
  return { sim, judgements };
}

describe("PathProbes", () => {
  it("detects a path that delivers nothing after ten probes and their deadline", () => {
    for (let i = 0; i < 50; i++) {
      const { sim, judgements } = probing((sentMs) => (sentMs < 20_000 ? 30 : Infinity), {}, `phase ${i}`);
      sim.runUntil(40_000);
      expect(judgements.map(({ brown }) => brown)).toEqual([true]);
      // Ten of fifty probes must be bad. The deadline of 120 ms is rounded up to two periods of 100 ms.
      const foundMs = (judgements[0]?.atMs ?? NaN) - 20_000;
      expect(foundMs).toBeGreaterThanOrEqual(900 + 200);
      expect(foundMs).toBeLessThanOrEqual(1000 + 200);
    }
  });

  it("counts a late echo as lost", () => {
    const late = probing(() => 121);
    late.sim.runUntil(10_000);
    expect(late.judgements.length).toBe(1);
    const inTime = probing(() => 119);
    inTime.sim.runUntil(60_000);
    expect(inTime.judgements).toEqual([]);
  });

  it("detects a loss of one half in about twice the time, and accepts a loss of one in twenty", () => {
    const foundMs = (loss: number, seed: string) => {
      const draws = new RandomStream(seed);
      const { sim, judgements } = probing(() => (draws.uniform() < loss ? Infinity : 30));
      sim.runUntil(60_000);
      return judgements[0]?.atMs ?? Infinity;
    };
    const times = Array.from({ length: 200 }, (_, i) => foundMs(0.5, `half ${i}`));
    const mean = times.reduce((sum, ms) => sum + ms, 0) / times.length;
    // The tenth loss comes after 20 probes on average, with a variance of 20. The first probe is sent after 50 ms, the last is evaluated after 200 ms.
    expect(Math.abs(mean - (50 + 1900 + 200))).toBeLessThanOrEqual(4 * 100 * Math.sqrt(20.1 / 200));
    expect(foundMs(0.05, "few")).toBe(Infinity);
  });

  it("finds a path good again when the bad probes have left the window, independently of other paths", () => {
    const { sim, judgements } = probing(
      (sentMs, path) => (path === 1 && sentMs >= 10_000 && sentMs < 20_000 ? Infinity : 30),
      { late: [120, 120] },
    );
    sim.runUntil(60_000);
    expect(judgements.map(({ path, brown }) => `${path} ${brown}`)).toEqual(["1 true", "1 false"]);
    // All fifty probes were bad, and two (5 %) may stay in the window. So 48 good probes are needed, evaluated 200 ms late.
    expect((judgements[1]?.atMs ?? NaN) - 20_000).toBeGreaterThanOrEqual(4700 + 200);
    expect((judgements[1]?.atMs ?? NaN) - 20_000).toBeLessThanOrEqual(4800 + 200);
  });

  it("stops sending probes at `untilMs`", () => {
    const { sim } = probing(() => 30, { untilMs: 1000 });
    sim.runIdle();
    expect(sim.now).toBeLessThan(1100);
  });
});
