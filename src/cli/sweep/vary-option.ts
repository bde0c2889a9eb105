import { type Axis, parseAxis } from "../../analysis/sweep/axis.ts";
import { type Design, type PointValues, pointsOf } from "../../analysis/sweep/design.ts";
import type { Range } from "../../scenario/units/range.ts";
import { type Arguments, countOption, listOption } from "../command.ts";
import { InputError } from "../input-error.ts";

/** The axes given by --vary. @throws InputError with all their problems */
export function varyOptions(args: Arguments): Axis[] {
  const texts = listOption(args, "vary");
  if (texts.length === 0) throw new InputError("--vary: it is missing, expected --vary path=values");
  const axes: Axis[] = [];
  const problems: string[] = [];
  for (const text of texts) {
    try {
      const axis = parseAxis(text);
      if (axes.some(({ path }) => path === axis.path)) problems.push(`--vary: ${axis.path} is given twice`);
      axes.push(axis);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      problems.push(`--vary: ${error.message}`);
    }
  }
  if (problems.length > 0) throw new InputError(problems.join("\n"));
  return axes;
}

/** The points of the axes: chosen by --list or --random, otherwise all combinations of values. */
export function designPoints(args: Arguments, axes: readonly Axis[], seed: string): PointValues[] {
  const random = countOption(args, "random");
  if (random !== undefined && args.list === true)
    throw new InputError("--list, --random: use only one of them");
  const design: Design =
    random !== undefined
      ? { kind: "random", points: random, seed }
      : { kind: args.list === true ? "list" : "grid" };
  try {
    return pointsOf(axes, design);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new InputError(`--vary: ${error.message}`);
  }
}

/** A key that a search varies, and its range. */
export interface VariedKey {
  path: string;
  range: Range;
  axis: Axis;
  /** The lowest and the highest value, as text for --set. */
  ends: [string, string];
}

/** Keys that a search cannot vary, and the reason for the message. */
const FIXED: readonly (readonly [path: RegExp, why: string])[] = [
  [/^budgets\./, "the search looks for values that meet the budgets"],
  [/^run\.seed$/, "every value is run with the same seeds"],
  [/^costs\.|^(?:services|stations)\.[^.]+\.price$/, "a price does not affect whether budgets are met"],
];

/** Maximum number of ranges. More would have too many mixes to search. */
const RANGES_MAX = 4;

/** The ranges given by --vary. @throws InputError for text that is not a range, and for a key that is given twice */
export function searchedOptions(texts: readonly string[]): [VariedKey, ...VariedKey[]] {
  const [first, ...others] = texts.map(searchedOption);
  if (first === undefined) throw new InputError("--vary: a value is missing");
  const all: [VariedKey, ...VariedKey[]] = [first, ...others];
  const repeated = all.find(({ path }, i) => all.findIndex((other) => other.path === path) < i);
  if (repeated !== undefined) throw new InputError(`--vary: ${repeated.path} is given twice`);
  if (all.length > RANGES_MAX)
    throw new InputError(`--vary: given ${all.length} times, expected at most ${RANGES_MAX} ranges`);
  return all;
}

/** Parses a range. @throws InputError if the text is not exactly one range, or the key cannot be varied */
function searchedOption(text: string): VariedKey {
  try {
    const axis = parseAxis(text);
    const [range, ...more] = axis.items;
    if (range === undefined || typeof range === "string" || more.length > 0)
      throw new RangeError(`found "${text}", expected one range: path=lowest..highest`);
    const fixedKey = FIXED.find(([path]) => path.test(axis.path));
    if (fixedKey !== undefined)
      throw new RangeError(
        `found ${axis.path}, expected a load or a size such as sets.count: ${fixedKey[1]}`,
      );
    return { path: axis.path, range, axis, ends: [range.text(range.low), range.text(range.high)] };
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new InputError(`--vary: ${error.message}`);
  }
}
