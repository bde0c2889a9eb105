import { join } from "node:path";
import { askedSchema } from "../../result/ask/asked.ts";
import { engineVersion } from "../../result/engine-version.ts";
import { allFailures, surveyedFailures } from "../../scenario/reasoning/failures/catalogue.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { scenarioHash } from "../../scenario/write/canonical.ts";
import { readJson } from "./read-text.ts";

/** The folder for the result of `--only`: a subfolder, if it would replace a whole survey of the same scenario and version. */
export async function folderForSomeFailures(folder: string, scenario: Scenario): Promise<string> {
  const { data } = askedSchema.safeParse(
    await readJson(join(folder, "failures.json")).catch(() => undefined),
  );
  if (data?.engine.version !== engineVersion() || data.scenario.sha256 !== scenarioHash(scenario))
    return folder;
  const { rows = [], notRun = [] } = data.failures ?? {};
  const stored = new Set([...rows, ...notRun].map(({ id }) => id));
  const isWhole = surveyedFailures(allFailures(scenario)).every(({ id }) => stored.has(id));
  return isWhole ? join(folder, "only") : folder;
}
