import type { Problem } from "../problem.ts";
import { wordAt } from "../schema/merge.ts";
import {
  childOf,
  foundText,
  keysOf,
  type LocatedMember,
  locatedAt,
  plainValue,
  quoted,
  type SourceNode,
  withValue,
} from "../text/located.ts";
import { set } from "./edit.ts";
import type { Hint } from "./written.ts";

/** A mistake that hides others, and the file without it. Its values keep their positions, so that their errors are reported at once. */
interface Reshaped {
  readonly problem: Problem;
  readonly hint: Hint;
  readonly file: SourceNode;
}

/** Lists with ids, which people write as maps; and maps by name, which they write as lists. */
const LISTS = ["regions", "lines"];
const MAPS = ["requests", "services", "databases", "queues", "partners"];

/** Maximum number of entries that are reshaped. */
const ENTRIES_MAX = 200;

/**
 * Mends the first mistake in the shape of a file; undefined if it has none.
 *
 * @param tree the file with its overrides
 */
export function reshapedFile(
  file: SourceNode,
  tree: SourceNode,
  problems: readonly Problem[],
): Reshaped | undefined {
  const wrong = (keys: readonly string[]) => keys.filter((key) => problems.some(({ path }) => path === key));
  return [
    withOwnDefaults(file, tree, problems),
    ...wrong(LISTS).map((key) => mapAsList(file, key)),
    ...wrong(MAPS).map((key) => listAsMap(file, key)),
  ].find((reshaped) => reshaped !== undefined);
}

/** A file with its own databases or queues does not describe the gala, so the gala's words would mislead in its messages. */
function withOwnDefaults(
  file: SourceNode,
  tree: SourceNode,
  problems: readonly Problem[],
): Reshaped | undefined {
  const has = (key: string) => [file, tree].some((node) => childOf(node, key) !== undefined);
  const hasOwnQueue = problems.some(({ path, suggestion }) => path === "queues" && suggestion === undefined);
  if (["defaults", "requests", "chain"].some(has) || !(has("databases") || hasOwnQueue)) return undefined;
  return {
    problem: { kind: "missing-key", ...file.at, path: "", found: quoted("defaults"), expected: "neutral" },
    hint: {
      edits: [set(["defaults"], "neutral")],
      note: "a file without `defaults` and `requests` describes the 2015 gala. For your own system, list its request types in `requests`",
    },
    file: withValue(file, ["defaults"], locatedAt("neutral", file.at)),
  };
}

function mapAsList(file: SourceNode, key: string): Reshaped | undefined {
  const map = childOf(file, key);
  if (map?.kind !== "map" || map.members.size === 0 || map.members.size > ENTRIES_MAX) return undefined;
  const items: SourceNode[] = [];
  for (const [id, { keyAt, value }] of map.members) {
    if (value.kind !== "map" || keysOf(value).includes("id")) return undefined;
    items.push({
      ...value,
      members: new Map([["id", { keyAt, value: locatedAt(id, keyAt) }], ...value.members]),
    });
  }
  const list: SourceNode = { kind: "list", items, at: map.at };
  return withSection(file, key, list, "a list", "this is a list, whose entries have an `id`");
}

function listAsMap(file: SourceNode, key: string): Reshaped | undefined {
  const list = childOf(file, key);
  if (list?.kind !== "list" || list.items.length === 0 || list.items.length > ENTRIES_MAX) return undefined;
  const members = new Map<string, LocatedMember>();
  for (const item of list.items) {
    const naming = keysOf(item).includes("id") ? "id" : "name";
    const name = wordAt(item, naming);
    if (!name || members.has(name)) return undefined;
    members.set(name, { keyAt: item.at, value: withValue(item, [naming], undefined) });
  }
  const map: SourceNode = { kind: "map", members, at: list.at };
  return withSection(file, key, map, "a map", "the name of each entry is its key");
}

function withSection(
  file: SourceNode,
  key: string,
  section: SourceNode,
  expected: string,
  note: string,
): Reshaped {
  return {
    problem: { kind: "bad-value", ...section.at, path: key, found: foundText(childOf(file, key)), expected },
    hint: { edits: [set([key], plainValue(section))], note },
    file: withValue(file, [key], section),
  };
}
