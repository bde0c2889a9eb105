import { QUESTIONS } from "../../analysis/ask/questions.ts";
import { withGoals } from "../../analysis/experiment/budgets.ts";
import { type ExperimentSetup, SEEDS_MAX, windowOf } from "../../analysis/search/base-run.ts";
import { seedsOf } from "../../result/seeds.ts";
import type { Failure } from "../../scenario/reasoning/failures/catalogue.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import {
  type Arguments,
  type Context,
  countOption,
  flag,
  knownWord,
  listOption,
  positional,
  textOption,
} from "../command.ts";
import { folderForSomeFailures } from "../files/survey-folder.ts";
import { InputError } from "../input-error.ts";
import { alertInputs, refuseAlertInputs } from "../options/alert-inputs.ts";
import { chosenFailures } from "../options/chosen-failures.ts";
import { type ExecutionPlace, whereOption } from "../options/open-executor.ts";
import { folderOption } from "../options/target-options.ts";
import { statedWindow } from "../options/window-options.ts";
import { type OpenedFile, openArchitecture, type Subject, subjectOf } from "../subject.ts";

type Question = keyof typeof QUESTIONS;

/** What the command line of `hongbao ask` says, checked against the scenario. */
export interface AskRequest {
  /** Its scenario is the one to simulate, and may have budgets that the file lacks. */
  readonly subject: Subject<Scenario>;
  readonly asWritten: OpenedFile<Scenario>;
  readonly question: Question;
  /** The question `failures` is a *survey*: it tests each single failure. */
  readonly isSurvey: boolean;
  /** The failures of `--only`, if it was given. */
  readonly failures: readonly Failure[] | undefined;
  /** Whether a survey goes on to search for changes. */
  readonly searchesFixes: boolean;
  readonly alerts: Awaited<ReturnType<typeof alertInputs>> | undefined;
  readonly statedSeed: string | undefined;
  readonly statedRuns: number | undefined;
  readonly where: ExecutionPlace;
  /** The folder of the stored runs and of report.html. */
  readonly folder: string;
  /** The folder of the result. It differs from `folder` if a survey of some failures would replace one of all. */
  readonly resultFolder: string;
  /** Whether the command also writes report.html. */
  readonly hasRunReport: boolean;
  readonly asJson: boolean;
}

/** @throws InputError for a wrong option or file */
export async function readQuestion(args: Arguments, { terminal, inputOf }: Context): Promise<AskRequest> {
  const file = positional(args, "file");
  const question = knownWord("ask", positional(args, "question"), Object.keys(QUESTIONS) as Question[]);
  const isSurvey = question === "failures";
  if (question !== "alerts") refuseAlertInputs(args, question);
  const surveyOption = ["only", "no-why"].find((name) => args[name]);
  if (!isSurvey && surveyOption !== undefined)
    throw new InputError(`--${surveyOption}: only for the question failures, not for ${question}`);
  const statedRuns = countOption(args, "runs");
  const folder = folderOption(args, file, "ask");
  const where = whereOption(args, terminal.env);

  const asWritten = openArchitecture(inputOf(file), listOption(args, "set"));
  // A survey chooses its own budgets.
  const simulated = isSurvey ? asWritten : withGoalsInFile(asWritten);
  const { scenario } = simulated;
  const rules = listOption(args, "rules");
  const alerts = question === "alerts" ? await alertInputs(rules, args, scenario.metrics, file) : undefined;
  const subject = subjectOf(simulated, statedWindow(args), isSurvey ? "survey" : "ask");
  const failures = chosenFailures(listOption(args, "only"), scenario);
  const mayReplaceSurvey = failures !== undefined && args.out === undefined;
  return {
    subject,
    asWritten,
    question,
    isSurvey,
    failures,
    searchesFixes: !flag(args, "no-why"),
    alerts,
    statedSeed: textOption(args, "seed"),
    statedRuns,
    where,
    folder,
    resultFolder: mayReplaceSurvey ? await folderForSomeFailures(folder, scenario) : folder,
    hasRunReport: !flag(args, "no-report") && "isAboutRun" in QUESTIONS[question],
    asJson: flag(args, "json"),
  };
}

function withGoalsInFile(opened: OpenedFile<Scenario>): OpenedFile<Scenario> {
  return { ...opened, scenario: withGoals(opened.scenario), read: (all) => withGoals(opened.read(all)) };
}

/** How the variants of a question are run. */
export function setupOf({ subject, isSurvey, statedSeed }: AskRequest): ExperimentSetup {
  const { scenario, overrides, read, window, isScaleChosen } = subject;
  const seeds = seedsOf(statedSeed ?? scenario.run.seed, SEEDS_MAX);
  // Other questions need every variant, so they may refine the scale down to 1/1. A survey names the failures that it cannot afford.
  const finestK = isScaleChosen && !isSurvey ? 1 : undefined;
  return { overrides, read, window: windowOf(scenario, window), seeds, finestK };
}
