import { sort, sum } from "d3-array";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { Curve } from "../../result/capacity/curve.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { coarsestScale } from "../../scenario/scale/scale-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { requiredIn, screen } from "../experiment/judge.ts";
import { windowOf } from "../search/base-run.ts";
import { budgetValues } from "../sweep/tabulate.ts";
import { bottlenecksOfMiss } from "./bottleneck.ts";
import { hasHiddenOverload } from "./order/hidden-overload.ts";
import { NEARLY, utilisationByComponent } from "./parts-full.ts";
import { atLoad, faultlessOverrides, type SearchContext } from "./trying.ts";

const RUNS = 3;
/** The load grows by this factor until a budget is missed. The remaining runs bisect the last step. */
const STEP = 1.3;

/** Sizes, and the load that they are for. */
interface Purchase {
  readonly sets: Overrides;
  readonly load: number;
}

/** Adds the curve of the purchase that a search without a plan recommends. Its runs count towards `--runs`. */
export async function withCurve(found: CapacityResult, searching: SearchContext): Promise<CapacityResult> {
  const { trials, runsMax, spareRuns } = searching;
  const { system, tooCoarse } = found;
  const isNeeded = system !== undefined && system.own.load > (theLimit(found)?.number ?? 0);
  if (!isNeeded || tooCoarse || !system.larger?.holds) return found;
  if (!spareRuns && trials.runs + RUNS >= runsMax) return found;
  const curve = await curveOf(searching, system.larger, system.withoutFaults !== undefined);
  return curve ? { ...found, curve } : found;
}

interface Run {
  readonly point: Curve["points"][number];
  readonly result: Result;
}

/** Runs a purchase at higher loads; undefined for a lab, and if the scenario accepts no higher load. */
export async function curveOf(
  today: SearchContext,
  { sets, load: start }: Purchase,
  isFaultless: boolean,
): Promise<Curve | undefined> {
  const { trials } = today;
  const scenario = architectureOf(trials.scenarioAt([]));
  if (scenario === undefined) return undefined;
  const faultless = isFaultless ? faultlessOverrides(scenario, trials.setup.window) : [];
  const searching = { ...today, trials: trials.on(mergeOverrides(faultless, sets)) };
  const points: Curve["points"] = [];
  const first = await runAt(searching, start);
  let met = first;
  const missed: Run[] = [];
  while (points.length < RUNS) {
    const next = missed[0] ? Math.sqrt(met.point.load * missed[0].point.load) : STEP * met.point.load;
    const load = Number(next.toPrecision(4));
    if (!searching.trials.isValid(atLoad(load))) break;
    const run = await runAt(searching, load);
    // The metrics of a run are wrong if a light component was busy.
    if (run.result.scale.busy !== undefined) break;
    points.push(run.point);
    if (run.point.verdict === "met") met = run;
    else missed.unshift(run);
  }
  if (points.length === 0) return undefined;
  const busiest = busiestIn(missed.length > 0 ? missed : [met], first);
  const alsoFull = missed[0] && busiest ? othersFull(missed[0], busiest.part) : [];
  return { points: sort(points, ({ load }) => load), busiest, ...(alsoFull.length > 0 && { alsoFull }) };
}

async function runAt({ trials, limits }: SearchContext, load: number): Promise<Run> {
  const { window, seeds } = trials.setup;
  const scenario = trials.scenarioAt(atLoad(load)) as Scenario;
  const k = coarsestScale(scenario);
  const seed = seeds[0] ?? scenario.run.seed;
  const task = { scenario, seed, ...window, ...(k < windowOf(scenario, window).k && { k }) };
  const result = await trials.resultOf(task);
  const runs = await trials.runAll([task]);
  const { state, goals } = screen(requiredIn(limits, runs), runs);
  const values = budgetValues(runs);
  // One seed may have too few samples of a goal.
  if (state !== "met" && state !== "untested")
    return { point: { load, verdict: state, goals, values }, result };
  const verdict = hasHiddenOverload(scenario, result) ? "overloaded" : "met";
  return { point: { load, verdict, goals: [], values }, result };
}

/** The full components behind those missed budgets that `part` does not explain. */
function othersFull({ point, result }: Run, part: string): string[] {
  const others = point.goals
    .map((goal) => bottlenecksOfMiss(result, goal))
    .filter((ofGoal) => ofGoal.every((one) => one.part !== part))
    .flat();
  return [...new Set(others.flatMap((one) => (one.busy >= NEARLY ? one.part : [])))];
}

/**
 * The component behind the first run's missed budget, or else the busiest over these runs. A fault may saturate a component at any load, so those
 * that only more load saturates come first.
 */
function busiestIn(runs: readonly Run[], start: Run): Curve["busiest"] {
  const [before, ...all] = [start, ...runs].map(({ result }) => utilisationByComponent(result, () => true));
  const isNewlySaturated = (part: string) =>
    before?.get(part)?.busy !== 1 && all.some((parts) => parts.get(part)?.busy === 1);
  const [{ point, result }] = runs as [Run];
  const ofMiss = point.goals.flatMap((goal) => bottlenecksOfMiss(result, goal)).map(({ part }) => part);
  const [busiest] = sort(
    all[0] ?? [],
    ([part]) => (ofMiss.includes(part) ? 0 : 1),
    ([part]) => (isNewlySaturated(part) ? 0 : 1),
    ([part]) => -sum(all, (parts) => parts.get(part)?.busy),
  );
  return busiest ? { part: busiest[0], busy: roundFigure(busiest[1].utilisation, "share") } : null;
}
