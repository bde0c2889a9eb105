import type { Argv, Options } from "yargs";
import type { Command } from "../../src/cli/command.ts";
import { EXIT, type ExitCode } from "../../src/cli/exit-code.ts";
import { COMMANDS } from "../../src/cli/main.ts";
import { code, linkTo, table } from "./markdown.ts";

const EXIT_MEANINGS: Readonly<Record<ExitCode, string>> = {
  [EXIT.ok]: "Success. `run` also ends with 0 if a goal is missed: use `check` for a verdict",
  [EXIT.budgetFailed]:
    "A budget was missed, a lab missed its exact value, or `results diff` found a difference",
  [EXIT.inputAtFault]: "Wrong input: an option, a file or a folder",
  [EXIT.undecided]:
    "No verdict: a budget is [undecided or has no data](../how-to/ci.md#read-the-verdict), or a run or search was cut short",
  [EXIT.bug]: "A bug in hongbao. The message says what to report",
  [EXIT.interrupted]: "Interrupted. The results so far are written, and marked as incomplete",
};

/** The blocks of the page on commands. */
export function commandsPage(): string[] {
  return [
    "# Commands",
    "`hongbao` stands for `npx --no-install hongbao`. Every command takes `--help`, `--version`, and `--debug`, which shows the stack of an\ninternal error. Answers go to standard output; messages and progress go to standard error.",
    ...table(
      ["command", "what it does"],
      COMMANDS.map((command) => [linkTo(nameOf(command)), command.describe]),
    ),
    "## Exit codes",
    ...table(["code", "meaning"], Object.entries(EXIT_MEANINGS)),
    ...COMMANDS.flatMap(sectionOf),
  ];
}

const nameOf = ({ usage }: Command): string => usage.split(" ")[0] ?? "";

function sectionOf(command: Command): string[] {
  const { rows, examples, epilogues } = declaredBy(command);
  return [
    `## ${nameOf(command)}`,
    ["```sh", `hongbao ${command.usage}`, "```"].join("\n"),
    `${command.describe}.${command.readsInput ? " With `-` as the file, the scenario is read from standard input." : ""}`,
    ...table(["argument", "meaning", "default"], rows),
    ...(examples.length === 0 ? [] : [["```sh", ...examples, "```"].join("\n")]),
    ...epilogues.map((text) => ["```text", text.trim(), "```"].join("\n")),
  ];
}

/** Listens while a command declares itself, because yargs has no public way to list arguments and examples. */
function declaredBy(command: Command) {
  const [rows, examples, epilogues]: [string[][], string[], string[]] = [[], [], []];
  const addRow = (name: string, { describe = "", hidden }: Options) => {
    const [meaning = "", preset = "", rest = ""] = describe.split(/ \[default: (.*)\]/s);
    if (hidden !== true) rows.push([code(name), meaning + rest, preset]);
  };
  const option = (name: string, about: Options) =>
    addRow(`--${name}${about.type === "boolean" ? "" : " VALUE"}`, about);
  const listeners = {
    positional: addRow,
    option,
    options: (all: Record<string, Options>) =>
      Object.entries(all).map(([name, about]) => option(name, about)),
    example: (line: string, meaning: string) =>
      examples.push(...(meaning === "" ? [] : [`# ${meaning}`]), line.replace("$0", "hongbao")),
    epilogue: (text: string) => epilogues.push(text),
  };
  const parser: Argv = new Proxy({} as Argv, {
    get:
      (_, method) =>
      (...args: unknown[]) => {
        Reflect.get(listeners, method)?.(...args);
        return parser;
      },
  });
  command.declare(parser);
  return { rows, examples, epilogues };
}
