import type { TooCoarse } from "../../result/capacity/too-coarse.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { coarsestScale } from "../../scenario/scale/scale-notes.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";

/** Takes back the proof of a search if its scale is too coarse for the scenario of its answer: a check would be undecided there. */
export function unlessTooCoarse<Found extends { proven: object | null; tooCoarse?: TooCoarse | undefined }>(
  found: Found,
  answer: AnyScenario,
  givenK: number | undefined,
): Found {
  const scenario = architectureOf(answer);
  if (scenario === undefined) return found;
  const k = givenK ?? scenario.run.scale;
  const decidingK = coarsestScale(scenario);
  return k <= decidingK ? found : { ...found, proven: null, tooCoarse: { k, decidingK } };
}
