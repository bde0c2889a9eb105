import {
  isAlias,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  type Pair,
  visit,
  type YAMLMap,
  type YAMLSeq,
} from "yaml";
import { isJsonRecord } from "../../result/resolved.ts";
import { InputError } from "../input-error.ts";
import { spelledLike } from "../schema/overridden-budget.ts";
import { flowText, itemText, scalarText } from "../text/flow-text.ts";
import { withValue } from "../text/located.ts";
import { withPlainBlanks } from "../text/odd-text.ts";
import { keyText } from "../text/parse-yaml.ts";
import {
  type FileValues,
  fileValues,
  isListWithIds,
  isSameFile,
  mattersIfEmpty,
  treeOfValue,
  valueOfTree,
} from "./file-values.ts";
import { asJsonText, isJsonText } from "./json-text.ts";
import {
  endOf,
  keepingComment,
  lineEndAt,
  lineStartAt,
  newLineOf,
  type Splice,
  spliced,
  startOf,
} from "./spans.ts";

/** Keys, and places in lists, from the top of the file to a value: `["services", "shop", "does", 0]`. */
export type Path = readonly (string | number)[];

/** The order of a scenario's sections. A new section stands behind those before it. */
const SECTIONS = [
  "regions",
  "lines",
  "routes",
  "access",
  "traffic",
  "requests",
  "services",
  "databases",
  "queues",
  "partners",
  "faults",
  "budgets",
];

/**
 * A scenario's text, and edits of its values. An edit replaces only the characters of its value, so all other lines keep their spaces, and
 * all comments stay.
 */
export class EditedText {
  private readonly original: string;
  /** The text with the plain blanks that the loader reads. */
  private written: string;
  /** The value of the file that this one extends. */
  private readonly inherited: unknown;
  private parsed: FileValues | undefined;

  constructor(text: string, inherited?: unknown) {
    this.original = text;
    this.written = withPlainBlanks(text);
    this.inherited = inherited;
  }

  get text(): string {
    if (this.written === withPlainBlanks(this.original)) return this.original;
    return isJsonText(this.original) ? asJsonText(this.written) : this.written;
  }

  /** The value at a path, with what the file inherits; undefined if there is none. */
  value(path: Path = []): unknown {
    return path.reduce(memberOf, this.current.value);
  }

  /** The keys of a map, in the order of the file. */
  keys(...path: Path): string[] {
    const value = this.value(path);
    return isJsonRecord(value) ? Object.keys(value) : [];
  }

  /** The elements of a list. */
  items(...path: Path): unknown[] {
    const value = this.value(path);
    return Array.isArray(value) ? value : [];
  }

  /** Whether the extended file has a value at a path, too. */
  isInherited(path: Path): boolean {
    return path.reduce(memberOf, this.current.kept) !== undefined;
  }

  /** Sets a value, and adds the maps above it that are missing. */
  set(path: Path, value: unknown): void {
    const [section, , key, ...below] = path;
    if (section !== "budgets" || key === undefined || below.length > 0) {
      this.change(path, value, () => this.rewrite(path, value));
      return;
    }
    // A key of a budget also overrides its other spelling.
    const above = path.slice(0, -1);
    const others = spelledLike(treeOfValue(this.value(above)), treeOfValue({ [key]: value }));
    this.change(above, valueOfTree(withValue(others, [key], treeOfValue(value))), () =>
      this.put(path, value),
    );
  }

  /** Adds an element at the end of a list. */
  add(path: Path, item: unknown): void {
    this.change(path, [...this.items(...path), item], () => this.append(path, item));
  }

  /** Removes a value with its key, and the maps and lists that become empty and mean nothing then. */
  remove(path: Path): void {
    if (this.value(path) === undefined) return;
    const above = path.slice(0, -1);
    const rest = withoutMember(this.value(above), path.at(-1));
    if (Object.keys(rest).length === 0 && !this.staysIfEmpty(above)) this.remove(above);
    else this.change(above, rest, () => this.drop(path));
  }

