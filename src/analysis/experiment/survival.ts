/** Whether a system goes on while a part stays broken. The gate, the survey, limits and orders all ask here. */

import { greatest, groups, max, mean } from "d3-array";
import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import { type BudgetValue, GOAL_STATES, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { allDigitsText, durationText } from "../../result/number-text.ts";
import { stuckQueues } from "../../result/parts/stuck-queues.ts";
import { consumerRows } from "../../result/parts/utilisation.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { budgetsAreText, undecidedBudgetsText } from "../../result/text/failure-text.ts";
import { listText } from "../../result/text/listed.ts";
import { isBeyondLimit, isMissed, verdictOn } from "../../run/budgets.ts";
import { limitedQueue } from "../../run/queues-behind.ts";
import { isOnLostWrites } from "../../scenario/budgets/lost-writes.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { reportedSteps } from "../../scenario/steps.ts";
import { atNeededScale, setWithGoals } from "./failure.ts";
import type { GoalsState } from "./judge.ts";
import { isByTrend, type LastingExperiment, type LastingGoal, type LastingPlan } from "./lasting.ts";
import { beyondChance, inBooks, lostRecords, lostShareOfAll, moreLost, outcomesIn } from "./losses.ts";
import { overloadAfter } from "./lost-servers.ts";
import { completeRun, type FinishedRun, flagsOf, type PlannedRun, type Runs } from "./runs.ts";
import { FAILURE_MS } from "./timing.ts";
import { counterId, dependsOnTraffic, earlyCounterId, TOO_QUIET } from "./window-budgets.ts";

/**
 * What earns a longer run. `screen`: a doubt, until the file's traffic ends; it serves searches. `survey` and `gate`: any doubt, any wait that
 * may grow, and a goal with too few samples, unless the plan is brief.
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
  /** The lost share of the worst kind of request and the answered share of all, from `within` on, and the messages that are lost for good. */
  readonly loss: number;
  readonly answered: number;
  readonly lostRecords: number;
  /** The lost share of all requests from the failure until `within`. */
  readonly lostAtFirst: number;
  /** Queues without a goal that fall behind. */
  readonly lagging: readonly string[];
  readonly experiment: LastingExperiment;
  /** The options with which `hongbao run` repeats the experiment with the goals that decide. */
  flags(): string[];
}

/** Runs the first length of these plans side by side, so that `survival` finds them stored. */
export const prepare = (runs: Runs, plans: readonly LastingPlan[]) =>
  runs.runAffordable(
    plans.flatMap(({ experiments }) =>
      experiments.flatMap(({ broken, tooLarge }) => (tooLarge ? [] : broken)),
    ),
  );

/** Judges the experiments of a failure. The first miss ends it. */
export async function survival(
  runs: Runs,
  { experiments, untested, isBrief }: LastingPlan,
  depth: Depth,
): Promise<Survival> {
  const all: Survival[] = [];
  for (const experiment of experiments) {
    all.push(await follow(runs, experiment, depth, isBrief));
    if (all.at(-1)?.state === "missed") break;
  }
  const worst = greatest(all, ({ state }) => GOAL_STATES.indexOf(state)) as Survival;
  return {
    ...worst,
    ...(worst.state === "met" && untested !== undefined && { state: "untested", why: untested }),
    judged: all.flatMap(({ judged }) => judged),
    lagging: all.flatMap(({ lagging }) => lagging),
  };
}

/** Why steady traffic overloads the servers that are left. That follows from the file, however slight it is. */
export const overloadIn = ({ broken, failure, judged: { fromMs } }: LastingExperiment): string | undefined =>
  overloadAfter({ ...broken.scenario, faults: [] }, failure, { fromMs, toMs: fromMs + FAILURE_MS });

async function finished(runs: Runs, task: PlannedRun): Promise<FinishedRun | string> {
  await runs.runAffordable([task]);
  return completeRun(runs, task);
}

