import { childOf, locatedAt, plainValue, type SourceNode, withValue } from "./located.ts";

/**
 * Records that a scenario's input may have been misread. Each doubt is a warning, and keeps all budgets and the gate from passing. Doubts
 * are values of the scenario, so they reach workers, results, and the files that are written from a result.
 *
 * @param doubts each names the cause and the line to write. They are hashed, so they must not depend on the working directory
 */
export function withDoubts(tree: SourceNode, doubts: readonly string[]): SourceNode {
  const earlier = childOf(tree, "doubts") ?? locatedAt([], tree.at);
  const kind = childOf(tree, "kind");
  // A lab has no such key, and the schema reports a value that is no list.
  if (doubts.length === 0 || earlier.kind !== "list" || (kind && plainValue(kind) === "lab")) return tree;
  const all = new Set([...earlier.items.map(plainValue), ...doubts]);
  return withValue(tree, ["doubts"], locatedAt([...all], earlier.at));
}
