import type { z } from "zod";
import {
  childOf,
  type LocatedList,
  type LocatedMap,
  type LocatedMember,
  type SourceNode,
} from "../text/located.ts";
import { lostByReplacing, spelledLike } from "./overridden-budget.ts";
import { discriminatorOf, elementOf, fallbackOf, leafOf, membersOf, ownMember } from "./schema-walk.ts";

type Schema = z.core.$ZodType;

/**
 * Merges `over` into `base`: maps are merged by key, `key: null` removes the key, lists whose elements have an id are
 * merged by id, and everything else is replaced. Single values that are written as a map (a distribution, servers by place) are replaced
 * completely, as is a map whose `kind` changes. Every value keeps its position.
 */
export function mergeNodes(earlier: SourceNode, over: SourceNode, schema: Schema | undefined): SourceNode {
  const lost = isBudget(schema) ? lostByReplacing(earlier, over) : undefined;
  if (lost !== undefined && over.kind === "map") return { ...over, replaces: lost };
  const base = readyFor(earlier, over, schema);
  if (base.kind === "map" && over.kind === "map" && leafOf(schema)?.unit === "servers")
    return { ...over, replaces: base };
  if (base.kind === "map" && over.kind === "map" && !replacedWhole(base, over, schema))
    return mergedMaps(base, over, schema);
  if (base.kind === "list" && over.kind === "list" && haveIds(base) && haveIds(over))
    return mergedById(base, over, schema && elementOf(schema));
  return over;
}

/** Prepares a value for the keys of `over`. Only budgets have several spellings of a key. */
export const readyFor = (base: SourceNode, over: SourceNode, schema: Schema | undefined): SourceNode =>
  isBudget(schema) ? spelledLike(base, over) : base;

const isBudget = (schema: Schema | undefined): boolean =>
  schema !== undefined && discriminatorOf(schema) === "figure";

/** Removes each `key: null` that had nothing to remove in a merge. Unknown keys and empty values stay, so that they are reported. */
export function withoutNulls(node: SourceNode, schema: Schema | undefined): SourceNode {
  if (node.kind === "scalar" || schema === undefined || leafOf(schema) !== undefined) return node;
  if (node.kind === "list")
    return { ...node, items: node.items.map((item, i) => withoutNulls(item, elementOf(schema, i))) };
  const schemas = membersOf(schema, (key) => wordAt(node, key));
  const members = [...node.members].flatMap(([key, { keyAt, value }]) => {
    const below = ownMember(schemas, key);
    if (below !== undefined && isWrittenNull(value)) return [];
    return [[key, { keyAt, value: withoutNulls(value, below) }] as const];
  });
  return { ...node, members: new Map(members) };
}

export const isWrittenNull = (node: SourceNode): boolean =>
  node.kind === "scalar" && isNull(node) && node.text !== "";

function replacedWhole(base: LocatedMap, over: LocatedMap, schema: Schema | undefined): boolean {
  if (schema === undefined) return false;
  // Texts by name, such as a column for each region, are independent of each other.
  const leaf = leafOf(schema);
  if (leaf !== undefined) return leaf.unit !== "text";
  const key = discriminatorOf(schema);
  const kind = key === undefined ? undefined : wordAt(over, key);
  // A base without a kind has the default kind.
  return key !== undefined && kind !== undefined && kind !== (wordAt(base, key) ?? fallbackOf(schema));
}

function mergedMaps(base: LocatedMap, over: LocatedMap, schema: Schema | undefined): SourceNode {
  const members = new Map<string, LocatedMember>(base.members);
  const schemas = schema && membersOf(schema, (key) => wordAt(over, key) ?? wordAt(base, key));
  for (const [key, member] of over.members) {
    const below = base.members.get(key);
    if (below === undefined) members.set(key, member);
    else if (isNull(member.value)) members.delete(key);
    else
      members.set(key, { ...member, value: mergeNodes(below.value, member.value, ownMember(schemas, key)) });
  }
  return { kind: "map", members, at: over.at };
}

function mergedById(base: LocatedList, over: LocatedList, element: Schema | undefined): SourceNode {
  const items = new Map(base.items.map((item) => [wordAt(item, "id"), item]));
  for (const item of over.items) {
    const below = items.get(wordAt(item, "id"));
    items.set(wordAt(item, "id"), below === undefined ? item : mergeNodes(below, item, element));
  }
  return { kind: "list", items: [...items.values()], at: over.at };
}

/** Whether every element has a unique id. Lists with duplicates are not merged, so that the checks report them. */
export function haveIds({ items }: LocatedList): boolean {
  const ids = new Set(items.map((item) => wordAt(item, "id")));
  return items.length > 0 && ids.size === items.length && !ids.has(undefined);
}

function isNull(node: SourceNode): boolean {
  return node.kind === "scalar" && node.value === null;
}

/** The text at a key of a map, or undefined. */
export function wordAt(node: SourceNode, key: string): string | undefined {
  const word = childOf(node, key);
  return word?.kind === "scalar" && typeof word.value === "string" ? word.value : undefined;
}
