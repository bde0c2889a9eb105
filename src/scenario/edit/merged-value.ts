import { isJsonRecord } from "../../result/resolved.ts";

/** The plain value of a file that extends another one, by the rules of `mergeNodes` for values that the schema does not replace as a whole. */
export function mergedValue(base: unknown, over: unknown): unknown {
  if (over === undefined) return base;
  if (Array.isArray(base) && Array.isArray(over) && haveIds(base) && haveIds(over))
    return mergedById(base, over);
  if (!isJsonRecord(base) || !isJsonRecord(over)) return over;
  const members = new Map(Object.entries(base));
  for (const [key, value] of Object.entries(over)) {
    if (value === null && members.has(key)) members.delete(key);
    else members.set(key, mergedValue(members.get(key), value));
  }
  return Object.fromEntries(members);
}

const idOf = (item: unknown): unknown => (isJsonRecord(item) ? item.id : undefined);

/** The value of an extended file, without the keys in `replace` of the file that extends it. */
export function keptValue(base: unknown, over: unknown): unknown {
  const paths: unknown[] = isJsonRecord(over) && Array.isArray(over.replace) ? over.replace : [];
  return paths.reduce((value, path) => without(value, String(path).split(".")), base);
}

function without(value: unknown, [key = "", ...rest]: readonly string[]): unknown {
  if (!isJsonRecord(value) || !Object.hasOwn(value, key)) return value;
  const { [key]: member, ...others } = value;
  return rest.length === 0 ? others : { ...value, [key]: without(member, rest) };
}

function mergedById(base: readonly unknown[], over: readonly unknown[]): unknown[] {
  const items = new Map(base.map((item) => [idOf(item), item]));
  for (const item of over) items.set(idOf(item), mergedValue(items.get(idOf(item)), item));
  return [...items.values()];
}

/** Whether each element has an id of its own. */
export function haveIds(items: readonly unknown[]): boolean {
  const ids = new Set(items.map(idOf));
  return items.length > 0 && ids.size === items.length && !ids.has(undefined);
}
