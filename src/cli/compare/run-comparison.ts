import type { CheckReport, Policy, Verdict } from "../../analysis/check/check-report.ts";
import { REPLICATIONS_MIN } from "../../analysis/check/limit.ts";
import { atScale } from "../../analysis/execute/at-scale.ts";
import { buildVersion } from "../../analysis/execute/build-version.ts";
import { storingExecutor } from "../../analysis/execute/storing.ts";
import { memoryStore } from "../../analysis/search/memory-store.ts";
import { runsThatCount } from "../../analysis/whole-check/chosen-scale-runs.ts";
import { ExactAllowance } from "../../analysis/whole-check/exact-allowance.ts";
import { withRangeEnds } from "../../analysis/whole-check/judging.ts";
import type { Subject } from "../subject.ts";
import { announcerFor, type RunsContext } from "../with-runs.ts";
import { type JudgedSides, judgeScenarios, reportOn } from "./judge-changed.ts";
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

interface RanComparison extends Pick<JudgedSides, "sides" | "pairs"> {
  /** The options that both sides have. */
  readonly flags: string[];
  /** Undefined if no budget limits a change. */
  readonly report: CheckReport | undefined;
}

/** Runs both sides and judges the change. Verdicts at a chosen scale are confirmed as in a check. Returns undefined after an interruption. */
export async function runComparison(
  { sides: [first, changed], shared }: ScenarioSides,
  { seeds: allSeeds, isSame, withResult, policy }: ComparisonOptions,
  work: RunsContext,
): Promise<RanComparison | undefined> {
  const reusing = storingExecutor(work.executor, memoryStore(), buildVersion());
  const run = async (b: Subject, seedsMax?: number) => {
    const sides = [b.isScaleChosen ? atScale(first, b.window.k ?? 1) : first, b] as const;
    const flags = flagsOfSides({ sides, shared });
    const seeds = allSeeds.slice(0, seedsMax);
    const executor = seedsMax === undefined ? work.executor : reusing;
    const judged = await judgeScenarios(sides, isSame, (runs) =>
      runPairs(sides, { ...work, executor, seeds, withResult, runs, flags: [flags.a, flags.b] }),
    );
    return {
      judged,
      b,
      flags,
      replications: judged?.sides.flatMap(({ replications }) => replications) ?? [],
      // Equal sides have no change that a scale could hide.
      verdicts: isSame ? [] : [...(judged?.verdicts ?? []), ...(judged?.unbroken ?? [])],
      atEnds: judged?.atEnds ?? [],
      isCutShort: judged === undefined,
    };
  };
  const { found, cutShort, choice, settle } = await runsThatCount(changed, {
    ...announcerFor(changed.file, work),
    run,
    scenarios: withRangeEnds(first.scenario, changed.scenario),
    seedsMin: REPLICATIONS_MIN,
    allowance: new ExactAllowance(),
    following: [],
  });
  const { judged, b, flags } = found;
  if (judged === undefined || cutShort !== undefined) return undefined;
  const { sides, pairs, verdicts, unbroken } = judged;
  if (verdicts === undefined) return { sides, pairs, flags: flags.both, report: undefined };
  const inDoubt: Verdict[] = unbroken.map(settle).filter(({ verdict }) => verdict !== "pass");
  const side = { ...b, flags: [...flags.both, ...flags.b], chosenScale: choice };
  return {
    sides,
    pairs,
    flags: flags.both,
    report: reportOn(side, pairs, [...verdicts.map(settle), ...inDoubt], policy),
  };
}
