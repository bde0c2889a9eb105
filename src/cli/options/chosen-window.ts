/** The scale that a command chooses for large files that state none. `scenario/scale/chosen-scale.ts` has the rule. */
import { architectureOf } from "../../scenario/by-kind.ts";
import type { ScaleUse } from "../../scenario/scale/chosen-scale.ts";
import { scale } from "../../scenario/units/unit.ts";
import type { Arguments } from "../command.ts";
import type { Checkable, Runnable } from "../engine.ts";
import { type JudgedWindow, windowOptions } from "./window-options.ts";

type Candidate = Pick<Checkable, "file" | "scenario" | "isScaleOpen">;

/**
 * The window of a file with a chosen scale; undefined if it is small, or if a file or --scale states the scale.
 *
 * @param all all files that are compared, this one included. They share the scale.
 */
export async function chosenWindow(
  use: ScaleUse,
  args: Arguments,
  own: Candidate,
  all: readonly Candidate[] = [own],
): Promise<JudgedWindow | undefined> {
  if (args.scale !== undefined || !all.every(({ isScaleOpen }) => isScaleOpen)) return undefined;
  const { defaultScale, isLarge } = await import("../../scenario/scale/chosen-scale.ts");
  const { window } = windowOptions(args, own.scenario);
  const scenarios = all.flatMap(({ scenario }) => architectureOf(scenario) ?? []);
  if (!isLarge(use, scenarios, window)) return undefined;
  return windowAtChosenScale(args, own, defaultScale(use, scenarios, window));
}

/** The window of a file for which hongbao has chosen the scale 1/k. */
export function windowAtChosenScale(args: Arguments, own: Candidate, k: number): JudgedWindow {
  const chosen: JudgedWindow = {
    ...windowOptions({ ...args, scale: scale.print(k) }, own.scenario),
    isScaleChosen: true,
  };
  return k === 1 ? chosen : { ...chosen, finer: `${own.file}: ${chosenText(k)}` };
}

export const chosenText = (k: number): string =>
  `it is large and states no scale, so it runs at ${scale.print(k)}; --scale 1/1 simulates every request`;

/** Runs with a chosen scale at another scale, which the commands that reproduce them name. */
export function atScale<Runs extends Pick<Runnable, "window" | "flags">>(runs: Runs, k: number): Runs {
  const flags = runs.flags.with(runs.flags.indexOf("--scale") + 1, scale.print(k));
  return { ...runs, flags, window: { ...runs.window, k } };
}

/** The flags for a command that chooses its own scale. */
export function statedFlags({ flags, isScaleChosen }: Pick<Runnable, "flags" | "isScaleChosen">): string[] {
  return isScaleChosen ? flags.toSpliced(flags.indexOf("--scale"), 2) : flags;
}
