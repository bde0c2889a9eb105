import * as fc from "fast-check";
import { expect, test } from "vitest";
import { World } from "../../../src/model/world.ts";
import { resultSchema } from "../../../src/result/result.ts";
import { collect } from "../../../src/run/collect/collect.ts";
import { recordConsistency } from "../../../src/run/record-consistency.ts";
import { violatedInvariants } from "../../../src/run/violated-invariants.ts";
import { anyWorld } from "./any-world.ts";

/** Has a world ask after every event whether to leave off, not only now and then. */
function askAlways(world: World): void {
  const { engine } = world.federation.district(0) as unknown as { engine: { fired: number; lookAt: number } };
  let lookAt = engine.fired + 1;
  Object.defineProperty(engine, "lookAt", {
    get: () => lookAt,
    set: () => {
      lookAt = engine.fired + 1;
    },
  });
}

test("a run that is stopped between any two events violates no invariant, and its money adds up", async () => {
  await fc.assert(
    fc.property(anyWorld, fc.integer({ min: 1, max: 5000 }), (scenario, events) => {
      const { to, begin, drain, seed, scale: k } = scenario.run;
      const world = new World(scenario, { seed, k, fromMs: begin, toMs: to, warmUpMs: 0 });
      recordConsistency(world);
      askAlways(world);
      let wait = events;
      let left = wait;
      while (!world.runUntil(to + drain, () => --left <= 0)) {
        wait *= 4;
        left = wait;
        world.finish();
        const { snapshot } = world;
        const result = collect(snapshot, ["interrupted"], "0.0.0");
        expect(violatedInvariants(snapshot, result)).toEqual([]);
        expect(result.money.violations).toEqual([]);
        expect(resultSchema.safeParse(result).error).toBe(undefined);
      }
    }),
    { numRuns: 3, seed: 1, endOnFailure: true },
  );
});
