import * as fc from "fast-check";
import { test } from "vitest";
import { anyWorld } from "./any-world.ts";
import { expectLawful, expectToTheFen } from "./expect-lawful.ts";
import { runWorld } from "./small-night.ts";

test("no random scenario violates an invariant, and its money adds up at any time", async () => {
  await fc.assert(
    fc.property(anyWorld, (scenario) => {
      const { world, result } = runWorld(scenario, { sliceMs: 20_000, each: expectToTheFen });
      expectLawful(world, result);
    }),
    { numRuns: 20, seed: 20150218, endOnFailure: true },
  );
});
