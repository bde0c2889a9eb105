/** Whether a system goes on while a component stays broken. The gate, the survey, limits and capacity plans all ask here. */

import { greatest, max, mean } from "d3-array";
import { type BudgetValue, GOAL_STATES, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import { limitedQueue } from "../../result/figures/target.ts";
import { allDigitsText, durationText } from "../../result/number-text.ts";
import { stuckQueues } from "../../result/parts/stuck-queues.ts";
import { consumerRows } from "../../result/parts/utilisation.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { reportedSteps } from "../../scenario/steps.ts";
import { FAILURE_MS } from "../../scenario/windows.ts";
import { setWithGoals } from "./failure.ts";
import type { GoalsState } from "./judge.ts";
import { isByTrend, type LastingExperiment, type LastingGoal, type LastingPlan } from "./lasting.ts";
import {
  budgetValues,
  decidingGoals,
  isUnmet,
  missesText,
  type Reading,
  readingsOf,
} from "./lasting-readings.ts";
import { beyondChance, inBooks, lostRecords, lostShareOfAll, moreLost, outcomesIn } from "./losses.ts";
import { overloadAfter } from "./lost-servers.ts";
import { completeRun, type FinishedRun, flagsOf, type PlannedRun, type Runs } from "./runs.ts";
import { counterId, dependsOnTraffic, earlyCounterId, TOO_QUIET } from "./window-budgets.ts";

/**
 * How thoroughly a failure is judged. `screen` serves searches: only a doubt earns a longer run, and only until the file's traffic ends. For
 * `survey` and `gate`, so does a wait that may grow, and a goal with too few samples, unless the plan is brief.
 */
export type Depth = "screen" | "survey" | "gate";

/** The judgement on a failure, by its worst experiment. */
export interface Survival {
  readonly state: GoalsState;
  /** The goals that are not met, and the reason in words. */
  readonly goals: readonly string[];
  readonly why: string | undefined;
  /** Whether a run was not made, or did not reach its end. */
  readonly isMissing: boolean;
  /** The budgets that had enough samples in any experiment. */
  readonly judged: readonly string[];
  /** Each budget's metric in the window that decides it. */
  readonly budgets: readonly BudgetValue[];
  /** From `within` on: the error rate of the worst request type, and the answered share of all requests. And the messages that are lost for good. */
  readonly loss: number;
  readonly answered: number;
  readonly lostRecords: number;
  /** The error rate of all requests from the failure until `within`. */
  readonly lostAtFirst: number;
  /** Queues without a goal that fall behind. */
  readonly lagging: readonly string[];
  readonly experiment: LastingExperiment;
  /** The options with which `hongbao run` repeats the experiment with the goals that decide. */
  flags(): string[];
}

/** Runs the first length of these plans side by side, so that `survival` finds them stored. */
export function prepare(runs: Runs, plans: readonly LastingPlan[]): Promise<void> {
  const experiments = plans.flatMap((plan) => plan.experiments).filter(({ tooLarge }) => !tooLarge);
  return runs.runAffordable(experiments.map(({ broken }) => broken));
}

/** Judges the experiments of a failure one by one, until the first miss. The worst of them decides. */
export async function survival(
  runs: Runs,
  { experiments, untested, isBrief }: LastingPlan,
  depth: Depth,
): Promise<Survival> {
  const judgements: Survival[] = [];
  for (const experiment of experiments) {
    const judgement = await judgeExperiment(runs, experiment, depth, isBrief);
    judgements.push(judgement);
    if (judgement.state === "missed") break;
  }
  const worst = greatest(judgements, ({ state }) => GOAL_STATES.indexOf(state)) as Survival;
  const merged = {
    ...worst,
    judged: judgements.flatMap(({ judged }) => judged),
    lagging: judgements.flatMap(({ lagging }) => lagging),
  };
  if (worst.state === "met" && untested !== undefined) return { ...merged, state: "untested", why: untested };
  return merged;
}

/**
 * Runs an experiment. If something goes wrong in it, the baseline (the same run without the failure) shows whether the failure is to blame. The
 * experiment is repeated if a longer run could decide what is still open.
 */
async function judgeExperiment(
  runs: Runs,
  experiment: LastingExperiment,
  depth: Depth,
  isBrief: boolean,
): Promise<Survival> {
  const run = experiment.tooLarge ?? (await runOrReason(runs, experiment.broken));
  if (typeof run === "string") return notRun(runs, experiment, run);

  const readings = readingsOf(experiment, run);
  const isBeyondFile = experiment.judged.toMs > (runs.scenarioAt([]) as Scenario).run.to;
  const terms = { depth, isBrief, isBeyondFile };
  const hasProblem = readings.some(isUnmet) || lostMessages(experiment, run.result) > 0;
  const hasSureMiss = readings.some((reading) => reading.isMissed && !mayFailAnyway(reading, terms));
  const needsBaseline = hasProblem && !(depth === "screen" && hasSureMiss);
  const baseline = needsBaseline ? await runOrReason(runs, experiment.baseline) : undefined;
  if (typeof baseline === "string") return notRun(runs, experiment, baseline);

  const baselineReadings = baseline ? readingsOf(experiment, baseline) : [];
  const counted = readings.filter((reading) => countsForFailure(reading, baselineReadings, terms));
  const tooQuiet = depth === "survey" ? [] : tooQuietReadings(readings, counted);
  const judgement = survivalOf(runs, experiment, [...counted, ...tooQuiet], run, baseline);
  if (judgement.state === "missed") return judgement;

  const isOpen = counted.some((reading) => needsLongerRun(reading, run.result, experiment.judged, terms));
  const longer = isOpen ? experiment.longer() : undefined;
  return longer === undefined ? judgement : judgeExperiment(runs, longer, depth, isBrief);
}

async function runOrReason(runs: Runs, task: PlannedRun): Promise<FinishedRun | string> {
  await runs.runAffordable([task]);
  return completeRun(runs, task);
}

interface Terms {
  readonly depth: Depth;
  readonly isBrief: boolean;
  /** Whether the experiment outlasts the file's run, whose last traffic then goes on. */
  readonly isBeyondFile: boolean;
}

/** Whether a goal may be missed without the failure, although the file's own run meets its budgets. */
const mayFailAnyway = ({ goal, addedFor, isOfPeak }: Reading, { isBeyondFile }: Terms): boolean =>
  addedFor !== undefined || dependsOnTraffic(goal) || (isBeyondFile && !isOfPeak);

/** A reading counts unless the baseline shows that the failure is not to blame for it. */
function countsForFailure(reading: Reading, baselineReadings: readonly Reading[], terms: Terms): boolean {
  const baseline = baselineReadings.find(({ figure }) => figure.id === reading.figure.id);
  if (baseline === undefined) return true;
  // A survey lists only the impact of a failure.
  if (terms.depth === "survey" && isUnmet(baseline)) return false;
  if (!mayFailAnyway(reading, terms)) return true;
  if (dependsOnTraffic(reading.goal)) return !(reading.isMissed && baseline.isMissed);
  // An added goal is on availability, which the failure must lower notably.
  if (reading.addedFor !== undefined) return (baseline.value ?? 1) - (reading.value ?? 0) >= NOTABLE_LOSS;
  // Beyond the file's end, its last traffic may be too much even without a failure.
  return !(baseline.isGrowing && isUnmet(baseline));
}

/** A budget on goodput is in doubt if the baseline misses it in every window too: the traffic is then too low to test it. */
function tooQuietReadings(readings: readonly Reading[], counted: readonly Reading[]): Reading[] {
  return readings
    .filter(({ goal, id }) => dependsOnTraffic(goal) && !counted.some((reading) => reading.id === id))
    .map((reading) => ({
      ...reading,
      value: null,
      isMissed: false,
      isUnsettled: false,
      doubt: `${TOO_QUIET}: ${reading.id}`,
    }));
}

function needsLongerRun(reading: Reading, result: Result, judged: Span, terms: Terms): boolean {
  if (!reading.canChangeLater) return false;
  const hasDoubt = reading.doubt !== undefined;
  if (terms.depth === "screen") return hasDoubt && !terms.isBeyondFile;
  const mayGrow = reading.isGrowing || isNearlySaturated(result, limitedQueue(reading.goal), judged);
  return hasDoubt || mayGrow || (reading.hasTooFewSamples && !terms.isBrief);
}

/** Consumers that are busy for this share of the time may be too few, although chance hides the growth of their backlog for minutes. */
const NEARLY_SATURATED = 0.93;

function isNearlySaturated({ series }: Result, queue: string, { fromMs, toMs }: Span): boolean {
  const windowAt = (ms: number) => Math.floor((ms - series.fromMs) / series.partWindowMs);
  return consumerRows({ series }, queue).some(
    ({ busy }) => (mean(busy.slice(windowAt(fromMs), windowAt(toMs))) ?? 0) >= NEARLY_SATURATED,
  );
}

function survivalOf(
  runs: Runs,
  experiment: LastingExperiment,
  readings: readonly Reading[],
  run: FinishedRun,
  baseline: FinishedRun | undefined,
): Survival {
  const lostByFailure = baseline
    ? beyondChance(
        lostMessages(experiment, run.result),
        lostMessages(experiment, baseline.result),
        experiment.broken.k,
      )
    : 0;
  const misses = readings.filter((reading) => reading.isMissed);
  const doubts = readings.filter((reading) => reading.doubt !== undefined);
  const unmet = misses.length > 0 ? misses : doubts;
  const queuesWithGoal = experiment.goals.map(({ goal }) => limitedQueue(goal));
  return {
    ...stateOf(experiment, misses, doubts, lostByFailure),
    goals: [...new Set(unmet.map(({ id }) => id))],
    experiment,
    isMissing: false,
    lostRecords: lostByFailure,
    judged: readings.filter(({ value }) => value !== null).map(({ goal }) => goal.id),
    budgets: budgetValues(readings),
    ...errorRates(experiment, run, baseline),
    lagging: laggingQueues(run.result).filter((queue) => !queuesWithGoal.includes(queue)),
    flags: () => flagsWith(runs, experiment, decidingGoals(readings)),
  };
}

function stateOf(
  experiment: LastingExperiment,
  misses: readonly Reading[],
  doubts: readonly Reading[],
  lostCount: number,
): Pick<Survival, "state" | "why"> {
  const when = `during a failure of ${durationText(experiment.timing.forMs)}`;
  if (misses.length > 0) return { state: "missed", why: `${missesText(misses)} ${when}` };
  if (lostCount > 0) return { state: "missed", why: `${allDigitsText(lostCount)} messages are lost ${when}` };
  const stillGrowing = doubts.find(({ isUnsettled, canChangeLater }) => isUnsettled && canChangeLater);
  const overload = overloadIn(experiment) ?? stillGrowing?.doubt;
  if (overload !== undefined) return { state: "overloaded", why: overload };
  return { state: doubts.length > 0 ? "undecided" : "met", why: doubts[0]?.doubt };
}

/** Why steady traffic overloads the servers that are left. That follows from the file, however slight it is. */
export const overloadIn = ({ broken, failure, judged: { fromMs } }: LastingExperiment): string | undefined =>
  overloadAfter({ ...broken.scenario, faults: [] }, failure, { fromMs, toMs: fromMs + FAILURE_MS });

function errorRates(
  { broken, judged, early }: LastingExperiment,
  run: FinishedRun,
  baseline: FinishedRun | undefined,
): Pick<Survival, "loss" | "answered" | "lostAtFirst"> {
  const requestTypes = reportedSteps(broken.scenario).map(({ name }) => name);
  const countsIn = (anyRun: FinishedRun, type: string) => outcomesIn(anyRun, counterId("any", type), judged);
  const addedErrorRate = (type: string) =>
    moreLost(countsIn(run, type), baseline ? countsIn(baseline, type) : { all: 0, lost: 0 });
  const earlyCounts = early ? requestTypes.map((type) => outcomesIn(run, earlyCounterId(type), early)) : [];
  return {
    loss: max(requestTypes, addedErrorRate) ?? 0,
    answered: 1 - lostShareOfAll(requestTypes.map((type) => countsIn(run, type))),
    lostAtFirst: lostShareOfAll(earlyCounts),
  };
}

/** Messages that nothing will repair. The run with a repair judges lost writes, which come at the start of a failure. */
const lostMessages = ({ broken }: LastingExperiment, result: Result): number =>
  broken.scenario.queues.reconciliation.enabled ? 0 : inBooks(result, lostRecords);

function laggingQueues(result: Result): string[] {
  const withWaitingMessages = Object.entries(result.books ?? {}).filter(([, { missing }]) => missing > 0);
  return [...stuckQueues(result), ...withWaitingMessages.map(([queue]) => queue)];
}

const notRun = (runs: Runs, experiment: LastingExperiment, why: string): Survival => ({
  state: "untested",
  why,
  isMissing: true,
  goals: [],
  judged: [],
  budgets: [],
  lagging: [],
  loss: 0,
  answered: 0,
  lostRecords: 0,
  lostAtFirst: 0,
  experiment,
  flags: () => plannedFlags(runs, experiment),
});

/** The options with which `hongbao run` makes an experiment, with its goals from `within` on. */
export function plannedFlags(runs: Runs, experiment: LastingExperiment): string[] {
  const goals = experiment.goals.filter(({ goal, isOfPeak }) => !isOfPeak && !isByTrend(goal));
  return flagsWith(runs, experiment, goals);
}

function flagsWith(runs: Runs, experiment: LastingExperiment, goals: readonly LastingGoal[]): string[] {
  const { broken } = experiment;
  const budgets = goals.map(({ goal: { id, max }, figureId }) => {
    const measured = broken.scenario.budgets.find((budget) => budget.id === figureId);
    return { ...measured, id, max } as Budget;
  });
  return flagsOf(runs, broken, setWithGoals(runs, experiment, budgets));
}
