/** Numbers for sentences: two digits, and a word. */
import { allDigitsText } from "../number-text.ts";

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
  return allDigitsText(count < 100 ? Math.round(count) : rounded);
}

/** "about 410 million", rounded as in findings. Counts below `FEW` are exact. */
export const approximateCountText = (count: number): string =>
  count < FEW ? roundedCountText(count) : `about ${roundedCountText(count)}`;
const FEW = 10;

const NUMBERS = "no one two three four five six seven eight nine ten eleven twelve".split(" ");
/** "seven", and digits from 13 on. */
export const numberWord = (count: number): string => NUMBERS[count] ?? roundedCountText(count);
