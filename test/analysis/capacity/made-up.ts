import type { Limit } from "../../../src/analysis/check/limit.ts";
import { SearchAxis } from "../../../src/analysis/search/limit/span.ts";
import { SearchRuns } from "../../../src/analysis/search/limit/tested.ts";
import type { Figure, Observation, Replication } from "../../../src/result/figures/figure.ts";
import { parseRange } from "../../../src/scenario/units/range.ts";

export function span(text: string): SearchAxis {
  const range = parseRange(text);
  if (range === undefined || "why" in range) throw new Error(text);
  return new SearchAxis(range);
}

/** A run that is seen through its budgets alone, each a share. */
export function runOf(observed: Readonly<Record<string, Observation>>, complete = true): Replication {
  const budgets = Object.entries(observed).map(
    ([id, observation]): Figure => ({
      id,
      text: id,
      unit: "share",
      better: "more",
      take: "mean",
      samplesMin: 100,
      badSlices: 0,
      fromMs: 0,
      toMs: 1,
      sliceMs: 1,
      parts: [{ part: "", slices: [observation] }],
    }),
  );
  return { seed: "s", events: 1, complete, incompleteBecause: [], budgets, figures: [] };
}

export function ratio(part: number, whole: number): Observation {
  return { kind: "ratio", part, whole, samples: whole };
}

/** Values whose runs are made up: what a search does with them takes no time. */
export function madeUp(
  range: string,
  limits: Limit | readonly Limit[],
  runAt: (x: number, seed: number) => Replication,
  runsMax = 39,
): SearchRuns {
  return new SearchRuns(span(range), [limits].flat(), runsMax, async (wanted) =>
    wanted.map(({ x, seeds }) => Array.from({ length: seeds }, (_, seed) => runAt(x, seed))),
  );
}
