import type { z } from "zod";
import { nearest } from "../../result/text/nearest.ts";
import type { Problem } from "../problem.ts";
import { schemaAt } from "../schema/issues.ts";
import { wordAt } from "../schema/merge.ts";
import { childOf, foundText, keysOf, nodeAt, type SourceNode } from "../text/located.ts";

/** An extended file without the keys that `replace` lists. */
export function withoutReplaced(
  base: SourceNode,
  replace: SourceNode | undefined,
  schema: z.core.$ZodType,
): { node: SourceNode; problems: Problem[] } {
  if (replace === undefined) return { node: base, problems: [] };
  if (replace.kind !== "list") return { node: base, problems: [replaceProblem(replace)] };
  const problems: Problem[] = [];
  let node = base;
  for (const item of replace.items) {
    const path = item.kind === "scalar" ? item.text.split(".") : [""];
    const above = path.slice(0, -1);
    if (path.some((_, length) => nodeAt(base, path.slice(0, length))?.kind === "list"))
      problems.push(replaceProblem(item, "a list can only be replaced as a whole"));
    else if (schemaAt(schema, base, path) !== undefined) node = without(node, path);
    else {
      const meant = nearest(path.at(-1) ?? "", keysOf(nodeAt(base, above)));
      const suggestion = meant === undefined ? undefined : [...above, meant].join(".");
      problems.push({ ...replaceProblem(item, "there is no such key"), suggestion });
    }
  }
  return { node, problems };
}

export function replaceProblem(value: SourceNode, why?: string): Problem {
  const expected = "a list of inherited keys, such as [regions, carriers.entries]";
  return { kind: "bad-value", ...value.at, path: "replace", found: foundText(value), expected, why };
}

function without(node: SourceNode, [key = "", ...rest]: readonly string[]): SourceNode {
  const member = node.kind === "map" ? node.members.get(key) : undefined;
  if (node.kind !== "map" || member === undefined) return node;
  const members = new Map(node.members);
  if (rest.length === 0) members.delete(key);
  else members.set(key, { ...member, value: without(member.value, rest) });
  return { ...node, members };
}

/** Lists whose shares add up to 100 %, so that new elements clash with inherited ones, each with the lists that refer to its elements. */
const LISTS_OF_SHARES: Readonly<Record<string, readonly string[]>> = {
  regions: ["lines", "routes"],
  "carriers.entries": [],
};

/** Names `replace` in the problem of a list that was merged with an inherited list, and leaves out the problems that follow from it. */
export function withReplaceHints(problems: readonly Problem[], tree: SourceNode): readonly Problem[] {
  return Object.entries(LISTS_OF_SHARES).reduce((all, [path, dependents]) => {
    const list = nodeAt(tree, path.split("."));
    if (list?.kind !== "list" || list.at.line === undefined) return all;
    const isInherited = ({ file, line }: SourceNode["at"]) => line !== undefined && file !== list.at.file;
    const ids = list.items.flatMap((item) =>
      isInherited((childOf(item, "id") ?? item).at) ? (wordAt(item, "id") ?? []) : [],
    );
    const lists = [path, ...dependents];
    const isIn = (problem: Problem) => lists.some((name) => `${problem.path}.`.startsWith(`${name}.`));
    const replace = `"replace: [${lists.join(", ")}]"`;
    if (ids.length === 0) {
      // The list is replaced, but inherited lists still refer to its former elements.
      const orphan = all.find(
        (problem) =>
          problem.kind === "bad-reference" &&
          isIn(problem) &&
          problem.file !== tree.at.file &&
          isInherited(problem),
      );
      if (orphan === undefined) return all;
      return [
        { ...orphan, why: `to leave out what is inherited here, write ${replace}`, suggestion: undefined },
        ...all.filter((problem) => !isIn(problem)),
      ];
    }
    const clash = all.find((problem) => problem.kind === "contradiction" && problem.path === path);
    if (clash === undefined) return all;
    const why = `the list also has ${ids.join(", ")} from the extended file; to use only your own, add ${replace}`;
    const follows = (problem: Problem) => problem.kind === "contradiction" && lists.includes(problem.path);
    return [{ ...clash, why }, ...all.filter((problem) => !follows(problem))];
  }, problems);
}
