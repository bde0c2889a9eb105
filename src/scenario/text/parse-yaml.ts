import {
  type Alias,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type Pair,
  parse,
  parseDocument,
  Scalar,
  visit,
  type YAMLError,
  type YAMLMap,
  type YAMLSeq,
} from "yaml";
import type { Problem, ProblemKind } from "../problem.ts";
import { unitOfBoth } from "../units/unit.ts";
import { type LocatedMember, type LocatedScalar, type Place, quoted, type SourceNode } from "./located.ts";
import { oddSign, TAB_INDENT, trimBlanks, withPlainBlanks, withPlainSigns } from "./odd-text.ts";
import type { ParsedYaml } from "./parsed-yaml.ts";
import { depthOf } from "./yaml-depth.ts";
import { type SyntaxIssue, slipAt } from "./yaml-slips.ts";

/** Maximum number of values in a file with expanded aliases; the gala has about 600. */
const NODES_MAX = 50_000;
const DEPTH_MAX = 60;
/** Limit for the recursive parser. At some thousands of levels, Node.js runs out of stack and exits without an error. */
const PARSED_DEPTH_MAX = 1000;
const TOO_DEEP = `it is nested more than ${DEPTH_MAX} deep`;

/**
 * Reads YAML 1.2 or JSON into a tree that keeps all positions. Merge keys (<<) are resolved. Keys that start with x- are
 * for the author's own use and are left out. It never throws.
 */
export function parseYaml(text: string, file: string): ParsedYaml {
  const why = `is refused: ${TOO_DEEP}`;
  const tooDeep: Problem = { kind: "file", file, line: 1, column: 1, path: "", found: "", expected: "", why };
  if (depthOf(text) > PARSED_DEPTH_MAX) return { problems: [tooDeep] };
  try {
    const plain = withPlainBlanks(text);
    const read = parsed(plain, file);
    // If replacing blanks breaks the text, it is parsed as written.
    const asWritten = plain === text || read.node !== undefined ? read : parsed(text, file);
    return asWritten.node === undefined ? read : asWritten;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return { problems: [tooDeep] };
  }
}

function parsed(text: string, file: string): ParsedYaml {
  const read = parsedText(text);
  const problems = syntaxProblems(read, text, file);
  if (problems.length > 0) return { problems };
  const { document, lines } = read;
  const tree = new TreeBuilder(file, lines, anchorsOf(document));
  const node = tree.build(document.contents);
  const readable = node !== undefined && tree.problems.every(({ kind }) => kind === "duplicate");
  return readable ? { node, problems: tree.problems } : { problems: tree.problems };
}

/** The target of each alias: the last node before it with its anchor. */
function anchorsOf(document: Document): Map<Alias, YamlNode> {
  const anchors = new Map<string, YamlNode>();
  const targets = new Map<Alias, YamlNode>();
  visit(document, {
    Node: (_, node) => {
      if (!isAlias(node) && "anchor" in node && typeof node.anchor === "string")
        anchors.set(node.anchor, node as YamlNode);
    },
    Alias: (_, alias) => {
      const target = anchors.get(alias.source);
      if (target !== undefined) targets.set(alias, target);
    },
  });
  return targets;
}

type YamlNode = Alias | Scalar | YAMLMap | YAMLSeq;

/** Returns a function that reads any node of a text as `parseYaml` does. It returns undefined for a node with a problem. */
export function nodeReader({ document, lines }: ParsedText): (node: unknown) => SourceNode | undefined {
  if (document.errors.length > 0) return () => undefined;
  const targets = anchorsOf(document);
  return (node) => {
    const tree = new TreeBuilder("", lines, targets);
    const built = tree.build(node);
    return tree.problems.length === 0 ? built : undefined;
  };
}

/** The text of a map's key; undefined if the key is no scalar. */
export function keyText(key: unknown): string | undefined {
  if (key === null) return "";
  if (!isScalar(key)) return undefined;
  const { value, source } = key;
  const text = (typeof value === "string" ? value : (source ?? String(value))).normalize("NFC");
  return key.type === Scalar.PLAIN ? trimBlanks(text) : text;
}

function isMergeKey(key: YamlNode | null): boolean {
  return isScalar(key) && key.type === Scalar.PLAIN && key.value === "<<";
}

/** The value of a plain scalar, without unusual blanks around it, which would make YAML read a number as text. */
function plainValueOf(node: Scalar | null): unknown {
  const value = node?.value ?? null;
  if (typeof value !== "string" || node?.type !== Scalar.PLAIN) return value;
  const text = trimBlanks(value);
  return text === value ? value : parse(text, { version: "1.2", schema: "core", logLevel: "silent" });
}

