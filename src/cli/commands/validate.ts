import { plainLine } from "../../result/text/terminal-text.ts";
import { overloadNotes } from "../../run/settling/overload.ts";
import { notesOn } from "../../scenario/reasoning/notes/notes.ts";
import { costNotes, runCost } from "../../scenario/reasoning/scale/run-cost.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type Arguments, type Context, listOption } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { InputError } from "../input-error.ts";
import { isArchitecture, type OpenedFile, openFile, subjectOf } from "../subject.ts";

/** The usual number of runs of a short search. */
const SEARCH_RUNS = 40;

export async function execute(args: Arguments, { terminal, inputOf }: Context): Promise<ExitCode> {
  const problems: string[] = [];
  for (const file of listOption(args, "files")) {
    try {
      const opened = openFile(inputOf(file), listOption(args, "set"));
      const { scenario, source } = opened;
      await terminal.stdout.write(`${file}: ok (${plainLine(scenario.name)})\n`);
      const notes = [...overloadNotes(scenario), ...notesOn(scenario, source)];
      if (isArchitecture(opened)) notes.push(...notesOnSize(opened));
      for (const note of notes) await terminal.stdout.write(`  note: ${note}\n`);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      problems.push(error.message);
    }
  }
  if (problems.length > 0) throw new InputError(problems.join("\n"));
  return EXIT.ok;
}

/** The scale that a run will get, and the time of a search if that is long. */
function notesOnSize(opened: OpenedFile<Scenario>): string[] {
  const { scenario } = opened;
  const { isScaleChosen, scaleNote } = subjectOf(opened, {}, "run");
  const ofScale = isScaleChosen && scaleNote !== undefined ? [scaleNote] : [];
  const { k = scenario.run.scale } = subjectOf(opened, {}, "ask").window;
  const [time, ...limits] = costNotes(runCost([{ scenario, k, runs: SEARCH_RUNS }]));
  return time === undefined ? ofScale : [...ofScale, `for a search of hongbao ask, ${time}`, ...limits];
}
