import { withoutSecrets } from "../../result/text/without-secrets.ts";

/** The place of a text: a file with line and column from 1, or a flag. */
export interface Place {
  readonly file: string;
  readonly line?: number;
  readonly column?: number;
  /** Whether the text is a default, such as one of `defaults: neutral`, and not from the file. */
  readonly byDefault?: true;
}

/** A YAML tree in which every value keeps its position, also after files have been merged. */
export type SourceNode = LocatedScalar | LocatedMap | LocatedList;

export interface LocatedScalar {
  readonly kind: "scalar";
  readonly value: string | number | boolean | null;
  /** The text as written. */
  readonly text: string;
  readonly at: Place;
}

export interface LocatedMap {
  readonly kind: "map";
  /** A Map, not an object, so that keys such as __proto__ are only keys. */
  readonly members: ReadonlyMap<string, LocatedMember>;
  readonly at: Place;
  /** For servers by place, and budgets: the earlier value, if this map has replaced it instead of being merged with it. */
  readonly replaces?: SourceNode;
}

export interface LocatedMember {
  readonly keyAt: Place;
  readonly value: SourceNode;
}

export interface LocatedList {
  readonly kind: "list";
  readonly items: readonly SourceNode[];
  readonly at: Place;
}

/** The plain value that the schema reads. */
export function plainValue(node: SourceNode): unknown {
  switch (node.kind) {
    case "scalar":
      return node.value;
    case "list":
      return node.items.map(plainValue);
    case "map": {
      // No prototype: a key named __proto__ stays a key, and is refused like any other unknown one.
      const plain: Record<string, unknown> = Object.create(null);
      for (const [key, { value }] of node.members) plain[key] = plainValue(value);
      return plain;
    }
  }
}

/** A plain value (a default in the file language) as a tree with a single position. */
export function locatedAt(value: unknown, at: Place): SourceNode {
  if (Array.isArray(value)) return { kind: "list", items: value.map((item) => locatedAt(item, at)), at };
  if (typeof value === "object" && value !== null) {
    const members = Object.entries(value).map(
      ([key, member]) => [key, { keyAt: at, value: locatedAt(member, at) }] as const,
    );
    return { kind: "map", members: new Map(members), at };
  }
  const scalar = value as LocatedScalar["value"];
  return { kind: "scalar", value: scalar, text: String(scalar), at };
}

/** A list of defaults. The list itself is no default, so that it stays if `--set` only removes an element. */
export const defaultList = (items: readonly unknown[], at: Place): LocatedList => ({
  kind: "list",
  items: items.map((item) => locatedAt(item, { ...at, byDefault: true })),
  at,
});

/** The node one step below, or undefined. */
export function childOf(node: SourceNode | undefined, key: PropertyKey): SourceNode | undefined {
  if (node?.kind === "map") return node.members.get(String(key))?.value;
  if (node?.kind === "list") return node.items[Number(key)];
  return undefined;
}

/** The keys of a map; none of any other node. */
export const keysOf = (node: SourceNode | undefined): string[] =>
  node?.kind === "map" ? [...node.members.keys()] : [];

/** A node and all nodes below it, each with its path. */
export function* nodesIn(
  node: SourceNode | undefined,
  path: readonly string[] = [],
): Generator<[SourceNode, readonly string[]]> {
  if (node === undefined) return;
  yield [node, path];
  const keys = node.kind === "list" ? node.items.keys() : keysOf(node);
  for (const key of keys) yield* nodesIn(childOf(node, key), [...path, String(key)]);
}

/** The node at a path, or undefined. */
export function nodeAt(root: SourceNode | undefined, path: readonly PropertyKey[]): SourceNode | undefined {
  return path.reduce<SourceNode | undefined>(childOf, root);
}

/** A tree with another value at a path, and with the maps above it. Without a value, the key is removed. */
export function withValue(
  node: SourceNode,
  path: readonly PropertyKey[],
  value: SourceNode | undefined,
): SourceNode {
  const [key, ...rest] = path;
  if (key === undefined) return value ?? node;
  if (node.kind === "list") {
    const index = Number(key);
    const items = node.items.map((item, i) => (i === index ? withValue(item, rest, value) : item));
    return { ...node, items: index < items.length || value === undefined ? items : [...items, value] };
  }
  const members = new Map(node.kind === "map" ? node.members : []);
  const name = String(key);
  const existing = nodeAt(node, [name]) ?? { kind: "map", members: new Map(), at: node.at };
  if (rest.length === 0 && value === undefined) members.delete(name);
  else
    members.set(name, {
      keyAt: members.get(name)?.keyAt ?? node.at,
      value: withValue(existing, rest, value),
    });
  return { kind: "map", members, at: node.at };
}

/** Whether a file or a flag sets any part of a node, so that not all of it is default. */
export function isWritten(node: SourceNode | undefined): boolean {
  if (node === undefined) return false;
  const parts =
    node.kind === "map"
      ? [...node.members.values()].map(({ value }) => value)
      : node.kind === "list"
        ? node.items
        : [];
  return parts.length === 0 ? node.at.byDefault !== true : parts.some(isWritten);
}

/** The position of the value at a path, or of its nearest parent that the file has. */
export function placeOf(root: SourceNode, path: readonly PropertyKey[]): Place {
  let node = root;
  for (const key of path) {
    const below = childOf(node, key);
    if (below === undefined) break;
    node = below;
  }
  return node.at;
}

/** The position of the last key of a path. */
export function keyPlaceOf(root: SourceNode, path: readonly PropertyKey[]): Place {
  const parent = nodeAt(root, path.slice(0, -1));
  const member = parent?.kind === "map" ? parent.members.get(String(path.at(-1))) : undefined;
  return member?.keyAt ?? placeOf(root, path);
}

/** The path as users write it: elements of a list by their id if they have one. */
export function pathText(root: SourceNode | undefined, path: readonly PropertyKey[]): string {
  let node = root;
  return path
    .map((key) => {
      const isList = node?.kind === "list";
      node = childOf(node, key);
      const id = isList ? childOf(node, "id") : undefined;
      const hasName = id?.kind === "scalar" && typeof id.value === "string" && !id.value.includes(".");
      return hasName ? id.text : String(key);
    })
    .join(".");
}

/** The value at a node, for a message; long texts are cut. */
export function foundText(node: SourceNode | undefined): string {
  if (node === undefined) return "nothing";
  if (node.kind === "map") return node.members.size === 0 ? "an empty map" : "a map";
  if (node.kind === "list") return node.items.length === 0 ? "an empty list" : "a list";
  if (node.value === null) return "nothing";
  return typeof node.value === "string" ? quoted(node.value) : node.text;
}

const FOUND_MAX = 60;

/** A text on one line, without control characters and secrets; a long one is cut. */
export function shortened(text: string): string {
  const line = withoutSecrets(text).replace(/[\p{Cc}\p{Cf}\u2028\u2029]+/gu, " ");
  const characters = [...line];
  return characters.length > FOUND_MAX ? `${characters.slice(0, FOUND_MAX).join("")}…` : line;
}

export const quoted = (text: string): string => `"${shortened(text)}"`;
