export const code = (text: string): string => `\`${text}\``;

/** The target of a link to a heading of the same page. */
export const anchorOf = (heading: string): string =>
  `#${heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-")}`;

/** A link to a heading of the same page that is the name of a key or a command. */
export const linkTo = (heading: string): string => `[${code(heading)}](${anchorOf(heading)})`;

/** The cells of a table's row. */
export type Row = readonly string[];

/** A table as a block of a page; no block if there are no rows. */
export function table(head: Row, rows: readonly Row[]): string[] {
  const lines = [head, head.map(() => "---"), ...rows].map((row) => `| ${row.map(escaped).join(" | ")} |`);
  return rows.length === 0 ? [] : [lines.join("\n")];
}

const escaped = (cell: string): string =>
  cell
    .replace(/`[^`]*`|</g, (found) => (found.length === 1 ? `\\${found}` : found))
    .replaceAll("|", "\\|")
    .replaceAll("\n", "<br>");

/** A heading of a page, and the text up to the next heading of any level. */
export interface Section {
  level: number;
  heading: string;
  text: string;
}

/** The sections of a page, from its second level on. */
export function sectionsOf(page: string): Section[] {
  return page.split(/^(?=##+ )/m).flatMap((text) => {
    const [, hashes, heading = ""] = /^(##+) (.*)/.exec(text) ?? [];
    return hashes === undefined ? [] : { level: hashes.length, heading, text };
  });
}
