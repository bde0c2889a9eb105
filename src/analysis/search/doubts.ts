/**
 * Reasons to distrust a run that meets its goals. A question such as `ask room` starts from a single run, which may have had a lucky seed
 * or tested too little. Its answer must not look better than the verdict of `hongbao check`, which uses many seeds.
 */
import type { AnswerFinding } from "../../findings/run/answer-text.ts";
import { warningText } from "../../findings/run/caveat.ts";
import { hasLastingOutage } from "../../findings/run/outage.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import type { Result } from "../../result/result.ts";
import { budgetFigures } from "../check/figures-of-runs.ts";
import { SEEDS_MAX } from "./base-run.ts";
import { missedByChanceIn } from "./missed-by-chance.ts";
import type { TrialOutcome } from "./outcome.ts";
import type { Trials } from "./trials.ts";

/** What an answer calls the run without any change. */
export const OWN_RUN = "the unchanged scenario";

/**
 * The warnings to add to an answer if the unchanged scenario meets all its goals: other seeds miss a goal, or the run proves less than it seems to.
 *
 * @param findingsSoFar what the answer says already
 */
export async function doubtsAboutOwnRun(
  trials: Trials,
  findingsSoFar: readonly AnswerFinding[],
): Promise<AnswerFinding[]> {
  const unchangedRun = await runUnchanged(trials, 1);
  if (unchangedRun === undefined || firstSeedMissesGoal(unchangedRun)) return [];

  const doubts: AnswerFinding[] = [];
  const missedByChance = await unluckyRuns(trials);
  if (missedByChance) doubts.push({ kind: "otherSeeds", ...missedByChance });
  const caveat = caveatText(unchangedRun, findingsSoFar);
  if (caveat) doubts.push({ kind: "caveat", run: OWN_RUN, caveat });
  return doubts;
}

const runUnchanged = (trials: Trials, seeds: number) =>
  trials.runIfAffordable({ overrides: [], k: trials.setup.window.k, seeds });

const firstSeedMissesGoal = (outcome: TrialOutcome): boolean => outcome.goalsMissedIn(0).length > 0;

/** One warning about the budgets that the run did not test, and about its other caveats. */
function caveatText(run: TrialOutcome, findingsSoFar: readonly AnswerFinding[]) {
  const metrics = run.replications[0]?.budgets ?? [];
  const untestedTexts = new Set(metrics.flatMap((metric) => metric.untested ?? []));
  const untestedCaveats = [...untestedTexts].map((text) => ({ kind: "untested" as const, text }));
  // An answer must not say twice that threads stay blocked.
  const isBlockedReported = findingsSoFar.some(({ kind }) => kind === "blocked");
  const otherCaveats = run.caveats.filter(({ kind }) => !(kind === "blocked" && isBlockedReported));
  return warningText([...untestedCaveats, ...otherCaveats]);
}

/** The goals that the unchanged scenario meets with its first seed, but misses with others. More seeds run only if there is a reason for doubt. */
export async function unluckyRuns(trials: Trials): Promise<Result["missedByChance"]> {
  const firstRun = await runUnchanged(trials, 1);
  if (firstRun === undefined || firstSeedMissesGoal(firstRun)) return undefined;

  const isNearLimit = firstRun.closeGoals.length > 0;
  const areRunsCheap = firstRun.isQuick && trials.hasRunsToSpare;
  const needsMoreSeeds = firstRun.mayBeLucky || (isNearLimit && areRunsCheap);
  if (!needsMoreSeeds) return undefined;

  const allRuns = await runUnchanged(trials, SEEDS_MAX);
  if (allRuns === undefined) return undefined;
  const allGoals = [...allRuns.readings.keys()];
  return missedByChanceIn(allRuns, allGoals);
}

/** Findings about the goals that some seeds of the unchanged scenario meet and others miss. Goals with the same reason share a finding. */
export function undecidedIn(unchangedRuns: TrialOutcome): AnswerFinding[] {
  const undecidedGoals = unchangedRuns.goalsThatAre("borderline");
  const goalsByReason = [...Map.groupBy(undecidedGoals, (goal) => whyUnsettled(unchangedRuns, goal))];
  return goalsByReason.map(([reason, goals]) => {
    if (reason === undefined) return { kind: "undecided", all: goals };
    return { kind: "growingInSome", all: goals, tried: reason };
  });
}

/** Why a longer run would do worse on this goal, such as a queue that still grows at the end. Undefined if no seed shows such a reason. */
export function whyUnsettled(outcome: TrialOutcome, goal: string): string | undefined {
  return budgetFigures(outcome.replications, goal)
    .map((metric) => unsettledIn([metric])?.why)
    .find((reason) => reason !== undefined);
}

/** Repeats the trial of a change with more seeds. Returns the given outcome if the search cannot afford that. */
export async function withManySeeds(
  trials: Trials,
  unchangedRun: TrialOutcome,
  changedRun: TrialOutcome,
): Promise<TrialOutcome> {
  // A system may collapse with only a few seeds, and it takes many runs to see one of them.
  const mayCollapse = changedRun.mayBeLucky || (await isQuickCollapse(trials, unchangedRun));
  const seeds = mayCollapse ? SEEDS_MAX : unchangedRun.seedsAtLimit;
  if (!trials.hasRunsToSpare) return changedRun;
  const repeatedRuns = await trials.runIfAffordable({ ...changedRun.trial, seeds });
  return repeatedRuns ?? changedRun;
}

/** Whether the unchanged run ends in an outage, and is quick enough to try its fixes with many seeds. */
const isQuickCollapse = async (trials: Trials, unchangedRun: TrialOutcome): Promise<boolean> =>
  unchangedRun.isQuick && hasLastingOutage(await trials.result());
