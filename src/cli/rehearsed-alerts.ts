import { limitsFor } from "../analysis/ask/alerts/candidates.ts";
import { type FiringAlert, firingAlerts } from "../analysis/ask/alerts/firing.ts";
import { Promtool } from "../analysis/ask/alerts/promtool.ts";
import { withGoals } from "../analysis/experiment/budgets.ts";
import type { Result } from "../result/result.ts";
import { run } from "../run/run.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { RehearsedRun } from "../web/editor/server/protocol.ts";
import { type Arguments, listOption } from "./command.ts";
import { readText } from "./files/read-text.ts";
import { alertInputs } from "./options/alert-inputs.ts";
import { openArchitecture } from "./subject.ts";

/** Finds the alerts of `--alerts` that fire in a rehearsal. Wrong rules are refused before the page opens. */
export async function rehearsedAlerts(
  args: Arguments,
  file: string,
): Promise<((run: RehearsedRun) => Promise<FiringAlert[]>) | undefined> {
  const rules = listOption(args, "alerts");
  if (rules.length === 0) return undefined;
  const read = (text: string): Scenario => withGoals(openArchitecture({ text, name: file }).scenario);
  const { metrics } = read(await readText(file));
  const inputs = { ...(await alertInputs(rules, args, metrics, file)), promtool: new Promtool() };
  await inputs.promtool.check(inputs.rules);
  const attemptLimitsMs = limitsFor(inputs.rules, inputs.metrics);
  const simulate = async (text: string): Promise<Result> => run(read(text), { attemptLimitsMs });
  const healthy = new Map<string, Promise<Result>>();
  return async (rehearsed) => {
    const before = healthy.getOrInsertComputed(rehearsed.healthy, (text) => simulate(text));
    return firingAlerts(await simulate(rehearsed.text), await before, inputs);
  };
}
