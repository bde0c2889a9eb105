import type { z } from "zod";
import { nearest } from "../../result/text/nearest.ts";
import { regionsSchema } from "../parts/regions.ts";
import type { Problem } from "../problem.ts";
import { DISTRIBUTIONS } from "../schema/distribution.ts";
import { readyFor, wordAt } from "../schema/merge.ts";
import {
  defaultOf,
  discriminatorOf,
  elementOf,
  leafOf,
  membersOf,
  ownMember,
} from "../schema/schema-walk.ts";
import { withDoubts } from "../text/doubts.ts";
import {
  childOf,
  defaultList,
  type LocatedMap,
  type LocatedMember,
  locatedAt,
  nodesIn,
  type Place,
  type SourceNode,
  shortened,
} from "../text/located.ts";
import { parseYaml } from "../text/parse-yaml.ts";
import { unitOfDistribution } from "../units/unit.ts";
import { doubtsOnNewNames } from "./new-names.ts";

type Schema = z.core.$ZodType;

/** Begins the place of each value that an override wrote. */
const FLAG = "--set";

/** Applies each `path=value` to the tree, in the order given. Giving a path twice is an error. */
export function withOverrides(
  root: SourceNode,
  overrides: readonly string[],
  schema: Schema,
): { node: SourceNode; problems: Problem[] } {
  const problems: Problem[] = [];
  const seen = new Set<string>();
  let node = root;
  for (const override of overrides) {
    const at: Place = { file: `${FLAG} ${shortened(override)}` };
    const equals = override.indexOf("=");
    const path = override.slice(0, Math.max(0, equals));
    if (path === "") problems.push(bad(at, "", `"${override}"`, "path=value"));
    else if (seen.has(path))
      problems.push({
        kind: "duplicate",
        ...at,
        path,
        found: "the path",
        expected: "a single --set for each path",
      });
    else if ([...seen].some((earlier) => earlier.startsWith(`${path}.`)))
      problems.push({
        kind: "duplicate",
        ...at,
        path,
        found: "a part of it",
        expected: "the --set of the whole before the --set of its parts",
      });
    else {
      const segments = path.split(".");
      const setter = new Setter(node, at, path, override.slice(equals + 1), problems);
      node = setter.set(node, segments, schema);
    }
    seen.add(path);
  }
  return { node: withDoubts(node, doubtsOnNewNames(root, node, [...seen])), problems };
}

function bad(at: Place, path: string, found: string, expected: string, suggestion?: string): Problem {
  return {
    kind: "bad-reference",
    ...at,
    path,
    found,
    expected,
    suggestion,
  };
}

/** Puts one value at one path. */
class Setter {
  private readonly root: SourceNode;
  private readonly at: Place;
  private readonly path: string;
  private readonly text: string;
  private readonly problems: Problem[];

  constructor(root: SourceNode, at: Place, path: string, text: string, problems: Problem[]) {
    this.root = root;
    this.at = at;
    this.path = path;
    this.text = text;
    this.problems = problems;
  }

  set(node: SourceNode | undefined, segments: readonly string[], schema: Schema | undefined): SourceNode {
    const [key, ...rest] = segments;
    if (key === undefined) return this.value(schema);
    const here = node ?? this.missing(schema);
    return here.kind === "list" ? this.inList(here, key, rest, schema) : this.inMap(here, key, rest, schema);
  }

  /** The default value of a key that the file omits, so that elements of a default list can be changed. */
  private missing(schema: Schema | undefined): SourceNode {
    const value = schema === undefined ? undefined : defaultOf(schema);
    return Array.isArray(value) ? defaultList(value, this.at) : locatedAt({}, this.at);
  }

  private inMap(
    node: SourceNode,
    key: string,
    rest: readonly string[],
    schema: Schema | undefined,
  ): SourceNode {
    const ready = rest.length > 0 ? node : readyFor(node, locatedAt({ [key]: this.text }, this.at), schema);
    const kept =
      leafOf(schema)?.unit === "servers"
        ? serversBeside(key, node, this.root)
        : keptBeside(key, ready, schema);
    const members = new Map<string, LocatedMember>(kept.members);
    const schemas = schema && membersOf(schema, (name) => wordAt(node, name));
    const below = ownMember(schemas, key);
    const existing = members.get(key);
    const value = this.set(existing?.value, rest, below);
    // null removes the value, as in a file that extends another file.
    const isKnown = existing !== undefined || below !== undefined;
    if (rest.length === 0 && isKnown && value.kind === "scalar" && value.value === null) members.delete(key);
    else members.set(key, { keyAt: this.at, value });
    const after: SourceNode = { ...kept, members };
    const keepsKind = rest.length > 0 || wordAt(ready, key) === this.text;
    const left = keepsKind || schema === undefined ? [] : leftOver(after, key, schema);
    if (left.length === 0) return after;
    this.problems.push(this.wholeShape(key, left));
    return node;
  }

  /** The problem of a new kind for a map that still has keys of its previous kind. */
  private wholeShape(key: string, left: readonly string[]): Problem {
    const parent = this.path.slice(0, -key.length - 1);
    const expected = `--set '${parent}={${key}: ${this.text}}', which replaces all of ${parent}`;
    const why = `the previous ${key} has keys that the new ${key} does not have (${left.join(", ")})`;
    return { ...bad(this.at, this.path, `"${this.text}"`, expected), why };
  }

