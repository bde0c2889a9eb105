import { allVerdicts, type CheckReport, type Policy } from "../../analysis/check/check-report.ts";
import { checkMarkdown } from "../../analysis/check/output/check-markdown.ts";
import { checkText } from "../../analysis/check/output/check-text.ts";
import { checkAnnotations } from "../../analysis/check/output/github.ts";
import { checkJunit } from "../../analysis/check/output/junit.ts";
import { checkAnswer } from "../../report/check/check-answer.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import { wrapped } from "../../result/text/terminal-text.ts";
import type { Context } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import type { Targets } from "../files/written-outputs.ts";
import { runFailure } from "../input-error.ts";
import type { VerdictOptions } from "../options/verdict-options.ts";
import { mayColour, type Terminal } from "../terminal/terminal.ts";
import { isStepSummary, repositoryPath } from "./github-step.ts";
import type { SeenRuns } from "./seen-misses.ts";

/** Prints a check's report and writes it in all requested formats. */
export async function deliverCheck(
  report: CheckReport,
  { targets, asJson, isForGithub }: VerdictOptions,
  { terminal, files }: Context,
  seenRuns?: SeenRuns,
): Promise<void> {
  const { stdout, env } = terminal;
  // If a file cannot be written, the verdicts are still printed.
  const { failure } = await files.writeTargets(targets, async (format, bytesMax) => {
    if (format === "junit") return junitText(report, isForGithub, env);
    if (format === "markdown") return checkMarkdown(report, bytesMax);
    // Only a page needs the library that draws charts, which is slow to load.
    return (await import("./check-html.ts")).checkHtml(report, seenRuns);
  });
  if (asJson) await stdout.write(documentText(report), "data");
  else {
    const { headline, details } = checkAnswer(report.scenarios);
    const isOne = report.scenarios.length === 1;
    // Below the answer on one scenario, its details follow at once.
    const told = [headline, ...details.slice(0, isOne ? 0 : 1)];
    const answer = `${wrapped(told.join(" ").replaceAll("\u00a0", " "), 80, "").join("\n")}\n`;
    const verdicts = checkText(report, { colour: mayColour(stdout, env) });
    // The text on several scenarios is long, so their answer comes last, where the log of a build ends.
    await stdout.write(isOne ? `${answer}\n${verdicts}` : `${verdicts}\n${answer}`, "painted");
  }
  if (isForGithub) await annotate(report, targets, terminal);
  if (failure !== undefined) throw failure;
}

/** Makes GitHub show each verdict at the line of its budget. */
export async function annotate(
  report: CheckReport,
  targets: Targets<string>,
  { stderr, env }: Terminal,
): Promise<void> {
  const inSummary = [...targets.keys()].some((file) => isStepSummary(file, env));
  const annotations = checkAnnotations(report, {
    repositoryPath: (file) => repositoryPath(file, env),
    allIn: `the ${inSummary ? "summary" : "log"} of this step`,
  });
  await stderr.write(annotations, "commands");
}

export const junitText = (report: CheckReport, isForGithub: boolean, env: Terminal["env"]): string =>
  checkJunit(report, isForGithub ? (file) => repositoryPath(file, env) : undefined);

/** @throws InputError if a run failed because of its scenario, Error if it failed because of a bug */
export function exitOfCheck({ scenarios }: CheckReport, { failOn }: Policy, interrupted: boolean): ExitCode {
  const broken = scenarios.filter(({ error }) => error !== null);
  const [first] = [...broken.filter(({ blame }) => blame === undefined), ...broken];
  if (first !== undefined) throw runFailure(`${first.file}: ${first.error}`, first.blame);
  if (interrupted) return EXIT.interrupted;
  if (failOn === "never") return EXIT.ok;
  const errors = scenarios.flatMap(allVerdicts).filter(({ level }) => level === "error");
  if (errors.length === 0) return EXIT.ok;
  return errors.some(({ verdict }) => verdict === "fail") ? EXIT.budgetFailed : EXIT.undecided;
}
