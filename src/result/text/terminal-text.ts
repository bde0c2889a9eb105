/** East Asian wide characters, which take two columns of a terminal. Scenario names may be Chinese. */
const WIDE =
  /[\u1100-\u115f\u2e80-\u303e\u3041-\u33ff\u3400-\u4dbf\u4e00-\u9fff\ua000-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{1f300}-\u{1faff}\u{20000}-\u{3fffd}]/u;

/** Width of a line on a terminal. */
export function columnsOf(line: string): number {
  let columns = 0;
  for (const character of line) columns += WIDE.test(character) ? 2 : 1;
  return columns;
}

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
