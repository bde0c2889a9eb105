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

/** The smallest round denominator for a share: 0.02 is 2 in 100, 0.005 is 5 in 1,000, 0.0025 is 1 in 400. */
export function wholeOf(share: number): number {
  const isWhole = (count: number) => Math.abs(count - Math.round(count)) < 1e-6 * count;
  if (share >= 0.01 && isWhole(100 * share)) return 100;
  if (isWhole(1000 * share)) return 1000;
  const others = 1 / share;
  if (isWhole(others)) return Math.round(others);
  for (let of = 1000; of < 1e9; of *= 10) if (isWhole(of * share)) return of;
  return 100;
}

/** "11 in 1,000", "2.4 in 100", with more digits if it would otherwise look equal to the limit. */
export function partsText(share: number, of: number, limit = share): string {
  const text = (value: number, digits: number) => {
    const parts = value * of;
    const rounded = digits === 2 && parts >= 10 ? Math.round(parts) : Number(parts.toPrecision(digits));
    return `${rounded} in ${wholeText(of)}`;
  };
  let digits = 2;
  while (digits < 10 && share !== limit && text(share, digits) === text(limit, digits)) digits++;
  return text(share, digits);
}

const NUMBERS = "no one two three four five six seven eight nine ten eleven twelve".split(" ");
/** "seven", and digits from 13 on. */
export const numberWord = (count: number): string => NUMBERS[count] ?? roundedCountText(count);
