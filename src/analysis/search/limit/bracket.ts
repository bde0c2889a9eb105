import { tQuantile } from "../../../stats/student.ts";
import { jackknifeError } from "../../check/bounds.ts";
import { crossing, isExcessKnown, type Judged } from "../../experiment/excess.ts";
import type { SearchRuns } from "./tested.ts";

/** Two neighbouring values between which the first budget breaks, and the estimated limit. */
export interface Bracket {
  good: number;
  bad: number;
  /** The estimated limit, its standard error and 95 % interval; without an error if a figure is missing, or leaps between the values. */
  at: number;
  error: number | undefined;
  low: number;
  high: number;
  /** The budget that breaks first. */
  first: string | undefined;
  /** Number of seeds at both values. */
  seeds: number;
}

/** Error probability of each bound of the interval. */
const ALPHA = 0.025;
/** A figure that grows by this factor between the two values, as a logarithm, leaps: the limit may be anywhere between them. */
const LEAP = Math.log(20);

/**
 * Estimates the limit between a value at which all budgets hold and one at which a budget breaks. Both use the same seeds, so the limit is more
 * precise than the figures. Its error is the jackknife's over seeds.
 */
export function bracketOf(tested: SearchRuns, good: number, bad: number): Bracket {
  const seeds = Math.min(tested.replications(good).length, tested.replications(bad).length);
  const broken = tested.binding.filter(
    (judged) =>
      tested.reading(judged, bad, seeds).excess.plain > 0 &&
      tested.reading(judged, good, seeds).excess.plain <= 0,
  );
  // Budgets without a figure count only if no other budget breaks.
  const seen = broken.filter((judged) => isExcessKnown(tested.reading(judged, bad, seeds).excess));
  const breaking = seen.length > 0 ? seen : broken;
  const whole = firstOf(tested, breaking, good, bad, seeds);
  const common = { good, bad, at: whole.x, first: whole.id, seeds };
  if (breaking.length === 0 || leapsBetween(tested, breaking, good, bad, seeds) || seeds < 2)
    return { ...common, error: undefined, low: Math.min(good, bad), high: Math.max(good, bad) };
  const without = Array.from(
    { length: seeds },
    (_, seed) => firstOf(tested, breaking, good, bad, seeds, seed).x,
  );
  const error = jackknifeError(without);
  const half = tQuantile(1 - ALPHA, seeds - 1) * error;
  return { ...common, error, low: whole.x - half, high: whole.x + half };
}

/** Whether the figure of any of these budgets leaps between two values, or is unknown at one. */
function leapsBetween(
  tested: SearchRuns,
  budgets: readonly Judged[],
  good: number,
  bad: number,
  seeds?: number,
): boolean {
  const logAt = (judged: Judged, x: number) => tested.reading(judged, x, seeds).excess.log;
  return !budgets.every((judged) => logAt(judged, bad) - logAt(judged, good) < LEAP);
}

function firstOf(
  tested: SearchRuns,
  breaking: readonly Judged[],
  good: number,
  bad: number,
  seeds: number,
  without?: number,
): { x: number; id: string | undefined } {
  const way = Math.sign(bad - good);
  const [first] = breaking
    .map((judged) => ({
      id: judged.id,
      x: crossing(tested.reading(judged, good, seeds, without), tested.reading(judged, bad, seeds, without)),
    }))
    .sort((a, b) => way * (a.x - b.x));
  return first ?? { x: (good + bad) / 2, id: undefined };
}
