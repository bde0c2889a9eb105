export const code = (text: string): string => `\`${text}\``;

/** A link to a heading of the same page that is a single word. */
export const linkTo = (heading: string): string => `[${code(heading)}](#${heading.toLowerCase()})`;

/** A table as a block of a page; no block if there are no rows. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const lines = [head, head.map(() => "---"), ...rows].map((row) => `| ${row.map(escaped).join(" | ")} |`);
  return rows.length === 0 ? [] : [lines.join("\n")];
}

const escaped = (cell: string): string =>
  cell
    .replace(/`[^`]*`|</g, (found) => (found.length === 1 ? `\\${found}` : found))
    .replaceAll("|", "\\|")
    .replaceAll("\n", "<br>");
