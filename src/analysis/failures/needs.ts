/** Which requests needed a failed component, and which errors that leaves unexplained. */
import { max, sum } from "d3-array";
import { type FailureRow, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import type { RequestsBySet } from "../../result/schema/fault-hit.ts";
import type { Span } from "../../result/span.ts";
import { customStep } from "../../result/steps.ts";
import { isAmong, type Reach } from "../../scenario/failures/reach.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import type { FailureExperiment } from "../experiment/failure.ts";
import { moreLost, outcomesIn } from "../experiment/losses.ts";
import type { FinishedRun } from "../experiment/runs.ts";
import { windowsOf } from "../experiment/timing.ts";
import { counterId } from "../experiment/window-budgets.ts";
import { hasCascade, overloadedServices } from "./cascade.ts";
import { type BrokenRuns, lastingErrorRate } from "./lasting-errors.ts";

type StepRow = FailureRow["steps"][number];
type ErrorGroup = keyof Pick<RequestsBySet, "unmaskedErrors" | "otherErrors">;

/** Adds to each request type how it depends on the component. The run has counted that for sets. For other components, the file says it. */
export function withNeeds(
  steps: readonly Omit<StepRow, "expected" | "isBystander">[],
  experiment: FailureExperiment,
  runs: BrokenRuns,
  baseline: FinishedRun,
  reach: ReadonlyMap<string, Reach>,
): Pick<FailureRow, "steps" | "hasSpare" | "lostOutside" | "overloaded"> {
  const { failure, timing } = experiment;
  const { result } = runs.repaired;
  const { during } = windowsOf(timing);
  const isDataCentre = failure.group === "campus" && failure.isOfSets === true;
  const isNeededBy = (step: string) => isAmong(failure, reach.get(step)?.needs);
  // All faults of a failure hit the same sets.
  const recorded = failure.isOfSets ? result.incidents?.[0]?.requestsBySet : undefined;
  const counted = recorded?.filter(({ step }) => isNeededBy(step)) ?? [];
  const errorShare = (run: FinishedRun, span: Span, step: string, groups: readonly ErrorGroup[]) => {
    const counter = counterId("any", step);
    const counts = run.result.incidents?.[0]?.requestsBySet?.find((one) => one.step === step);
    const seconds = [span.fromMs, span.toMs].map((ms) => (ms - during.fromMs) / STEP_WINDOW_MS);
    const lost = sum(groups, (group) => sum(counts?.[group].slice(...seconds) ?? [])) / result.scale.k;
    return moreLost({ ...outcomesIn(run, counter, span), lost }, outcomesIn(baseline, counter, span));
  };
  const lastingShare = (step: string, ...groups: ErrorGroup[]) =>
    lastingErrorRate(runs, customStep(step), timing, (run, span) => errorShare(run, span, step, groups));
  const outsideShare = (step: string) => errorShare(runs.repaired, during, step, ["otherErrors"]);

  const needsOf = ({ step, settled: lost }: (typeof steps)[number]) => {
    const counts = counted.find((one) => one.step === step);
    if (counts === undefined)
      return isDataCentre
        ? { expected: 0, avoidable: lost }
        : { expected: isNeededBy(step) ? failure.share : 0 };
    // Closed clients that all wait send nothing, so they lose every request without an error.
    const isAllAvoidable = failure.hasSpare || (counts.bound === 0 && lost === 1);
    return {
      expected: failure.share * shareOf(counts, "bound"),
      avoidable: isAllAvoidable ? lost : lastingShare(step, "unmaskedErrors", "otherErrors"),
      outside: outsideShare(step),
    };
  };

  const lostOutside =
    max(
      counted.filter(({ other }) => other > 0),
      (counts) =>
        (isDataCentre ? lastingShare(counts.step, "otherErrors") : outsideShare(counts.step)) /
        shareOf(counts, "other"),
    ) ?? 0;
  const hasSpread = lostOutside > 0 && (!isDataCentre || hasCascade(experiment, result, baseline.result));
  const canMove = isDataCentre || counted.some(({ movable }) => movable > 0);
  const failing = steps.filter((step) => step.settled >= NOTABLE_LOSS);
  const isUsed = (service: string) => failing.some(({ step }) => reach.get(step)?.uses.has(service));
  const overloaded =
    failing.length > 0 ? overloadedServices(experiment, result, baseline.result, isUsed) : [];
  return {
    steps: steps.map((row) => ({
      ...row,
      ...needsOf(row),
      isBystander: !isAmong(failure, reach.get(row.step)?.uses),
    })),
    hasSpare: failure.hasSpare || (canMove && counted.every(({ bound }) => bound === 0)),
    lostOutside: hasSpread ? Math.min(1, lostOutside) : 0,
    ...(overloaded.length > 0 && { overloaded }),
  };
}

const shareOf = (counts: RequestsBySet, group: "bound" | "other"): number =>
  counts[group] / (counts.bound + counts.movable + counts.other);
