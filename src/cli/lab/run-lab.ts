import { basename, dirname } from "node:path";
import { type Arguments, type Context, flag, listOption, textOption } from "../../cli/command.ts";
import type { LoadedLab } from "../../cli/engine.ts";
import { EXIT, type ExitCode } from "../../cli/exit-code.ts";
import { InputError } from "../../cli/input-error.ts";
import { repeatCommand } from "../../cli/repeat-command.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import type { LabResult } from "../../result/lab/lab-result.ts";
import { type OutputFile, staleFiles, staleFilesText, writeRun } from "../files/output-folder.ts";
import { isSameFile, outputFile } from "../files/paths.ts";
import { runFolder } from "../files/run-folder.ts";
import { withProgress } from "../terminal/progress-line.ts";
import { RequestsFile } from "./requests-file.ts";

/** `hongbao run` of a lab: result.json, its tables, a page, and a summary. A lab has no clock and no scale. */
export async function runLabCommand(
  lab: LoadedLab,
  file: string,
  args: Arguments,
  context: Context,
): Promise<ExitCode> {
  const { terminal } = context;
  for (const name of ["scale", "from", "to"])
    if (args[name] !== undefined)
      throw new InputError(
        `--${name}: not available for labs; set run.requests and run.replications instead`,
      );
  if (args.workers !== undefined)
    throw new InputError("--workers: not available for labs, which run on one thread");
  if (args.markdown !== undefined)
    throw new InputError("--markdown: not available for labs; hongbao check has it");
  const folder = await runFolder(file, args);
  const seed = textOption(args, "seed") ?? lab.seed;
  const { LAB_TABLE_FILES } = await import("../../result/lab/lab-tables.ts");
  const requestsPaths = listOption(args, "requests").map((path) => outputFile(path, "requests.csv"));
  const [requestsPath] = requestsPaths;
  const names = ["result.json", ...LAB_TABLE_FILES];
  if (!flag(args, "no-report")) names.push("report.html");
  await context.files.prepare({ folder: { path: folder, names }, files: requestsPaths });
  const requests = requestsPath === undefined ? undefined : await RequestsFile.open(requestsPath);
  return withProgress(args, terminal, async ({ progress, shouldStop }) => {
    const simulated = await lab.run({
      seed,
      shouldStop,
      onRequest: requests && ((request) => requests.add(request)),
      onProgress: ({ share, replication, events }) =>
        progress?.update({ clock: `replication ${replication + 1}`, share, events }),
    });
    progress?.end();
    const command = repeatCommand({ file, seed, overrides: listOption(args, "set") });
    await deliver({ ...simulated, command }, folder, args, context, requests);
    return shouldStop() ? EXIT.interrupted : verdict(simulated);
  }).finally(() => requests?.discard());
}

async function deliver(
  result: LabResult,
  folder: string,
  args: Arguments,
  { terminal: { stdout, stderr }, engine }: Context,
  requests: RequestsFile | undefined,
): Promise<void> {
  const { csvText } = await import("../../result/csv/table.ts");
  const { labTables } = await import("../../result/lab/lab-tables.ts");
  const text = documentText(result);
  const files: OutputFile[] = [
    { name: "result.json", text: () => text },
    ...(flag(args, "no-report") ? [] : [{ name: "report.html", text: () => engine.renderLab(result) }]),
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
    const { labSummary } = await import("../../result/lab/lab-summary.ts");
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
