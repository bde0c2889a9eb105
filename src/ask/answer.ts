import { type AnswerFinding, answerRecords, mainHarmOf } from "../answer/findings/answer-text.ts";
import { doMostRunsMiss } from "../answer/findings/chance-text.ts";
import { ASKED_FORMAT, ASKED_VERSION, type AskResult } from "../result/ask/asked.ts";
import { engineVersion } from "../result/engine-version.ts";
import type { Result } from "../result/result.ts";
import { seedsOf } from "../result/seeds.ts";
import { scenarioHash } from "../scenario/canonical.ts";
import { type Experiment, trialRecord } from "./answer-details.ts";
import { SEEDS_MAX } from "./base-run.ts";
import { closeGoalsOf } from "./close-goals.ts";
import { doubtsAboutOwnRun, unluckyRuns } from "./doubts.ts";
import { addedGoals } from "./goals.ts";
import { QUESTIONS } from "./questions.ts";

/** Answers a question about a scenario, as one document. */
export async function answer(question: keyof typeof QUESTIONS, asked: Experiment): Promise<AskResult> {
  // A lucky run has no harm to explain, and every fix would seem useless in it.
  const isAboutRun = "isAboutRun" in QUESTIONS[question];
  const { unlucky, count } = isAboutRun ? await otherSeedsOf(asked) : {};
  const experiment = unlucky === undefined ? asked : withSeed(asked, unlucky);
  const { trials, scenario, commandOf } = experiment;
  const { answer } = await QUESTIONS[question].load();
  const { tone, findings, beyondGoals = [], tries, more } = await answer(experiment);
  const assumed = question === "alerts" ? [] : addedGoals(scenario);
  const isCounted = ({ kind }: AnswerFinding) => count !== undefined && kind === "undecided";
  const found = [...(count ? [count] : []), ...findings.filter((one) => !isCounted(one))].flatMap(
    answerRecords,
  );
  const harm = beyondGoals.length > 0 ? mainHarmOf(await trials.result()).flatMap(answerRecords) : [];
  const isQuiet = found.length === 0;
  const hasNoGoal =
    assumed.length === scenario.budgets.length && harm.some(({ kind }) => kind !== "unanswered");
  const noneMissed = { kind: "noneMissed", isClear: tone === "good", isAfterHarm: harm.length > 0 } as const;
  if (isQuiet) found.push(...answerRecords(hasNoGoal ? { kind: "noGoal" } : noneMissed));
  const isReassuring = tone !== "bad" && question !== "alerts";
  const doubts = isReassuring
    ? (await doubtsAboutOwnRun(trials, [...harm, ...found])).flatMap(answerRecords)
    : [];
  const isMissed = doubts.some(({ kind }) => kind === "otherSeeds");
  const wasLucky = isMissed && doMostRunsMiss(await unluckyRuns(trials));
  const comesFirst = ({ kind }: { kind: string }) => wasLucky && kind === "otherSeeds";
  // "No goal was missed" must not be the first word on a run that did harm.
  const isHarmFirst = harm.length > 0 && isQuiet && !isMissed;
  const records = [
    ...(isHarmFirst ? harm : []),
    ...(unlucky && tries.length > 0 ? answerRecords({ kind: "unlucky", ...unlucky }) : []),
    // Whatever the question, its answer says little if the run was lucky.
    ...doubts.filter(comesFirst),
    ...found.filter(({ kind }) => !(isMissed && ["noneMissed", "undecided"].includes(kind))),
    ...doubts.filter((doubt) => !comesFirst(doubt)),
    // No goal has told of this harm.
    ...(isHarmFirst ? [] : harm),
    ...beyondGoals.flatMap(answerRecords),
  ];
  const isOfCore = Object.values(scenario.requests ?? {}).some(({ core }) => !core);
  for (const { id, min = 0 } of assumed) {
    // The scenario file does not have this goal, so the first cause or fix that names it needs the explanation.
    const first = isAboutRun ? records.findIndex(({ text }) => text.includes(`“${id}”`)) : -1;
    const next = records.findIndex(({ kind }, at) => first >= 0 && at > first && kind !== "alike");
    records.splice(
      next < 0 ? records.length : next,
      0,
      ...answerRecords({ kind: "assumedGoal", goal: id, min, isOfCore }),
    );
  }
  const [headline = "", ...told] = records.map(({ text }) => text);
  return {
    format: ASKED_FORMAT,
    version: ASKED_VERSION,
    engine: { name: "hongbao", version: engineVersion() },
    scenario: {
      name: scenario.name,
      description: scenario.description,
      sha256: scenarioHash(scenario),
    },
    question,
    tone: doubts.length === 0 && !unlucky && !count && !isHarmFirst ? tone : "warn",
    headline,
    told,
    findings: records,
    ...more,
    tries: tries.map((attempt) => trials.withEvidence(trialRecord(attempt, commandOf))),
    runs: trials.runs,
    events: trials.events,
  };
}

async function otherSeedsOf({ trials, scenario }: Experiment): ReturnType<typeof closeGoalsOf> {
  const unlucky = await unluckyRuns(trials);
  return unlucky === undefined ? closeGoalsOf(trials, scenario) : { unlucky };
}

/** The experiment with a first seed that misses these goals, from which its other seeds derive as with `--seed`. */
const withSeed = (asked: Experiment, { seed, goals }: NonNullable<Result["missedByChance"]>): Experiment => ({
  ...asked,
  trials: asked.trials.on([], seedsOf(seed, SEEDS_MAX), goals),
  commandOf: (sets) => asked.commandOf(sets, seed),
});
