import { excessOf, judgedOf } from "../../ask/excess.ts";
import type { Trials } from "../../ask/trials.ts";
import type { Verdict } from "../../check/check-report.ts";
import { Decision, mayHideCollapse, needsAllSeeds, SHORT_EVENTS } from "../../check/decide.ts";
import { budgetFigures } from "../../check/figures-of-runs.ts";
import { LOOKS } from "../../check/limit.ts";
import type { Task, Window } from "../../execute/task.ts";
import type { OrderCell } from "../../result/capacity/order.ts";
import type { Replication } from "../../result/figures/figure.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import { seedsOf } from "../../result/seeds.ts";
import { isBeyondLimit, isMissed, verdictOn } from "../../run/goals.ts";
import { limitsOf } from "../../scenario/budgets/limits-of.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { workRangeOf } from "../../scenario/services/work-range.ts";

/**
 * What it takes to call goals met. `guess`: the first seed meets them. `clear`: it does so beyond doubt, or else a check passes.
 * `check`: a check passes.
 */
export type Proof = "guess" | "clear" | "check";

export interface Judgement extends Pick<OrderCell, "verdict" | "goals"> {
  /** Whether larger sizes are of no use: the goals are met, or runs have too few requests to prove it. */
  readonly isEnough: boolean;
  readonly runs: readonly Replication[];
}

export type ScenarioTask = Task & { readonly scenario: Scenario };

/**
 * Judges the required goals of a scenario.
 *
 * @param isOverloaded whether a longer run is known to fare worse
 */
export async function judgementOf(
  trials: Trials<Window>,
  task: ScenarioTask,
  isOverloaded: boolean,
  proof: Proof,
): Promise<Judgement> {
  const { scenario } = task;
  const runs = await trials.runAll([task]);
  const refuted = refutation(scenario, runs);
  if (refuted) return refuted;
  if (isOverloaded) return { verdict: "overloaded", goals: [], isEnough: false, runs };
  const goals = goalsIn(scenario, runs);
  const isMet = {
    guess: areWithinLimits(scenario, runs),
    clear: goals.every(
      ({ figures, limit }) =>
        !needsAllSeeds(runs, limit.max) &&
        figures.every((figure) => verdictOn(figure, limit).isKept && !figure.untested),
    ),
    check: false,
  };
  if (isMet[proof]) return { verdict: "met", goals: [], isEnough: true, runs };
  const own = await checked(trials, task);
  const [, mostWork] = workRangeOf(scenario)?.ends ?? [];
  if (mostWork === undefined || !own.isEnough) return own;
  const hardest = await checked(trials, { ...task, scenario: mostWork });
  return hardest.verdict === "met" ? own : { ...hardest, verdict: "undecided", runs: own.runs };
}

const goalsIn = (scenario: Scenario, runs: readonly Replication[]) =>
  judgedOf(limitsOf(scenario), runs[0] as Replication)
    .filter(({ limit }) => limit.severity === "error")
    .map((goal) => ({ ...goal, figures: budgetFigures(runs, goal.id) }));

/** The judgement if one of the runs clearly misses a goal, or if longer runs would. */
function refutation(scenario: Scenario, runs: readonly Replication[]): Judgement | undefined {
  const all = goalsIn(scenario, runs);
  const goals = all
    .filter(({ figures, limit }) => figures.some((figure) => isMissed(figure, limit)))
    .map(({ id }) => id);
  if (goals.length > 0) return { verdict: "missed", goals, isEnough: false, runs };
  const isOverloaded =
    runs.some(({ complete }) => !complete) || all.some(({ figures }) => unsettledIn(figures));
  return isOverloaded ? { verdict: "overloaded", goals, isEnough: false, runs } : undefined;
}

/** A goal that is undecided although runs use less than this share of its budget lacks requests, not servers. */
const USED_MAX = 0.25;
/** Runs of a check are made in batches of this size, because the first miss ends it. */
const BATCH = 4;

/** The verdict of `hongbao check`, with its seeds and its statistics, but no seed may clearly miss a goal. */
async function checked(trials: Trials<Window>, task: ScenarioTask): Promise<Judgement> {
  const { scenario } = task;
  const decision = new Decision(limitsOf(scenario), LOOKS);
  const open = () => decision.all.filter(isOpen);
  const runs = await trials.runAll([task]);
  for (let { wanted } = decision; wanted !== undefined; { wanted } = decision) {
    while (runs.length < wanted) {
      const seeds = seedsOf(task.seed, wanted).slice(runs.length, runs.length + BATCH);
      runs.push(...(await trials.runAll(seeds.map((seed) => ({ ...task, seed })))));
      const refuted = refutation(scenario, runs);
      if (refuted) return refuted;
    }
    if (areConvincing(scenario, runs)) return { verdict: "met", goals: [], isEnough: true, runs };
    decision.see([...runs]);
    if (areTooShort(scenario, runs, open())) break;
    // More seeds would only decide warnings, or a goal that is beyond its limit.
    if (
      open().length === 0
        ? !runs.some(mayHideCollapse) && decision.all.every(({ max }) => max !== 0)
        : open().some(({ margin }) => (margin ?? 0) < 0)
    )
      break;
  }
  const goals = open().map(({ id }) => id);
  if (open().some(({ verdict }) => verdict === "fail"))
    return { verdict: "missed", goals, isEnough: false, runs };
  const undecided = goalsIn(scenario, runs).filter(({ id }) =>
    open().some((goal) => goal.id === id && goal.verdict === "undecided"),
  );
  const isEnough = undecided.every((goal) => excessOf(goal, runs).log < Math.log(USED_MAX));
  return { verdict: goals.length === 0 ? "met" : "undecided", goals, isEnough, runs };
}

const isOpen = ({ severity, verdict }: Verdict): boolean => severity === "error" && verdict !== "pass";

const areWithinLimits = (scenario: Scenario, runs: readonly Replication[]): boolean =>
  goalsIn(scenario, runs).every(
    ({ figures, limit }) => !figures.some((figure) => isBeyondLimit(figure, limit)),
  );

/** The goals that a check would leave open with its last seed, if all its runs were like these. */
function openAtLast(scenario: Scenario, runs: readonly Replication[]): string[] {
  const forecast = new Decision(limitsOf(scenario), LOOKS);
  forecast.see(Array.from({ length: Math.max(...LOOKS) }, (_, i) => runs[i % runs.length] as Replication));
  return forecast.all.filter(isOpen).map(({ id }) => id);
}

/** Long runs need no further seeds if each meets the goals, and a check would pass with more runs like them. */
const areConvincing = (scenario: Scenario, runs: readonly Replication[]): boolean =>
  runs.every(({ events }) => events >= SHORT_EVENTS) &&
  areWithinLimits(scenario, runs) &&
  openAtLast(scenario, runs).length === 0;

/** Whether further seeds would change nothing: the open goals have no loss at all, and would still stay open. */
function areTooShort(scenario: Scenario, runs: readonly Replication[], open: readonly Verdict[]): boolean {
  if (open.length === 0 || runs.some(mayHideCollapse)) return false;
  const lasting = openAtLast(scenario, runs);
  return open.every(
    ({ id, unit, estimate }) =>
      unit === "share" && (estimate === 0 || estimate === 1) && lasting.includes(id),
  );
}
