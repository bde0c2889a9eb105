import { resolve } from "pathe";
import { isDerivedText } from "../../../scenario/read/derived-file.ts";
import type { Reading } from "../../../scenario/read/reading.ts";
import type { FileContent } from "../file-content.ts";
import { isAbsent } from "../given-files.ts";
import type { AbsentFile, GivenFiles } from "../messages.ts";
import { isScenarioFile } from "./named-files.ts";

/** A browser stores about five million characters for all systems together. */
const LARGE = 200_000;

const NOT_KEPT = "is too large for the browser's storage, and this change needs it: open it again";

export const isLarge = (file: FileContent | AbsentFile): boolean =>
  !isAbsent(file) && (typeof file === "string" ? file : file.base64).length > LARGE;

/**
 * The files of a system as the browser keeps them: of a large measured file, only what the system has read from it.
 *
 * @param stored files that are in the storage already. They stay whole, because their user may have no other copy.
 */
export function keptFiles(files: GivenFiles, readings: readonly Reading[], stored: GivenFiles): GivenFiles {
  return Object.fromEntries(
    Object.entries(files).map(([path, file]) => {
      if (!isLarge(file) || file === stored[path]) return [path, file];
      const text = typeof file === "string" ? file : "";
      const own = readings.filter((reading) => resolve(reading.file) === resolve(path));
      const isOfSystem = own.length === 0 && (isDerivedText(text) || isScenarioFile(path, text));
      return [path, isOfSystem ? file : { why: NOT_KEPT, readings: own }];
    }),
  );
}
