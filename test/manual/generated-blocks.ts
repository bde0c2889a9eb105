import { anchorOf, linkTo, type Row, sectionsOf, table } from "./markdown.ts";

/** A mark, and the table or paragraph below it, which ends at an empty line. */
const GENERATED = /^<!-- generated: (.+) -->\n(?:.+\n)*/gm;

/** The place of a generated block in a written page. */
export interface Mark {
  /** The words after `generated:`. */
  words: string[];
  /** The heading above the mark. */
  heading: string;
}

export const marksOf = (page: string): Mark[] =>
  sectionsOf(page).flatMap(({ heading, text }) =>
    Array.from(text.matchAll(GENERATED), ([, name = ""]) => ({ words: name.split(" "), heading })),
  );

/**
 * Regenerates the block below each `<!-- generated: NAME -->` of a page, and keeps the written text.
 *
 * @param blocks by name; the block `contents` is added to them
 * @throws if a block has no mark or a mark has no block, because something would then be missing from the page
 */
export function withBlocks(page: string, blocks: ReadonlyMap<string, string>): string {
  const all = new Map([...blocks, ["contents", contentsOf(page)]]);
  const names = Array.from(page.matchAll(GENERATED), ([, name]) => name);
  const missing = [...all.keys()].filter((name) => !names.includes(name));
  if (missing.length > 0) throw new Error(`the page needs <!-- generated: … --> for ${missing.join(", ")}`);
  return page.replace(GENERATED, (_, name: string) => {
    if (!all.get(name)) throw new Error(`nothing is generated for the mark “${name}”`);
    return `<!-- generated: ${name} -->\n${all.get(name)}\n`;
  });
}

const linkOf = (heading: string): string =>
  /^[a-z]\w*$/.test(heading) ? linkTo(heading) : `[${heading}](${anchorOf(heading)})`;

/** A row for each heading of the second level that has headings of the third level below it. */
function contentsOf(page: string): string {
  const rows = page.split(/^(?=## )/m).flatMap((chapter): Row[] => {
    const [first, ...others] = sectionsOf(chapter);
    const names = others.flatMap(({ level, heading }) => (level === 3 ? linkOf(heading) : []));
    if (first === undefined || names.length === 0) return [];
    return [[linkOf(first.heading), names.join(", ")]];
  });
  return table(["topic", "sections"], rows).join("");
}
