/**
 * Assesses one switch, an action of operators that is turned on at `atMs` and perhaps off at `backMs`. Cheap runs at a coarse scale
 * have chosen these times. Here the effect is confirmed at the fine scale, against the baseline without any switch.
 *
 * A budget is *saved* if only the baseline misses it, and *spoiled* if only the baseline meets it.
 */

import type { Suspect } from "../../changes/suspects/suspects.ts";
import { beginOfFault, switchOverrides } from "../../changes/switches.ts";
import { SEEDS } from "../../search/base-run.ts";
import { withManySeeds } from "../../search/doubts.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import { type Deadlines, deadlinesOf } from "./deadlines.ts";
import { type Effect, effectOf, faresWorse, isHelp } from "./effect.ts";
import type { PlanSearch } from "./plan-search.ts";
import { DRAIN_MS, type TimedSwitch } from "./timing.ts";

/** The effect of a switch at its best time. */
export interface SwitchEffect extends TimedSwitch, Effect, Deadlines {
  /** Whether it helps in some runs, and makes things worse in others. */
  readonly isByChance?: boolean;
  /** Faults against which it helps, each alone; undefined with fewer than two faults. */
  readonly against: readonly Suspect[] | undefined;
}

const NO_DETAILS = { keepsUntilMs: undefined, helpsUntilMs: undefined, against: undefined };
const NO_EFFECT = { ...NO_DETAILS, does: "nothing", saved: [], spoiled: [] } as const;

export async function assessSwitch(search: PlanSearch, timed: TimedSwitch): Promise<SwitchEffect> {
  const effect = await confirmEffect(search, timed);
  const hasNoTimeToReact = effect.keepsUntilMs === effect.atMs;
  return hasNoTimeToReact ? tryLeavingOnLonger(search, effect) : effect;
}

async function confirmEffect(search: PlanSearch, timed: TimedSwitch): Promise<SwitchEffect> {
  const { trials, coarseBaseline, fineBaseline, coarseK, fineK } = search;
  const coarseEffect = effectOf(coarseBaseline, timed.outcome);
  if (coarseEffect.does === "nothing") return { ...timed, ...NO_EFFECT };

  // One seed is enough to confirm a drawback. If both scales are equal, the other seeds have run already.
  const seeds = coarseEffect.does === "helps" || coarseK === fineK ? SEEDS : 1;
  const firstOutcome = await search.run([timed], seeds, fineK);
  const effect = effectOf(fineBaseline, firstOutcome);

  // A budget counts as saved only if further seeds agree.
  const outcome =
    effect.saved.length > 0 ? await withManySeeds(trials, fineBaseline, firstOutcome) : firstOutcome;
  const saved = effect.saved.filter((budget) => outcome.stateOf(budget) === "kept");
  const isByChance = saved.length === 0 && (await isReversedBySomeSeed(search, effect, firstOutcome));
  if (isByChance) return { ...timed, ...NO_EFFECT, isByChance };

  const confirmed = { ...timed, ...effect, outcome, saved };
  if (effect.does !== "helps") return { ...confirmed, ...NO_DETAILS };
  const deadlines = await deadlinesOf(search, timed, saved);
  return { ...confirmed, ...deadlines, against: await faultsMitigatedBy(search, timed) };
}

/** If the system collapses with some seeds only, a switch may just change which seeds these are. Only short runs are checked. */
async function isReversedBySomeSeed(
  { trials, fineBaseline, fineK, run }: PlanSearch,
  { does }: Effect,
  outcome: TrialOutcome,
): Promise<boolean> {
  if (!fineBaseline.isShort || does === "nothing" || outcome.losesMoreMessages(fineBaseline)) return false;
  const without = await withManySeeds(trials, fineBaseline, await run([], SEEDS, fineK));
  const withSwitch = await withManySeeds(trials, fineBaseline, outcome);
  const [better, worse] = does === "helps" ? [withSwitch, without] : [without, withSwitch];
  return worse.replications.some((_, seed) => faresWorse(better, worse, seed));
}

/** A switch that is turned on late may still work if it stays on until the backlog has drained. Returns the better of both variants. */
async function tryLeavingOnLonger(search: PlanSearch, effect: SwitchEffect): Promise<SwitchEffect> {
  const { atMs, backMs, saved } = effect;
  const canStayOnLonger = backMs !== undefined && backMs + DRAIN_MS < search.trials.setup.window.toMs;
  if (!canStayOnLonger) return effect;
  const extended = { ...effect, backMs: backMs + DRAIN_MS };
  const outcome = await search.run([extended], SEEDS, search.coarseK);
  const longer = await confirmEffect(search, { ...extended, outcome });
  const isAsGood = saved.every((budget) => longer.saved.includes(budget)) && longer.spoiled.length === 0;
  const hasTimeToReact = (longer.keepsUntilMs ?? atMs) > atMs;
  return isAsGood && hasTimeToReact ? longer : effect;
}

/** Tries the switch at the start of each fault that is enough, alone, to miss one of the baseline's missed budgets. */
async function faultsMitigatedBy(search: PlanSearch, timed: TimedSwitch): Promise<Suspect[] | undefined> {
  const { trials, scenario, singleFaults, fineBaseline, coarseK } = search;
  if (singleFaults.length === 0) return undefined;
  const missed = fineBaseline.goalsThatAre("missed");
  const worsening = singleFaults.filter(({ outcome }) =>
    missed.some((budget) => outcome.stateOf(budget) === "missed"),
  );
  const withSwitch = await trials.run(
    worsening.map(({ fault, overrides }) => {
      const atMs = beginOfFault(scenario, fault, trials.setup.window.fromMs);
      return {
        overrides: [...overrides, ...switchOverrides(scenario, { ...timed, atMs })],
        k: coarseK,
        seeds: 1,
      };
    }),
  );
  return worsening
    .filter(({ outcome }, i) => isHelp(outcome, withSwitch[i] as TrialOutcome))
    .map(({ fault }) => fault);
}
