import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { ScenarioText } from "../../analysis/fit/fitted-files.ts";
import type { Scenario } from "../../scenario/scenario.ts";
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
import { EXIT, type ExitCode } from "../exit-code.ts";
import { writeFiles } from "../files/output-folder.ts";
import { architectureReader, scenarioReader } from "../files/scenario-reader.ts";
import { nameOf } from "../files/standard-input.ts";
import { readsScenario, writeUserFiles } from "../files/user-files.ts";
import { InputError } from "../input-error.ts";
import { MEASURED_OPTIONS, type Measurement, readMeasurement, spanOf } from "../measured/read-measured.ts";
import { WHERE_OPTIONS, whereOption } from "../options/open-executor.ts";
import type { Terminal } from "../terminal/terminal.ts";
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

/** Length of the short run whose figures are matched with the names of exported columns [ms]. */
const NAMING_MS = 10_000;
/** Maximum number of notes on columns that could not be used. */
const NOTES_MAX = 5;

async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal, inputOf } = context;
  const file = positional(args, "file");
  const files = listOption(args, "dashboard");
  const overrides = listOption(args, "set");
  const where = whereOption(args, terminal.env);
  const folder = textOption(args, "out") ?? join("reports", `${nameOf(file)}-fit`);
  const scenario = (await architectureReader(inputOf(file)))(overrides);
  const { source: read } = (await scenarioReader(inputOf(file)))(overrides);
  const texts = read.files.filter((path, i) => i === 0 || /\.ya?ml$/i.test(path)).map(writableText);
  const { tables, notes, isTooShort, night: architecture } = await readDashboard(files, args, scenario);
  const { playWith, MissingMeasurementError, NEEDED_LOADS } = await import("../../analysis/fit/play.ts");
  if (isTooShort)
    throw new InputError(`${files.join(", ")}: the requests cover too short a time: ${NEEDED_LOADS}`);
  if (!flag(args, "dry-run")) await context.files.prepare({ folder: { path: folder, names: ["fit.html"] } });
  for (const note of notes) await terminal.stderr.write(`Note: ${note}\n`);

  return withSearch(file, args, context, where, async ({ executor, signal, endProgress }) => {
    const { buildVersion } = await import("../../analysis/execute/build-version.ts");
    const { dashboardOf } = await import("../../analysis/fit/dashboard.ts");
    const { fitAndPredict, isTrusted, MissingColumnsError } = await import(
      "../../analysis/fit/fit-and-predict.ts"
    );
    const { fitLines, spanText } = await import("../../analysis/fit/fit-text.ts");
    const { changedLines } = await import("../../analysis/fit/fitted-file.ts");
    const { ScenarioFiles } = await import("../../analysis/fit/fitted-files.ts");
    const { asMeasured } = await import("../../analysis/fit/traffic.ts");
    const { pathOf } = await import("../../result/override-path.ts");
    const { clockText } = await import("../../result/text/clock-text.ts");
    const version = buildVersion();
    const saved = files.map((path) => basename(path)).join(" and ");
    const play = playWith({ executor, signal, version });
    const { begin, from: start } = architecture.run;
    try {
      const [named] = await play(architecture, { fromMs: begin, toMs: begin + NAMING_MS }, 1);
      const dashboard = dashboardOf(named as NonNullable<typeof named>, tables, architecture);
      const scenarioFiles = new ScenarioFiles(texts);
      const isSet = (path: string) => overrides.some((set) => `${path}.`.startsWith(`${pathOf(set)}.`));
      const found = await fitAndPredict(asMeasured(architecture, dashboard), dashboard, {
        play,
        wasFitted: scenarioFiles.wasFitted,
        isUnknown: (time) => scenarioFiles.isUnknown(time) && !isSet(time.path.join(".")),
      });
      endProgress();
      for (const why of dashboard.leftOut.slice(0, NOTES_MAX))
        await terminal.stderr.write(`Note: left out ${why}\n`);
      await terminal.stdout.write(`${fitLines(found, file, start).join("\n")}\n`);
      const { before, learned, quiet } = found;
      const outcome = learned?.outcome ?? before;
      const isGood = outcome !== undefined && "verdict" in outcome && isTrusted(outcome);
      const source = `${saved}, ${clockText(start, quiet.fromMs).slice(0, "2015-02-18".length)} ${spanText(quiet, start)}`;
      const requests = found.latencies.flatMap(({ request, slow }) => (slow === undefined ? [] : request));
      const fitted =
        isGood && learned !== undefined ? scenarioFiles.withFitted(learned, requests, source) : [];
      const changed = fitted
        .map((file) => ({ ...file, changes: changedLines(file.text, file.after) }))
        .filter(({ changes }) => changes.length > 0);
      const ofGallery = changed.find((other) => read.galleryFiles?.includes(other.file));
      if (ofGallery !== undefined && !flag(args, "dry-run"))
        throw new InputError(
          `${ofGallery.file} is a built-in example, so nothing was written: copy it into your folder, and extend the copy`,
        );
      if (changed.length > 0) await write(file, changed, args, terminal);
      const changes = changed.flatMap((file) => file.changes);
      if (!flag(args, "dry-run")) {
        const { predictionOf } = await import("../../analysis/fit/prediction.ts");
        const { renderPrediction } = await import("../../report/fit/prediction-page.ts");
        const { name, description } = architecture;
        const about = `${saved}; hongbao ${version}`;
        const page = predictionOf(found, dashboard, { name, description, about, start, changes });
        await writeFiles(folder, [{ name: "fit.html", text: () => renderPrediction(page) }]);
        await terminal.stdout.write(`Wrote fit.html to ${folder}\n`);
      }
      return isGood ? EXIT.ok : EXIT.undecided;
    } catch (error) {
      const { Interrupted, isInterrupted } = await import("../../run/interrupted.ts");
      // A fit stores no runs, so it cannot continue as other searches do.
      if (isInterrupted(error))
        throw new Interrupted("Interrupted before the fit ended. No file was changed.");
      if (error instanceof MissingColumnsError) throw new InputError(`${files.join(", ")}: ${error.message}`);
      if (!(error instanceof MissingMeasurementError)) throw error;
      endProgress();
      await terminal.stdout.write(`No prediction: ${error.message}.\n`);
      return EXIT.undecided;
    }
  });
}

