import { askedForm } from "../../findings/ask/asked-form.ts";
import { type AnswerFinding, answerRecords } from "../../findings/run/answer-text.ts";
import { ASKED_FORMAT, ASKED_VERSION, type AskResult } from "../../result/ask/asked.ts";
import { engineVersion } from "../../result/engine-version.ts";
import type { Result } from "../../result/result.ts";
import { seedsOf } from "../../result/seeds.ts";
import { scenarioHash } from "../../scenario/write/canonical.ts";
import { addedGoals } from "../experiment/budgets.ts";
import { doubtsAboutOwnRun, unluckyRuns } from "../search/doubts.ts";
import { trialRecord } from "../search/trial-records.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";
import { closeGoalsOf } from "./close-budgets.ts";
import { QUESTIONS } from "./questions.ts";

/** Answers a question about a scenario, as one document. */
export async function answer(question: keyof typeof QUESTIONS, asked: Experiment): Promise<AskResult> {
  // A lucky run has no impact to explain, and every fix would seem useless in it.
  const isAboutRun = "isAboutRun" in QUESTIONS[question];
  const { unlucky, count } = isAboutRun ? await otherSeedsOf(asked) : {};
  const experiment = unlucky === undefined ? asked : withSeed(asked, unlucky);
  const { trials, scenario, commandOf } = experiment;
  const { answer } = await QUESTIONS[question].load();
  const about = {
    format: ASKED_FORMAT,
    version: ASKED_VERSION,
    engine: { name: "hongbao", version: engineVersion() },
    scenario: { name: scenario.name, description: scenario.description, sha256: scenarioHash(scenario) },
    question,
  } as const;
  const tableOf = ({ tone, heading = { headline: "", told: [] }, more }: AnswerDetails): AskResult => ({
    ...about,
    tone,
    ...heading,
    ...more,
    tries: [],
    runs: trials.runs,
    events: trials.events,
  });
  const details = await answer(experiment, async (first) =>
    asked.onPreliminary?.({ ...tableOf(first), search: { isRunning: true } }),
  );
  const { tone, findings, heading, explained, tries, more } = details;
  if (heading !== undefined) return tableOf(details);
  const isOfCore = Object.values(scenario.requests ?? {}).some(({ core }) => !core);
  const assumed = (question === "alerts" ? [] : addedGoals(scenario)).map(
    ({ id, min = 0 }): AnswerFinding => ({ kind: "assumedGoal", goal: id, min, isOfCore }),
  );
  const found: AnswerFinding[] = [
    ...(unlucky && tries.length > 0 ? [{ kind: "unlucky", ...unlucky } as const] : []),
    ...(count ? [count, ...findings.filter(({ kind }) => kind !== "undecided")] : findings),
  ];
  const doubts = tone === "bad" || question === "alerts" ? [] : await doubtsAboutOwnRun(trials, found);
  // A search keeps what it has found when it is interrupted.
  const cut = trials.end === "interrupted" && { search: { ...more?.search, isInterrupted: true as const } };
  const worded = explained
    ? askedForm({ ...explained, ...cut, notes: asked.notes }, question === "why" ? "why" : "help", [
        ...found,
        ...assumed,
      ])
    : {
        findings: [
          ...(cut ? [{ kind: "incomplete" } as const] : []),
          ...withDoubts(found, doubts, tone),
          ...assumed,
        ].flatMap(answerRecords),
      };
  const isAffected = tone === "good" && explained !== undefined && tries.length > 1;
  const [headline = "", ...told] = (worded.findings ?? []).map(({ text }) => text);
  return {
    ...about,
    tone: doubts.length === 0 && !unlucky && !count && !isAffected && !cut ? tone : "warn",
    headline,
    told,
    ...worded,
    ...more,
    ...cut,
    tries: tries.map((attempt) => trials.withEvidence(trialRecord(attempt, commandOf))),
    runs: trials.runs,
    events: trials.events,
  };
}

/** The findings of an answer in sentences, with the doubts about the scenario's own run. */
function withDoubts(
  found: readonly AnswerFinding[],
  doubts: readonly AnswerFinding[],
  tone: AskResult["tone"],
): AnswerFinding[] {
  const missed = doubts.find((doubt) => doubt.kind === "otherSeeds");
  const isQuiet = found.flatMap(answerRecords).length === 0;
  if (missed === undefined)
    return [...(isQuiet ? [{ kind: "noneMissed", isClear: tone === "good" } as const] : found), ...doubts];
  const others = found.filter(({ kind }) => kind !== "noneMissed" && kind !== "undecided");
  // Whatever the question, its answer says little if the run was lucky.
  return 2 * missed.runs > missed.of ? [...doubts, ...others] : [...others, ...doubts];
}

async function otherSeedsOf({ trials, scenario }: Experiment): ReturnType<typeof closeGoalsOf> {
  const unlucky = await unluckyRuns(trials);
  return unlucky === undefined ? closeGoalsOf(trials, scenario) : { unlucky };
}

/** The experiment with a first seed that misses these goals, from which its other seeds derive as with `--seed`. */
const withSeed = (asked: Experiment, { seed, goals }: NonNullable<Result["missedByChance"]>): Experiment => ({
  ...asked,
  trials: asked.trials.on([], seedsOf(seed, asked.trials.setup.seeds.length), goals),
  commandOf: (overrides) => asked.commandOf(overrides, seed),
});
