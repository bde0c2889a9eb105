import { Promtool } from "../../analysis/ask/alerts/promtool.ts";
import { answer } from "../../analysis/ask/answer.ts";
import { buildVersion } from "../../analysis/execute/build-version.ts";
import { InvalidVariant, RunLimitError, Stopped, Trials } from "../../analysis/search/trials.ts";
import type { AskResult } from "../../result/ask/asked.ts";
import { lacksRuns } from "../../result/ask/failures.ts";
import { withScaleOrigin } from "../../result/derived/scale-origin.ts";
import { mergeOverrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import { Interrupted } from "../../run/interrupted.ts";
import { notesOfResult } from "../../scenario/reasoning/notes/notes.ts";
import type { Context } from "../command.ts";
import { ASK_RUNS } from "../defaults.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import type { FolderStore } from "../files/run-store.ts";
import { ScenarioWriter } from "../files/scenario-writer.ts";
import { statedFlags } from "../options/window-options.ts";
import { replayCommand, surveyCommand } from "../repeat-command.ts";
import { flagsOf, windowFlags } from "../subject.ts";
import type { SearchRunsContext } from "../with-runs.ts";
import { writeAnswersReport } from "./answers-report.ts";
import { deliver, withScenario, writeAnswer } from "./deliver-answer.ts";
import { EarlySurvey } from "./early-survey.ts";
import { type AskRequest, setupOf } from "./read-question.ts";

/** Limit of simulated events without `--runs`, for questions that can be answered in part: some minutes on two cores. */
const EVENTS_MAX = 4e8;

const MATRIX_STAGE = { name: "matrix" };
const CHANGES_STAGE = { name: "changes" };

type Experiment = Parameters<typeof answer>[1];

/** Searches for the answer to a question, and delivers it. A question about a single run then gets that run's report, too. */
export async function answerQuestion(
  request: AskRequest,
  store: FolderStore,
  context: Context,
  runs: SearchRunsContext,
): Promise<ExitCode> {
  const chosenRun = await runAtChosenScale(request, store, runs);
  const { subject, question, statedRuns, hasRunReport, resultFolder: folder } = request;
  const { file, overrides } = subject;
  const { executor, signal, endProgress, onFinding } = runs;
  const { terminal } = context;
  const runsMax = statedRuns ?? ASK_RUNS;
  const eventsMax = statedRuns === undefined ? EVENTS_MAX : Number.POSITIVE_INFINITY;
  const trials = new Trials(setupOf(request), {
    version: buildVersion(),
    store,
    executor,
    signal,
    runsMax,
    eventsMax,
    onFinding,
  });
  const scenarios = new ScenarioWriter({ kind: "failures", file, overrides, folder }, context);
  const earlySurvey = new EarlySurvey(terminal, context.isQuiet, endProgress, async (answerSoFar) => {
    const page = await writeAnswer(answerSoFar, folder);
    await scenarios.removeEarlier();
    return page;
  });
  if (request.isSurvey)
    runs.beginStages(request.searchesFixes ? [MATRIX_STAGE, CHANGES_STAGE] : [MATRIX_STAGE]);

  let isDelivered = false;
  try {
    // The report's run comes first, so that the search can reuse it.
    if (hasRunReport) await trials.result();
    const result = await answer(question, { ...experimentOf(request, trials, earlySurvey, runs), chosenRun });
    endProgress();
    await deliver(await withScenario(result, scenarios), request, scenarios, terminal);
    if (wasInterrupted(result, signal)) throw new Stopped();
    isDelivered = true;
    if (hasRunReport) await writeAnswersReport(result, request, trials, context, runs);
    return result.untried === undefined && !isPartialSurvey(result) ? EXIT.ok : EXIT.undecided;
  } catch (error) {
    if (isDelivered && signal.aborted)
      throw new Interrupted("Interrupted. The result is complete; only report.html is missing.");
    if (!(error instanceof RunLimitError)) throw error;
    endProgress();
    await terminal.stderr.write(noResultText(error, runsMax));
    return EXIT.undecided;
  }
}

/** The unchanged run at a scale that hongbao chose, which shows whether a verdict is too close for that scale. */
async function runAtChosenScale(
  request: AskRequest,
  store: FolderStore,
  { executor, signal }: SearchRunsContext,
): Promise<Result | undefined> {
  const { isScaleChosen, window } = request.subject;
  if (!isScaleChosen || request.isSurvey || window.k === 1) return undefined;
  const trials = new Trials(setupOf(request), { version: buildVersion(), store, executor, signal });
  return withScaleOrigin(await trials.result(), "chosen");
}

/** What the search of any question needs. */
function experimentOf(
  request: AskRequest,
  trials: Trials,
  earlySurvey: EarlySurvey,
  runs: SearchRunsContext,
): Experiment {
  const { subject, alerts, where, asWritten } = request;
  const { file, scenario } = subject;
  const [firstSeed = ""] = trials.setup.seeds;
  return {
    trials,
    scenario,
    commandOf: (changes, seed = firstSeed) => {
      const overrides = mergeOverrides(subject.overrides, changes);
      return replayCommand(file, [`--seed=${seed}`, ...flagsOf({ ...subject, overrides })]);
    },
    alerts: alerts === undefined ? undefined : { ...alerts, promtool: new Promtool(runs.signal) },
    survey: {
      failures: request.failures,
      commandOf: (flags) => replayCommand(file, flags),
      onProgress: (done, all) => runs.countItems(done, all, "failures"),
    },
    fixes: request.searchesFixes ? surveyFixOptions(request, runs) : undefined,
    surveySoFar: {
      // A queue has any number of workers.
      workers: typeof where === "number" ? where : Number.POSITIVE_INFINITY,
      isDue: earlySurvey.isDue,
    },
    onPreliminary: earlySurvey.write,
    ...notesOfResult(asWritten.scenario, asWritten.source),
  };
}

/** For the search for changes that follows a survey. */
function surveyFixOptions({ subject, statedSeed }: AskRequest, runs: SearchRunsContext): Experiment["fixes"] {
  const { file } = subject;
  const seedFlags = statedSeed === undefined ? [] : [`--seed=${statedSeed}`];
  // Another survey chooses its scale anew.
  const flags = subject.isScaleChosen ? statedFlags(subject.stated) : windowFlags(subject);
  return {
    commandOf: (flags) => replayCommand(file, flags),
    surveyCommandOf: (changes) => surveyCommand(file, [...seedFlags, ...flags], changes),
    onProgress: (done, total) => {
      runs.beginStages([CHANGES_STAGE]);
      runs.onFinding(
        `the survey is done, and the search for changes has finished ${done} of ${total} failures`,
      );
    },
  };
}

const isPartialSurvey = ({ failures }: AskResult): boolean => failures !== undefined && lacksRuns(failures);

/** A Ctrl-C that came after the search had ended does not count. */
function wasInterrupted(result: AskResult, signal: AbortSignal): boolean {
  if (result.search?.isInterrupted) return true;
  const isUnfinished = isPartialSurvey(result) || result.failures?.fixes?.end === "interrupted";
  return isUnfinished && signal.aborted;
}

function noResultText(error: RunLimitError, runsMax: number): string {
  if (error instanceof InvalidVariant) return `No result: ${error.message}.\n`;
  const runs = runsMax === 1 ? "one run" : `${runsMax} runs`;
  return `No result within ${runs}. To continue the search, repeat the command with a larger --runs.\n`;
}