/**
 * The export, and the scenario at the time of the export. If the scenario has to be moved there, it loses its faults and actions.
 */
async function readDashboard(
  files: readonly string[],
  args: Arguments,
  scenario: Scenario,
): Promise<{
  isTooShort: boolean;
  tables: Measurement["columns"][];
  notes: readonly string[];
  night: Scenario;
}> {
  const { stepNames } = await import("../../scenario/steps.ts");
  const { clockText } = await import("../../result/text/clock-text.ts");
  const { trafficFrom } = await import("../../analysis/fit/traffic.ts");
  const { from: start, begin: fromMs, to: toMs, zone } = scenario.run;
  const clock = { start, fromMs, toMs, zone, steps: () => stepNames(scenario) };
  const readWith = async (window: typeof clock) => {
    const all = await Promise.all(files.map((file) => readMeasurement(file, args, window)));
    const ends = all.flatMap(({ read }) => spanOf(read));
    return {
      tables: all.map(({ columns }) => columns),
      notes: all.flatMap(({ notes }) => notes),
      isTooShort: all.every(
        ({ read, columns }) => "requests" in read && columns.every(({ readings }) => readings.length === 0),
      ),
      first: Math.min(...ends),
      last: Math.max(...ends),
    };
  };
  const read = await readWith(clock);
  const { first, last } = read;
  if (first >= fromMs && last <= toMs) return { ...read, night: scenario };
  const from = clockText(start, Math.floor(first / 1000) * 1000);
  const moved = { ...clock, start: from, fromMs: 0, toMs: 2 * (last - first) };
  const { faults, actions } = scenario;
  const left =
    faults.length + actions.length === 0
      ? []
      : ["the scenario's faults and actions are ignored, because the export covers another time"];
  const again = await readWith(moved);
  // The traffic of another day starts with the export.
  const traffic = trafficFrom(scenario, first < toMs && last > fromMs ? first - again.first : 0);
  const run = { ...scenario.run, from, begin: 0, to: moved.toMs };
  return {
    ...again,
    notes: [...again.notes, ...left],
    night: { ...scenario, run, traffic, faults: [], actions: [] },
  };
}

/** A scenario file into which fitted times can be written. @throws InputError if it is in UTF-16 */
function writableText(file: string): { file: string; text: string } {
  const text = textIn(file);
  if (text !== undefined) return { file, text };
  throw new InputError(
    `${file} is saved as UTF-16. Save it as UTF-8, so that fitted times can be written into it`,
  );
}

/** The text of a scenario file; undefined if the file is missing or in UTF-16. */
function textIn(file: string): string | undefined {
  try {
    const bytes = readFileSync(file);
    return bytes.includes(0) ? undefined : bytes.toString("utf8");
  } catch {
    return undefined;
  }
}

/** Shows the changes to the files of a scenario, and writes them unless one of these has changed since it was read. */
async function write(
  scenario: string,
  files: readonly (ScenarioText & { readonly after: string; readonly changes: readonly string[] })[],
  args: Arguments,
  { stdout }: Terminal,
): Promise<void> {
  for (const { changes } of files) await stdout.write(`\n${changes.join("\n")}\n\n`);
  const names = files.map(({ file }) => file).join(" and ");
  if (flag(args, "dry-run")) {
    await stdout.write(
      `Nothing was written. Without --dry-run, ${names} ${files.length === 1 ? "gets" : "get"} these changes\n`,
    );
    return;
  }
  const other = files.find(({ file, text }) => textIn(file) !== text);
  if (other !== undefined)
    throw new InputError(
      `${other.file} has changed during the fit, so nothing was written: repeat the command`,
    );
  await writeUserFiles(
    files.map(({ file, after }) => ({ path: file, text: after })),
    readsScenario(scenario, listOption(args, "set")),
  );
  const count = files.flatMap(({ changes }) => changes).filter((line) => line.startsWith("+")).length;
  await stdout.write(
    `Wrote the fitted times into ${names}: ${count} ${count === 1 ? "line" : "lines"}, each with its source\n`,
  );
}