async function follow(
  runs: Runs,
  experiment: LastingExperiment,
  depth: Depth,
  isBrief: boolean,
): Promise<Survival> {
  const run = experiment.tooLarge ?? (await finished(runs, experiment.broken));
  if (typeof run === "string") return notRun(runs, experiment, run);
  if (run.replication.tooCoarse)
    return follow(runs, atNeededScale(experiment, run.replication.tooCoarse), depth, isBrief);
  const all = readingsOf(experiment, run);
  const isBeyondFile = experiment.judged.toMs > (runs.scenarioAt([]) as Scenario).run.to;
  const mayBeUsual = ({ goal, addedFor, isOfPeak }: Reading) =>
    addedFor !== undefined || dependsOnTraffic(goal) || (isBeyondFile && !isOfPeak);
  const bad = all.filter(isBad);
  const isSure = bad.some((reading) => reading.isMissed && !mayBeUsual(reading));
  const needsUsual =
    (bad.length > 0 || lostMessages(experiment, run.result) > 0) && !(depth === "screen" && isSure);
  const usual = needsUsual ? await finished(runs, experiment.baseline) : undefined;
  if (typeof usual === "string") return notRun(runs, experiment, usual);
  if (usual?.replication.tooCoarse)
    return follow(runs, atNeededScale(experiment, usual.replication.tooCoarse), depth, isBrief);
  const usualReadings = usual ? readingsOf(experiment, usual) : [];
  const own = all.filter((reading) => {
    const before = usualReadings.find(({ figure }) => figure.id === reading.figure.id);
    // A survey lists only the impact of a failure.
    if (depth === "survey" && before !== undefined && isBad(before)) return false;
    if (before === undefined || !mayBeUsual(reading)) return true;
    if (dependsOnTraffic(reading.goal)) return !(reading.isMissed && before.isMissed);
    // Beyond the file's end, its last traffic may be too much even without a failure.
    if (reading.addedFor === undefined) return !(before.isGrowing && isBad(before));
    return (before.value ?? 1) - (reading.value ?? 0) >= NOTABLE_LOSS;
  });
  const found = survivalOf(
    runs,
    experiment,
    [...own, ...(depth === "survey" ? [] : tooQuiet(all, own))],
    run,
    usual,
  );
  const wantsMore = own.some(({ goal, goesOn, doubt, isGrowing, isThin }) => {
    if (depth === "screen") return goesOn && doubt !== undefined && !isBeyondFile;
    const mayGrow = isGrowing || isNearlyFull(run.result, limitedQueue(goal), experiment.judged);
    return goesOn && (doubt !== undefined || mayGrow || (isThin && !isBrief));
  });
  const longer = found.state !== "missed" && wantsMore ? experiment.longer() : undefined;
  return longer === undefined ? found : follow(runs, longer, depth, isBrief);
}

/** The budgets that depend on the traffic and have no window left in which the baseline meets them, as doubts. */
const tooQuiet = (all: readonly Reading[], own: readonly Reading[]): Reading[] =>
  all
    .filter(({ goal, id }) => dependsOnTraffic(goal) && !own.some((reading) => reading.id === id))
    .map((reading) => ({
      ...reading,
      value: null,
      isMissed: false,
      isUnsettled: false,
      doubt: `${TOO_QUIET}: ${reading.id}`,
    }));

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

/** Messages that nothing will repair. The run with a repair judges lost writes, which come at the start of a failure. */
const lostMessages = ({ broken }: LastingExperiment, result: Result): number =>
  broken.scenario.queues.reconciliation.enabled ? 0 : inBooks(result, lostRecords);

function survivalOf(
  runs: Runs,
  experiment: LastingExperiment,
  readings: readonly Reading[],
  run: FinishedRun,
  usual: FinishedRun | undefined,
): Survival {
  const { broken, judged, early, timing } = experiment;
  const counts = reportedSteps(broken.scenario).map(({ name }) => {
    const [now, before] = [run, usual].map((one) => one && outcomesIn(one, counterId("any", name), judged));
    return { now: now ?? { all: 0, lost: 0 }, before: before ?? { all: 0, lost: 0 } };
  });
  const atFirst = reportedSteps(broken.scenario).flatMap(({ name }) =>
    early ? outcomesIn(run, earlyCounterId(name), early) : [],
  );
  const lost = usual
    ? beyondChance(lostMessages(experiment, run.result), lostMessages(experiment, usual.result), broken.k)
    : 0;
  const missed = readings.filter((one) => one.isMissed);
  const open = readings.filter((one) => one.doubt !== undefined);
  const goals = [...new Set((missed.length > 0 ? missed : open).map(({ id }) => id))];
  const judgement = (): Pick<Survival, "state" | "why"> => {
    const ifBroken = `during a failure of ${durationText(timing.forMs)}`;
    if (missed.length > 0) return { state: "missed", why: `${missesText(missed)} ${ifBroken}` };
    if (lost > 0) return { state: "missed", why: `${allDigitsText(lost)} messages are lost ${ifBroken}` };
    const overload =
      overloadIn(experiment) ?? open.find(({ isUnsettled, goesOn }) => isUnsettled && goesOn)?.doubt;
    if (overload !== undefined) return { state: "overloaded", why: overload };
    return { state: open.length > 0 ? "undecided" : "met", why: open[0]?.doubt };
  };
  const watched = experiment.goals.map(({ goal }) => limitedQueue(goal));
  return {
    ...judgement(),
    goals,
    experiment,
    isMissing: false,
    lostRecords: lost,
    judged: readings.flatMap(({ goal, value }) => (value === null ? [] : goal.id)),
    budgets: budgetValues(readings),
    loss: max(counts, ({ now, before }) => moreLost(now, before)) ?? 0,
    answered: 1 - lostShareOfAll(counts.map(({ now }) => now)),
    lostAtFirst: lostShareOfAll(atFirst),
    lagging: laggingQueues(run.result).filter((queue) => !watched.includes(queue)),
    flags: () => flagsWith(runs, experiment, decidingGoals(readings)),
  };
}

