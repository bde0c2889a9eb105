import { growingIn } from "../../findings/run/answer-text.ts";
import { hasRetries } from "../../findings/run/caveat.ts";
import { hasLastingOutage } from "../../findings/run/outage.ts";
import { rerunsOf } from "../../result/ask/reruns-of.ts";
import { suspectsRunText } from "../../result/ask/suspects-text.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Without } from "../causes/cause-search.ts";
import { type Why, why } from "../causes/find-causes.ts";
import { goalsMetIn } from "../causes/together.ts";
import { namesOf, triesOf } from "../causes/tries.ts";
import { SEEDS, SEEDS_AT_LIMIT } from "../search/base-run.ts";
import { undecidedIn } from "../search/doubts.ts";
import { seedsForChance } from "../search/event-budget.ts";
import { reducedImpacts } from "../search/outcome.ts";
import { trialRecord } from "../search/trial-records.ts";
import { type Trials, unlessRunLimit } from "../search/trials.ts";
import { wentWrong } from "../search/went-wrong.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";

/** The run with its causes, and the goals that the search could not judge. */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const found = await why(trials, scenario);
  const { own, result, suspects, causes } = found;
  const tries = await withSeedsOfCollapse(trials, found, [
    ...triesOf(found),
    ...(causes.length > 0 || wentWrong(result) ? await otherTriesOfRun(trials, scenario, found) : []),
  ]);
  const borderline = undecidedIn(own);
  const unseen = { kind: "unseen", all: own.goalsThatAre("unseen") } as const;
  const reruns = rerunsOf(tries.map((attempt) => trials.withEvidence(trialRecord(attempt, () => ""))));
  const search = {
    ...((causes.length > 0 || tries.length > 1) && { causes: trials.end }),
    ...trials.unchanged,
  };
  if (causes.length === 0) {
    return {
      tone: "good",
      findings: [...borderline, unseen],
      tries,
      explained: { ...result, reruns, search },
      more: { search },
    };
  }
  const open = causes.flatMap(({ goal, ways }) => (ways.length === 0 ? [goal] : []));
  // A single run has no verdict on a figure that keeps growing, or that few requests decide. Several runs have.
  const goals = result.goals?.map((goal) =>
    goal.isKept === null && own.stateOf(goal.id) === "missed" ? { ...goal, isKept: false } : goal,
  );
  const explained = { ...result, reruns, search, ...(goals && { goals }) };
  return {
    tone: "bad",
    findings: [
      growingIn(result, own.goalsThatAre("missed")),
      { kind: "unprovable", all: open.filter((goal) => own.isUnprovable(goal)) },
      ...borderline,
      unseen,
    ],
    tries,
    explained,
    more: {
      search,
      causes: {
        suspects: suspects.map((suspect, i) => ({
          text: suspectsRunText(namesOf(suspects, [i])),
          set: [...suspect.overrides],
        })),
        goals: causes.map(({ goal, ways }) => ({ goal, ways: ways.map((way) => [...way]) })),
      },
    },
  };
}

/** A fault may only have set off a collapse that retries also bring about by themselves, with one seed in a few. */
async function withSeedsOfCollapse(
  trials: Trials,
  { result }: Why,
  tries: AnswerDetails["tries"],
): Promise<AnswerDetails["tries"]> {
  // At least as many seeds as `hongbao run` tries.
  const seeds = Math.min(SEEDS_AT_LIMIT, 1 + seedsForChance(result));
  if (!trials.hasRunsToSpare || seeds <= SEEDS || !hasRetries(result) || !hasLastingOutage(result))
    return tries;
  const all = [];
  for (const attempt of tries) {
    const { overrides, k } = attempt.outcome.trial;
    const outcome = await trials.runIfAffordable({ overrides, k, seeds });
    all.push(outcome === undefined ? attempt : { ...attempt, outcome });
  }
  return all;
}

/** The causes that only `hongbao run` finds with its one seed, now with several seeds. A longer search must not know less. */
async function otherTriesOfRun(
  trials: Trials,
  scenario: Scenario,
  found: Why,
): Promise<AnswerDetails["tries"]> {
  if (!found.own.isShort || !trials.hasRunsToSpare) return [];
  const known = new Set(triesOf(found).flatMap(({ outcome }) => outcome.trial.overrides));
  const quick = await why(trials.on([], trials.setup.seeds.slice(0, 1)), scenario, true).catch(
    unlessRunLimit,
  );
  const tries = [];
  for (const attempt of quick === undefined
    ? []
    : triesOf({ ...quick, without: singleChanges(quick, found.without.length === 0) })) {
    const { overrides } = attempt.outcome.trial;
    const before = quick?.own ?? found.own;
    // A goal on a rare kind of requests may depend on a small part of the impact.
    const isHelping =
      reducedImpacts(before, attempt.outcome).length > 0 || goalsMetIn(before, attempt.outcome).length > 0;
    if (overrides.every((set) => known.has(set)) || !isHelping) continue;
    const outcome = await trials.runIfAffordable({ overrides, k: found.own.trial.k, seeds: SEEDS });
    if (outcome !== undefined) tries.push({ ...attempt, outcome });
  }
  return tries;
}

/** A larger size may spare all requests, whatever caused the load, so it counts only if it helps messages alone, or nothing else was found. */
const singleChanges = ({ own, without, suspects }: Why, hasNoOtherCause: boolean): Without[] =>
  without.filter(
    ({ suspects: [first = -1, ...more], outcome }) =>
      more.length === 0 &&
      (hasNoOtherCause || !suspects[first]?.isMore || reducedImpacts(own, outcome).join() === "late"),
  );
