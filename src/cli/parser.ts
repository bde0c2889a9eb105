import yargs, { type Argv } from "yargs";
import { nearest } from "../result/text/nearest.ts";
import { type Arguments, type Command, listOption } from "./command.ts";
import { STDIN } from "./files/standard-input.ts";
import { InputError } from "./input-error.ts";

/** A parsed command line. */
type Request =
  | { kind: "text"; text: string }
  | { kind: "command"; command: Command; args: Arguments; debug: boolean; readsInput: boolean };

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
  const words = typed[0] === "help" ? [...typed.slice(1).filter((word) => word !== "help"), "--help"] : typed;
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
    })
    .option("debug", { type: "boolean", describe: "Show the stack of an internal error" })
    .version(version)
    .help()
    .alias("help", "h")
    .wrap(Math.min(100, columns))
    .epilogue("Manual: docs/README.md in the folder of hongbao, such as node_modules/hongbao")
    .epilogue("Exit codes: 0 ok, 1 budget missed, 2 wrong input, 3 undecided, 4 bug, 130 interrupted")
    .demandCommand(1, "")
    .strict()
    .group([...COMMON], "Options of all commands:")
    .fail((message: string | null, error: Error | undefined) => {
      if (error !== undefined && error.name !== "YError") throw error;
      const explanation = explain(message ?? "", words, commands);
      // The address of a queue may contain a password.
      throw new InputError(explanation.replace(/(rediss?:\/\/)[^\s"]*@/g, "$1***@"));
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
    return { kind: "command", command, args, debug: args.debug === true, readsInput: fromInput };
  }
  return { kind: "text", text: `${helpOf(words, commands) ?? text}\n` };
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
 * The overview of commands; undefined if the command line names a command, or asks for the version.
 *
 * @throws InputError for an unknown command, for which yargs would show the general help
 */
function helpOf(words: readonly string[], commands: readonly Command[]): string | undefined {
  const names = namesOf(commands);
  if (words.includes("--version") || words.some((word) => names.includes(word))) return undefined;
  const name = words.find((word) => !word.startsWith("-"));
  if (name !== undefined) throw new InputError(unknownWordText("command", name, names));
  return OVERVIEW;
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
    ...words.slice(end + 1).map((word) => (word.startsWith("-") ? `./${word}` : word)),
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
  const command = commands[names.indexOf(words.find((word) => names.includes(word)) ?? "")];
  const unknown = /^Unknown (?:argument|command)s?: (.*)$/.exec(message)?.[1]?.split(", ");
  if (unknown !== undefined && command === undefined)
    return unknownWordText("command", words.find((word) => !word.startsWith("-")) ?? words[0] ?? "", names);
  if (unknown !== undefined && command !== undefined) {
    const optionNames = optionsOf(command).map((option) => `--${option}`);
    return unknown.map((name) => unknownArgumentText(name, words, optionNames)).join("\n");
  }
  if (message === "") return `A command is missing.\n${OVERVIEW}`;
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
  const option = words.find((word) => new RegExp(`^--?${escaped(name)}(?:=|$)`).test(word));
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

function namesOf(commands: readonly Command[]): string[] {
  return commands.map(({ usage }) => usage.split(" ")[0] ?? "");
}

/** The options that a command declares, and those of every command. */
function optionsOf(command: Command): string[] {
  const declared: Argv = command.declare(yargs().detectLocale(false));
  const { key } = (declared as unknown as { getOptions(): { key: object } }).getOptions();
  return [...new Set([...Object.keys(key), ...COMMON])];
}

function escaped(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
}

/** The text of `hongbao --help`: all commands on one screen of 24 lines. `hongbao COMMAND --help` shows options. */
export const OVERVIEW = `Usage: hongbao COMMAND ...   Everyday commands (FILE: a scenario; - for stdin):
  init [FILE]              write a scenario to start from, or a CI workflow
  open [FILE]              draw and change a system in the browser
  run FILE                 simulate; write the result, tables and a report
  check FILE...            check budgets, with as many seeds as needed
  capacity FILE            find the largest load at which all budgets are met
  ask FILE failures        break each component in turn; ask has more questions
  validate FILE...         check scenario files, and report all problems
  keys [PLACE]             explain the keys of scenario files
Other commands (all have options and examples under --help; see also --version):
  import NAME FILES        write a scenario from saved metrics and manifests
  fit FILE DASHBOARD       estimate unknown times from measurements
  trace FILE               follow single requests hop by hop
  report RESULT...         regenerate the report of a result, or compare two
  compare A B              show changes between two scenarios or results
  baseline write|check F   store metrics in a file, and later check changes
  results diff A B         show where two results first differ
  sweep FILE               run with varied values, each with several seeds
  merge FOLDER...          merge the parts of a sweep
  worker                   execute runs from a queue, on any machine
  schema [OF]              print the JSON Schema of scenarios or results
  selftest                 compare simulations with known exact answers
Exit codes: 0 ok, 1 budget missed, 2 wrong input, 3 undecided, 4 bug, 130 Ctrl-C`;
