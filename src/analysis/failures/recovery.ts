import type { FailureRow } from "../../result/ask/failures.ts";
import { WATCH_MS } from "../../scenario/windows.ts";
import type { Task } from "../execute/task.ts";
import type { FailureExperiment } from "../experiment/failure.ts";
import type { FinishedRun } from "../experiment/runs.ts";
import { JUDGED_MS } from "../experiment/timing.ts";
import { runOf } from "../search/disturbance.ts";
import type { Effects } from "./effects.ts";

/** A backlog gets this time to drain [ms]. */
const FOLLOWED_MS = 15 * 60_000;

/** The recovery test of `edge`: the same failure under steady traffic, until it is known whether the system recovers. */
export function recoveryTask({
  broken: { scenario, seed, k },
  timing: { atMs, forMs },
}: FailureExperiment): Task {
  const run = runOf(scenario, { kind: "faults", faults: scenario.faults, atMs, lastsMs: forMs }, 1, forMs);
  const disturbance = { ...run.disturbance, steps: "whole", hopelessMs: 2 * FOLLOWED_MS } as const;
  return {
    ...run,
    disturbance,
    seed,
    k,
    toMs: disturbance.overMs + FOLLOWED_MS + disturbance.steadyMs,
    withResult: true,
  };
}

/** What the test says about an impact that has outlasted an experiment. */
export function recoveryOf(
  { lossesEndMs, data }: Effects,
  { disturbance, toMs = 0 }: Task,
  { replication, result }: FinishedRun,
): NonNullable<FailureRow["recovery"]> {
  const { how = "neither", afterMs = null } = replication.recovery ?? {};
  const { atMs = 0, overMs = 0 } = disturbance ?? {};
  if (how === "down" || how === "neither") {
    const watchedMs = Math.min(toMs, result.clock.endedMs) - overMs;
    return { how: how === "down" ? how : "unknown", afterMs: watchedMs };
  }
  // The test overlooks some impacts, such as a few stuck messages. So a quick recovery does not refute an impact that the experiment has seen.
  const isOver = (lossesEndMs ?? 0) > overMs - atMs + WATCH_MS - JUDGED_MS && data.missing === 0;
  return afterMs !== null && (isOver || afterMs >= WATCH_MS - JUDGED_MS)
    ? { how: "back", afterMs }
    : { how: "unknown", afterMs: WATCH_MS };
}
