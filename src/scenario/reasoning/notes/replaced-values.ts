import { listText } from "../../../result/text/listed.ts";
import { wordAt } from "../../schema/merge.ts";
import { childOf, keysOf, nodesIn, type SourceNode } from "../../text/located.ts";

/** Notes on the keys that a budget does not inherit, because it has another figure. */
export function notesOnReplacedBudgets(tree: SourceNode | undefined): string[] {
  return [...nodesIn(childOf(tree, "budgets"))].flatMap(([node]) => {
    const lost = node.kind === "map" ? keysOf(node.replaces).filter((key) => !node.members.has(key)) : [];
    if (lost.length === 0) return [];
    return `budgets.${wordAt(node, "id")}: it has another figure than in the extended file, so it does not inherit ${listText(lost, 8)}. Repeat each key, or set it to null`;
  });
}

/** Notes on servers that `extends` or `--set` has removed, although it only names other places. */
export function notesOnReplacedServers(tree: SourceNode | undefined): string[] {
  const nodes = ["access", "services"].flatMap((key) => [...nodesIn(childOf(tree, key), [key])]);
  return nodes.flatMap(([node, keys]) => {
    if (node.kind !== "map" || node.replaces === undefined) return [];
    const path = keys.join(".");
    if (node.replaces.kind === "scalar")
      return `${path}: --set replaces the total of ${node.replaces.text}, so there are servers only in ${listText(keysOf(node), 8)}`;
    const removed = keysOf(node.replaces).filter((place) => !node.members.has(place));
    if (removed.length === 0) return [];
    const isOfFlag = keysOf(node).some((place) => childOf(node, place)?.at.line === undefined);
    const advice = isOfFlag ? "set the whole map" : `write "replace: [${path}]"`;
    return `${path}: the servers in ${listText(removed, 8)} are removed. Name all places that keep servers, or ${advice}`;
  });
}
