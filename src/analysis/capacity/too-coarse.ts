import { least } from "d3-array";
import type { TooCoarse } from "../../result/capacity/too-coarse.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { coarsestScale, scaleLimits } from "../../scenario/reasoning/scale/scale-notes.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import type { Window } from "../execute/task.ts";
import type { ExperimentSetup } from "../search/base-run.ts";

type Scales = Pick<ExperimentSetup<Window>, "window" | "finestK">;

/** Takes back the proof of a search if its scale is too coarse for the scenario of its answer: a check would be undecided there. */
export function unlessTooCoarse<Found extends { proven: object | null; tooCoarse?: TooCoarse | undefined }>(
  found: Found,
  answer: AnyScenario,
  { window, finestK }: Scales,
): Found {
  const scenario = architectureOf(answer);
  if (scenario === undefined) return found;
  const k = window.k ?? scenario.run.scale;
  // The answer has run at its own scale if the search could afford that.
  const isFineEnough = Math.min(k, finestK ?? k) <= coarsestScale(scenario);
  return isFineEnough ? found : { ...found, proven: null, tooCoarse: tooCoarseForSizes(k, scenario) };
}

/** The scale that a scenario needs instead of 1/k, and the tightest of its limits on the scale. */
export function tooCoarseForSizes(k: number, scenario: Scenario): TooCoarse {
  const [cause] = least(scaleLimits(scenario), ([, limits]) => Math.min(...limits)) ?? [];
  return { k, decidingK: coarsestScale(scenario), cause };
}
