import type { Overrides } from "../../../result/override-path.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { faultsUnderSuspicion, type Suspect } from "../causes/suspects.ts";
import { withManySeeds } from "../doubts.ts";
import { beginOfFault, switchesOf, switchOverrides, type Thrown } from "../switches.ts";
import { SEEDS, SEEDS_MAX } from "../trials/base-run.ts";
import { coarseScale } from "../trials/coarse-scale.ts";
import { ownOutcome } from "../trials/losses.ts";
import { reducedHarms, type TrialOutcome } from "../trials/outcome.ts";
import type { Trials } from "../trials/trials.ts";
import { type Combination, combine } from "./combine.ts";
import { type Effect, effectOf, faresWorse, isHelp, WORTH } from "./effect.ts";
import { bestTime, DRAIN_MS, momentsOf, type Rehearsal, type TimedSwitch } from "./timing.ts";

/** Precision of times [ms]. */
const CLOSE_MS = 4000;

/** The effect of a switch at its best time. */
export interface SwitchEffect extends TimedSwitch, Effect {
  /** The last times at which it still meets these goals, and still has half of its effect [ms]. */
  readonly keepsUntilMs: number | undefined;
  readonly helpsUntilMs: number | undefined;
  /** Whether it helps in some runs, and does harm in others. */
  readonly isByChance?: boolean;
  /** Faults against which it helps, each alone; undefined with fewer than two faults. */
  readonly against: readonly Suspect[] | undefined;
}

interface Plan extends Combination {
  /** The outcome without action. */
  readonly own: TrialOutcome;
  /** The start of the first trouble [ms]. Switches are set then, unless they help only later. */
  readonly beginsMs: number;
  readonly endsMs: number;
  /** Most helpful first. */
  readonly switches: readonly SwitchEffect[];
  /** The outcome of `thrown`; undefined with fewer than two switches. */
  readonly together: TrialOutcome | undefined;
  /** Faults that need no action, each alone. */
  readonly harmless: readonly Suspect[];
}

