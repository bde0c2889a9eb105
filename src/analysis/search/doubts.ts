import { groups, mean, median, range, sum } from "d3-array";
import type { AnswerFinding } from "../../findings/run/answer-text.ts";
import { warningText } from "../../findings/run/caveat.ts";
import { hasLastingOutage } from "../../findings/run/outage.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import type { Result } from "../../result/result.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { budgetFigures } from "../check/figures-of-runs.ts";
import { addedGoals } from "../experiment/budgets.ts";
import { SEEDS, SEEDS_MAX } from "./base-run.ts";
import type { TrialOutcome } from "./outcome.ts";
import type { Trials } from "./trials.ts";

export const OWN_RUN = "the unchanged scenario";

/**
 * What `check` would say against a scenario whose own run meets its goals. No answer may be greener than a check.
 *
 * @param told the sentences that the answer has already
 */
export async function doubtsAboutOwnRun(
  trials: Trials,
  told: readonly AnswerFinding[],
): Promise<AnswerFinding[]> {
  const own = await runUnchanged(trials, 1);
  if (own === undefined || own.goalsMissedIn(0).length > 0) return [];
  const missedByChance = await unluckyRuns(trials);
  const untested = new Set(own.replications[0]?.budgets.flatMap((figure) => figure.untested ?? []));
  const caveat = warningText([
    ...[...untested].map((text) => ({ kind: "untested" as const, text })),
    ...own.caveats.filter(({ kind }) => kind !== "blocked" || !told.some((one) => one.kind === kind)),
  ]);
  return [
    ...(missedByChance ? [{ kind: "otherSeeds", ...missedByChance } as const] : []),
    ...(caveat ? [{ kind: "caveat", run: OWN_RUN, caveat } as const] : []),
  ];
}

/** The goals on which the seeds of the unchanged scenario disagree. */
export const undecidedIn = (own: TrialOutcome): AnswerFinding[] =>
  groups(own.goalsThatAre("borderline"), (goal) => whyUnsettled(own, goal)).map(([why, all]) =>
    why === undefined ? { kind: "undecided", all } : { kind: "growingInSome", all, tried: why },
  );

/** Why a longer run would fare worse for this goal, with any of the seeds. */
export const whyUnsettled = ({ replications }: TrialOutcome, goal: string): string | undefined =>
  budgetFigures(replications, goal).flatMap((figure) => unsettledIn([figure])?.why ?? [])[0];

const runUnchanged = (trials: Trials, seeds: number) =>
  trials.runIfAffordable({ overrides: [], k: trials.setup.window.k, seeds });

/** The runs with other seeds that miss goals, if the scenario's own run misses none. */
export async function unluckyRuns(trials: Trials): Promise<Result["missedByChance"]> {
  const own = await runUnchanged(trials, 1);
  const isInDoubt = own?.mayBeLucky || (own?.isQuick && own.closeGoals.length > 0 && trials.hasRunsToSpare);
  const all = isInDoubt && own.goalsMissedIn(0).length === 0 && (await runUnchanged(trials, SEEDS_MAX));
  return all ? missedByChanceIn(all, [...all.readings.keys()]) : undefined;
}

/** Whether the unchanged run ends in an outage, and is quick enough to try its fixes with many seeds. */
const isQuickCollapse = async (trials: Trials, own: TrialOutcome): Promise<boolean> =>
  own.isQuick && hasLastingOutage(await trials.result());

/** The outcome of the same trial with more seeds, and with many if the system may collapse. */
export async function withManySeeds(
  trials: Trials,
  own: TrialOutcome,
  outcome: TrialOutcome,
): Promise<TrialOutcome> {
  const mayTip = outcome.mayBeLucky || (await isQuickCollapse(trials, own));
  const seeds = mayTip ? SEEDS_MAX : own.seedsAtLimit;
  return (trials.hasRunsToSpare && (await trials.runIfAffordable({ ...outcome.trial, seeds }))) || outcome;
}

/**
 * Tries a fix with many seeds. Returns its record without the goals that some seed misses, and all runs; undefined if they show nothing new.
 *
 * @param kept goals that are met without the fix
 * @param undecided goals that the fix neither meets nor clearly misses so far
 */