/** A budget that was added for a core request type is not in the file, so its id would mean nothing to the reader. */
function missesText(missed: readonly Reading[]): string {
  const written = missed.filter(({ addedFor }) => addedFor === undefined);
  if (written.length > 0) return `${budgetsAreText(written.map(({ id }) => id))} missed`;
  return `${listText([...new Set(missed.flatMap(({ addedFor }) => addedFor ?? []))])} requests fail`;
}

const closeText = (id: string, addedFor: string | undefined): string =>
  addedFor === undefined ? undecidedBudgetsText([id]) : `the error rate of ${addedFor} is undecided`;

const laggingQueues = (result: Result): string[] => [
  ...stuckQueues(result),
  ...Object.entries(result.books ?? {}).flatMap(([queue, { missing }]) => (missing > 0 ? queue : [])),
];

/** Each goal once, in the window that misses it. A goal on a trend is left out while its queue keeps up, because its value says nothing then. */
function decidingGoals(readings: readonly Reading[]): Reading[] {
  return [...new Set(readings.map(({ goal }) => goal.id))].flatMap((id) => {
    const own = readings.filter(({ goal }) => goal.id === id);
    const deciding = own.find((one) => one.isMissed) ?? own.find(({ isOfPeak }) => !isOfPeak);
    return deciding === undefined || (isByTrend(deciding.goal) && !isBad(deciding)) ? [] : deciding;
  });
}

/** Each metric once, in a window that misses it, or else from `within` on. */
const budgetValues = (readings: readonly Reading[]): BudgetValue[] =>
  groups(readings, ({ id }) => id).flatMap(([id, own]) => {
    const deciding = own.find((one) => one.isMissed) ?? own.find(({ isOfPeak }) => !isOfPeak);
    if (deciding === undefined) return [];
    const { goal, figure, value, addedFor } = deciding;
    const { unit, errorsCountAsMs } = figure;
    const budget: BudgetValue = { id, unit, value, min: goal.min ?? null, max: goal.max ?? null };
    if (errorsCountAsMs !== undefined) budget.errorsCountAsMs = errorsCountAsMs;
    if (addedFor !== undefined) budget.addedFor = addedFor;
    return budget;
  });

/** A wait that grows by this share of the time earns a longer run, even if that may be chance. */
const GROWING = 0.01;

/** Consumers that are busy for this share of the time may be too few, although chance hides the growth of their backlog for minutes. */
const NEARLY_FULL = 0.93;

function isNearlyFull({ series }: Result, queue: string, { fromMs, toMs }: Span): boolean {
  const [first, last] = [fromMs, toMs].map((ms) => Math.floor((ms - series.fromMs) / series.partWindowMs));
  return consumerRows({ series }, queue).some(
    ({ busy }) => (mean(busy.slice(first, last)) ?? 0) >= NEARLY_FULL,
  );
}

type Reading = ReturnType<typeof readingOf>;

const isBad = ({ isMissed, doubt }: Reading): boolean => isMissed || doubt !== undefined;

const readingsOf = ({ goals, judged }: LastingExperiment, { replication }: FinishedRun): Reading[] =>
  goals.flatMap((one) =>
    replication.budgets
      .filter((figure) => budgetIdOf(figure) === one.figureId)
      .map((figure) => readingOf(one, figure, judged.toMs)),
  );

function readingOf(lasting: LastingGoal, figure: Figure, endMs: number) {
  const { goal, figureId, isOfPeak } = lasting;
  const id = goal.id + figure.id.slice(figureId.length);
  const { value, unsettled } = verdictOn(figure, goal);
  const reachesEnd = !("when" in goal) || (goal.when?.to ?? endMs) >= endMs;
  const slices = figure.parts.flatMap((part) => part.slices);
  // Of too few samples, the worst counts.
  const seen =
    value === null ? { ...figure, samplesMin: 1, ...(figure.take !== "mean" && { take: 1 }) } : figure;
  const isClose = !isByTrend(goal) && isBeyondLimit(seen, goal);
  const doubt =
    (reachesEnd ? unsettled : undefined) ?? (isClose ? closeText(id, lasting.addedFor) : undefined);
  return {
    ...lasting,
    id,
    figure,
    value,
    isMissed:
      isMissed(figure, goal) &&
      (!isByTrend(goal) || unsettled !== undefined || figure.hasStoppedQueue === true),
    doubt: isOfPeak ? undefined : doubt,
    isUnsettled: unsettled !== undefined && !figure.unsettled?.isOfNeed,
    /** Whether a longer run can change it. Writes are lost at the start of a failure. */
    goesOn: reachesEnd && !isOnLostWrites(goal),
    isGrowing: reachesEnd && (figure.waits ?? []).some(({ grownMs, apartMs }) => grownMs > GROWING * apartMs),
    isThin: value === null && slices.length === 1 && (slices[0]?.samples ?? 0) > 0,
  };
}
