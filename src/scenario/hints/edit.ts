import { listText } from "../../result/text/listed.ts";
import type { Edit, Path } from "../problem.ts";
import { flowText, itemText, scalarText } from "../text/flow-text.ts";
import {
  keysOf,
  locatedAt,
  nodeAt,
  pathText,
  plainValue,
  type SourceNode,
  withValue,
} from "../text/located.ts";

export const set = (path: Path, value: unknown): Edit => ({ kind: "set", path, value });
export const add = (path: Path, value: unknown): Edit => ({ kind: "add", path, value });
export const remove = (path: Path): Edit => ({ kind: "remove", path });

/** A tree after an edit. All other values keep their positions. */
export function withEdit(tree: SourceNode, edit: Edit): SourceNode {
  const { path } = edit;
  const old = nodeAt(tree, path);
  if (edit.kind === "remove") return old === undefined ? tree : withValue(tree, path, undefined);
  const value = locatedAt(edit.value, tree.at);
  if (edit.kind === "set") return withValue(tree, path, value);
  const items = [...(old?.kind === "list" ? old.items : []), value];
  return withValue(tree, path, { kind: "list", items, at: tree.at });
}

/**
 * Edits in words: "replace `for` with `to: 10min`; in services.api, write `shards: sets`".
 *
 * @param file the tree as written, without defaults
 * @param here the map that the message is about, which needs no name
 */
export function editsText(edits: readonly Edit[], file: SourceNode, here: Path): string {
  const places = new Map<string, { at: Path; edits: Edit[] }>([[here.join("."), { at: here, edits: [] }]]);
  const others: string[] = [];
  for (const edit of edits) {
    const { path } = edit;
    const isOfList = nodeAt(file, edit.kind === "add" ? path : path.slice(0, -1))?.kind === "list";
    if (edit.kind !== "remove" && isOfList) {
      others.push(
        edit.kind === "add"
          ? `add ${code(flowText(edit.value))} to ${pathText(file, path)}`
          : `${oldElementText(path, file, here)} with ${code(itemText(edit.value))}`,
      );
      continue;
    }
    const at = mapAbove(path, file);
    const place = places.getOrInsert(at.join("."), { at, edits: [] });
    place.edits.push({ ...edit, path: path.slice(at.length) });
  }
  const [own = "", ...elsewhere] = [...places.values()].map(({ at, edits: inside }, i) => {
    const where = at.length === 0 ? "at the top, " : `in ${pathText(file, at)}, `;
    return inside.length === 0 ? "" : `${i === 0 ? "" : where}${membersText(inside, nodeAt(file, at))}`;
  });
  return [own, ...others, ...elsewhere].filter((text) => text !== "").join("; ");
}

/** Longest element of a list that a hint quotes [characters]. */
const QUOTED_MAX = 50;

function oldElementText(path: Path, file: SourceNode, here: Path): string {
  const old = nodeAt(file, path);
  const text = old === undefined ? "" : itemText(plainValue(old));
  const isHere = path.join(".") === here.join(".");
  if (text === "" || text.length > QUOTED_MAX)
    return `replace ${isHere ? "the whole entry" : pathText(file, path)}`;
  return `${isHere ? "" : `in ${pathText(file, path.slice(0, -1))}, `}replace ${code(text)}`;
}

/** The deepest map on the way to a path that the file has. */
function mapAbove(path: Path, file: SourceNode): Path {
  const above = path.slice(0, -1);
  return above.length === 0 || nodeAt(file, above)?.kind === "map" ? above : mapAbove(above, file);
}

/** The edits of one map, whose paths begin there. */
function membersText(edits: readonly Edit[], map: SourceNode | undefined): string {
  const removed = edits.flatMap(({ kind, path }) => (kind === "remove" ? path.join(".") : []));
  const members = mapOf(
    edits.flatMap((edit) =>
      edit.kind === "remove" ? [] : { ...edit, value: edit.kind === "add" ? [edit.value] : edit.value },
    ),
  );
  const written = Object.entries(members).map(([key, value]) => code(memberText(key, value)));
  const old = [...removed, ...keysOf(map).filter((key) => Object.hasOwn(members, key))].map(code);
  if (written.length === 0) return `remove ${listText(old, old.length)}`;
  const verb = removed.length === 0 ? "write" : `replace ${listText(old, old.length)} with`;
  return `${verb} ${listText(written, written.length)}`;
}

/** The maps in a list keep their braces, because a second key in `[in: b]` would begin another map. */
const memberText = (key: string, value: unknown): string =>
  `${scalarText(key)}: ${Array.isArray(value) ? `[${value.map(flowText).join(", ")}]` : flowText(value)}`;

function mapOf(members: readonly { path: Path; value: unknown }[]): Record<string, unknown> {
  const keys = [...new Set(members.map(({ path }) => path[0]))];
  return Object.fromEntries(
    keys.map((key) => {
      const below = members.flatMap(({ path, value }) =>
        path[0] === key ? { path: path.slice(1), value } : [],
      );
      const whole = below.find(({ path }) => path.length === 0);
      return [key, whole === undefined ? mapOf(below) : whole.value];
    }),
  );
}

const code = (text: string): string => `\`${text}\``;
