import yargs, { type Argv } from "yargs";
import { nearest } from "../result/text/nearest.ts";
import { type Arguments, type Command, listOption } from "./command.ts";
import { expandPattern } from "./files/patterns.ts";
import { STDIN } from "./files/standard-input.ts";
import { helpFooter, overview } from "./help.ts";
import { InputError } from "./input-error.ts";

/** A parsed command line. */
type Request =
  | { kind: "text"; text: string }
  | { kind: "command"; command: Command; args: Arguments; readsInput: boolean };

/** Options of every command. */
const COMMON = ["help", "version", "debug"] as const;

/**
 * Reads a command line.
 *
 * @throws InputError for an unknown word, with the nearest valid word, and for a word that is missing or repeated
 */
export async function parse(
  typed: readonly string[],
  commands: readonly Command[],
  { version, columns }: { version: string; columns: number },
): Promise<Request> {
  const isHelp = typed[0] === "help" || (typed.length === 2 && typed[1] === "help");
  const words = isHelp ? [...typed.filter((word) => word !== "help"), "--help"] : typed;
  const options = words.slice(0, words.includes("--") ? words.indexOf("--") : undefined);
  refuseSingleDashes(options, commands);
  const parser = yargs()
    .scriptName("hongbao")
    // Messages are always in English, because scripts that read them must not depend on LANG.
    .detectLocale(false)
    .exitProcess(false)
    .parserConfiguration({
      "boolean-negation": false,
      "camel-case-expansion": false,
      "dot-notation": false,
      "duplicate-arguments-array": true,
      "parse-numbers": false,
      "parse-positional-numbers": false,
      "short-option-groups": false,
    })
    .option("debug", { type: "boolean", describe: "Show the stack of an internal error" })
    .version(version)
    .help()
    .alias("help", "h")
    .wrap(Math.min(100, columns))
    .demandCommand(1, "")
    .strict()
    .group([...COMMON], "Options of all commands:")
    .fail((message: string | null, error: Error | undefined) => {
      if (error !== undefined && error.name !== "YError") throw error;
      throw new InputError(explain(message ?? "", words, commands));
    });
  for (const command of commands)
    parser.command(command.usage, command.describe, command.declare, (args) => {
      throw new SelectedCommand(command, args);
    });
  let text = "";
  try {
    await parser.parseAsync(withFilesAfterDashes(words), {}, (_error, _args, output) => {
      text = output;
    });
  } catch (thrown) {
    if (!(thrown instanceof SelectedCommand)) throw thrown;
    const { command, args } = thrown;
    refuseRepeatedFlags(words, args);
    refuseNamedPositionals(words, command);
    const fromInput = readsInput(words, command, args);
    const expanded = await withExpandedPatterns(command, args);
    return { kind: "command", command, args: expanded, readsInput: fromInput };
  }
  refuseUnwantedText(options, commands);
  // An unknown command is refused with --version, too.
  const help = helpOf(words, commands, text);
  return { kind: "text", text: `${options.includes("--version") ? text : help}\n` };
}

/** @throws InputError for a long option with one dash, such as `-html` or `-h=page.html` */
function refuseSingleDashes(words: readonly string[], commands: readonly Command[]): void {
  const [option] = words.flatMap((word) => /^-(?:h=.*|[a-z][^=]+)/i.exec(word) ?? []);
  if (option === undefined) return;
  const command = commandIn(words, commands);
  const valid = (command === undefined ? COMMON : optionsOf(command)).map((name) => `--${name}`);
  throw new InputError(unknownWordText("option", option, valid));
}

/**
 * yargs also prints the help or the version for `check FILE help` and `check FILE -h page.html`, and CI would take that for a pass.
 *
 * @throws InputError unless the words clearly ask for one of these texts
 */
function refuseUnwantedText(words: readonly string[], commands: readonly Command[]): void {
  if (words.includes("--help")) return;
  const at = words.findIndex((word) => word === "-h" || word === "--version");
  if (at < 0) {
    const word = words.findLast((word) => /^(?:help|--?(?:h|help|version)(?:=.*)?)$/.test(word));
    throw new InputError(`unexpected argument "${word ?? words.at(-1)}". For help, use --help`);
  }
  const value = words[at + 1];
  const isAfterArguments = commandIn(words.slice(0, at).slice(0, -1), commands) !== undefined;
  if (isAfterArguments && value !== undefined && !value.startsWith("-"))
    throw new InputError(`${words[at]}: found "${value}", expected no value. For all options, use --help`);
}

