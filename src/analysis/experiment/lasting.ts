/** The experiments in which a component stays broken: their goals, starts and lengths. */

import { NOTABLE_LOSS } from "../../result/ask/failures.ts";
import { figureHas, isOn } from "../../result/figures/budget-figures.ts";
import { samplesForQuantile } from "../../result/figures/figure.ts";
import type { Span } from "../../result/span.ts";
import { budgetSpan, isMisfit } from "../../scenario/budgets/budget-span.ts";
import { budgetsSchema } from "../../scenario/parts/budgets.ts";
import type { Failure } from "../../scenario/reasoning/failures/catalogue.ts";
import { requestsInBusiestSecond } from "../../scenario/reasoning/flow/rates.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { reportedSteps } from "../../scenario/steps.ts";
import { share } from "../../scenario/units/unit.ts";
import { withGoals } from "./budgets.ts";
import { namesFault } from "./calm.ts";
import { experimentOf, type FailureExperiment } from "./failure.ts";
import { busiestMs, Peaks, tooEarlyText } from "./peaks.ts";
import type { Runs } from "./runs.ts";
import { JUDGED_MS, timingOf } from "./timing.ts";
import { coreWithoutGoal, counterOf, earlyCounterId, goalsOf, isTimed } from "./window-budgets.ts";

/** The times for which goals are judged, from `within` on. A run that leaves a goal open is repeated with the next [ms]. */
const LENGTHS_MS = [120_000, 480_000, 1_920_000] as const;
/** A run is not lengthened beyond this number of simulated requests. */
const REQUESTS_MAX = 300_000;
/** A quantile needs this share of the samples that a check demands, which is 300 for a p99. */
const SAMPLES_SHARE = 0.3;
/** Minimum number of samples for a quantile. */
const SAMPLES_MIN = 20;

/** Figures of a whole run that the first seconds of a failure would spoil. They are missed only while their queue grows or stands still. */
export const isByTrend = (budget: Budget): boolean => figureHas(budget, "inGate", "trend");

/** A goal as one run judges it. */
export interface LastingGoal {
  /** With its period and its own name. */
  readonly goal: Budget;
  /** The id of its figures in the run. */
  readonly figureId: string;
  /** Whether it covers only the first half minute, so that a long run does not dilute the peak. */
  readonly isOfPeak: boolean;
  /** The core request for which the experiment has added it. */
  readonly addedFor: string | undefined;
}

/** A goal before it has a window of a run. */
type UnplacedGoal = Pick<LastingGoal, "goal" | "addedFor">;

export interface LastingExperiment extends FailureExperiment {
  readonly goals: readonly LastingGoal[];
  /** The period in which goals count. */
  readonly judged: Span;
  /** The period before it, from the failure on, as far as the file's run covers it. */
  readonly early: Span | undefined;
  /** The same experiment with the next length; undefined if it would be too long. */
  longer(): LastingExperiment | undefined;
}

/** The experiments of a failure, each at its first length, and why they cannot cover all peaks. */
export interface LastingPlan {
  readonly experiments: readonly LastingExperiment[];
  readonly untested: string | undefined;
  /** Whether a budget with too few samples earns no longer run. */
  readonly isBrief: boolean;
}

/** Plans the experiments of a scenario's failures. */
export class ExperimentPlanner {
  private readonly runs: Runs;
  private readonly scenario: Scenario;
  private readonly peaks: Peaks;
  private readonly goals: readonly UnplacedGoal[];

  constructor(runs: Runs) {
    this.runs = runs;
    this.scenario = runs.scenarioAt([]) as Scenario;
    this.peaks = new Peaks(this.scenario, runs.setup.window);
    this.goals = lastingGoals(this.scenario);
  }

  /** Breaks a component for good at each peak of its traffic, and in the period of each goal. For `isBrief`, see `Peaks`. */
  plan(failure: Failure, seed: string, shiftMs = 0, isBrief = false): LastingPlan {
    const { scenario, runs } = this;
    const { withinMs } = timingOf(failure, 0, scenario.failures?.within);
    const peakStarts = this.peaks.of(failure).ofAllTraffic(failure, withinMs, isBrief);
    const { starts } = peakStarts;
    for (const { goal } of this.goals) {
      const goalPeriod = periodOf(goal, scenario);
      const period = goalPeriod ? overlap(goalPeriod, runs.setup.window) : undefined;
      if (period === undefined) continue;
      const isJudgedInPeriod = (startMs: number) =>
        period.fromMs <= startMs + withinMs && startMs + withinMs + JUDGED_MS <= period.toMs;
      if (!starts.some(isJudgedInPeriod)) starts.push(startForPeriodMs(scenario, period, withinMs));
    }
    return {
      experiments: [...new Set(starts)].map((ms) =>
        this.experiment(failure, seed, ms + shiftMs, withinMs, 0),
      ),
      untested: tooEarlyText(peakStarts),
      isBrief,
    };
  }

