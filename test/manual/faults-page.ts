import { withBlocks } from "./generated-blocks.ts";
import { KeyRows, keyTable, rowOf } from "./key-tables.ts";
import { commonKeysOf, inOrderOf, kindsOf } from "./kinds.ts";

/** Regenerates the descriptions and tables of faults.md. */
export function faultsPage(page: string): string {
  const blocks = new Map([["common keys", keyTable(commonKeysOf("faults").map((key) => rowOf(key, 1)))]]);
  const rows = new KeyRows();
  for (const { name, meaning, keys } of inOrderOf(page, kindsOf("faults"))) {
    blocks.set(`meaning of ${name}`, meaning);
    blocks.set(`keys of ${name}`, keyTable(rows.of(keys, name, 1)));
  }
  return withBlocks(page, blocks);
}
