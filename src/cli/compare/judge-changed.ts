import { hasIncrease } from "../../analysis/check/baseline/judge-increases.ts";
import type { CheckReport, Policy, Verdict } from "../../analysis/check/check-report.ts";
import type { Side } from "../../analysis/check/compare/compare-sides.ts";
import { judgeChanges, unbrokenLimits } from "../../analysis/check/compare/judge-changes.ts";
import type { PairedRuns } from "../../analysis/check/compare/metric-pairs.ts";
import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { simulationHash } from "../../result/simulation-hash.ts";
import { limitsOf } from "../../scenario/budgets/limits-of.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { separateFigures, withBudgetsOf } from "../../scenario/checks/with-budgets-of.ts";
import { workRangeOf } from "../../scenario/reasoning/flow/work-range.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { type Recorded, reportOnChange } from "../check/check-scenarios.ts";
import type { Subject } from "../subject.ts";
import { storedLimits } from "./figures-of-result.ts";

/** The runs of both sides with the budgets of B, and the verdicts on the change; no report if no budget limits one, or nothing was run. */
export interface JudgedPairs {
  pairs: PairedRuns & { paired: boolean };
  report: CheckReport | undefined;
}

/** The runs of two scenarios, and their verdicts. */
export interface JudgedSides extends Pick<JudgedPairs, "pairs"> {
  readonly sides: [Side, Side];
  /** On the changes, and on the limits that B no longer meets. Undefined if no budget limits a change. */
  readonly verdicts: Verdict[] | undefined;
  /** The other limits (`max` and `min`). They are not reported. */
  readonly unbroken: Verdict[];
  /** Both kinds of verdicts at the ends of a `workRange`. */
  readonly atEnds: Verdict[];
}

export function reportOn(
  side: Recorded,
  { b }: PairedRuns,
  verdicts: readonly Verdict[],
  policy: Policy,
): CheckReport {
  const ran = { replications: [...b], interrupted: false, error: null };
  return reportOnChange(side, ran, verdicts, policy, b.length);
}

const NOT_HELD = "a result does not contain this metric: compare the scenarios instead";

/** Checks the change against the budgets stored in the results of B, as far as results contain their figures. */
export function judgeResults(
  [a, b]: readonly [Side, Side],
  runs: JudgedPairs["pairs"],
  policy: Policy,
): JudgedPairs {
  const scenario = b.scenario.resolved as AnyScenario;
  const limits = storedLimits(scenario);
  if (!limits.some(hasIncrease)) return { pairs: runs, report: undefined };
  const missing = [...runs.a, ...runs.b].flatMap(({ budgets }) =>
    budgets.filter(({ parts }) => parts.length === 0),
  );
  const pairs = { ...runs, misfits: new Map(missing.map(({ id }) => [id, NOT_HELD])) };
  const { file, sha256, k } = b.about;
  const simulation = simulationHash(scenario);
  const side: Recorded = {
    file,
    scenario,
    sha256,
    overrides: [],
    flags: [],
    window: k === null ? {} : { k },
  };
  const verdicts = judgeChanges(limits, pairs, {
    isSame:
      pairs.paired && simulation === simulationHash(a.scenario.resolved) && a.about.engine === b.about.engine,
    ofSeeds: (seeds) => `results of ${seeds} seeds`,
  });
  const report = reportOn(side, pairs, verdicts, policy);
  // A result does not name the scenario's file, so there is no command to repeat a run.
  const scenarios = report.scenarios.map((checked) => ({
    ...checked,
    verdicts: checked.verdicts.map((verdict) => ({ ...verdict, replay: null })),
  }));
  return { pairs, report: { ...report, scenarios } };
}

/** Runs scenarios: one for each side, or one for both. Returns undefined if interrupted. */
type RunSides = (runs: readonly AnyScenario[]) => Promise<[Side, Side] | undefined>;

/**
 * Runs both sides and judges the change. Each of the returned sides has the figures of its own budgets.
 *
 * @param isSame whether both sides simulate the same: then one run serves both
 */
export async function judgeScenarios(
  [a, b]: readonly [Subject, Subject],
  isSame: boolean,
  run: RunSides,
): Promise<JudgedSides | undefined> {
  const ran = await runBoth(a.scenario, b.scenario, isSame, run);
  if (ran === undefined) return undefined;
  const limits = limitsOf(b.scenario);
  if (!limits.some(hasIncrease) || ran.pairs.b.length === 0)
    return { ...ran, verdicts: undefined, unbroken: [], atEnds: [] };
  const judge = (pairs: PairedRuns) =>
    judgeChanges(limits, pairs, { isSame, ofSeeds: (seeds) => `--seeds ${seeds}` });
  let verdicts = judge(ran.pairs);
  const [rangeOfA, rangeOfB] = [a, b].map(({ scenario }) => {
    const architecture = architectureOf(scenario);
    return architecture && workRangeOf(architecture);
  });
  const range = rangeOfB ?? rangeOfA;
  const atEnds: Verdict[] = [];
  // As in a check, a pass must hold at both ends of the fitted work.
  if (range !== undefined && !isSame && verdicts.some(({ verdict }) => verdict === "pass"))
    for (const end of [0, 1]) {
      const atEnd = await runBoth(
        rangeOfA?.ends[end] ?? a.scenario,
        rangeOfB?.ends[end] ?? b.scenario,
        false,
        run,
      );
      if (atEnd === undefined) return undefined;
      const others = judge(atEnd.pairs);
      atEnds.push(...others, ...unbrokenLimits(limits, atEnd.pairs, others));
      verdicts = verdicts.map((own, i) =>
        own.verdict !== "pass" || others[i]?.verdict === "pass"
          ? own
          : { ...own, verdict: "undecided", why: range.why },
      );
    }
  return { ...ran, verdicts, unbroken: unbrokenLimits(limits, ran.pairs, verdicts), atEnds };
}

/** Each run has the budgets of both sides, so that a limit that lengthens the drain does so for both. */
async function runBoth(a: AnyScenario, b: AnyScenario, isSame: boolean, run: RunSides) {
  const { scenario, misfits } = withBudgetsOf(a, b);
  const ran = await run([...(isSame ? [] : [scenario]), withBudgetsOf(b, a).scenario]);
  if (ran === undefined) return undefined;
  const { own, also } = separateFigures(ran[0].replications);
  const [ofA, asInB] = isSame ? [also, own] : [own, also];
  const ofB = separateFigures(ran[1].replications).own;
  const isOnlyInA = (figure: Figure) =>
    b.budgets.every(({ id, severity }) => id !== budgetIdOf(figure) || severity === "off");
  const sides: [Side, Side] = [
    { ...ran[0], replications: ofA },
    { ...ran[1], replications: ofB },
  ];
  const pairs = {
    a: ofA.map((run, i) => ({
      ...run,
      budgets: [...(asInB[i]?.budgets ?? []), ...run.budgets.filter(isOnlyInA)],
    })),
    b: ofB,
    paired: true,
    misfits: new Map(isSame ? [] : [...misfits].map(([id, why]) => [id, `side A cannot measure it: ${why}`])),
  };
  return { sides, pairs };
}
