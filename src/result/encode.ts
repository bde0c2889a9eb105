import { isArray, type Json, sortedMembers } from "./json/canonical-json.ts";
import { type Result, resultSchema } from "./result.ts";
import { roundFigure } from "./text/round-figure.ts";

/** Members whose numbers are not rounded. */
const EXACT: ReadonlySet<string> = new Set(["scenario.resolved", "histograms"]);

/**
 * The text of `result.json`: equal results have equal bytes. The top level keeps the schema's order, so that the file begins with its format;
 * below, members are sorted by name. Objects take a line for each member and lists of numbers a single line, for line diffs. `roundFigure`
 * rounds all numbers but those of the resolved scenario, which is hashed, and the histograms, which are merged.
 *
 * @throws Error with the path of a figure that is not finite: a bug
 */
export function encodeResult(result: Result): string {
  const lines = Object.keys(resultSchema.shape).flatMap((name) => {
    const member = result[name as keyof Result];
    if (member === undefined) return [];
    return ` ${JSON.stringify(name)}:${layOut(member as Json, { name, path: name, indent: " ", exact: EXACT.has(name) })}`;
  });
  return `{\n${lines.join(",\n")}\n}\n`;
}

interface Place {
  name: string;
  path: string;
  indent: string;
  /** Whether numbers are not rounded. */
  exact: boolean;
}

function layOut(value: Json, place: Place): string {
  if (typeof value === "number") return String(numberText(value, place));
  if (value === null || typeof value !== "object") return JSON.stringify(value);
  const indent = `${place.indent} `;
  if (isArray(value)) {
    // Fast path: most of a result is lists of numbers.
    if (value.every(isScalar))
      return JSON.stringify(value.map((item) => (typeof item === "number" ? numberText(item, place) : item)));
    const items = value.map((item, i) => layOut(item, { ...place, indent, path: `${place.path}[${i}]` }));
    return brackets("[", items, "]", false, indent);
  }
  const members = sortedMembers(value).map(([name, content]) => {
    const path = `${place.path}.${name}`;
    const exact = place.exact || EXACT.has(path);
    return `${JSON.stringify(name)}:${layOut(content, { name, path, indent, exact })}`;
  });
  return brackets("{", members, "}", Object.values(value).every(isScalar), indent);
}

/** A number as the file shows it. */
function numberText(figure: number, place: Place): number {
  if (!Number.isFinite(figure)) throw new Error(`result: ${place.path} is ${figure}`);
  return place.exact ? figure + 0 : roundFigure(figure, place.name);
}

function brackets(open: string, items: string[], close: string, oneLine: boolean, indent: string): string {
  if (oneLine) return open + items.join(",") + close;
  return `${open}\n${indent}${items.join(`,\n${indent}`)}\n${indent.slice(1)}${close}`;
}

function isScalar(value: Json): boolean {
  return value === null || typeof value !== "object";
}
