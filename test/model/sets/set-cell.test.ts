import { expect, test, vi } from "vitest";
import { STATUS_OK } from "../../../src/model/base/mail.ts";
import type { SetCell } from "../../../src/model/sets/set-cell.ts";
import { World } from "../../../src/model/world.ts";
import { smallNight } from "../../system/laws/small-night.ts";

/** A set built from the scenario, in a world that does not run. */
function set(...settings: string[]): SetCell {
  const scenario = smallNight("sets.logic.serviceTime={constant: 1ms}", "sets.logic.servers=1", ...settings);
  const world = new World(scenario, { seed: "set", k: 1, fromMs: 0, toMs: 1000, warmUpMs: 0 });
  return world.idcs[0]?.cells[0] as SetCell;
}

test("A set's logic servers serve first come, first served.", () => {
  const cell = set();
  const ready = [0, 0, 0.5, 10].map((atMs) => {
    expect(cell.admitRequest(atMs)).toBe(STATUS_OK);
    return cell.readyMs;
  });
  expect(ready).toEqual([1, 2, 3, 11]);
  expect([cell.entered, cell.refused]).toEqual([4, 0]);
});

test("A request rejected by the set's overload control takes no server.", () => {
  const cell = set("sets.logic.overload.threshold=5ms", "sets.logic.overload.step=50%");
  for (let ms = 0; ms < 10_000; ms++) {
    cell.admitRequest(ms);
    cell.admitRequest(ms + 0.5);
  }
  expect(cell.refused).toBeGreaterThan(5000);
  expect(cell.entered + cell.refused).toBe(20_000);
  expect(cell.parts.logic.arrived).toBe(cell.entered);
});

test("Rungs save their shares of the work, and are taken in order.", () => {
  const cell = set("ladder.dwell=0s");
  const levels = [0, 1, 2, 3].map((second) => {
    cell.degradation.updateRules(1000 * second, 0.99);
    cell.admitRequest(1000 * second + 500);
    const givenUp = (["avatars", "details", "credit"] as const).filter((what) =>
      cell.degradation.isOff(what),
    );
    return [givenUp.length, cell.readyMs - 1000 * second - 500];
  });
  expect(levels.map(([given]) => given)).toEqual([...levels.map(([given]) => given)].sort());
  expect(levels.at(-1)?.[0]).toBe(3);
  expect(levels.at(-1)?.[1]).toBeCloseTo(1 - 0.08 - 0.12 - 0.1, 9);
});

test("The rung that postpones credits stops the consumers, even after a fault has ended.", () => {
  const cell = set("ladder.dwell=0s");
  const stop = vi.spyOn(cell.wallet.queue, "stopConsumers");
  const resume = vi.spyOn(cell.wallet.queue, "resumeConsumers");
  for (const second of [0, 1, 2, 3]) cell.degradation.updateRules(1000 * second, 0.99);
  expect(cell.degradation.isOff("credit")).toBe(true);
  expect(stop).toHaveBeenCalledTimes(1);
  cell.wallet.stopConsumers();
  cell.wallet.resumeConsumers();
  expect(resume).not.toHaveBeenCalled();
  for (const second of [5, 6, 7, 8]) cell.degradation.updateRules(1000 * second, 0.01);
  expect(resume).toHaveBeenCalledTimes(1);
});
