import { join } from "node:path";
import { Promtool } from "../../analysis/ask/alerts/promtool.ts";
import { answer } from "../../analysis/ask/answer.ts";
import { QUESTIONS } from "../../analysis/ask/questions.ts";
import { buildVersion } from "../../analysis/execute/build-version.ts";
import { InvalidVariant, RunLimitError, Stopped, Trials } from "../../analysis/search/trials.ts";
import type { AskResult } from "../../result/ask/asked.ts";
import { lacksRuns } from "../../result/ask/failures.ts";
import { withScaleOrigin } from "../../result/derived/scale-origin.ts";
import { busyComponentsOf } from "../../result/figures/busy-components.ts";
import { mergeOverrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import { Interrupted } from "../../run/interrupted.ts";
import { notesOfResult } from "../../scenario/notes/notes.ts";
import { withOrigins } from "../../scenario/parameters/assumptions.ts";
import { type Arguments, type Context, flag, textOption } from "../command.ts";
import { EarlySurvey } from "../early-survey.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import type { FolderStore } from "../files/run-store.ts";
import { ScenarioWriter } from "../files/scenario-writer.ts";
import { atScale, statedFlags } from "../options/chosen-window.ts";
import { repeatCommand, replayCommand, surveyCommand } from "../repeat-command.ts";
import { simulateAtValidScale } from "../run/valid-scale.ts";
import type { SearchRunsContext } from "../with-runs.ts";
import { deliver, withScenario, writeAnswer } from "./deliver-answer.ts";
import type { AskRequest } from "./read-question.ts";

/** Limit of simulated events without `--runs`, for questions that can be answered in part: some minutes on two cores. */
const EVENTS_MAX = 4e8;

const MATRIX_STAGE = { name: "matrix" };
const CHANGES_STAGE = { name: "changes" };

type Experiment = Parameters<typeof answer>[1];

/** Searches for the answer to a question, and delivers it. A question about a single run then gets that run's report, too. */
export async function answerQuestion(
  asked: AskRequest,
  store: FolderStore,
  args: Arguments,
  context: Context,
  runs: SearchRunsContext,
): Promise<ExitCode> {
  const { request, chosenRun } = await atValidScale(asked, store, runs);
  const { file, question, setup, runsMax, hasRunReport, resultFolder: folder } = request;
  const { executor, signal, endProgress, onFinding } = runs;
  const { terminal } = context;
  const eventsMax = args.runs === undefined ? EVENTS_MAX : Number.POSITIVE_INFINITY;
  const trials = new Trials(setup, {
    version: buildVersion(),
    store,
    executor,
    signal,
    runsMax,
    eventsMax,
    onFinding,
  });
  const scenarios = new ScenarioWriter(
    { kind: "failures", file, overrides: setup.overrides, folder },
    context,
  );
  const earlySurvey = new EarlySurvey(terminal, flag(args, "quiet"), endProgress, async (answerSoFar) => {
    const page = await writeAnswer(answerSoFar, folder);
    await scenarios.removeEarlier();
    return page;
  });
  if (request.isSurvey)
    runs.beginStages(flag(args, "no-why") ? [MATRIX_STAGE] : [MATRIX_STAGE, CHANGES_STAGE]);

  let isDelivered = false;
  try {
    // The report's run comes first, so that the search can reuse it.
    if (hasRunReport) await trials.result();
    const result = await answer(question, {
      ...experimentOf(request, trials, earlySurvey, args, runs),
      chosenRun,
    });
    endProgress();
    await deliver(await withScenario(result, scenarios), { folder, scenarios }, args, terminal);
    if (wasInterrupted(result, signal)) throw new Stopped();
    isDelivered = true;
    if (hasRunReport) await writeRunReport(result, request, trials, args, context, runs);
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

/** A chosen scale has to suit the unchanged run, before a search builds on it. A survey tests the scale for each failure instead. */
async function atValidScale(
  request: AskRequest,
  store: FolderStore,
  { executor, signal, announce }: SearchRunsContext,
): Promise<{ request: AskRequest; chosenRun?: Result }> {
  const { file, period, setup, isSurvey } = request;
  if (!period.isScaleChosen || isSurvey || setup.window.k === 1) return { request };
  const options = { version: buildVersion(), store, executor, signal };
  const { options: window, result } = await simulateAtValidScale(setup.window, true, {
    simulate: async (window) => {
      // Without `finestK`, the trials do not change the scale themselves.
      const result = await new Trials({ ...setup, window, finestK: undefined }, options).result();
      return { result, busy: busyComponentsOf(result) };
    },
    announce: (why) => announce(`${file}: ${why}`),
  });
  return {
    request: { ...request, period: atScale(period, window.k), setup: { ...setup, window } },
    chosenRun: withScaleOrigin(result, "chosen"),
  };
}

/** What the search of any question needs. */
function experimentOf(
  request: AskRequest,
  trials: Trials,
  earlySurvey: EarlySurvey,
  args: Arguments,
  runs: SearchRunsContext,
): Experiment {
  const { file, scenario, setup, period, alerts, where, asWritten } = request;
  const [firstSeed = ""] = setup.seeds;
  return {
    trials,
    scenario,
    commandOf: (changes, seed = firstSeed) => {
      const setFlags = mergeOverrides(setup.overrides, changes).flatMap((override) => ["--set", override]);
      return replayCommand(file, [`--seed=${seed}`, ...setFlags, ...period.flags]);
    },
    alerts: alerts === undefined ? undefined : { ...alerts, promtool: new Promtool(runs.signal) },
    survey: {
      failures: request.failures,
      commandOf: (flags) => replayCommand(file, flags),
      onProgress: (done, all) => runs.countItems(done, all, "failures"),
    },
    fixes: flag(args, "no-why") ? undefined : surveyFixOptions(request, args, runs),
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
function surveyFixOptions(
  { file, setup, period }: AskRequest,
  args: Arguments,
  runs: SearchRunsContext,
): Experiment["fixes"] {
  const seedFlags = args.seed === undefined ? [] : [`--seed=${setup.seeds[0] ?? ""}`];
  return {
    commandOf: (flags) => replayCommand(file, flags),
    surveyCommandOf: (changes) => surveyCommand(file, [...seedFlags, ...statedFlags(period)], changes),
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

/** Writes report.html: the report of the run that the answer is about, with the answer in it. */
async function writeRunReport(
  result: AskResult,
  { file, scenario, asWritten, period, setup, folder }: AskRequest,
  trials: Trials,
  args: Arguments,
  context: Context,
  { executor, signal, endProgress }: SearchRunsContext,
): Promise<void> {
  const { writeAnswersReport } = await import("../answers-report.ts");
  const seed = result.tries[0]?.seeds[0] ?? setup.seeds[0] ?? "";
  const unchangedRun = withOrigins(await trials.on([], [seed]).result(), scenario, asWritten.source.tree);
  const command = repeatCommand({
    file,
    seed,
    k: unchangedRun.scale.k,
    overrides: setup.overrides,
    from: textOption(args, "from"),
    to: textOption(args, "to"),
  });
  const run = { ...unchangedRun, ...notesOfResult(asWritten.scenario, asWritten.source), command };
  await writeAnswersReport(withScaleOrigin(run, period.isScaleChosen ? "chosen" : undefined), result, {
    folder,
    questions: Object.keys(QUESTIONS),
    setup,
    executor,
    signal,
    context,
  });
  endProgress();
  await context.terminal.stderr.write(
    `Report of the run, with this result: ${join(folder, "report.html")}\n`,
  );
}

function noResultText(error: RunLimitError, runsMax: number): string {
  if (error instanceof InvalidVariant) return `No result: ${error.message}.\n`;
  const runs = runsMax === 1 ? "one run" : `${runsMax} runs`;
  return `No result within ${runs}. To continue the search, repeat the command with a larger --runs.\n`;
}
