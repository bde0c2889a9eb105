import { withGoals } from "../../analysis/experiment/budgets.ts";
import { NEEDED_LOADS } from "../../analysis/fit/play.ts";
import { type Arguments, type Context, flag, listOption, positional } from "../command.ts";
import type { ExitCode } from "../exit-code.ts";
import { fitScenario } from "../fit/fit-scenario.ts";
import { readExport } from "../fit/read-export.ts";
import { writableText } from "../fit/write-fitted.ts";
import { InputError } from "../input-error.ts";
import { whereOption } from "../options/open-executor.ts";
import { folderOption } from "../options/target-options.ts";
import { openArchitecture } from "../subject.ts";
import { withSearch } from "../with-runs.ts";

export async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal, inputOf } = context;
  const file = positional(args, "file");
  const exportFiles = listOption(args, "dashboard");
  const overrides = listOption(args, "set");
  const isDryRun = flag(args, "dry-run");
  const where = whereOption(args, terminal.env);
  const folder = folderOption(args, file, "fit");

  const { scenario, source } = openArchitecture(inputOf(file), overrides);
  // The first file is the scenario's own. The others are those that it extends, and files of traffic.
  const texts = source.files.filter((path, i) => i === 0 || /\.ya?ml$/i.test(path)).map(writableText);

  const exported = await readExport(exportFiles, args, withGoals(scenario));
  if (exported.isTooShort)
    throw new InputError(`${exportFiles.join(", ")}: the requests cover too short a time: ${NEEDED_LOADS}`);
  if (!isDryRun) await context.files.prepare({ folder: { path: folder, names: ["fit.html"] } });
  for (const note of exported.notes) await terminal.stderr.write(`Note: ${note}\n`);

  const exampleFiles = source.galleryFiles ?? [];
  const request = { file, overrides, texts, exampleFiles, exportFiles, exported, folder, isDryRun };
  return withSearch(file, context, where, (runs) => fitScenario(request, terminal, runs));
}
