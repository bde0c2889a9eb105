import type { Overrides } from "../../result/override-path.ts";
import { isScaleOpen } from "../../scenario/reasoning/scale/chosen-scale.ts";
import { type Arguments, type Context, listOption } from "../command.ts";
import { InputError } from "../input-error.ts";
import { type StatedWindow, statedWindow } from "../options/window-options.ts";
import { setFlags } from "../repeat-command.ts";
import {
  isArchitecture,
  type OpenedFile,
  openFile,
  type Subject,
  subjectOf,
  windowFlags,
} from "../subject.ts";

/** Two scenarios of one kind. */
export interface ScenarioSides {
  readonly sides: readonly [Subject, Subject];
  /** The overrides of `--set`, with which those of both sides begin. */
  readonly shared: Overrides;
}

/**
 * The scenarios of both sides: two files, or one file twice, each with --set and then --a or --b applied.
 *
 * @throws InputError with the problems of both at once
 */
export function scenarioSides(
  files: readonly [string, string],
  args: Arguments,
  { inputOf }: Context,
): ScenarioSides {
  const shared = listOption(args, "set");
  const problems = new Set<string>();
  const opened: OpenedFile[] = [];
  for (const [i, name] of (["a", "b"] as const).entries())
    try {
      opened.push(openFile(inputOf(files[i] ?? ""), [...shared, ...listOption(args, name)]));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      for (const line of error.message.split("\n"))
        problems.add(withTypedOption(line, name, listOption(args, name)));
    }
  const [a, b] = opened;
  if (a === undefined || b === undefined) throw new InputError([...problems].join("\n"));
  if (a.scenario.kind !== b.scenario.kind)
    throw new InputError(`${a.file} is of kind ${a.scenario.kind}, ${b.file} of kind ${b.scenario.kind}`);
  const stated = statedWindow(args);
  return { sides: [sideOf(a, b, stated), sideOf(b, a, stated)], shared };
}

function sideOf(own: OpenedFile, other: OpenedFile, stated: StatedWindow): Subject {
  const hasScale = isArchitecture(other) && !isScaleOpen(other.scenario, other.source.tree);
  const otherSideK = hasScale ? other.scenario.run.scale : undefined;
  return subjectOf(own, stated, "compare", { others: [other.scenario], otherSideK });
}

/** The options that apply to both sides, and those of each side alone. If their scales differ, each side shows its own. */
export function flagsOfSides({ sides: [a, b], shared }: ScenarioSides): Record<"both" | "a" | "b", string[]> {
  const isSameWindow = windowFlags(a).join(" ") === windowFlags(b).join(" ");
  const ownFlags = (side: Subject): string[] => [
    ...setFlags(side.overrides.slice(shared.length)),
    ...(isSameWindow ? [] : windowFlags(side)),
  ];
  return {
    both: [...setFlags(shared), ...(isSameWindow ? windowFlags(a) : [])],
    a: ownFlags(a),
    b: ownFlags(b),
  };
}

/** Overrides of --a and --b are read like --set. This puts the option that was typed into the message. */
function withTypedOption(line: string, name: string, overrides: readonly string[]): string {
  return overrides.some((set) => line.startsWith(`--set ${set}:`))
    ? line.replace("--set", `--${name}`)
    : line;
}
