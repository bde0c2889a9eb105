import { basename, normalize } from "pathe";
import { measuredFilesIn, pathFrom } from "../../../scenario/edit/inherited.ts";
import { SIZE_MAX } from "../../../scenario/read/read-source.ts";
import { wordAt } from "../../../scenario/schema/merge.ts";
import { childOf } from "../../../scenario/text/located.ts";
import { parseYaml } from "../../../scenario/text/parse-yaml.ts";
import type { GivenFiles } from "../messages.ts";

const VERSION = /(?:^|[{,])\s*"?version"?\s*:/m;
/** In YAML, or in JSON with one key on each line. */
const VERSION_LINE = /^(?:version|\{? +"version"):/m;
const COMMENT = /(?:^|\s)#.*/g;
const NAME = /(?:^|[\s{,])"?(extends|file)"?\s*:\s*(?:"(.*?)"|'(.*?)'|([^\s,}][^\n,}]*))/g;

/** Whether a text is a scenario, as far as its keys show. Measurements may be large, so they are not parsed without need. */
export const hasVersion = (text: string): boolean =>
  text.length <= SIZE_MAX &&
  VERSION.test(text) &&
  childOf(parseYaml(text, "").node, "version")?.kind === "scalar";

/** Whether a file is meant as a scenario, although it may have errors. */
export const isScenarioFile = (name: string, text: string): boolean =>
  /\.ya?ml$/i.test(name) || (text.length <= SIZE_MAX && VERSION_LINE.test(text)) || hasVersion(text);

/** The files that a text names. If it is no valid YAML, they are the words after `extends:` and `file:`. */
export function namesIn(text: string): { base: string | undefined; measured: string[] } {
  if (text.length > SIZE_MAX) return { base: undefined, measured: [] };
  const { node } = parseYaml(text, "");
  if (node !== undefined)
    return { base: wordAt(node, "extends"), measured: measuredFilesIn(node).map(([name]) => name.text) };
  const found = [...text.replace(COMMENT, "").matchAll(NAME)];
  const namesAt = (wanted: string) =>
    found.flatMap(([, key, ...names]) => (key === wanted ? names.join("").trim() : []));
  return { base: namesAt("extends")[0], measured: namesAt("file") };
}

/**
 * The paths of the files that a text names, also through the files that it extends.
 *
 * @param contentAt returns the content of an extended file
 */
export function namedPaths(text: string, contentAt: (path: string) => unknown): string[] {
  const paths: string[] = [];
  // A file that extends itself has one entry.
  const chain = new Map([[text, ""]]);
  for (const [content, from] of chain) {
    const { base, measured } = namesIn(content);
    const pathOf = (name: string) => normalize(pathFrom(from, name));
    paths.push(...measured.map(pathOf));
    if (base === undefined) break;
    paths.push(pathOf(base));
    const extended = contentAt(pathOf(base));
    if (typeof extended === "string") chain.set(extended, pathOf(base));
  }
  return paths;
}

/** The files whose names are words of a text, and the files that those name. A typo may hide the key before a name. */
export function mentionedPaths(text: string, files: GivenFiles): string[] {
  const words = new Set(text.replace(COMMENT, "").split(/[\s,:/{}[\]"']+/));
  return Object.keys(files)
    .filter((path) => words.has(basename(path)))
    .flatMap((path) => {
      const file = files[path];
      const isBase = typeof file === "string" && isScenarioFile(path, file);
      return isBase ? namedPaths(`extends: ${JSON.stringify(path)}`, (base) => files[base]) : path;
    });
}

/** The path of a chosen file. A browser does not say in which folder it was. One file never stands for two paths. */
export function placeOf(name: string, named: readonly string[]): string {
  const [path = name, ...others] = new Set(named.filter((one) => basename(one) === name));
  return others.length === 0 ? path : name;
}
