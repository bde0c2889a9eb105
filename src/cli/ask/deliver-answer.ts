import { join } from "node:path";
import { askResultLines } from "../../findings/ask/asked-lines.ts";
import { renderAskResult } from "../../report/ask/asked-report.ts";
import type { AskResult } from "../../result/ask/asked.ts";
import { failuresTable } from "../../result/csv/failures.ts";
import { csvText } from "../../result/csv/table.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import { writeFiles } from "../files/output-folder.ts";
import type { ScenarioWriter } from "../files/scenario-writer.ts";
import { reportLine } from "../report-line.ts";
import type { Terminal } from "../terminal/terminal.ts";
import type { AskRequest } from "./read-question.ts";

/** Writes the files of an answer, and returns the path of its page. */
export async function writeAnswer(answer: AskResult, folder: string): Promise<string> {
  const files = [
    { name: `${answer.question}.json`, text: () => documentText(answer) },
    { name: `${answer.question}.html`, text: () => renderAskResult(answer) },
  ];
  if (answer.failures !== undefined) {
    const table = failuresTable(answer.failures);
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
  { resultFolder: folder, failures, asJson }: AskRequest,
  scenarios: ScenarioWriter,
  { stdout, stderr }: Terminal,
): Promise<void> {
  const pageLine = reportLine(await writeAnswer(answer, folder), answer.failures !== undefined);
  const footer = [pageLine, ...scenarios.lines];
  if (asJson) {
    await stdout.write(documentText(answer), "data");
    await stderr.write(`${footer.join("\n")}\n`);
    return;
  }
  const lines = askResultLines(answer, failures !== undefined, footer, scenarios.shortened);
  await stdout.write(`${lines.join("\n")}\n`);
}
