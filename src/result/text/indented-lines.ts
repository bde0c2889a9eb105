import { wrapped } from "./terminal-text.ts";

/** A text as lines of at most 80 columns, each after `indent` spaces. */
export const indentedLines = (text: string, indent: number): string[] =>
  wrapped(text, 80 - indent, "").map((line) => `${" ".repeat(indent)}${line}`);
