import type { FiringAlert } from "../analysis/ask/alerts/firing.ts";
import type { Result } from "../result/result.ts";
import type { RehearsedRun } from "../web/editor/server/protocol.ts";
import { type Arguments, listOption } from "./command.ts";
import { readText } from "./files/read-text.ts";
import { architectureReader } from "./files/scenario-reader.ts";
import { alertInputs } from "./options/alert-inputs.ts";

/** Finds the alerts of `--alerts` that fire in a rehearsal. Wrong rules are refused before the page opens. */
export async function rehearsedAlerts(
  args: Arguments,
  file: string,
): Promise<((run: RehearsedRun) => Promise<FiringAlert[]>) | undefined> {
  const rules = listOption(args, "alerts");
  if (rules.length === 0) return undefined;
  const { run } = await import("../run/run.ts");
  const { Promtool } = await import("../analysis/ask/alerts/promtool.ts");
  const { limitsFor } = await import("../analysis/ask/alerts/candidates.ts");
  const { firingAlerts } = await import("../analysis/ask/alerts/firing.ts");
  const read = async (text: string) => (await architectureReader({ text, name: file }))([]);
  const { metrics } = await read(await readText(file));
  const inputs = { ...(await alertInputs({ ...args, rules }, metrics, file)), promtool: new Promtool() };
  await inputs.promtool.check(inputs.rules);
  const attemptLimitsMs = limitsFor(inputs.rules, inputs.metrics);
  const simulate = async (text: string): Promise<Result> => run(await read(text), { attemptLimitsMs });
  const healthy = new Map<string, Promise<Result>>();
  return async (rehearsed) => {
    const before = healthy.get(rehearsed.healthy) ?? simulate(rehearsed.healthy);
    healthy.set(rehearsed.healthy, before);
    return firingAlerts(await simulate(rehearsed.text), await before, inputs);
  };
}
