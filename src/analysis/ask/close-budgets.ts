import type { AnswerFinding } from "../../findings/run/answer-text.ts";
import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { SEEDS_MAX } from "../search/base-run.ts";
import { whyUnsettled } from "../search/doubts.ts";
import { ownOutcome } from "../search/losses.ts";
import { missedByChanceIn, OFTEN } from "../search/missed-by-chance.ts";
import type { Trials } from "../search/trials.ts";

/** What many runs say about goals that three runs do not miss. */
interface CloseGoals {
  /** Misses that are clear or frequent, and so worth a search. */
  readonly unlucky?: Result["missedByChance"];
  /** Otherwise, the count of the runs. */
  readonly count?: AnswerFinding;
}

/** Tries quick runs with many seeds, unless a goal is missed anyway. Three seeds may all meet a goal that a third of the runs miss. */
export async function closeGoalsOf(trials: Trials, scenario: Scenario): Promise<CloseGoals> {
  const own = await ownOutcome(trials, scenario);
  if (!own.isQuick || own.goalsThatAre("missed").length > 0) return {};
  const all = trials.hasRunsToSpare && (await trials.runIfAffordable({ ...own.trial, seeds: SEEDS_MAX }));
  if (!all) return {};
  const settled = [...all.readings.keys()].filter((goal) => whyUnsettled(all, goal) === undefined);
  const close = own.marginalGoals.filter((goal) => settled.includes(goal));
  const clear = missedByChanceIn(all, settled);
  const narrow = missedByChanceIn(all, settled, settled);
  if (narrow === undefined && close.length === 0) return {};
  const { goals = close, runs = 0, of = all.replications.length } = narrow ?? {};
  return clear !== undefined || runs >= OFTEN * of
    ? { unlucky: clear ?? narrow }
    : { count: { kind: "nearLimit", goals, runs, of } };
}
