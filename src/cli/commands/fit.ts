import { join } from "node:path";
import {
  type Arguments,
  type Command,
  type Context,
  flag,
  listOption,
  oneValue,
  positional,
  QUIET,
  setOption,
  textOption,
} from "../command.ts";
import type { ExitCode } from "../exit-code.ts";
import { architectureReader, scenarioReader } from "../files/scenario-reader.ts";
import { nameOf } from "../files/standard-input.ts";
import { writableText } from "../fit/write-fitted.ts";
import { InputError } from "../input-error.ts";
import { MEASURED_OPTIONS } from "../measured/read-measured.ts";
import { WHERE_OPTIONS, whereOption } from "../options/open-executor.ts";
import { withSearch } from "../with-runs.ts";

const { measured: _, ...HOW_MEASURED } = MEASURED_OPTIONS;

export const fitCommand: Command = {
  usage: "fit <file> <dashboard..>",
  describe: "Estimate unknown service times from measurements at low load, and test them at the peak",
  inputs: ["file", "dashboard"],
  declare: (parser) =>
    parser
      .positional("file", {
        type: "string",
        describe: "Scenario file (YAML); fitted times are written into it",
      })
      .positional("dashboard", {
        type: "string",
        describe:
          "Exported measurements over time: request rates, latencies and, if possible, CPU use; one or more files",
      })
      .option("out", oneValue("Folder for the report [default: reports/<name of the file>-fit]"))
      .option("dry-run", { type: "boolean", describe: "Show the changes without writing them" })
      .option("set", setOption("the scenario"))
      .options(HOW_MEASURED)
      .options(WHERE_OPTIONS)
      .option("quiet", QUIET)
      .example(
        "$0 fit shop.yaml dashboard.csv",
        "fit the service times, and test the prediction for the peak",
      ),
  execute,
};

async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal, inputOf } = context;
  const file = positional(args, "file");
  const exportFiles = listOption(args, "dashboard");
  const overrides = listOption(args, "set");
  const where = whereOption(args, terminal.env);
  const folder = textOption(args, "out") ?? join("reports", `${nameOf(file)}-fit`);

  const scenario = (await architectureReader(inputOf(file)))(overrides);
  const { source } = (await scenarioReader(inputOf(file)))(overrides);
  // The first file is the scenario's own. The others are those that it extends, and files of traffic.
  const texts = source.files.filter((path, i) => i === 0 || /\.ya?ml$/i.test(path)).map(writableText);

  const { readExport } = await import("../fit/read-export.ts");
  const exported = await readExport(exportFiles, args, scenario);
  if (exported.isTooShort) {
    const { NEEDED_LOADS } = await import("../../analysis/fit/play.ts");
    throw new InputError(`${exportFiles.join(", ")}: the requests cover too short a time: ${NEEDED_LOADS}`);
  }
  if (!flag(args, "dry-run")) await context.files.prepare({ folder: { path: folder, names: ["fit.html"] } });
  for (const note of exported.notes) await terminal.stderr.write(`Note: ${note}\n`);

  const { fitScenario } = await import("../fit/fit-scenario.ts");
  const { buildVersion } = await import("../../analysis/execute/build-version.ts");
  const exampleFiles = source.galleryFiles ?? [];
  const request = { file, texts, exampleFiles, exportFiles, exported, folder, version: buildVersion() };
  return withSearch(file, args, context, where, (runs) => fitScenario(request, args, terminal, runs));
}
