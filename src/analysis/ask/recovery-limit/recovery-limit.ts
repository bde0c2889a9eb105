import { mayRetryUnderStress } from "../../../findings/run/caveat.ts";
import type { Recovery } from "../../../result/figures/figure.ts";
import { SEEDS_AT_LIMIT, SEEDS_MAX } from "../../search/base-run.ts";
import { type Boundary, halve, twoDigits } from "../../search/limit/boundary.ts";
import type { DisturbanceRuns } from "./disturbance-runs.ts";

const SECOND_MS = 1000;
/** The shortest and the longest disturbance that are tried, unless the scenario's own is longer. */
export const SHORTEST_MS = SECOND_MS;
const LONGEST_MS = 300 * SECOND_MS;
/** The search ends when two durations differ by at most this factor. */
const BRACKET_RATIO_MAX = 1.12;
/** Factors between the limit that was found and the durations that are checked on both sides, because chance moves the limit. */
const BESIDE = [1.1, 2.2] as const;
/** Indexes of the seeds of the checks. The search uses the first seed. */
const CHECK_SEEDS = [1, 2];

/** The shortest and the longest duration to try [ms]. */
export function lengthsOf({ kind, lastsMs }: DisturbanceRuns["disturbance"]) {
  // A spike of a second has no effect.
  const shortest = kind === "rush" ? Math.max(SHORTEST_MS, lastsMs / 16) : SHORTEST_MS;
  return { shortest, longest: Math.max(LONGEST_MS, 2 * lastsMs) };
}

/** The scenario's own duration, if it is among those that are tried [ms]. */
export const ownLengthOf = (disturbance: DisturbanceRuns["disturbance"]): number =>
  Math.max(lengthsOf(disturbance).shortest, disturbance.lastsMs);

/** Finds the longest disturbance that the system recovers from at today's load, and the shortest that it does not. */
export async function recoveryLimit(runs: DisturbanceRuns): Promise<Boundary> {
  const { disturbance } = runs;
  const { shortest, longest } = lengthsOf(disturbance);
  const recovers = (lastsMs: number) => runs.recovers(1, lastsMs);
  const own = ownLengthOf(disturbance);
  // A system may recover from a long disturbance, but not from a shorter one: its restarts may then be out of step.
  const isOwnBack = await recovers(own);
  if (isOwnBack && (await recovers(longest))) return { holds: longest, fails: null };
  if (!isOwnBack && (own === shortest || !(await recovers(shortest))))
    return { holds: null, fails: shortest };
  const ends = isOwnBack ? { holds: own, fails: longest } : { holds: shortest, fails: own };
  return halve(ends, BRACKET_RATIO_MAX, recovers);
}

/** A limit after runs on both sides of it, with other seeds, at the scenario's own scale, and watched for the whole time. */
export interface CheckedLimit {
  /** The durations that were checked [ms]; null if there is none on this side. */
  readonly below: number | null;
  readonly above: number | null;
  /** Whether all runs below recovered, and all runs above stayed down. */
  readonly isBelowSure: boolean;
  readonly isAboveSure: boolean;
  /** Longest time until a run below had recovered [ms]. */
  readonly backAfterMs: number | null;
}

/** Checks a limit with two seeds on each side, and the safe side with further seeds. */
export async function checkLimit(runs: DisturbanceRuns, { holds, fails }: Boundary): Promise<CheckedLimit> {
  const below = await checkedSide(runs, holds, fails === null ? [1] : BESIDE.map((by) => 1 / by), "back");
  const ownMs = ownLengthOf(runs.disturbance);
  // Even the shortest duration may be right at the limit. Its margin ends at the scenario's own duration, which needs a verdict.
  const margins = holds === null ? [Math.min(BESIDE[0], ownMs / (fails ?? ownMs))] : BESIDE;
  const above = await checkedSide(runs, fails, margins, "down");
  // A shorter spike is steeper, and may leave more to recover from.
  const own = below.isSure && ownMs < (below.lastsMs ?? 0) ? [await runs.recovery(1, ownMs)] : [];
  return {
    below: below.lastsMs,
    isBelowSure: below.isSure,
    above: above.lastsMs,
    isAboveSure: above.isSure,
    backAfterMs:
      below.lastsMs === null || !below.isSure
        ? null
        : Math.max(...[...below.outcomes, ...own].map(({ afterMs }) => afterMs ?? 0)),
  };
}

/** Moves away from one end of a limit until all seeds have the expected outcome. */
async function checkedSide(
  runs: DisturbanceRuns,
  endMs: number | null,
  factors: readonly number[],
  how: Recovery["how"],
) {
  const { shortest, longest } = lengthsOf(runs.disturbance);
  let found = { lastsMs: endMs, isSure: true, outcomes: [] as Recovery[] };
  for (const factor of endMs === null ? [] : factors) {
    const lastsMs = twoDigits(Math.min(longest, Math.max(shortest, factor * (endMs ?? 0))));
    const outcomes = await Promise.all(CHECK_SEEDS.map((seed) => runs.checked(1, lastsMs, [], seed)));
    found = { lastsMs, outcomes, isSure: outcomes.every((outcome) => outcome.how === how) };
    if (found.isSure && how === "back")
      found.isSure = factor < 1 ? await alwaysRecovers(runs, lastsMs) : !(await mayStayDown(runs, lastsMs));
    if (found.isSure) break;
  }
  return found;
}

/** With retries, a system that has recovered from the longest disturbance in some runs may stay down in others. */
export const mayStayDown = async (runs: DisturbanceRuns, lastsMs: number): Promise<boolean> =>
  mayRetryUnderStress(await runs.trials.result()) &&
  (await runs.isSmall()) &&
  !(await alwaysRecovers(runs, lastsMs));

/** Tries further seeds with the short runs of the search. Two seeds often miss that a third of the runs stay down. */
async function alwaysRecovers(runs: DisturbanceRuns, lastsMs: number): Promise<boolean> {
  const { trials } = runs;
  if (!trials.hasRunsToSpare) return true;
  const seeds = (await runs.ownRun(0, 1)).isShort ? SEEDS_MAX : SEEDS_AT_LIMIT;
  for (let seed = 1 + CHECK_SEEDS.length; seed < Math.min(seeds, trials.setup.seeds.length); seed++)
    if ((await runs.recovery(1, lastsMs, { seed })).how !== "back") return false;
  return true;
}
