/** Counts the runs that miss a goal, among runs that differ only in their seeds. */
import { mean, range } from "d3-array";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import type { Result } from "../../result/result.ts";
import type { TrialOutcome } from "./outcome.ts";

type MissedByChance = NonNullable<Result["missedByChance"]>;

/** A goal is not "probably" met if this share of the runs miss it, however narrowly. */
export const OFTEN = 0.2;

/**
 * Which of these goals some run clearly misses, in how many runs, and the first seed that shows it. Undefined if no run does.
 *
 * @param oftenMissed goals for which a narrow miss counts as a clear one
 */
export function missedByChanceIn(
  outcome: TrialOutcome,
  goals: readonly string[],
  oftenMissed: readonly string[] = [],
): MissedByChance | undefined {
  const runs = outcome.replications.map(({ seed }, run) => {
    const oftenMissedInRun = outcome.goalsMissedIn(run).filter((goal) => oftenMissed.includes(goal));
    return { seed, missed: [...outcome.clearlyMissedIn(run), ...oftenMissedInRun] };
  });
  const missedGoals = goals.filter((goal) => runs.some((run) => run.missed.includes(goal)));
  const firstUnluckyRun = runs.find((run) => run.missed.some((goal) => goals.includes(goal)));
  if (firstUnluckyRun === undefined) return undefined;
  return {
    goals: missedGoals,
    runs: runsMissing(outcome, missedGoals).length,
    ...runsWithoutVerdict(outcome, missedGoals),
    of: runs.length,
    seed: firstUnluckyRun.seed,
  };
}

/** Indices of the runs that miss one of these goals. A run that is too close to call must not count as one that meets the goal. */
function runsMissing(outcome: TrialOutcome, goals: readonly string[]): number[] {
  return range(outcome.replications.length).filter((run) => {
    const missed = [...outcome.clearlyMissedIn(run), ...outcome.goalsMissedIn(run)];
    return missed.some((goal) => goals.includes(goal));
  });
}

/** The member `open` of a record: how many runs count as missing these goals only because they have no verdict, and why the first has none. */
export function runsWithoutVerdict(
  outcome: TrialOutcome,
  goals: readonly string[],
): Pick<MissedByChance, "open"> {
  const isWithinLimits = (run: number) => !goals.some((goal) => outcome.isBeyondIn(run, goal));
  const openRuns = runsMissing(outcome, goals).filter(isWithinLimits);
  const [firstOpenRun] = openRuns;
  if (firstOpenRun === undefined) return {};
  const metrics = outcome.replications[firstOpenRun]?.budgets ?? [];
  const why = metrics
    .filter((metric) => goals.includes(metric.id))
    .map((metric) => unsettledIn([metric])?.why)
    .find(Boolean);
  if (why === undefined) return {};
  return { open: { runs: openRuns.length, why } };
}

/** The share of the runs that miss a goal, however narrowly. */
export const shareMissing = (outcome: TrialOutcome, goal: string): number =>
  mean(outcome.replications, (_, run) => Number(outcome.goalsMissedIn(run).includes(goal))) ?? 0;

export const oftenMissedIn = (outcome: TrialOutcome, goals: readonly string[]): string[] =>
  goals.filter((goal) => shareMissing(outcome, goal) >= OFTEN);

/** For each of these goals, a seed with which a reader can see it missed. */
export function unluckySeeds(
  outcome: TrialOutcome,
  goals: readonly string[],
  oftenMissed: readonly string[],
): string[] {
  const seeds = goals.map((goal) => missedByChanceIn(outcome, [goal], oftenMissed)?.seed);
  return [...new Set(seeds.filter((seed) => seed !== undefined))];
}
