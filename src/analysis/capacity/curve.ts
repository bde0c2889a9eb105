import { sort, sum } from "d3-array";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { Curve } from "../../result/capacity/curve.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { coarsestScale } from "../../scenario/reasoning/scale/scale-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { requiredIn, screen } from "../experiment/judge.ts";
import { windowOf } from "../search/base-run.ts";
import { budgetValues } from "../sweep/tabulate.ts";
import { bottlenecksOfMiss } from "./bottleneck.ts";
import { hasHiddenOverload } from "./order/hidden-overload.ts";
import { NEARLY, utilisationByComponent } from "./parts-full.ts";
import { atLoad, faultlessOverrides, type SearchContext } from "./trying.ts";

const RUNS = 3;
/** The load grows by this factor until a budget is missed. */
const STEP = 1.3;

/** Sizes in the form of `--set`, and the load that they are for. */
interface Purchase {
  readonly sets: Overrides;
  readonly load: number;
}

interface Run {
  readonly point: Curve["points"][number];
  readonly scenario: Scenario;
  readonly result: Result;
}

/** Adds the curve of the purchase that a search without a plan recommends. Its runs count towards `--runs`. */
export async function withCurve(result: CapacityResult, context: SearchContext): Promise<CapacityResult> {
  const { trials, runsMax, spareRuns } = context;
  const { system, tooCoarse } = result;
  const needsPurchase = system !== undefined && system.own.load > (theLimit(result)?.number ?? 0);
  if (!needsPurchase || tooCoarse || !system.larger?.holds) return result;
  if (!spareRuns && trials.runs + RUNS >= runsMax) return result;
  const curve = await curveOf(context, system.larger, system.withoutFaults !== undefined);
  return curve ? { ...result, curve } : result;
}

/**
 * Runs a purchase at a few higher loads, to show how far it reaches and which component saturates next.
 *
 * @returns undefined for a lab, and if the scenario accepts no higher load
 */
export async function curveOf(
  context: SearchContext,
  purchase: Purchase,
  isFaultless: boolean,
): Promise<Curve | undefined> {
  const { trials } = context;
  const scenario = architectureOf(trials.scenarioAt([]));
  if (scenario === undefined) return undefined;
  const faultless = isFaultless ? faultlessOverrides(scenario, trials.setup.window) : [];
  const purchaseContext = { ...context, trials: trials.on(mergeOverrides(faultless, purchase.sets)) };
  const startRun = await runAt(purchaseContext, purchase.load);
  const runs = await runsAbove(purchaseContext, purchase.load);
  const lastRun = runs.at(-1);
  if (lastRun === undefined) return undefined;

  // Each miss has a lower load than the one before, so this puts the lowest first.
  const misses = runs.filter(({ point }) => point.verdict !== "met").reverse();
  const [lowestMiss] = misses;
  const busiest = busiestComponent(lowestMiss ? misses : [lastRun], startRun);
  const curve: Curve = {
    points: sort(
      runs.map(({ point }) => point),
      ({ load }) => load,
    ),
    busiest,
  };
  const otherBottlenecks = lowestMiss && busiest ? bottlenecksBesides(busiest.part, lowestMiss) : [];
  if (otherBottlenecks.length > 0) curve.alsoFull = otherBottlenecks;
  return curve;
}

/** Raises the load until a budget is missed, and then bisects the last step. */
async function runsAbove(context: SearchContext, startLoad: number): Promise<Run[]> {
  const runs: Run[] = [];
  let metLoad = startLoad;
  let missedLoad: number | undefined;
  while (runs.length < RUNS) {
    const exactLoad = missedLoad === undefined ? STEP * metLoad : Math.sqrt(metLoad * missedLoad);
    const load = Number(exactLoad.toPrecision(4));
    if (!context.trials.isValid(atLoad(load))) break;
    const run = await runAt(context, load);
    runs.push(run);
    if (run.point.verdict === "met") metLoad = load;
    else missedLoad = load;
  }
  return runs;
}

async function runAt({ trials, limits }: SearchContext, load: number): Promise<Run> {
  const { window, seeds } = trials.setup;
  const scenario = trials.scenarioAt(atLoad(load)) as Scenario;
  const task = { scenario, seed: seeds[0] ?? scenario.run.seed, ...window };
  const neededK = coarsestScale(scenario);
  if (neededK < windowOf(scenario, window).k) task.k = neededK;
  const result = await trials.resultOf(task);
  const runs = await trials.runAll([task]);
  const { state, goals } = screen(requiredIn(limits, runs), runs);
  const values = budgetValues(runs);
  // "Untested" counts as met, because one seed may have too few samples for a budget.
  if (state !== "met" && state !== "untested")
    return { point: { load, verdict: state, goals, values }, scenario, result };
  const verdict = hasHiddenOverload(scenario, result) ? "overloaded" : "met";
  return { point: { load, verdict, goals: [], values }, scenario, result };
}

/** The nearly saturated components behind those missed budgets of a run that one component does not explain. */
function bottlenecksBesides(component: string, { point, scenario, result }: Run): string[] {
  const names = point.goals
    .map((goal) => bottlenecksOfMiss(scenario, result, goal))
    .filter((bottlenecks) => bottlenecks.every(({ part }) => part !== component))
    .flat()
    .filter(({ busy }) => busy >= NEARLY)
    .map(({ part }) => part);
  return [...new Set(names)];
}

/**
 * The component behind a missed budget of the first run, or else the busiest over all these runs. A fault may saturate a component at any
 * load, so components that were not yet saturated in `startRun` come first.
 */
function busiestComponent(runs: readonly Run[], startRun: Run): Curve["busiest"] {
  const [atStart, ...byRun] = [startRun, ...runs].map(({ result }) =>
    utilisationByComponent(result, () => true),
  );
  const isNewlySaturated = (name: string) =>
    atStart?.get(name)?.busy !== 1 && byRun.some((components) => components.get(name)?.busy === 1);
  const [{ point, scenario, result }] = runs as [Run];
  const bottlenecks = point.goals
    .flatMap((goal) => bottlenecksOfMiss(scenario, result, goal))
    .map(({ part }) => part);
  const [busiest] = sort(
    byRun[0] ?? [],
    ([name]) => (bottlenecks.includes(name) ? 0 : 1),
    ([name]) => (isNewlySaturated(name) ? 0 : 1),
    ([name]) => -sum(byRun, (components) => components.get(name)?.busy),
  );
  if (busiest === undefined) return null;
  const [name, { utilisation }] = busiest;
  return { part: name, busy: roundFigure(utilisation, "share") };
}
