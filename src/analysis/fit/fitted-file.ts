import {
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
const SOURCE = /fitted to [^;\r\n]*/;
const QUOTED = /"(?:\\.|[^"\\])*"|'[^']*'/g;
/** z of the 99th percentile. */
const Z99 = 2.3263;

/**
 * Finds the unknown times of a file: single numbers, and times that were fitted before. A distribution, such as
 * {lognormal: {median: 90ms, p99: 270ms}}, counts as known, and so does a value that a YAML alias shares.
 */
export function guessesIn(text: string): { isUnknown: (time: RequestTime) => boolean; wasFitted: boolean } {
  const document = parseDocument(text);
  const shared = new Set<string>();
  visit(document, { Alias: (_, { source }) => void shared.add(source) });
  const isShared = (node: unknown) => isNode(node) && "anchor" in node && shared.has(node.anchor ?? "");
  const isUnknown = ({ path }: RequestTime) => {
    if (path.some((_, i) => isShared(document.getIn(path.slice(0, i + 1), true)))) return false;
    const node = document.getIn(path, true);
    return isScalar(node) || (isMap(node) && isFitted(text, node));
  };
  return { isUnknown, wasFitted: SOURCE.test(text) };
}

/** The remark that tells a known time from the fitted times in its line. */
const knownRemark = (node: YAMLMap): string => `; known: median ${node.getIn(["lognormal", "median"])}`;

function isFitted(text: string, node: YAMLMap): boolean {
  const line = lineAt(text, endOf(node));
  return SOURCE.test(line) && !line.includes(knownRemark(node));
}

/** What a fit writes into a file. */
export interface Fitted {
  readonly distributions: Distributions;
  /** The work that explains the CPU use of each service. */
  readonly ranges: ReadonlyMap<string, readonly Work[]>;
  readonly crowding?: readonly Crowding[];
}

/** The file with the fitted times, each with its source in a comment. The rest of the file is unchanged. */
export function withFitted(
  text: string,
  { distributions, ranges, crowding = [] }: Fitted,
  source: string,
): string {
  const document = parseDocument(text);
  const nodeAt = (...path: (string | number)[]) => document.getIn(path, true) as Node | undefined;
  const replaced = (node: Node, put: string) => ({ from: node.range?.[0] ?? 0, to: endOf(node), put });
  /** Adds a member or an item behind another one, in the style of the file. */
  const addedAfter = (last: Node, isFlow: boolean, begin: RegExp, put: string, first = last) => {
    const at = isFlow ? endOf(last) : lineEnd(text, endOf(last));
    const line = lineAt(text, first.range?.[0] ?? 0);
    const newLine = `${text.includes("\r\n") ? "\r\n" : "\n"}${begin.exec(line)?.[0] ?? ""}`;
    return { from: at, to: at, put: `${isFlow ? ", " : newLine}${put}` };
  };
  const times = [...distributions].flatMap(([time, distribution]) => {
    const node = nodeAt(...time.path);
    if (node === undefined) return [];
    if (!time.isAdded) return [replaced(node, lognormalText(distribution))];
    const last = isSeq(node) ? (node.items.at(-1) as Node) : undefined;
    return isSeq(node) && last !== undefined
      ? [addedAfter(last, node.flow === true, /^\s*- */, `wait: ${lognormalText(distribution)}`)]
      : [];
  });
  /** Sets a key of a service. */
  const withKey = (service: string, name: string, value: string) => {
    const section = nodeAt("databases", service) === undefined ? "services" : "databases";
    const before = nodeAt(section, service, name);
    const owner = nodeAt(section, service);
    const last = isMap(owner) ? owner.items.at(-1) : undefined;
    if (!isMap(owner) || last === undefined) return [];
    if (before !== undefined) return [replaced(before, value)];
    const { key, value: end } = last as { key: Node; value: Node | null };
    return [addedAfter(end ?? key, owner.flow === true, /^\s*/, `${name}: ${value}`, key)];
  };
  const works = [...ranges].flatMap(([service, range]) =>
    // One kind of work is known exactly: it does all the work.
    (range[0]?.size ?? 0) < 2 ? [] : withKey(service, "workRange", rangeText(range)),
  );
  const slower = crowding.flatMap(({ service, share }) =>
    share === undefined ? [] : withKey(service, "crowding", scenarioShareText(share)),
  );
  // At the same place, the last edit comes first in the file.
  const edits = [...slower, ...works, ...times];
  const known: YAMLMap[] = [];
  visit(document, {
    Map: (_, node) => void (node.has("lognormal") && !isFitted(text, node) && known.push(node)),
  });
  const remarksAt = (at: number) =>
    known.filter((node) => lineEnd(text, endOf(node)) === lineEnd(text, at)).map(knownRemark);
  let changed = text;
  // Edits are applied from the end, so that earlier positions stay valid.
  for (const { from, to, put } of edits.sort((a, b) => b.from - a.from || b.to - a.to))
    changed = withSource(
      changed.slice(0, from) + put + changed.slice(to),
      from + put.length,
      source,
      put.includes("\n") ? [] : remarksAt(to),
    );
  return changed;
}

