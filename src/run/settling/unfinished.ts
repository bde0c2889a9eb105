import { mean } from "d3-array";
import type { Figure, Observation } from "../../result/figures/figure.ts";
import { lastPartWindow } from "../../result/last-window.ts";
import { countText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { isKeptWell } from "../goals.ts";

/** Number of windows at the end of a run that show how fast consumers are. */
const RECENT = 6;

/**
 * A sentence if messages still wait when the run ends, and the budget is only met if they are done in time. `run.drain` then ends the run too
 * early.
 */
export function unfinishedMessages(budget: Budget, figure: Figure, result: Result): string | undefined {
  const queue = queueOf(budget);
  const { owed = 0, written = 0, missing = 0 } = result.books?.[queue] ?? {};
  const waiting = owed - written - missing;
  if (waiting <= 0) return undefined;
  const mayMiss =
    budget.figure === "queueAge"
      ? ageWhenDoneMs(queue, waiting, result) > (budget.max ?? Number.POSITIVE_INFINITY)
      : !isKeptWell(budget, withMoreLate(figure, waiting / result.scale.k));
  return mayMiss
    ? `${countText(waiting)} ${queue} messages still wait when the run ends, and may come too late: a longer \`run.drain\` shows it`
    : undefined;
}

/** A sentence if a queue caught up only without new messages, although the run cut its traffic off. With them it takes longer. */
export function caughtUpWithoutTraffic(
  budget: Budget,
  { books = {}, clock, series }: Result,
): string | undefined {
  if (budget.figure !== "allRight") return undefined;
  const { publishedRps = [] } = series.parts.queues?.[budget.of] ?? {};
  const last = lastPartWindow({ series, clock });
  return (books[budget.of]?.rightAgainAtMs ?? 0) > clock.toMs && (publishedRps[last] ?? 0) > 0
    ? `${budget.of} caught up only after the traffic had ended, so a later \`run.to\` may show a longer time`
    : undefined;
}

/** The queue whose late messages or age a budget limits; "" for other budgets. */
function queueOf(budget: Budget): string {
  switch (budget.figure) {
    case "lateRecords":
      return budget.of;
    case "lateCredits":
      return budget.book;
    case "queueAge":
      return budget.queue;
    default:
      return "";
  }
}

/** How old the last waiting message will be when it is done, if consumers stay as fast as they were at the end [ms]. */
function ageWhenDoneMs(queue: string, waiting: number, { series }: Result): number {
  const { oldestAgeMs = [], doneRps, creditedRps = [] } = series.parts.queues?.[queue] ?? {};
  const rate = mean((doneRps ?? creditedRps).slice(-RECENT), (value) => value ?? 0) ?? 0;
  return (oldestAgeMs.at(-1) ?? 0) + (1000 * waiting) / rate;
}

/** A share of late messages if others were late, too. */
function withMoreLate(figure: Figure, more: number): Figure {
  const all = (seen: Observation): Observation =>
    seen.kind === "ratio" ? { ...seen, part: seen.part + more, whole: seen.whole + more } : seen;
  return { ...figure, parts: figure.parts.map(({ part, slices }) => ({ part, slices: slices.map(all) })) };
}
