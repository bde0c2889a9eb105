import { type Edge, halve } from "../limit/edge.ts";
import type { TroubleRuns } from "./trouble-runs.ts";

const SECOND_MS = 1000;
/** The shortest and the longest trouble that are tried, unless the scenario's own is longer. */
export const SHORTEST_MS = SECOND_MS;
const LONGEST_MS = 300 * SECOND_MS;
/** The search ends when two durations differ by at most this factor. */
const CLOSE = 1.12;
/** Factor between the limit that was found and the durations that are checked on both sides, because chance moves the limit. */
const BESIDE = 1.1;
/** Indexes of the seeds of the checks. The search uses the first seed. */
const CHECK_SEEDS = [1, 2];

/** The shortest and the longest duration to try [ms]. */
export function lengthsOf({ kind, lastsMs }: TroubleRuns["disturbance"]) {
  // A rush of a second has no effect.
  const shortest = kind === "rush" ? Math.max(SHORTEST_MS, lastsMs / 16) : SHORTEST_MS;
  return { shortest, longest: Math.max(LONGEST_MS, 2 * lastsMs) };
}

/** The scenario's own duration, if it is among those that are tried [ms]. */
export const ownLengthOf = (disturbance: TroubleRuns["disturbance"]): number =>
  Math.max(lengthsOf(disturbance).shortest, disturbance.lastsMs);

/** Finds the longest trouble that the system recovers from at today's load, and the shortest that it does not. */
export async function recoveryLimit(runs: TroubleRuns): Promise<Edge> {
  const { disturbance } = runs;
  const { shortest, longest } = lengthsOf(disturbance);
  const recovers = (lastsMs: number) => runs.recovers(1, lastsMs);
  const own = ownLengthOf(disturbance);
  // A system may recover from a long trouble, but not from a shorter one: its restarts may then be out of step.
  const isOwnBack = await recovers(own);
  if (isOwnBack && (await recovers(longest))) return { holds: longest, fails: null };
  if (!isOwnBack && (own === shortest || !(await recovers(shortest))))
    return { holds: null, fails: shortest };
  const ends = isOwnBack ? { holds: own, fails: longest } : { holds: shortest, fails: own };
  return halve(ends, CLOSE, recovers);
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

/** Checks a limit with two seeds on each side. */
export async function checkLimit(runs: TroubleRuns, { holds, fails }: Edge): Promise<CheckedLimit> {
  const { shortest, longest } = lengthsOf(runs.disturbance);
  const below = holds === null ? null : fails === null ? holds : rounded(Math.max(shortest, holds / BESIDE));
  const above = fails === null ? null : holds === null ? fails : rounded(Math.min(longest, fails * BESIDE));
  const outcomesAt = (lastsMs: number | null) =>
    Promise.all((lastsMs === null ? [] : CHECK_SEEDS).map((seed) => runs.checked(1, lastsMs ?? 0, [], seed)));
  const [ofBelow, ofAbove] = [await outcomesAt(below), await outcomesAt(above)];
  const isBelowSure = ofBelow.every(({ how }) => how === "back");
  return {
    ...{ below, above, isBelowSure },
    isAboveSure: ofAbove.every(({ how }) => how === "down"),
    backAfterMs:
      below === null || !isBelowSure ? null : Math.max(...ofBelow.map(({ afterMs }) => afterMs ?? 0)),
  };
}

/** Two digits: the limit is not known more exactly. */
const rounded = (ms: number): number => Number(ms.toPrecision(2));
