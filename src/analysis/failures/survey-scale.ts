import { oncePer } from "../../result/once-per.ts";
import type { Span } from "../../result/span.ts";
import { requestsInBusiestSecond } from "../../scenario/flow/rates.ts";
import { defaultScale, SCALED_REQUESTS, type ScaleUse } from "../../scenario/scale/chosen-scale.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { FAILURE_MS, WATCH_MS } from "../experiment/timing.ts";

/** Always the same object, whose rules of scale are then computed only once. */
export const scenarioWithoutFaults = oncePer((scenario: Scenario): Scenario => ({ ...scenario, faults: [] }));

/**
 * The chosen scale of a survey or a gate. Their runs replace the file's faults, so these do not limit it. And they cover only a few minutes
 * around the peak, which must keep enough requests however long the file's run is.
 */
export function surveyScale(use: ScaleUse, scenario: Scenario, period: Partial<Span>): number {
  const requests = (requestsInBusiestSecond(scenario) * (FAILURE_MS + WATCH_MS)) / 1000;
  const keepingK = Math.max(1, Math.floor(requests / SCALED_REQUESTS[use].kept));
  return Math.min(keepingK, defaultScale(use, [scenarioWithoutFaults(scenario)], period));
}
