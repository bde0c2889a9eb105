import { hasIncrease } from "../../analysis/check/baseline/judge-increases.ts";
import type { CheckReport, Judged, Policy } from "../../analysis/check/check-report.ts";
import type { Side } from "../../analysis/check/compare/compare-sides.ts";
import { type ChangeOptions, judgeChanges } from "../../analysis/check/compare/judge-changes.ts";
import type { Limit } from "../../analysis/check/limit.ts";
import { budgetFigure } from "../../result/figures/budget-figures.ts";
import { type Figure, type Replication, wholeFigure } from "../../result/figures/figure.ts";
import { simulationHash } from "../../result/simulation-hash.ts";
import { limitsOf } from "../../scenario/budgets/limits-of.ts";
import { separateFigures, withBudgetsOf } from "../../scenario/budgets/with-budgets-of.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { checkedScenario, reportOf } from "../check/check-scenarios.ts";
import type { Runnable } from "../engine.ts";
import type { ScenarioSides } from "./scenario-sides.ts";

/**
 * Checks the change from A to B against the budgets of B.
 *
 * @param a runs that measured the budgets of B
 */
function judgeSides(
  side: Runnable,
  a: readonly Replication[],
  b: readonly Replication[],
  policy: Policy,
  options: ChangeOptions,
): CheckReport {
  const verdicts = judgeChanges(side.limits, a, b, options);
  const ran = { replications: [...b], interrupted: false, error: null };
  return reportOf([checkedScenario(side, ran, verdicts, policy)], [b.length]);
}

const NOT_HELD = "a result does not contain this metric: compare the scenarios instead";

/**
 * Checks the change against the budgets stored in the results of B, as far as results contain their figures. Returns undefined if no
 * budget limits a change.
 */
export function judgeResults(
  [a, b]: readonly [Side, Side],
  pairs: { a: readonly Replication[]; b: readonly Replication[]; paired: boolean },
  policy: Policy,
): CheckReport | undefined {
  const scenario = b.scenario.resolved as AnyScenario;
  const limits = Array.isArray(scenario.budgets) ? limitsOf(scenario) : [];
  const changeLimits = limits.filter(hasIncrease);
  if (changeLimits.length === 0) return undefined;
  const figureIds = new Set(pairs.b.flatMap(({ figures }) => figures.map(({ id }) => id)));
  const missing = changeLimits.filter(({ inEveryRun = "" }) => !figureIds.has(inEveryRun));
  const withBudgetFigures = (runs: readonly Replication[]) =>
    runs.map((run) => ({
      ...run,
      budgets: changeLimits.flatMap((limit) => budgetFigureOf(limit, run, figureIds)),
    }));
  const { file, sha256, k } = b.about;
  const simulation = simulationHash(scenario);
  const side: Runnable = {
    file,
    scenario,
    sha256,
    simulation,
    limits,
    places: [],
    flags: [],
    window: k === null ? {} : { k },
  };
  const report = judgeSides(side, withBudgetFigures(pairs.a), withBudgetFigures(pairs.b), policy, {
    isSame:
      pairs.paired && simulation === simulationHash(a.scenario.resolved) && a.about.engine === b.about.engine,
    misfits: new Map(missing.map(({ id }) => [id, NOT_HELD])),
    ofSeeds: (seeds) => `results of ${seeds} seeds`,
  });
  // A result does not name the scenario's file, so there is no command to repeat a run.
  const withoutReplay = (verdict: Judged) => ({ ...verdict, replay: null });
  return {
    ...report,
    scenarios: report.scenarios.map((checked) => ({
      ...checked,
      verdicts: checked.verdicts.map(withoutReplay),
    })),
  };
}

/** The figure that a budget limits, with the budget's id. It has no data if results do not contain it. */
function budgetFigureOf(
  { id, inEveryRun, measures }: Limit,
  { figures }: Replication,
  figureIds: ReadonlySet<string>,
): Figure[] {
  if (inEveryRun !== undefined && figureIds.has(inEveryRun))
    return figures.filter((figure) => figure.id === inEveryRun).map((figure) => ({ ...figure, id }));
  const text = String(measures?.figure);
  // Figures of labs without a unit of their own are times.
  const { unit, better } = budgetFigure(text) ?? { unit: "ms", better: "less" };
  const about = { id, text, unit, better };
  return [wholeFigure(about, { fromMs: 0, toMs: 0 }, [])];
}

interface JudgedSides {
  sides: [Side, Side];
  /** The verdicts on the change; undefined if no budget of B limits a change, or nothing was run. */
  report: CheckReport | undefined;
}

/**
 * Runs both sides and judges the change. The runs of A also measure the figures that the budgets of B limit.
 *
 * @param isSame whether both sides simulate the same: then one run serves both
 * @param run runs these scenarios: one for each side, or one for both
 */
export async function judgeScenarios(
  { sides: [a, b], flags }: ScenarioSides,
  isSame: boolean,
  policy: Policy,
  run: (runs: readonly AnyScenario[]) => Promise<[Side, Side] | undefined>,
): Promise<JudgedSides | undefined> {
  const changeBudgets = b.limits.flatMap((limit, i) =>
    hasIncrease(limit) ? (b.scenario.budgets[i] ?? []) : [],
  );
  const { scenario, misfits } = withBudgetsOf(a.scenario, changeBudgets as AnyScenario["budgets"]);
  const ran = await run(isSame ? [b.scenario] : [scenario, b.scenario]);
  if (ran === undefined) return undefined;
  const [ranA, ranB] = ran;
  const { own: runsOfA, also: runsForB } = separateFigures(ranA.replications);
  const sides: [Side, Side] = [{ ...ranA, replications: runsOfA }, ranB];
  if (changeBudgets.length === 0 || ranB.replications.length === 0) return { sides, report: undefined };
  const side = { ...b, flags: [...flags, ...b.flags] };
  const report = judgeSides(side, isSame ? ranB.replications : runsForB, ranB.replications, policy, {
    isSame,
    misfits: new Map([...misfits].map(([id, why]) => [id, `side A cannot measure it: ${why}`])),
    ofSeeds: (seeds) => `--seeds ${seeds}`,
  });
  return { sides, report };
}
