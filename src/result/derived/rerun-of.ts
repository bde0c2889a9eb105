import type { Result } from "../result.ts";
import type { Rerun } from "../schema/reruns.ts";
import { coreStepsOf, hasPackets, stepsOf } from "../steps.ts";
import { evidenceOf, judgedRun } from "./evidence.ts";
import { unansweredForChart, unansweredRequests } from "./unanswered.ts";

/** Summary of another run, to chart next to this one. */
export function rerunOf(result: Result): Rerun {
  const { goals = [], books = {}, series, scale } = result;
  const queues = hasPackets(result) ? ["wallet"] : Object.keys(books);
  return {
    set: [],
    without: [],
    k: scale.k,
    evidence: evidenceOf(scale.k, judgedRun(result)),
    missed: goals.filter(({ isKept }) => isKept === false).map(({ id }) => id),
    unanswered: Object.fromEntries(
      stepsOf(result).map((step) => [step, unansweredRequests(result, step).value]),
    ),
    late: Object.fromEntries(
      queues.flatMap((queue) => {
        const book = books[queue];
        return book === undefined ? [] : [[queue, book.late + book.missing]];
      }),
    ),
    series: Object.fromEntries(
      coreStepsOf(result).map((step) => {
        const { full, degraded } = series.steps[step];
        const answered = full.map((count, w) => count + (degraded[w] ?? 0));
        return [step, { answered, degraded, unanswered: unansweredForChart(result, step) }];
      }),
    ),
  };
}
