/**
 * Blanks other than space and tab, including zero-width blanks. Web pages, word processors and Chinese keyboards
 * produce them.
 */
const BLANK = "\\u00a0\\u1680\\u2000-\\u200d\\u2060\\u202f\\u205f\\u3000\\ufeff";
const ANY_BLANK = new RegExp(`[${BLANK}]`);
/** Where YAML accepts only spaces: at the start of a line, after its dashes, and after a key. */
const INDENT = new RegExp(`^[ ${BLANK}]*(?:-[ ${BLANK}]+)*`, "gm");
const AFTER_KEY = new RegExp(`((?:^|[{,]|- )[ ${BLANK}]*["']?[\\w-]+["']?:)[${BLANK}]+`, "gm");

/** Replaces unusual blanks by plain spaces where they would break the YAML. */
export function withPlainBlanks(text: string): string {
  if (!ANY_BLANK.test(text)) return text;
  return text.replace(INDENT, spacesFor).replace(AFTER_KEY, "$1 ");
}

/** Keeps the columns of the text, except after zero-width blanks. */
function spacesFor(blanks: string): string {
  return blanks.replace(/[\u200b-\u200d\u2060\ufeff]/g, "").replace(/[^ -]/g, " ");
}

const OUTER_BLANKS = new RegExp(`^[ ${BLANK}]+|[ ${BLANK}]+$`, "g");

export function trimBlanks(text: string): string {
  return text.replace(OUTER_BLANKS, "");
}

const QUOTES = "\\u201c-\\u201f\\u2018-\\u201b\\u00ab\\u00bb\\u2039\\u203a\\u300c\\u300d";
const QUOTED = new RegExp(`^[${QUOTES}](.*)[${QUOTES}]$`, "s");
const OPENING_QUOTE = new RegExp(`(?:^|[:\\s,[{])([${QUOTES}])`);
const FULL_WIDTH = /[\uff01-\uff5e]/;

/** Explains why a value that looks right is invalid, and suggests the value that was probably meant. */
export function whyOdd(text: string): { why: string; suggestion: string } | undefined {
  const inner = QUOTED.exec(text)?.[1];
  if (inner !== undefined) return { why: "it is in typographic quotes", suggestion: inner };
  if (FULL_WIDTH.test(text))
    return { why: "it has full-width characters", suggestion: text.normalize("NFKC") };
  if (!ANY_BLANK.test(text)) return undefined;
  const suggestion = text.replace(new RegExp(`[${BLANK}]+`, "g"), "");
  return { why: "it contains a blank that is not a plain space", suggestion };
}

export const TAB_INDENT = "a tab indents this line; YAML is indented by spaces";

/** A character that looks like a YAML character, but is a different one. */
interface OddSign {
  /** Index in the line, from 0. */
  readonly index: number;
  readonly why: string;
  /** Whether it breaks any YAML; otherwise it may belong to a text. */
  readonly isCertain: boolean;
}

/** Finds the character that probably breaks a line of YAML. */
export function oddSign(line: string): OddSign | undefined {
  if (/^ *\t/.test(line)) return { index: 0, why: TAB_INDENT, isCertain: true };
  if (/^\s*```/.test(line))
    return { index: 0, why: "this is a Markdown code fence, not YAML", isCertain: true };
  const quote = OPENING_QUOTE.exec(line);
  if (quote !== null) {
    const index = quote.index + quote[0].length - 1;
    return { index, why: `${quote[1]} is a typographic quote; YAML takes " or '`, isCertain: false };
  }
  const index = line.search(FULL_WIDTH);
  if (index < 0) return undefined;
  const sign = line.charAt(index);
  const why = `${sign} is a full-width character; YAML takes ${sign.normalize("NFKC")}`;
  return { index, why, isCertain: false };
}

/** Replaces characters that look like YAML characters by these. Full-width colons and commas also get the space that follows them. */
export function withPlainSigns(line: string): string {
  const plain = (sign: string): string => `${sign.normalize("NFKC")}${/[：，]/.test(sign) ? " " : ""}`;
  return line.replace(new RegExp(`[${QUOTES}]`, "g"), '"').replace(/[\uff01-\uff5e]/g, plain);
}
