import type { IncreaseLimits } from "../../result/compare/increase-limits.ts";

/** The parts of a budget that a verdict needs: its name, its limits, and the confidence. */
export interface Limit extends IncreaseLimits {
  id: string;
  /** A figure equal to its limit passes. */
  max?: number | undefined;
  min?: number | undefined;
  /** Whether a missed budget is an error or a warning; `off` is not judged. */
  severity: "error" | "warn" | "off";
  /** 0.5 to 1. */
  confidence: number;
  /** The id of the standard figure that measures the same, if there is one. */
  inEveryRun?: string | undefined;
}

/** How many limits a budget has. All limits of a scenario share the risk of a false fail. */
export function limitCount({ max, min }: Limit): number {
  return (max === undefined ? 0 : 1) + (min === undefined ? 0 : 1);
}

/** Whether a check can judge it without a baseline. */
export function isJudged({ severity, max, min }: Limit): boolean {
  return severity !== "off" && (max !== undefined || min !== undefined);
}

/** Minimum number of replications for a verdict. With fewer, their scatter is unknown. */
export const REPLICATIONS_MIN = 5;

/** The default schedule: the numbers of replications after which budgets are evaluated. */
export const LOOKS: readonly number[] = [5, 10, 20];

/** The first of the further looks, which only cheap runs get. Each of the others has twice the seeds of the one before. */
export const FURTHER_LOOK = 40;

/** Number of events in all runs together, below which a check takes a further look. They take about a minute. */
const EVENTS_MAX = 6e7;

/** Even a tiny run takes time, so no look has more seeds. */
const LAST_LOOK = 640;

/** The default schedule for runs with this number of events. It does not depend on the clock, so that verdicts are reproducible. */
export function looksFor(events: number): number[] {
  const looks = [...LOOKS];
  for (let seeds = FURTHER_LOOK; seeds <= LAST_LOOK && seeds * events < EVENTS_MAX; seeds *= 2)
    looks.push(seeds);
  return looks;
}

/** A schedule that ends at this number of seeds at the latest. */
export const looksUpTo = (looks: readonly number[], seedsMax: number): number[] => [
  ...new Set(looks.map((seeds) => Math.min(seeds, seedsMax))),
];

/** Half of the risk is held back, because intervals from few and skewed replications are wrong more often than they say. */
const HELD_BACK = 2;

/**
 * The probability with which a bound may be wrong at one look. This is a group-sequential test with equal shares (Bonferroni): a
 * missed budget passes at any look in at most 1 - confidence of all checks.
 */
export function alphaOf(confidence: number, looks: number, limits = 1): number {
  return (1 - confidence) / HELD_BACK / looks / limits;
}

/**
 * Like `alphaOf`, for the look at this number of seeds. All further looks together get the share of one usual look, so that they do not
 * delay an early verdict. Each takes half of what is left, and the last takes the rest.
 */
export function alphaAt(
  confidence: number,
  seeds: number,
  usual: readonly number[],
  further: readonly number[],
): number {
  const alpha = alphaOf(confidence, usual.length + Math.min(1, further.length));
  return alpha / 2 ** further.slice(0, -1).filter((look) => look <= seeds).length;
}
