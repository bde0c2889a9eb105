import { architectureOf } from "../../scenario/by-kind.ts";
import { requestsInBusiestSecond } from "../../scenario/flow/rates.ts";
import { chooseScale } from "../../scenario/scale/chosen-scale.ts";
import { coarsestScale, finerScale, SLOWDOWN_MAX } from "../../scenario/scale/scale-notes.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { scale } from "../../scenario/units/unit.ts";
import type { Arguments } from "../command.ts";
import type { Runnable } from "../engine.ts";
import { finerText, windowOptions } from "../options/window-options.ts";

type SearchOptions = Pick<Runnable, "window" | "flags" | "finer">;

/** A coarser scale than the file's is used only if it makes runs at least this many times as fast. */
const FASTER = 1.5;

/**
 * The window and scale of a search. All values use the same scale, because its error must not differ between runs that are compared. It
 * is the coarsest scale at which verdicts on the scenario are reliable. If some values need a finer scale, that is used unless it takes
 * many times as long. A --scale is replaced only if it is too coarse for the scenario itself.
 *
 * @param ends the scenario at the ends of the searched ranges
 * @param isStated whether the file states its scale, which is then never made coarser
 */
export function searchedWindow(
  file: string,
  args: Arguments,
  scenario: AnyScenario,
  ends: readonly AnyScenario[],
  isStated: boolean,
): SearchOptions {
  const architecture = architectureOf(scenario);
  if (architecture === undefined) return windowOptions(args, scenario);
  const fileScale = architecture.run.scale;
  const requested = windowOptions(args, scenario);
  const { fromMs = architecture.run.begin, toMs = architecture.run.to } = requested.window;
  const requests = (requestsInBusiestSecond(architecture) * (toMs - fromMs)) / 1000;
  const acceptedK = coarsestScale(architecture);
  const coarsest = Math.max(
    Math.min(fileScale, acceptedK),
    isStated ? 1 : chooseScale("capacity", requests, acceptedK),
  );
  const finest = Math.min(coarsest, ...ends.flatMap((end) => architectureOf(end) ?? []).map(coarsestScale));
  const tooCoarseText = (k: number) =>
    `${file}: for some of the values, ${scale.print(k)} is too coarse for a verdict. --scale ${scale.print(finest)} is fine enough, but takes ${Math.round(k / finest)} times as long`;
  if (requested.window.k !== undefined && requested.window.k <= coarsestScale(architecture))
    return requested.window.k <= finest
      ? requested
      : { ...requested, finer: tooCoarseText(requested.window.k) };
  const given = requested.window.k ?? fileScale;
  const isFree = requested.window.k === undefined && (coarsest < fileScale || coarsest >= FASTER * fileScale);
  const wanted = isFree ? coarsest : given;
  const k =
    wanted <= SLOWDOWN_MAX * finest
      ? Math.min(wanted, finest)
      : (finerScale(architecture, { k: wanted }) ?? wanted);
  const window = k === given ? requested : windowOptions({ ...args, scale: scale.print(k) }, scenario);
  if (k > finest) return { ...window, finer: tooCoarseText(k) };
  return k < given ? { ...window, finer: `${file}: ${finerText(given, k)}` } : window;
}
