import { dirname, isAbsolute, relative, resolve } from "node:path";
import type { Overrides } from "../../result/override-path.ts";
import { applyOverrides } from "../../scenario/edit/apply-overrides.ts";
import { EditedText } from "../../scenario/edit/edited-text.ts";
import { isSameFile } from "../../scenario/edit/file-values.ts";
import { namesMeasuredFile, pathFrom, valueOfBase } from "../../scenario/edit/inherited.ts";
import { loadAny, type ScenarioInput } from "../../scenario/load.ts";
import { formatProblem } from "../../scenario/problem.ts";
import { FilesRead } from "../../scenario/read/files-read.ts";
import { SIZE_MAX } from "../../scenario/read/read-source.ts";
import { decodeText, encodedLike } from "../../scenario/text/decode-text.ts";
import { portablePath } from "../../scenario/text/portable-path.ts";
import { InputError } from "../input-error.ts";
import { realPath } from "./paths.ts";

/**
 * The bytes of a scenario with overrides written into its text, for a file at the path `target`. Comments, line ends and the encoding
 * stay. Besides the overrides, only the paths of other files change, so that they lead there from the new folder.
 *
 * @throws InputError unless the copy is read as the same scenario as the original with the overrides
 */
export function changedCopy(input: ScenarioInput, overrides: Overrides, target: string): Buffer {
  const { filesRead = new FilesRead() } = input;
  const { scenario, source } = loaded({ ...input, filesRead }, overrides);
  const [original = "", secondFile = ""] = source.files;
  const bytes = bytesOf(input, filesRead);
  const text = textOf(bytes);
  const base = new EditedText(text).value(["extends"]) === undefined ? undefined : secondFile;
  const file = new EditedText(text, base && valueOfBase({ file: base }, filesRead));

  // Paths in overrides and in inherited values begin at the working folder, so those of the text do, too, while it is edited.
  moveMeasuredFiles(file, (name) => relative("", pathFrom(original, name)));
  applyOverrides(file, overrides);
  moveMeasuredFiles(file, (name) => pathBetween(dirname(target), name));
  // An example is found by its name from any folder.
  if (base !== undefined && !source.galleryFiles?.includes(base))
    movePaths(file, isExtends, () => pathBetween(dirname(target), base));

  const copy = encodedLike(bytes, file.text);
  if (!isSameFile(loaded({ text: copy, name: target, filesRead }, []).scenario, scenario))
    throw new InputError("its text would not give the same scenario as the --set options");
  return copy;
}

function loaded(input: ScenarioInput, overrides: Overrides) {
  const result = loadAny(input, { set: overrides });
  if (result.ok) return result;
  throw new InputError(result.problems.map(formatProblem).join("\n"));
}

/** The bytes of a scenario that has loaded, as they were then: the user may have edited the file during a long search. */
function bytesOf(input: ScenarioInput, filesRead: FilesRead): Buffer {
  if ("text" in input) return Buffer.from(input.text);
  return (filesRead.bytesOf(input.file, SIZE_MAX) as { bytes: Buffer }).bytes;
}

/** The loader takes a carriage return alone for a line end, but YAML's parser does not. */
const textOf = (bytes: Buffer): string =>
  (decodeText(bytes) as { text: string }).text.replace(/\r(?!\n)/g, "\n");

type IsPathKey = (keys: readonly PropertyKey[]) => boolean;

const isExtends: IsPathKey = (keys) => keys.length === 1 && keys[0] === "extends";

const moveMeasuredFiles = (file: EditedText, moved: (name: string) => string): void =>
  movePaths(file, namesMeasuredFile, moved);

/** Replaces the relative paths at some keys of the text. */
function movePaths(file: EditedText, isPathKey: IsPathKey, moved: (name: string) => string): void {
  file.replaceWords((word, keys, isKey) =>
    !isKey && isPathKey(keys) && !isAbsolute(word) ? portablePath(moved(word)) : word,
  );
}

/** The path from a folder to a file. It is absolute if ".." would lead elsewhere from inside the folder, because that is a link. */
function pathBetween(folder: string, file: string): string {
  const path = relative(folder, file);
  return realPath(resolve(realPath(folder), path)) === realPath(resolve(file)) ? path : resolve(file);
}
