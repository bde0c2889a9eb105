import { groups } from "d3-array";
import { allKeys, isKindKey, type Key, sharedKeys } from "../../src/scenario/reference/key-list.ts";
import { withoutKindPrefix } from "./choices.ts";

/** In `faults` and `budgets`, the position of the kind in a path. */
const KIND = 2;

/** A kind of fault, or a metric of budgets. */
export interface Kind {
  name: string;
  meaning: string;
  /** The keys that not all kinds have. Their paths begin with the kind's name. */
  keys: Key[];
}

const keysOf = (list: "faults" | "budgets"): Key[] => allKeys().filter(({ path }) => path[0] === list);

const fromKindOn = (key: Key): Key => ({ ...key, path: key.path.slice(KIND).map(withoutKindPrefix) });

export function kindsOf(list: "faults" | "budgets"): Kind[] {
  const all = keysOf(list);
  const shared = sharedKeys(all, KIND);
  return groups(all, ({ path }) => withoutKindPrefix(path[KIND] ?? "")).map(([name, keys]) => ({
    name,
    meaning: `${keys.find(isKindKey)?.meaning}.`,
    keys: keys.filter((key) => !isKindKey(key) && !shared.includes(key)).map(fromKindOn),
  }));
}

/** The keys that all kinds have alike, with the paths of the first kind. */
export function commonKeysOf(list: "faults" | "budgets"): Key[] {
  const shared = sharedKeys(keysOf(list), KIND).map(fromKindOn);
  return shared.filter(({ path }) => path[0] === shared[0]?.path[0]);
}

/** The kinds in the order of their sections on a page. */
export const inOrderOf = (page: string, kinds: readonly Kind[]): Kind[] =>
  [...kinds].sort((a, b) => page.indexOf(`# ${a.name}\n`) - page.indexOf(`# ${b.name}\n`));
