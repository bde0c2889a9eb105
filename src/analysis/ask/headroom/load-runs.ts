import type { Overrides } from "../../../result/override-path.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { Limit } from "../../check/limit.ts";
import type { Trial } from "../../search/base-run.ts";
import { SearchAxis } from "../../search/limit/span.ts";
import { SearchRuns } from "../../search/limit/tested.ts";
import { lossLimitsOf } from "../../search/losses.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import type { Trials } from "../../search/trials.ts";

/** In this folder, a *load* is a multiple of the scenario's current load. The search stays between these two. */
export const LOAD_MAX = 8;
export const LOAD_MIN = 1 / LOAD_MAX;

/** The scenario whose headroom is wanted: as it is written, or with overrides that remove its faults. */
export interface Variant {
  readonly trials: Trials;
  readonly scenario: Scenario;
  readonly overrides: Overrides;
}

/** A load as it is written in an override. */
const loadOverrideText = (load: number): string => String(Number(load.toPrecision(4)));

/** @param k the scale 1/k; by default that of the question */
export function trialAt(
  { trials, scenario, overrides }: Variant,
  load: number,
  seeds: number,
  k = trials.setup.window.k,
): Trial {
  if (load === 1) return { overrides, k, seeds };
  const setLoad = `traffic.load=${loadOverrideText(load * (scenario.traffic.load ?? 1))}`;
  return { overrides: [...overrides, setLoad], k, seeds };
}

export const runAt = (variant: Variant, load: number, seeds: number): Promise<TrialOutcome> =>
  variant.trials.runOne(trialAt(variant, load, seeds));

/**
 * The runs of a search for the load at which one of these limits is exceeded.
 *
 * @param stopEarlyFrom the outcome at the current load. Its count of requests lets a run end once it has too many errors for a budget
 */
export function searchRunsOf(
  variant: Variant,
  limits: readonly Limit[],
  { k, stopEarlyFrom }: { k?: number; stopEarlyFrom?: TrialOutcome } = {},
): SearchRuns {
  const axis = new SearchAxis({
    low: LOAD_MIN,
    high: LOAD_MAX,
    step: undefined,
    whole: false,
    text: loadOverrideText,
  });
  const errorLimitsAt = (load: number) => {
    if (stopEarlyFrom === undefined) return [];
    return lossLimitsOf(variant.scenario, stopEarlyFrom, load).filter(({ goal }) =>
      limits.some(({ id }) => id === goal),
    );
  };
  return new SearchRuns(axis, limits, Number.POSITIVE_INFINITY, async (wanted) => {
    const outcomes = await variant.trials.run(
      wanted.map(({ x: load, seeds }) => ({
        ...trialAt(variant, load, seeds, k),
        until: errorLimitsAt(load),
      })),
    );
    return outcomes.map(({ replications }) => [...replications]);
  });
}
