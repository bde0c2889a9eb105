import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { explain } from "../../analysis/after-run/explain.ts";
import { QUESTIONS } from "../../analysis/ask/questions.ts";
import type { SearchSetup } from "../../analysis/search/search-setup.ts";
import type { Trials } from "../../analysis/search/trials.ts";
import { type AskResult, askedSchema } from "../../result/ask/asked.ts";
import { rerunsOf } from "../../result/ask/reruns-of.ts";
import { withScaleOrigin } from "../../result/derived/scale-origin.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import { notesOfResult } from "../../scenario/reasoning/notes/notes.ts";
import { withOrigins } from "../../scenario/reasoning/parameters/assumptions.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Context } from "../command.ts";
import { writeFiles } from "../files/output-folder.ts";
import { repeatCommand } from "../repeat-command.ts";
import { readChanged } from "../subject.ts";
import type { RunsContext } from "../with-runs.ts";
import type { AskRequest } from "./read-question.ts";

/** Writes report.html: the report of the run that an answer is about, with all answers in the folder that belong to the same run. */
export async function writeAnswersReport(
  found: AskResult,
  { subject, asWritten, folder }: AskRequest,
  trials: Trials,
  { backend, terminal }: Context,
  { executor, signal, endProgress }: RunsContext,
): Promise<void> {
  const { file, scenario, source, overrides, stated, isScaleChosen } = subject;
  const seed = found.tries[0]?.seeds[0] ?? trials.setup.seeds[0] ?? "";
  const unchanged = withOrigins(await trials.on([], [seed]).result(), scenario, source.tree);
  const command = repeatCommand({ ...stated, file, seed, k: unchanged.scale.k, overrides });
  const run = { ...unchanged, ...notesOfResult(asWritten.scenario, source), command };

  const answers = await answersAbout(found, folder);
  const read = (more: Overrides): Scenario => readChanged(subject, more);
  const setup = { read, window: trials.setup.window, executor, signal };
  const drawn = await withCauses(withScaleOrigin(run, isScaleChosen ? "chosen" : undefined), answers, setup);
  const page = await backend.renderReport(drawn, { whatIf: true, answers }, () => signal.aborted);
  await writeFiles(folder, [{ name: "report.html", text: () => page }]);
  endProgress();
  await terminal.stderr.write(`Report of the run, with this result: ${join(folder, "report.html")}\n`);
}

/** The new answer, and earlier answers to other questions about the same run, from the same version. */
async function answersAbout(found: AskResult, folder: string): Promise<AskResult[]> {
  const runOf = ({ engine, scenario, tries: [base] }: AskResult) =>
    JSON.stringify([engine.version, scenario.sha256, base?.command]);
  const answers: AskResult[] = [];
  for (const question of Object.keys(QUESTIONS)) {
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
  setup: SearchSetup,
): Promise<Result> {
  const why = answers.find(({ question }) => question === "why");
  if (why !== undefined) return { ...result, reruns: rerunsOf(why.tries) };
  return explain(result, setup, { hasCauses: true, fixes: "none" });
}