/** Converts the parser's nodes into nodes with positions. An alias becomes its target, with the position of its anchor. */
class TreeBuilder {
  readonly problems: Problem[] = [];
  private readonly file: string;
  private readonly lines: LineCounter;
  private readonly targets: ReadonlyMap<Alias, YamlNode>;
  private nodes = 0;

  constructor(file: string, lines: LineCounter, targets: ReadonlyMap<Alias, YamlNode>) {
    this.file = file;
    this.lines = lines;
    this.targets = targets;
  }

  build(root: unknown): SourceNode | undefined {
    const node = this.located(root as YamlNode | null, 0, { file: this.file, line: 1, column: 1 });
    return this.nodes > NODES_MAX ? undefined : node;
  }

  private located(node: YamlNode | null, depth: number, near: Place): SourceNode | undefined {
    if (this.nodes > NODES_MAX) return undefined;
    const at = this.placeOf(node, near);
    if (++this.nodes > NODES_MAX)
      return this.refuse(at, `its aliases expand to more than ${NODES_MAX} values`);
    if (depth > DEPTH_MAX) return this.refuse(at, TOO_DEEP);
    if (isAlias(node)) return this.alias(node, depth, at);
    if (node?.tag !== undefined) this.complain("syntax", at, NO_TAGS, "");
    if (isMap(node)) return this.map(node, depth, at);
    if (isSeq(node)) {
      for (const [i, item] of node.items.entries()) this.checkComma(node.items[i - 1], item);
      const items = node.items.flatMap((item) => this.located(item as YamlNode | null, depth + 1, at) ?? []);
      return { kind: "list", items, at };
    }
    return this.scalar(node, at);
  }

  private alias(alias: Alias, depth: number, at: Place): SourceNode | undefined {
    const target = this.targets.get(alias);
    if (target !== undefined) return this.located(target, depth + 1, at);
    this.complain("syntax", at, `the alias *${alias.source} has no anchor before it`, "");
    return { kind: "scalar", value: null, text: "", at };
  }

  private scalar(node: Scalar | null, at: Place): LocatedScalar {
    const value = plainValueOf(node);
    // 007 and 0x10 are not read as numbers, so that a seed or name stays unchanged.
    if (typeof value === "number" && /^[-+]?0[\dxo]/.test(node?.source ?? ""))
      return { kind: "scalar", value: String(node?.source), text: String(node?.source), at };
    if (typeof value === "number" || typeof value === "boolean" || value === null)
      return { kind: "scalar", value, text: node?.source ?? String(value), at };
    // Composed and decomposed letters look the same, so names are normalised before they are compared.
    const text = String(value).normalize("NFC");
    return { kind: "scalar", value: text, text, at };
  }

  private map(node: YAMLMap, depth: number, at: Place): SourceNode {
    const members = new Map<string, LocatedMember>();
    const merged: (readonly [string, LocatedMember])[] = [];
    let before: unknown;
    for (const pair of node.items as Pair<YamlNode | null, YamlNode | null>[]) {
      const keyAt = this.placeOf(pair.key, at);
      const key = keyText(pair.key);
      if (pair.value === null) this.checkComma(before, pair.key);
      before = pair.value;
      if (key === undefined) {
        this.complain("syntax", keyAt, "a key must be a plain word", "");
        continue;
      }
      if (key.startsWith("x-")) continue;
      const value = this.located(pair.value, depth + 1, keyAt);
      if (isMergeKey(pair.key)) merged.push(...this.mergedMembers(value, keyAt));
      else if (members.has(key)) this.complain("duplicate", keyAt, undefined, quoted(key));
      else if (value !== undefined) members.set(key, { keyAt, value });
    }
    for (const [key, member] of merged) members.getOrInsert(key, member);
    return { kind: "map", members, at };
  }

  /** The members that a merge key adds, from a map or several maps. The first map with a key wins. */
  private mergedMembers(value: SourceNode | undefined, at: Place): (readonly [string, LocatedMember])[] {
    const maps = value?.kind === "list" ? value.items : value === undefined ? [] : [value];
    if (maps.some(({ kind }) => kind !== "map"))
      this.complain("syntax", at, "<< takes a map, or a list of maps", "");
    return maps.flatMap((map) => (map.kind === "map" ? [...map.members] : []));
  }

