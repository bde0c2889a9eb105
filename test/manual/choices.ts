import { groups } from "d3-array";
import { isKindKey, type Key, sharedKeys } from "../../src/scenario/reference/key-list.ts";
import { code } from "./markdown.ts";

/** Whether a part of a path, such as "kind=codel", chooses one of several shapes of a map. */
export const isKindPart = (part: string): boolean => part.includes("=");

/** "codel" for "kind=codel"; any other part of a path as it is. */
export const withoutKindPrefix = (part: string): string => part.slice(part.indexOf("=") + 1);

/** Lists the key that chooses a kind, and the keys that all kinds share, once instead of once for each kind. */
export function withChoicesMerged(keys: readonly Key[]): Key[] {
  const depthOf = ({ path }: Key) => path.findIndex(isKindPart);
  return groups(keys, (key) => (depthOf(key) < 0 ? key : key.path.slice(0, depthOf(key)).join())).flatMap(
    ([, same]) => {
      const [first] = same;
      return first === undefined || depthOf(first) < 0 ? same : mergeKinds(first, same, depthOf(first));
    },
  );
}

/** @param first the key that chooses the first kind */
function mergeKinds(first: Key, keys: readonly Key[], depth: number): Key[] {
  const withoutKind = (key: Key): Key => ({ ...key, path: key.path.filter((_, i) => i !== depth) });
  const kinds = keys.filter(isKindKey);
  const shared = sharedKeys(keys, depth);
  const type = `one of ${kinds.map(kindOf).join(", ")}`;
  return [
    { ...withoutKind(first), type, meaning: meaningOf(kinds) },
    ...shared.filter(({ path }) => path[depth] === first.path[depth]).map(withoutKind),
    ...keys.filter((key) => !isKindKey(key) && !shared.includes(key)),
  ];
}

const kindOf = ({ path }: Key): string => withoutKindPrefix(path.at(-2) ?? "");

/** A line for each kind, below the words with which all of their descriptions begin. */
function meaningOf(kinds: readonly Key[]): string {
  const first = kinds[0]?.meaning ?? "";
  if (kinds.every(({ meaning }) => meaning === first)) return first;
  const lead = first.slice(0, first.indexOf(":") + 1);
  const common = kinds.every(({ meaning }) => meaning.startsWith(lead)) ? lead : "";
  const lines = kinds.map((key) => `${code(kindOf(key))}: ${key.meaning.slice(common.length).trim()}`);
  return [common, ...lines].join("\n").trim();
}
