import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { parse } from "yaml";

/** As in src/web/editor/messages.ts. */
const GIVEN_GALLERY = "(gallery)";
const GALLERY = new URL("../../scenarios/", import.meta.url);

/** As in src/web/editor/page/starting-systems.ts, which is checked with the types of browsers. */
interface StartingSystem {
  readonly name: string;
  readonly about: string;
  readonly group?: string;
  readonly path: string;
  readonly text: string;
  readonly files?: Record<string, string>;
  readonly rehearses?: "its faults" | "any fault";
}

/** The keys of an example that the build reads. */
interface Example {
  readonly name: string;
  readonly description: string;
  readonly extends?: string;
  readonly faults?: readonly { readonly off?: boolean }[];
}

const parseExample = (text: string): Example => parse(text);

/** The examples that the page offers first. */
const FEATURED = ["night", "start/sale"];

/** Folders with further examples, their headings, and the files that come first. */
const GROUPS = [
  {
    folder: "start",
    group: "More systems",
    first: ["festival", "web-shop", "ticket-sale", "chat", "card-payments"],
  },
  { folder: "classics", group: "Classic failures" },
];

/** Evenings to rehearse. A file with faults keeps them secret; in the others, one is chosen by chance. */
const EVENINGS = ["start/web-shop", "start/ticket-sale", "rehearsals/gala-round"];

/** The systems that the page offers, each with its name and what to look at. */
export function startingSystems(): StartingSystem[] {
  const systems = GROUPS.flatMap(({ folder, group, first = [] }) => {
    const place = new URL(`${folder}/`, GALLERY);
    if (!existsSync(place)) return [];
    const names = readdirSync(place)
      .flatMap((file) => (file.endsWith(".yaml") ? [file.slice(0, -".yaml".length)] : []))
      .filter((name) => !FEATURED.includes(`${folder}/${name}`));
    const rankOf = (name: string) => (first.includes(name) ? first.indexOf(name) : first.length);
    return names
      .sort((a, b) => rankOf(a) - rankOf(b) || (a < b ? -1 : 1))
      .map((name) => ({ ...systemIn(new URL(`${name}.yaml`, place)), group }));
  });
  const evenings = EVENINGS.map((name): StartingSystem => {
    const system = systemIn(new URL(`${name}.yaml`, GALLERY));
    const hasSecret = (parseExample(system.text).faults ?? []).some(({ off }) => off !== true);
    return { ...system, group: "Incident exercises", rehearses: hasSecret ? "its faults" : "any fault" };
  });
  const featured = FEATURED.map((name) => systemIn(new URL(`${name}.yaml`, GALLERY)));
  return [...featured, ...systems, ...evenings];
}

/** A system extends files by their names in the gallery, so that its saved file works in any folder. */
function systemIn(place: URL): StartingSystem {
  const text = readFileSync(place, "utf8").replace(/^extends: .*\//m, "extends: ");
  const { name, description } = parseExample(text);
  const files = extendedFiles(place);
  return {
    name,
    about: description,
    path: place.href.slice(GALLERY.href.length),
    text,
    ...(Object.keys(files).length > 0 && { files }),
  };
}

/** The files that a file extends, by their paths in the page. */
function extendedFiles(place: URL): Record<string, string> {
  const { extends: path } = parseExample(readFileSync(place, "utf8"));
  if (path === undefined) return {};
  const other = new URL(path, place);
  return { [`${GIVEN_GALLERY}/${basename(path)}`]: readFileSync(other, "utf8"), ...extendedFiles(other) };
}
