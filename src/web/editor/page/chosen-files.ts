import { basename } from "pathe";
import { contentOf, type FileContent } from "../file-content.ts";
import { type FileText, fileText } from "../file-text.ts";
import { isAbsent } from "../given-files.ts";
import { GIVEN_GALLERY, type GivenFiles } from "../messages.ts";
import { hasVersion, isScenarioFile, namedPaths, namesIn, placeOf } from "./named-files.ts";
import type { NewSystem } from "./session.ts";
import type { SharedSystem } from "./shared-system.ts";

interface ChosenFile extends FileText {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Chosen files are a system, or files for the open system, by their paths. */
type Choice = { readonly system: NewSystem } | { readonly added: GivenFiles };

/**
 * What files that were chosen together are. Only a scenario that the open system does not wait for replaces that system.
 *
 * @param open the system that the page shows
 */
export async function choiceOf(
  files: readonly File[],
  gallery: GivenFiles,
  open: SharedSystem,
): Promise<Choice> {
  const chosen = await Promise.all(
    files.map(async (file): Promise<ChosenFile> => {
      const bytes = new Uint8Array(await file.arrayBuffer());
      return { name: file.name, bytes, ...fileText(bytes) };
    }),
  );
  const textAt = (path: string) => chosen.find(({ name }) => name === basename(path))?.text;
  const ofOpen = namedPaths(open.text, (path) => textAt(path) ?? open.files[path]);
  const missing = ofOpen.filter((path) => {
    const file = open.files[path] ?? open.files[`${GIVEN_GALLERY}/${path}`];
    return file === undefined || isAbsent(file);
  });
  const scenarios = chosen.filter(({ name, text }) => isScenarioFile(name, text));
  const needed = scenarios.flatMap(({ name, text }) =>
    // A variant may have the name of the example that it extends.
    namedPaths(text, textAt).filter((path) => basename(path) !== name),
  );
  const notAmong = (paths: readonly string[]) => (file: ChosenFile) =>
    !paths.some((path) => basename(path) === file.name);
  const others = scenarios.filter(notAmong(missing));
  const mains = others.filter(notAmong(needed));
  const main = mains.find(({ text }) => hasVersion(text)) ?? mains[0] ?? others[0];
  const examples = examplesOf(scenarios, gallery);
  if (main === undefined) return { added: { ...examples, ...byPath(chosen, ofOpen) } };
  const own = byPath(
    chosen.filter((file) => file !== main),
    namedPaths(main.text, (path) => (basename(path) === main.name ? undefined : textAt(path))),
  );
  const { text, written, isUtf8 } = main;
  return { system: { text, written, isReadOnly: !isUtf8, files: { ...examples, ...own } } };
}

const byPath = (chosen: readonly ChosenFile[], named: readonly string[]): Record<string, FileContent> =>
  Object.fromEntries(chosen.map(({ name, bytes }) => [placeOf(name, named), contentOf(bytes)]));

/** The examples that scenarios extend. */
function examplesOf(scenarios: readonly ChosenFile[], gallery: GivenFiles): GivenFiles {
  const files: Record<string, string> = {};
  const extended = scenarios.map(({ text }) => namesIn(text).base);
  for (const name of extended) {
    const path = `${GIVEN_GALLERY}/${name}`;
    const text = gallery[path];
    if (typeof text !== "string" || path in files) continue;
    files[path] = text;
    extended.push(namesIn(text).base);
  }
  return files;
}
