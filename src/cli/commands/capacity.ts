import { join } from "node:path";
import { MIX_RUNS, RUNS } from "../../analysis/capacity/run-limits.ts";
import { SWEEP_TABLE_FILES } from "../../result/csv/table-files.ts";
import { durationText } from "../../result/number-text.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { CapacitySearch } from "../capacity/read-search.ts";
import { noteUnjudgedGoals } from "../check/unjudged-budgets.ts";
import {
  type Arguments,
  type Command,
  type Context,
  flag,
  manyValues,
  oneValue,
  QUIET,
  setOption,
} from "../command.ts";
import type { ExitCode } from "../exit-code.ts";
import { FolderStore } from "../files/run-store.ts";
import { WHERE_OPTIONS } from "../options/open-executor.ts";
import { printNotes } from "../options/print-notes.ts";
import { printFinerScales, printPeriod, WINDOW_OPTIONS } from "../options/window-options.ts";
import { SO_FAR_FILE } from "../sweep/so-far-file.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { withSearch } from "../with-runs.ts";

export const capacityCommand: Command = {
  usage: "capacity <file>",
  describe: "Find the largest load, or the fewest servers, at which all budgets are met",
  readsInput: true,
  inputs: ["file"],
  declare: (parser) =>
    parser
      .positional("file", { type: "string", describe: "Scenario or lab file (YAML) with budgets" })
      .option(
        "vary",
        manyValues(
          "Range to search: path=lowest..highest, such as sets.count=24..96; repeat it to find the cheapest mix [default: traffic.load from the file's own on, until a budget is missed]",
        ),
      )
      .option("set", setOption("all runs"))
      .option(
        "plan",
        oneValue(
          "Traffic to make a capacity plan for: 1.5 (times today's), or 120k/s (in the busiest second) [default: the scenario's plan]",
        ),
      )
      .options(WINDOW_OPTIONS)
      .option(
        "runs",
        oneValue(
          `Maximum number of runs, at least 10, not counting those for a capacity plan, and for the check of an answer [default: ${RUNS}, more for a load or if runs are short; for a mix ${MIX_RUNS}]`,
        ),
      )
      .option("seed", oneValue("First seed; the others derive from it"))
      .option(
        "out",
        oneValue(
          "Folder for the results; finished runs in it are reused [default: reports/<name of the file>-capacity]",
        ),
      )
      .options(WHERE_OPTIONS)
      .option("json", { type: "boolean", describe: "Print the result as JSON instead of text" })
      .option("quiet", QUIET)
      .example("$0 capacity scenarios/gala-peak.yaml", "what is the largest peak that it handles?")
      .example("$0 capacity scenarios/gala-peak.yaml --from 22:30 --to 22:31", "simulate only one minute")
      .example(
        "$0 capacity scenarios/campus-loss.yaml --vary sets.count=30..90",
        "how many sets does it need?",
      )
      .example(
        "$0 capacity scenarios/ticket-sale.yaml --vary access.servers=20..80 --vary sets.count=6..24",
        "which mix of sizes is the cheapest?",
      ),
  execute,
};

async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const { readSearch } = await import("../capacity/read-search.ts");
  const search = await readSearch(args, context);
  const { file, folder, where, mixes } = search;

  const store = new FolderStore(join(folder, "runs"));
  const names = [mixes === undefined ? "capacity.json" : "mix.json", "report.html", SO_FAR_FILE];
  await context.files.prepare({ folder: { path: folder, names: [...names, ...SWEEP_TABLE_FILES] } });
  await store.prepare();
  await printBeforeSearch(search, args, context.terminal);

  const { findCapacity } = await import("../capacity/find-capacity.ts");
  return withSearch(file, args, context, where, (runs) => findCapacity(search, store, args, context, runs));
}

/** Prints the scale, period and cost of the runs, and the notes on the scenario. */
async function printBeforeSearch(search: CapacitySearch, args: Arguments, terminal: Terminal): Promise<void> {
  const { printSearchCost } = await import("../sweep/search-cost.ts");
  const { notesOn } = await import("../../scenario/notes/notes.ts");
  const { file, scenario, period, plan } = search;
  await printFinerScales([period], terminal);
  await printPeriod({ file, scenario, window: period.window }, args, terminal);
  const runs = Math.min(search.runsMax, search.usualRuns);
  await printSearchCost(file, search.setup, { runs, plan }, { args, terminal });
  await noteUnjudgedGoals(scenario, terminal);
  if (!flag(args, "quiet")) await terminal.stderr.write(`${runCountText(search)}\n`);

  const warnings = notesOn(search.lowest, undefined, "check");
  const readingNotes = notesOn(scenario, search.source, "count");
  await printNotes({ file, warnings, readingNotes }, args, terminal);
  for (const { id, max = 0 } of search.addedBudgets)
    await terminal.stderr.write(
      `No budget covers the varied queue, so budget “${id}” was added: no message may wait longer than ${durationText(max)}\n`,
    );
}

function runCountText({ scenario, plan, runsMax, hasSpareRuns }: CapacitySearch): string {
  const makesPlan = plan !== undefined && architectureOf(scenario) !== undefined;
  if (makesPlan)
    return `A capacity plan takes about 60 runs, and more if they are short${hasSpareRuns ? "" : "; --runs limits only the search for today's limit"}`;
  return `Up to ${runsMax} runs${hasSpareRuns ? ", and more if they are short or test a failure" : ""}`;
}
