import type { YAMLError } from "yaml";
import { quoted } from "./located.ts";

/** The explanation of a syntax error, with its position; line and column count from 1. */
export interface SyntaxIssue {
  readonly line: number;
  readonly column: number;
  readonly why: string;
}

/** A key at the start of a line, and its value. */
const KEY = /^(\s*(?:- +)*)(["']?[\w.-]+["']?)(\s*[:=]?)(\s*)(.*)$/;
/** A key later in a line: "read" in "10ms read: 2". */
const LATER_KEY = /\s(["']?[\w-]+["']?:(?:\s|$))/;

/**
 * Finds the probable typing mistake at a syntax error; undefined if the error does not reveal it.
 *
 * @param at the parser's position; line and column count from 1
 */
export function slipAt(
  { code, message }: YAMLError,
  texts: readonly string[],
  at: Pick<SyntaxIssue, "line" | "column">,
): SyntaxIssue | undefined {
  const text = texts[at.line - 1] ?? "";
  const rest = text.slice(at.column - 1);
  const here = (why: string, column = at.column): SyntaxIssue => ({ line: at.line, column, why });
  switch (code) {
    case "MULTILINE_IMPLICIT_KEY":
      return afterKey(text, at.line);
    case "BLOCK_AS_IMPLICIT_KEY":
      if (/:(?:\s|$)/.test(rest.replace(/\s#.*/, "")))
        return here(`put ${quoted(rest.replace(/\s+#.*/, ""))} in quotes: it has a colon`);
      return deeperLine(texts, at.line);
    case "BLOCK_IN_FLOW": {
      const next = LATER_KEY.exec(rest);
      if (next === null) return here("a comma is missing at the end of this line", text.length + 1);
      return here(`a comma is missing before ${next[1]?.trim()}`, at.column + next.index + 1);
    }
    case "MISSING_CHAR":
      if (message.startsWith("Missing closing")) return openQuote(texts);
      if (message.startsWith("Missing ,")) return here("a comma is missing");
      return message.startsWith("Sequence item")
        ? { ...startFrom(texts, at.line), why: OTHER_INDENT }
        : afterKey(text, at.line);
    case "BAD_INDENT": {
      const [, sign] = /end with a (.)$/.exec(message) ?? [];
      if (sign !== undefined) return here(`a ${sign} is missing before this`);
      return { ...startFrom(texts, at.line), why: OTHER_INDENT };
    }
    case "UNEXPECTED_TOKEN": {
      const before =
        text
          .slice(0, at.column - 1)
          .trimEnd()
          .at(-1) ?? "";
      if (/^[\]}]/.test(rest)) return here(`this ${rest[0]} closes nothing`);
      if (/[\]}]/.test(before)) return here("a comma is missing");
      return /["']/.test(before) ? here(`the text ends at the ${before} before this`) : undefined;
    }
    case "BAD_SCALAR_START":
      return here(`put ${quoted(rest.trim())} in quotes: it begins with ${rest[0]}`);
    case "BAD_DQ_ESCAPE":
      return here(`put this text in single quotes: in double ones ${rest.slice(0, 2)} has no meaning`);
    default:
      return undefined;
  }
}

const QUOTED = /(["'])(?:(?!\1).)*\1/g;
const OTHER_INDENT = "this line is not indented like the other lines of its block";

/** Finds a missing space or colon after a key: "threads:25" and "threads 25". */
function afterKey(text: string, line: number): SyntaxIssue | undefined {
  const [, indent = "", key = "", colon = "", blanks = "", value = ""] = KEY.exec(text) ?? [];
  if (key === "" || (colon.trim() === ":" && (blanks !== "" || value === ""))) return undefined;
  const column = indent.length + key.length + 1;
  if (colon.trim() === ":") return { line, column: column + 1, why: `a space is missing after ${key}:` };
  return { line, column, why: `a colon is missing after ${key}` };
}

/** A line that is indented too far, below a key that already has a value. */
function deeperLine(texts: readonly string[], above: number): SyntaxIssue {
  return {
    ...startFrom(texts, above + 1),
    why: "this line is indented further than the line above, which already has a value",
  };
}

/** Position of the first text from a line on, without empty lines and comments. */
function startFrom(texts: readonly string[], line: number): Pick<SyntaxIssue, "line" | "column"> {
  const found = texts.findIndex((text, i) => i >= line - 1 && /^\s*[^\s#]/.test(text));
  return found < 0 ? { line, column: 1 } : { line: found + 1, column: (texts[found] ?? "").search(/\S/) + 1 };
}

/** Finds an unclosed quote, which the parser only reports at the end of the file: it is in the first line with an odd number of quotes. */
function openQuote(texts: readonly string[]): SyntaxIssue | undefined {
  const opening = /(?:^|[\s:[{,])(["'])(?!.*\1)/;
  const line = texts.findIndex((text) => opening.test(text.replace(QUOTED, "")));
  const sign = opening.exec((texts[line] ?? "").replace(QUOTED, (all) => "_".repeat(all.length)));
  if (sign === null) return undefined;
  return { line: line + 1, column: sign.index + sign[0].length, why: `this ${sign[1]} is never closed` };
}
