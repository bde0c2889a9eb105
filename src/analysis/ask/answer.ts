import { askedForm } from "../../findings/ask/asked-form.ts";
import { type AnswerFinding, answerRecords } from "../../findings/run/answer-text.ts";
import { ASKED_FORMAT, ASKED_VERSION, type AskResult } from "../../result/ask/asked.ts";
import { withScaleOrigin } from "../../result/derived/scale-origin.ts";
import { engineVersion } from "../../result/engine-version.ts";
import type { Result } from "../../result/result.ts";
import { seedsOf } from "../../result/seeds.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { scenarioHash } from "../../scenario/write/canonical.ts";
import { addedGoals } from "../experiment/budgets.ts";
import { doubtsAboutOwnRun, unluckyRuns } from "../search/doubts.ts";
import { trialRecord } from "../search/trial-records.ts";
import type { Trials } from "../search/trials.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";
import { closeGoalsOf } from "./close-budgets.ts";
import { QUESTIONS } from "./questions.ts";

type QuestionName = keyof typeof QUESTIONS;
type OtherSeeds = Awaited<ReturnType<typeof closeGoalsOf>>;

/** Answers a question about a scenario: runs the question's search, adds what all answers have in common, and puts the findings into words. */
export async function answer(question: QuestionName, asked: Experiment): Promise<AskResult> {
  // If the user's seed meets a budget only by luck, its run has no impact to explain or fix. The question then uses an unlucky seed.
  const otherSeeds = "isAboutRun" in QUESTIONS[question] ? await tryOtherSeeds(asked) : {};
  const experiment = otherSeeds.unlucky === undefined ? asked : withSeed(asked, otherSeeds.unlucky);
  const { answer: search } = await QUESTIONS[question].load();
  const header = headerOf(question, experiment.scenario);
  const details = await search(experiment, async (preliminary) =>
    asked.onPreliminary?.({
      ...tableAnswer(header, preliminary, experiment.trials),
      search: { isRunning: true },
    }),
  );
  if (details.headline !== undefined) return tableAnswer(header, details, experiment.trials);
  return sentenceAnswer(header, details, experiment, otherSeeds);
}

async function tryOtherSeeds({ trials, scenario }: Experiment): Promise<OtherSeeds> {
  const unlucky = await unluckyRuns(trials);
  return unlucky === undefined ? closeGoalsOf(trials, scenario) : { unlucky };
}

type Header = Pick<AskResult, "format" | "version" | "engine" | "scenario" | "question">;

const headerOf = (question: QuestionName, scenario: Scenario): Header => ({
  format: ASKED_FORMAT,
  version: ASKED_VERSION,
  engine: { name: "hongbao", version: engineVersion() },
  scenario: { name: scenario.name, description: scenario.description, sha256: scenarioHash(scenario) },
  question,
});

/** An answer that is a table with a headline, such as that on failures. */
function tableAnswer(header: Header, details: AnswerDetails, { runs, events }: Trials): AskResult {
  const { tone, headline = "", more: data } = details;
  return { ...header, tone, headline, ...data, tries: [], runs, events };
}

/** An answer that is a list of sentences, the first of which is its headline. */
async function sentenceAnswer(
  header: Header,
  details: AnswerDetails,
  experiment: Experiment,
  otherSeeds: OtherSeeds,
): Promise<AskResult> {
  const { question } = header;
  const { trials, scenario, commandOf, notes, chosenRun } = experiment;
  const { tone, explained: explainedRun, tries, more: data } = details;
  const usesBudgets = question !== "alerts";
  const addedBudgets = usesBudgets ? addedBudgetFindings(scenario) : [];
  const findings = withOtherSeeds(details, otherSeeds);
  const doubts = usesBudgets && tone !== "bad" ? await doubtsAboutOwnRun(trials, findings) : [];
  // A search keeps what it has found when it is interrupted.
  const isInterrupted = trials.end === "interrupted";
  const interruption = isInterrupted ? { search: { ...data?.search, isInterrupted } } : {};

  let wording: Pick<AskResult, "form" | "findings">;
  if (explainedRun !== undefined) {
    const run = withScaleOrigin({ ...explainedRun, ...interruption, notes }, chosenRun?.scale.origin);
    wording = askedForm(run, question === "why" ? "why" : "help", [...findings, ...addedBudgets]);
  } else {
    const allFindings = [...withDoubts(findings, doubts, tone), ...addedBudgets];
    if (usesBudgets && chosenRun !== undefined) allFindings.push({ kind: "provisional", result: chosenRun });
    if (isInterrupted) allFindings.unshift({ kind: "incomplete" });
    wording = { findings: allFindings.flatMap(answerRecords) };
  }
  const headline = wording.findings?.[0]?.text ?? "";

  const dependsOnSeed = otherSeeds.unlucky !== undefined || otherSeeds.count !== undefined;
  // `why` and `cure` try changes in a run that meets its budgets only if users had an impact nevertheless.
  const hasImpactWithinBudgets = tone === "good" && explainedRun !== undefined && tries.length > 1;
  const needsWarning = doubts.length > 0 || dependsOnSeed || hasImpactWithinBudgets || isInterrupted;
  return {
    ...header,
    tone: needsWarning ? "warn" : tone,
    headline,
    ...wording,
    ...data,
    ...interruption,
    tries: tries.map((attempt) => trials.withEvidence(trialRecord(attempt, commandOf))),
    runs: trials.runs,
    events: trials.events,
  };
}

/** Names the budget on availability that questions add to a scenario without one. */
function addedBudgetFindings(scenario: Scenario): AnswerFinding[] {
  const isOfCore = Object.values(scenario.requests ?? {}).some(({ core }) => !core);
  return addedGoals(scenario).map(({ id, min = 0 }) => ({ kind: "assumedGoal", goal: id, min, isOfCore }));
}

/** Puts what other seeds have shown before a question's findings. */
function withOtherSeeds(
  { findings, tries }: AnswerDetails,
  { unlucky, count: countOfMisses }: OtherSeeds,
): readonly AnswerFinding[] {
  if (unlucky !== undefined && tries.length > 0) return [{ kind: "unlucky", ...unlucky }, ...findings];
  // A count of many runs replaces the remark that three runs are too few to tell.
  if (countOfMisses !== undefined)
    return [countOfMisses, ...findings.filter(({ kind }) => kind !== "undecided")];
  return findings;
}

/** Adds the doubts about the scenario's own run to the findings. They come last, unless most other seeds miss a budget. */
function withDoubts(
  findings: readonly AnswerFinding[],
  doubts: readonly AnswerFinding[],
  tone: AskResult["tone"],
): AnswerFinding[] {
  const misses = doubts.find((doubt) => doubt.kind === "otherSeeds");
  if (misses !== undefined) {
    const stillTrue = findings.filter(({ kind }) => kind !== "noneMissed" && kind !== "undecided");
    return 2 * misses.runs > misses.of ? [...doubts, ...stillTrue] : [...stillTrue, ...doubts];
  }
  const hasSentences = findings.flatMap(answerRecords).length > 0;
  if (hasSentences) return [...findings, ...doubts];
  return [{ kind: "noneMissed", isClear: tone === "good" }, ...doubts];
}

/** The experiment with a first seed that misses these budgets, from which its other seeds derive as with `--seed`. */
const withSeed = (asked: Experiment, { seed, goals }: NonNullable<Result["missedByChance"]>): Experiment => ({
  ...asked,
  trials: asked.trials.on([], seedsOf(seed, asked.trials.setup.seeds.length), goals),
  commandOf: (overrides) => asked.commandOf(overrides, seed),
});
