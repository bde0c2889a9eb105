import { judgementOf } from "../../findings/judgement.ts";
import { mayBeLuckyRun } from "../../findings/run/caveat.ts";
import { isBeyondItsLimit } from "../../findings/run/slow-answers.ts";
import type { Goal, Result } from "../../result/result.ts";
import { seedsForChance } from "../search/event-budget.ts";
import { missedByChanceIn } from "../search/missed-by-chance.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { type SearchSetup, seedsFrom, trialsOf } from "../search/search-setup.ts";

/** Share of all runs that must miss a goal, so that a narrow miss is no chance. */
const MOST = 0.75;

/**
 * Tries the goals that a run does not miss with other seeds, if retries, a warning, a busy service or a metric near its limit leave doubts. A goal
 * that the run misses too narrowly for a verdict becomes a missed goal if most seeds miss it, so this comes before the search for causes.
 */
export async function withVerdictOfSeeds(result: Result, setup: SearchSetup): Promise<Result> {
  const seeds = seedsForChance(result);
  const { goals: firstVerdicts = [] } = result;
  const goalsToTry = firstVerdicts.filter(({ isKept, unsettled }) => isKept !== false && !unsettled);
  if (seeds < 2 || goalsToTry.length === 0 || judgementOf(result).doubt !== undefined) return result;
  const hasNarrowGoal = goalsToTry.some(({ isKept, between }) => isKept === null && between);
  if (!hasNarrowGoal && !mayBeLuckyRun(result)) return result;

  const otherSeeds = seedsFrom(result, setup, 1 + seeds).slice(1);
  const trials = trialsOf(result, setup, {}, otherSeeds);
  const otherRuns = await trials.runIfAffordable({ overrides: [], k: result.scale.k, seeds });
  if (otherRuns === undefined) return result;

  const nowMissed = goalsToTry.filter((goal) => isMissedInMostRuns(goal, otherRuns));
  const goals = firstVerdicts.map((goal) => (nowMissed.includes(goal) ? asMissed(goal, otherRuns) : goal));
  const notMissed = goalsToTry.filter((goal) => !nowMissed.includes(goal));
  const missedByChance = missedByChanceInAll(notMissed, otherRuns);
  return missedByChance === undefined ? { ...result, goals } : { ...result, goals, missedByChance };
}

/** Whether the first run is narrowly beyond the goal's limit, and most other runs are beyond it, too. */
function isMissedInMostRuns(goal: Goal, otherRuns: TrialOutcome): boolean {
  if (goal.between === undefined || !isBeyondItsLimit(goal)) return false;
  const { runs, of } = runsBeyondLimit(goal, otherRuns);
  return runs >= MOST * of;
}

/** The number of runs beyond the goal's limit, and of all runs. Both include the first run. */
function runsBeyondLimit({ id }: Goal, otherRuns: TrialOutcome): { runs: number; of: number } {
  const beyond = otherRuns.replications.filter((_, run) => otherRuns.isBeyondIn(run, id));
  return { runs: 1 + beyond.length, of: 1 + otherRuns.replications.length };
}

function asMissed(goal: Goal, otherRuns: TrialOutcome): Goal {
  const { between: _interval, isTooClose: _isTooClose, ...rest } = goal;
  return { ...rest, isKept: false, missedIn: runsBeyondLimit(goal, otherRuns) };
}

/** Which of these goals another seed clearly misses. The counts include the first run. */
function missedByChanceInAll(goals: readonly Goal[], otherRuns: TrialOutcome): Result["missedByChance"] {
  const ids = goals.map(({ id }) => id);
  const misses = missedByChanceIn(otherRuns, ids);
  if (misses === undefined) return undefined;
  const isFirstRunBeyond = goals.some((goal) => misses.goals.includes(goal.id) && isBeyondItsLimit(goal));
  return { ...misses, runs: misses.runs + Number(isFirstRunBeyond), of: 1 + otherRuns.replications.length };
}