  /** Detects decimal commas: in {service: 0,5s} and [0,5s], YAML ends the value at the comma. */
  private checkComma(before: unknown, after: unknown): void {
    if (!isScalar(before) || !isScalar(after) || !/^\d+$/.test(before.source ?? "")) return;
    const fraction = after.source ?? "";
    const isNext = after.range?.[0] === Number(before.range?.[1]) + 1;
    if (!isNext || !/^\d+\D/.test(fraction) || unitOfBoth(fraction, fraction) === undefined) return;
    const why = `a comma ends the value here; decimals follow a point: ${before.source}.${fraction}`;
    this.complain("syntax", this.placeOf(before as Scalar, { file: this.file }), why, "");
  }

  private placeOf(node: YamlNode | null, near: Place): Place {
    const start = node?.range?.[0];
    if (start === undefined) return near;
    const { line, col } = this.lines.linePos(start);
    return { file: this.file, line, column: col };
  }

  /** Refuses the whole file, once. */
  private refuse(at: Place, why: string): undefined {
    this.nodes = NODES_MAX + 1;
    this.complain("file", at, `is refused: ${why}`, "");
    return undefined;
  }

  private complain(kind: ProblemKind, at: Place, why: string | undefined, found: string): void {
    this.problems.push({ kind, ...at, path: "", found, expected: "", why });
  }
}

const NO_TAGS = "scenario files cannot have YAML tags";

/** A parsed text, and a converter from its character offsets to lines. */
export interface ParsedText {
  readonly document: Document;
  readonly lines: LineCounter;
}

export function parsedText(text: string): ParsedText {
  const lines = new LineCounter();
  const document = parseDocument(text, {
    version: "1.2",
    schema: "core",
    lineCounter: lines,
    prettyErrors: false,
    uniqueKeys: false,
    logLevel: "error",
  });
  return { document, lines };
}

interface SyntaxFault extends SyntaxIssue {
  readonly code: string;
}

/**
 * Syntax errors, at most one per line, because a single mistake often causes several errors. If an unusual character
 * explains an error, later errors without an explanation are probably its consequences and are left out.
 */
function syntaxProblems(parsed: ParsedText, text: string, file: string): Problem[] {
  const texts = text.split("\n");
  const faults = faultsOf(parsed, texts);
  if (faults.length === 0) return [];
  const remaining = linesStillFaulty(texts, faults);
  const explained = faults.map((fault) => {
    const sign = oddSign(texts[fault.line - 1] ?? "");
    if (sign === undefined || (remaining.has(fault.line) && !sign.isCertain))
      return { ...fault, isExplained: false };
    return { ...fault, column: sign.index + 1, why: sign.why, isExplained: true };
  });
  const first = explained.findIndex(({ isExplained }) => isExplained);
  return explained
    .filter(({ isExplained }, i) => isExplained || first < 0 || i < first)
    .map(({ line, column, code, why }) => {
      return { kind: "syntax", file, line, column, path: "", found: code, why, expected: "" };
    });
}

/** The first error of each line. */
function faultsOf({ document, lines }: ParsedText, texts: readonly string[]): SyntaxFault[] {
  const found = new Map<number, SyntaxFault>();
  for (const fault of [...document.errors, ...document.warnings]) {
    const { line, col: column } = lines.linePos(fault.pos[0]);
    if (found.has(line)) continue;
    const why = whyNoYaml(fault);
    found.set(line, { line, column, why, code: fault.code, ...slipAt(fault, texts, { line, column }) });
  }
  return [...found.values()];
}

/** The lines that still have an error after their unusual characters were replaced, so that these are not the cause. */
function linesStillFaulty(texts: readonly string[], faults: readonly SyntaxFault[]): ReadonlySet<number> {
  const faulty = new Set(faults.map(({ line }) => line));
  const plain = texts.map((text, i) => (faulty.has(i + 1) ? withPlainSigns(text) : text));
  return new Set(faultsOf(parsedText(plain.join("\n")), plain).map(({ line }) => line));
}

function whyNoYaml({ code, message }: YAMLError): string {
  switch (code) {
    case "TAB_AS_INDENT":
      return TAB_INDENT;
    case "MULTIPLE_DOCS":
      return "a second YAML document starts here; a scenario must be a single document";
    case "TAG_RESOLVE_FAILED":
      return NO_TAGS;
    // The parser is recursive: a deeply nested text exhausts the stack.
    case "RESOURCE_EXHAUSTION":
      return TOO_DEEP;
    default:
      return `not YAML: ${message}`;
  }
}