/** Rehearses operators' actions: finds the best time for each switch, how long and against which fault it helps, and which switches to combine. */
export async function findPlan(trials: Trials, scenario: Scenario): Promise<Plan> {
  const { k: asked, fromMs, toMs } = trials.setup.window;
  const own = await ownOutcome(trials, scenario);
  const missed = own.goalsThatAre("missed");
  const k = await coarseScale(trials, own, missed);
  const faults = faultsUnderSuspicion(scenario, fromMs, toMs);
  const run = async (all: readonly Thrown[], seeds: number, scale = k) => {
    const overrides = all.length === 0 ? [] : switchOverrides(scenario, ...all);
    return (await trials.run([{ overrides, k: scale, seeds }]))[0] as TrialOutcome;
  };
  const unchanged = await run([], SEEDS);
  const rehearsal: Rehearsal = {
    ...momentsOf(scenario, await trials.result(), faults, trials.setup.window),
    unchanged,
    isThorough: own.isShort && trials.hasRunsToSpare,
    run: async (...all) =>
      all.every(isPossible) && trials.isValid(switchOverrides(scenario, ...all))
        ? run(all, SEEDS)
        : undefined,
  };
  const coarsely = (all: readonly Overrides[]) =>
    trials.run(all.map((overrides) => ({ overrides, k, seeds: 1 })));
  const alone = await oneByOne(faults, coarsely);
  const found: SwitchEffect[] = [];
  for (const one of switchesOf(scenario)) {
    const timed = await bestTime(rehearsal, one);
    if (timed !== undefined) found.push(await withTimeToReact(await confirmed(timed)));
  }
  const helpers = found.filter(({ does }) => does === "helps").sort(compareHelp);
  const others = found.filter(({ does }) => does !== "helps");
  const { thrown, clashing } = await combine(
    rehearsal,
    helpers,
    others.filter(({ outcome }) => !outcome.isSameAs(unchanged)),
  );
  const calm = alone.filter(({ outcome }) => outcome.goalsThatAre("missed").length === 0);
  const again = await trials.run(calm.map(({ overrides }) => ({ overrides, k: asked, seeds: SEEDS })));
  return {
    own,
    thrown,
    clashing,
    beginsMs: rehearsal.beginsMs,
    endsMs: toMs,
    switches: [...helpers, ...others],
    together:
      thrown.length < 2 ? undefined : await withManySeeds(trials, own, await run(thrown, SEEDS, asked)),
    harmless: calm.filter((_, i) => isAllMet(again[i])).map(({ fault }) => fault),
  };

  /** The coarse scale identifies switches without effect; the others are tried at the scenario's own scale. */
  async function confirmed(timed: TimedSwitch): Promise<SwitchEffect> {
    const unknown = { keepsUntilMs: undefined, helpsUntilMs: undefined, against: undefined };
    const { does } = effectOf(unchanged, timed.outcome);
    if (does === "nothing") return { ...timed, ...unknown, does, saved: [], spoiled: [] };
    const few = await run([timed], does === "helps" || k === asked ? SEEDS : 1, asked);
    const effect = effectOf(own, few);
    const outcome = effect.saved.length > 0 ? await withManySeeds(trials, own, few) : few;
    const saved = effect.saved.filter((goal) => outcome.stateOf(goal) === "kept");
    if (saved.length === 0 && (await isReversedInSomeRuns(effect.does, few)))
      return { ...timed, ...unknown, does: "nothing", saved, spoiled: [], isByChance: true };
    const times =
      effect.does === "helps"
        ? { ...(await deadlines(timed, saved)), against: await faultsAgainst(timed) }
        : unknown;
    return { ...timed, ...effect, ...times, outcome, saved };
  }

  /** Where only some runs collapse, a switch may just change which of them do. */
  async function isReversedInSomeRuns(does: Effect["does"], outcome: TrialOutcome): Promise<boolean> {
    if (!own.isShort || does === "nothing" || outcome.losesMoreMessages(own)) return false;
    const before = await withManySeeds(trials, own, await run([], SEEDS, asked));
    const after = await withManySeeds(trials, own, outcome);
    const [better, worse] = does === "helps" ? [after, before] : [before, after];
    return worse.replications.some((_, run) => faresWorse(better, worse, run));
  }

  /** A switch that is thrown late may only have to stay on for longer. */
  async function withTimeToReact(effect: SwitchEffect): Promise<SwitchEffect> {
    const { atMs, backMs, keepsUntilMs, saved } = effect;
    if (backMs === undefined || keepsUntilMs !== atMs || backMs + DRAIN_MS >= toMs) return effect;
    const later = { ...effect, backMs: backMs + DRAIN_MS };
    const longer = await confirmed({ ...later, outcome: await run([later], SEEDS) });
    const isAsGood = saved.every((goal) => longer.saved.includes(goal)) && longer.spoiled.length === 0;
    return isAsGood && (longer.keepsUntilMs ?? atMs) > atMs ? longer : effect;
  }

  async function deadlines(timed: TimedSwitch, saved: readonly string[]) {
    const { outcome: early } = timed;
    const lastUseful = (isGood: (late: TrialOutcome) => boolean, seeds: number) =>
      lastMoment(timed.atMs, timed.backMs ?? toMs, seeds, async (atMs, some) => {
        const late = [{ ...timed, atMs }];
        return isGood(await run(late, 1)) && isGood(await run(late, some));
      });
    const keepsGoals = (late: TrialOutcome) => saved.every((goal) => late.stateOf(goal) === "kept");
    const keepsMargin = (late: TrialOutcome) =>
      keepsGoals(late) &&
      saved.every((goal) => early.isClose(goal) || !late.isClose(goal)) &&
      // The sentence with the deadline has no warning of its own.
      late.caveats.every(({ kind }) => early.caveats.some((one) => one.kind === kind));
    // Just before a deadline, a few runs may collapse.
    const seeds = own.isQuick && trials.hasRunsToSpare ? SEEDS_MAX : own.seedsAtLimit;
    const safeMs = saved.length > 0 && keepsGoals(early) ? await lastUseful(keepsMargin, seeds) : undefined;
    // The sentence before the deadline may count any of these harms.
    const harms = reducedHarms(unchanged, early);
    const keepsHalf = (late: TrialOutcome) =>
      harms.every((harm) => 2 * late.people(harm) <= unchanged.people(harm) + early.people(harm));
    const isWorthIt = reducedHarms(unchanged, early, WORTH).length > 0;
    const halfMs = isWorthIt ? await lastUseful(keepsHalf, SEEDS) : undefined;
    return {
      // "No time to react" needs a run that misses a goal.
      keepsUntilMs: safeMs === timed.atMs ? await lastUseful(keepsGoals, seeds) : safeMs,
      helpsUntilMs: halfMs === timed.atMs ? undefined : halfMs,
    };
  }

  async function faultsAgainst(timed: TimedSwitch): Promise<Suspect[] | undefined> {
    if (alone.length === 0) return undefined;
    const troubled = alone.filter(({ outcome }) => missed.some((goal) => outcome.stateOf(goal) === "missed"));
    const outcomes = await coarsely(
      troubled.map(({ fault, overrides }) => [
        ...overrides,
        ...switchOverrides(scenario, { ...timed, atMs: beginOfFault(scenario, fault, fromMs) }),
      ]),
    );
    return troubled.flatMap(({ fault, outcome }, i) =>
      isHelp(outcome, outcomes[i] as TrialOutcome) ? [fault] : [],
    );
  }
}

