import { plainDecimal } from "./decimal.ts";
import { isQuantity, scale, unitOfBoth } from "./unit.ts";

/** A range of values, in the notation of the scenario file. */
export interface Range {
  low: number;
  high: number;
  /** Distance between two values of a grid; undefined if the range has none. */
  step: number | undefined;
  /** Whether both ends are whole numbers without a unit, so that all values between them are whole, too. */
  whole: boolean;
  /** Returns a value as `--set` takes it; the ends exactly as typed. */
  text(value: number): string;
}

/** How to read and write the values of a range. */
interface Notation {
  read(text: string): number;
  write(value: number): string;
  whole: boolean;
}

/**
 * Reads "30..60", "30..60:10" (in steps of 10), "10Gbps..100Gbps", "500/s..2k/s".
 *
 * @returns undefined if the text is no range, or the reason why the range is invalid
 */
export function parseRange(text: string): Range | { why: string } | undefined {
  const match = /^(.+?)\.\.([^:]+)(?::(.+))?$/.exec(text);
  if (match === null) return undefined;
  const [, from = "", to = "", stepText] = match;
  const notation = notationOf(from, to);
  if (notation === undefined) return { why: `${from} and ${to} are not two quantities of the same unit` };
  const { read, write, whole } = notation;
  const low = read(from);
  const high = read(to);
  if (!(low < high)) return { why: `${from} is not below ${to}` };
  const step = stepText === undefined ? undefined : read(stepText);
  if (step !== undefined && !(step > 0))
    return { why: `${stepText} is not a step above zero, in the unit of ${from}` };
  if (step !== undefined && whole && !Number.isInteger(step))
    return { why: `${stepText} is not a whole number, as the ends are` };
  const digits = step === undefined && !whole ? digitsBetween(low, high) : DIGITS_MAX;
  const isEnd = (value: number, end: number) => Math.abs(value - end) <= ROUNDING_ERROR * high;
  return {
    low,
    high,
    step,
    whole,
    text: (value) => {
      if (isEnd(value, low)) return from;
      return isEnd(value, high) ? to : write(Number(value.toPrecision(digits)));
    },
  };
}

/** Relative error that a sum of steps may have at the end of a range. */
const ROUNDING_ERROR = 1e-14;
/** Digits of a value between two round ends. */
const DIGITS = 6;
/** Digits of a value on a step. Further digits are only rounding errors. */
const DIGITS_MAX = 12;

/** If the ends are close, as 99.999% and 100%, the values between them need more digits. */
function digitsBetween(low: number, high: number): number {
  return Math.min(DIGITS_MAX, DIGITS + Math.floor(Math.log10(high / (high - low))));
}

const QUANTITY = /^(\d+(?:\.\d+)?)(.*)$/s;

function notationOf(from: string, to: string): Notation | undefined {
  const low = QUANTITY.exec(from);
  const high = QUANTITY.exec(to);
  if (low === null || high === null) return undefined;
  if (low[2] === high[2]) return sameSuffix(low[2] ?? "", !/\./.test(`${low[1]}${high[1]}`));
  const unit = unitOfBoth(from, to);
  if (unit === undefined) return undefined;
  const read = (text: string) => {
    const value = unit.parse(text);
    return isQuantity(value) ? value : Number.NaN;
  };
  // A scale is read as the k of 1/k, but 1/319 is less than 1/35.
  if (unit === scale)
    return {
      read: (text) => 1 / read(text),
      write: (value) => scale.print(Math.round(1 / value)),
      whole: false,
    };
  return { read, write: (value) => unit.print(value) || unit.print(Math.round(value)), whole: false };
}

function sameSuffix(suffix: string, wholeEnds: boolean): Notation {
  return {
    read: (text) => {
      const quantity = QUANTITY.exec(text);
      return quantity?.[2] === suffix ? Number(quantity[1]) : Number.NaN;
    },
    write: (value) => `${plainDecimal(value)}${suffix}`,
    whole: suffix === "" && wholeEnds,
  };
}
