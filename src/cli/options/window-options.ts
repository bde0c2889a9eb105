import type { Window } from "../../analysis/execute/task.ts";
import type { Span } from "../../result/span.ts";
import { clockText } from "../../result/text/clock-text.ts";
import { clockPeriodText } from "../../result/text/verdict-table.ts";
import type { RunOptions } from "../../run/run-options.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import { CLOCK_EXPECTED, parseMoment } from "../../scenario/units/clock.ts";
import { isQuantity, scale } from "../../scenario/units/unit.ts";
import { type Arguments, flag, oneValue, textOption } from "../command.ts";
import type { Checkable, LoadedScenario, Runnable } from "../engine.ts";
import { InputError } from "../input-error.ts";
import type { Output, Terminal } from "../terminal/terminal.ts";

export const WINDOW_NAMES = ["scale", "from", "to"] as const;

/** `--scale`, `--from` and `--to`, for yargs: the options of every command that runs scenarios. */
export const WINDOW_OPTIONS = {
  scale: oneValue("1/k: simulate one in k requests"),
  from: oneValue("Start at this time of the scenario's clock"),
  to: oneValue("Stop at this time of the scenario's clock"),
} as const;

/** Window and scale of runs for a verdict. */
export type JudgedWindow = Pick<Runnable, "window" | "flags" | "finer" | "tooCoarse" | "isScaleChosen">;

/**
 * Like `windowOptions`, but with a finer scale if the file's is too coarse for a verdict: its figures must not depend on chance. A --scale
 * that is too coarse is kept, but then there is no verdict.
 *
 * @param all all scenarios that are judged together, this one included: one scale must suit all of them
 * @param isReplaced whether a finer scale also replaces --scale, as for baselines
 */
export async function judgedWindow(
  file: string,
  args: Arguments,
  scenario: AnyScenario,
  all: readonly AnyScenario[] = [scenario],
  isReplaced = false,
): Promise<JudgedWindow> {
  const requested = windowOptions(args, scenario);
  const architectures = all.flatMap((each) => architectureOf(each) ?? []);
  const k = scaleOf(scenario, requested.window);
  if (k === null) return requested;
  const { coarsestScale, tooCoarseText } = await import("../../scenario/scale/scale-notes.ts");
  const finest = Math.min(...architectures.map(coarsestScale));
  if (k <= finest) return requested;
  if (args.scale !== undefined && !isReplaced)
    return {
      ...requested,
      finer: `${file}: ${tooCoarseText(k, finest)}`,
      tooCoarse: {
        decidingK: finest,
        why: `scale ${scale.print(k)} is too coarse; use --scale ${scale.print(finest)}`,
      },
    };
  const finer = `${file}: ${finerText(k, finest)}`;
  return { ...windowOptions({ ...args, scale: scale.print(finest) }, scenario), finer };
}

/** The note that a scenario runs at the finer scale 1/finest instead of 1/k. */
export function finerText(k: number, finest: number): string {
  return `${scale.print(k)} is too coarse for a verdict, so it runs at ${scale.print(finest)}`;
}

/** Prints which scenarios run at another scale than their files say. */
export async function printFinerScales(
  judged: readonly Pick<Runnable, "finer">[],
  { stderr }: Terminal,
): Promise<void> {
  for (const line of new Set(judged.flatMap(({ finer }) => finer ?? []))) await stderr.write(`${line}\n`);
}

/** The period that --from and --to leave of a scenario's run; undefined for the whole run. */
export function partialPeriod(scenario: AnyScenario, window: Window): Span | undefined {
  const run = architectureOf(scenario)?.run;
  if (run === undefined) return undefined;
  const { fromMs = run.begin, toMs = run.to } = window;
  return fromMs > run.begin || toMs < run.to ? { fromMs, toMs } : undefined;
}

/** Prints before the runs that they cover only a part of the scenario, and that a long warm-up makes them longer. */
export async function printPeriod(
  { file, scenario, window }: Pick<Runnable, "file" | "scenario" | "window">,
  args: Arguments,
  { stderr }: Terminal,
): Promise<void> {
  const architecture = architectureOf(scenario);
  if (architecture === undefined || flag(args, "quiet")) return;
  const { longWarmUpNotes } = await import("../../run/settling/warm-up.ts");
  const period = partialPeriod(scenario, window);
  const notes = [
    ...(period === undefined
      ? []
      : [`only the time ${clockPeriodText(architecture.run.from, period.fromMs, period.toMs)} is judged`]),
    ...longWarmUpNotes(architecture, window.fromMs ?? architecture.run.begin),
  ];
  for (const note of notes) await stderr.write(`${file}: ${note}\n`);
}

