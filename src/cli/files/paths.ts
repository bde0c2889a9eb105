import { realpathSync, statSync } from "node:fs";
import { basename, dirname, join, resolve, sep } from "node:path";

/** The file to which a path leads through symbolic links; the path itself if there is no file yet. */
export function realPath(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return path;
  }
}

export const isFolder = (path: string): boolean => statusOf(path)?.isDirectory() === true;

/** The file that an output path means. A path that ends in a slash is a folder, which gets the file `name`. */
export const outputFile = (path: string, name: string): string =>
  path.endsWith("/") || path.endsWith(sep) ? join(path, name) : path;

/** Paths of this process's open files. Even if they lead to a regular file, text must be written through the open descriptor. */
const OPEN_ALREADY = /^\/(?:dev|proc\/[^/]+)\/fd\/|^\/dev\/std(?:in|out|err)$/;

/** Whether text can only be appended at a path: a device, a pipe, standard output. */
export function isStream(path: string): boolean {
  if (OPEN_ALREADY.test(resolve(path))) return true;
  const found = statusOf(path);
  return found !== undefined && !found.isFile() && !found.isDirectory();
}

/** Whether two paths name one file, also through links or on a disk that ignores case. The file need not exist. */
export const isSameFile = (a: string, b: string): boolean => identityOf(a) === identityOf(b);

function identityOf(path: string): string {
  const absolute = resolve(path);
  // Standard input, output and error may all lead to one terminal.
  if (isStream(path) || dirname(absolute) === absolute) return absolute;
  const found = statusOf(path) ?? statusOf(absolute);
  // Some network drives give every file the number 0.
  if (found !== undefined && found.ino !== 0n) return `${found.dev}:${found.ino}`;
  const name = basename(absolute);
  const isCaseIgnored = process.platform === "win32" || process.platform === "darwin";
  return `${identityOf(dirname(absolute))}/${isCaseIgnored ? name.toLowerCase() : name}`;
}

function statusOf(path: string) {
  try {
    return statSync(path, { bigint: true });
  } catch {
    return undefined;
  }
}
