/** Numbers for sentences: two digits, and a word. */
import { wholeText } from "./number-text.ts";

const SIZES = [
  [1e12, "trillion"],
  [1e9, "billion"],
  [1e6, "million"],
] as const;

/** "2.8 billion", "32 million", "41,000", "7". */
export const roundedCountText = (count: number): string => countWithDigits(count, 2);

/** "11,400", "2.84 billion" */
export function countWithDigits(count: number, digits: number): string {
  const rounded = Number(count.toPrecision(digits));
  const size = SIZES.find(([from]) => rounded >= from);
  if (size !== undefined) return `${Number((rounded / size[0]).toPrecision(digits))} ${size[1]}`;
  return wholeText(count < 100 ? Math.round(count) : rounded);
}

/** Denominators that a reader can picture. Shares near 0 or 1 are in hundredths. */
const WHOLES = [2, 3, 4, 5, 6, 7, 8, 9, 10];
/** For other denominators only one part, or all but one, is easy to picture: not 3 in 7. */
const IN_PARTS = [5, 10];
const EDGE = 0.08;
/** Penalty for each part more in the denominator. */
const PLAIN = 0.004;

/** "7 in 8", "2 in 3", "98 in 100": a share within 6 percentage points. */
export function fractionText(share: number): string {
  if (share > 0 && share < 0.015) return `1 in ${roundedCountText(1 / share)}`;
  if (Math.min(share, 1 - share) < EDGE) return `${Math.round(100 * share)} in 100`;
  const [best] = WHOLES.map((whole) => {
    const near = Math.min(whole - 1, Math.max(1, Math.round(share * whole)));
    const part = IN_PARTS.includes(whole) ? near : share < 0.5 ? 1 : whole - 1;
    return { part, whole, cost: Math.abs(part / whole - share) + PLAIN * whole };
  }).sort((a, b) => a.cost - b.cost);
  return `${best?.part} in ${best?.whole}`;
}

/** "about 410 million", rounded as in findings. Counts below `FEW` are exact. */
export const approximateCountText = (count: number): string =>
  count < FEW ? roundedCountText(count) : `about ${roundedCountText(count)}`;
const FEW = 10;

const NUMBERS = "no one two three four five six seven eight nine ten eleven twelve".split(" ");
/** "seven", and digits from 13 on. */
export const numberWord = (count: number): string => NUMBERS[count] ?? roundedCountText(count);
