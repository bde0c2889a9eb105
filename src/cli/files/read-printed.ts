import type { z } from "zod";
import { type CheckedScenario, checkReportSchema } from "../../analysis/check/check-report.ts";
import { type MeasuredScale, measuredScaleSchema } from "../../findings/compare/measured-scale.ts";
import { brokenPlaces } from "../../result/json/broken-places.ts";
import { upgradedVerdict } from "../../result/migration/budgets.ts";
import type { Result } from "../../result/result.ts";
import { unlessOfOtherPeriod, unlessOutdated } from "../check/outdated-verdict.ts";
import { InputError } from "../input-error.ts";
import { isOfScenario } from "../same-run.ts";
import { readJson } from "./read-text.ts";

/**
 * The verdicts of `hongbao check --json` on the scenario of a result. If several scenarios of the file simulate the same, it prefers the
 * one with the same budgets.
 *
 * @throws InputError naming the file and what is wrong with it
 */
export async function readChecked(source: string, { scenario, clock }: Result): Promise<CheckedScenario> {
  const { scenarios } = await readOutput(source, checkReportSchema, "check --json");
  const found =
    scenarios.find(({ sha256 }) => sha256 === scenario.sha256) ??
    scenarios.find((checked) => isOfScenario(checked, scenario));
  if (found !== undefined) {
    const verdicts = unlessOfOtherPeriod(found, clock).map(upgradedVerdict);
    if (found.sha256 === scenario.sha256) return { ...found, verdicts };
    return { ...found, verdicts: verdicts.map((verdict) => unlessOutdated(verdict, scenario)) };
  }
  const judged = scenarios.map(({ name }) => `"${name}"`).join(", ");
  throw new InputError(
    `${source} contains verdicts on ${judged || "no scenario"}, expected the scenario of the result, "${scenario.name}", with the same values`,
  );
}

/**
 * The output of `hongbao run --measure-scale --json` for the scenario and scale of a result.
 *
 * @throws InputError naming the file and what is wrong with it
 */
export async function readScaleError(
  source: string,
  { scenario, scale }: Pick<Result, "scenario" | "scale">,
): Promise<MeasuredScale> {
  const measured = await readOutput(source, measuredScaleSchema, "run --measure-scale --json");
  const { name, sha256, k } = measured;
  if (!isOfScenario(measured, scenario) || k !== scale.k)
    throw new InputError(
      `${source} was measured for "${name}" (SHA-256 ${sha256.slice(0, 12)}) at 1/${k}, expected the scenario and the scale of the result, "${scenario.name}" (${scenario.sha256.slice(0, 12)}) at 1/${scale.k}`,
    );
  return measured;
}

/** Reads a file with the JSON output of a command. */
async function readOutput<T>(source: string, schema: z.ZodType<T>, command: string): Promise<T> {
  const { success, data, error } = schema.safeParse(await readJson(source));
  if (success) return data;
  throw new InputError(`${source} is not the output of hongbao ${command}: ${brokenPlaces(error.issues)[0]}`);
}
