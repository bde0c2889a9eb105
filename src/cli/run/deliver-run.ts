import { join } from "node:path";
import { isLongRun } from "../../analysis/search/event-budget.ts";
import type { Result } from "../../result/result.ts";
import { hongbao } from "../../result/text/command-text.ts";
import type { RunOptions } from "../../run/run-options.ts";
import { portablePath } from "../../scenario/read/portable-path.ts";
import { type Arguments, type Context, flag } from "../command.ts";
import type { Engine } from "../engine.ts";
import type { WrittenResult } from "../files/write-result.ts";
import type { Targets } from "../files/written-outputs.ts";
import type { Measurement } from "../measured/read-measured.ts";
import { reportLine } from "../report-line.ts";
import type { ProgressLine } from "../terminal/progress-line.ts";
import { mayColour, type Output, visible } from "../terminal/terminal.ts";

interface WriteContext {
  readonly folder: string;
  readonly args: Arguments;
  readonly options: RunOptions;
  readonly engine: Engine;
  readonly measurement: Measurement | undefined;
  /** Aborted by Ctrl-C: then the report is skipped, because it takes longer than the other files. */
  readonly signal: AbortSignal;
}

/** Writes the result. If several threads are allowed, the report is drawn on a separate one. */
export async function writeRun(
  result: Result,
  { folder, args, options: { threads = 1 }, engine, measurement, signal }: WriteContext,
): Promise<WrittenResult> {
  const { writeResult } = await import("../files/write-result.ts");
  const extras = { whatIf: !flag(args, "no-what-if") };
  if (flag(args, "no-report") || signal.aborted) return writeResult(result, folder, measurement, undefined);
  if (threads === 1 || measurement !== undefined)
    return writeResult(result, folder, measurement, async (_, read) => {
      const shouldStop = () => signal.aborted;
      if (measurement === undefined) return engine.renderReport(read(), extras, shouldStop);
      const { measuredBeside } = await import("../measured/deliver-measured.ts");
      const measured = measuredBeside(read(), measurement);
      return engine.renderReport(read(), { ...extras, measured }, shouldStop);
    });
  const reporter = await engine.reportBeside();
  const { Interrupted } = await import("../../run/interrupted.ts");
  const stopped = new Promise<never>((_, reject) => {
    signal.addEventListener("abort", () => reject(new Interrupted()), { once: true });
  });
  // This prevents an unhandled rejection after the report is done.
  stopped.catch(() => {});
  try {
    return await writeResult(result, folder, measurement, (text) =>
      Promise.race([reporter.draw(text, extras), stopped]),
    );
  } finally {
    await reporter.end();
  }
}

/** Writes a report that can be read while the search runs: at a terminal, and before a long search. Returns whether it did. */
export async function writeFirstReport(
  judged: Result,
  target: WriteContext,
  { stdout, stderr }: Context["terminal"],
  progress: ProgressLine | undefined,
): Promise<boolean> {
  const isWanted = stdout.isTerminal || stderr.isTerminal || isLongRun(judged) || flag(target.args, "advise");
  if (!isWanted || flag(target.args, "no-report")) return false;
  progress?.note("writing a first report");
  const { files } = await writeRun({ ...judged, search: { ...judged.search, isRunning: true } }, target);
  if (!files.includes("report.html")) return false;
  progress?.end();
  const path = visible(join(target.folder, "report.html"));
  await stderr.write(`Wrote ${path}. Causes and fixes will be added when the search ends.\n`);
  return true;
}

export async function writeMarkdown(
  result: Result,
  targets: Targets<string>,
  { files }: Context,
): Promise<void> {
  const textOf = async (_: string, bytesMax?: number) => {
    const { formDocument } = await import("../../findings/form/tables.ts");
    const { markdownDocument } = await import("../../analysis/check/output/markdown-document.ts");
    return markdownDocument(formDocument(result), bytesMax);
  };
  const { failure } = await files.writeTargets(targets, textOf);
  if (failure !== undefined) throw failure;
}

/** Prints what happened. */
export async function printOpening(
  result: Result,
  { stdout, env }: Context["terminal"],
  progress: ProgressLine | undefined,
): Promise<void> {
  const { opening } = await import("../../findings/summary.ts");
  const text = opening(result, mayColour(stdout, env));
  progress?.end();
  await stdout.write(text, "painted");
}

/** Prints the result as JSON, or the summary after its opening. */
export async function printResult(
  { result, text, files }: WrittenResult,
  folder: string,
  asJson: boolean,
  { stdout, stderr }: Context["terminal"],
): Promise<void> {
  const footer = files.length === 0 ? [] : [filesText(folder, files)];
  if (asJson) {
    await stdout.write(text, "data");
    if (footer.length > 0) await stderr.write(`${footer.join("\n")}\n`);
    return;
  }
  const { details } = await import("../../findings/summary.ts");
  await stdout.write(details(result, { footer }), "painted");
}

function filesText(folder: string, files: readonly string[]): string {
  return files.includes("report.html")
    ? reportLine(join(folder, "report.html"))
    : `Result: ${visible(join(folder, "result.json"))} (CSV files are in the same folder)`;
}

/** Prints the comparison of a result with measurements. */
export async function printBesideMeasured(
  result: Result,
  measurement: Measurement,
  folder: string,
  output: Output,
): Promise<void> {
  const { deliverMeasured, measuredBeside } = await import("../measured/deliver-measured.ts");
  const hint = `; ${hongbao("report", portablePath(join(folder, "result.json")), "--measured")} compares without another run`;
  await deliverMeasured(measuredBeside(result, measurement), output, hint);
}
