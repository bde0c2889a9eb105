import type { Window } from "../../analysis/execute/task.ts";
import { clockText } from "../../result/text/clock-text.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { CLOCK_EXPECTED, parseMoment } from "../../scenario/units/clock.ts";
import { isQuantity, scale } from "../../scenario/units/unit.ts";
import { type Arguments, textOption } from "../command.ts";
import { InputError } from "../input-error.ts";
export const WINDOW_NAMES = ["scale", "from", "to"] as const;

/** The texts of `--scale`, `--from` and `--to`. */
export type StatedWindow = { readonly [Name in (typeof WINDOW_NAMES)[number]]?: string | undefined };

/** It has only the options that were given. */
export function statedWindow(args: Arguments): StatedWindow {
  const given = WINDOW_NAMES.filter((name) => args[name] !== undefined);
  return Object.fromEntries(given.map((name) => [name, textOption(args, name)]));
}

export const statedFlags = (stated: StatedWindow): string[] =>
  WINDOW_NAMES.flatMap((name) => (stated[name] === undefined ? [] : [`--${name}`, stated[name]]));

/** @throws InputError for a text that is no scale, or no time of the scenario */
export function parseWindow({ scale, from, to }: StatedWindow, { run }: Scenario): Window {
  const clock = { start: run.from, toMs: run.to };
  const window: Window = {};
  if (scale !== undefined) window.k = scaleOption(scale);
  if (from !== undefined) window.fromMs = timeOption("from", from, clock);
  if (to !== undefined) window.toMs = timeOption("to", to, clock);
  return window;
}

/** Keys that cannot be varied if an option sets them for all runs. */
const SET_BY_OPTION: Readonly<Record<(typeof WINDOW_NAMES)[number], readonly string[]>> = {
  scale: ["run.scale"],
  from: ["run.from", "run.begin", "run.to"],
  to: ["run.from", "run.begin", "run.to"],
};

/** @throws InputError if --vary names a key that --scale, --from or --to already sets */
export function refuseSetByOption(path: string, stated: StatedWindow): void {
  const option = WINDOW_NAMES.find(
    (name) => stated[name] !== undefined && SET_BY_OPTION[name].includes(path),
  );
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
