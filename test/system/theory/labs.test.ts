import { expect, test } from "vitest";
import { labTwin, runLab } from "../../../src/run/lab/lab-run.ts";
import type { LabScenario } from "../../../src/scenario/lab/lab-scenario.ts";
import { exactLabs, readLab } from "./lab-cases.ts";

/** Labs whose warm-up takes long, and whose values a few replications tell. */
const SURE_SOON = ["retry-storm", "two-choices", "late-answers", "uncorrelated-shedding"];

/** Of all customers a hundredth, in few replications: each of these has a start and a warm-up to pay for. */
function twin(name: string): LabScenario {
  const lab = readLab(name);
  const { run } = lab;
  const replications = SURE_SOON.includes(name) ? 12 : 30;
  const fewer = run.replications > 60 ? run : { ...run, requests: 2 * run.requests, replications };
  return labTwin({ ...lab, run: fewer }, 100);
}

/**
 * Short twins of the gallery's labs: every exact value within the estimate's 99.99 % interval, and that within the
 * tolerance, which is wider only by what fewer customers cost. At full length: npm run study. How often that
 * fails by chance: scenarios/lab/README.md.
 */
test.each(exactLabs())("a twin a hundred times as short of %s meets its exact values", async (name) => {
  const { exact, complete } = await runLab(twin(name));
  expect(complete).toBe(true);
  expect(exact.filter(({ verdict }) => verdict !== "holds")).toEqual([]);
});

/** Exact recursion for the transient of M/M/1. */
test("the first ten customers of a day wait 1.1515 s on average", async () => {
  const set = ["run.requests=10", "run.replications=1k", "exact.0.is=1.1515s", "exact.0.tolerance=25%"];
  const [known] = (await runLab(readLab("first-100", set))).exact;
  expect(known).toMatchObject({ verdict: "holds" });
});