  /** Sets a value that is not merged with that of the extended file. */
  setWhole(path: Path, value: unknown): void {
    this.change(path, value, () => this.putWhole(path, value));
  }

  /**
   * Replaces words, which are keys and texts.
   *
   * @param change called with each word and its path; the path of a key ends with the key
   */
  replaceWords(change: (word: string, path: Path, isKey: boolean) => string): void {
    const splices: Splice[] = [];
    const replace = (node: unknown, path: Path, isKey: boolean): void => {
      if (!isScalar(node) || typeof node.value !== "string") return;
      const put = change(node.value, path, isKey);
      if (put !== node.value) splices.push({ from: startOf(node), to: endOf(node), put: scalarText(put) });
    };
    const walk = (node: unknown, path: Path): void => {
      if (isSeq(node)) for (const [i, item] of node.items.entries()) walk(item, [...path, i]);
      else if (isMap(node))
        for (const pair of node.items) {
          const own = [...path, keyOf(pair)];
          replace(pair.key, own, true);
          walk(pair.value, own);
        }
      else replace(node, path, false);
    };
    walk(this.current.document.contents, []);
    for (const splice of splices.sort((a, b) => b.from - a.from)) this.splice(splice);
  }

  /** The position of a key or element in the text; undefined if only the extended file has it. */
  positionOf(path: Path): number | undefined {
    const { node, rest } = this.find(path.slice(0, -1));
    const own = rest.length === 0 ? itemOf(node, path.at(-1)) : undefined;
    return own === undefined ? undefined : startOf(own);
  }

  /**
   * Makes an edit, and checks that the loader then reads `value` at `path`, and everything else as before. The smallest edit can hide
   * other values, such as those of a merge key. Then the nearest map or list above it is written out.
   *
   * @throws InputError if no edit has the intended effect. The text is then unchanged
   */
  private change(path: Path, value: unknown, smallestEdit: () => void): void {
    const intended = valueOfTree(withValue(treeOfValue(this.value()), path, treeOfValue(value)));
    const largerEdits = path.flatMap((_, levels) => {
      const above = path.slice(0, path.length - levels);
      const whole = above.reduce(memberOf, intended);
      return [
        () => this.rewrite(above, whole),
        () => this.put(above, whole),
        () => this.putWhole(above, whole),
      ];
    });
    const before = this.written;
    for (const edit of [smallestEdit, ...largerEdits]) {
      edit();
      if (this.current.own !== undefined && isSameFile(this.value(), intended)) return;
      this.written = before;
      this.parsed = undefined;
    }
    throw new InputError(
      "Not changed: this edit would change other values, too. Make it in the text of the file.",
    );
  }

  private staysIfEmpty(path: Path): boolean {
    if (path.length === 0 || (this.isInherited(path) && !this.isMerged(path))) return true;
    return isJsonRecord(this.value(path)) && mattersIfEmpty(this.value(), path);
  }

  private put(path: Path, value: unknown): void {
    const own = this.ownPath(path);
    this.copyShared(own, path);
    this.splice(this.placed(own, value));
  }

  private append(path: Path, item: unknown): void {
    const items = this.items(...path);
    const own = this.ownPath(path);
    // Elements with ids are added to those of the extended file.
    if (this.isMerged(path) && this.find(own).rest.length > 0) {
      this.put(path, [item]);
      return;
    }
    this.copyShared([...own, items.length], path);
    const { node, rest } = this.find(own);
    if (isSeq(node) && rest.length === 0 && node.items.length > 0) this.splice(this.behindItems(node, item));
    else this.putWhole(path, [...items, item]);
  }

  private drop(path: Path): void {
    const list = this.mergedListAbove(path);
    // A file cannot take anything out of a list that is merged with its own.
    if (list !== undefined && this.isInherited(path)) this.putWhole(list, this.value(list));
    const own = this.ownPath(path);
    this.copyShared(own, path);
    const isOwn = this.find(own).rest.length === 0;
    if (isOwn) this.cut(own);
    // A key of the extended file is removed with null.
    if (typeof path.at(-1) === "string" && this.value(path) !== undefined) this.put(path, null);
  }

