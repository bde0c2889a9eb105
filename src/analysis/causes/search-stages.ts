import { REPORTED_MIN, windowsWithLosses } from "../../result/derived/loss-windows.ts";
import { countsErrors } from "../../result/figures/figure-groups.ts";
import type { Result } from "../../result/result.ts";
import { stepsOf } from "../../result/steps.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import { faultsAtOnset, fullWithoutFault } from "../changes/observed-parts.ts";
import { partsUnderSuspicion, type Suspect } from "../changes/suspects/suspects.ts";
import { type IsKept, keptOrSpared, MOST_ANSWERED_GOAL } from "../search/halved-impact.ts";
import { lossesOfOne } from "../search/losses.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import type { CauseSearch } from "./cause-search.ts";
import { type Causes, causesOf, oneByOne } from "./causes.ts";
import { withoutAlike } from "./follow-up-runs.ts";
import { isAction, isBurst, isFault } from "./suspect-stages.ts";

/** If there are too many suspects to try, a scale this many times as coarse selects some. */
const COARSER = 8;
/** Number of the stages of suspects up to that of saturated components. */
const USUAL_STAGES = 3;
/** If at least this share of an impact is left without all suspects so far, there is another cause. */
const OTHER_CAUSE_SHARE = { unanswered: 1 / 3, late: 1 / 2 };
/** Errors begin at most this long after their cause, and rules act at most this long after errors begin. */
const SOON_MS = 30_000;

/**
 * Finds the causes of these goals by runs at scale 1/k, one stage of suspects after another, until no goal lacks a cause. A quick search stops
 * sooner: once it has any cause, it goes on only if much of the impact is left. The tried suspects are added to `search.suspects`.
 */
export async function searchStages(
  search: CauseSearch,
  goals: readonly string[],
  k: number,
): Promise<ReadonlyMap<string, Causes>> {
  const { isQuick, stages, faults: faultStage } = search;
  const causesByGoal = new Map(goals.map((goal) => [goal, { goal, ways: [] } as Causes]));
  const isMet = await goalTestAt(search, k);
  let areFaultsCauseTogether = false;
  for (const stage of isQuick ? observedFirst(search, k) : stages) {
    const unexplainedGoals = goals.filter((goal) => causesByGoal.get(goal)?.ways.length === 0);
    const hasCause = unexplainedGoals.length < goals.length || areFaultsCauseTogether;
    const needsMoreCauses =
      isQuick && hasCause ? await isImpactLeft(search, unexplainedGoals, k) : unexplainedGoals.length > 0;
    if (!needsMoreCauses) break;

    const newSuspects = await affordableSuspects(search, stage, k);
    if (newSuspects.length === 0 && stage !== faultStage) continue;
    search.suspects = [...search.suspects, ...newSuspects];
    for (const causes of await trySuspects(search, unexplainedGoals, isMet, k))
      causesByGoal.set(causes.goal, causes);
    if (isQuick && stage === faultStage) {
      const groups = await withoutAlike(search, [isFault], k);
      areFaultsCauseTogether = groups.some(({ helps }) => helps);
    }
  }
  return causesByGoal;
}

/** A quick search also aims to halve the impact. To judge that, it needs the unchanged run at the same scale. */
async function goalTestAt({ trials, own, isQuick }: CauseSearch, k: number): Promise<IsKept> {
  const unchanged = isQuick ? await trials.runOne({ overrides: [], k, seeds: 1 }) : own;
  return keptOrSpared(() => unchanged);
}

/**
 * The stages of a quick search. If it cannot afford the usual ones, it begins with what the run shows: components that were saturated without a
 * fault, and the faults that were active when another miss began.
 */
function observedFirst(search: CauseSearch, k: number): readonly Suspect[][] {
  const { trials, scenario, result, stages, faults } = search;
  const runsLeft = trials.runsLeftAt(k);
  if (stages.slice(0, USUAL_STAGES).flat().length <= runsLeft) return stages;
  // The size of a service or queue that scales is up to its rule, which is a suspect of its own.
  const saturated = fullWithoutFault(result).filter(
    ({ load }) =>
      !(
        load.kind.family === "queues"
          ? queuesByName(scenario.queues).get(load.name)
          : scenario.services?.[load.name]
      )?.scaling,
  );
  const sizeSuspects = partsUnderSuspicion(scenario, result, saturated);
  if (sizeSuspects.length === 0) return stages;
  const incidentsAtOnset = faultsAtOnset(result);
  const faultSuspects = faults.filter(({ incidents }) =>
    incidents.some((index) => incidentsAtOnset.includes(index)),
  );
  return [[...sizeSuspects, ...faultSuspects].slice(0, runsLeft), ...stages];
}

