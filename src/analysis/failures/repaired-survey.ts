/** The first half of a survey, in which each failure is repaired: plans the runs, and makes a row of each failure. */

import { type FailureRow, type FailureSurvey, judgedGoals } from "../../result/ask/failures.ts";
import type { Goal } from "../../result/result.ts";
import { usedSteps } from "../../result/steps.ts";
import { hongbao } from "../../result/text/command-text.ts";
import { doubtsOnBudgets } from "../../scenario/budgets/doubts-on-budgets.ts";
import { allFailures, type Failure } from "../../scenario/reasoning/failures/catalogue.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { omittedKeys } from "../changes/protections/table.ts";
import { type FailureExperiment, repairedExperiment } from "../experiment/failure.ts";
import { Peaks, type RepairedStarts, tooEarlyText } from "../experiment/peaks.ts";
import { flagsOf } from "../experiment/runs.ts";
import { timingOf } from "../experiment/timing.ts";
import { dependsOnTraffic, goalsThat, isMissed, notJudgedIn } from "../experiment/window-budgets.ts";
import type { Trials } from "../search/trials.ts";
import type { Effects } from "./effects.ts";
import { addRecoveries, keyOf, type Measurements, measureEffects } from "./repaired-runs.ts";
import { rowOverrides } from "./row-overrides.ts";
import { plainLossOf } from "./survey-batches.ts";
import { ranked, verdictOf, worstLoss } from "./verdict.ts";
import { type RowsByStart, rowOfStarts } from "./worst-start.ts";

export interface RunOptions {
  /** By default, the first seed of the trials. */
  readonly seed?: string;
  /** Whole seconds by which the failures begin later, to meet health checks at another moment [ms]. */
  readonly shiftMs?: number;
  /** Returns `hongbao run` for the file with these flags, which include the overrides of the trials. */
  readonly commandOf?: (flags: readonly string[]) => string;
}

export const usualCommand = (flags: readonly string[]): string => hongbao("run", "FILE", ...flags);

export interface RepairedSurvey {
  /** The goals of all runs without a failure. */
  readonly baselineGoals: Goal[];
  readonly survey: FailureSurvey;
  /** By the id of a failure: the row of each moment at which it was started. */
  readonly starts: ReadonlyMap<string, RowsByStart>;
}

export type NotRun = FailureSurvey["notRun"][number];

/**
 * Starts each failure at the peaks of its traffic, and repairs it. Its worst start becomes its row.
 *
 * @param isBrief whether one start is enough for each spike
 */
export async function repairedSurvey(
  trials: Trials,
  options: RunOptions & { readonly failures: readonly Failure[] },
  isBrief = (_: Failure) => false,
): Promise<RepairedSurvey> {
  const scenario = trials.scenarioAt([]) as Scenario;
  const catalogue = allFailures(scenario);
  const { seed = trials.setup.seeds[0] ?? "", shiftMs = 0 } = options;
  const peaks = new Peaks(scenario, trials.setup.window);
  const wantedIds = new Set(options.failures.map(({ id }) => id));
  const failures = catalogue.filter(({ id }) => wantedIds.has(id));
  const plans: { failure: Failure; moments: RepairedStarts; experiments: FailureExperiment[] }[] = [];
  for (const failure of failures) {
    // Each plan reads the whole scenario again, so the plans of a large gate take minutes.
    if (await trials.isInterrupted()) break;
    const moments = peaks.of(failure).withRepair(failure, shiftMs, isBrief(failure));
    const timings = [...moments.starts, ...moments.further].map((ms) =>
      timingOf(failure, ms, scenario.failures?.within),
    );
    const experiments = timings.map((timing) => repairedExperiment(trials, failure, timing, seed));
    plans.push({ failure, moments, experiments });
  }

  const planned = plans.flatMap(({ experiments }) => experiments);
  const measurements = await measureEffects(trials, withPlainLosses(trials, planned, catalogue, seed));
  await addRecoveries(trials, planned, measurements);

  const doubtOfFile = firstDoubtOf(scenario);
  const starts = new Map<string, RowsByStart>();
  const notRun: NotRun[] = [];
  for (const { failure, moments, experiments } of plans) {
    const results = experiments.map((experiment) => rowOf(trials, experiment, measurements, options));
    const rows = rowsByStart(results, moments, doubtOfFile ?? whyUntested(failure, moments, measurements));
    if ("why" in rows) notRun.push(rows);
    else starts.set(failure.id, rows);
  }
  for (const { id, label } of failures.slice(plans.length)) notRun.push({ id, label, why: "interrupted" });

  const baselines = [...measurements.baselines.values()].filter((run) => typeof run !== "string");
  const baselineGoals = baselines.flatMap(({ result }) => result.goals ?? []);
  const survey = {
    seed,
    start: scenario.run.from,
    atMs: peaks.busiestMs + shiftMs,
    steps: [...new Set(baselines.flatMap(({ result }) => usedSteps(result)))],
    ...budgetsWithoutFailure(scenario, baselineGoals),
    rows: ranked([...starts.values()].map(rowOfStarts)),
    notRun,
  };
  return { survey, starts, baselineGoals };
}

