import { join } from "node:path";
import { QUESTIONS } from "../../analysis/ask/questions.ts";
import { scenarioWithoutFaults, surveyScale } from "../../analysis/failures/survey-scale.ts";
import { type ExperimentSetup, SEEDS_MAX, windowOf } from "../../analysis/search/base-run.ts";
import { seedsOf } from "../../result/seeds.ts";
import type { Failure } from "../../scenario/failures/catalogue.ts";
import type { ScenarioSource } from "../../scenario/load.ts";
import { isScaleOpen } from "../../scenario/scale/chosen-scale.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type Arguments, type Context, flag, listOption, textOption } from "../command.ts";
import { architectureReader, scenarioReader } from "../files/scenario-reader.ts";
import { nameOf } from "../files/standard-input.ts";
import { alertInputs } from "../options/alert-inputs.ts";
import { chosenFailures } from "../options/chosen-failures.ts";
import { chosenWindow, windowAtChosenScale } from "../options/chosen-window.ts";
import type { ExecutionPlace } from "../options/open-executor.ts";
import { whereOption } from "../options/open-executor.ts";
import { type JudgedWindow, judgedWindow } from "../options/window-options.ts";

/** What the command line of `hongbao ask` says, checked against the scenario. */
export interface AskRequest {
  readonly file: string;
  readonly question: keyof typeof QUESTIONS;
  /** The question `failures` is a *survey*: it tests each single failure. */
  readonly isSurvey: boolean;
  /** Whether the command also writes report.html. */
  readonly hasRunReport: boolean;
  readonly runsMax: number;
  readonly where: ExecutionPlace;
  /** The folder of the stored runs and of report.html. */
  readonly folder: string;
  /** The folder of the result. It differs from `folder` if a survey of some failures would replace one of all. */
  readonly resultFolder: string;
  /** The scenario to simulate. It may have budgets that its file lacks. */
  readonly scenario: Scenario;
  readonly asWritten: ReturnType<Awaited<ReturnType<typeof scenarioReader>>>;
  /** The period and scale of the runs. */
  readonly period: JudgedWindow;
  readonly setup: ExperimentSetup;
  /** The failures of `--only`, if it was given. */
  readonly failures: readonly Failure[] | undefined;
  readonly alerts: Awaited<ReturnType<typeof alertInputs>> | undefined;
}

/** @throws InputError for a wrong option or file */
export async function readQuestion(
  file: string,
  question: AskRequest["question"],
  runsMax: number,
  args: Arguments,
  { terminal, inputOf }: Context,
): Promise<AskRequest> {
  const isSurvey = question === "failures";
  const folder = textOption(args, "out") ?? join("reports", `${nameOf(file)}-ask`);
  const where = whereOption(args, terminal.env);
  const overrides = listOption(args, "set");
  // A survey chooses its own budgets.
  const read = await architectureReader(inputOf(file), !isSurvey);
  const scenario = read(overrides);
  const alerts = question === "alerts" ? await alertInputs(args, scenario.metrics, file) : undefined;
  const asWritten = (await scenarioReader(inputOf(file)))(overrides);
  const period = await windowOfQuestion(file, scenario, asWritten.source, args, isSurvey);
  const only = listOption(args, "only");
  const failures = chosenFailures(only, scenario);

  const seeds = seedsOf(textOption(args, "seed") ?? scenario.run.seed, SEEDS_MAX);
  // Other questions need every variant, so they may refine the scale down to 1/1. A survey names the failures that it cannot afford.
  const finestK = period.isScaleChosen && !isSurvey ? 1 : undefined;
  const setup = { overrides, read, window: windowOf(scenario, period.window), seeds, finestK };

  let resultFolder = folder;
  if (only.length > 0 && args.out === undefined) {
    const { folderForSomeFailures } = await import("../files/survey-folder.ts");
    resultFolder = await folderForSomeFailures(folder, scenario);
  }
  return {
    file,
    question,
    isSurvey,
    hasRunReport: !flag(args, "no-report") && "isAboutRun" in QUESTIONS[question],
    runsMax,
    where,
    folder,
    resultFolder,
    scenario,
    asWritten,
    period,
    setup,
    failures,
    alerts,
  };
}

async function windowOfQuestion(
  file: string,
  scenario: Scenario,
  { tree }: ScenarioSource,
  args: Arguments,
  isSurvey: boolean,
): Promise<JudgedWindow> {
  const candidate = { file, scenario, isScaleOpen: isScaleOpen(scenario, tree) };
  const simulated = isSurvey ? { ...candidate, scenario: scenarioWithoutFaults(scenario) } : candidate;
  const chosen = await chosenWindow("ask", args, simulated);
  if (chosen === undefined) return judgedWindow(file, args, scenario, [scenario], isSurvey);
  if (!isSurvey) return chosen;
  return windowAtChosenScale(args, candidate, surveyScale("ask", scenario, chosen.window));
}
