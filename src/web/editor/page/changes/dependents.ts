import type { EditedText, Path } from "../../../../scenario/edit/edited-text.ts";
import type { Problem } from "../../../../scenario/problem.ts";
import { pathOf } from "./named-paths.ts";

/** Lists and maps whose elements are about other parts, and make no sense without them. People are told of those that have a word. */
const DEPENDENTS: readonly [keys: string, word?: string][] = [
  ["faults", "fault"],
  ["budgets", "budget"],
  ["actions", "action"],
  ["switches", "switch"],
  ["ladder.rungs", "degradation rule"],
  ["ladder.byHand", "action"],
  ["failures.*", "failure"],
  ["published.statements", "statement"],
  ["requests.*.then"],
  ["words"],
];

/** The element that has a problem since something else was removed; undefined if the problem is elsewhere. */
export function dependentOf(file: EditedText, problem: Problem): { path: Path; label?: string } | undefined {
  const at = pathOf(file, problem.path.split("."));
  const [keys, word] =
    DEPENDENTS.find(([keys]) => keys.split(".").every((key, i) => key === "*" || key === at[i])) ?? [];
  if (keys === undefined) return undefined;
  const length = keys.split(".").length + 1;
  const path = at.slice(0, length);
  if (path.length < length || file.value(path) === undefined) return undefined;
  // A goal about several requests stays for the others.
  if (at.length > length && file.items(...at.slice(0, -1)).length > 1) return { path: at };
  const names = ["id", "name", "kind", "set", "failure"].map((key) => file.value([...path, key]));
  const name = [...names, file.value(path)].find((value) => typeof value === "string");
  return word === undefined ? { path } : { path, label: name === undefined ? word : `${word} “${name}”` };
}
