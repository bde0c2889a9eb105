import { explain, type Wanted } from "../../analysis/after-run/explain.ts";
import { runWithWorkRange } from "../../analysis/after-run/work-range.ts";
import type { Executor } from "../../analysis/execute/executor.ts";
import { inProcess } from "../../analysis/execute/in-process.ts";
import { withGoals } from "../../analysis/experiment/budgets.ts";
import { surveyFailures } from "../../analysis/failures/survey.ts";
import { withFixes } from "../../analysis/failures/weak-points.ts";
import { windowOf } from "../../analysis/search/base-run.ts";
import { searchedEvents } from "../../analysis/search/event-budget.ts";
import { memoryStore } from "../../analysis/search/memory-store.ts";
import { Trials } from "../../analysis/search/trials.ts";
import { formOf } from "../../findings/form/form.ts";
import { titleOf } from "../../findings/form/title.ts";
import { stripsWithCurves } from "../../report/missed/open-strips.ts";
import { encodeResult } from "../../result/encode.ts";
import { labAnswer } from "../../result/lab/lab-summary.ts";
import type { Result } from "../../result/result.ts";
import { plainText } from "../../result/text/message.ts";
import { cellText } from "../../result/text/report-table.ts";
import { runLab } from "../../run/lab/lab-run.ts";
import { overloadMessage } from "../../run/settling/overload.ts";
import { architectureOf, byKind } from "../../scenario/by-kind.ts";
import { InputError } from "../../scenario/input-error.ts";
import type { LabScenario } from "../../scenario/lab/lab-scenario.ts";
import { loadAny, type ScenarioSource } from "../../scenario/load.ts";
import { formatProblem, type Problem } from "../../scenario/problem.ts";
import type { FilesRead } from "../../scenario/read/files-read.ts";
import { notesOfResult, notesOn } from "../../scenario/reasoning/notes/notes.ts";
import { withOrigins } from "../../scenario/reasoning/parameters/assumptions.ts";
import { liftedDefaultsOf } from "../../scenario/reasoning/parameters/lifted-defaults.ts";
import { coarsestScale } from "../../scenario/reasoning/scale/scale-notes.ts";
import { withoutPartsGivenUp } from "../../scenario/rungs.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import type { AnswerPart, Findings, SystemTask, TextProblem } from "./messages.ts";
import { pageScale, scaleCause } from "./page-scale.ts";
import { possibleActions } from "./possible-actions.ts";
import { timelineBars } from "./timeline.ts";

/** Name of the text in messages of the engine. */
const FILE = "system.yaml";

/** Number of progress messages of a run. */
const STEPS = 20;

/** A system, and how to answer questions about it. */
interface Question extends SystemTask {
  readonly filesRead: FilesRead;
  readonly signal: AbortSignal;
  /** Called with each part of the answer. */
  readonly tell: (part: AnswerPart) => void;
}

/** Simulates the system that a text describes, and looks for causes and fixes, as `hongbao run` does. */
export async function answer(question: Question): Promise<void> {
  const { text, filesRead, set = [], tell } = question;
  const loaded = loadAny({ text, name: FILE, filesRead }, { set });
  if (!loaded.ok) return tell({ kind: "problems", problems: causesFirst(loaded.problems).map(textProblem) });
  await byKind<AnyScenario, Promise<void>>(loaded.scenario, {
    architecture: (scenario) =>
      question.wanted === "survey"
        ? answerSurvey(scenario, question)
        : answerSystem(scenario, loaded.source, question),
    lab: (lab) => answerLab(lab, question),
  });
}

async function answerSystem(scenario: Scenario, source: ScenarioSource, question: Question): Promise<void> {
  const { wanted = "fixes", signal, tell } = question;
  const { k: askedK, ...period } = question.window ?? {};
  const scale = pageScale(scenario, period);
  const usualK = askedK ?? scale.k;
  const window = windowOf(scenario, {
    ...period,
    k: question.isFine ? Math.min(usualK, scale.offeredK) : usualK,
  });
  const { k, fromMs, toMs } = window;
  const ofResult = notesOfResult(scenario, source);
  const notes = [
    overloadMessage(withoutPartsGivenUp(scenario), window) ?? [],
    notesOn(scenario, source),
  ].flat();
  tell({
    kind: "read",
    clock: { start: scenario.run.from, fromMs, toMs },
    bars: timelineBars(scenario),
    scale: { ...scale, k: usualK },
    scaleCause: scaleCause(scenario, usualK),
    notes: notes.filter((note) => !ofResult.notes?.some(({ text }) => text === note)),
    ...(wanted === "rehearsal" && { actions: possibleActions(scenario) }),
  });
  const options = {
    ...window,
    progressEveryMs: (toMs - fromMs) / STEPS,
    shouldStop: () => signal.aborted,
    onProgress: ({ share }: { share: number }) => tell({ kind: "progress", step: "run", share }),
  };
  const simulated = {
    ...withOrigins(await runWithWorkRange(scenario, options), scenario, source.tree),
    ...ofResult,
  };
  if (signal.aborted) return;
  const plain = asWritten(simulated);
  tell({ kind: "result", result: plain, findings: findingsIn(plain) });
  if (wanted !== "rehearsal") tell({ kind: "strips", markup: stripsWithCurves(plain) });
  if (wanted !== "fixes") return;

  const search = {
    read: (set: readonly string[]) => withGoals(set.length === 0 ? scenario : scenarioWith(set, question)),
    window: k === scenario.run.scale ? period : { ...period, k },
    defaults: liftedDefaultsOf(scenario, source.tree),
    executor: withProgress(inProcess(), searchedEvents(simulated), tell),
    signal,
  };
  const onStep: Wanted["onStep"] = (next, known) => {
    if (next === "fixes" && known.reruns) tell({ kind: "causes", findings: findingsIn(asWritten(known)) });
  };
  const explained = await explain(simulated, search, { hasCauses: true, fixes: "some", onStep });
  if (signal.aborted) return;
  tell({ kind: "fixes", findings: findingsIn(asWritten(explained)) });
}

