import type { CaseResult } from "../../../result/capacity/order.ts";
import { seedsOf } from "../../../result/seeds.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { workRangeOf } from "../../../scenario/services/work-range.ts";
import type { Trials } from "../../ask/trials/trials.ts";
import type { Task, Window } from "../../execute/task.ts";
import { excessOf, hasFigure } from "../../experiment/excess.ts";
import {
  check,
  type GoalsState,
  hasRetries,
  type Judgement,
  requiredIn,
  screen,
} from "../../experiment/judge.ts";
import { searchLimitsOf } from "../../experiment/left-to-gate.ts";

/**
 * What it takes to call budgets met, the weakest first.
 *
 *     guess   the first seed does not miss them, which only steers a search
 *     clear   for sizes that should pass, because smaller sizes or a harder case did: the first seed meets them without retries, or a look passes
 *     look    a check passes at one of its looks, although it might go on to rule out rare events
 *     check   a whole check passes
 */
export const PROOFS = ["guess", "clear", "look", "check"] as const;
export type Proof = (typeof PROOFS)[number];

interface CaseJudgement extends Judgement {
  /** Whether larger sizes are of no use: the goals are met, or runs have too few requests to prove it. */
  readonly isEnough: boolean;
}

export type ScenarioTask = Task & { readonly scenario: Scenario };

export const verdictOf = (state: GoalsState): CaseResult["verdict"] =>
  state === "untested" ? "undecided" : state;

/**
 * Asks the judge about the required goals of a scenario.
 *
 * @param isOverloaded whether a longer run is known to fare worse
 */
export async function caseJudgement(
  trials: Trials<Window>,
  task: ScenarioTask,
  isOverloaded: boolean,
  proof: Proof,
): Promise<CaseJudgement> {
  const { scenario } = task;
  const runs = await trials.runAll([task]);
  const required = requiredIn(searchLimitsOf(scenario), runs);
  const first = screen(required, runs);
  if (first.state === "missed" || first.state === "overloaded") return { ...first, isEnough: false };
  if (isOverloaded) return { state: "overloaded", goals: [], isEnough: false, runs };
  const isClear = first.state === "met" && !runs.some(hasRetries);
  if (proof === "guess" ? first.state !== "undecided" : proof === "clear" && isClear)
    return { state: "met", goals: [], isEnough: true, runs };
  const own = await checked(trials, task, proof);
  if (!own.isEnough) return own;
  for (const end of workRangeOf(scenario)?.ends.toReversed() ?? []) {
    const atEnd = await checked(trials, { ...task, scenario: end }, proof);
    if (atEnd.state !== "met") return { ...atEnd, state: "undecided", runs: own.runs };
  }
  return own;
}

/** A goal that is undecided although runs use less than this share of its budget lacks requests, not servers. */
const USED_MAX = 0.25;

async function checked(trials: Trials<Window>, task: ScenarioTask, proof: Proof): Promise<CaseJudgement> {
  const limits = searchLimitsOf(task.scenario);
  const runsOf = (seeds: number) =>
    trials.runAll(seedsOf(task.seed, seeds).map((seed) => ({ ...task, seed })));
  // All seeds are allowed, so the check comes to a verdict.
  const found = (await check(limits, runsOf, { isProvisional: proof !== "check" })) as Judgement;
  const { state, goals, runs } = found;
  const lacksRequests = requiredIn(limits, runs)
    .filter(({ id }) => goals.includes(id))
    .map((goal) => excessOf(goal, runs))
    .every((excess) => !hasFigure(excess) || excess.log < Math.log(USED_MAX));
  return {
    ...found,
    isEnough: state === "met" || state === "untested" || (state === "undecided" && lacksRequests),
  };
}
