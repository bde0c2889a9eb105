import stringWidth from "fast-string-width";

/** Width of a line on a terminal. Scenario names may be Chinese, whose characters take two columns. */
export const columnsOf = (line: string): number => stringWidth(line);

/** A text as part of one terminal line. Control characters, which could rewrite the screen, become spaces; long texts end with an ellipsis. */
export function clip(text: string, columnsMax = 80): string {
  const line = plainLine(text);
  if (columnsOf(line) <= columnsMax) return line;
  let kept = "";
  let columns = 1;
  for (const character of line) {
    columns += columnsOf(character);
    if (columns > columnsMax) break;
    kept += character;
  }
  return `${kept}…`;
}

/** Shortens a name in its middle, because names often differ only at their ends. */
export function clipMiddle(name: string, columnsMax: number): string {
  if (columnsOf(plainLine(name)) <= columnsMax) return plainLine(name);
  const head = clip(name, Math.ceil(columnsMax / 2));
  let tail = "";
  for (const character of [...plainLine(name)].reverse()) {
    if (columnsOf(head + character + tail) > columnsMax) break;
    tail = character + tail;
  }
  return head + tail;
}

/** A text on one line. Control and formatting characters, which could rewrite a screen, become spaces. */
export function plainLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\u2028\u2029]+/gu, " ");
}

/** A space that does not separate a number from its unit, nor the two sides of " / ". */
const BREAK = /(?<! \/) (?!%|\/ |(?<=\d )(?:ms|s|min|h|million|billion|requests\/s|warnings?)\b)/;

/** Wraps a text at spaces, and indents all lines but the first. Words that are wider than a terminal are cut. */
export function wrapped(text: string, columnsMax = 80, indent = "  "): string[] {
  const lines: string[] = [];
  let line = "";
  for (const word of plainLine(text).replace(/ +/g, " ").split(BREAK)) {
    const longer = line === "" ? word : `${line} ${word}`;
    if (columnsOf(longer) <= columnsMax) line = longer;
    else {
      if (line !== "") lines.push(line);
      line = clip(lines.length > 0 ? `${indent}${word}` : word, Math.max(columnsMax, 80));
    }
  }
  return [...lines, line];
}
