import { existsSync } from "node:fs";
import { portablePath } from "../../scenario/text/portable-path.ts";

/**
 * The paths that a pattern with `*`, `?` or `**` matches, sorted. Shells on Windows leave this to the program. The name of an existing
 * file is no pattern. A pattern without a match is returned unchanged, so that the command reports a missing file.
 */
export async function expandPattern(pattern: string): Promise<string[]> {
  if (!/[*?]/.test(pattern) || existsSync(pattern)) return [pattern];
  const { glob } = await import("glob");
  // Brackets and braces belong to names, as in "Program Files (x86)".
  const escaped = portablePath(pattern).replaceAll("[", "[[]");
  const paths = await glob(escaped, { nobrace: true, noext: true, dotRelative: pattern.startsWith("./") });
  return paths.length === 0 ? [pattern] : paths.map((path) => portablePath(path)).sort();
}
