import { type Clock, DAY_MS, parseMoment, printMoment } from "./clock.ts";
import { plainDecimal } from "./decimal.ts";
import {
  duration,
  isQuantity,
  type NotAQuantity,
  quantityOfMany,
  scale,
  type Unit,
  unitOfBoth,
} from "./unit.ts";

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
  /** By default, a step is written like a value. */
  readStep?(text: string): number;
  write(value: number): string;
  whole: boolean;
}

/**
 * Reads "30..60", "30..60:10" (in steps of 10), "10Gbps..100Gbps", "500/s..2k/s", "20:01..20:05:30s".
 *
 * @param unit the unit of the varied key; without it, the ends decide
 * @returns undefined if the text is no range, or the reason why the range is invalid
 */
export function parseRange(text: string, unit?: Unit<number>): Range | { why: string } | undefined {
  const times = TIMES.exec(text);
  const match = times ?? /^(.+?)\.\.([^:]+)(?::(.+))?$/.exec(text);
  if (match === null) return undefined;
  const [, from = "", to = "", stepText] = match;
  const notation = times === null ? notationOf(from, to, stepText, unit) : timesOfDay(from);
  if (notation === undefined) return { why: `${from} and ${to} are not two quantities of the same unit` };
  const low = notation.read(from);
  const high = notation.read(to);
  if (!(low < high)) return { why: `${from} is not below ${to}` };
  const grid = gridOf(stepText, from, notation, unit);
  if ("why" in grid) return grid;

  const { step, whole } = grid;
  const digits = step === undefined && !whole ? digitsBetween(low, high) : DIGITS_MAX;
  const isEnd = (value: number, end: number) => Math.abs(value - end) <= ROUNDING_ERROR * high;
  const textOf = (value: number): string => {
    if (isEnd(value, low)) return from;
    if (isEnd(value, high)) return to;
    const rounded = Number(value.toPrecision(digits));
    return asCount(notation.write(rounded), unit);
  };
  return { low, high, step, whole, text: textOf };
}

/** Reads the step of a range. Whole ends need a whole step, unless the key is known to take fractions, as in "1..2:0.5". */
function gridOf(
  stepText: string | undefined,
  from: string,
  { read, readStep = read, whole: hasWholeEnds }: Notation,
  keyUnit: Unit<number> | undefined,
): Pick<Range, "step" | "whole"> | { why: string } {
  if (stepText === undefined) return { step: undefined, whole: hasWholeEnds };
  const step = readStep(stepText);
  if (!(step > 0)) return { why: `${stepText} is not a step above zero, in the unit of ${from}` };
  if (Number.isInteger(step)) return { step, whole: hasWholeEnds };
  const keyTakesStep = keyUnit !== undefined && isValid(stepText, keyUnit);
  if (hasWholeEnds && !keyTakesStep) return { why: `${stepText} is not a whole number, as the ends are` };
  return { step, whole: false };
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

const TIME = String.raw`\d{1,2}:\d\d(?::\d\d(?:\.\d+)?)?`;
const TIMES = new RegExp(String.raw`^(${TIME})\.\.(${TIME})(?::(.+))?$`);

const numberOf = (value: number | NotAQuantity): number => (isQuantity(value) ? value : Number.NaN);
const isValid = (text: string, unit: Unit<number>): boolean => isQuantity(unit.parse(text));

/** Rounds a number such as 2.74805k, if its key takes only whole numbers. */
function asCount(text: string, unit: Unit<number> | undefined): string {
  const value = quantityOfMany.parse(text);
  return unit === undefined || isValid(text, unit) || !isQuantity(value) ? text : String(Math.round(value));
}

/** Times as ms since the midnight before `from`. An earlier time of day is on the next day, if that is nearer. */
function timesOfDay(from: string): Notation {
  const day: Clock = { originMs: 0, lengthMs: DAY_MS };
  const msOf = (text: string) => numberOf(parseMoment(text, day));
  return {
    read: (text) => msOf(text) + (msOf(from) - msOf(text) > DAY_MS / 2 ? DAY_MS : 0),
    readStep: (text) => numberOf(duration.parse(text)),
    write: (value) => printMoment(Math.round(value), day),
    whole: false,
  };
}

/** If ends and step have the same suffix, values keep it. Otherwise their unit converts them; undefined if they have none in common. */
function notationOf(
  from: string,
  to: string,
  step: string | undefined,
  keyUnit: Unit<number> | undefined,
): Notation | undefined {
  const low = QUANTITY.exec(from);
  const high = QUANTITY.exec(to);
  if (low === null || high === null) return undefined;
  const [, lowNumber, suffix = ""] = low;
  const [, highNumber, highSuffix] = high;
  const fitsKey = keyUnit !== undefined && isValid(from, keyUnit) && isValid(to, keyUnit);
  const unit = fitsKey ? keyUnit : unitOfBoth(from, to);
  const stepSuffix = step === undefined ? suffix : QUANTITY.exec(step)?.[2];
  const mustConvertStep = unit !== undefined && stepSuffix !== suffix;
  const hasWholeEnds = !`${lowNumber}${highNumber}`.includes(".");
  if (suffix === highSuffix && !mustConvertStep) return sameSuffix(suffix, hasWholeEnds);
  if (unit === undefined) return undefined;
  const read = (text: string) => numberOf(unit.parse(text));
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