  private inList(
    node: SourceNode & { kind: "list" },
    key: string,
    rest: readonly string[],
    schema: Schema | undefined,
  ): SourceNode {
    const index = elementIndex(node.items, key);
    if (index === undefined) {
      const valid = node.items.map((_, i) => segmentOf(node.items, i));
      const expected = valid.length === 0 ? "nothing: the list is empty" : valid.join(", ");
      this.problems.push(bad(this.at, this.path, `"${key}"`, expected, nearest(key, valid)));
      return node;
    }
    if (rest.length === 0 && this.text === "null")
      // A shortened list is not a default, even if all its elements are.
      return { ...node, items: node.items.toSpliced(index, 1), at: node.at.byDefault ? this.at : node.at };
    const element = schema && elementOf(schema, index);
    const items = node.items.map((item, i) => (i === index ? this.set(item, rest, element) : item));
    return { ...node, items };
  }

  /** Reads the value as YAML, except for keys that need a text: --set run.seed=007 keeps its zeros, but null removes the text. */
  private value(schema: Schema | undefined): SourceNode {
    const plain = locatedAt(this.text.normalize("NFC"), this.at);
    if (schema !== undefined && leafOf(schema)?.unit === "text" && this.text !== "null") return plain;
    const { node, problems } = parseYaml(this.text, this.at.file);
    return node === undefined || problems.length > 0 ? plain : movedTo(node, this.at);
  }
}

/** The servers that stay when those of one place are set. A data centre replaces its region, and a region its data centres. */
function serversBeside(place: string, servers: SourceNode, root: SourceNode): LocatedMap {
  if (servers.kind !== "map") return { kind: "map", members: new Map(), at: servers.at, replaces: servers };
  const regions = childOf(root, "regions") ?? locatedAt(defaultOf(regionsSchema), root.at);
  const contains = (id: string, campus: string): boolean => {
    const region =
      regions.kind === "list" ? regions.items.find((item) => wordAt(item, "id") === id) : undefined;
    return hasWord(childOf(region, "campuses"), campus);
  };
  const overlaps = (other: string) => other !== place && (contains(other, place) || contains(place, other));
  // An earlier override may have replaced the regions, and with them the places that the file names.
  const isGone = (other: string) =>
    regions.at.file.startsWith(FLAG) && !regions.at.byDefault && !hasWord(regions, other);
  const members = new Map([...servers.members].filter(([other]) => !overlaps(other) && !isGone(other)));
  return members.size === servers.members.size ? servers : { ...servers, members, replaces: servers };
}

const hasWord = (tree: SourceNode | undefined, word: string): boolean =>
  [...nodesIn(tree)].some(([node]) => node.kind === "scalar" && node.text === word);

/** The part of a value that stays when one of its keys is set: nothing of a single value, or of a distribution of another kind. */
function keptBeside(key: string, node: SourceNode, schema: Schema | undefined): LocatedMap {
  const { unit = "" } = leafOf(schema) ?? {};
  const empty: LocatedMap = { kind: "map", members: new Map(), at: node.at };
  if (node.kind !== "map") return empty;
  const isKind = unitOfDistribution(unit) !== undefined && [...DISTRIBUTIONS, "file"].includes(key);
  // Frequencies of shares add up to 100 %, so a new one cannot join them.
  if (node.members.has(key) || !(isKind || unit === "shares")) return node;
  // The column of a file may be set before the file.
  const isOption = (name: string) => key === "file" && !DISTRIBUTIONS.some((kind) => kind === name);
  return { ...empty, members: new Map([...node.members].filter(([name]) => isOption(name))) };
}

/** If `key` selects the kind of a map, the map's keys that this kind does not have. */
function leftOver(node: SourceNode & { kind: "map" }, key: string, schema: Schema): string[] {
  if (discriminatorOf(schema) !== key) return [];
  const valid = membersOf(schema, (name) => wordAt(node, name)) ?? {};
  // An unknown kind gives the keys of all kinds.
  const ofAllKinds = membersOf(schema, () => "") ?? {};
  return [...node.members.keys()].filter(
    (name) => !Object.hasOwn(valid, name) && Object.hasOwn(ofAllKinds, name),
  );
}

function movedTo(node: SourceNode, at: Place): SourceNode {
  if (node.kind === "scalar") return { ...node, at };
  if (node.kind === "list") return { ...node, items: node.items.map((item) => movedTo(item, at)), at };
  const members = [...node.members].map(
    ([key, { value }]) => [key, { keyAt: at, value: movedTo(value, at) }] as const,
  );
  return { kind: "map", members: new Map(members), at };
}

/** Keys that name an element of a list; `part` names a part of the work of a service or request. */
const NAMES = ["id", "name", "part"];

/** Finds an element by its id, its name, its kind if no other element has it, or its index from 0. */
export function elementIndex(items: readonly SourceNode[], key: string): number | undefined {
  for (const name of NAMES) {
    const index = items.findIndex((item) => wordAt(item, name) === key);
    if (index >= 0) return index;
  }
  const ofKind = onlyOfKind(items, key);
  if (ofKind !== undefined) return ofKind;
  return /^\d+$/.test(key) && Number(key) < items.length ? Number(key) : undefined;
}

function onlyOfKind(items: readonly SourceNode[], kind: string): number | undefined {
  const places = items.flatMap((item, i) => (wordAt(item, "kind") === kind ? [i] : []));
  return places.length === 1 ? places[0] : undefined;
}

function segmentOf(items: readonly SourceNode[], index: number): string {
  const item = items[index] as SourceNode;
  const kind = wordAt(item, "kind") ?? "";
  const ofKind = onlyOfKind(items, kind) === undefined ? String(index) : kind;
  return NAMES.map((name) => wordAt(item, name)).find((name) => name !== undefined) ?? ofKind;
}
