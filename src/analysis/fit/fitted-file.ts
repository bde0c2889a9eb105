import { diffArrays } from "diff";
import { type Document, isMap, isNode, isScalar, parseDocument, visit, type YAMLMap } from "yaml";
import { segmentsOf } from "../../result/component-id.ts";
import { EditedText, type Path } from "../../scenario/edit/edited-text.ts";
import { endOf, lineEndAt, lineStartAt } from "../../scenario/edit/spans.ts";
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
  const line = text.slice(lineStartAt(text, endOf(node)), lineEndAt(text, endOf(node)));
  return SOURCE_NOTE.test(line) && !line.includes(knownRemark(node));
}

/** What a fit writes into a file. */
export interface Fitted {
  readonly distributions: Distributions;
  /** The work that explains the CPU use of each service. */
  readonly ranges: ReadonlyMap<string, readonly Work[]>;
  readonly crowding?: readonly Crowding[];
}

/** The file with the fitted values, each with its source in a comment. The rest of the file keeps its layout and comments. */
export function withFitted(text: string, fitted: Fitted, source: string): string {
  const file = new EditedText(text);
  const paths = [...writeServiceKeys(file, fitted), ...writeTimes(file, fitted.distributions)];
  return withSourceNotes(file.text, paths, source);
}

/** Sets the ranges of work and the crowding of the services and databases that this file has. Returns their paths. */
function writeServiceKeys(file: EditedText, { ranges, crowding = [] }: Fitted): Path[] {
  const paths: Path[] = [];
  const write = (service: string, key: string, value: unknown): void => {
    const section = file.value(["databases", service]) === undefined ? "services" : "databases";
    if (file.keys(section, service).length === 0) return;
    file.set([section, service, key], value);
    paths.push([section, service, key]);
  };
  for (const [service, range] of ranges) {
    // A service with one kind of work needs no range: that kind explains all its CPU use.
    const kindCount = range[0]?.size ?? 0;
    if (kindCount > 1) write(service, "workRange", range.map(writtenWork));
  }
  for (const { service, share } of crowding)
    if (share !== undefined) write(service, "crowding", scenarioShareText(share));
  return paths;
}

/** Replaces the times that this file has, and appends each `wait` that the fit has added to a list of steps. Returns their paths. */
function writeTimes(file: EditedText, distributions: Distributions): Path[] {
  const paths: Path[] = [];
  for (const [{ path, isAdded }, distribution] of distributions) {
    const stepCount = file.items(...path).length;
    if (isAdded ? stepCount === 0 : file.value(path) === undefined) continue;
    if (isAdded) file.add(path, { wait: writtenLognormal(distribution) });
    else file.set(path, writtenLognormal(distribution));
    paths.push(isAdded ? [...path, stepCount, "wait"] : path);
  }
  return paths;
}

/** Names the source in the line of each of these values. */
function withSourceNotes(text: string, paths: readonly Path[], source: string): string {
  const document = parseDocument(text);
  const values = paths.map((path) => document.getIn(path, true)).filter(isNode);
  const known = knownDistributionsIn(text, document).filter((node) => !values.includes(node));
  let noted = text;
  // Notes are added from the end, so that earlier positions stay valid.
  for (const end of values.map(endOf).sort((a, b) => b - a)) {
    const inSameLine = known.filter((node) => lineEndAt(text, endOf(node)) === lineEndAt(text, end));
    noted = withSourceNote(noted, end, source, inSameLine.map(knownRemark));
  }
  return noted;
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

/** Adds "fitted to SOURCE" and these remarks to the comment of the line in which a value ends, or updates an earlier note. */
function withSourceNote(text: string, valueEnd: number, source: string, remarks: readonly string[]): string {
  const end = lineEndAt(text, valueEnd);
  const restOfLine = text.slice(valueEnd, end);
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

/** The changed lines in the format of a diff. */
export const changedLines = (before: string, after: string): string[] =>
  diffArrays(before.split(/\r?\n/), after.split(/\r?\n/)).flatMap(({ added, removed, value: lines }) =>
    added || removed ? lines.map((line) => `${added ? "+" : "-"}${line}`) : [],
  );

const writtenLognormal = ({ median, sigma }: Lognormal) => ({
  lognormal: { median: msText(median), p99: msText(median * Math.exp(Z99 * sigma)) },
});

/** `{browse: 4.1ms, order: 60ms}` */
const writtenWork = (work: Work) =>
  Object.fromEntries([...work].map(([kind, ms]) => [segmentsOf(kind)[1], msText(ms)]));

const msText = (ms: number): string => `${Number(ms.toPrecision(3))}ms`;
