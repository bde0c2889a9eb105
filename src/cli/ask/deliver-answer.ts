import { join } from "node:path";
import type { AskResult } from "../../result/ask/asked.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import { type Arguments, flag, listOption } from "../command.ts";
import { writeFiles } from "../files/output-folder.ts";
import type { ScenarioWriter } from "../files/scenario-writer.ts";
import { reportLine } from "../report-line.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Writes the files of an answer, and returns the path of its page. */
export async function writeAnswer(answer: AskResult, folder: string): Promise<string> {
  const { renderAskResult } = await import("../../report/ask/asked-report.ts");
  const files = [
    { name: `${answer.question}.json`, text: () => documentText(answer) },
    { name: `${answer.question}.html`, text: () => renderAskResult(answer) },
  ];
  if (answer.failures !== undefined) {
    const { csvText } = await import("../../result/csv/table.ts");
    const table = (await import("../../result/csv/failures.ts")).failuresTable(answer.failures);
    files.push({ name: table.file, text: () => csvText(table) });
  }
  await writeFiles(folder, files);
  return join(folder, `${answer.question}.html`);
}

/** Writes the scenario with the combined changes of a survey, and returns the answer that names it. */
export async function withScenario(answer: AskResult, scenarios: ScenarioWriter): Promise<AskResult> {
  if (answer.failures === undefined) return answer;
  await scenarios.removeEarlier();
  const { together } = answer.failures.fixes ?? {};
  if (together === undefined) return answer;
  const written = await scenarios.write("fixed", together.set, "the combined changes");
  return written ? { ...answer, written } : answer;
}

/** Writes the files of an answer, and prints it. */
export async function deliver(
  answer: AskResult,
  { folder, scenarios }: { readonly folder: string; readonly scenarios: ScenarioWriter },
  args: Arguments,
  { stdout, stderr }: Terminal,
): Promise<void> {
  const pageLine = reportLine(await writeAnswer(answer, folder), answer.failures !== undefined);
  const footer = [pageLine, ...scenarios.lines];
  if (flag(args, "json")) {
    await stdout.write(documentText(answer), "data");
    await stderr.write(`${footer.join("\n")}\n`);
    return;
  }
  const { askResultLines } = await import("../../findings/ask/asked-lines.ts");
  const lines = askResultLines(answer, listOption(args, "only").length > 0, footer, scenarios.shortened);
  await stdout.write(`${lines.join("\n")}\n`);
}
