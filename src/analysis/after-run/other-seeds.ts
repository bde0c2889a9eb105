import { hasRetries } from "../../findings/run/caveat.ts";
import { comparisonOf, type Finding } from "../../findings/run/finding.ts";
import { findingsOf, firstFindings } from "../../findings/run/findings.ts";
import { hasLastingOutage } from "../../findings/run/outage.ts";
import type { Result } from "../../result/result.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import type { Rerun } from "../../result/schema/reruns.ts";
import { SEEDS_AT_LIMIT } from "../search/base-run.ts";
import { seedsForChance } from "../search/event-budget.ts";
import { besideUnchanged, withUnluckySeed } from "../search/fix-with-seeds.ts";
import { oftenMissedIn, unluckySeeds } from "../search/missed-by-chance.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { type SearchSetup, seedsFrom, trialsOf } from "../search/search-setup.ts";
import type { Trials } from "../search/trials.ts";

/** Number of other seeds with which the first causes and fixes are tried again, by the events of the run: larger systems get fewer. */
const SEEDS_BY_SIZE = [
  { eventsMax: 5e4, seeds: 2 },
  { eventsMax: 6e5, seeds: 1 },
];

/** Number of other seeds for the fix of an outage that lasts to the end. Chance often decides whether a system collapses. */
const SEEDS_AFTER_COLLAPSE = 3;
/** Number of other seeds for the cause of a collapse, and for a fix that meets a goal which chance decides without the cause, too. */
const SEEDS_IN_DOUBT = 6;

/** A run whose causes and fixes are repeated, and the means to run them. */
interface Repetition {
  readonly result: Result;
  /** Whether the run ends in an outage. */
  readonly hasCollapsed: boolean;
  /** The causes and fixes that a reader sees first. */
  readonly shownFindings: readonly Finding[];
  /** Runs that begin with the run's seed, and runs that leave it out. */
  readonly allSeeds: Trials;
  readonly otherSeeds: Trials;
}

/**
 * Repeats the causes and fixes of a run with other seeds, because each rests on one seed so far. A cause is a run without a suspected cause
 * (`reruns`), and a fix is a run with a change (`cures`). Those that a reader sees first get a few seeds. Those that claim to meet a goal may get many.
 */
export async function withOtherSeeds(result: Result, setup: SearchSetup): Promise<Result> {
  const usualSeeds = SEEDS_BY_SIZE.find(({ eventsMax }) => result.events <= eventsMax)?.seeds;
  if (usualSeeds === undefined) return result;
  const repetition = repetitionOf(result, setup);
  const confirmed = { ...result };

  if (result.reruns) {
    const seeds = seedsForCause(repetition, usualSeeds);
    confirmed.reruns = await Promise.all(
      result.reruns.map((cause) => confirmCause(repetition, cause, seeds)),
    );
  }
  if (result.cures) {
    const chanceGoals = (confirmed.reruns ?? []).flatMap(goalsOnlyOtherSeedsMiss);
    const seedsForFix = (fix: Cure) => {
      if (fix.goals.some((goal) => chanceGoals.includes(goal))) return SEEDS_IN_DOUBT;
      return repetition.hasCollapsed ? SEEDS_AFTER_COLLAPSE : usualSeeds;
    };
    confirmed.cures = await Promise.all(
      result.cures.map((fix) => confirmFix(repetition, fix, seedsForFix(fix))),
    );
  }
  return confirmed;
}

function repetitionOf(result: Result, setup: SearchSetup): Repetition {
  const hasCollapsed = hasLastingOutage(result);
  // The report shows all fixes, and after a collapse any of them may have been lucky.
  const fixes = hasCollapsed ? findingsOf(result, ["help"]) : firstFindings(result, ["help"]);
  const causes = firstFindings(result, ["why"]);
  const seeds = seedsFrom(result, setup);
  return {
    result,
    hasCollapsed,
    shownFindings: [...causes, ...fixes],
    allSeeds: trialsOf(result, setup, {}, seeds),
    otherSeeds: trialsOf(result, setup, {}, seeds.slice(1)),
  };
}

function seedsForCause({ result, hasCollapsed }: Repetition, usualSeeds: number): number {
  // A fault may only have set off a collapse that retries also bring about by themselves.
  const mayCollapseAnyway = hasCollapsed && hasRetries(result);
  if (!mayCollapseAnyway) return usualSeeds;
  return Math.max(usualSeeds, Math.min(SEEDS_IN_DOUBT, seedsForChance(result)));
}

function goalsOnlyOtherSeedsMiss({ missed, others = [] }: Rerun): string[] {
  const missedByOthers = others.flatMap((run) => run.missed ?? []);
  return missedByOthers.filter((goal) => !missed.includes(goal));
}

