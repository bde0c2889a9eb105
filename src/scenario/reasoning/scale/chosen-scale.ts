/** The scale that hongbao chooses so that a large system gets its result quickly. It counts requests, never seconds, so every machine agrees. */

import { oncePer } from "../../../result/once-per.ts";
import type { Span } from "../../../result/span.ts";
import type { Scenario } from "../../scenario.ts";
import { isWritten, nodeAt, type SourceNode } from "../../text/located.ts";
import { FAILURE_MS, WATCH_MS } from "../../windows.ts";
import { requestsInBusiestSecond } from "../flow/rates.ts";
import { coarsestScale, requestsIn } from "./scale-notes.ts";

/** Requests of a run: up to `unscaledMax` are all simulated, and a chosen scale keeps at least `kept`. */
export const SCALED_REQUESTS = {
  /** Also for `check`, and for the commands that compare runs. */
  run: { unscaledMax: 5_000_000, kept: 100_000 },
  ask: { unscaledMax: 1_000_000, kept: 100_000 },
  capacity: { unscaledMax: 0, kept: 20_000 },
  editor: { unscaledMax: 2_000_000, kept: 200_000 },
};

export type ScaleUse = keyof typeof SCALED_REQUESTS;

/**
 * The coarsest scale 1/k that keeps enough of a run's real requests.
 *
 * @param acceptedK the coarsest scale that allows a verdict
 */
export function chooseScale(use: ScaleUse, requests: number, acceptedK: number): number {
  const { unscaledMax, kept } = SCALED_REQUESTS[use];
  if (requests <= unscaledMax) return 1;
  return Math.max(1, Math.min(acceptedK, Math.floor(requests / kept)));
}

export const statesScale = (tree: SourceNode): boolean => isWritten(nodeAt(tree, ["run", "scale"]));

/** Whether hongbao may choose the scale: the file does not state one, and would run at 1/1. */
export const isScaleOpen = (scenario: Scenario, tree: SourceNode): boolean =>
  scenario.run.scale === 1 && !statesScale(tree);

/** Whether a command chooses a scale for these scenarios, if theirs is open. It may still have to choose 1/1. */
export const isLarge = (use: ScaleUse, scenarios: readonly Scenario[], period: Partial<Span> = {}): boolean =>
  scenarios.some((scenario) => requestsIn(scenario, period) > SCALED_REQUESTS[use].unscaledMax);

/**
 * The scale of a command for files whose scale is open; 1 if they are small. Runs that are compared share it, so the smallest of the
 * scenarios must keep enough requests, and each must accept it.
 */
export function defaultScale(
  use: ScaleUse,
  scenarios: readonly Scenario[],
  period: Partial<Span> = {},
): number {
  if (!isLarge(use, scenarios, period)) return 1;
  const requests = scenarios.map((scenario) => requestsIn(scenario, period));
  const keepingK = Math.floor(Math.min(...requests) / SCALED_REQUESTS[use].kept);
  return chooseScale(use, Math.max(...requests), Math.min(keepingK, ...scenarios.map(coarsestScale)));
}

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
