import { least } from "d3-array";
import type { Axis } from "../../analysis/sweep/axis.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { affordsScale, coarsestScale, tooCoarseText } from "../../scenario/scale/scale-notes.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { scale } from "../../scenario/units/unit.ts";
import type { Arguments } from "../command.ts";
import type { Runnable } from "../engine.ts";
import { finerText, windowOptions } from "../options/window-options.ts";

/**
 * The window and scale of a sweep, with a note if the scale is too coarse for one of its points. The file's scale is then replaced by one
 * that suits all points, if all can afford it: the error of a scale must not differ between runs that are compared.
 */
export function sweptWindow(
  args: Arguments,
  first: AnyScenario,
  points: readonly AnyScenario[],
  axes: readonly Pick<Axis, "path">[],
): Pick<Runnable, "window" | "flags"> & { coarse?: string } {
  const requested = windowOptions(args, first);
  const { window } = requested;
  const architectures = points.flatMap((point) => architectureOf(point) ?? []);
  const tooCoarse = architectures
    .map((point) => ({ k: window.k ?? point.run.scale, needed: coarsestScale(point) }))
    .filter(({ k, needed }) => k > needed);
  const finest = least(tooCoarse, ({ needed }) => needed);
  if (finest === undefined) return requested;
  const { k, needed } = finest;
  const isChosen = window.k !== undefined || axes.some(({ path }) => path === "run.scale" || path === "run");
  if (isChosen || !architectures.every((point) => affordsScale(point, needed, window)))
    return { ...requested, coarse: tooCoarseText(k, needed) };
  return { ...windowOptions({ ...args, scale: scale.print(needed) }, first), coarse: finerText(k, needed) };
}
