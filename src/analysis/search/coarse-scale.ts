import { architectureOf } from "../../scenario/by-kind.ts";
import { coarsestScale, lacksConnections } from "../../scenario/reasoning/scale/scale-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { SEEDS } from "./base-run.ts";
import type { TrialOutcome } from "./outcome.ts";
import type { Trials } from "./trials.ts";

/** A search begins at a scale this many times as coarse as the scenario's own. */
const COARSER = 8;

/** At most one in this many goals may stay without a verdict. */
const UNJUDGED_MAX = 4;

/**
 * Finds the coarsest scale at which the same goals are missed.
 *
 * @param factorMax maximum factor on the scenario's own scale
 */
export async function coarseScale(
  trials: Trials,
  own: TrialOutcome,
  missed: readonly string[],
  factorMax = coarsestFactor(trials, own),
): Promise<number> {
  const { k: asked } = own.trial;
  if (missed.length === 0) return asked;
  for (let coarser = COARSER; coarser > 1; coarser /= 2) {
    if (coarser > factorMax) continue;
    const outcome = await trials.runOne({ overrides: [], k: asked * coarser, seeds: 1 });
    if (missed.every((goal) => outcome.stateOf(goal) === "missed")) return asked * coarser;
  }
  return asked;
}

/** The finest scale that leaves events for this many runs. */
export function finestFor(trials: Trials, runs: number): number {
  const { k: asked } = trials.setup.window;
  let k = asked;
  while (trials.runsLeftAt(k) < runs && k < COARSER * asked) k *= 2;
  return k;
}

/** Short runs need a scale fine enough for a verdict, because a coarse one changes the queues of services. */
function coarsestFactor(trials: Trials, own: TrialOutcome): number {
  const scenario = architectureOf(trials.scenarioAt([]));
  if (own.isQuick || (scenario !== undefined && lacksConnections(scenario))) return 1;
  return own.isShort && scenario !== undefined ? coarsestScale(scenario) / own.trial.k : COARSER;
}

/**
 * A scale for searches without confirmation at a finer one. It must be fine enough for a verdict, because otherwise healthy parts overflow and
 * the wrong ones are blamed, and it must show the failure.
 */
export async function provingScale(trials: Trials, own: TrialOutcome, scenario: Scenario): Promise<number> {
  const { k: asked } = own.trial;
  const k = Math.min(coarsestScale(scenario), COARSER * asked);
  if (own.isQuick || k < 2 * asked) return asked;
  const coarseRun = await trials.runOne({ overrides: [], k, seeds: 1 });
  const isMissed = own.goalsThatAre("missed").some((goal) => coarseRun.stateOf(goal) === "missed");
  return isMissed || 2 * coarseRun.affectedCount("unanswered") >= own.affectedCount("unanswered") ? k : asked;
}

/** A coarse scale to try many small changes, and the goals that it judges like the scenario's own scale. */
export interface Screen {
  readonly k: number;
  /** The unchanged run at this scale. */
  readonly as: TrialOutcome;
  readonly goals: readonly string[];
  /** Goals that need a finer scale. */
  readonly unjudged: readonly string[];
}

/** A difference between two distances from a budget's limit that hardly moves a result, as a logarithm. */
const SLIGHT = 0.15;
/** A distance from a budget's limit that no small change bridges, as a logarithm. */
const CLEAR_LOG_DISTANCE = Math.log(10);

/** A coarse scale may inflate a latency so much that no change meets its goal. */
const isAlike = (a: number, b: number): boolean =>
  Math.abs(a - b) <= SLIGHT || Math.min(Math.abs(a), Math.abs(b)) >= CLEAR_LOG_DISTANCE;

/** The coarsest scale that judges most goals like the scenario's own. Goals on which seeds disagree are excluded. */
export async function screenOf(trials: Trials, own: TrialOutcome): Promise<Screen> {
  const clear = [...own.goalsThatAre("missed"), ...own.goalsThatAre("kept")];
  for (let coarser = own.isQuick ? 1 : COARSER; ; coarser /= 2) {
    const k = coarser * own.trial.k;
    const as = coarser === 1 ? own : await trials.runOne({ overrides: [], k, seeds: SEEDS });
    const goals = clear.filter((goal) => as.stateOf(goal) === own.stateOf(goal));
    const unjudged = clear.filter((goal) => !goals.includes(goal));
    const isMissedUnseen = unjudged.some((goal) => own.stateOf(goal) === "missed");
    const isDistorted =
      own.isShort && goals.some((goal) => !isAlike(as.distanceOf(goal), own.distanceOf(goal)));
    if (coarser === 1 || (!isMissedUnseen && !isDistorted && UNJUDGED_MAX * unjudged.length <= clear.length))
      return { k, as, goals, unjudged };
  }
}
