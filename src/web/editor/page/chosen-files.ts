import { EditedText } from "../../../scenario/edit/edited-text.ts";
import { contentOf, type FileContent } from "../file-content.ts";
import { fileText } from "../file-text.ts";
import { GIVEN_GALLERY, type GivenFiles } from "../messages.ts";
import type { NewSystem } from "./session.ts";

const SCENARIO = /\.(?:ya?ml|json)$/i;

const extendedName = (text: string): unknown => new EditedText(text).value(["extends"]);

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
  const scenarios = all.filter(({ name }) => SCENARIO.test(name));
  const extended = scenarios.map(({ text }) => extendedName(text));
  const main = scenarios.find(({ name }) => !extended.includes(name)) ?? all[0];
  if (main === undefined) return undefined;
  const files: Record<string, FileContent> = Object.fromEntries(
    all.filter((file) => file !== main).map(({ name, bytes }) => [name, contentOf(bytes)]),
  );
  for (const name of extended) {
    const path = `${GIVEN_GALLERY}/${name}`;
    const text = gallery[path];
    if (typeof text !== "string" || String(name) in files) continue;
    files[path] = text;
    extended.push(extendedName(text));
  }
  return { text: main.text, written: main.written, isReadOnly: !main.isUtf8, files };
}
