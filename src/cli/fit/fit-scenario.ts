import { basename } from "node:path";
import { buildVersion } from "../../analysis/execute/build-version.ts";
import { type Dashboard, dashboardOf } from "../../analysis/fit/dashboard.ts";
import {
  type Fit,
  fitAndPredict,
  isTrusted,
  MissingColumnsError,
} from "../../analysis/fit/fit-and-predict.ts";
import { fitLines, spanText } from "../../analysis/fit/fit-text.ts";
import { changedLines } from "../../analysis/fit/fitted-file.ts";
import { ScenarioFiles, type ScenarioText } from "../../analysis/fit/fitted-files.ts";
import { MissingMeasurementError, playWith } from "../../analysis/fit/play.ts";
import { predictionOf } from "../../analysis/fit/prediction.ts";
import { asMeasured } from "../../analysis/fit/traffic.ts";
import { renderPrediction } from "../../report/fit/prediction-page.ts";
import { type Overrides, pathOf } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import { clockText } from "../../result/text/clock-text.ts";
import { Interrupted, isInterrupted } from "../../run/interrupted.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { writeFiles } from "../files/output-folder.ts";
import { InputError } from "../input-error.ts";
import type { Terminal } from "../terminal/terminal.ts";
import type { RunsContext } from "../with-runs.ts";
import type { Export } from "./read-export.ts";
import { type FittedFile, writeFitted } from "./write-fitted.ts";

/** Length of the short run whose metrics are matched with the names of exported columns [ms]. */
const NAMING_MS = 10_000;
/** Maximum number of notes on columns that could not be used. */
const NOTES_MAX = 5;

/** The inputs of `hongbao fit`. */
interface FitRequest {
  readonly file: string;
  readonly overrides: Overrides;
  /** The scenario's own file, and those that it extends. */
  readonly texts: readonly ScenarioText[];
  /** The files among them that are built-in examples. */
  readonly exampleFiles: readonly string[];
  readonly exportFiles: readonly string[];
  readonly exported: Export;
  readonly folder: string;
  readonly isDryRun: boolean;
}

/** Fits a scenario's unknown times, and prints how well they predict the peak. Only times that pass this test are written into its files. */
export async function fitScenario(
  request: FitRequest,
  terminal: Terminal,
  runs: RunsContext,
): Promise<ExitCode> {
  try {
    const scenarioFiles = new ScenarioFiles(request.texts);
    const { fit, dashboard } = await fitTimes(request, scenarioFiles, runs);
    runs.endProgress();
    for (const why of dashboard.leftOut.slice(0, NOTES_MAX))
      await terminal.stderr.write(`Note: left out ${why}\n`);
    await terminal.stdout.write(
      `${fitLines(fit, request.file, request.exported.scenario.run.from).join("\n")}\n`,
    );

    const prediction = fit.learned?.outcome ?? fit.before;
    const isPredicted = prediction !== undefined && "verdict" in prediction && isTrusted(prediction);
    const fittedFiles = isPredicted ? changedFiles(fit, scenarioFiles, request) : [];
    const { isDryRun } = request;
    if (!isDryRun) refuseExamples(fittedFiles, request);
    if (fittedFiles.length > 0) await writeFitted(request, fittedFiles, terminal);
    if (!isDryRun) await writePage(fit, dashboard, fittedFiles, request, terminal);
    return isPredicted ? EXIT.ok : EXIT.undecided;
  } catch (error) {
    // A fit stores no runs, so it cannot continue as other searches do.
    if (isInterrupted(error)) throw new Interrupted("Interrupted before the fit ended. No file was changed.");
    if (error instanceof MissingColumnsError)
      throw new InputError(`${request.exportFiles.join(", ")}: ${error.message}`);
    if (!(error instanceof MissingMeasurementError)) throw error;
    runs.endProgress();
    await terminal.stdout.write(`No prediction: ${error.message}.\n`);
    return EXIT.undecided;
  }
}

async function fitTimes(
  { exported: { scenario, tables }, overrides }: FitRequest,
  scenarioFiles: ScenarioFiles,
  { executor, signal }: RunsContext,
): Promise<{ fit: Fit; dashboard: Dashboard }> {
  const play = playWith({ executor, signal, version: buildVersion() });
  const { begin } = scenario.run;
  const [shortRun] = await play(scenario, { fromMs: begin, toMs: begin + NAMING_MS }, 1);
  const dashboard = dashboardOf(shortRun as Result, tables, scenario);
  const isOverridden = (path: string) =>
    overrides.some((override) => `${path}.`.startsWith(`${pathOf(override)}.`));
  const fit = await fitAndPredict(asMeasured(scenario, dashboard), dashboard, {
    play,
    wasFitted: scenarioFiles.wasFitted,
    isUnknown: (time) => scenarioFiles.isUnknown(time) && !isOverridden(time.path.join(".")),
  });
  return { fit, dashboard };
}

/** The files that the fitted times change. Each changed line names the export and its quiet period as its source. */
function changedFiles(
  { learned, quiet, latencies }: Fit,
  scenarioFiles: ScenarioFiles,
  request: FitRequest,
): FittedFile[] {
  if (learned === undefined) return [];
  const start = request.exported.scenario.run.from;
  const date = clockText(start, quiet.fromMs).slice(0, "2015-02-18".length);
  const source = `${exportNames(request)}, ${date} ${spanText(quiet, start)}`;
  const requestsWithSpread = latencies
    .filter(({ slow }) => slow !== undefined)
    .map((latency) => latency.request);
  return scenarioFiles
    .withFitted(learned, requestsWithSpread, source)
    .map((file) => ({ ...file, changes: changedLines(file.text, file.after) }))
    .filter(({ changes }) => changes.length > 0);
}

const exportNames = ({ exportFiles }: FitRequest): string =>
  exportFiles.map((path) => basename(path)).join(" and ");

function refuseExamples(fittedFiles: readonly FittedFile[], { exampleFiles }: FitRequest): void {
  const example = fittedFiles.find(({ file }) => exampleFiles.includes(file));
  if (example !== undefined)
    throw new InputError(
      `${example.file} is a built-in example, so nothing was written: copy it into your folder, and extend the copy`,
    );
}

async function writePage(
  fit: Fit,
  dashboard: Dashboard,
  fittedFiles: readonly FittedFile[],
  request: FitRequest,
  { stdout }: Terminal,
): Promise<void> {
  const { name, description, run } = request.exported.scenario;
  const about = `${exportNames(request)}; hongbao ${buildVersion()}`;
  const changes = fittedFiles.flatMap((file) => file.changes);
  const page = predictionOf(fit, dashboard, { name, description, about, start: run.from, changes });
  await writeFiles(request.folder, [{ name: "fit.html", text: () => renderPrediction(page) }]);
  await stdout.write(`Wrote fit.html to ${request.folder}\n`);
}
