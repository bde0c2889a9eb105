import { plainLine } from "../../../result/text/terminal-text.ts";

/** GitHub shows a step's summary only up to 1 MiB. */
export const BYTES_MAX = 1024 * 1024 - 1024;

/** Escapes untrusted text for Markdown, HTML and cells of tables. */
export function markdownSafe(text: string): string {
  return plainLine(text)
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

export function bytes(text: string): number {
  return Buffer.byteLength(text, "utf8");
}
