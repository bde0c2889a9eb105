import type { FigureUnit } from "../figures/figure.ts";
import {
  countText,
  durationText,
  factorText,
  moneyText,
  percentText,
  rateText,
  sizeText,
} from "../number-text.ts";

const TEXTS: Readonly<Record<FigureUnit, (value: number, digits?: number) => string>> = {
  ms: durationText,
  share: percentText,
  "1/s": rateText,
  factor: factorText,
  fen: moneyText,
  B: sizeText,
  count: countText,
};

/** Enough digits for any written limit, too few to show the error of a binary fraction. */
const DIGITS_MAX = 10;

/** A limit with its unit and all its digits. */
export const writtenLimitText = (limit: number, unit: FigureUnit): string => TEXTS[unit](limit, DIGITS_MAX);

/** A figure with its unit and three digits. It gets more if it would otherwise look equal to one of `others`, such as its limit. */
export const figureText = (value: number, unit: FigureUnit, ...others: readonly (number | null)[]): string =>
  distinctText(3, value, unit, others);

/** Like `figureText`, but with two digits: a single run is no more precise. A share keeps three, so that it is not rounded up. */
export const roughFigureText = (
  value: number,
  unit: FigureUnit,
  ...others: readonly (number | null)[]
): string => distinctText(unit === "share" ? 3 : 2, value, unit, others);

export function distinctText(
  digitsMin: number,
  value: number,
  unit: FigureUnit,
  others: readonly (number | null)[],
): string {
  return TEXTS[unit](value, distinctDigits(digitsMin, value, unit, others));
}

/** The number of digits with which a value does not look equal to any of `others`. */
export function distinctDigits(
  digitsMin: number,
  value: number,
  unit: FigureUnit,
  others: readonly (number | null)[],
): number {
  const text = TEXTS[unit];
  const readsLike = (other: number | null, digits: number): boolean =>
    other !== null && other !== value && text(other, digits) === text(value, digits);
  const distinct = others.filter((other) => !readsLike(other, DIGITS_MAX));
  let digits = digitsMin;
  while (distinct.some((other) => readsLike(other, digits))) digits++;
  return digits;
}

/** A slice of time by its length: "second", "minute", "10 s". */
export function sliceText(ms: number): string {
  return { 1000: "second", 60000: "minute", 3600000: "hour" }[ms] ?? durationText(ms);
}

/** A difference: "+12.5 ms", "-0.2 points" for percentage points. */
export function changeText(change: number, unit: FigureUnit): string {
  return `${change < 0 ? "-" : change > 0 ? "+" : ""}${differenceText(Math.abs(change), unit)}`;
}

const differenceText = (size: number, unit: FigureUnit): string =>
  unit === "share"
    ? `${countText(100 * size)} points`.replace(/^1 points/, "1 point")
    : figureText(size, unit);

/** "+0.1 s to +0.3 s", or "-" if there was one run of each. */
export function changeIntervalText(low: number | null, high: number | null, unit: FigureUnit): string {
  return low === null || high === null ? "-" : `${changeText(low, unit)} to ${changeText(high, unit)}`;
}

/** "2.5 s to 2.6 s", or "2.5 s or more" if an end is unknown. */
export function intervalText(low: number | null, high: number | null, unit: FigureUnit, digits = 3): string {
  if (low === null) return high === null ? "-" : `up to ${TEXTS[unit](high, digits)}`;
  if (high === null) return `${TEXTS[unit](low, digits)} or more`;
  return `${distinctText(digits, low, unit, [high])} to ${distinctText(digits, high, unit, [low])}`;
}

/** "at most 3 s", "at least 99.9 %", or both, with all digits of the limit. */
export function limitText(
  max: number | null,
  min: number | null,
  unit: FigureUnit,
  [atLeast, atMost] = ["at least", "at most"],
): string {
  const least = min === null ? [] : [`${atLeast} ${writtenLimitText(min, unit)}`];
  const most = max === null ? [] : [`${atMost} ${writtenLimitText(max, unit)}`];
  return [...least, ...most].join(" and ");
}

/** A budget with a value: "availability of browse requests is 83.2 %; it must be at least 99.9 %". */
export function budgetText(
  { text, unit, max, min, isUnrecovered, isFromZero }: NamedLimit,
  value: number | null,
  digits = 3,
): string {
  const unknown = isFromZero ? "is infinite, because the metric rose from 0" : "has no data";
  const measured =
    value === null
      ? unknown
      : `is ${isUnrecovered ? "over " : ""}${distinctText(digits, value, unit, [max, min])}`;
  return `${text} ${measured}; it must be ${limitText(max, min, unit)}`;
}

interface NamedLimit {
  readonly text: string;
  readonly unit: FigureUnit;
  readonly max: number | null;
  readonly min: number | null;
  readonly isFromZero?: true | undefined;
  readonly isUnrecovered?: true | undefined;
}

/** The margin in JUnit messages, as a share of the limit: "17 % within", "226 % beyond". A limit of 0 has no shares. */
export function marginText({
  margin,
  max,
  min,
}: Readonly<Record<"margin" | "max" | "min", number | null>>): string {
  if (margin === null || (max ?? min) === 0) return "-";
  return `${sizeOfPercent(margin)} ${margin < 0 ? "beyond" : "within"}`;
}

/** Distance of a figure from its nearest limit: "24 s to spare", "68.5 points too low". */
export function distanceText(
  value: number,
  max: number | null,
  min: number | null,
  unit: FigureUnit,
): string {
  const below = (max ?? Number.POSITIVE_INFINITY) - value;
  const above = value - (min ?? Number.NEGATIVE_INFINITY);
  const distance = Math.min(below, above);
  if (distance === 0) return "-";
  return `${differenceText(Math.abs(distance), unit)} ${distance > 0 ? "to spare" : below < 0 ? "too high" : "too low"}`;
}

/** A relative change with its sign: "+12 %", "-0.3 %", "+<0.1 %". */
export function signedPercentText(share: number | null): string {
  return share === null ? "-" : `${share < 0 ? "-" : "+"}${sizeOfPercent(share)}`;
}

function sizeOfPercent(share: number): string {
  const percent = Math.abs(100 * share);
  const text =
    percent >= 10 ? percent.toFixed(0) : percent >= 0.1 ? percent.toFixed(1) : percent === 0 ? "0" : "<0.1";
  return `${text} %`;
}

/** A change relative to the earlier value: "+12 %", "2.5 x" from twice on, "from 0" if it was 0. */
export function relativeText(change: number | null): string {
  if (change === null) return "from 0";
  return change >= 1 ? timesText(1 + change) : signedPercentText(change);
}

/** "1.2 x" */
export function timesText(factor: number): string {
  return `${factorText(factor)} x`;
}
