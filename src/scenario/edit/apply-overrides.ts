import type { Overrides } from "../../result/override-path.ts";
import { schemaOf } from "../checks/check-tree.ts";
import { InputError } from "../input-error.ts";
import { overriddenTree } from "../load.ts";
import { formatProblem } from "../problem.ts";
import { schemaAt } from "../schema/issues.ts";
import { leafOf } from "../schema/schema-walk.ts";
import { keysOf, nodeAt, type SourceNode } from "../text/located.ts";
import type { EditedText, Path } from "./edited-text.ts";
import { treeOfValue, valueOfTree } from "./file-values.ts";

/** The values of a file with its defaults, before and after the overrides. The two trees share each node that is unchanged. */
interface Trees {
  readonly before: SourceNode;
  readonly after: SourceNode;
}

/**
 * Writes changes into the file that have the form of `--set`: `services.shop.calls.provider.pool=12`. The loader decides what they mean.
 *
 * @throws InputError if the file does not accept an override
 */
export function applyOverrides(file: EditedText, overrides: Overrides): void {
  const { before, after, problems } = overriddenTree(treeOfValue(file.value()), overrides);
  if (problems.length > 0) throw new InputError(problems.map(formatProblem).join("\n"));
  writeChanges(file, { before, after }, []);
}

function writeChanges(file: EditedText, trees: Trees, path: Path): void {
  const before = nodeAt(trees.before, path);
  const after = nodeAt(trees.after, path);
  if (before === after) return;
  if (after === undefined) file.remove(path);
  else if (!isChangedInside(before, after) || isWholeDefault(file, trees.after, path))
    file.set(path, valueOfTree(after));
  else {
    // New keys come first, because a map that loses its last key is removed.
    const keys = after.kind === "list" ? after.items.keys() : new Set([...keysOf(after), ...keysOf(before)]);
    for (const key of keys) writeChanges(file, trees, [...path, key]);
  }
}

/** Whether a map or list is still the same, apart from its members. A value that an override replaces gets the place of that override. */
function isChangedInside(before: SourceNode | undefined, after: SourceNode): boolean {
  if (before?.at !== after.at) return false;
  if (before.kind === "list" && after.kind === "list") return before.items.length === after.items.length;
  return before.kind === "map" && after.kind === "map";
}

/** Whether the file omits a value of which it cannot write only a part: a list, or a single value such as a distribution. */
function isWholeDefault(file: EditedText, tree: SourceNode, path: Path): boolean {
  if (file.value(path) !== undefined) return false;
  return nodeAt(tree, path)?.kind === "list" || leafOf(schemaAt(schemaOf(tree), tree, path)) !== undefined;
}
