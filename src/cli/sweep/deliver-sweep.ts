import { join } from "node:path";
import { bestOfSweep } from "../../report/sweep/best-point.ts";
import { pointsTable } from "../../report/sweep/points-table.ts";
import { renderSweep } from "../../report/sweep/sweep-report.ts";
import { sweepTables } from "../../result/csv/sweep.ts";
import { csvText } from "../../result/csv/table.ts";
import { SWEEP_TABLE_FILES } from "../../result/csv/table-files.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import type { SweepPlan, SweepResult, SweepRun } from "../../result/sweep/sweep-result.ts";
import { firstRows } from "../../result/text/report-table.ts";
import { terminalTable } from "../../result/text/terminal-table.ts";
import { clip } from "../../result/text/terminal-text.ts";
import type { Context } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { type OutputFile, writeFiles } from "../files/output-folder.ts";
import { FolderStore } from "../files/run-store.ts";
import type { Output, Terminal } from "../terminal/terminal.ts";

/** Maximum number of figures on the terminal. The tables contain all. */
const FIGURES_SHOWN = 4;
const POINTS_SHOWN = 60;

/** Writes a sweep's plan into its folder, and returns the store of its runs. */
export async function prepareSweep(
  plan: SweepPlan,
  folder: string,
  { files }: Context,
): Promise<FolderStore> {
  const names = ["plan.json", "sweep.json", "report.html", ...SWEEP_TABLE_FILES];
  await files.prepare({ folder: { path: folder, names } });
  const store = await FolderStore.open(join(folder, "runs"));
  await writeFiles(folder, [{ name: "plan.json", text: () => documentText(plan) }]);
  return store;
}

/** Writes a sweep's document, tables and page, and prints a summary. */
export async function deliverSweep(
  result: SweepResult,
  folder: string,
  { stdout, stderr }: Terminal,
): Promise<ExitCode> {
  const page = renderSweep(result);
  const files: OutputFile[] = [
    { name: "sweep.json", text: () => documentText(result) },
    { name: "report.html", text: () => page },
    ...sweepTables(result).map((table) => ({ name: table.file, text: () => csvText(table) })),
  ];
  await writeFiles(folder, files);
  const { headline, details } = bestOfSweep(result);
  const firstFigures = result.figures.slice(0, FIGURES_SHOWN).map((_, at) => at);
  const table = firstRows(pointsTable(result, firstFigures), POINTS_SHOWN, "points.csv");
  await stdout.write(`${[headline, ...details, "", ...terminalTable(table), ""].join("\n")}\n`);
  await stdout.write(`Wrote ${files.map(({ name }) => name).join(", ")} to ${folder}\n`);
  const runs = result.points.flatMap((point) => point.runs);
  await printFailedRuns(runs, "runs.csv", stderr);
  return result.complete ? EXIT.ok : EXIT.undecided;
}

const MESSAGES_SHOWN = 5;

/** Prints which runs failed or were cut short, and why. @param table the file that lists all of them */
export async function printFailedRuns(
  runs: readonly SweepRun[],
  table: string,
  stderr: Output,
): Promise<void> {
  const failed = runs.filter(({ status }) => status === "failed" || status === "incomplete");
  for (const { status, message, seed, job } of failed.slice(0, MESSAGES_SHOWN))
    await stderr.write(`${status}: seed ${clip(seed, 40)}, run ${job.slice(0, 12)}: ${clip(message, 300)}\n`);
  if (failed.length > MESSAGES_SHOWN)
    await stderr.write(`and ${failed.length - MESSAGES_SHOWN} more; ${table} lists all\n`);
}
