import { join } from "node:path";
import { isLongRun } from "../../analysis/search/event-budget.ts";
import { details, opening } from "../../findings/summary.ts";
import { reportBeside } from "../../report/report-beside.ts";
import type { Result } from "../../result/result.ts";
import { Interrupted } from "../../run/interrupted.ts";
import type { Context } from "../command.ts";
import { type WrittenResult, writeResult } from "../files/write-result.ts";
import { measuredBeside } from "../measured/deliver-measured.ts";
import { reportLine } from "../report-line.ts";
import type { LongWorkContext, ProgressLine } from "../terminal/progress-line.ts";
import { mayColour, visible } from "../terminal/terminal.ts";
import type { RunRequest } from "./read-run.ts";

/**
 * Writes the result. If several threads are allowed, the report is drawn on a separate one.
 *
 * @param signal aborted by Ctrl-C: then the report is skipped, because it takes longer than the other files
 */
export async function writeRun(
  result: Result,
  { folder, threads, measurement, hasReport, hasWhatIf }: RunRequest,
  { backend }: Context,
  signal: AbortSignal,
): Promise<WrittenResult> {
  const extras = { whatIf: hasWhatIf };
  if (!hasReport || signal.aborted) return writeResult(result, folder, measurement, undefined);
  if (threads === 1 || measurement !== undefined)
    return writeResult(result, folder, measurement, async (_, read) => {
      const measured = measurement && { measured: measuredBeside(read(), measurement) };
      return backend.renderReport(read(), { ...extras, ...measured }, () => signal.aborted);
    });
  const reporter = reportBeside();
  const { promise: stopped, reject } = Promise.withResolvers<never>();
  signal.addEventListener("abort", () => reject(new Interrupted()), { once: true });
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
  request: RunRequest,
  context: Context,
  { progress, signal }: LongWorkContext,
): Promise<boolean> {
  const { stdout, stderr } = context.terminal;
  const isWanted = stdout.isTerminal || stderr.isTerminal || isLongRun(judged) || request.isAdvised;
  if (!isWanted || !request.hasReport) return false;
  progress?.note("writing a first report");
  const unfinished: Result = { ...judged, search: { ...judged.search, isRunning: true } };
  const { files } = await writeRun(unfinished, request, context, signal);
  if (!files.includes("report.html")) return false;
  progress?.end();
  const path = visible(join(request.folder, "report.html"));
  await stderr.write(`Wrote ${path}. Causes and fixes will be added when the search ends.\n`);
  return true;
}

/** Prints what happened. */
export async function printOpening(
  result: Result,
  { stdout, env }: Context["terminal"],
  progress: ProgressLine | undefined,
): Promise<void> {
  const text = opening(result, mayColour(stdout, env));
  progress?.end();
  await stdout.write(text, "painted");
}

/** Prints the result as JSON, or the summary after its opening. */
export async function printResult(
  { result, text, files }: WrittenResult,
  { folder, asJson }: RunRequest,
  { stdout, stderr }: Context["terminal"],
): Promise<void> {
  const footer = files.length === 0 ? [] : [filesText(folder, files)];
  if (asJson) {
    await stdout.write(text, "data");
    if (footer.length > 0) await stderr.write(`${footer.join("\n")}\n`);
    return;
  }
  await stdout.write(details(result, { footer }), "painted");
}

function filesText(folder: string, files: readonly string[]): string {
  return files.includes("report.html")
    ? reportLine(join(folder, "report.html"))
    : `Result: ${visible(join(folder, "result.json"))} (CSV files are in the same folder)`;
}
