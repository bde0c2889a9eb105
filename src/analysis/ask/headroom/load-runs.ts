import type { Scenario } from "../../../scenario/scenario.ts";
import { atLoad } from "../../capacity/trying.ts";
import type { Trial } from "../../search/base-run.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import type { Trials } from "../../search/trials.ts";

/** In this folder, a *load* is a multiple of the scenario's current load. A budget that is missed at this one has no limit. */
export const LOAD_MIN = 1 / 8;

/** The scenario whose headroom is wanted: as it is written, or with overrides that remove its faults. */
export interface Variant {
  readonly trials: Trials;
  readonly scenario: Scenario;
  readonly overrides: readonly string[];
}

export function trialAt({ trials, scenario, overrides }: Variant, load: number, seeds: number): Trial {
  const set = load === 1 ? [] : atLoad(Number((load * (scenario.traffic.load ?? 1)).toPrecision(4)));
  return { overrides: [...overrides, ...set], k: trials.setup.window.k, seeds };
}

export const runAt = (variant: Variant, load: number, seeds: number): Promise<TrialOutcome> =>
  variant.trials.runOne(trialAt(variant, load, seeds));
