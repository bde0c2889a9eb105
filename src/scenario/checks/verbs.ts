import { contradiction, type Finding, type KeyPath } from "../finding.ts";

/**
 * Each element of `does` has exactly one verb, and only keys that belong to it.
 *
 * @param goesWith the verbs that each further key belongs to
 */
export function checkVerbs(
  work: object,
  path: KeyPath,
  verbs: readonly string[],
  goesWith: Readonly<Record<string, readonly string[]>>,
): Finding[] {
  const has = (key: string) => Reflect.get(work, key) !== undefined;
  const [verb, ...others] = verbs.filter(has);
  const furtherKeys = Object.keys(goesWith).filter(has);
  if (others.length > 0)
    return [contradiction(path, `one of ${verbs.join(", ")}`, [], [verb, ...others].join(" and "))];
  const wrongKey = furtherKeys.find((key) => verb === undefined || !goesWith[key]?.includes(verb));
  if (wrongKey === undefined)
    return verb === undefined ? [contradiction(path, `one of ${verbs.join(", ")}`, [], "none")] : [];
  const allowed = goesWith[wrongKey] ?? [];
  const example = allowed.includes("part")
    ? `{part: NAME, share: 30%, does: [${verb ?? "logic"}: ...]}`
    : `{${allowed[0]}: ..., ${wrongKey}: ...}`;
  return [
    contradiction(
      [...path, wrongKey],
      `${wrongKey} together with ${allowed.join(" or ")}, as in ${example}`,
      [],
      verb === undefined ? `${wrongKey} alone` : `${wrongKey} with ${verb}`,
    ),
  ];
}
