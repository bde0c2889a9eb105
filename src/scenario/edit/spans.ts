import { CST, isCollection, isNode, isPair, Lexer } from "yaml";

/** A replaced part of a text. */
export interface Splice {
  readonly from: number;
  readonly to: number;
  readonly put: string;
}

export const startOf = (node: unknown): number =>
  isPair(node) ? startOf(node.key) : isNode(node) ? (node.range?.[0] ?? 0) : 0;

/** The end of a node. A node in block style ends with its last item, because its own range includes spaces and comments after that. */
export function endOf(node: unknown): number {
  if (isPair(node)) return endOf(node.value ?? node.key);
  if (!isNode(node)) return 0;
  if (isCollection(node) && node.flow !== true && node.items.length > 0) return endOf(node.items.at(-1));
  return node.range?.[1] ?? 0;
}

/** The end of the line at a position, before its line break. */
export function lineEndAt(text: string, at: number): number {
  // The text of a block scalar includes its last line break.
  const from = text[at - 1] === "\n" ? at - 1 : at;
  const end = text.indexOf("\n", from);
  if (end < 0) return text.length;
  return text[end - 1] === "\r" ? end - 1 : end;
}

export const lineStartAt = (text: string, at: number): number => text.lastIndexOf("\n", at - 1) + 1;

export const newLineOf = (text: string): string => (text.includes("\r\n") ? "\r\n" : "\n");

/** Leaves a comment behind a changed value in its column. */
export function keepingComment(text: string, { from, to, put }: Splice): Splice {
  const spaces = /^ {2,}(?=#)/.exec(text.slice(to, to + 200))?.[0].length ?? 0;
  if (spaces === 0) return { from, to, put };
  const left = Math.max(1, spaces + to - from - put.length);
  return { from, to: to + spaces, put: put + " ".repeat(left) };
}

/** Applies a splice. Comments in the replaced part move to lines of their own above it. */
export function spliced(text: string, { from, to, put }: Splice): string {
  const lineStart = lineStartAt(text, from);
  const indent = /^ */.exec(text.slice(lineStart))?.[0];
  const lost = commentsBetween(text, from, to).filter((comment) => !put.includes(comment));
  const lines = lost.map((comment) => `${indent}${comment}${newLineOf(text)}`).join("");
  return text.slice(0, lineStart) + lines + text.slice(lineStart, from) + put + text.slice(to);
}

/** The lexer's marks, which are not in the text. */
const MARKS: readonly string[] = [CST.DOCUMENT, CST.FLOW_END, CST.SCALAR];

function commentsBetween(text: string, from: number, to: number): string[] {
  if (!text.slice(from, to).includes("#")) return [];
  const comments: string[] = [];
  let at = 0;
  for (const token of new Lexer().lex(text)) {
    if (at >= from && at < to && token.startsWith("#")) comments.push(token.trimEnd());
    if (!MARKS.includes(token)) at += token.length;
  }
  return comments;
}
