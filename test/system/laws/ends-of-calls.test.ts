import { afterEach, expect, test, vi } from "vitest";
import type { Simulation } from "../../../src/kernel/simulation.ts";
import { Calls } from "../../../src/model/services/calls.ts";
import type { Tasks } from "../../../src/model/services/tasks.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { randomSystem } from "../../analysis/ask/contradictions/random-system.ts";
import { runWorld, scenarioOf } from "./small-night.ts";

afterEach(() => vi.restoreAllMocks());

/** What `setEnd` would be without the list that leaves out the events of answered calls. */
function withEveryEvent(this: unknown, task: number, untilMs: number): void {
  const { tasks, sim, dueHandler } = this as { tasks: Tasks; sim: Simulation; dueHandler: number };
  tasks.dueMs[task] = untilMs;
  if (untilMs < Number.POSITIVE_INFINITY) sim.post(untilMs, dueHandler, task);
}

test("A call that is answered in time needs no event for its end: with it, random systems have the same figures.", () => {
  let spared = 0;
  for (let seed = 0; seed < 30; seed++) {
    const scenario = scenarioOf(randomSystem(`ends/${seed}`));
    const { events, ...lean } = runWorld(scenario).result;
    const every = vi.spyOn(Calls.prototype, "setEnd").mockImplementation(withEveryEvent);
    const full = runWorld(scenario).result;
    every.mockRestore();
    expect(encodeResult({ ...lean, events: full.events }), `ends/${seed}`).toBe(encodeResult(full));
    spared += full.events - events;
  }
  expect(spared).toBeGreaterThan(10_000);
});