/** Repeats a cause. If a goal is "probably met" without it, that claim needs more than the one or two seeds that confirm an effect. */
async function confirmCause(repetition: Repetition, cause: Rerun, seeds: number): Promise<Rerun> {
  const { result, allSeeds } = repetition;
  const repeated = await repeatIfShown(repetition, cause, seeds, cause.evidence.k);
  const probablyMet = goalsProbablyMet(result, repeated);
  if (probablyMet.length === 0 || !isAmong(cause, findingsOf(result, ["why"]))) return repeated;

  const trial = { overrides: cause.set, k: cause.evidence.k, seeds: 1 + seedsForChance(result) };
  const outcome = await allSeeds.runIfAffordable(trial);
  if (outcome === undefined) return repeated;
  const oftenMissed = oftenMissedIn(outcome, probablyMet);
  const seedsThatMiss = unluckySeeds(outcome, oftenMissed, oftenMissed);
  const { others: unluckyRuns } = await besideUnchanged(allSeeds, outcome, seedsThatMiss);
  if (unluckyRuns.length === 0) return repeated;
  return { ...repeated, others: [...(repeated.others ?? []), ...unluckyRuns] };
}

/** Goals that the run misses, and that are narrowly met without the cause, with all seeds so far. */
function goalsProbablyMet(result: Result, { missed, closeGoals = [], others = [] }: Rerun): string[] {
  const missedWithAnySeed = [...missed, ...others.flatMap((run) => run.missed ?? [])];
  const missedGoals = goalIds(result, { isKept: false });
  return missedGoals.filter((goal) => closeGoals.includes(goal) && !missedWithAnySeed.includes(goal));
}

/** Repeats a fix. If it claims to meet a goal, many more seeds test that claim. */
async function confirmFix(repetition: Repetition, fix: Cure, seeds: number): Promise<Cure> {
  const { result, allSeeds, otherSeeds } = repetition;
  const repeated = await repeatIfShown(repetition, fix, seeds);
  const claimsGoal = fix.goals.length > 0 || hasNarrowGoal(fix);
  if (!claimsGoal || fix.standby !== undefined) return repeated;

  const secondRun = await otherSeeds.runIfAffordable({ overrides: fix.set, k: result.scale.k, seeds: 1 });
  const isInDoubt = isFixInDoubt(repetition, fix, secondRun);
  const meetsGoalOfFile = result.goals?.some(({ id }) => fix.goals.includes(id));
  if (!isInDoubt && !meetsGoalOfFile) return repeated;

  const seedCount = seedsToTestClaim(repetition, fix, secondRun, isInDoubt);
  const metGoals = goalIds(result, { isKept: true });
  const correction = await withUnluckySeed(allSeeds, repeated, { kept: metGoals }, seedCount);
  return correction?.cure ?? repeated;
}

const hasNarrowGoal = ({ closeGoals = [] }: Cure): boolean => closeGoals.length > 0;

function isFixInDoubt({ hasCollapsed }: Repetition, fix: Cure, secondRun: TrialOutcome | undefined): boolean {
  // One good run says little after a collapse: a fix that is barely enough looks flawless with one seed, and collapses with the next.
  if (hasCollapsed || fix.fitsOnlyThis || hasNarrowGoal(fix)) return true;
  return secondRun !== undefined && (secondRun.doubts.length > 0 || secondRun.mayBeLucky);
}

function seedsToTestClaim(
  { result, shownFindings }: Repetition,
  fix: Cure,
  secondRun: TrialOutcome | undefined,
  isInDoubt: boolean,
): number {
  const fixedRun = secondRun?.replications[0];
  // A fix gets few seeds only if a second seed clearly meets its goals, and no service is busy.
  const isClear = !isInDoubt && !fixedRun?.isBusy && fix.goals.every((goal) => secondRun?.isKeptInRun(goal));
  // The run with the fix tells the cost of a seed: without the collapse, it has far fewer events.
  const affordableSeeds = 1 + seedsForChance(fixedRun ?? result, isClear ? "usual" : "inDoubt");
  return isAmong(fix, shownFindings) ? affordableSeeds : Math.min(affordableSeeds, SEEDS_AT_LIMIT);
}

/** Adds to a cause or a fix its effect with other seeds (`others`), if a reader sees it first and the runs are affordable. */
async function repeatIfShown<Change extends Rerun | Cure>(
  { result, shownFindings, otherSeeds }: Repetition,
  change: Change,
  seeds: number,
  scale = result.scale.k,
): Promise<Change> {
  if (!isAmong(change, shownFindings)) return change;
  const unchanged = await otherSeeds.runIfAffordable({ overrides: [], k: scale, seeds });
  const changed = await otherSeeds.runIfAffordable({ overrides: change.set, k: scale, seeds });
  if (unchanged === undefined || changed === undefined) return change;
  const others = changed.beside(unchanged);
  return others.length === 0 ? change : { ...change, others };
}

/** Whether one of these findings reports the cause or fix. Its overrides (`set`) identify it. */
const isAmong = (change: Rerun | Cure, findings: readonly Finding[]): boolean =>
  findings.some((finding) => comparisonOf(finding)?.set.join(" ") === change.set.join(" "));

const goalIds = ({ goals = [] }: Result, { isKept }: { isKept: boolean }): string[] =>
  goals.filter((goal) => goal.isKept === isKept).map(({ id }) => id);
