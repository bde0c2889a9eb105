/** What a run without a repair shows about each of its goals. */

import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import type { BudgetValue } from "../../result/ask/failures.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { budgetsAreText, undecidedBudgetsText } from "../../result/text/failure-text.ts";
import { listText } from "../../result/text/listed.ts";
import { isBeyondLimit, isMissed, verdictOn } from "../../run/budgets.ts";
import { isOnLostWrites } from "../../scenario/budgets/lost-writes.ts";
import { isByTrend, type LastingExperiment, type LastingGoal } from "./lasting.ts";
import type { FinishedRun } from "./runs.ts";

/** A wait that grows by this share of the time earns a longer run, even if that may be chance. */
const GROWING = 0.01;

/** One metric of a goal, in one window of a run. */
export interface Reading extends LastingGoal {
  /** The goal's id, with the component or region if it has several: `core[sz]`. */
  readonly id: string;
  readonly figure: Figure;
  /** Null without enough samples. */
  readonly value: number | null;
  readonly isMissed: boolean;
  /** Why the goal does not count as met, even if it is not missed. */
  readonly doubt: string | undefined;
  /** Whether the run says that a longer run would do worse. */
  readonly isUnsettled: boolean;
  /** Whether a longer run can change the metric. */
  readonly canChangeLater: boolean;
  readonly isGrowing: boolean;
  readonly hasTooFewSamples: boolean;
}

export const isUnmet = ({ isMissed, doubt }: Reading): boolean => isMissed || doubt !== undefined;

export const readingsOf = ({ goals, judged }: LastingExperiment, { replication }: FinishedRun): Reading[] =>
  goals.flatMap((goal) =>
    replication.budgets
      .filter((figure) => budgetIdOf(figure) === goal.figureId)
      .map((figure) => readingOf(goal, figure, judged.toMs)),
  );

function readingOf(lasting: LastingGoal, figure: Figure, endMs: number): Reading {
  const { goal, figureId, isOfPeak, addedFor } = lasting;
  const id = goal.id + figure.id.slice(figureId.length);
  const { value, unsettled } = verdictOn(figure, goal);
  const reachesEnd = !("when" in goal) || (goal.when?.to ?? endMs) >= endMs;
  const slices = figure.parts.flatMap((part) => part.slices);
  const isQueueBehind = unsettled !== undefined || figure.hasStoppedQueue === true;

  let doubt = reachesEnd ? unsettled : undefined;
  const measured = value === null ? withoutSampleMinimum(figure) : figure;
  if (!isByTrend(goal) && isBeyondLimit(measured, goal)) doubt ??= undecidedText(id, addedFor);
  return {
    ...lasting,
    id,
    figure,
    value,
    isMissed: isMissed(figure, goal) && (!isByTrend(goal) || isQueueBehind),
    doubt: isOfPeak ? undefined : doubt,
    isUnsettled: unsettled !== undefined && !figure.unsettled?.isOfNeed,
    // Writes are lost only at the start of a failure.
    canChangeLater: reachesEnd && !isOnLostWrites(goal),
    isGrowing: reachesEnd && (figure.waits ?? []).some(({ grownMs, apartMs }) => grownMs > GROWING * apartMs),
    hasTooFewSamples: value === null && slices.length === 1 && (slices[0]?.samples ?? 0) > 0,
  };
}

/** If there are too few samples for a quantile, the worst sample takes its place. */
const withoutSampleMinimum = (figure: Figure): Figure => ({
  ...figure,
  samplesMin: 1,
  take: figure.take === "mean" ? "mean" : 1,
});

const undecidedText = (id: string, addedFor: string | undefined): string =>
  addedFor === undefined ? undecidedBudgetsText([id]) : `the error rate of ${addedFor} is undecided`;

/** Names the missed budgets. A budget that was added for a core request type is not in the file, so the text names that type instead. */
export function missesText(misses: readonly Reading[]): string {
  const inFile = misses.filter(({ addedFor }) => addedFor === undefined);
  if (inFile.length > 0) return `${budgetsAreText(inFile.map(({ id }) => id))} missed`;
  const requestTypes = new Set(misses.flatMap(({ addedFor }) => addedFor ?? []));
  return `${listText([...requestTypes])} requests fail`;
}

/** One reading for each key: from a window that misses the goal, or else from the whole time from `within` on. */
function decidingReadings(readings: readonly Reading[], keyOf: (reading: Reading) => string): Reading[] {
  return [...Map.groupBy(readings, keyOf)]
    .map(
      ([, windows]) =>
        windows.find((window) => window.isMissed) ?? windows.find((window) => !window.isOfPeak),
    )
    .filter((reading) => reading !== undefined);
}

/** Each goal once. A goal on a trend is left out while its queue keeps up, because its value says nothing then. */
export const decidingGoals = (readings: readonly Reading[]): Reading[] =>
  decidingReadings(readings, ({ goal }) => goal.id).filter(
    (reading) => !isByTrend(reading.goal) || isUnmet(reading),
  );

/** Each metric once, with its limits. */
export const budgetValues = (readings: readonly Reading[]): BudgetValue[] =>
  decidingReadings(readings, ({ id }) => id).map(({ id, goal, figure, value, addedFor }) => {
    const { unit, errorsCountAsMs } = figure;
    const budget: BudgetValue = { id, unit, value, min: goal.min ?? null, max: goal.max ?? null };
    if (errorsCountAsMs !== undefined) budget.errorsCountAsMs = errorsCountAsMs;
    if (addedFor !== undefined) budget.addedFor = addedFor;
    return budget;
  });
