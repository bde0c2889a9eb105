import { LOAD } from "../../result/capacity/axis.ts";
import { unitNameAt } from "../../scenario/reference/key-list.ts";
import { parseRange, type Range } from "../../scenario/units/range.ts";
import { unitOfNumber } from "../../scenario/units/unit.ts";

/** A varied key of the scenario, with its values. */
export interface Axis {
  path: string;
  items: readonly (string | Range)[];
}

/** Number of steps in a range that does not give its step. */
const STEPS = 4;

/**
 * Reads "sets.count=30..60" or "lines.sz-sh.bandwidth=40Gbps,100Gbps": a list whose items are values or ranges.
 *
 * @throws RangeError that says what is wrong with it
 */
export function parseAxis(text: string): Axis {
  const equals = text.indexOf("=");
  const path = text.slice(0, Math.max(0, equals));
  const items = splitOutsideBrackets(text.slice(equals + 1));
  if (path === "" || items.some((item) => item === ""))
    throw new RangeError(`found "${text}", expected path=value,value or path=from..to`);
  return {
    path,
    items: items.map((item) => {
      // Other values, such as the path of a file, may have two dots, too.
      if (!item.includes("..") || /^[[{]|\.\.[/\\]/.test(item)) return item;
      // Listing all keys takes a quarter of a second, which the sizing sheet of every `capacity` would wait for.
      const unit = path === LOAD ? "factor" : unitNameAt(path);
      const range = parseRange(item, unitOfNumber(unit ?? ""));
      if (range !== undefined && "why" in range) throw new RangeError(`found "${item}": ${range.why}`);
      return range ?? item;
    }),
  };
}

/** All values of an axis, as --set takes them: every step of a range, or every whole number. */
export function valuesOf({ items }: Axis): string[] {
  return items.flatMap((item) => (typeof item === "string" ? [item] : stepsOf(item)));
}

/** How many values an axis has. They are not created, because a range may have billions. */
export function valueCount({ items }: Axis): number {
  return items.reduce((sum, item) => sum + (typeof item === "string" ? 1 : stepCount(item)), 0);
}

function stepsOf(range: Range): string[] {
  const step = gapOf(range);
  return Array.from({ length: stepCount(range) }, (_, i) => range.text(range.low + i * step));
}

/** Distance between two values of a range. */
export function gapOf({ low, high, step, whole }: Range): number {
  return step ?? (whole ? 1 : (high - low) / STEPS);
}

/** How many values a range has. A last value that rounding puts slightly beyond the end belongs to it. */
export function stepCount(range: Range): number {
  return 1 + Math.floor((range.high - range.low) / gapOf(range) + 1e-9);
}

/** Commas inside a distribution or a list, such as {exponential: 1s} or [a, b], do not separate values. */
function splitOutsideBrackets(text: string): string[] {
  const items = [""];
  let depth = 0;
  for (const character of text) {
    if ("[{".includes(character)) depth++;
    if ("]}".includes(character)) depth--;
    if (character === "," && depth === 0) items.push("");
    else items[items.length - 1] += character;
  }
  return items.map((item) => item.trim());
}
