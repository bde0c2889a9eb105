import type { WorldOptions } from "../model/world.ts";
import { figureHas } from "../result/figures/budget-figures.ts";
import { asksForGood, type Figure } from "../result/figures/figure.ts";
import type { Goal, Result } from "../result/result.ts";
import { bearsOn, untestedIn, untestedText } from "../scenario/reasoning/tested/untested.ts";
import { withoutPartsGivenUp } from "../scenario/rungs.ts";
import type { Budget, Scenario } from "../scenario/scenario.ts";
import { assumptionsOfPass } from "./assumed/assumed.ts";
import { goalsOf, withoutVerdict } from "./budgets.ts";
import type { Doubt } from "./left-open/doubt.ts";
import { missOf } from "./miss/miss.ts";
import { missedAlone } from "./missed-alone.ts";
import { observeBudget } from "./observe/observe.ts";
import type { ObservedRun } from "./observe/observed.ts";
import { steadyOverload } from "./settling/overload.ts";
import { burstRunsOut } from "./settling/quota.ts";
import { scaleDownDoubt } from "./settling/scale-down.ts";
import { Waits } from "./settling/waits.ts";
import { isCutByDrain, whyOpen } from "./why-open.ts";

/** What a run shows besides its metrics, and can keep a budget from being met. */
interface Reservations {
  /** Why a longer run would be worse. */
  readonly overload: Doubt | undefined;
  /** Like `overload`, without the overloads that no request waits for. */
  readonly overloadOfRequests: Doubt | undefined;
  readonly waits: Waits;
  /** Faults that act on nothing, and budgets that measure nothing. */
  readonly gaps: ReturnType<typeof untestedIn>;
}

/**
 * Adds the verdicts on a scenario's budgets to the result of its run. It measures each budget's metric, adds any doubt that keeps the metric
 * from passing, and compares the metric with the budget's limit.
 *
 * @param withMisses whether to find out when, for whom and where a budget was missed
 */
export function judgeRun(
  scenario: Scenario,
  worldOptions: WorldOptions,
  run: ObservedRun,
  withMisses: boolean,
): { result: Result; budgets: Figure[] } {
  const reservations = reservationsOf(scenario, worldOptions, run);
  const activeBudgets = scenario.budgets.filter(({ severity }) => severity !== "off");
  const measured = activeBudgets.map((budget) => {
    const figures = observeBudget(budget, run.world, run.result).map((figure) => {
      const annotated = withObservations(figure, budget, reservations, run);
      return withDoubtOrAssumptions(annotated, budget, reservations, run);
    });
    return { budget, figures };
  });
  const goals = measured.flatMap(({ budget, figures }) => verdictsOn(budget, figures, run, withMisses));
  const untested = reservations.gaps.map((gap) => {
    const affected = measured.flatMap(({ budget, figures }) =>
      figures.filter((figure) => bearsOn(gap, budget, figure)),
    );
    return { path: gap.path, text: untestedText(gap), goals: affected.map(({ id }) => id) };
  });

  const result = { ...run.result };
  if (goals.length > 0) result.goals = goals;
  if (untested.length > 0) result.untested = untested;
  return { result, budgets: measured.flatMap(({ figures }) => figures) };
}

function reservationsOf(
  scenario: Scenario,
  worldOptions: WorldOptions,
  { world, result }: ObservedRun,
): Reservations {
  const overloadOf = (isOfRequests: boolean) =>
    steadyOverload(withoutPartsGivenUp(scenario, result), worldOptions, result, isOfRequests) ??
    burstRunsOut(scenario, result) ??
    scaleDownDoubt(scenario, result);
  const overload = overloadOf(false);
  return {
    overload,
    overloadOfRequests: overload === undefined ? undefined : overloadOf(true),
    waits: new Waits(world, result),
    gaps: untestedIn(scenario, worldOptions),
  };
}

/** Adds what a verdict must know besides the metric's value. */
function withObservations(
  figure: Figure,
  budget: Budget,
  { gaps, waits }: Reservations,
  run: ObservedRun,
): Figure {
  const annotated = { ...figure };
  const requestTypeThatMisses = missedAlone(budget, figure, run.world, run.result);
  if (requestTypeThatMisses !== undefined) annotated.alone = requestTypeThatMisses;
  const gap = gaps.find((candidate) => bearsOn(candidate, budget, figure));
  if (gap !== undefined) annotated.untested = untestedText(gap);
  if (isCutByDrain(budget, figure, run)) annotated.isCutByDrain = true;

  // Growing waits do not matter for a budget that requires long ones, such as one that reproduces an outage.
  if (!asksForGood(figure, budget)) return annotated;
  return { ...annotated, waits: waits.of(budget, figure), backlogs: waits.backlogsOf(budget) };
}

/** A metric in doubt gets the reason. Any other gets the assumptions on which its pass depends. */
function withDoubtOrAssumptions(
  figure: Figure,
  budget: Budget,
  reservations: Reservations,
  run: ObservedRun,
): Figure {
  const doubt = firstDoubt(figure, budget, reservations, run);
  if (doubt === undefined) return { ...figure, ...assumptionsOfPass(budget, figure, run) };
  const { worst: _, ...reason } = doubt;
  return { ...figure, unsettled: { ...reason, endless: false } };
}

function firstDoubt(
  figure: Figure,
  budget: Budget,
  reservations: Reservations,
  run: ObservedRun,
): Doubt | undefined {
  const isOnRequests = figureHas(budget, "about", "requests");
  const overload = isOnRequests ? reservations.overloadOfRequests : reservations.overload;
  if (overload !== undefined) return overload;

  if (asksForGood(figure, budget)) {
    const { waits } = reservations;
    const growingWait = waits.threadsRunOut(budget) ?? waits.queueOverloadOf(budget);
    if (growingWait !== undefined) return growingWait;
  }
  return whyOpen(budget, figure, run);
}

/** One verdict for each metric of a budget. */
function verdictsOn(
  budget: Budget,
  figures: readonly Figure[],
  run: ObservedRun,
  withMisses: boolean,
): Goal[] {
  const goals = goalsOf(budget, figures, run.world, run.result);
  if (!run.result.complete) return goals.map((goal) => withoutVerdict(goal));
  if (!withMisses) return goals;
  return goals.map((goal, i) => {
    const miss = missOf(budget, figures[i] as Figure, goal, run);
    return miss === undefined ? goal : { ...goal, miss };
  });
}
