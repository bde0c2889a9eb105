import type { AlertInputs } from "../../analysis/ask/alerts/alerts.ts";
import { readSeries } from "../../analysis/ask/alerts/conditions.ts";
import { Metrics, metricsOf, readMetrics } from "../../analysis/ask/alerts/metrics.ts";
import { readRules } from "../../analysis/ask/alerts/rules.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { duration, isQuantity } from "../../scenario/units/unit.ts";
import { type Arguments, listOption, refuseOptions, textOption } from "../command.ts";
import { EVERY } from "../defaults.ts";
import { readText } from "../files/read-text.ts";
import { InputError } from "../input-error.ts";

const SHORTEST_MS = 3000;

/**
 * What a question about alerts needs.
 *
 * @param named the metrics that the scenario names, and the scenario's file
 * @throws InputError for a wrong option or file
 */
export async function alertInputs(
  ruleFiles: readonly string[],
  args: Arguments,
  named: Scenario["metrics"],
  scenarioFile: string,
): Promise<Omit<AlertInputs, "promtool">> {
  if (ruleFiles.length === 0)
    throw new InputError(
      "the question alerts needs a file with alerting rules, as in: hongbao ask shop.yaml alerts rules.yml",
    );
  const every = textOption(args, "every");
  const everyS = (every === undefined ? EVERY : [every]).map((text) => {
    const everyMs = duration.parse(text);
    if (!isQuantity(everyMs) || everyMs < SHORTEST_MS || everyMs % SHORTEST_MS !== 0)
      throw new InputError(`--every: found "${text}", expected a multiple of 3 s, such as 30s`);
    return everyMs / 1000;
  });
  const read = async (file: string) => ({ file, text: await readText(file) });
  const rules = readRules(await Promise.all(ruleFiles.map(read)));
  const [own, saved] = ["metrics", "series"].map((name) => textOption(args, name));
  return {
    rules,
    metrics: new Metrics(
      new Map([
        ...metricsOf(named ?? {}, () => `${scenarioFile}: metrics`),
        ...(own === undefined ? [] : readMetrics(await read(own))),
      ]),
    ),
    saved: saved === undefined ? undefined : readSeries(await read(saved)),
    everyS,
  };
}

/** @throws InputError if another question gets files or options of this one */
export function refuseAlertInputs(args: Arguments, question: string): void {
  const [rules] = listOption(args, "rules");
  if (rules !== undefined)
    throw new InputError(`unexpected argument "${rules}": only the question alerts reads rules`);
  refuseOptions(args, ["metrics", "series", "every"], `only for the question alerts, not for ${question}`);
}
