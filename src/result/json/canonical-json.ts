/** Any JSON value. */
export type Json = string | number | boolean | null | readonly Json[] | { readonly [key: string]: Json };

/**
 * Canonical JSON, for hashes: members sorted by the code units of their names, no spaces, numbers as JavaScript prints them.
 *
 * @throws Error for a number that is not finite, which JSON would silently turn into null
 */
export function canonicalJson(value: Json, path = "value"): string {
  if (typeof value === "number") {
    if (!Number.isFinite(value)) throw new Error(`${path} is ${value}, which JSON cannot hold`);
    return JSON.stringify(value);
  }
  if (value === null || typeof value !== "object") return JSON.stringify(value);
  // Most of a result is lists of numbers, which need neither sorting nor a path for each item.
  if (isArray(value) && value.every(Number.isFinite)) return JSON.stringify(value);
  if (isArray(value)) return `[${value.map((item, i) => canonicalJson(item, `${path}[${i}]`)).join(",")}]`;
  const members = sortedMembers(value).map(
    ([name, member]) => `${JSON.stringify(name)}:${canonicalJson(member, `${path}.${name}`)}`,
  );
  return `{${members.join(",")}}`;
}

/** An object's members in canonical order. JSON has no undefined members. */
export function sortedMembers(object: { readonly [key: string]: Json }): [string, Json][] {
  const members = Object.entries(object).filter(([, of]) => of !== undefined);
  return members.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
}

/** Like Array.isArray, but narrows read-only arrays. */
export function isArray(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}

/** A document with one member a line, for readers and line diffs. */
export function documentText(document: object): string {
  return `${JSON.stringify(document, null, 1)}\n`;
}
