import { plainLine } from "../../result/text/terminal-text.ts";
import { byKind } from "../../scenario/by-kind.ts";
import { type Arguments, type Command, type Context, listOption, setOption } from "../command.ts";
import type { Loaded, LoadedScenario } from "../engine.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { InputError } from "../input-error.ts";
import { chosenText } from "../options/chosen-window.ts";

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

/** The usual number of runs of a short search. */
const SEARCH_RUNS = 40;

/** The scale that a run will get, and the time of a search if that is long. */
function notesOnSize({ chosenK, costNotes }: LoadedScenario): string[] {
  const k = chosenK?.({}, []) ?? 1;
  const [time, ...limits] = costNotes?.({}, SEARCH_RUNS) ?? [];
  const ofScale = k > 1 ? [chosenText(k)] : [];
  return time === undefined ? ofScale : [...ofScale, `for a search, ${time}`, ...limits];
}

async function execute(args: Arguments, { terminal, engine, inputOf }: Context): Promise<ExitCode> {
  const problems: string[] = [];
  for (const file of listOption(args, "files")) {
    try {
      const loaded = await engine.load(inputOf(file), listOption(args, "set"));
      await terminal.stdout.write(`${file}: ok (${plainLine(loaded.name)})\n`);
      const scenarioNotes = byKind<Loaded, readonly string[]>(loaded, {
        architecture: (architecture) => [...architecture.notes(), ...notesOnSize(architecture)],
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
