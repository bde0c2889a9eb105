/** Numbers as a scenario file writes them. */
import type { Dice } from "./dice.ts";
import type { Section } from "./outline.ts";

export const whole = (count: number): number => Math.max(1, Math.round(count));
export const perSecond = (rateRps: number): string => `${Math.round(rateRps)}/s`;
export const percent = (share: number): string => `${Math.round(100 * share)}%`;

export const milliseconds = (timeMs: number): string => `${Number(timeMs.toPrecision(3))}ms`;

/** The mean of a lognormal time whose p99 is four times its median, in medians. */
const LOGNORMAL_MEAN = 1.195;

/** A constant, exponential or lognormal time. */
export function randomTime({ pick }: Dice, meanMs: number): string | Section {
  const medianMs = meanMs / LOGNORMAL_MEAN;
  return pick(
    milliseconds(meanMs),
    { exponential: milliseconds(meanMs) },
    { lognormal: { median: milliseconds(medianMs), p99: milliseconds(4 * medianMs) } },
  );
}