  private putWhole(path: Path, value: unknown): void {
    const inherited = path.reduce(memberOf, this.current.kept);
    const wouldMerge = isJsonRecord(inherited) || isListWithIds(inherited);
    const isInList = path.some((key) => typeof key === "number");
    const replaced = memberOf(this.current.own, "replace");
    if (wouldMerge && !isInList)
      this.put(["replace"], [...(Array.isArray(replaced) ? replaced : []), path.join(".")]);
    this.rewrite(path, value);
  }

  /** Sets a value member by member where it has lines of its own, so that their comments stay. */
  private rewrite(path: Path, value: unknown): void {
    if (JSON.stringify(this.value(path)) === JSON.stringify(value)) return;
    const own = this.ownPath(path);
    this.copyAliases(own);
    const { node, rest } = this.find(own);
    const hasLines = rest.length === 0 && isCollection(node) && node.flow !== true;
    if (hasLines && isSeq(node) && isListWithIds(value) && !this.isMerged(path)) {
      this.splice(this.relisted(own, node, value));
      for (const [i, item] of value.entries()) this.rewrite([...path, i], item);
    } else if (hasLines && isMap(node) && isJsonRecord(value) && Object.keys(value).length > 0) {
      for (const [key, member] of Object.entries(value)) this.rewrite([...path, key], member);
      for (const key of this.keys(...path)) if (!Object.hasOwn(value, key)) this.drop([...path, key]);
    } else this.put(path, value);
  }

  /** Gives a list the ids of `items`. Elements that it has already move with their lines, and with the comments above them. */
  private relisted(path: Path, list: YAMLSeq, items: readonly unknown[]): Splice {
    const from = lineEndAt(this.written, (this.positionOf(path) ?? 0) + 1);
    const ends = list.items.map((item) => lineEndAt(this.written, endOf(item)));
    const lines = items.map((item) => {
      const place = list.items.findIndex((old) => isMap(old) && old.get("id") === memberOf(item, "id"));
      return place < 0
        ? this.behindItems(list, item).put
        : this.written.slice(ends[place - 1] ?? from, ends[place]);
    });
    return { from, to: ends.at(-1) ?? from, put: lines.join("") };
  }

  /** Whether a list has the elements of the extended file, and those of the text are merged into them by their ids. */
  private isMerged(path: Path): boolean {
    const inherited = path.reduce(memberOf, this.current.kept);
    const own = path.reduce(memberOf, this.current.own);
    return [inherited, own === undefined ? inherited : own].every(isListWithIds);
  }

  private mergedListAbove(path: Path): Path | undefined {
    return path.map((_, length) => path.slice(0, length)).find((above) => this.isMerged(above));
  }

  /** The path in the text, where the elements of a merged list have other places. An element that is only inherited is added with its id. */
  private ownPath(path: Path): Path {
    const list = this.mergedListAbove(path);
    if (list === undefined) return path;
    const id = this.value([...path.slice(0, list.length + 1), "id"]);
    const own = (list.reduce(memberOf, this.current.own) ?? []) as unknown[];
    const place = own.findIndex((item) => memberOf(item, "id") === id);
    if (place < 0) this.append(list, { id });
    return path.with(list.length, place < 0 ? own.length : place);
  }

  private get current(): FileValues {
    this.parsed ??= fileValues(this.written, this.inherited);
    return this.parsed;
  }

  private splice(splice: Splice): void {
    this.written = spliced(this.written, splice);
    this.parsed = undefined;
  }

  /** The deepest node on the way to a path, its own path, and the rest of the way. */
  private find(path: Path): { node: unknown; at: Path; rest: Path } {
    let node: unknown = this.current.document.contents;
    for (const [depth, key] of path.entries()) {
      const below = itemOf(node, key);
      if (below === undefined) return { node, at: path.slice(0, depth), rest: path.slice(depth) };
      node = isPair(below) ? below.value : below;
    }
    return { node, at: path, rest: [] };
  }

