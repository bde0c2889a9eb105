/**
 * What all steps of the search for an operators' plan share (`find-plan.ts`): the baselines, which are runs without any switch, and
 * a way to run with switches.
 *
 * At scale 1/k, each simulated request represents k real ones. The search explores at a cheap *coarse* scale, and confirms the
 * effect of each switch at the *fine* scale, which the user asked for.
 */
import { mergeOverrides, type Overrides } from "../../../result/override-path.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { actionsUnderSuspicion } from "../../changes/suspects/action-suspects.ts";
import { faultsUnderSuspicion, type Suspect } from "../../changes/suspects/suspects.ts";
import { switchOverrides, type Thrown } from "../../changes/switches.ts";
import { SEEDS } from "../../search/base-run.ts";
import { coarseScale } from "../../search/coarse-scale.ts";
import { ownOutcome } from "../../search/losses.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import type { Trials } from "../../search/trials.ts";
import { momentsOf, type Rehearsal } from "./timing.ts";

/** The scenario with only one of its faults, and its outcome at the coarse scale. */
interface SingleFault {
  readonly fault: Suspect;
  readonly overrides: Overrides;
  readonly outcome: TrialOutcome;
}

export interface PlanSearch {
  readonly trials: Trials;
  readonly scenario: Scenario;
  readonly fineK: number;
  readonly coarseK: number;
  readonly fineBaseline: TrialOutcome;
  readonly coarseBaseline: TrialOutcome;
  /** What `bestTime` and `combine` need to try switches at the coarse scale. */
  readonly rehearsal: Rehearsal;
  /** Empty with fewer than two faults. */
  readonly singleFaults: readonly SingleFault[];
  /** Runs the scenario with these switches and this number of seeds, at scale 1/k. */
  run(switches: readonly Thrown[], seeds: number, k: number): Promise<TrialOutcome>;
}

/** Chooses the coarse scale, and runs the baselines. */
export async function startSearch(asWritten: Trials, scenario: Scenario): Promise<PlanSearch> {
  // The file may turn on some switches itself.
  const allOff = actionsUnderSuspicion(scenario, await asWritten.result())
    .flatMap(({ overrides }) => overrides)
    .filter((set) => set.startsWith("switches."));
  const trials = asWritten.on(allOff);
  const { k: fineK, fromMs, toMs } = trials.setup.window;
  const run: PlanSearch["run"] = async (switches, seeds, k) => {
    const overrides = mergeOverrides(
      allOff,
      switches.length === 0 ? [] : switchOverrides(scenario, ...switches),
    );
    return trials.runOne({ overrides, k, seeds });
  };
  const fineBaseline = await ownOutcome(trials, scenario, allOff);
  const coarseK = await coarseScale(trials, fineBaseline, fineBaseline.goalsThatAre("missed"));
  const coarseBaseline = await run([], SEEDS, coarseK);
  const faults = faultsUnderSuspicion(scenario, fromMs, toMs);
  const rehearsal: Rehearsal = {
    ...momentsOf(scenario, await trials.result(), faults, trials.setup.window),
    unchanged: coarseBaseline,
    isThorough: fineBaseline.isShort && trials.hasRunsToSpare,
    run: async (...switches) => {
      const isValid = switches.every(hasValidEnd) && trials.isValid(switchOverrides(scenario, ...switches));
      return isValid ? run(switches, SEEDS, coarseK) : undefined;
    },
  };
  const singleFaults = await runEachFaultAlone(trials, faults, coarseK);
  return { trials, scenario, fineK, coarseK, fineBaseline, coarseBaseline, rehearsal, singleFaults, run };
}

/** A switch can be turned off (`backMs`) only after it was turned on, and only if it has no duration of its own. */
const hasValidEnd = ({ switch: { for: duration }, atMs, backMs }: Thrown): boolean =>
  backMs === undefined || (duration === undefined && backMs > atMs);

async function runEachFaultAlone(
  trials: Trials,
  faults: readonly Suspect[],
  k: number,
): Promise<SingleFault[]> {
  if (faults.length < 2) return [];
  // The overrides of a `Suspect` remove that fault from the scenario.
  const variants = faults.map((fault) => ({
    fault,
    overrides: faults.filter((other) => other !== fault).flatMap((other) => other.overrides),
  }));
  const outcomes = await trials.run(variants.map(({ overrides }) => ({ overrides, k, seeds: 1 })));
  return variants.map((variant, i) => ({ ...variant, outcome: outcomes[i] as TrialOutcome }));
}
