import { describe, expect, it } from "vitest";
import { Simulation } from "../../../src/kernel/simulation.ts";
import { FaultSchedule, type ScheduledFault } from "../../../src/model/base/fault-schedule.ts";

function world(): { sim: Simulation; schedule: FaultSchedule; log: string[] } {
  const sim = new Simulation();
  return { sim, schedule: new FaultSchedule(sim), log: [] };
}

function fault(log: string[], part: string, atMs: number, untilMs?: number): ScheduledFault {
  return {
    atMs,
    ...(untilMs === undefined ? {} : { untilMs }),
    apply: (nowMs) => log.push(`${part} breaks at ${nowMs}`),
    revert: (nowMs) => log.push(`${part} mends at ${nowMs}`),
  };
}

describe("FaultSchedule", () => {
  it("applies each fault once when it begins, and reverts it once when it ends", () => {
    const { sim, schedule, log } = world();
    schedule.add(fault(log, "b", 20, 30));
    schedule.add(fault(log, "a", 10, 25));
    schedule.add(fault(log, "c", 40));
    sim.runIdle();
    expect(log).toEqual([
      "a breaks at 10",
      "b breaks at 20",
      "a mends at 25",
      "b mends at 30",
      "c breaks at 40",
    ]);
  });

  it("applies, then reverts, then settles the faults of an instant, with no other event in between", () => {
    const { sim, schedule, log } = world();
    schedule.add(fault(log, "a", 10, 20));
    sim.callAt(20, () => log.push("other event"));
    schedule.add({ ...fault(log, "b", 20), settle: () => log.push("b settles") });
    sim.runIdle();
    expect(log).toEqual(["a breaks at 10", "b breaks at 20", "a mends at 20", "b settles", "other event"]);
  });

  it("applies a fault that has begun at once, and ignores a fault that is over", () => {
    const { sim, schedule, log } = world();
    sim.runUntil(100);
    schedule.add(fault(log, "old", 10, 100));
    schedule.add(fault(log, "running", 50, 150));
    sim.runIdle();
    expect(log).toEqual(["running breaks at 100", "running mends at 150"]);
  });

  it("rejects a fault that ends before it begins", () => {
    const { schedule, log } = world();
    expect(() => schedule.add(fault(log, "odd", 10, 10))).toThrow(RangeError);
  });
});
