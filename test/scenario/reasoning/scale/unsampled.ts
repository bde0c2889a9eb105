import {
  coarsestWithin,
  limitsIfAllScaled,
  scaleLimits,
} from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import type { Scenario } from "../../../../src/scenario/scenario.ts";

/** The coarsest valid scale if the components with these keys could not be sampled. */
export function coarsestScaleUnsampled(scenario: Scenario, keys: readonly string[]): number {
  const ofParts = limitsIfAllScaled(scenario).filter(([, , component]) =>
    keys.includes(component?.key ?? ""),
  );
  return coarsestWithin([...scaleLimits(scenario), ...ofParts]);
}
