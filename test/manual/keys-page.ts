import { greatest, group } from "d3-array";
import { ELEMENT, keyName } from "../../src/scenario/reference/key-defaults.ts";
import { allKeys, type Key, LAB } from "../../src/scenario/reference/key-list.ts";
import { withChoicesMerged } from "./choices.ts";
import { marksOf, withBlocks } from "./generated-blocks.ts";
import { KeyRows, keyTable } from "./key-tables.ts";

/** Faults and budgets have their own pages. */
const pageKeys = (): Key[] => allKeys().filter(({ path }) => path[0] !== "faults" && path[0] !== "budgets");

/** The keys at the top level that have keys below them. */
export const sectionNames = (): string[] => [
  ...new Set(pageKeys().flatMap(({ path: [name = "", ...below] }) => (below.length > 0 ? name : []))),
];

/** Regenerates the tables of keys.md. A mark lists places, such as `services.NAME.health`, and a key goes to its longest place. */
export function keysPage(page: string): string {
  const marks = marksOf(page);
  const places = marks.flatMap(({ words }) => words);
  const keysByMark = group(withChoicesMerged(pageKeys()), (key) => {
    const name = `${keyName(key.path).replaceAll(ELEMENT, "")}.`;
    const above = places.filter((place) => name.startsWith(`${place}.`));
    const longest = greatest(above, (place) => place.length);
    if (longest === undefined)
      throw new Error(`the page needs a section with a table for ${keyName(key.path)}`);
    return marks.find(({ words }) => words.includes(longest));
  });
  const rows = new KeyRows();
  const tables = marks.map((mark): [string, string] => {
    const keys = keysByMark.get(mark) ?? [];
    return [mark.words.join(" "), keyTable(rows.of(keys, mark.heading, keys[0]?.path[0] === LAB ? 1 : 0))];
  });
  return withBlocks(page, new Map(tables));
}