/** @throws InputError if a pattern matches several files where the command takes one */
async function withExpandedPatterns({ usage, inputs = [] }: Command, args: Arguments): Promise<Arguments> {
  const expanded = { ...args };
  for (const [, name = "", dots] of usage.matchAll(/[<[](\w+)(\.\.)?/g)) {
    if (!inputs.includes(name)) continue;
    const paths = (await Promise.all(listOption(args, name).map(expandPattern))).flat();
    if (dots === undefined && paths.length > 1)
      throw new InputError(`${args[name]}: it matches ${paths.length} files, expected one`);
    expanded[name] = dots === undefined ? paths[0] : paths;
  }
  return expanded;
}

/** The selected command. It is thrown, because yargs would format the whole help text after a handler that returns. */
class SelectedCommand extends Error {
  readonly command: Command;
  readonly args: Arguments;

  constructor(command: Command, args: Arguments) {
    super(command.usage);
    this.command = command;
    this.args = args;
  }
}

/**
 * The help of the command that the command line names, or else the overview of commands.
 *
 * @param printed the help that yargs wrote
 * @throws InputError for an unknown command, for which yargs would show the general help
 */
function helpOf(words: readonly string[], commands: readonly Command[], printed: string): string {
  const names = namesOf(commands);
  if (words.some((word) => names.includes(word))) return `${printed}\n\n${helpFooter()}`;
  const name = words.find((word) => !word.startsWith("-"));
  if (name !== undefined) throw new InputError(unknownWordText("command", name, names));
  return overview();
}

/** Replaces `-` by the name of standard input, because yargs drops a single dash. */
function orStdin(word: string): string {
  return word === "-" ? STDIN : word;
}

/**
 * Whether the scenario comes from standard input. @throws InputError if the command reads no scenario there, or if `-` is repeated
 */
function readsInput(words: readonly string[], { usage, readsInput }: Command, args: Arguments): boolean {
  const end = words.indexOf("--");
  const dashes = (end < 0 ? words : words.slice(0, end)).filter((word) => word === "-").length;
  if (dashes === 0) return false;
  const files = [...usage.matchAll(/[<[](\w+)/g)].flatMap(([, name = ""]) => listOption(args, name));
  if (readsInput !== true || !files.includes(STDIN))
    throw new InputError("-: this command does not read standard input, expected the name of a file");
  if (dashes > 1) throw new InputError(`-: given ${dashes} times, but standard input can be read only once`);
  return true;
}

/** @throws InputError for a repeated flag: of `--json --json=false`, yargs would use the last one */
function refuseRepeatedFlags(words: readonly string[], args: Arguments): void {
  for (const [name, value] of Object.entries(args)) {
    if (typeof value !== "boolean") continue;
    const times = words.filter((word) => word === `--${name}` || word.startsWith(`--${name}=`)).length;
    if (times > 1) throw new InputError(`--${name}: given ${times} times, expected once`);
    // yargs would read any value except "true" as false.
    const invalid = words.find((word) => word.startsWith(`--${name}=`) && !/=(?:true|false)$/.test(word));
    if (invalid !== undefined) throw new InputError(`${invalid}: expected --${name} alone`);
  }
}

/** Turns words after `--` into file names, because yargs would ignore them. */
function withFilesAfterDashes(words: readonly string[]): string[] {
  const end = words.indexOf("--");
  if (end < 0) return words.map(orStdin);
  return [
    ...words.slice(0, end).map(orStdin),
    ...words.slice(end + 1).map((word) => (word.startsWith("-") || word === "help" ? `./${word}` : word)),
  ];
}

/** @throws InputError for `--file a.yaml`: yargs would take its value for the positional argument */
function refuseNamedPositionals(words: readonly string[], { usage }: Command): void {
  for (const [, name] of usage.matchAll(/[<[](\w+)/g))
    if (words.some((word) => word === `--${name}` || word.startsWith(`--${name}=`)))
      throw new InputError(`--${name}: it is not an option, expected: hongbao ${usage}`);
}

/** Rewrites an error message of yargs: the word that was found, and the nearest valid one. */
function explain(message: string, words: readonly string[], commands: readonly Command[]): string {
  const names = namesOf(commands);
  const command = commandIn(words, commands);
  const unknown = /^Unknown (?:argument|command)s?: (.*)$/.exec(message)?.[1]?.split(", ");
  if (unknown !== undefined && command === undefined)
    return unknownWordText("command", words.find((word) => !word.startsWith("-")) ?? words[0] ?? "", names);
  if (unknown !== undefined && command !== undefined) {
    const optionNames = optionsOf(command).map((option) => `--${option}`);
    return unknown.map((name) => unknownArgumentText(name, words, optionNames)).join("\n");
  }
  if (message === "") return `A command is missing.\n${overview()}`;
  const missing = /^Not enough arguments following: (.*)$/.exec(message)?.[1];
  if (missing !== undefined) return `--${missing}: a value is missing`;
  const given = /^Not enough non-option arguments: got (\d+)/.exec(message)?.[1];
  if (given === undefined) return message;
  const { usage = "<command>" } = command ?? {};
  const [, wanted = "file"] = [...usage.matchAll(/<(\w+)>/g)][Number(given)] ?? [];
  // The two sides of a comparison are called a and b.
  return `${wanted.length === 1 ? "another file" : `a ${wanted}`} is missing, expected: hongbao ${usage}`;
}

function unknownArgumentText(name: string, words: readonly string[], validWords: readonly string[]): string {
  const option = words.find((word) => new RegExp(`^--?${RegExp.escape(name)}(?:=|$)`).test(word));
  return option === undefined
    ? `unexpected argument "${name}"`
    : unknownWordText("option", option.split("=")[0] ?? option, validWords);
}

function unknownWordText(kind: string, word: string, validWords: readonly string[]): string {
  // The beginning of a word is enough for a suggestion: "val", or "-q" for --quiet.
  const long = word.replace(/^-(?=[^-])/, "--");
  const suggestion = nearest(word, validWords) ?? validWords.find((candidate) => candidate.startsWith(long));
  const hint =
    suggestion === undefined
      ? `, expected one of: ${validWords.join(", ")}`
      : `: did you mean ${suggestion}?`;
  return `${kind} "${word}" is unknown${hint}`;
}

function commandIn(words: readonly string[], commands: readonly Command[]): Command | undefined {
  const names = namesOf(commands);
  return commands[names.indexOf(words.find((word) => names.includes(word)) ?? "")];
}

function namesOf(commands: readonly Command[]): string[] {
  return commands.map(({ usage }) => usage.split(" ")[0] ?? "");
}

/** The options that a command declares, and those of every command. */
function optionsOf(command: Command): string[] {
  const declared: Argv = command.declare(yargs().detectLocale(false));
  const { key } = (declared as unknown as { getOptions(): { key: object } }).getOptions();
  return [...new Set([...Object.keys(key), ...COMMON])];
}
