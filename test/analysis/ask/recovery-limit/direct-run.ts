import type { Disturbance } from "../../../../src/analysis/search/disturbance.ts";
import { runOf } from "../../../../src/analysis/search/disturbance.ts";
import type { Result } from "../../../../src/result/result.ts";
import { coreStepsOf } from "../../../../src/result/steps.ts";
import { run } from "../../../../src/run/run.ts";
import type { Scenario } from "../../../../src/scenario/scenario.ts";

type Step = ReturnType<typeof coreStepsOf>[number];

const WINDOW_MS = 10_000;
const MINUTE_MS = 60_000;
/** The last half hour of the run decides. */
const STEADY_MS = 30 * MINUTE_MS;
/** Standard deviations by which a window may have fewer responses than usual. */
const SIGMAS = 5;
/** Share by which a window may always have fewer responses than usual. */
const FEWER = 0.02;

/**
 * Whether a system recovers from a disturbance, seen from outside: a whole run, without anything that ends it early, and the answers of each 10 s
 * in its last half hour compared with those before the disturbance.
 *
 * @param afterMs how long the run continues after the disturbance
 */
export async function recoversDirectly(
  scenario: Scenario,
  disturbance: Disturbance,
  lastsMs: number,
  { seed, k = 1, afterMs = 60 * MINUTE_MS }: { seed: string; k?: number; afterMs?: number },
): Promise<boolean> {
  const {
    scenario: changed,
    fromMs,
    disturbance: times,
  } = runOf(scenario, disturbance, 1, lastsMs, STEADY_MS);
  const toMs = Math.ceil((times.overMs + afterMs) / WINDOW_MS) * WINDOW_MS;
  const result = await run(changed, { seed, k, fromMs, toMs });
  return coreStepsOf(result).every((step) => {
    const before = answersIn(result, step, fromMs, times.atMs);
    const usual = before.reduce((sum, count) => sum + count, 0) / before.length;
    const least = (1 - FEWER) * usual - SIGMAS * Math.sqrt(k * usual);
    // A rare kind of request has too few answers in 10 s, but not in half an hour.
    const last = answersIn(result, step, toMs - STEADY_MS, toMs);
    const all = last.reduce((sum, count) => sum + count, 0);
    const enough = (1 - FEWER) * usual * last.length - SIGMAS * Math.sqrt(k * usual * last.length);
    return all >= enough && last.every((count) => count >= least);
  });
}

/** Requests of a kind that were answered in each window, in real-world units. */
function answersIn(result: Result, step: Step, fromMs: number, toMs: number): number[] {
  const { stepWindowMs, steps, fromMs: startMs } = result.series;
  const each = WINDOW_MS / stepWindowMs;
  const { full, degraded } = steps[step];
  return Array.from({ length: Math.floor((toMs - fromMs) / WINDOW_MS) }, (_, i) => {
    const first = Math.round((fromMs - startMs) / stepWindowMs) + i * each;
    const inWindow = (all: readonly number[]) => all.slice(first, first + each).reduce((a, b) => a + b, 0);
    return inWindow(full) + inWindow(degraded);
  });
}
