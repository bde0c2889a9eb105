import { expect, test } from "vitest";
import { Simulation } from "../../../src/kernel/simulation.ts";
import type { AccessLayer } from "../../../src/model/access/access-layer.ts";
import { FaultSchedule } from "../../../src/model/base/fault-schedule.ts";
import { AccessLadder } from "../../../src/model/degradation/access-ladder.ts";
import type { WorldParams } from "../../../src/model/parameters/world-params.ts";
import { smallNight } from "../../system/laws/small-night.ts";

const PAGES =
  "ladder.access={window: 1s, rungs: [{name: pages, gives: pictures, on: 70%, off: 50%, saves: 30%}]}";

/** Whether two servers that work so many ms in each give up pictures; one may be lost. */
function degrades(busyMs: readonly number[], isGone: boolean, ...set: string[]): boolean {
  const scenario = smallNight(PAGES, ...set);
  const sim = new Simulation();
  const clusters = busyMs.map((busy, i) => {
    const lane = { waitSumMs: 0, arrived: 0, rejected: 0, expired: 0, waitingAt: () => 0 };
    return { lanes: [{ ...lane, isGone: isGone && i > 0, busyMs: (nowMs: number) => busy * nowMs }] };
  });
  const ladder = new AccessLadder("sz", { scenario, endMs: 20_000 } as WorldParams, () => {});
  ladder.start(sim, new FaultSchedule(sim), { clusters } as unknown as AccessLayer, (change) => change());
  sim.runUntil(10_000);
  return ladder.rungs.degrades;
}

test("The ladder uses the load of the remaining servers, without the servers of a lost campus.", () => {
  for (const isGone of [false, true]) expect(degrades([0.8, 0], isGone, "access.workers=1")).toBe(isGone);
});

test("The load of a server is the utilisation of its cores, not of its workers.", () => {
  const many = ["access.blocking=true", "access.workers=200", "access.cores=4"];
  expect(degrades([3.2, 3.2], false, ...many)).toBe(true);
  expect(degrades([1.8, 1.8], false, ...many)).toBe(false);
});
