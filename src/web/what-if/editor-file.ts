import { worldOptionsOf } from "../../run/run-options.ts";
import { finerScale } from "../../scenario/reasoning/scale/scale-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { shortestFile } from "../../scenario/write/shortest.ts";
import { changedScenario } from "./question.ts";
import type { Window } from "./worker-request.ts";

/** A run as the editor opens it. */
export interface EditorFile {
  readonly file: string;
  /** The period and scale of the run, if the file alone would give another run. */
  readonly window?: Window;
}

/** A file states the period unless that would change the warm-up, or leave a fault or a budget outside the run. */
export function editorFile(scenario: Scenario, seed: string, window: Window): EditorFile {
  const { k, fromMs, toMs } = window;
  const whole = { ...scenario, run: { ...scenario.run, seed, scale: k } };
  const own = worldOptionsOf(whole, {});
  const isWhole = own.fromMs === fromMs && own.toMs === toMs;
  const part = isWhole ? whole : { ...whole, run: { ...whole.run, begin: fromMs, to: toMs } };
  const isSameRun =
    worldOptionsOf(part, {}).warmUpMs === worldOptionsOf(whole, window).warmUpMs &&
    "scenario" in changedScenario(part, []) &&
    finerScale(part) === undefined;
  return isSameRun
    ? { file: shortestFile(part) }
    : { file: shortestFile(whole), window: { k, fromMs, toMs } };
}
