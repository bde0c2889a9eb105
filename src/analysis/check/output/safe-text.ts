import { plainLine } from "../../../result/text/terminal-text.ts";

/** GitHub shows a step's summary only up to 1 MiB. */
export const BYTES_MAX = 1024 * 1024 - 1024;

/** Escapes untrusted text for Markdown, HTML and cells of tables. */
export const markdownSafe = (text: string): string => escaped(plainLine(text));

function escaped(line: string): string {
  return line
    .replace(/[&<>]/g, (c) => ({ "&": "&amp;", "<": "&lt;", ">": "&gt;" })[c] ?? c)
    .replace(/[\\`*_{}[\]()#+\-.!|~@:$]/g, "\\$&");
}

/** More backticks than a text has in a row, so that it cannot end its own code. */
export const codeFence = (text: string, lengthMin = 1): string =>
  "`".repeat(Math.max(lengthMin, ...(text.match(/`+/g) ?? []).map(({ length }) => length + 1)));

/** Untrusted text as code within a line. */
export function markdownCode(text: string): string {
  const line = plainLine(text);
  const fence = codeFence(text);
  return fence.length > 1 ? `${fence} ${line} ${fence}` : `${fence}${line}${fence}`;
}

/** A key or a short value between backticks, which stand apart from the words around them. */
const QUOTED_KEY = /(?<![^\s(])`(\w[\w .,:=%/-]*)`(?![^\s.,:;)])/;

/** A sentence with untrusted text, in which the keys between backticks are code. */
export const markdownSentence = (text: string): string =>
  plainLine(text)
    .split(QUOTED_KEY)
    .map((piece, i) => (i % 2 === 0 ? escaped(piece) : markdownCode(piece)))
    .join("");

export function bytes(text: string): number {
  return Buffer.byteLength(text, "utf8");
}
