import { expect, test } from "vitest";
import { comparedWithDirectRuns } from "../../analysis/ask/recovery-limit/compared-with-direct-runs.ts";
import { randomSystem } from "./recovery-limit.ts";
import { scenarioOf } from "./small-night.ts";

test.each(["a", "c", "e"])(
  "For the random system %s, a direct run on each side of the limit agrees with the answer.",
  async (name) => {
    const found = await comparedWithDirectRuns((overrides) => scenarioOf(randomSystem(name), overrides));
    expect(found?.below ?? true).toBe(true);
    expect(found?.above ?? false).toBe(false);
    expect(found?.limit.isBelowSure || found?.limit.isAboveSure).toBe(true);
  },
);
