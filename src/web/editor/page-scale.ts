import { least } from "d3-array";
import type { Span } from "../../result/span.ts";
import { chooseScale, SCALED_REQUESTS } from "../../scenario/reasoning/scale/chosen-scale.ts";
import {
  coarsestScale,
  finerScale,
  requestsIn,
  scaleLimits,
} from "../../scenario/reasoning/scale/scale-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import type { PageScale } from "./messages.ts";

/** What a request of the gala costs beside another request: most are shakes, and one event simulates many shakes. */
const GALA_WEIGHT = 0.1;

/** The file's scale, or a coarser one if people would wait too long after each click. */
export function pageScale(scenario: Scenario, period: Partial<Span> = {}): PageScale {
  const ownK = finerScale(scenario, period) ?? scenario.run.scale;
  const requests = requestsIn(scenario, period) * (hasOnlyCustomRequests(scenario) ? 1 : GALA_WEIGHT);
  const isQuickAt = (k: number) => requests / k <= SCALED_REQUESTS.editor.unscaledMax;
  if (isQuickAt(ownK)) return { k: ownK, offeredK: ownK };
  const quickK = roundedUp(chooseScale("editor", requests, Number.POSITIVE_INFINITY));
  // A verdict is worth a longer wait.
  const decidingK = coarsestScale(scenario);
  const k = isQuickAt(decidingK) ? Math.min(quickK, decidingK) : quickK;
  return { k, offeredK: k > decidingK ? Math.max(ownK, decidingK) : ownK };
}

/** What needs the finest scale for a verdict; undefined if 1/k is fine enough. */
export const scaleCause = (scenario: Scenario, k: number): string | undefined =>
  k > coarsestScale(scenario)
    ? least(scaleLimits(scenario), ([, limits]) => Math.min(...limits))?.[0]
    : undefined;

/** 1,500 as 2,000. */
function roundedUp(value: number): number {
  const unit = 10 ** Math.floor(Math.log10(value));
  return unit * Math.ceil(value / unit);
}
