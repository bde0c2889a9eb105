import { figureHas, isOn } from "../../result/figures/budget-figures.ts";
import { highestLevel, type LevelOf, loadOf, queueAgeOf } from "../../result/figures/part-levels.ts";
import { timedQueue } from "../../result/figures/target.ts";
import type { MissPeriod } from "../../result/schema/miss.ts";
import type { Span } from "../../result/span.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { askedParts, replicaLagOf } from "../metrics/levels.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { periodMeter } from "../observe/period-levels.ts";

interface BudgetFigure {
  readonly budget: Budget;
  readonly figure: { readonly parts: readonly { readonly part: string }[] };
}

/** The queue of a budget on late messages, whose figure only the whole run has. */
export const lateQueueOf = (budget: Budget): string | undefined =>
  figureHas(budget, "period", "minute") ? undefined : timedQueue(budget);

function levelOf(budget: BudgetOn<"load" | "message age" | "replica lag", "peak">): LevelOf {
  if (isOn(budget, "load")) return loadOf(budget.of);
  return isOn(budget, "replica lag") ? replicaLagOf(budget) : queueAgeOf(budget.queue);
}

/** The series of parts that a figure depends on, each as a part of its own; undefined if the figure is no level of parts. */
export function watchedLevel({ budget, figure }: BudgetFigure, { world }: ObservedRun): LevelOf | undefined {
  const narrowed = (level: LevelOf, parts?: readonly string[]): LevelOf => ({
    ...level,
    partOf: (series) => {
      const part = level.partOf(series);
      return part !== undefined && (parts?.includes(part) ?? true) ? series : undefined;
    },
  });
  const queue = lateQueueOf(budget);
  if (queue !== undefined) return narrowed(queueAgeOf(queue));
  if (!isOn(budget, ["load", "message age", "replica lag"], "peak")) return undefined;
  const parts =
    budget.judge === "each"
      ? figure.parts.map(({ part }) => part)
      : askedParts(budget, world.params.scenario);
  return narrowed(levelOf(budget), parts);
}

/** The part with the highest level in a period. */
export function worstPartOf(
  missed: BudgetFigure,
  span: Span,
  run: ObservedRun,
): Pick<MissPeriod, "full" | "behind"> {
  const level = watchedLevel(missed, run);
  if (level === undefined) return {};
  const inPeriod = periodMeter(missed.budget, run);
  const highest = (metrics: readonly string[]) => {
    const seen = inPeriod(span, (view, within) =>
      highestLevel(view, { ...level, metrics }, undefined, within),
    );
    return seen.kind === "level" ? seen : undefined;
  };
  const { value = null, part } = highest(level.metrics) ?? {};
  if (value === null || part === undefined) return {};
  const { family } = level;
  if (!isOn(missed.budget, "load")) return { behind: { family, part, maxMs: value } };
  const metric = level.metrics.find((one) => highest([one])?.value === value) ?? "";
  return { full: [{ family, metric, parts: [part], of: 1, busy: value, refused: 0 }] };
}