  /** Copies lists that the file inherits, and values that several places share (`&name` and `*name`), before one of them is changed. */
  private copyShared(path: Path, merged: Path): void {
    this.copyAliases(path);
    for (let length = 1; length < path.length; length++) {
      const above = path.slice(0, length);
      const { node, rest } = this.find(above);
      const value = this.value(merged.slice(0, length));
      if (isAlias(node) || (rest.length > 0 && Array.isArray(value))) this.splice(this.placed(above, value));
    }
  }

  /** Replaces aliases of the value at a path, of its members, and of the values that contain it. */
  private copyAliases(path: Path): void {
    const { document, nodeValue } = this.current;
    const names = new Set<string>();
    const addName = (node: unknown): void => {
      if (isNode(node) && "anchor" in node && node.anchor !== undefined) names.add(node.anchor);
    };
    for (const length of path.keys()) addName(this.find(path.slice(0, length)).node);
    const { node, rest } = this.find(path);
    if (rest.length === 0 && isNode(node)) visit(node, { Node: (_, below) => addName(below) });
    const splices: Splice[] = [];
    visit(document, {
      Alias: (_, alias) => {
        const put = names.has(alias.source) ? flowText(nodeValue(alias)) : undefined;
        if (put !== undefined) splices.push({ from: startOf(alias), to: endOf(alias), put });
      },
    });
    for (const splice of splices.reverse()) this.splice(splice);
  }

  private placed(path: Path, value: unknown): Splice {
    const { node, at, rest } = this.find(path);
    const [key, ...below] = rest;
    if (key === undefined) return this.replaced(path, value);
    const nested = below.reduceRight<unknown>((member, name) => ({ [name]: member }), value);
    return isMap(node)
      ? this.withMember(node, String(key), nested, at.length === 0)
      : this.replaced(at, { [key]: nested });
  }

  /** Replaces a value that the file has. */
  private replaced(path: Path, value: unknown): Splice {
    const { node } = this.find(path);
    const above = this.find(path.slice(0, -1)).node;
    const pair = path.length > 0 && isMap(above) ? itemOf(above, path.at(-1)) : undefined;
    const isEmpty = !isNode(node) || startOf(node) === endOf(node);
    const isInline = !isCollection(node) || node.flow === true || pair === undefined;
    if (!isEmpty && isInline)
      return keepingComment(this.written, {
        from: startOf(node),
        to: this.contentEnd(node),
        put: flowText(value),
      });
    if (pair === undefined) {
      const put = this.sectionText(value).replace(/^\s+/gm, "");
      return { from: this.written.length, to: this.written.length, put };
    }
    // A value in lines of its own, or none: the new one begins behind the colon.
    const from = this.written.indexOf(":", endOf((pair as Pair).key)) + 1;
    const put = path.length === 1 ? this.sectionText(value) : ` ${flowText(value)}`;
    return { from, to: isEmpty ? from : this.contentEnd(node), put };
  }

  private withMember(map: YAMLMap, key: string, value: unknown, isTop: boolean): Splice {
    const put = `${scalarText(key)}: ${flowText(value)}`;
    const begin = startOf(map);
    const last = endOf(map.items.at(-1));
    if (map.items.length === 0) return { from: begin + 1, to: begin + 1, put };
    // `[call: shop]` has a map without braces.
    if (map.flow && this.written[begin] !== "{")
      return {
        from: begin,
        to: endOf(map),
        put: flowText({ ...Object(this.current.nodeValue(map)), [key]: value }),
      };
    if (map.flow) return { from: last, to: last, put: `, ${put}` };
    const at = lineEndAt(this.written, isTop ? endOf(sectionBefore(map, key)) : last);
    const indent = " ".repeat(this.columnOf(startOf(map.items[0])));
    const line = isTop ? `${scalarText(key)}:${this.sectionText(value)}` : `${indent}${put}`;
    return { from: at, to: at, put: `${newLineOf(this.written)}${line}` };
  }

