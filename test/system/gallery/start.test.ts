import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LOOKS } from "../../../src/analysis/check/limit.ts";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { ROOT } from "../../house/sources.ts";
import { verdictsOf } from "./judged.ts";

/** The festival's faults are active, so it has a test of its own. */
const FILES = readdirSync(join(ROOT, "scenarios/start"))
  .filter((file) => file !== "festival.yaml")
  .map((file) => `start/${file}`);
/** The time around the fault, which begins after two minutes [ms]. */
const AROUND = { fromMs: 100_000, toMs: 165_000 };

function scenarioOf(file: string, ...set: string[]) {
  const loaded = loadScenario({ file: join(ROOT, "scenarios", file) }, { set });
  if (!loaded.ok) throw new Error(loaded.problems.map(({ found }) => found).join("; "));
  return loaded.scenario;
}

// One run stands for all seeds: the ticket sale's worst of the first five. `test/study/gallery.study.ts` runs the whole checks.
test.each([...FILES, "ticket-sale.yaml"])(
  "%s meets its goals, with enough requests for a check to pass",
  async (file) => {
    const verdicts = await verdictsOf(scenarioOf(file, "run.seed=1/3"), LOOKS);
    expect(new Set(Object.values(verdicts))).toEqual(new Set(["pass"]));
  },
);

test.each(FILES)("%s misses a goal when its fault is tried", async (file) => {
  const { goals = [] } = await run(scenarioOf(file, "faults.0.off=false"), AROUND);
  expect(goals.map(({ isKept }) => isKept)).toContain(false);
});
