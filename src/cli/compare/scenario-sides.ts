import { architectureOf } from "../../scenario/by-kind.ts";
import { scale } from "../../scenario/units/unit.ts";
import { type Arguments, type Context, listOption } from "../command.ts";
import type { Checkable, Runnable } from "../engine.ts";
import { InputError } from "../input-error.ts";
import { atScale, chosenWindow } from "../options/chosen-window.ts";
import { type JudgedWindow, judgedWindow } from "../options/window-options.ts";

/** Two scenarios of one kind, and the flags that apply to both. */
export interface ScenarioSides {
  sides: [Runnable, Runnable];
  flags: string[];
}

/**
 * The scenarios of both sides: two files, or one file twice, each with --set and then --a or --b applied.
 *
 * @throws InputError with the problems of both at once
 */
export async function scenarioSides(
  files: readonly [string, string],
  args: Arguments,
  { engine, inputOf }: Context,
): Promise<ScenarioSides> {
  const overrides = listOption(args, "set");
  const problems = new Set<string>();
  const loaded: Checkable[] = [];
  for (const [i, name] of (["a", "b"] as const).entries())
    try {
      loaded.push(await engine.checkable(inputOf(files[i] ?? ""), [...overrides, ...listOption(args, name)]));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      for (const line of error.message.split("\n"))
        problems.add(withTypedOption(line, name, listOption(args, name)));
    }
  const [a, b] = loaded;
  if (problems.size > 0 || a === undefined || b === undefined) throw new InputError([...problems].join("\n"));
  if (a.scenario.kind !== b.scenario.kind)
    throw new InputError(`${a.file} is of kind ${a.scenario.kind}, ${b.file} of kind ${b.scenario.kind}`);
  const judged = [await windowOfSide(a, b, args), await windowOfSide(b, a, args)] as const;
  // If only one side runs at a finer scale than its file says, the scales differ, and each side shows its own.
  const isSameWindow = judged[0].flags.join(" ") === judged[1].flags.join(" ");
  const side = (checkable: Checkable, i: 0 | 1): Runnable => ({
    ...checkable,
    ...judged[i],
    flags: [
      ...listOption(args, i === 0 ? "a" : "b").flatMap((set) => ["--set", set]),
      ...(isSameWindow ? [] : judged[i].flags),
    ],
  });
  return {
    sides: [side(a, 0), side(b, 1)],
    flags: [...overrides.flatMap((set) => ["--set", set]), ...(isSameWindow ? judged[0].flags : [])],
  };
}

/** Large files that state no scale share a chosen one. If only the other side states a scale, both sides use that. */
async function windowOfSide(own: Checkable, other: Checkable, args: Arguments): Promise<JudgedWindow> {
  const both = [own.scenario, other.scenario];
  const chosen = await chosenWindow("run", args, own, [own, other]);
  if (chosen !== undefined) return chosen;
  const statedK = other.isScaleOpen ? undefined : architectureOf(other.scenario)?.run.scale;
  if (statedK === undefined || (await chosenWindow("run", args, own)) === undefined)
    return judgedWindow(own.file, args, own.scenario, both);
  return judgedWindow(own.file, { ...args, scale: scale.print(statedK) }, own.scenario, both, true);
}

/** Both sides at another scale than the chosen one. */
export function sidesAtScale({ sides: [a, b], flags }: ScenarioSides, k: number): ScenarioSides {
  const atK = (side: Runnable): Runnable => ({ ...side, window: { ...side.window, k } });
  return { sides: [atK(a), atK(b)], flags: atScale({ window: b.window, flags }, k).flags };
}

/** Overrides of --a and --b are read like --set. This puts the option that was typed into the message. */
function withTypedOption(line: string, name: string, overrides: readonly string[]): string {
  return overrides.some((set) => line.startsWith(`--set ${set}:`))
    ? line.replace("--set", `--${name}`)
    : line;
}
