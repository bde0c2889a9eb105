import { join } from "node:path";
import { SWEEP_TABLE_FILES } from "../../result/csv/table-files.ts";
import { durationText } from "../../result/number-text.ts";
import { notesOn } from "../../scenario/notes/notes.ts";
import { findCapacity } from "../capacity/find-capacity.ts";
import { type CapacitySearch, readSearch } from "../capacity/read-search.ts";
import { PLAN_RUNS, printSearchCost } from "../capacity/search-cost.ts";
import { SO_FAR_FILE } from "../capacity/so-far-file.ts";
import type { Arguments, Context } from "../command.ts";
import type { ExitCode } from "../exit-code.ts";
import { FolderStore } from "../files/run-store.ts";
import { noteUnjudgedGoals, printPeriod, printScales, printWarnings } from "../print-notes.ts";
import { isArchitecture } from "../subject.ts";
import { withSearch } from "../with-runs.ts";

export async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const search = readSearch(args, context);
  const { subject, folder, where, mixes } = search;

  const names = [mixes === undefined ? "capacity.json" : "mix.json", "report.html", SO_FAR_FILE];
  await context.files.prepare({ folder: { path: folder, names: [...names, ...SWEEP_TABLE_FILES] } });
  const store = await FolderStore.open(join(folder, "runs"));
  await printBeforeSearch(search, context);

  return withSearch(subject.file, context, where, (runs) => findCapacity(search, store, context, runs));
}

/** Prints the scale, period and cost of the runs, and the notes on the scenario. */
async function printBeforeSearch(search: CapacitySearch, context: Context): Promise<void> {
  const { subject, terms } = search;
  const { terminal } = context;
  await printScales([subject], context);
  await printPeriod(subject, context);
  const runs = Math.min(terms.runsMax, search.usualRuns);
  await printSearchCost(subject.file, search.setup, { runs, plan: terms.plan }, context);
  await noteUnjudgedGoals(subject.scenario, terminal);
  if (!context.isQuiet) await terminal.stderr.write(`${runCountText(search)}\n`);

  await printWarnings(subject, notesOn(search.lowest, undefined, "check"), context);
  for (const { id, max = 0 } of search.addedBudgets)
    await terminal.stderr.write(
      `No budget covers the varied queue, so budget “${id}” was added: no message may wait longer than ${durationText(max)}\n`,
    );
}

function runCountText({ subject, terms: { plan, runsMax, spareRuns } }: CapacitySearch): string {
  const makesPlan = plan !== undefined && isArchitecture(subject);
  if (makesPlan)
    return `A capacity plan takes about ${PLAN_RUNS} runs, besides those for today's limit, and more if they are short${spareRuns ? "" : "; --runs limits only the search for today's limit"}`;
  return `Up to ${runsMax} runs${spareRuns ? ", and more if they are short or test a failure" : ""}`;
}
