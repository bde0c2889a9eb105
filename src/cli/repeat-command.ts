import { isAbsolute, relative, resolve } from "node:path";
import { commandText, hongbao } from "../result/text/command-text.ts";
import { portablePath } from "../scenario/text/portable-path.ts";
import { STDIN } from "./files/standard-input.ts";
import { statedFlags } from "./options/window-options.ts";

interface RunFlags {
  /** Path of the scenario file, as typed. */
  file: string;
  seed: string;
  /** Denominator of the scale 1/k; undefined for a lab. */
  k?: number;
  overrides: readonly string[];
  from?: string | undefined;
  to?: string | undefined;
}

export const setFlags = (overrides: readonly string[]): string[] =>
  overrides.flatMap((set) => ["--set", set]);

/** The command that repeats a run. It always contains seed and scale, even if they are the scenario's. */
export function repeatCommand({ file, seed, k, overrides, from, to }: RunFlags): string {
  const scale = k === undefined ? [] : ["--scale", `1/${k}`];
  return replayCommand(file, [
    `--seed=${seed}`,
    ...scale,
    ...setFlags(overrides),
    ...statedFlags({ from, to }),
  ]);
}

/** The command that runs a scenario with these options. */
export const replayCommand = (file: string, flags: readonly string[]): string =>
  `${hongbao("run")} ${fileWord(file)} ${commandText(flags)}`;

/** The command that surveys the failures of a scenario with these options and overrides. */
export const surveyCommand = (file: string, flags: readonly string[], overrides: readonly string[]): string =>
  `${hongbao("ask")} ${fileWord(file)} ${commandText(["failures", ...flags, ...setFlags(overrides)])}`;

/** The command that prints all notes on a scenario with these overrides. */
export const validationCommand = (file: string, overrides: readonly string[]): string =>
  [hongbao("validate"), fileWord(file), ...overrides.map((set) => commandText(["--set", set]))].join(" ");

/**
 * A file name for a command: relative to the working folder, so that ./shop.yaml and shop.yaml give the same text. For a scenario from
 * standard input it is FILE, because there is no file to name.
 */
export function fileWord(file: string): string {
  if (file === STDIN) return "FILE";
  const relativePath = relative("", file);
  const path = portablePath(isAbsolute(file) && relativePath.startsWith("..") ? resolve(file) : relativePath);
  return commandText([path.startsWith("-") ? `./${path}` : path]);
}
