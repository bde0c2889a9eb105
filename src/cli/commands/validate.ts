import { REPLICATIONS_MIN } from "../../analysis/check/limit.ts";
import { plainLine } from "../../result/text/terminal-text.ts";
import { byKind } from "../../scenario/by-kind.ts";
import { type Arguments, type Command, type Context, listOption, setOption } from "../command.ts";
import type { Loaded } from "../engine.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { InputError } from "../input-error.ts";

export const validateCommand: Command = {
  usage: "validate <files..>",
  describe: "Check scenario files and report all problems at once",
  readsInput: true,
  inputs: ["files"],
  declare: (parser) =>
    parser
      .positional("files", { type: "string", array: true, describe: "Scenario files (YAML)" })
      .option("set", setOption("the scenario before the check"))
      .example("$0 validate scenarios/*.yaml", "all scenarios of a folder")
      .example("$0 validate scenarios/night.yaml --set sets.count=36", "with one value changed"),
  execute,
};

async function execute(args: Arguments, { terminal, engine, inputOf }: Context): Promise<ExitCode> {
  const problems: string[] = [];
  for (const file of listOption(args, "files")) {
    try {
      const loaded = await engine.load(inputOf(file), listOption(args, "set"));
      await terminal.stdout.write(`${file}: ok (${plainLine(loaded.name)})\n`);
      const scenarioNotes = byKind<Loaded, readonly string[]>(loaded, {
        architecture: ({ notes, costNotes }) => [...notes(), ...(costNotes?.({}, REPLICATIONS_MIN) ?? [])],
        lab: () => [],
      });
      const notes = [...loaded.overloads, ...scenarioNotes];
      for (const note of notes) await terminal.stdout.write(`  note: ${note}\n`);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      problems.push(error.message);
    }
  }
  if (problems.length > 0) throw new InputError(problems.join("\n"));
  return EXIT.ok;
}
