import { closeSync, fstatSync, openSync, readdirSync, readFileSync, readSync, statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { inPackage } from "../../result/in-package.ts";
import { tooLargeText, whyUnreadable } from "../text/unreadable.ts";
import type { Reading } from "./reading.ts";

/** The content of a file, or why it cannot be read. */
export type FileBytes = { bytes: Buffer } | { why: string; isTooLarge?: boolean };

/** Files that a scenario may read. */
export interface Disk {
  /** The folder of the scenarios that come with hongbao. */
  readonly gallery: string;
  /** Reads a file of at most `sizeMax` bytes. */
  read(path: string, sizeMax: number): FileBytes;
  /** Opens a file that is too large for the memory. Each call of the result reads it from its beginning. @throws an error with a code */
  chunksOf(path: string): () => Iterable<Buffer>;
  /** Names of the files in a folder; none if it cannot be read. */
  namesIn(folder: string): string[];
  /** What an earlier reading gave, if a browser has kept that in the place of the file. */
  keptReading?(path: string, dependsOn: string): Reading | undefined;
}

/** The file system. In browsers, `disk.browser.ts` replaces this file. */
export const DISK: Disk = { gallery: fileURLToPath(inPackage("scenarios")), read, chunksOf, namesIn };

function read(path: string, sizeMax: number): FileBytes {
  try {
    const stat = statSync(path);
    if (stat.isDirectory()) return { why: "is a directory" };
    if (!stat.isFile()) return { why: "is not a regular file" };
    if (stat.size > sizeMax) return { why: tooLargeText(stat.size, sizeMax), isTooLarge: true };
    return { bytes: readFileSync(path) };
  } catch (error) {
    return { why: whyUnreadable(error) };
  }
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

/** Size of a read [bytes]. */
const CHUNK = 1_000_000;

/** Each call of the result reads the same bytes, even if a log is rotated, removed or extended in the meantime. */
function chunksOf(file: string): () => Generator<Buffer> {
  const descriptor = openSync(file, "r");
  const { size } = fstatSync(descriptor);
  const chunks = function* () {
    for (let at = 0; at < size;) {
      const chunk = Buffer.allocUnsafe(Math.min(CHUNK, size - at));
      const length = readSync(descriptor, chunk, 0, chunk.length, at);
      if (length === 0) throw Object.assign(new Error(), { code: "it has become shorter" });
      yield chunk.subarray(0, length);
      at += length;
    }
  };
  unused.register(chunks, descriptor);
  return chunks;
}

/** Closes a file when its chunks are no longer referenced. */
const unused = new FinalizationRegistry<number>(closeSync);
