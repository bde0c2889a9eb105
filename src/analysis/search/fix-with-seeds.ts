/** Tests whether a fix, which was fitted to one seed, also meets its goals with many other seeds. */

import { median, sum } from "d3-array";
import { errorsIn } from "../../result/derived/evidence.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import type { OtherSeed } from "../../result/schema/people.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { addedGoals } from "../experiment/budgets.ts";
import { SEEDS, SEEDS_MAX } from "./base-run.ts";
import {
  missedByChanceIn,
  oftenMissedIn,
  runsWithoutVerdict,
  shareMissing,
  unluckySeeds,
} from "./missed-by-chance.ts";
import type { TrialOutcome } from "./outcome.ts";
import type { Trials } from "./trials.ts";

/** The ids of the goals that matter to a fix, by what is known of them before the test. */
interface GoalsOfFix {
  /** The fix should meet them. */
  readonly targets: readonly string[];
  /** The reader would be told that the fix meets them, clearly or narrowly. */
  readonly promised: readonly string[];
  /** They are met with the fix and without it. */
  readonly unaffected: readonly string[];
  /** The fix neither meets nor clearly misses them. */
  readonly undecided: readonly string[];
}

/** What many seeds show about those goals. */
interface SeedVerdicts {
  /** Targets that more than half of the runs miss. */
  readonly missedInMostRuns: string[];
  /** Other goals that some run misses. */
  readonly missedByChance: Cure["missedByChance"];
  /** The goals of both kinds above: the fix can no longer claim them. */
  readonly refuted: readonly string[];
  /** Goals for which even a narrow miss counts. */
  readonly strictlyJudged: readonly string[];
  /** Goals that are now "probably met", and were not before. */
  readonly probablyMet: readonly string[];
}

/**
 * Runs a fix with many seeds, and corrects its record: the fix loses the goals that some seed misses, and gains runs that show the misses.
 * Returns undefined if too few runs are affordable, or if they show nothing new.
 *
 * @param kept goals that are met without the fix
 * @param undecided goals that the fix neither meets nor clearly misses so far
 */
export async function withUnluckySeed(
  trials: Trials,
  fix: Cure,
  { kept, undecided = [] }: { readonly kept: readonly string[]; readonly undecided?: readonly string[] },
  seeds = SEEDS_MAX,
): Promise<{ readonly cure: Cure; readonly outcome: TrialOutcome } | undefined> {
  const { k: scale } = trials.setup.window;
  const outcome = await trials.runIfAffordable({ overrides: fix.set, k: scale, seeds });
  if (outcome === undefined || outcome.replications.length < SEEDS) return undefined;

  const goals = goalsOfFix(fix, trials.scenarioAt([]) as Scenario, kept, undecided);
  const verdicts = verdictsOfSeeds(outcome, fix, goals);
  const { refuted, probablyMet, strictlyJudged } = verdicts;
  if (refuted.length === 0 && probablyMet.length === 0) return undefined;
  const corrected = withCounts(fix, outcome, verdicts, scale);
  if (refuted.length === 0) return { outcome, cure: corrected };

  // The unchanged scenario runs with the unlucky seeds too, so that a reader can compare the two.
  const { others: knownRuns = [], unconfirmedGoals = [] } = fix;
  const isNewSeed = (seed: string) => knownRuns.every((run) => run.seed !== seed);
  const newSeeds = unluckySeeds(outcome, refuted, strictlyJudged).filter(isNewSeed);
  const { unchanged, others: newRuns } = await besideUnchanged(trials, outcome, newSeeds);
  if (unchanged !== undefined) {
    // The fix is not to blame for a goal that these seeds miss without it, too.
    const seeminglyBroken = refuted.filter((goal) => goals.unaffected.includes(goal));
    const missedWithoutFix = missedByChanceIn(unchanged, seeminglyBroken);
    if (missedWithoutFix !== undefined) corrected.alsoUnchanged = missedWithoutFix.goals;
  }
  corrected.goals = fix.goals.filter((goal) => !refuted.includes(goal));
  corrected.unconfirmedGoals = goals.targets.filter(
    (goal) => unconfirmedGoals.includes(goal) || refuted.includes(goal),
  );
  corrected.others = [...knownRuns, ...newRuns];
  return { outcome, cure: corrected };
}