  private behindItems(list: YAMLSeq, item: unknown): Splice {
    const last = list.items.at(-1);
    const end = endOf(last);
    if (list.flow) return { from: end, to: end, put: `, ${itemText(item)}` };
    const at = lineEndAt(this.written, end);
    const indent = " ".repeat(this.columnOf(this.written.lastIndexOf("-", startOf(last) - 1)));
    // Behind a step without braces, such as `- logic: 5ms`, the next one has none either.
    const hasNoBraces = isMap(last) && last.flow !== true && last.items.length === 1;
    const put = `${indent}- ${hasNoBraces ? itemText(item) : flowText(item)}`;
    return { from: at, to: at, put: `${newLineOf(this.written)}${put}` };
  }

  /** Removes a value from the file's own text. */
  private cut(path: Path): void {
    const parent = path.slice(0, -1);
    const { node } = this.find(parent);
    if (!isCollection(node)) return;
    const items: readonly unknown[] = node.items;
    const place = items.indexOf(itemOf(node, path.at(-1)));
    const isOnly = items.length === 1 && parent.length > 0;
    if (!isOnly) this.splice(node.flow ? flowItem(items, place) : this.blockItem(items, place));
    else if (this.isMerged(parent)) this.cut(parent);
    else this.splice(this.replaced(parent, isSeq(node) ? [] : {}));
  }

  /** Whole lines; but a map that begins behind a dash keeps the dash for its next member. */
  private blockItem(items: readonly unknown[], place: number): Splice {
    const own = items[place];
    const begin = lineStartAt(this.written, startOf(own));
    const isBehindDash = isPair(own) && this.written.slice(begin, startOf(own)).includes("-");
    if (isBehindDash) return { from: startOf(own), to: startOf(items[place + 1]), put: "" };
    const end = lineEndAt(this.written, endOf(own));
    const next = this.written.indexOf("\n", end) + 1;
    return { from: begin, to: next === 0 ? end : next, put: "" };
  }

  /** A section has a line for each of its members. */
  private sectionText(value: unknown): string {
    const lines = Array.isArray(value)
      ? value.map((item) => `- ${flowText(item)}`)
      : isJsonRecord(value)
        ? Object.entries(value).map(([key, member]) => `${scalarText(key)}: ${flowText(member)}`)
        : [];
    if (lines.length === 0) return ` ${flowText(value)}`;
    return lines.map((line) => `${newLineOf(this.written)}  ${line}`).join("");
  }

  /** The end of a value. Texts of several lines (`|`) end with a line break, which stays. */
  private contentEnd(node: unknown): number {
    const end = endOf(node);
    return this.written[end - 1] === "\n" ? lineEndAt(this.written, end) : end;
  }

  private columnOf(at: number): number {
    return at - lineStartAt(this.written, at);
  }
}

function withoutMember(value: unknown, key: string | number | undefined): object {
  if (Array.isArray(value)) return value.toSpliced(Number(key), 1);
  return Object.fromEntries(Object.entries(Object(value)).filter(([name]) => name !== String(key)));
}

function sectionBefore(map: YAMLMap, key: string): unknown {
  const rank = SECTIONS.indexOf(key);
  const next = rank < 0 ? -1 : map.items.findIndex((pair) => SECTIONS.indexOf(keyOf(pair)) > rank);
  return map.items[next - 1] ?? map.items.at(-1);
}

function flowItem(items: readonly unknown[], place: number): Splice {
  const before = items[place - 1];
  const own = items[place];
  const after = items[place + 1];
  if (after !== undefined) return { from: startOf(own), to: startOf(after), put: "" };
  return { from: before === undefined ? startOf(own) : endOf(before), to: endOf(own), put: "" };
}

export function memberOf(value: unknown, key: string | number): unknown {
  if (Array.isArray(value)) return value[Number(key)];
  return isJsonRecord(value) && Object.hasOwn(value, key) ? value[key] : undefined;
}

function itemOf(node: unknown, key: string | number | undefined): unknown {
  if (isSeq(node)) return node.items[Number(key)];
  return isMap(node) ? node.items.find((pair) => keyOf(pair) === String(key)) : undefined;
}

const keyOf = ({ key }: Pair): string => keyText(key) ?? "";
