import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Executor } from "../analysis/execute/executor.ts";
import type { ExperimentSetup } from "../analysis/search/base-run.ts";
import type { AskResult } from "../result/ask/asked.ts";
import type { Result } from "../result/result.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { Context } from "./command.ts";
import { writeFiles } from "./files/output-folder.ts";

interface ReportContext {
  readonly folder: string;
  /** All questions of `ask`: the file of an answer has the name of its question. */
  readonly questions: readonly string[];
  readonly setup: ExperimentSetup;
  readonly executor: Executor;
  readonly signal: AbortSignal;
  readonly context: Context;
}

/** Writes the run's report with all answers in the folder that belong to the same run. */
export async function writeAnswersReport(
  result: Result,
  found: AskResult,
  report: ReportContext,
): Promise<void> {
  const { folder, signal, context } = report;
  const answers = await answersAbout(found, report);
  const drawn = await withCauses(result, answers, report);
  const page = await context.engine.renderReport(drawn, { whatIf: true, answers }, () => signal.aborted);
  await writeFiles(folder, [{ name: "report.html", text: () => page }]);
}

/** The new answer, and earlier answers to other questions about the same run, from the same version. */
async function answersAbout(found: AskResult, { folder, questions }: ReportContext): Promise<AskResult[]> {
  const { askedSchema } = await import("../result/ask/asked.ts");
  const runOf = ({ engine, scenario, tries: [base] }: AskResult) =>
    JSON.stringify([engine.version, scenario.sha256, base?.command]);
  const answers: AskResult[] = [];
  for (const question of questions) {
    if (question === found.question) {
      answers.push(found);
      continue;
    }
    const answer = await readFile(join(folder, `${question}.json`), "utf8")
      .then((text): unknown => JSON.parse(text))
      .catch(() => undefined);
    const { data } = askedSchema.safeParse(answer);
    if (data !== undefined && runOf(data) === runOf(found)) answers.push(data);
  }
  return answers;
}

/** The run with its causes: from the answer to `why` if there is one, otherwise from new runs. */
async function withCauses(
  result: Result,
  answers: readonly AskResult[],
  { setup, executor, signal }: ReportContext,
): Promise<Result> {
  const why = answers.find(({ question }) => question === "why");
  if (why !== undefined)
    return { ...result, reruns: (await import("../result/ask/reruns-of.ts")).rerunsOf(why.tries) };
  const { explain } = await import("../analysis/after-run/explain.ts");
  const { mergeOverrides } = await import("../result/override-path.ts");
  const read = (overrides: readonly string[]) =>
    setup.read(mergeOverrides(setup.overrides, overrides)) as Scenario;
  return explain(
    result,
    { read, window: setup.window, executor, signal },
    { hasCauses: true, fixes: "none" },
  );
}
