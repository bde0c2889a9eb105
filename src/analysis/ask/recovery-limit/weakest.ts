/**
 * Finds the system's weakest point: the fault or spike with the lowest *recovery limit*, which is the longest duration from which the
 * system still recovers by itself. Each *candidate* is a `DisturbanceRuns`, which simulates one fault or spike for any duration.
 *
 * The method is one bisection over the duration, on a logarithmic scale, for all candidates together:
 *
 *     the system recovers from all candidates   try a longer duration
 *     otherwise                                 drop the candidates from which it recovers, and try a shorter duration
 */
import { twoDigits } from "../../search/limit/boundary.ts";
import type { DisturbanceRuns } from "./disturbance-runs.ts";
import { lengthsOf } from "./recovery-limit.ts";

/** Number of runs to leave for finding the exact limit of the weakest candidate. */
const RESERVED_RUNS = 10;
/** The bisection ends when its bounds differ by this factor at most. */
const BOUNDS_RATIO_MAX = 1.5;
/** The factor on the scenario's traffic. */
const CURRENT_LOAD = 1;

/** The candidate with the lowest recovery limit; the earliest in a tie. Before comparing, it gives all candidates the scale of `first`. */
export async function weakestOf(
  first: DisturbanceRuns,
  others: readonly DisturbanceRuns[],
): Promise<DisturbanceRuns> {
  if (others.length === 0) return first;
  const isHealthyWithoutFault = await first.isWell();
  if (!isHealthyWithoutFault) return first;
  // That run has chosen the scale 1/k. Candidates are comparable only at the same scale.
  for (const other of others) other.k = first.k;
  return bisect(first, others);
}

async function bisect(first: DisturbanceRuns, others: readonly DisturbanceRuns[]): Promise<DisturbanceRuns> {
  let remaining = await withoutRecovery([first, ...others]);
  let { shortest: lowerMs, longest: upperMs } = lengthsOf(first.disturbance);
  while (remaining.length > 1) {
    const isPreciseEnough = upperMs / lowerMs <= BOUNDS_RATIO_MAX;
    const isOutOfRuns = first.runs.left - remaining.length < RESERVED_RUNS;
    if (isPreciseEnough || isOutOfRuns) break;
    const middleMs = twoDigits(Math.sqrt(lowerMs * upperMs));
    const weaker = await withoutRecovery(remaining, middleMs);
    if (weaker.length === 0) {
      lowerMs = middleMs;
    } else {
      upperMs = middleMs;
      remaining = weaker;
    }
  }
  return remaining[0] ?? first;
}

/** The candidates from which the system does not recover. Without a duration, each lasts as long as the search allows. */
async function withoutRecovery(
  candidates: readonly DisturbanceRuns[],
  durationMs?: number,
): Promise<DisturbanceRuns[]> {
  const hasRecovered = await Promise.all(
    candidates.map((candidate) =>
      candidate.recovers(CURRENT_LOAD, durationMs ?? lengthsOf(candidate.disturbance).longest),
    ),
  );
  return candidates.filter((_, i) => !hasRecovered[i]);
}
