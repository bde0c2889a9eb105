import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../../", import.meta.url));
export const SRC = join(ROOT, "src/");
export const DIST = join(ROOT, "dist/");

/** The files that decide the package's version, and the versions of the compiler and of bundled packages. */
export const MANIFESTS = ["package.json", "package-lock.json"];

/** The hash of the files from which the bundles were built. It is missing while they are incomplete. */
export const STAMP = join(DIST, "bundle", "inputs.sha256");

/** The files below a folder whose names match, as paths from the root. Hidden files belong to editors, and are left out. */
export function filesIn(folder: string, pattern: RegExp): string[] {
  if (!existsSync(ROOT + folder)) return [];
  return readdirSync(ROOT + folder, { withFileTypes: true })
    .filter((entry) => !entry.name.startsWith(".") && (entry.isDirectory() || pattern.test(entry.name)))
    .flatMap((entry) => {
      const path = `${folder}/${entry.name}`;
      return entry.isDirectory() ? filesIn(path, pattern) : path;
    })
    .sort();
}

/** A file's text, which is empty if the file is missing. */
export const textOf = (file: string): string => (existsSync(file) ? readFileSync(file, "utf8") : "");

/**
 * A hash of the names and contents of files, given as paths from the root. The build compares hashes and not times, because a file that was
 * unpacked or moved can be older than the build, and a deleted file has no time.
 */
export function hashOf(paths: readonly string[]): string {
  const hash = createHash("sha256");
  for (const path of paths) hash.update(`${path}\0${textOf(ROOT + path)}\0`);
  return hash.digest("hex");
}