function goalsOfFix(
  fix: Cure,
  scenario: Scenario,
  metWithoutFix: readonly string[],
  undecided: readonly string[],
): GoalsOfFix {
  const { goals: clearlyMet, closeGoals = [], unconfirmedGoals = [], missed = [] } = fix;
  // Readers of a run do not know the default goal, so a narrow miss of it is no news.
  const defaultGoals = addedGoals(scenario).map(({ id }) => id);
  const isInFile = (goal: string) => !defaultGoals.includes(goal);
  const narrowlyMet = closeGoals.filter(isInFile);
  return {
    targets: [...new Set([...clearlyMet, ...narrowlyMet, ...unconfirmedGoals, ...undecided])],
    promised: [...narrowlyMet, ...clearlyMet.filter(isInFile)],
    unaffected: metWithoutFix.filter((goal) => !missed.includes(goal)),
    undecided,
  };
}

function verdictsOfSeeds(outcome: TrialOutcome, fix: Cure, goals: GoalsOfFix): SeedVerdicts {
  const { targets, promised, unaffected, undecided } = goals;
  const missedInMostRuns = targets.filter((goal) => shareMissing(outcome, goal) > 1 / 2);
  const allGoals = [...new Set([...targets, ...unaffected])];
  const otherGoals = allGoals.filter((goal) => !missedInMostRuns.includes(goal));
  const strictlyJudged = [...oftenMissedIn(outcome, promised), ...undecided];
  const missedByChance = missedByChanceIn(outcome, otherGoals, strictlyJudged);
  const refuted = [...missedInMostRuns, ...(missedByChance?.goals ?? [])];

  // A run without a metric for a goal does not miss it either, so the goal must have been measured.
  const neverMissed = undecided.filter(
    (goal) => shareMissing(outcome, goal) === 0 && outcome.stateOf(goal) !== "unseen",
  );
  const rarelyMissed = promised.filter(
    (goal) => shareMissing(outcome, goal) > 0 && !refuted.includes(goal) && !fix.closeGoals?.includes(goal),
  );
  const probablyMet = [...neverMissed, ...rarelyMissed];
  return { missedInMostRuns, missedByChance, refuted, strictlyJudged, probablyMet };
}

/** A copy of the fix's record that says how often its goals are missed. */
function withCounts(fix: Cure, outcome: TrialOutcome, verdicts: SeedVerdicts, scale: number): Cure {
  const { probablyMet, missedInMostRuns, missedByChance } = verdicts;
  const record = { ...fix };
  if (probablyMet.length > 0) record.closeGoals = [...new Set([...(fix.closeGoals ?? []), ...probablyMet])];
  if (missedInMostRuns.length > 0) {
    const usualErrors = medianErrorCount(outcome);
    const wasFirstSeedLucky = usualErrors >= 2 * errorsIn(fix) + REPORTED_MIN * scale;
    if (wasFirstSeedLucky) record.usuallyUnanswered = usualErrors;
    record.mostlyMissed = {
      goals: missedInMostRuns,
      met: countRunsMeeting(outcome, missedInMostRuns),
      ...runsWithoutVerdict(outcome, missedInMostRuns),
      of: outcome.replications.length,
    };
  }
  if (missedByChance !== undefined) record.missedByChance = missedByChance;
  return record;
}

function medianErrorCount(outcome: TrialOutcome): number {
  const errorCounts = outcome.peopleBySeed.map(({ unanswered }) => sum(Object.values(unanswered)));
  return Math.round(median(errorCounts) ?? 0);
}

function countRunsMeeting(outcome: TrialOutcome, goals: readonly string[]): number {
  const missesNone = (run: number) => !outcome.goalsMissedIn(run).some((goal) => goals.includes(goal));
  return [...outcome.replications.keys()].filter(missesNone).length;
}

/** Runs the unchanged scenario with some seeds of a change, if that is affordable. `others` has the impact with the change and without it. */
export async function besideUnchanged(
  trials: Trials,
  changed: TrialOutcome,
  seeds: readonly string[],
): Promise<{ unchanged: TrialOutcome | undefined; others: OtherSeed[] }> {
  const trial = { overrides: [], k: changed.trial.k, seeds: seeds.length };
  const unchanged = await trials.on([], seeds).runIfAffordable(trial);
  return { unchanged, others: unchanged ? changed.beside(unchanged) : [] };
}
