import type { FailureRow } from "../../result/ask/failures.ts";
import type { Task } from "../execute/task.ts";
import type { FailureExperiment } from "../experiment/failure.ts";
import type { FinishedRun } from "../experiment/runs.ts";
import { JUDGED_MS, WATCH_MS } from "../experiment/timing.ts";
import { runOf } from "../search/trouble.ts";
import type { Effects } from "./effects.ts";

/** A backlog gets this time to drain [ms]. */
const FOLLOWED_MS = 15 * 60_000;

/** The recovery test of `edge`: the same failure under steady traffic, until it is known whether the system recovers. */
export function recoveryTask({
  broken: { scenario, seed, k },
  timing: { atMs, forMs },
}: FailureExperiment): Task {
  const run = runOf(scenario, { kind: "faults", faults: scenario.faults, atMs, lastsMs: forMs }, 1, forMs);
  const trouble = { ...run.trouble, steps: "whole", hopelessMs: 2 * FOLLOWED_MS } as const;
  return {
    ...run,
    trouble,
    seed,
    k,
    toMs: trouble.overMs + FOLLOWED_MS + trouble.steadyMs,
    withResult: true,
  };
}

/** What the test says about harm that has outlasted an experiment. */
export function recoveryOf(
  { lossesEndMs, data }: Effects,
  { trouble, toMs = 0 }: Task,
  { replication, result }: FinishedRun,
): NonNullable<FailureRow["recovery"]> {
  const { how = "neither", afterMs = null } = replication.recovery ?? {};
  const { atMs = 0, overMs = 0 } = trouble ?? {};
  if (how === "down" || how === "neither") {
    const watchedMs = Math.min(toMs, result.clock.endedMs) - overMs;
    return { how: how === "down" ? how : "unknown", afterMs: watchedMs };
  }
  // The test overlooks some harm, such as a few stuck messages. So a quick recovery does not refute harm that the experiment has seen.
  const isOver = (lossesEndMs ?? 0) > overMs - atMs + WATCH_MS - JUDGED_MS && data.missing === 0;
  return afterMs !== null && (isOver || afterMs >= WATCH_MS - JUDGED_MS)
    ? { how: "back", afterMs }
    : { how: "unknown", afterMs: WATCH_MS };
}