/** The changed lines in the format of a diff. */
export function changedLines(before: string, after: string): string[] {
  const [old, now] = [before, after].map((text) => text.split(/\r?\n/)) as [string[], string[]];
  const lines: string[] = [];
  let at = 0;
  now.forEach((line, i) => {
    if (line === old[at]) at++;
    else if (now[i + 1] === old[at] && now.length > old.length) lines.push(`+${line}`);
    else lines.push(`-${old[at++]}`, `+${line}`);
  });
  return lines;
}

function withSource(text: string, at: number, source: string, remarks: readonly string[]): string {
  const end = lineEnd(text, at);
  // Many spaces aligned a comment with others, before this line grew.
  const rest = text.slice(at, end).replace(/^ {9,}(?=#)/, "  ");
  // A semicolon begins the next remark.
  const note = `fitted to ${inComment(source).replaceAll(";", ",")}`;
  const withNote = SOURCE.test(rest)
    ? rest.replace(SOURCE, () => note)
    : `${rest}${/\s#/.test(rest.replace(QUOTED, "")) ? ";" : "  #"} ${note}`;
  return (
    text.slice(0, at) +
    withNote +
    remarks.filter((remark) => !rest.includes(remark)).join("") +
    text.slice(end)
  );
}

const lognormalText = ({ median, sigma }: Lognormal): string =>
  `{lognormal: {median: ${digits(median)}ms, p99: ${digits(median * Math.exp(Z99 * sigma))}ms}}`;

/** "[{browse: 4.1ms, order: 60ms}, {browse: 5.2ms, order: 48ms}]" */
function rangeText(range: readonly Work[]): string {
  const elements = range.map((work) => {
    const members = [...work].map(([kind, ms]) => `${segmentsOf(kind)[1]}: ${digits(ms)}ms`);
    return `{${members.join(", ")}}`;
  });
  return `[${elements.join(", ")}]`;
}

const digits = (value: number): number => Number(value.toPrecision(3));

/** The end of a node. A node in block style ends with its last item, because its own range includes spaces and comments after that. */
function endOf(node: Node): number {
  const last = isMap(node) || isSeq(node) ? node.items.at(-1) : undefined;
  const within = isPair(last) ? (last.value ?? last.key) : last;
  return isNode(within) && !(isCollection(node) && node.flow) ? endOf(within) : (node.range?.[1] ?? 0);
}

function lineEnd(text: string, at: number): number {
  const end = /\r?\n|$/.exec(text.slice(at));
  return at + (end?.index ?? 0);
}

const lineAt = (text: string, at: number): string =>
  text.slice(text.lastIndexOf("\n", at - 1) + 1, lineEnd(text, at));
