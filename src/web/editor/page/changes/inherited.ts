import { dirname, isAbsolute, join } from "pathe";
import { EditedText } from "../../../../scenario/edit/edited-text.ts";
import { valueOfTree } from "../../../../scenario/edit/file-values.ts";
import { readExtended } from "../../../../scenario/read/extend.ts";
import { FilesRead } from "../../../../scenario/read/files-read.ts";
import {
  type LocatedScalar,
  locatedAt,
  nodesIn,
  type SourceNode,
  withValue,
} from "../../../../scenario/read/located.ts";
import { SCENARIO_VERSION } from "../../../../scenario/scenario.ts";
import { schemaOf } from "../../../../scenario/schema/check-tree.ts";
import { givenFiles } from "../../given-files.ts";
import type { GivenFiles } from "../../messages.ts";

/**
 * The value of the files that a text extends; undefined if it extends none. Its paths of measured files begin at the folder of the text,
 * so that an edit can copy them there.
 *
 * @param files the other files, by their paths from the folder of the text
 */
export function inheritedValue(text: string, files: GivenFiles): unknown {
  const name = new EditedText(text).value(["extends"]);
  if (typeof name !== "string") return undefined;
  const variant = { text: JSON.stringify({ version: SCENARIO_VERSION, extends: name }), name: "" };
  const { node, galleryFiles = [] } = readExtended(variant, schemaOf, new FilesRead(givenFiles(files)));
  if (node === undefined) return undefined;
  let tree = node;
  // The page does not know where the examples are on the disk.
  for (const [{ text, at }, path] of measuredFilesIn(node))
    if (!galleryFiles.includes(at.file)) tree = withValue(tree, path, locatedAt(pathFrom(at.file, text), at));
  return valueOfTree(tree);
}

/** The names of measured files in a tree, each with the path of its key. */
export const measuredFilesIn = (tree: SourceNode | undefined): [LocatedScalar, readonly string[]][] =>
  [...nodesIn(tree)].flatMap(([node, path]) =>
    node.kind === "scalar" && path.at(-1) === "file" && path[0] !== "words" ? [[node, path]] : [],
  );

/** The path of the file that another file names. */
export const pathFrom = (file: string, name: string): string =>
  isAbsolute(name) ? name : join(dirname(file), name);
