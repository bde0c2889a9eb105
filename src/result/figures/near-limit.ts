/** Whether the error of a coarse scale could decide a budget. docs/explanation/accuracy-scale.md has the study behind the factor. */
import type { FigureUnit } from "./figure.ts";

/** A met budget is close if its metric is within this factor of the limit. */
export const CLOSE_FACTOR = 1.5;

interface Limits {
  readonly unit: FigureUnit;
  readonly max: number | null;
  readonly min: number | null;
}

/** Whether a value is beyond a limit, or within `CLOSE_FACTOR` of it. */
export function isNearLimit(value: number, { unit, max, min }: Limits): boolean {
  if (max !== null && CLOSE_FACTOR * value > max) return true;
  if (min === null) return false;
  // An availability is always near its minimum, so its share of errors is compared.
  const isAvailability = unit === "share" && min >= 0.5;
  return isAvailability ? CLOSE_FACTOR * (1 - value) > 1 - min : value < CLOSE_FACTOR * min;
}