/** A switch with a duration of its own is not thrown back. */
const isPossible = ({ switch: one, atMs, backMs }: Thrown): boolean =>
  backMs === undefined || (one.for === undefined && backMs > atMs);

const isAllMet = (outcome?: TrialOutcome): boolean =>
  outcome?.goalsThatAre("missed").length === 0 && outcome.marginalGoals.length === 0 && !outcome.hasCaveat;

const requiredSaved = ({ saved, outcome }: SwitchEffect): number =>
  saved.filter((goal) => !outcome.isOnlyWarning(goal)).length;

const compareHelp = (a: SwitchEffect, b: SwitchEffect): number =>
  requiredSaved(b) - requiredSaved(a) ||
  a.outcome.people("unanswered") - b.outcome.people("unanswered") ||
  b.saved.length - a.saved.length ||
  a.outcome.totalOf("degraded") - b.outcome.totalOf("degraded");

/** Bisects for the last time at which something still helps, then steps back until this many seeds agree. */
async function lastMoment(
  firstMs: number,
  endMs: number,
  seeds: number,
  isGood: (atMs: number, seeds: number) => Promise<boolean>,
): Promise<number> {
  let good = firstMs;
  let late = endMs;
  while (late - good > CLOSE_MS) {
    const middle = 1000 * Math.round((good + late) / 2000);
    if (await isGood(middle, SEEDS)) good = middle;
    else late = middle;
  }
  for (let stepMs = CLOSE_MS / 2; good > firstMs && !(await isGood(good, seeds)); stepMs *= 2)
    good = Math.max(firstMs, good - stepMs);
  return good;
}

/** Runs the scenario with each fault alone; empty with fewer than two faults. */
async function oneByOne(
  faults: readonly Suspect[],
  run: (all: readonly Overrides[]) => Promise<TrialOutcome[]>,
): Promise<{ fault: Suspect; overrides: Overrides; outcome: TrialOutcome }[]> {
  if (faults.length < 2) return [];
  const all = faults.map((fault) => faults.flatMap((other) => (other === fault ? [] : other.overrides)));
  const outcomes = await run(all);
  return faults.map((fault, i) => ({
    fault,
    overrides: all[i] as Overrides,
    outcome: outcomes[i] as TrialOutcome,
  }));
}