/** The scale and window of all runs from --scale, --from and --to, and these flags as typed. */
export function windowOptions(args: Arguments, scenario: AnyScenario): { window: Window; flags: string[] } {
  const architecture = architectureOf(scenario);
  const window: Window = {};
  const flags: string[] = [];
  for (const name of WINDOW_NAMES) {
    const text = textOption(args, name);
    if (text === undefined) continue;
    if (architecture === undefined) throw new InputError(`--${name}: not available for labs`);
    const scenarioTime = { start: architecture.run.from, toMs: architecture.run.to };
    if (name === "scale") window.k = scaleOption(text);
    else window[`${name}Ms`] = timeOption(name, text, scenarioTime);
    flags.push(`--${name}`, text);
  }
  if (architecture === undefined) return { window, flags };
  const { fromMs = architecture.run.begin, toMs = architecture.run.to } = window;
  if (fromMs >= toMs) throw new InputError("--from is not before --to");
  return { window, flags };
}

/** Seed and scale of a single run. They are checked before the scenario is read, so that a wrong option is reported at once. */
export function runOptions(args: Arguments): Pick<RunOptions, "seed" | "k"> {
  const seed = textOption(args, "seed");
  const k = textOption(args, "scale");
  return { ...(seed === undefined ? {} : { seed }), ...(k === undefined ? {} : { k: scaleOption(k) }) };
}

/**
 * All options of a single run of an architecture. `run` and `trace` both use them, so that a trace shows requests of the reported run.
 *
 * @param others scenarios that run at the same scale
 */
export function singleRunOptions(
  givenOptions: RunOptions,
  args: Arguments,
  scenario: LoadedScenario,
  others: readonly Scenario[] = [],
): RunOptions {
  const span = spanOptions(args, scenario);
  const k = scenario.chosenK?.(span, others) ?? scenario.finerK?.(span);
  return { ...(k === undefined ? {} : { k }), ...givenOptions, ...span };
}

/** @throws InputError if --from is not before --to */
function spanOptions(
  args: Arguments,
  scenario: Pick<LoadedScenario, "start" | "fromMs" | "toMs">,
): Pick<RunOptions, "fromMs" | "toMs"> {
  const from = textOption(args, "from");
  const to = textOption(args, "to");
  const span: Pick<RunOptions, "fromMs" | "toMs"> = {};
  if (from !== undefined) span.fromMs = timeOption("from", from, scenario);
  if (to !== undefined) span.toMs = timeOption("to", to, scenario);
  if ((span.fromMs ?? scenario.fromMs) >= (span.toMs ?? scenario.toMs))
    throw new InputError(`--from ${from ?? "(the start)"} is not before --to ${to ?? "(the end)"}`);
  return span;
}

/** The k of a scenario's scale 1/k; null for a lab. */
export function scaleOf(scenario: AnyScenario, window: Window): number | null {
  return window.k ?? architectureOf(scenario)?.run.scale ?? null;
}

/** Keys that cannot be varied if an option sets them for all runs. */
const SET_BY_OPTION: Readonly<Record<(typeof WINDOW_NAMES)[number], readonly string[]>> = {
  scale: ["run.scale"],
  from: ["run.from", "run.begin", "run.to"],
  to: ["run.from", "run.begin", "run.to"],
};

/** @throws InputError if --vary names a key that --scale, --from or --to already sets */
export function refuseSetByOption(path: string, args: Arguments): void {
  const option = WINDOW_NAMES.find((name) => args[name] !== undefined && SET_BY_OPTION[name].includes(path));
  if (option !== undefined)
    throw new InputError(`--vary ${path}: --${option} sets it for all points, use only one of the two`);
}

/** The k of `--scale 1/k`, or of another option, written as in a scenario file. */
export function scaleOption(text: string, name = "scale"): number {
  const k = scale.parse(text.trim());
  if (!isQuantity(k))
    throw new InputError(`--${name}: found "${text}", expected ${scale.expected}: ${k.why}`);
  return k;
}

/** The scenario's time, within which a moment must lie. */
interface ScenarioTime {
  /** "2015-02-18T20:00:00" */
  start: string;
  /** End of the scenario [ms since start]. */
  toMs: number;
}

/**
 * A moment of `--from` or `--to`, written as in a scenario file: "22:29", "2015-02-19 00:10", "90s" after the start.
 *
 * @returns ms since the scenario's start
 * @throws InputError for a text that is not a time, or for a time outside the scenario
 */
export function timeOption(option: string, text: string, { start, toMs }: ScenarioTime): number {
  const atMs = parseMoment(text.trim(), { originMs: Date.parse(`${start}Z`), lengthMs: toMs });
  if (!isQuantity(atMs))
    throw new InputError(`--${option}: found "${text}", expected ${CLOCK_EXPECTED}: ${atMs.why}`);
  if (atMs < 0 || atMs > toMs)
    throw new InputError(
      `--${option}: ${text} is outside the scenario, which lasts from ${clockText(start, 0)} to ${clockText(start, toMs)}`,
    );
  return atMs;
}

/** Prints the overloaded parts of a lab, because its figures then depend on its length. */
export async function printOverloads({ file, scenario }: Checkable, stderr: Output): Promise<void> {
  const { overloadsOf } = await import("../../run/settling/overload.ts");
  for (const why of overloadsOf(scenario)) await stderr.write(`${file}: ${why}\n`);
}