export async function withUnluckySeed(
  trials: Trials,
  cure: Cure,
  { kept, undecided = [] }: { readonly kept: readonly string[]; readonly undecided?: readonly string[] },
  seeds = SEEDS_MAX,
): Promise<{ readonly cure: Cure; readonly outcome: TrialOutcome } | undefined> {
  const { k } = trials.setup.window;
  const outcome = await trials.runIfAffordable({ overrides: cure.set, k, seeds });
  const { others = [], unconfirmedGoals = [], closeGoals = [] } = cure;
  // Readers of a run do not know the default goal, so a narrow miss of it is no news.
  const added = addedGoals(trials.scenarioAt([]) as Scenario).map(({ id }) => id);
  const narrow = closeGoals.filter((goal) => !added.includes(goal));
  const wanted = [...new Set([...cure.goals, ...narrow, ...unconfirmedGoals, ...undecided])];
  const stillKept = kept.filter((goal) => !cure.missed?.includes(goal));
  if (outcome === undefined || outcome.replications.length < SEEDS) return undefined;
  const { replications: runs } = outcome;
  // A size is fitted to the first seed, which may have been a lucky one.
  const missedShare = (goal: string) => shareMissing(outcome, goal);
  const mostly = wanted.filter((goal) => missedShare(goal) > 1 / 2);
  const claimed = [...narrow, ...cure.goals.filter((goal) => !added.includes(goal))];
  const often = [...oftenMissedIn(outcome, claimed), ...undecided];
  const rest = [...new Set([...wanted, ...stillKept])].filter((goal) => !mostly.includes(goal));
  const missedByChance = missedByChanceIn(outcome, rest, often);
  const goals = [...mostly, ...(missedByChance?.goals ?? [])];
  // A run without a figure for a goal does not miss it either.
  const neverMissed = undecided.filter(
    (goal) => missedShare(goal) === 0 && outcome.stateOf(goal) !== "unseen",
  );
  const rarelyMissed = claimed.filter(
    (goal) => missedShare(goal) > 0 && ![...goals, ...closeGoals].includes(goal),
  );
  const probable = [...neverMissed, ...rarelyMissed];
  const likely = probable.length > 0 && { closeGoals: [...new Set([...closeGoals, ...probable])] };
  if (goals.length === 0) return likely ? { outcome, cure: { ...cure, ...likely } } : undefined;
  const unlucky = unluckySeeds(outcome, goals, often).filter((one) =>
    others.every(({ seed }) => seed !== one),
  );
  const { unchanged, others: more } = await besideUnchanged(trials, outcome, unlucky);
  const alsoUnchanged =
    unchanged &&
    missedByChanceIn(
      unchanged,
      goals.filter((goal) => stillKept.includes(goal)),
    )?.goals;
  const usuallyUnanswered = Math.round(
    median(outcome.peopleBySeed, ({ unanswered }) => sum(Object.values(unanswered))) ?? 0,
  );
  const met = runs.filter((_, run) => !outcome.goalsMissedIn(run).some((id) => mostly.includes(id))).length;
  const isLucky = mostly.length > 0 && usuallyUnanswered >= 2 * cure.unanswered + REPORTED_MIN * k;
  return {
    outcome,
    cure: {
      ...cure,
      ...likely,
      ...(isLucky && { usuallyUnanswered }),
      ...(mostly.length > 0 && {
        mostlyMissed: { goals: mostly, met, ...withoutVerdict(outcome, mostly), of: runs.length },
      }),
      ...(missedByChance && { missedByChance }),
      ...(alsoUnchanged && { alsoUnchanged }),
      goals: cure.goals.filter((goal) => !goals.includes(goal)),
      unconfirmedGoals: wanted.filter((goal) => unconfirmedGoals.includes(goal) || goals.includes(goal)),
      others: [...others, ...more],
    },
  };
}

/** A goal is not "probably" met if this share of the runs miss it, however narrowly. */
export const OFTEN = 0.2;

const shareMissing = (all: TrialOutcome, goal: string): number =>
  mean(all.replications, (_, run) => Number(all.goalsMissedIn(run).includes(goal))) ?? 0;

export const oftenMissedIn = (all: TrialOutcome, goals: readonly string[]): string[] =>
  goals.filter((goal) => shareMissing(all, goal) >= OFTEN);

/** For each of these goals, a seed with which a reader can see it missed. */
export const unluckySeeds = (
  all: TrialOutcome,
  goals: readonly string[],
  often: readonly string[],
): string[] => [...new Set(goals.flatMap((goal) => missedByChanceIn(all, [goal], often)?.seed ?? []))];

/** The unchanged runs with some seeds of a trial, and how users fared with its change and without it. */
export async function besideUnchanged(trials: Trials, changed: TrialOutcome, seeds: readonly string[]) {
  const trial = { overrides: [], k: changed.trial.k, seeds: seeds.length };
  const unchanged = await trials.on([], seeds).runIfAffordable(trial);
  return { unchanged, others: unchanged ? changed.beside(unchanged) : [] };
}

/**
 * The goals that some run of a trial clearly misses, and the number of runs that are beyond their limits; undefined if there are none.
 *
 * @param often goals for which a narrow miss counts, too
 */
export function missedByChanceIn(
  all: TrialOutcome,
  goals: readonly string[],
  often: readonly string[] = [],
): Result["missedByChance"] {
  const missedIn = (run: number) => [
    ...all.clearlyMissedIn(run),
    ...all.goalsMissedIn(run).filter((id) => often.includes(id)),
  ];
  const unlucky = all.replications
    .map(({ seed }, run) => ({ seed, missed: missedIn(run).filter((id) => goals.includes(id)) }))
    .filter(({ missed }) => missed.length > 0);
  const missedGoals = goals.filter((id) => unlucky.some(({ missed }) => missed.includes(id)));
  return (
    unlucky[0] && {
      goals: missedGoals,
      runs: runsMissing(all, missedGoals).length,
      ...withoutVerdict(all, missedGoals),
      of: all.replications.length,
      seed: unlucky[0].seed,
    }
  );
}

/** Indices of the runs that miss one of these goals. A run that is too close to call must not count as one that meets the goal. */
const runsMissing = (all: TrialOutcome, goals: readonly string[]): number[] =>
  range(all.replications.length).filter((run) =>
    [...all.clearlyMissedIn(run), ...all.goalsMissedIn(run)].some((id) => goals.includes(id)),
  );

/** The number of runs that count as missing these goals only because they have no verdict, and the reason of the first one. */
function withoutVerdict(all: TrialOutcome, goals: readonly string[]): Pick<MissedByChance, "open"> {
  const open = runsMissing(all, goals).filter((run) => !goals.some((id) => all.isBeyondIn(run, id)));
  const { budgets = [] } = all.replications[open[0] ?? -1] ?? {};
  const [why] = budgets.flatMap((figure) => (goals.includes(figure.id) && unsettledIn([figure])?.why) || []);
  return why === undefined ? {} : { open: { runs: open.length, why } };
}

type MissedByChance = NonNullable<Result["missedByChance"]>;
