import type { Policy } from "../../analysis/check/check-report.ts";
import { withCloseEnds } from "../../analysis/check/close-verdict.ts";
import { runsThatCount } from "../../analysis/whole-check/chosen-scale-runs.ts";
import { announcerFor, type RunsContext } from "../with-runs.ts";
import { judgeScenarios } from "./judge-changed.ts";
import { runPairs } from "./run-pairs.ts";
import { type ScenarioSides, sidesAtScale } from "./scenario-sides.ts";

interface ComparisonOptions {
  readonly seeds: readonly string[];
  /** Whether both sides simulate the same. */
  readonly isSame: boolean;
  /** Whether the first result of each side is wanted, for charts. */
  readonly withResult: boolean;
  readonly policy: Policy;
}

/** Runs both sides and judges the change. A chosen scale is made finer for both sides, as in a check. `judged` is undefined after an interruption. */
export async function runComparison(scenarios: ScenarioSides, options: ComparisonOptions, work: RunsContext) {
  const [, changed] = scenarios.sides;
  if (!changed.isScaleChosen) return runOnce(scenarios, options, work);
  const { found } = await runsThatCount(
    changed,
    (k) => runOnce(sidesAtScale(scenarios, k), options, work),
    announcerFor(changed.file, work),
  );
  return found;
}

async function runOnce(
  scenarios: ScenarioSides,
  { seeds, isSame, withResult, policy }: ComparisonOptions,
  work: RunsContext,
) {
  const judged = await judgeScenarios(scenarios, isSame, policy, (runs) =>
    runPairs(scenarios.sides, { seeds, withResult, runs, ...work }),
  );
  const verdicts = judged?.report?.scenarios.flatMap((scenario) => scenario.verdicts) ?? [];
  return {
    judged,
    flags: scenarios.flags,
    replications: judged?.sides.flatMap(({ replications }) => replications) ?? [],
    verdicts: withCloseEnds(verdicts, judged?.atEnds ?? [], scenarios.sides[1].scenario),
    isCutShort: judged === undefined,
  };
}
