import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { capacityLines } from "../../findings/capacity/capacity-lines.ts";
import { mixLines } from "../../findings/capacity/mix-words.ts";
import { optionsToWrite } from "../../findings/capacity/written-options.ts";
import { type LimitRun, renderCapacity } from "../../report/capacity/capacity-report.ts";
import { renderMix } from "../../report/capacity/mix-report.ts";
import { type CapacityResult, capacityResultSchema } from "../../result/capacity/capacity-result.ts";
import { type MixResult, mixResultSchema } from "../../result/capacity/mix-result.ts";
import { sheetTable } from "../../result/csv/sheet.ts";
import { sweepTables } from "../../result/csv/sweep.ts";
import { csvText } from "../../result/csv/table.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import { parseJson } from "../../result/json/parse-json.ts";
import type { SweepResult } from "../../result/sweep/sweep-result.ts";
import { type OutputFile, writeFiles } from "../files/output-folder.ts";
import type { ScenarioWriter } from "../files/scenario-writer.ts";
import { reportLine } from "../report-line.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Where and how the answer of a search is delivered. */
export interface Delivery {
  readonly folder: string;
  readonly asJson: boolean;
  readonly terminal: Terminal;
  readonly scenarios: ScenarioWriter;
}

/** The answer of a search as a document, a page and lines of text. */
interface SearchDocuments {
  readonly result: CapacityResult | MixResult;
  readonly page: string;
  /** The text for a terminal, with the lines that name the files. */
  readonly linesWith: (footer: readonly string[]) => readonly string[];
  /** The runs of `betterAnswer`. */
  readonly betterRuns: number | undefined;
}

/** Writes the limit that was found, its tables, its page and the scenarios of its plan, and prints it. */
export async function deliverCapacity(
  found: CapacityResult,
  run: LimitRun | undefined,
  delivery: Delivery,
): Promise<void> {
  const { folder, scenarios } = delivery;
  const better = (await betterAnswer(folder, found)) as CapacityResult | undefined;
  // A plan has withdrawn the scenarios of the answer that stays, so they are written again.
  const written = await withScenarios(better ?? found, scenarios);
  const [result, betterRuns] = better ? [found, better.runs] : [written, undefined];
  const linesWith = (footer: readonly string[]) => capacityLines(result, footer, scenarios.shortened);
  await deliver({ result, page: renderCapacity(result, run), linesWith, betterRuns }, delivery);
}

/** Writes the scenarios of a plan's options, and returns the result that names them. */
async function withScenarios(result: CapacityResult, scenarios: ScenarioWriter): Promise<CapacityResult> {
  await scenarios.removeEarlier();
  const written: CapacityResult["written"] = [];
  for (const { purpose, letter, changes } of optionsToWrite(result)) {
    const scenario = await scenarios.write(purpose, changes, `option ${letter}`);
    if (scenario !== undefined) written.push(scenario);
  }
  return written.length === 0 ? result : { ...result, written };
}

/** Writes the cheapest mix that was found, its tables and its page, and prints it. */
export async function deliverMix(result: MixResult, delivery: Delivery): Promise<void> {
  const betterRuns = (await betterAnswer(delivery.folder, result))?.runs;
  if (betterRuns === undefined) await delivery.scenarios.removeEarlier();
  const linesWith = (footer: readonly string[]) => [...mixLines(result), "", ...footer];
  await deliver({ result, page: renderMix(result), linesWith, betterRuns }, delivery);
}

const fileOf = (result: CapacityResult | MixResult): string =>
  "axes" in result ? "mix.json" : "capacity.json";

const rangesOf = (result: CapacityResult | MixResult) =>
  "axes" in result
    ? result.axes
    : [result.axis, result.from, result.to, result.order?.load, result.order?.reserve];

/** The answer already in the folder, if it answers the same question with more runs; otherwise undefined. */
async function betterAnswer(
  folder: string,
  result: CapacityResult | MixResult,
): Promise<CapacityResult | MixResult | undefined> {
  const { runs, tested } = result;
  const read = parseJson(await readFile(join(folder, fileOf(result)), "utf8").catch(() => ""));
  const schema = "axes" in result ? mixResultSchema : capacityResultSchema;
  const { success, data } = schema.safeParse("json" in read ? read.json : undefined);
  if (!success || data.runs <= runs) return undefined;
  const questionOf = (itsRanges: unknown, { plan }: SweepResult) =>
    JSON.stringify([itsRanges, plan.engine, plan.scenario, plan.flags, plan.seeds[0]]);
  const isSameScenario = data.tested.plan.points.some(
    ({ scenario }) => scenario === tested.plan.points[0]?.scenario,
  );
  return isSameScenario && questionOf(rangesOf(data), data.tested) === questionOf(rangesOf(result), tested)
    ? data
    : undefined;
}

async function deliver(
  { result, page, linesWith, betterRuns }: SearchDocuments,
  { folder, asJson, terminal: { stdout, stderr }, scenarios }: Delivery,
): Promise<void> {
  const file = fileOf(result);
  const document = documentText(result);
  const files: OutputFile[] = [
    { name: file, text: () => document },
    { name: "report.html", text: () => page },
    ...[...sweepTables(result.tested), ...(result.sheet ? [sheetTable(result.sheet)] : [])].map((table) => ({
      name: table.file,
      text: () => csvText(table),
    })),
  ];
  if (betterRuns === undefined) await writeFiles(folder, files);
  const wrote =
    betterRuns === undefined
      ? reportLine(join(folder, "report.html"))
      : `Wrote nothing: ${join(folder, file)} already has a more precise result, from ${betterRuns} runs`;
  const footer = [wrote, ...scenarios.lines];
  if (asJson) {
    await stdout.write(document, "data");
    await stderr.write(`${footer.join("\n")}\n`);
  } else await stdout.write(`${linesWith(footer).join("\n")}\n`);
}
