import { type Arguments, type Context, listOption } from "../command.ts";
import type { Checkable, Runnable } from "../engine.ts";
import { chosenWindow } from "./chosen-window.ts";
import { type JudgedWindow, judgedWindow, windowOptions } from "./window-options.ts";

/**
 * - `chosen`: a large file that states no scale gets one. A --scale that is too coarse gives no verdict.
 * - `chosenOrFineEnough`: the same, but such a --scale is replaced.
 * - `fineEnough`: no scale is chosen, and any scale that is too coarse is replaced.
 * - `asGiven`: --scale is used as it is.
 */
type ScaleRule = "chosen" | "chosenOrFineEnough" | "fineEnough" | "asGiven";

/** Reads a scenario with the overrides, scale and window of the command line. @throws InputError with all problems */
export async function loadRunnable(
  file: string,
  args: Arguments,
  { engine, inputOf }: Context,
  rule: ScaleRule = "chosen",
): Promise<Runnable> {
  const overrides = listOption(args, "set");
  const checkable = await engine.checkable(inputOf(file), overrides);
  const judged = await windowByRule(file, checkable, args, rule);
  return { ...checkable, ...judged, flags: [...overrides.flatMap((set) => ["--set", set]), ...judged.flags] };
}

async function windowByRule(
  file: string,
  checkable: Checkable,
  args: Arguments,
  rule: ScaleRule,
): Promise<JudgedWindow> {
  const { scenario } = checkable;
  if (rule === "asGiven") return windowOptions(args, scenario);
  const chosen = rule === "fineEnough" ? undefined : await chosenWindow("run", args, checkable);
  return chosen ?? judgedWindow(file, args, scenario, [scenario], rule !== "chosen");
}
