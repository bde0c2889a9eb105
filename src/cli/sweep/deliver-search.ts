import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { capacityLines } from "../../findings/capacity/capacity-lines.ts";
import { mixLines } from "../../findings/capacity/mix-words.ts";
import type { LimitRun } from "../../report/capacity/capacity-report.ts";
import { type CapacityResult, capacityResultSchema } from "../../result/capacity/capacity-result.ts";
import { type MixResult, mixResultSchema } from "../../result/capacity/mix-result.ts";
import { sweepTables } from "../../result/csv/sweep.ts";
import { csvText } from "../../result/csv/table.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import { parseJson } from "../../result/json/parse-json.ts";
import type { SweepResult } from "../../result/sweep/sweep-result.ts";
import { type OutputFile, writeFiles } from "../files/output-folder.ts";
import { reportLine } from "../report-line.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** The answer of a search as a document, a page and lines of text, with all tested points. */
interface SearchDocuments {
  readonly file: string;
  /** Number of runs of the search. */
  readonly runs: number;
  /** The varied keys and their ranges. */
  readonly ranges: unknown;
  readonly document: string;
  readonly page: string;
  /** The text for a terminal, with a line that names the files. */
  readonly linesWith: (footer: string) => readonly string[];
  readonly tested: SweepResult;
}

/** Writes the limit that was found, its tables and its page, and prints it. */
export async function deliverCapacity(
  result: CapacityResult,
  run: LimitRun | undefined,
  folder: string,
  asJson: boolean,
  terminal: Terminal,
): Promise<void> {
  const { renderCapacity } = await import("../../report/capacity/capacity-report.ts");
  const document = documentText(result);
  const page = renderCapacity(result, run);
  const linesWith = (footer: string) => capacityLines(result, [footer]);
  const { runs, tested } = result;
  const found = { file: "capacity.json", runs, ranges: rangesOf(result), document, page, linesWith, tested };
  await deliver(found, folder, asJson, terminal);
}

/** Writes the cheapest mix that was found, its tables and its page, and prints it. */
export async function deliverMix(
  result: MixResult,
  folder: string,
  asJson: boolean,
  terminal: Terminal,
): Promise<void> {
  const { renderMix } = await import("../../report/capacity/mix-report.ts");
  const document = documentText(result);
  const page = renderMix(result);
  const linesWith = (footer: string) => [...mixLines(result), "", footer];
  const { runs, tested } = result;
  const found = { file: "mix.json", runs, ranges: rangesOf(result), document, page, linesWith, tested };
  await deliver(found, folder, asJson, terminal);
}

const rangesOf = (result: CapacityResult | MixResult) =>
  "axes" in result
    ? result.axes
    : [result.axis, result.from, result.to, result.order?.load, result.order?.reserve];

/** The number of runs of the answer already in the folder, if it answers the same question with more runs; otherwise undefined. */
async function runsOfBetterAnswer(
  folder: string,
  { file, runs, ranges, tested }: SearchDocuments,
): Promise<number | undefined> {
  const read = parseJson(await readFile(join(folder, file), "utf8").catch(() => ""));
  const schema = file === "mix.json" ? mixResultSchema : capacityResultSchema;
  const { success, data } = schema.safeParse("json" in read ? read.json : undefined);
  if (!success || data.runs <= runs) return undefined;
  const questionOf = (itsRanges: unknown, { plan }: SweepResult) =>
    JSON.stringify([itsRanges, plan.engine, plan.scenario, plan.flags, plan.seeds[0]]);
  const isSameScenario = data.tested.plan.points.some(
    ({ scenario }) => scenario === tested.plan.points[0]?.scenario,
  );
  return isSameScenario && questionOf(rangesOf(data), data.tested) === questionOf(ranges, tested)
    ? data.runs
    : undefined;
}

async function deliver(
  found: SearchDocuments,
  folder: string,
  asJson: boolean,
  { stdout, stderr }: Terminal,
): Promise<void> {
  const { file, document, page, linesWith, tested } = found;
  const betterRuns = await runsOfBetterAnswer(folder, found);
  const files: OutputFile[] = [
    { name: file, text: () => document },
    { name: "report.html", text: () => page },
    ...sweepTables(tested).map((table) => ({ name: table.file, text: () => csvText(table) })),
  ];
  if (betterRuns === undefined) await writeFiles(folder, files);
  const wrote =
    betterRuns === undefined
      ? reportLine(join(folder, "report.html"))
      : `Wrote nothing: ${join(folder, file)} already has a more precise result, from ${betterRuns} runs`;
  if (asJson) {
    await stdout.write(document, "data");
    await stderr.write(`${wrote}\n`);
  } else await stdout.write(`${linesWith(wrote).join("\n")}\n`);
}
