import { sum } from "d3-array";
import { hasIncrease } from "../../analysis/check/baseline/judge-increases.ts";
import { isOn, traitsOf } from "../../result/figures/budget-figures.ts";
import { type Figure, wholeFigure } from "../../result/figures/figure.ts";
import type { Measures } from "../../result/figures/measures.ts";
import { standardFigures } from "../../result/figures/standard-figures.ts";
import type { LabResult } from "../../result/lab/lab-result.ts";
import { labResultFigures } from "../../result/lab/lab-result-figures.ts";
import type { Result } from "../../result/result.ts";
import { withErrors } from "../../run/observe/with-errors.ts";
import { limitsOf } from "../../scenario/budgets/limits-of.ts";
import { type AnyBudget, measuresOf } from "../../scenario/budgets/measures-of.ts";
import type { AnyScenario, Budget, Scenario } from "../../scenario/scenario.ts";

/** The figures by which a result can be compared with others of its kind. */
export function figuresOfResult(result: Result | LabResult): Figure[] {
  return result.format === "hongbao-lab-result" ? labResultFigures(result) : standardFigures(result);
}

/**
 * The figures of a scenario's budgets on a change, as far as a result has their data. The others have no parts.
 *
 * @param standard the result's standard figures
 */
export function budgetsOfResult(
  result: Result | LabResult,
  standard: readonly Figure[],
  scenario: AnyScenario,
): Figure[] {
  return storedLimits(scenario).flatMap((limit, i): Figure[] => {
    if (!hasIncrease(limit)) return [];
    const budget = scenario.budgets[i] as AnyBudget;
    const { id, figure: text } = budget;
    const measures = measuresOf(budget, scenario);
    const found = standard.find((figure) => figure.id === limit.inEveryRun);
    const figure =
      found && result.format !== "hongbao-lab-result"
        ? asBudget(found, budget as Budget, measures, result)
        : found;
    // Figures of labs without a unit of their own are times.
    const { unit, better } = traitsOf({ figure: text }) ?? { unit: "ms", better: "less" };
    return [
      { ...(figure ?? wholeFigure({ id, text, unit, better }, { fromMs: 0, toMs: 0 }, [])), id, measures },
    ];
  });
}

/** The budgets of a result's scenario. An older result may have no list of them. */
export const storedLimits = (scenario: AnyScenario) =>
  Array.isArray(scenario.budgets) ? limitsOf(scenario) : [];

/** A standard figure with the losses that a budget counts; undefined if a result does not tell them. */
function asBudget(
  standard: Figure,
  budget: Budget,
  { losses }: Measures,
  result: Result,
): Figure | undefined {
  const why = (result.scenario.resolved as Pick<Scenario, "doubts">).doubts?.[0] ?? budget.doubt;
  const figure = {
    ...standard,
    ...(why !== undefined && { unsettled: { why, endless: false } }),
    figure: budget.figure,
    samplesMin: Math.max(standard.samplesMin, budget.samples ?? 0),
  };
  if (isOn(budget, "message age", "peak") && losses?.kinds.length && result.books?.[budget.queue]?.missing)
    return undefined;
  const responses = figure.parts[0]?.slices[0];
  if (!isOn(budget, "response time", "quantile") || responses?.kind !== "times") return figure;
  const { refused, failed, inFlight } = result.simulated[budget.step];
  const lostOutside = budget.clock === "service" ? (failed.carrier ?? 0) : 0;
  const errors = {
    refused: sum(Object.values(refused)),
    failed: sum(Object.values(failed)) + inFlight - lostOutside,
  };
  const times = withErrors(responses, errors, losses, false);
  return {
    ...figure,
    errorsCountAsMs: times.unanswered ? losses?.asMs : undefined,
    parts: [{ part: "", slices: [times] }],
  };
}
