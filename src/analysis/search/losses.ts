import { isOn } from "../../result/figures/budget-figures.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { LossLimit } from "../../run/run-options.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { reportedSteps } from "../../scenario/steps.ts";
import { SEEDS } from "./base-run.ts";
import { TrialOutcome } from "./outcome.ts";
import type { Trials } from "./trials.ts";

/** Safety factor on the number of requests: the run to be stopped may have this many times the requests of the complete run. */
const MARGIN = 1.5;

/**
 * Losses after which an availability goal is certainly missed, so that a run may end early.
 *
 * @param before a complete run, for the number of requests
 */
export function lossLimitsOf(scenario: Scenario, before: TrialOutcome): LossLimit[] {
  const allSteps = reportedSteps(scenario);
  return scenario.budgets.flatMap((budget) => {
    if (!isOn(budget, "responses", "share") || budget.min === undefined || budget.severity !== "error")
      return [];
    const { id, min, steps: of, when, slices, regions, carriers, judge, answers } = budget;
    const isPartial =
      [when, slices, regions, carriers].some((restriction) => restriction !== undefined) ||
      judge !== "together";
    if (isPartial || answers === "full" || of === "won" || of === "packets") return [];
    const steps =
      typeof of === "string"
        ? allSteps.flatMap(({ name, core }) => (core || of === "whole" ? [name] : []))
        : of;
    const offered = steps.reduce((sum, step) => sum + before.affectedCount("asked", step), 0);
    return [{ goal: id, steps: [...steps], unanswered: Math.max(1, MARGIN * (1 - min) * offered) }];
  });
}

/** Loss limits if only one goal is of interest. With several, a run that ends early would leave the others open. */
export function lossesOfOne(
  goals: readonly string[],
  ...args: Parameters<typeof lossLimitsOf>
): readonly LossLimit[] {
  return goals.length === 1 ? lossLimitsOf(...args).filter(({ goal }) => goal === goals[0]) : [];
}

/**
 * Runs the unchanged scenario with several seeds. Long runs with other seeds end once the goal is missed. Short runs are complete, so that a
 * changed run compares with the unchanged run of its own seed.
 *
 * @param overrides turn the scenario into the baseline of a question
 */
export async function ownOutcome(
  trials: Trials,
  scenario: Scenario,
  overrides: Overrides = [],
): Promise<TrialOutcome> {
  const { k } = trials.setup.window;
  const first = await trials.runOne({ overrides, k, seeds: 1 });
  const until = first.isShort ? [] : lossesOfOne(first.goalsThatAre("missed"), scenario, first);
  const own = await trials.runOne({ overrides, k, seeds: SEEDS, until });
  return withMissesOfRun(own, scenario, trials.setup.oftenMissed);
}

/** A goal that `hongbao run` calls missed counts as missed whatever other seeds show, because that run is what the user asks about. */
export function withMissesOfRun(
  own: TrialOutcome,
  scenario: Scenario,
  oftenMissed: readonly string[] = [],
): TrialOutcome {
  const missedInRun = [
    ...own.missedInRun,
    ...own.goalsMissedIn(0).filter((goal) => oftenMissed.includes(goal)),
  ];
  const readings = [...own.readings].map(
    ([goal, all]) =>
      [
        goal,
        missedInRun.includes(goal) && own.stateOf(goal) === "borderline" ? all.slice(0, 1) : all,
      ] as const,
  );
  return new TrialOutcome(own.trial, scenario, own.replications, new Map(readings));
}
