/** Which requests needed a failed component, and which errors that leaves unexplained. */
import { max, sum } from "d3-array";
import { type FailureRow, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import type { RequestsBySet } from "../../result/schema/fault-hit.ts";
import type { Span } from "../../result/span.ts";
import { customStep } from "../../result/steps.ts";
import type { Failure } from "../../scenario/reasoning/failures/catalogue.ts";
import { isAmong, type Reach } from "../../scenario/reasoning/failures/reach.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import type { FailureExperiment } from "../experiment/failure.ts";
import { moreLost, outcomesIn } from "../experiment/losses.ts";
import type { FinishedRun } from "../experiment/runs.ts";
import { windowsOf } from "../experiment/timing.ts";
import { counterId } from "../experiment/window-budgets.ts";
import { hasCascade, overloadedServices } from "./cascade.ts";
import { type BrokenRuns, lastingErrorRate } from "./lasting-errors.ts";

type StepRow = FailureRow["steps"][number];
type MeasuredStep = Omit<StepRow, "expected" | "isBystander">;
type ErrorGroup = keyof Pick<RequestsBySet, "unmaskedErrors" | "otherErrors">;

/**
 * Tells the errors that a failure must cause from those that it need not. Each request type gets the share of its requests that needs the
 * component (`expected`). For most components, the file says that.
 *
 * If sets fail, the run counts three groups of requests instead: *bound* ones need a failed set, *movable* ones could use another set, and
 * *other* ones belong to other sets.
 *
 * @param reach the components that each request type uses, and those that it needs
 */
export function withNeeds(
  steps: readonly MeasuredStep[],
  experiment: FailureExperiment,
  runs: BrokenRuns,
  baseline: FinishedRun,
  reach: ReadonlyMap<string, Reach>,
): Pick<FailureRow, "steps" | "hasSpare" | "lostOutside" | "overloaded"> {
  const { failure } = experiment;
  const { result } = runs.repaired;
  const isNeededBy = (step: string) => isAmong(failure, reach.get(step)?.needs);
  // All faults of a failure hit the same sets, so the first incident has all counts.
  const allCounts = failure.isOfSets ? (result.incidents?.[0]?.requestsBySet ?? []) : [];
  const setCounts = allCounts.filter(({ step }) => isNeededBy(step));
  const rates = groupErrorRates(experiment, runs, baseline);

  const rows = steps.map((row) => {
    const counts = setCounts.find(({ step }) => step === row.step);
    const needs = counts
      ? needsByCounts(failure, row, counts, rates)
      : needsByFile(failure, row, isNeededBy(row.step));
    return { ...row, ...needs, isBystander: !isAmong(failure, reach.get(row.step)?.uses) };
  });
  const canMove = isOfDataCentre(failure) || setCounts.some(({ movable }) => movable > 0);
  const hasSpare = failure.hasSpare || (canMove && setCounts.every(({ bound }) => bound === 0));

  // A data centre also holds shared servers. Errors in other sets that only come from their loss have not spread.
  const otherSetsRate = errorRateOfOtherSets(failure, setCounts, rates);
  const hasSpread =
    otherSetsRate > 0 && (!isOfDataCentre(failure) || hasCascade(experiment, result, baseline.result));
  const findings = { steps: rows, hasSpare, lostOutside: hasSpread ? Math.min(1, otherSetsRate) : 0 };

  const failingSteps = steps.filter((step) => step.settled >= NOTABLE_LOSS);
  if (failingSteps.length === 0) return findings;
  const isUsed = (service: string) => failingSteps.some(({ step }) => reach.get(step)?.uses.has(service));
  const overloaded = overloadedServices(experiment, result, baseline.result, isUsed);
  return overloaded.length === 0 ? findings : { ...findings, overloaded };
}

const isOfDataCentre = ({ group, isOfSets }: Failure): boolean => group === "campus" && isOfSets === true;

type Needs = Pick<StepRow, "expected" | "avoidable" | "outside">;

function needsByFile(failure: Failure, row: MeasuredStep, isNeeded: boolean): Needs {
  if (isOfDataCentre(failure)) return { expected: 0, avoidable: row.settled };
  return { expected: isNeeded ? failure.share : 0 };
}

function needsByCounts(
  failure: Failure,
  row: MeasuredStep,
  counts: RequestsBySet,
  rates: GroupErrorRates,
): Needs {
  const { step, settled: lastingRate } = row;
  // Closed-loop clients that all wait send no requests. Their error rate is then 100 %, but no group has counted an error.
  const isAllAvoidable = failure.hasSpare || (counts.bound === 0 && lastingRate === 1);
  return {
    expected: failure.share * shareOf(counts, "bound"),
    avoidable: isAllAvoidable ? lastingRate : rates.lasting(step, ["unmaskedErrors", "otherErrors"]),
    outside: rates.duringFailure(step, ["otherErrors"]),
  };
}

/** The error rate among the requests of other sets, for the worst request type. After the loss of a data centre, only lasting errors count. */
function errorRateOfOtherSets(
  failure: Failure,
  setCounts: readonly RequestsBySet[],
  rates: GroupErrorRates,
): number {
  const rateOf = isOfDataCentre(failure) ? rates.lasting : rates.duringFailure;
  const withOtherSets = setCounts.filter(({ other }) => other > 0);
  return max(withOtherSets, (counts) => rateOf(counts.step, ["otherErrors"]) / shareOf(counts, "other")) ?? 0;
}

const shareOf = (counts: RequestsBySet, group: "bound" | "other"): number =>
  counts[group] / (counts.bound + counts.movable + counts.other);

/** The errors of some groups beyond the baseline's, as a share of all requests of their type. */
type GroupErrorRates = Record<
  "duringFailure" | "lasting",
  (step: string, groups: readonly ErrorGroup[]) => number
>;

function groupErrorRates(
  { timing }: FailureExperiment,
  runs: BrokenRuns,
  baseline: FinishedRun,
): GroupErrorRates {
  const { during } = windowsOf(timing);
  const secondOfFailure = (ms: number) => (ms - during.fromMs) / STEP_WINDOW_MS;
  const rateIn = (run: FinishedRun, span: Span, step: string, groups: readonly ErrorGroup[]) => {
    const counts = run.result.incidents?.[0]?.requestsBySet?.find((counts) => counts.step === step);
    const errorsOf = (group: ErrorGroup) =>
      sum(counts?.[group].slice(secondOfFailure(span.fromMs), secondOfFailure(span.toMs)) ?? []);
    const simulatedErrors = sum(groups, errorsOf) / runs.repaired.result.scale.k;
    const counter = counterId("any", step);
    const { all } = outcomesIn(run, counter, span);
    return moreLost({ all, lost: simulatedErrors }, outcomesIn(baseline, counter, span));
  };
  return {
    duringFailure: (step, groups) => rateIn(runs.repaired, during, step, groups),
    lasting: (step, groups) =>
      lastingErrorRate(runs, customStep(step), timing, (run, span) => rateIn(run, span, step, groups)),
  };
}