/** Whether another cause is at work: without all suspects so far, some of these goals are still missed, or most late messages are still late. */
async function isImpactLeft(search: CauseSearch, goals: readonly string[], k: number): Promise<boolean> {
  const [unchanged] = (await search.runsWithout([[]], k, 1)) as [TrialOutcome];
  const missedGoals = goals.filter((goal) => goal !== MOST_ANSWERED_GOAL);
  const isMostlyLate =
    unchanged.affectedCount("late") > Math.max(REPORTED_MIN * k, unchanged.affectedCount("unanswered"));
  if (missedGoals.length === 0 && !isMostlyLate) return false;
  const withoutAll = await search.affordableWithout([...search.suspects.keys()], k);
  if (withoutAll === undefined) return false;

  const isMuchLeft = (impact: "unanswered" | "late", requestType?: string) =>
    withoutAll.affectedCount(impact, requestType) >=
    Math.max(REPORTED_MIN * k, OTHER_CAUSE_SHARE[impact] * unchanged.affectedCount(impact, requestType));
  if (isMostlyLate && isMuchLeft("late")) return true;
  const stillMissed = missedGoals.filter((goal) => withoutAll.stateOf(goal) === "missed");
  if (stillMissed.some((goal) => !countsErrors(withoutAll.budgetOf(goal)))) return true;
  if (stillMissed.length === 0) return false;

  // A few errors are enough to miss a goal on availability. They point to another cause only if they are many, or if no trigger has been tried:
  // a safeguard or a scaling rule may only have reacted to one.
  const isTrigger = (suspect: Suspect) => isFault(suspect) || isAction(suspect) || isBurst(suspect);
  const lacksTrigger = !search.suspects.some(isTrigger) && search.stages.flat().some(isTrigger);
  return lacksTrigger || stepsOf(search.result).some((requestType) => isMuchLeft("unanswered", requestType));
}

/** The untried suspects of a stage, if the runs are enough for all. Otherwise the stage is skipped, except that of faults, of which some are tried. */
async function affordableSuspects(
  search: CauseSearch,
  stage: readonly Suspect[],
  k: number,
): Promise<readonly Suspect[]> {
  const untried = stage.filter((suspect) => search.isNew(suspect));
  if (untried.length <= search.trials.runsLeftAt(k)) return untried;
  const chosen = stage === search.faults ? await likeliestSuspects(search, untried, k) : [];
  if (chosen.length < untried.length) search.trials.noteLimit();
  return chosen;
}

/** Leaves out the suspects so far: in a quick search each alone, and otherwise also in groups. */
function trySuspects(
  search: CauseSearch,
  goals: readonly string[],
  isMet: IsKept,
  k: number,
): Promise<Causes[]> {
  const { scenario, own: unchanged, isQuick, suspects } = search;
  const until = isQuick ? [] : lossesOfOne(goals, scenario, unchanged);
  const goalsMetWithout = async (groups: readonly (readonly number[])[]) => {
    const outcomes = await search.runsWithout(groups, k, 1, until);
    return outcomes.map((outcome) => new Set(goals.filter((goal) => isMet(outcome, goal))));
  };
  if (isQuick) return oneByOne(goals, suspects.length, goalsMetWithout);
  return causesOf(goals, suspects.length, goalsMetWithout, (i) => suspects[i]?.isMore === true);
}

/**
 * As many suspects as the remaining runs allow, first those that began with the errors. If runs at a coarser scale are affordable, they exclude
 * suspects without effect, which leaves runs for saturated components.
 */
async function likeliestSuspects(
  search: CauseSearch,
  suspects: readonly Suspect[],
  k: number,
): Promise<readonly Suspect[]> {
  const { trials, result, goals } = search;
  const distanceOf = distanceToErrors(result);
  let candidates = suspects.map((suspect) => ({ suspect, distance: distanceOf(suspect), errors: 0 }));

  // Screening takes one coarse run for each suspect and an unchanged one, and must leave the events for one run at scale 1/k.
  const coarse = COARSER * k;
  if (suspects.length + 1 <= trials.runsLeftAt(coarse) - COARSER) {
    const isMet = await goalTestAt(search, coarse);
    const outcomes = await trials.run(suspects.map(({ overrides }) => ({ overrides, k: coarse, seeds: 1 })));
    const screened = [];
    for (const [i, { suspect, distance }] of candidates.entries()) {
      const outcome = outcomes[i] as TrialOutcome;
      const hasEffect = goals.some((goal) => isMet(outcome, goal));
      const isFaultAtOnset = distance === 0 && suspect.faults.length > 0;
      if (hasEffect || isFaultAtOnset)
        screened.push({ suspect, distance, errors: outcome.affectedCount("unanswered") });
    }
    candidates = screened;
  }
  return candidates
    .sort((a, b) => a.distance - b.distance || a.errors - b.errors)
    .slice(0, trials.runsLeftAt(k))
    .map(({ suspect }) => suspect);
}

/** Time between the start of a suspect and the nearest start of errors, in whole units of `SOON_MS`. */
function distanceToErrors(result: Result): (suspect: Suspect) => number {
  const windows = windowsWithLosses(result);
  const onsets = windows.filter(({ atMs }, i) => windows[i - 1]?.toMs !== atMs);
  return ({ sinceMs = Number.POSITIVE_INFINITY }) =>
    Math.min(...onsets.map(({ atMs }) => Math.floor(Math.abs(sinceMs - atMs) / SOON_MS)));
}
