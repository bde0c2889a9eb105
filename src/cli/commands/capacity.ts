import { join } from "node:path";
import { SHEET_FILE, SWEEP_TABLE_FILES } from "../../result/csv/table-files.ts";
import { durationText } from "../../result/number-text.ts";
import { notesOn } from "../../scenario/reasoning/notes/notes.ts";
import { printSheet } from "../capacity/early-results.ts";
import { findCapacity } from "../capacity/find-capacity.ts";
import { type CapacitySearch, readSearch, sheetOfSearch } from "../capacity/read-search.ts";
import { SO_FAR_FILE } from "../capacity/so-far-file.ts";
import type { Arguments, Context } from "../command.ts";
import type { ExitCode } from "../exit-code.ts";
import { FolderStore } from "../files/run-store.ts";
import {
  noteUnjudgedGoals,
  plannedRuns,
  printCost,
  printPeriod,
  printScales,
  printWarnings,
} from "../print-notes.ts";
import { isArchitecture } from "../subject.ts";
import { withSearch } from "../with-runs.ts";

export async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const search = readSearch(args, context);
  const { subject, folder, where, mixes } = search;

  const names = [mixes === undefined ? "capacity.json" : "mix.json", "report.html", SO_FAR_FILE, SHEET_FILE];
  await context.files.prepare({ folder: { path: folder, names: [...names, ...SWEEP_TABLE_FILES] } });
  const store = await FolderStore.open(join(folder, "runs"));
  const sheet = sheetOfSearch(search);
  if (sheet !== undefined) await printSheet(sheet, context.terminal, search.asJson);
  await printBeforeSearch(search, context);

  const withSheet = { ...search, terms: { ...search.terms, sheet } };
  return withSearch(subject.file, context, where, (runs) => findCapacity(withSheet, store, context, runs));
}

/** Prints the scale, period and cost of the runs, and the notes on the scenario. */
async function printBeforeSearch(search: CapacitySearch, context: Context): Promise<void> {
  const { subject, terms } = search;
  const { terminal } = context;
  await printScales([subject], context);
  await printPeriod(subject, context);
  // A plan has its forecast after its estimate, because the purchase sets the scale.
  const makesPlan = terms.plan !== undefined && isArchitecture(subject);
  const runs = Math.min(terms.runsMax, search.usualRuns);
  const { read, overrides, window } = search.setup;
  if (!makesPlan)
    await printCost(subject.file, plannedRuns({ scenario: read(overrides), window }, runs), context);
  await noteUnjudgedGoals(subject.scenario, terminal);
  const spare = terms.spareRuns ? ", and more if they are short or test a failure" : "";
  if (!makesPlan && !context.isQuiet) await terminal.stderr.write(`Up to ${terms.runsMax} runs${spare}\n`);

  await printWarnings(subject, notesOn(search.lowest, undefined, "check"), context);
  for (const { id, max = 0 } of search.addedBudgets)
    await terminal.stderr.write(
      `No budget covers the varied queue, so budget “${id}” was added: no message may wait longer than ${durationText(max)}\n`,
    );
}
