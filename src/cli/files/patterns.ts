import { type Dirent, existsSync, readdirSync } from "node:fs";
import { portablePath } from "../../scenario/read/portable-path.ts";
import { isFolder } from "./paths.ts";

const WILDCARD = /[*?]/;

/**
 * The paths that a pattern with `*`, `?` or `**` matches, sorted. Shells on Windows leave this to the program. The name of an existing
 * file is no pattern. A pattern without a match is returned unchanged, so that the command reports a missing file.
 */
export function expandPattern(pattern: string): string[] {
  if (!WILDCARD.test(pattern) || existsSync(pattern)) return [pattern];
  const paths = new Set(matches("", portablePath(pattern).split("/")));
  return paths.size === 0 ? [pattern] : [...paths].sort();
}

/** @param folder ends with a slash; empty for the working folder */
function matches(folder: string, [segment = "", ...rest]: readonly string[]): string[] {
  if (segment === "**" && rest.length > 0) {
    // Links are not followed, because they may form a loop.
    const below = entries(folder, "*").filter((entry) => entry.isDirectory());
    return [
      ...matches(folder, rest),
      ...below.flatMap(({ name }) => matches(`${folder}${name}/`, [segment, ...rest])),
    ];
  }
  const names = WILDCARD.test(segment) ? entries(folder, segment).map(({ name }) => name) : [segment];
  const paths = names.map((name) => `${folder}${name}`);
  if (rest.length > 0) return paths.flatMap((path) => matches(`${path}/`, rest));
  return WILDCARD.test(segment) ? paths : paths.filter(existsSync);
}

/** The entries of a folder that match one segment of a pattern. As in a shell, no wildcard matches a leading dot. */
function entries(folder: string, segment: string): Dirent[] {
  if (!isFolder(`${folder}.`)) return [];
  const source = segment
    .replace(/[.+^${}()|[\]\\]/g, "\\$&")
    .replace(/\*+/g, ".*")
    .replaceAll("?", ".");
  const wanted = new RegExp(`^${source}$`, process.platform === "win32" ? "isu" : "su");
  return readdirSync(`${folder}.`, { withFileTypes: true }).filter(
    ({ name }) => wanted.test(name) && (segment.startsWith(".") || !name.startsWith(".")),
  );
}
