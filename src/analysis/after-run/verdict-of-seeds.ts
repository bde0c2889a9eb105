import { judgementOf } from "../../findings/judgement.ts";
import { mayBeLuckyRun } from "../../findings/run/caveat.ts";
import { isBeyondItsLimit } from "../../findings/run/slow-answers.ts";
import type { Goal, Result } from "../../result/result.ts";
import { seedsForChance } from "../search/event-budget.ts";
import { missedByChanceIn } from "../search/missed-by-chance.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { type SearchSetup, seedsFrom, trialsOf } from "../search/search-setup.ts";

/**
 * Tries the goals that a run does not miss with other seeds, if retries, a warning, a busy service or a close figure leave doubts. A goal
 * that the run misses too narrowly for a verdict becomes a missed goal if most seeds miss it, so this comes before the search for causes.
 */
export async function withVerdictOfSeeds(own: Result, asked: SearchSetup): Promise<Result> {
  const seeds = seedsForChance(own);
  const open = (own.goals ?? []).filter(({ isKept, unsettled }) => isKept !== false && !unsettled);
  if (seeds < 2 || open.length === 0 || judgementOf(own).doubt !== undefined) return own;
  if (!open.some(({ isKept, between }) => isKept === null && between) && !mayBeLuckyRun(own)) return own;
  const trials = trialsOf(own, asked, {}, seedsFrom(own, asked, 1 + seeds).slice(1));
  const others = await trials.runIfAffordable({ overrides: [], k: own.scale.k, seeds });
  if (others === undefined) return own;
  const goals = (own.goals ?? []).map((goal) => (open.includes(goal) ? decidedBy(others, goal) : goal));
  const left = open.filter((goal) => goals.includes(goal));
  const found = missedByChanceIn(
    others,
    left.map(({ id }) => id),
  );
  if (found === undefined) return { ...own, goals };
  const runs =
    found.runs + Number(left.some((goal) => found.goals.includes(goal.id) && isBeyondItsLimit(goal)));
  return { ...own, goals, missedByChance: { ...found, runs, of: 1 + others.replications.length } };
}

/** Share of all runs that must miss a goal, so that a narrow miss is no chance. */
const MOST = 0.75;

/** The goal as a missed one, if its run and most others are beyond its limit; otherwise the same goal. */
function decidedBy(others: TrialOutcome, goal: Goal): Goal {
  const { between, isTooClose: _, ...rest } = goal;
  const of = 1 + others.replications.length;
  const runs = 1 + others.replications.filter((_, run) => others.isBeyondIn(run, goal.id)).length;
  if (between === undefined || !isBeyondItsLimit(goal) || runs < MOST * of) return goal;
  return { ...rest, isKept: false, missedIn: { runs, of } };
}
