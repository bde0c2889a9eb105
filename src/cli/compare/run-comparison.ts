import type { Policy } from "../../analysis/check/check-report.ts";
import { withCloseEnds } from "../../analysis/check/close-verdict.ts";
import { atScale } from "../../analysis/execute/valid-scale.ts";
import { runsThatCount } from "../../analysis/whole-check/chosen-scale-runs.ts";
import type { Subject } from "../subject.ts";
import { announcerFor, type RunsContext } from "../with-runs.ts";
import { judgeScenarios } from "./judge-changed.ts";
import { runPairs } from "./run-pairs.ts";
import { flagsOfSides, type ScenarioSides } from "./scenario-sides.ts";

interface ComparisonOptions {
  readonly seeds: readonly string[];
  /** Whether both sides simulate the same. */
  readonly isSame: boolean;
  /** Whether the first result of each side is wanted, for charts. */
  readonly withResult: boolean;
  readonly policy: Policy;
}

/** Runs both sides and judges the change. A chosen scale is made finer for both sides, as in a check. `judged` is undefined after an interruption. */
export async function runComparison(
  { sides: [first, changed], shared }: ScenarioSides,
  { seeds, isSame, withResult, policy }: ComparisonOptions,
  work: RunsContext,
) {
  const run = async (b: Subject) => {
    const sides = [b.isScaleChosen ? atScale(first, b.window.k ?? 1) : first, b] as const;
    const flags = flagsOfSides({ sides, shared });
    const judged = await judgeScenarios(sides, [...flags.both, ...flags.b], isSame, policy, (runs) =>
      runPairs(sides, { seeds, withResult, runs, flags: [flags.a, flags.b], ...work }),
    );
    const verdicts = judged?.report?.scenarios.flatMap((scenario) => scenario.verdicts) ?? [];
    return {
      judged,
      flags: flags.both,
      replications: judged?.sides.flatMap(({ replications }) => replications) ?? [],
      verdicts: withCloseEnds(verdicts, judged?.atEnds ?? [], b.scenario),
      isCutShort: judged === undefined,
    };
  };
  return (await runsThatCount(changed, run, announcerFor(changed.file, work))).found;
}
