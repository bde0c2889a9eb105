import { readdirSync, readFileSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = resolve(fileURLToPath(new URL("../..", import.meta.url)));

export interface Source {
  /** From the repository's top: "src/kernel/random.ts". */
  path: string;
  text: string;
  /** The text without its comments. */
  code: string;
}

/** All TypeScript and JavaScript files below a folder of the repository. */
export function sources(folder: string): Source[] {
  return readdirSync(join(ROOT, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.(?:ts|js|mjs)$/.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((file) => {
      const text = readFileSync(file, "utf8");
      return { path: relative(ROOT, file).split(sep).join("/"), text, code: withoutComments(text) };
    });
}

/** Where a pattern occurs in the code of sources, as "path:line: text". */
export function occurrences(files: readonly Source[], pattern: RegExp): string[] {
  return files.flatMap(({ path, code }) =>
    code.split("\n").flatMap((line, i) => (pattern.test(line) ? [`${path}:${i + 1}: ${line.trim()}`] : [])),
  );
}

/** Finds string literals and comments. Literals are matched because a double slash in a string, as in an address, begins no comment. */
const LITERAL_OR_COMMENT =
  /("(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`(?:[^`\\]|\\.)*`)|\/\*[\s\S]*?\*\/|(?:\/\/[^\n]*\n?[ \t]*)+/g;

/** Replaces comments by spaces, so that line numbers stay the same. */
function withoutComments(text: string): string {
  return text.replace(
    LITERAL_OR_COMMENT,
    (whole, literal?: string) => literal ?? whole.replace(/[^\n]/g, " "),
  );
}
