import { basename } from "pathe";
import { measuredFilesIn, pathFrom } from "../../../scenario/edit/inherited.ts";
import { childOf } from "../../../scenario/read/located.ts";
import { wordAt } from "../../../scenario/read/merge.ts";
import { parseYaml } from "../../../scenario/read/parse-yaml.ts";
import { contentOf, type FileContent } from "../file-content.ts";
import { fileText } from "../file-text.ts";
import { GIVEN_GALLERY, type GivenFiles } from "../messages.ts";
import type { NewSystem } from "./session.ts";

const SCENARIO = /\.(?:ya?ml|json)$/i;

interface ChosenFile {
  readonly name: string;
  readonly text: string;
}

/** The names of the files that a scenario needs; undefined if the text is no scenario. */
function namesIn(text: string): { base: string | undefined; measured: string[] } | undefined {
  // Measured data in JSON may be large, so it is not parsed without need.
  const { node } = text.includes("version") ? parseYaml(text, "") : {};
  if (node === undefined || childOf(node, "version")?.kind !== "scalar") return undefined;
  return { base: wordAt(node, "extends"), measured: measuredFilesIn(node).map(([name]) => name.text) };
}

/** The paths of all files that a scenario at a path needs, also through the files that it extends. */
function neededPaths(file: ChosenFile, path: string, chosen: readonly ChosenFile[]): string[] {
  const { base, measured = [] } = namesIn(file.text) ?? {};
  const paths = measured.map((name) => pathFrom(path, name));
  const others = chosen.filter((other) => other !== file);
  const extended = others.find(({ name }) => name === basename(base ?? ""));
  if (base === undefined || extended === undefined) return paths;
  return [...paths, pathFrom(path, base), ...neededPaths(extended, pathFrom(path, base), others)];
}

/** The system in files that were chosen together: a scenario, and the files that it extends or measures. */
export async function systemInFiles(
  chosen: readonly File[],
  gallery: GivenFiles,
): Promise<NewSystem | undefined> {
  const all = await Promise.all(
    chosen.map(async (file) => {
      const bytes = new Uint8Array(await file.arrayBuffer());
      return { name: file.name, bytes, ...fileText(bytes) };
    }),
  );
  const candidates = all.filter(({ name }) => SCENARIO.test(name));
  // A YAML file with errors is a scenario, too.
  const scenarios = candidates.filter(
    ({ name, text }) => !/\.json$/i.test(name) || namesIn(text) !== undefined,
  );
  const needed = scenarios.flatMap((file) => neededPaths(file, file.name, all)).map((path) => basename(path));
  const mains = scenarios.filter(({ name }) => !needed.includes(name));
  const main = mains.find(({ text }) => namesIn(text) !== undefined) ?? mains[0] ?? candidates[0] ?? all[0];
  if (main === undefined) return undefined;
  // A browser does not say in which folders the files were. One file never stands for two paths.
  const paths = Map.groupBy(new Set(neededPaths(main, main.name, all)), (path) => basename(path));
  const pathOf = (name: string): string => {
    const [path = name, ...others] = paths.get(name) ?? [];
    return others.length === 0 ? path : name;
  };
  const files: Record<string, FileContent> = Object.fromEntries(
    all.filter((file) => file !== main).map(({ name, bytes }) => [pathOf(name), contentOf(bytes)]),
  );
  const extended = scenarios.map(({ text }) => namesIn(text)?.base);
  for (const name of extended) {
    const path = `${GIVEN_GALLERY}/${name}`;
    const text = gallery[path];
    if (typeof text !== "string" || String(name) in files) continue;
    files[path] = text;
    extended.push(namesIn(text)?.base);
  }
  return { text: main.text, written: main.written, isReadOnly: !main.isUtf8, files };
}
