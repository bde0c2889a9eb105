import type { Argv } from "yargs";
import { nearest } from "../result/text/nearest.ts";
import type { ScenarioInput } from "../scenario/load.ts";
import type { Backend } from "./backend.ts";
import type { ExitCode } from "./exit-code.ts";
import type { CommandFiles } from "./files/command-files.ts";
import { InputError } from "./input-error.ts";
import type { Terminal } from "./terminal/terminal.ts";

/** The terminal, the files and the other objects that a command uses. */
export interface Context {
  terminal: Terminal;
  backend: Backend;
  /** Whether `--quiet` was given. */
  isQuiet: boolean;
  files: CommandFiles;
  /** The scenario in a file. Each file is read once, so that a command never mixes two states of it. */
  inputOf(file: string): ScenarioInput;
}

/** Options and positionals by name, as parsed. */
export type Arguments = Readonly<Record<string, unknown>>;

/** One command of the command line. */
export interface Command {
  /** As yargs reads it: "run <file>". */
  usage: string;
  describe: string;
  /** Whether `-` in place of a file means a scenario on standard input. */
  readsInput?: true;
  /** The positionals and options that name files to read. No output may replace these, and the positionals may be patterns. */
  inputs?: readonly string[];
  /** Adds positionals, options and examples. */
  declare(parser: Argv): Argv;
  /** Imports the module that executes the command. */
  work(): Promise<{ execute(args: Arguments, context: Context): Promise<ExitCode> }>;
}

/** An option with one value. It is an error to give it twice, because either value may be the wrong one. */
export function textOption(args: Arguments, name: string): string | undefined {
  const value = args[name];
  if (value === undefined) return undefined;
  if (Array.isArray(value)) throw new InputError(`--${name}: given ${value.length} times, expected once`);
  if (value === "") throw new InputError(`--${name}: a value is missing`);
  return String(value);
}

/** An option whose value is one of a few words. */
export function wordOption<Word extends string>(
  args: Arguments,
  name: string,
  words: readonly [Word, ...Word[]],
): Word | undefined {
  const text = textOption(args, name);
  return text === undefined ? undefined : knownWord(`--${name}`, text, words);
}

/**
 * Checks that a word is a known one.
 *
 * @param where the option or command that it was given to
 * @throws InputError with the nearest known word, or all of them
 */
export function knownWord<Word extends string>(where: string, word: string, words: readonly Word[]): Word {
  const found = words.find((option) => option === word);
  if (found !== undefined) return found;
  const meant = nearest(word, words) ?? words.find((candidate) => candidate.startsWith(word));
  const all = words.length === 1 ? words.join() : `one of ${words.join(", ")}`;
  const hint = meant === undefined || words.length === 1 ? `expected ${all}` : `did you mean ${meant}?`;
  throw new InputError(`${where}: "${word}" is unknown, ${hint}`);
}

/** An option that may be given many times, or a positional of many words. */
export function listOption(args: Arguments, name: string): string[] {
  const value = args[name];
  return value === undefined ? [] : (Array.isArray(value) ? value : [value]).map(String);
}

export function flag(args: Arguments, name: string): boolean {
  return args[name] === true;
}

/** @throws InputError if one of these options was given */
export function refuseOptions(args: Arguments, names: readonly string[], why: string): void {
  const given = names.find((name) => args[name] !== undefined);
  if (given !== undefined) throw new InputError(`--${given}: ${why}`);
}

/** A positional that must be there. */
export function positional(args: Arguments, name: string): string {
  const value = args[name];
  if (typeof value !== "string" || value === "")
    throw new InputError(`${name.toUpperCase()}: the name is empty`);
  return value;
}

/** An option with a whole number from `least` to `most`. */
export function countOption(args: Arguments, name: string, most = 100_000, least = 1): number | undefined {
  const text = textOption(args, name);
  if (text === undefined) return undefined;
  const count = /^\d{1,9}$/.test(text) ? Number(text) : 0;
  if (count >= least && count <= most) return count;
  throw new InputError(`--${name}: found "${text}", expected a whole number from ${least} to ${most}`);
}
