import { basename, dirname, resolve } from "node:path";
import type { Disk, FileBytes } from "../../scenario/read/disk.ts";
import { FilesRead } from "../../scenario/read/files-read.ts";
import { tooLargeText } from "../../scenario/text/unreadable.ts";
import { bytesOf, type FileContent } from "./file-content.ts";
import { type AbsentFile, GIVEN_GALLERY, type GivenFiles } from "./messages.ts";

export const isAbsent = (file: FileContent | AbsentFile): file is AbsentFile =>
  typeof file === "object" && "why" in file;

const readers = new WeakMap<GivenFiles, FilesRead>();

/** The same reader for each text with these files, so that an edit does not read a log again. */
export const readerOf = (files: GivenFiles): FilesRead =>
  readers.getOrInsertComputed(files, () => new FilesRead(givenFiles(files)));

/** Files that a page passes to the engine, instead of a disk. */
export function givenFiles(files: GivenFiles): Disk {
  const byPath = new Map(Object.entries(files).map(([name, file]) => [resolve(name), file]));
  const read = (path: string): FileBytes => {
    const file = byPath.get(path) ?? { why: "does not exist" };
    return isAbsent(file) ? { why: file.why } : { bytes: Buffer.from(bytesOf(file)) };
  };
  return {
    gallery: GIVEN_GALLERY,
    read(path, sizeMax) {
      const file = read(path);
      if ("why" in file || file.bytes.length <= sizeMax) return file;
      return { why: tooLargeText(file.bytes.length, sizeMax), isTooLarge: true };
    },
    chunksOf(path) {
      const file = read(path);
      return () => ("bytes" in file ? [file.bytes] : []);
    },
    keptReading(path, dependsOn) {
      const file = byPath.get(path) ?? "";
      return isAbsent(file) ? file.readings?.find((reading) => reading.dependsOn === dependsOn) : undefined;
    },
    namesIn: (folder) =>
      [...byPath.keys()].filter((path) => dirname(path) === folder).map((path) => basename(path)),
  };
}

/** The given files that are among some paths. */
export function onlyFiles(files: GivenFiles, paths: readonly string[]): GivenFiles {
  const wanted = new Set(paths.map((path) => resolve(path)));
  return Object.fromEntries(Object.entries(files).filter(([name]) => wanted.has(resolve(name))));
}