/** Breaks each part in turn, as `hongbao ask FILE failures` does. @throws InputError if that would take too long */
async function answerSurvey(scenario: Scenario, question: Question): Promise<void> {
  const { survey, signal, tell } = question;
  const { k, offeredK } = pageScale(scenario);
  const decidingK = coarsestScale(scenario);
  if (k > offeredK && k > decidingK)
    throw new InputError(
      `Testing every failure needs scale 1/${decidingK}, at which this traffic is too large for the page. Lower the traffic, shorten the run, or save the file and run “hongbao ask FILE failures”.`,
    );
  const read = (set: readonly string[]) => scenarioWith(set, question);
  const trials = new Trials(
    { overrides: [], read, window: windowOf(scenario, { k }), seeds: [scenario.run.seed] },
    { version: "", store: memoryStore(), executor: inProcess(), signal },
  );
  const options = {
    onProgress: (done: number, total: number) => tell({ kind: "surveying", done, total }),
  };
  tell({
    kind: "survey",
    survey: await (survey ? withFixes(trials, survey, options) : surveyFailures(trials, options)),
  });
}

/** @throws InputError if the system refuses the overrides */
function scenarioWith(more: readonly string[], { text, filesRead, set = [] }: Question): Scenario {
  const loaded = loadAny({ text, name: FILE, filesRead }, { set: [...set, ...more] });
  const scenario = loaded.ok ? architectureOf(loaded.scenario) : undefined;
  if (scenario !== undefined) return scenario;
  throw new InputError((loaded.ok ? more : loaded.problems.map(formatProblem)).join(", "));
}

/** A result with the digits of its `result.json`. */
const asWritten = (result: Result): Result => JSON.parse(encodeResult(result)) as Result;

async function answerLab(lab: LabScenario, { signal, tell }: Question): Promise<void> {
  const result = await runLab(lab, { shouldStop: () => signal.aborted });
  if (!signal.aborted) tell({ kind: "lab", answer: labAnswer(result) });
}

/** A component that has lost its indent is an unknown key, and only for that reason do its callers not find it. */
function causesFirst(problems: readonly Problem[]): Problem[] {
  const isCause = ({ kind, found }: Problem) =>
    kind === "unknown-key" &&
    problems.some((other) => other.kind === "bad-reference" && other.found === found);
  return problems.toSorted((a, b) => Number(isCause(b)) - Number(isCause(a)));
}

const textProblem = (problem: Problem): TextProblem => ({
  ...problem,
  message: formatProblem(problem).replace(/^system\.yaml(?::\d+)*: /, ""),
});

/** The page has no command line. */
const withoutOption = (text: string): string => text.replaceAll("--scale", "scale");

function findingsIn(result: Result): Findings {
  const form = formOf(result);
  const notes = form.notes.map((note) =>
    cellText(note.text).includes("--scale") ? { ...note, text: [withoutOption(cellText(note.text))] } : note,
  );
  return {
    headline: withoutOption(plainText(titleOf(result))),
    goals: (result.goals ?? []).map(({ id, isKept }) => ({
      id,
      isKept,
      isByChance: result.missedByChance?.goals.includes(id) === true,
    })),
    form: { ...form, notes },
  };
}

/** Adds the progress of all runs to an executor. */
function withProgress(executor: Executor, eventsMax: number, tell: Question["tell"]): Executor {
  let before = 0;
  return {
    ...executor,
    async execute(tasks, options) {
      let now = 0;
      const onProgress = ({ events }: { events: number }): void => {
        now = events;
        tell({ kind: "progress", step: "search", share: Math.min(1, (before + now) / eventsMax) });
      };
      const outcomes = await executor.execute(tasks, { ...options, onProgress });
      before += now;
      return outcomes;
    },
  };
}
