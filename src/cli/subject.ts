/** The scenario that a command is about: its file, and the period and scale of its runs. */

import type { Window } from "../analysis/execute/task.ts";
import { windowOf } from "../analysis/search/base-run.ts";
import { mergeOverrides, type Overrides } from "../result/override-path.ts";
import type { Span } from "../result/span.ts";
import { ScenarioFault } from "../run/scenario-fault.ts";
import { architectureOf } from "../scenario/by-kind.ts";
import { loadAny, type ScenarioInput, type ScenarioSource } from "../scenario/load.ts";
import { formatProblem } from "../scenario/problem.ts";
import { statesScale } from "../scenario/reasoning/scale/chosen-scale.ts";
import {
  type Scale,
  type ScaledCommand,
  type ScaleRequest,
  scaleFor,
} from "../scenario/reasoning/scale/command-scale.ts";
import type { AnyScenario, Scenario } from "../scenario/scenario.ts";
import { placeOf } from "../scenario/text/located.ts";
import { scale } from "../scenario/units/unit.ts";
import { refuseOptions } from "./command.ts";
import { InputError } from "./input-error.ts";
import { parseWindow, type StatedWindow, statedFlags, WINDOW_NAMES } from "./options/window-options.ts";
import { setFlags } from "./repeat-command.ts";

/** A valid scenario file. */
export interface OpenedFile<Kind extends AnyScenario = AnyScenario> {
  /** Its name, as typed. */
  readonly file: string;
  readonly scenario: Kind;
  readonly source: ScenarioSource;
  /** The overrides that `scenario` has. `read` does not add them. */
  readonly overrides: Overrides;
  /** @throws InputError with all problems */
  read(overrides: Overrides): Kind;
}

export interface Subject<Kind extends AnyScenario = AnyScenario> extends OpenedFile<Kind>, Scale {
  /** `--scale`, `--from` and `--to` as typed, which printed commands repeat. */
  readonly stated: StatedWindow;
  readonly statedK: number | undefined;
}

/** @throws InputError with all problems of the file */
export function openFile(input: ScenarioInput, overrides: Overrides = []): OpenedFile {
  const load = (set: Overrides) => {
    const loaded = loadAny(input, { set });
    if (loaded.ok) return loaded;
    throw new InputError(loaded.problems.map(formatProblem).join("\n"));
  };
  const { scenario, source } = load(overrides);
  const file = "file" in input ? input.file : input.name;
  return { file, scenario, source, overrides, read: (set) => load(set).scenario };
}

export const isArchitecture = (opened: OpenedFile): opened is OpenedFile<Scenario> =>
  architectureOf(opened.scenario) !== undefined;

/** @throws InputError with all problems of the file, or if it is a lab */
export function openArchitecture(input: ScenarioInput, overrides: Overrides = []): OpenedFile<Scenario> {
  const opened = openFile(input, overrides);
  if (isArchitecture(opened)) return opened;
  throw new InputError(
    `${opened.source.files[0]}: found a lab, expected a scenario of kind architecture. For labs, use hongbao capacity`,
  );
}

/** The scenario with further overrides. */
export const readChanged = <Kind extends AnyScenario>(opened: OpenedFile<Kind>, more: Overrides): Kind =>
  more.length === 0 ? opened.scenario : opened.read(mergeOverrides(opened.overrides, more));

/** What else decides the scale of a command that runs several scenarios. */
interface SharedScale extends Pick<ScaleRequest, "otherSideK" | "isVaried"> {
  readonly others?: readonly AnyScenario[];
}

/** Adds the period and the scale at which a command runs a file. @throws InputError for a wrong option */
export function subjectOf<Kind extends AnyScenario>(
  opened: OpenedFile<Kind>,
  stated: StatedWindow,
  command: ScaledCommand,
  { others = [], ...shared }: SharedScale = {},
): Subject<Kind> {
  const scenario = architectureOf(opened.scenario);
  if (scenario === undefined) {
    refuseOptions(stated, WINDOW_NAMES, "not available for labs");
    return { ...opened, stated, statedK: undefined, window: {} };
  }
  const window = parseWindow(stated, scenario);
  const { fromMs, toMs } = windowOf(scenario, window);
  if (fromMs >= toMs) {
    const withTimes = `--from ${stated.from ?? "(the start)"} is not before --to ${stated.to ?? "(the end)"}`;
    throw new InputError(command === "run" ? withTimes : "--from is not before --to");
  }
  const scaled = scaleFor(command, {
    ...shared,
    scenario,
    window,
    isStatedInFile: statesScale(opened.source.tree),
    others: others.flatMap((other) => architectureOf(other) ?? []),
  });
  return { ...opened, stated, statedK: window.k, ...scaled };
}

/** The k of the scale 1/k; null for a lab. */
export const scaleOf = (scenario: AnyScenario, window: Window): number | null =>
  window.k ?? architectureOf(scenario)?.run.scale ?? null;

/** The period that --from and --to leave of a scenario's run; undefined for the whole run. */
export function partialPeriod(scenario: AnyScenario, window: Window): Span | undefined {
  const run = architectureOf(scenario)?.run;
  if (run === undefined) return undefined;
  const { fromMs = run.begin, toMs = run.to } = window;
  return fromMs > run.begin || toMs < run.to ? { fromMs, toMs } : undefined;
}

/** The options that give another command the same period and scale. */
export function windowFlags({ stated, statedK, window: { k } }: Subject): string[] {
  return statedFlags(k === undefined || k === statedK ? stated : { ...stated, scale: scale.print(k) });
}

/** The options that give another command the same scenario, period and scale. */
export const flagsOf = (subject: Subject): string[] => [
  ...setFlags(subject.overrides),
  ...windowFlags(subject),
];

/** Adds file, line and column to errors of a scenario that appear only during its run. */
export function withPosition<Found>({ source }: OpenedFile, run: Promise<Found>): Promise<Found> {
  return run.catch((error: unknown) => {
    if (!(error instanceof ScenarioFault)) throw error;
    const { file, line, column } = placeOf(source.tree, error.path);
    throw new InputError(`${line === undefined ? file : `${file}:${line}:${column}`}: ${error.message}`);
  });
}
