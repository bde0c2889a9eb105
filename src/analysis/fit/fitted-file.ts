import {
  type Document,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  type Node,
  parseDocument,
  visit,
  type YAMLMap,
} from "yaml";
import { segmentsOf } from "../../result/component-id.ts";
import { inComment } from "../../scenario/write/yaml-comment.ts";
import { type Crowding, scenarioShareText } from "./crowding.ts";
import type { Distributions, Lognormal, RequestTime } from "./times.ts";
import type { Work } from "./work.ts";

/** The comment after a fitted value, up to the next comment in the line. */
const SOURCE_NOTE = /fitted to [^;\r\n]*/;
const QUOTED = /"(?:\\.|[^"\\])*"|'[^']*'/g;
/** z of the 99th percentile. */
const Z99 = 2.3263;

/**
 * Finds the unknown times of a file: single numbers, and times that were fitted before. A distribution, such as
 * {lognormal: {median: 90ms, p99: 270ms}}, counts as known, and so does a value that a YAML alias shares.
 */
export function guessesIn(text: string): { isUnknown: (time: RequestTime) => boolean; wasFitted: boolean } {
  const document = parseDocument(text);
  const aliasedAnchors = new Set<string>();
  visit(document, { Alias: (_, { source }) => void aliasedAnchors.add(source) });
  const isShared = (node: unknown) =>
    isNode(node) && "anchor" in node && aliasedAnchors.has(node.anchor ?? "");
  const isUnknown = ({ path }: RequestTime) => {
    if (path.some((_, i) => isShared(document.getIn(path.slice(0, i + 1), true)))) return false;
    const node = document.getIn(path, true);
    return isScalar(node) || (isMap(node) && isFitted(text, node));
  };
  return { isUnknown, wasFitted: SOURCE_NOTE.test(text) };
}

/** A comment "fitted to ..." applies to all distributions in its line. This remark exempts one that the user wrote. */
const knownRemark = (node: YAMLMap): string => `; known: median ${node.getIn(["lognormal", "median"])}`;

function isFitted(text: string, node: YAMLMap): boolean {
  const line = lineAt(text, endOf(node));
  return SOURCE_NOTE.test(line) && !line.includes(knownRemark(node));
}

/** What a fit writes into a file. */
export interface Fitted {
  readonly distributions: Distributions;
  /** The work that explains the CPU use of each service. */
  readonly ranges: ReadonlyMap<string, readonly Work[]>;
  readonly crowding?: readonly Crowding[];
}

/** Replaces the characters from `from` up to `to`; an insertion if they are equal. */
interface Edit {
  readonly from: number;
  readonly to: number;
  readonly newText: string;
}

/**
 * The file with the fitted values, each with its source in a comment. The parsed document only gives positions: the text itself is edited,
 * so that the rest of the file keeps its layout and comments.
 */
export function withFitted(text: string, fitted: Fitted, source: string): string {
  const document = parseDocument(text);
  const knownDistributions = knownDistributionsIn(text, document);
  // Edits are applied from the end, so that earlier positions stay valid. At the same place, the last edit comes first in the file.
  const edits = editsFor(text, document, fitted).sort((a, b) => b.from - a.from || b.to - a.to);
  let edited = text;
  for (const { from, to, newText } of edits) {
    const isOnNewLine = newText.includes("\n");
    const isInEditedLine = (node: YAMLMap) =>
      !isOnNewLine && lineEnd(text, endOf(node)) === lineEnd(text, to);
    const remarks = knownDistributions.filter(isInEditedLine).map(knownRemark);
    edited = edited.slice(0, from) + newText + edited.slice(to);
    edited = withSourceNote(edited, from + newText.length, source, remarks);
  }
  return edited;
}

/** The distributions that the user wrote. */
function knownDistributionsIn(text: string, document: Document): YAMLMap[] {
  const nodes: YAMLMap[] = [];
  visit(document, {
    Map: (_, node) => {
      if (node.has("lognormal") && !isFitted(text, node)) nodes.push(node);
    },
  });
  return nodes;
}

/** Values that have no place in this file are left out. */
function editsFor(
  text: string,
  document: Document,
  { distributions, ranges, crowding = [] }: Fitted,
): Edit[] {
  const edits: (Edit | undefined)[] = [];
  for (const { service, share } of crowding) {
    if (share !== undefined)
      edits.push(serviceKeyEdit(text, document, service, "crowding", scenarioShareText(share)));
  }
  for (const [service, range] of ranges) {
    // A service with one kind of work needs no range: that kind explains all its CPU use.
    const kindCount = range[0]?.size ?? 0;
    if (kindCount > 1) edits.push(serviceKeyEdit(text, document, service, "workRange", rangeText(range)));
  }
  for (const [time, distribution] of distributions)
    edits.push(timeEdit(text, document, time, lognormalText(distribution)));
  return edits.filter((edit) => edit !== undefined);
}