/** A component without a spare that hangs or is slow is compared with its *plain loss*, in which it is down. Adds the experiments for that. */
function withPlainLosses(
  trials: Trials,
  planned: readonly FailureExperiment[],
  catalogue: readonly Failure[],
  seed: string,
): FailureExperiment[] {
  const experiments = new Map<string, FailureExperiment>();
  for (const experiment of planned) {
    const { failure, timing } = experiment;
    const plainLoss = catalogue.find(({ id }) => id === plainLossOf(failure)) ?? failure;
    if (plainLoss !== failure)
      experiments.set(keyOf(experiment, plainLoss.id), repairedExperiment(trials, plainLoss, timing, seed));
    experiments.set(keyOf(experiment), experiment);
  }
  return [...experiments.values()];
}

function firstDoubtOf({ doubts = [], budgets }: Scenario): string | undefined {
  const requiredBudgets = budgets.filter(({ severity }) => severity === "error");
  return [...doubts, ...doubtsOnBudgets(requiredBudgets)][0];
}

/** Why a failure may have more impact than its runs show; undefined if it is fully tested. */
function whyUntested(
  { id }: Failure,
  moments: RepairedStarts,
  measurements: Measurements,
): string | undefined {
  const reason = measurements.shortages.get(id) ?? tooEarlyText(moments);
  if (reason !== undefined || measurements.withEnoughRequests.has(id)) return reason;
  return "too few requests use the component; raise their rate";
}

/**
 * Sorts the results of a failure's starts. The first starts test its redundancy, and the failure has no row unless they all have a result. If only
 * a further start has none, the rows count as not fully tested.
 */
function rowsByStart(
  results: readonly (FailureRow | NotRun)[],
  { starts, atPeak }: RepairedStarts,
  untested: string | undefined,
): RowsByStart | NotRun {
  const missing = results.find((result) => "why" in result);
  if (missing && results.indexOf(missing) < starts.length) return missing;
  const withDoubt = (row: FailureRow): FailureRow => {
    if (row.unused !== undefined) return row;
    if (missing !== undefined)
      return {
        ...row,
        untested: untested ?? `the run at the peak has no result: ${missing.why}`,
        lacksRun: true,
      };
    return untested === undefined ? row : { ...row, untested };
  };
  const rows = results.filter((result) => "verdict" in result).map(withDoubt);
  return { forSpare: rows.slice(0, starts.length), further: rows.slice(starts.length), atPeakMs: atPeak };
}

/** The row of one start of a failure. */
function rowOf(
  trials: Trials,
  experiment: FailureExperiment,
  measurements: Measurements,
  { commandOf = usualCommand }: RunOptions,
): FailureRow | NotRun {
  const { failure, timing, unused, broken, tooLarge } = experiment;
  const { id, group, part, mode, label, like } = failure;
  const { k, fromMs, toMs } = broken;
  if (tooLarge !== undefined) return { id, label, why: tooLarge, needs: { k } };
  const effects = measurements.effects.get(keyOf(experiment)) ?? "";
  if (typeof effects === "string") return { id, label, why: effects };
  const plainLoss = measurements.effects.get(keyOf(experiment, plainLossOf(failure))) ?? "";
  if (typeof plainLoss === "string") return { id, label, why: plainLoss };

  const steps = plainLoss === effects ? effects.steps : withExpectedErrorsOf(plainLoss, effects.steps);
  const judged: Effects & Pick<FailureRow, "unused"> = { ...effects, steps };
  if (unused !== undefined) judged.unused = unused;
  const overrides = [...rowOverrides(trials, experiment, effects)];
  return {
    id,
    group,
    part,
    mode,
    label,
    like: [...like],
    ...judged,
    verdict: verdictOf(judged),
    omitted: omittedProtections(broken.scenario, effects),
    ...timing,
    set: overrides,
    k,
    fromMs,
    toMs,
    command: commandOf(flagsOf(trials, broken, overrides)),
  };
}

/** A component that hangs or is slow should cause no more errors than its plain loss does. */
const withExpectedErrorsOf = (plainLoss: Effects, steps: Effects["steps"]): Effects["steps"] =>
  steps.map((step, i) => ({ ...step, expected: Math.min(step.expected, plainLoss.steps[i]?.during ?? 1) }));

/** Keys that govern a failure with an impact, and that the file does not set. */
function omittedProtections(scenario: Scenario, effects: Effects): string[] {
  const { data, lostWrites, missed } = effects;
  if (worstLoss(effects) + data.lost + data.missing + missed.settled.length === 0) return [];
  return omittedKeys({
    scenario,
    hasLostMessages: data.lost > lostWrites,
    isBrief: missed.settled.length === 0,
  });
}

/** The budgets that the runs without a failure miss, and those that they cannot judge. */
export const budgetsWithoutFailure = (scenario: Scenario, baselineGoals: Goal[]) => ({
  missedAnyway: judgedGoals(goalsThat((goal) => isMissed(goal) && !dependsOnTraffic(goal), baselineGoals)),
  notJudged: notJudgedIn(scenario, baselineGoals),
});
