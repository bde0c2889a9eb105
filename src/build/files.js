import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../../", import.meta.url));
export const SRC = join(ROOT, "src/");
export const DIST = join(ROOT, "dist/");

/** The files that decide the package's version, and the versions of the compiler and of bundled packages. */
export const MANIFESTS = ["package.json", "package-lock.json"];

/** The files below a top folder whose names match, as paths from the root. */
export const filesIn = (folder, pattern) =>
  readdirSync(join(ROOT, folder), { recursive: true })
    .filter((name) => pattern.test(name))
    .sort()
    .map((name) => join(folder, name));

/** A file's text, which is empty if the file is missing. */
export const textOf = (file) => (existsSync(file) ? readFileSync(file, "utf8") : "");

/**
 * A hash of the names and contents of files, given as paths from the root. The build compares hashes and not times, because a file that was
 * unpacked or moved can be older than the build, and a deleted file has no time.
 */
export function hashOf(paths) {
  const hash = createHash("sha256");
  for (const path of paths) hash.update(`${path}\0${textOf(join(ROOT, path))}\0`);
  return hash.digest("hex");
}