/** Replaces a time, or appends a `wait` that the fit has added to a list of steps. */
function timeEdit(text: string, document: Document, time: RequestTime, value: string): Edit | undefined {
  const node = document.getIn(time.path, true) as Node | undefined;
  if (node === undefined) return undefined;
  if (!time.isAdded) return replacement(node, value);
  if (!isSeq(node) || node.items.length === 0) return undefined;
  const lastItem = node.items.at(-1) as Node;
  if (node.flow) return inlineAddition(lastItem, `wait: ${value}`);
  const indentAndDash = /^\s*- */.exec(lineAt(text, startOf(lastItem)))?.[0] ?? "";
  return lineAddition(text, lastItem, `${indentAndDash}wait: ${value}`);
}

/** Replaces a key of a service or database, or adds it as the last one. */
function serviceKeyEdit(
  text: string,
  document: Document,
  service: string,
  key: string,
  value: string,
): Edit | undefined {
  const section = document.getIn(["databases", service], true) === undefined ? "services" : "databases";
  const serviceNode = document.getIn([section, service], true);
  if (!isMap(serviceNode) || serviceNode.items.length === 0) return undefined;
  const oldValue = serviceNode.get(key, true);
  if (oldValue !== undefined) return replacement(oldValue, value);
  const lastPair = serviceNode.items.at(-1) as { key: Node; value: Node | null };
  const lastNode = lastPair.value ?? lastPair.key;
  if (serviceNode.flow) return inlineAddition(lastNode, `${key}: ${value}`);
  const indent = /^\s*/.exec(lineAt(text, startOf(lastPair.key)))?.[0] ?? "";
  return lineAddition(text, lastNode, `${indent}${key}: ${value}`);
}

const replacement = (node: Node, newText: string): Edit => ({
  from: startOf(node),
  to: endOf(node),
  newText,
});

/** Adds an entry to a collection in brackets or braces. */
const inlineAddition = (after: Node, entry: string): Edit => ({
  from: endOf(after),
  to: endOf(after),
  newText: `, ${entry}`,
});

function lineAddition(text: string, after: Node, line: string): Edit {
  const at = lineEnd(text, endOf(after));
  const lineBreak = text.includes("\r\n") ? "\r\n" : "\n";
  return { from: at, to: at, newText: lineBreak + line };
}

/** Adds "fitted to SOURCE" and these remarks to the comment of the line in which a value ends, or updates an earlier note. */
function withSourceNote(text: string, valueEnd: number, source: string, remarks: readonly string[]): string {
  const end = lineEnd(text, valueEnd);
  // Many spaces aligned a comment with others, before this line grew.
  const restOfLine = text.slice(valueEnd, end).replace(/^ {9,}(?=#)/, "  ");
  // A semicolon begins the next remark.
  const note = `fitted to ${inComment(source).replaceAll(";", ",")}`;
  const hasComment = /\s#/.test(restOfLine.replace(QUOTED, ""));
  const separator = hasComment ? ";" : "  #";
  const withNote = SOURCE_NOTE.test(restOfLine)
    ? restOfLine.replace(SOURCE_NOTE, () => note)
    : `${restOfLine}${separator} ${note}`;
  const newRemarks = remarks.filter((remark) => !restOfLine.includes(remark)).join("");
  return text.slice(0, valueEnd) + withNote + newRemarks + text.slice(end);
}

/** The changed lines in the format of a diff. A fit only changes and adds lines. */
export function changedLines(before: string, after: string): string[] {
  const oldLines = before.split(/\r?\n/);
  const newLines = after.split(/\r?\n/);
  const diff: string[] = [];
  let oldIndex = 0;
  for (const [newIndex, line] of newLines.entries()) {
    const oldLine = oldLines[oldIndex];
    const isAdded =
      line !== oldLine && newLines[newIndex + 1] === oldLine && newLines.length > oldLines.length;
    if (isAdded) {
      diff.push(`+${line}`);
      continue;
    }
    if (line !== oldLine) diff.push(`-${oldLine}`, `+${line}`);
    oldIndex++;
  }
  return diff;
}

const lognormalText = ({ median, sigma }: Lognormal): string =>
  `{lognormal: {median: ${threeDigits(median)}ms, p99: ${threeDigits(median * Math.exp(Z99 * sigma))}ms}}`;

/** "[{browse: 4.1ms, order: 60ms}, {browse: 5.2ms, order: 48ms}]" */
function rangeText(range: readonly Work[]): string {
  const elements = range.map((work) => {
    const members = [...work].map(([kind, ms]) => `${segmentsOf(kind)[1]}: ${threeDigits(ms)}ms`);
    return `{${members.join(", ")}}`;
  });
  return `[${elements.join(", ")}]`;
}

const threeDigits = (value: number): number => Number(value.toPrecision(3));

const startOf = (node: Node): number => node.range?.[0] ?? 0;

/** A collection in block style ends with its last item, because its own range includes spaces and comments after that. */
function endOf(node: Node): number {
  const lastItem = isCollection(node) && !node.flow ? node.items.at(-1) : undefined;
  const lastNode = isPair(lastItem) ? (lastItem.value ?? lastItem.key) : lastItem;
  return isNode(lastNode) ? endOf(lastNode) : (node.range?.[1] ?? 0);
}

function lineEnd(text: string, at: number): number {
  const end = /\r?\n|$/.exec(text.slice(at));
  return at + (end?.index ?? 0);
}

const lineAt = (text: string, at: number): string =>
  text.slice(text.lastIndexOf("\n", at - 1) + 1, lineEnd(text, at));
