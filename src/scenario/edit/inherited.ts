import { dirname, isAbsolute, join } from "node:path";
import { schemaOf } from "../checks/check-tree.ts";
import { readExtended } from "../read/extend.ts";
import type { FilesRead } from "../read/files-read.ts";
import { type LocatedScalar, locatedAt, nodesIn, type SourceNode, withValue } from "../text/located.ts";
import { valueOfTree } from "./file-values.ts";

/**
 * The value that a file inherits from a base, and from all that this base extends. Its paths of measured files begin at the working
 * folder, so that an edit can copy them.
 */
export function valueOfBase(base: Parameters<typeof readExtended>[0], filesRead: FilesRead): unknown {
  const { node, galleryFiles = [] } = readExtended(base, schemaOf, filesRead);
  if (node === undefined) return undefined;
  let tree = node;
  // A browser does not know where the examples are on the disk.
  for (const [{ text, at }, path] of measuredFilesIn(node))
    if (!galleryFiles.includes(at.file)) tree = withValue(tree, path, locatedAt(pathFrom(at.file, text), at));
  return valueOfTree(tree);
}

/** Whether the text at a path of a scenario names a measured file. */
export const namesMeasuredFile = (path: readonly PropertyKey[]): boolean =>
  path.at(-1) === "file" && path[0] !== "words";

/** The names of measured files in a tree, each with the path of its key. */
export const measuredFilesIn = (tree: SourceNode | undefined): [LocatedScalar, readonly string[]][] =>
  [...nodesIn(tree)].flatMap(([node, path]) =>
    node.kind === "scalar" && namesMeasuredFile(path) ? [[node, path]] : [],
  );

/** The path of the file that another file names. */
export const pathFrom = (file: string, name: string): string =>
  isAbsolute(name) ? name : join(dirname(file), name);
