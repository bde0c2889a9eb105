import { isSelfOrMemberOf, memberId } from "../../result/component-id.ts";
import { nearest } from "../../result/text/nearest.ts";
import { customNamesOf } from "../schema/custom-names.ts";
import { childOf, keysOf, nodeAt, nodesIn, type SourceNode } from "../text/located.ts";

/** The beginnings of paths at which any word defines a name: of a component, or of one of its kinds of work. */
const DEFINITIONS = [
  /^(?:requests|items|partners|services|databases|queues)\.[^.]+/,
  /^(?:services|databases)\.[^.]+\.(?:does|reads|writes)\.[^.]+/,
];

/** The sections whose values can send work to a component. */
const CALLERS = ["requests", "services", "databases", "queues", "chain"];

/**
 * Doubts about names that `--set` has defined, and that nothing uses. Such a name is probably misspelt, and the intended value unchanged.
 *
 * @param paths the paths of all overrides
 */
export function doubtsOnNewNames(before: SourceNode, after: SourceNode, paths: readonly string[]): string[] {
  const defined = paths.flatMap((path) => DEFINITIONS.flatMap((pattern) => pattern.exec(path)?.[0] ?? []));
  return [...new Set(defined)].flatMap((text) => {
    const path = text.split(".");
    const isNew = nodeAt(before, path) === undefined && nodeAt(after, path) !== undefined;
    const above = path.slice(0, -1);
    if (!isNew || nodeAt(after, above)?.kind !== "map" || isUsed(after, path)) return [];
    const meant = nearest(path.at(-1) ?? "", keysOf(nodeAt(before, above)));
    const advice =
      meant === undefined
        ? "Correct the name, or remove the option"
        : `Did you mean ${[...above, meant].join(".")}?`;
    return `--set adds ${text}, which nothing uses. ${advice}`;
  });
}

function isUsed(tree: SourceNode, [section, name = "", , kind]: readonly string[]): boolean {
  const isBuiltIn = section === "queues" && !customNamesOf(tree).queues.includes(name);
  if (isBuiltIn || (section === "requests" && nodeAt(tree, ["traffic", name]) !== undefined)) return true;
  const called = kind === undefined ? name : memberId(name, kind);
  return CALLERS.flatMap((key) => [...nodesIn(childOf(tree, key))]).some(
    ([node]) => node.kind === "scalar" && isSelfOrMemberOf(node.text, called),
  );
}
