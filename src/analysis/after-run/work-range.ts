import { judgementOf } from "../../findings/judgement.ts";
import type { Result } from "../../result/result.ts";
import { run } from "../../run/run.ts";
import type { RunOptions } from "../../run/run-options.ts";
import { workRangeOf } from "../../scenario/reasoning/flow/work-range.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/**
 * Simulates a scenario. If measurements do not tell exactly how much work its requests are, it also simulates the least and the most work.
 * There is no verdict if these runs give another one.
 */
export async function runWithWorkRange(scenario: Scenario, options: RunOptions): Promise<Result> {
  const result = await run(scenario, options);
  const range = workRangeOf(scenario);
  if (range === undefined || !result.complete) return result;
  const { onProgress: _, ...silent } = options;
  const verdict = verdictText(result);
  for (const end of range.ends)
    if (verdictText(await run(end, silent)) !== verdict) return { ...result, undecided: range.why };
  return result;
}

/** Whether a run failed, and the goals that it missed. */
function verdictText(result: Result): string {
  const missed = (result.goals ?? []).flatMap(({ id, isKept }) => (isKept === false ? id : []));
  return [judgementOf(result).tone === "bad", ...missed].join();
}