  /** @param length an index of `LENGTHS_MS` */
  private experiment(
    failure: Failure,
    seed: string,
    atMs: number,
    withinMs: number,
    length: number,
  ): LastingExperiment {
    const { scenario, runs } = this;
    const forMs = withinMs + (LENGTHS_MS[length] ?? 0);
    const judged = { fromMs: atMs + withinMs, toMs: atMs + forMs };
    // A failure may begin before the file's run, but the period of a budget may not.
    const early = overlap({ fromMs: atMs, toMs: judged.fromMs }, { ...judged, fromMs: scenario.run.begin });
    const goals = this.goals.flatMap((goal) => goalsInWindows(goal, judged, scenario));
    const budgets = [
      ...goals.map(({ goal, figureId }) => ({ ...withTrend(goal), id: figureId })),
      ...errorCounters(scenario, judged, early),
    ];
    const experiment = experimentOf(
      runs,
      failure,
      { atMs, forMs, withinMs },
      { seed, budgets, isRepaired: false },
    );

    const nextLengthMs = LENGTHS_MS[length + 1] ?? Number.POSITIVE_INFINITY;
    const nextRequests = (requestsInBusiestSecond(scenario) * nextLengthMs) / 1000 / experiment.broken.k;
    const canLengthen = nextRequests <= REQUESTS_MAX;
    const longer = () =>
      canLengthen ? this.experiment(failure, seed, atMs, withinMs, length + 1) : undefined;
    return { ...experiment, goals, judged, early, longer };
  }
}

/** The whole second at which a failure has to begin, so that goals are judged in the busiest time of a period. */
function startForPeriodMs(scenario: Scenario, period: Span, withinMs: number): number {
  const latestMs = period.toMs - JUDGED_MS;
  const judgedFromMs = Math.max(period.fromMs, Math.min(busiestMs(scenario, period), latestMs));
  return Math.max(0, 1000 * Math.floor((judgedFromMs - withinMs) / 1000));
}

/** A goal that can have a period is judged twice: in the whole judged time, and in its first half minute. Both are cut to the goal's own period. */
function goalsInWindows({ goal, addedFor }: UnplacedGoal, judged: Span, scenario: Scenario): LastingGoal[] {
  if (!isTimed(goal)) return [{ goal, addedFor, figureId: `lasting:${goal.id}`, isOfPeak: false }];
  const peak = { fromMs: judged.fromMs, toMs: judged.fromMs + JUDGED_MS };
  const goals: LastingGoal[] = [];
  for (const window of [judged, peak]) {
    const period = overlap(window, periodOf(goal, scenario) ?? window);
    if (period === undefined) continue;
    const isOfPeak = window === peak;
    const inPeriod = { ...goal, when: { from: period.fromMs, to: period.toMs } } as Budget;
    goals.push({
      goal: inPeriod,
      addedFor,
      isOfPeak,
      figureId: `${isOfPeak ? "peak" : "lasting"}:${goal.id}`,
    });
  }
  return goals;
}

/** Budgets that only count the errors of each request type. */
function errorCounters(scenario: Scenario, judged: Span, early: Span | undefined): Budget[] {
  const requestTypes = reportedSteps(scenario).map(({ name }) => name);
  const counters = requestTypes.map((type) => counterOf("any", type, judged));
  if (early === undefined) return counters;
  const earlyCounters = requestTypes.map((type) => ({
    ...counterOf("any", type, early),
    id: earlyCounterId(type),
  }));
  return [...counters, ...earlyCounters];
}

function overlap(a: Span, b: Span): Span | undefined {
  const fromMs = Math.max(a.fromMs, b.fromMs);
  const toMs = Math.min(a.toMs, b.toMs);
  return fromMs < toMs ? { fromMs, toMs } : undefined;
}

/** The period that a goal names. One that lasts to the end of the file's run goes on with its traffic. */
function periodOf(goal: Budget, scenario: Scenario): Span | undefined {
  const span = "when" in goal && goal.when !== undefined ? budgetSpan(goal.when, scenario) : undefined;
  if (span === undefined || isMisfit(span)) return undefined;
  return span.toMs < scenario.run.to ? span : { ...span, toMs: Number.POSITIVE_INFINITY };
}

/** A run reports a growing queue only for a budget that it meets. So a budget on a share of late records is measured with a limit of 100 %. */
const withTrend = (goal: Budget): Budget =>
  isByTrend(goal) && figureHas(goal, "shape", "share") ? { ...goal, max: 1 } : goal;

function withFewerSamples(goal: Budget): Budget {
  if (!isOn(goal, "response time", "quantile") || goal.samples !== undefined) return goal;
  const usual = samplesForQuantile(goal.quantile);
  return { ...goal, samples: Math.min(usual, Math.max(SAMPLES_MIN, Math.ceil(SAMPLES_SHARE * usual))) };
}

/** The goals of the repaired run, those with a period or a trend, and one for each core request that has none. */
function lastingGoals(scenario: Scenario): UnplacedGoal[] {
  const further = withGoals(scenario).budgets.filter((goal) => {
    if (goal.severity !== "error" || namesFault(goal)) return false;
    const when = "when" in goal ? goal.when : undefined;
    // In a file with faults, times of day are usually chosen around them.
    const isOwnPeriod = when !== undefined && (when.phase !== undefined || scenario.faults.length === 0);
    return isByTrend(goal) || (isTimed(goal) && isOwnPeriod);
  });
  const fileGoals = [...goalsOf(scenario), ...further];
  const coreGoals = coreWithoutGoal(scenario).flatMap((step) => {
    const isIdTaken = fileGoals.some(({ id }) => id === `core-${step}`);
    const id = isIdTaken ? `core-${step}-2` : `core-${step}`;
    const written = { id: "core", figure: "availability", steps: [step], min: share.print(1 - NOTABLE_LOSS) };
    return budgetsSchema.parse([written]).map((goal) => ({ goal: { ...goal, id }, addedFor: step }));
  });
  return [...fileGoals.map((goal) => ({ goal: withFewerSamples(goal), addedFor: undefined })), ...coreGoals];
}
