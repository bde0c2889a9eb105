import { basename, dirname } from "node:path";
import { csvText } from "../../result/csv/table.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import type { LabResult } from "../../result/lab/lab-result.ts";
import { labSummary } from "../../result/lab/lab-summary.ts";
import { LAB_TABLE_FILES, labTables } from "../../result/lab/lab-tables.ts";
import { runLab } from "../../run/lab/lab-run.ts";
import type { LabScenario } from "../../scenario/lab/lab-scenario.ts";
import { type Arguments, type Context, flag, listOption, refuseOptions, textOption } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { type OutputFile, staleFiles, staleFilesText, writeRun } from "../files/output-folder.ts";
import { isSameFile, outputFile } from "../files/paths.ts";
import { runFolder } from "../files/run-folder.ts";
import { WINDOW_NAMES } from "../options/window-options.ts";
import { repeatCommand } from "../repeat-command.ts";
import { type OpenedFile, withPosition } from "../subject.ts";
import { withProgress } from "../terminal/progress-line.ts";
import { RequestsFile } from "./requests-file.ts";

/** `hongbao run` of a lab: result.json, its tables, a page, and a summary. A lab has no clock and no scale. */
export async function runLabCommand(
  lab: OpenedFile<LabScenario>,
  args: Arguments,
  context: Context,
): Promise<ExitCode> {
  const { file, scenario, overrides } = lab;
  refuseOptions(args, WINDOW_NAMES, "not available for labs; set run.requests and run.replications instead");
  refuseOptions(args, ["workers"], "not available for labs, which run on one thread");
  refuseOptions(args, ["markdown"], "not available for labs; hongbao check has it");
  const folder = await runFolder(file, args);
  const seed = textOption(args, "seed") ?? scenario.run.seed;
  const requestsPaths = listOption(args, "requests").map((path) => outputFile(path, "requests.csv"));
  const [requestsPath] = requestsPaths;
  const names = ["result.json", ...LAB_TABLE_FILES];
  if (!flag(args, "no-report")) names.push("report.html");
  await context.files.prepare({ folder: { path: folder, names }, files: requestsPaths });
  const requests = requestsPath === undefined ? undefined : await RequestsFile.open(requestsPath);
  return withProgress(context, async ({ progress, shouldStop }) => {
    const running = runLab(scenario, {
      seed,
      shouldStop,
      onRequest: requests && ((request) => requests.add(request)),
      onProgress: ({ share, replication, events }) =>
        progress?.update({ clock: `replication ${replication + 1}`, share, events }),
    });
    const simulated = await withPosition(lab, running);
    progress?.end();
    const command = repeatCommand({ file, seed, overrides });
    await deliver({ ...simulated, command }, folder, args, context, requests);
    return shouldStop() ? EXIT.interrupted : verdict(simulated);
  }).finally(() => requests?.discard());
}

async function deliver(
  result: LabResult,
  folder: string,
  args: Arguments,
  { terminal: { stdout, stderr } }: Context,
  requests: RequestsFile | undefined,
): Promise<void> {
  const text = documentText(result);
  const drawPage = async () => (await import("../../report/lab/lab-report.ts")).renderLab(result);
  const files: OutputFile[] = [
    { name: "result.json", text: () => text },
    ...(flag(args, "no-report") ? [] : [{ name: "report.html", text: drawPage }]),
    ...labTables(result).map((table) => ({ name: table.file, text: () => csvText(table) })),
  ];
  // If the folder cannot be written, the result is still printed.
  let failure: unknown;
  const table = await requests?.finish().catch((error: unknown): undefined => {
    failure = error;
  });
  const names = files.map(({ name }) => name);
  const footer: string[] = [];
  try {
    await writeRun(folder, files, table && [table]);
    footer.push(`Wrote ${names.join(", ")} to ${folder}`);
    if (requests && table) footer.push(`Wrote ${requests.rows} requests to ${requests.path}`);
  } catch (error) {
    failure = error;
  }
  if (flag(args, "json")) {
    await stdout.write(text, "data");
    if (footer.length > 0) await stderr.write(`${footer.join("\n")}\n`);
  } else {
    await stdout.write(labSummary(result, { footer }));
  }
  if (failure !== undefined) throw failure;
  if (requests !== undefined && isSameFile(dirname(requests.path), folder))
    names.push(basename(requests.path));
  const staleNames = await staleFiles(folder, names);
  if (staleNames.length > 0) await stderr.write(staleFilesText(staleNames));
}

/** The exit code: a missed exact value fails the run, like a failed budget. A run that is too short for a verdict is undecided. */
function verdict({ complete, exact }: LabResult): ExitCode {
  if (exact.some((value) => value.verdict === "fails")) return EXIT.budgetFailed;
  return complete && exact.every((value) => value.verdict === "holds") ? EXIT.ok : EXIT.undecided;
}
