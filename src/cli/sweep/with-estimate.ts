import type { Executor } from "../../analysis/execute/executor.ts";
import { durationText } from "../../result/number-text.ts";
import type { Terminal } from "../terminal/terminal.ts";
import type { RunsContext } from "../with-runs.ts";

/** Typical number of runs in each step of a search, once its range is known to contain a limit. Runs of a step are parallel. */
const STEPS = {
  limit: [1, 1, 1, 1, 1, 4, 4, 10, 1, 1, 1],
  mix: [2, 2, 2, 2, ...Array.from({ length: 15 }, () => 1), 4, 4, 4, 10],
} as const;
/** Steps with more runs test the ends of the range, which may contain no limit, so there is no estimate yet. */
const FEW = 4;
/** The first runs of a process are slower by some seconds, so the estimate ignores them if they are shorter than this [ms]. */
const COLD_MS = 10_000;
/** Shorter searches get no estimate [ms]. */
const WORTH_MS = 10_000;

/** Facts for the estimate. */
interface EstimateOptions {
  readonly search: keyof typeof STEPS;
  readonly atATime: number;
  /** CPU time of this process so far [ms]. Unlike wall-clock time, it excludes other work on the machine. */
  readonly workedMs: () => number;
}

/** An executor that prints how long the search will take, once its first runs have shown the work of a run. */
export function withEstimate(
  { executor, endProgress }: Pick<RunsContext, "executor" | "endProgress">,
  { search, atATime, workedMs }: EstimateOptions,
  { stderr }: Pick<Terminal, "stderr">,
): Executor {
  let isPrinted = false;
  let isWarm = false;
  let eachMs = 0;
  return {
    close: () => executor.close(),
    execute: async (tasks, options) => {
      if (!isPrinted && eachMs > 0 && tasks.length > 0 && tasks.length <= FEW) {
        isPrinted = true;
        const rounds = STEPS[search].reduce<number>((sum, runs) => sum + Math.ceil(runs / atATime), 0);
        const coresText = atATime === 1 ? "1 idle core" : `${atATime} idle cores`;
        if (eachMs * rounds > WORTH_MS) {
          endProgress();
          await stderr.write(`About ${durationText(eachMs * rounds, 1)} left on ${coresText}\n`);
        }
      }
      const sinceMs = workedMs();
      const outcomes = await executor.execute(tasks, options);
      if (tasks.length === 0) return outcomes;
      const tookMs = (workedMs() - sinceMs) / tasks.length;
      if (isWarm || tookMs > COLD_MS) eachMs = tookMs;
      isWarm = true;
      return outcomes;
    },
  };
}
