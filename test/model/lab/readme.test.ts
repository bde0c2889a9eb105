import { expect, test } from "vitest";
import { labTwin, runLab } from "../../../src/run/lab/lab-run.ts";
import { loadAny } from "../../../src/scenario/load.ts";
import { filesOf } from "../../manual/pages.ts";

const EXAMPLES = Object.values(filesOf("scenarios/lab/README.md"));

test.each(EXAMPLES)("An example of the page runs: %s", async (text) => {
  const loaded = loadAny({ text, name: "README.md" });
  if (!loaded.ok || loaded.scenario.kind !== "lab") throw new Error(JSON.stringify(loaded));
  const { complete, stations } = await runLab(labTwin(loaded.scenario, 100));
  expect(complete).toBe(true);
  for (const { figures } of stations) expect(figures["response.mean"]?.estimate).toBeGreaterThan(0);
});
