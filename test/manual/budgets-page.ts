import { groups } from "d3-array";
import { factsOf, type Key } from "../../src/scenario/reference/key-list.ts";
import { withBlocks } from "./generated-blocks.ts";
import { keyTable, rowOf } from "./key-tables.ts";
import { commonKeysOf, inOrderOf, kindsOf } from "./kinds.ts";
import { code, type Row } from "./markdown.ts";

/** Keys that many metrics have. They are described once, under "Scope". */
const SCOPE = ["steps", "regions", "carriers", "sets", "judge", "when", "slices"];

const nameOf = ({ path }: Key): string => path[1] ?? "";
const isScope = (key: Key): boolean => SCOPE.includes(nameOf(key));
const isLimit = (key: Key): boolean => /^(?:min|max|max(?:In|De)crease(?:By)?)$/.test(nameOf(key));

/** Regenerates the descriptions and tables of budgets.md. */
export function budgetsPage(page: string): string {
  const metrics = inOrderOf(page, kindsOf("budgets"));
  const common = commonKeysOf("budgets");
  const others = metrics.flatMap(({ keys }) => keys);
  const limits = others.filter(isLimit).map((key) => ({ ...key, type: "the metric's unit" }));
  const blocks = new Map([
    ["common keys", keyTable(distinctRows(common.filter((key) => !isLimit(key))))],
    ["limits", keyTable(distinctRows([...limits, ...common.filter(isLimit)]))],
    ["scope", keyTable(distinctRows(SCOPE.flatMap((name) => others.filter((key) => nameOf(key) === name))))],
  ]);
  for (const { name, meaning, keys } of metrics) {
    blocks.set(`meaning of ${name}`, meaning);
    blocks.set(`keys of ${name}`, keyTable(metricRows(keys)));
  }
  return withBlocks(page, blocks);
}

/** A metric's own keys, the unit of its limits, and the names of its keys under "Scope". */
function metricRows(keys: readonly Key[]): Row[] {
  const unit = keys.find((key) => nameOf(key) === "max")?.type ?? "";
  const scope = [...new Set(keys.filter(isScope).map(nameOf))];
  return [
    ...keys.filter((key) => !isScope(key) && !isLimit(key)).map((key) => rowOf(key, 1)),
    ["`max`, `min`", "See [Limits](#limits)", unit, ""],
    ...(scope.length === 0 ? [] : [[scope.map(code).join(", "), "See [Scope](#scope)", "", ""]]),
  ];
}

/** A row for each key. If metrics describe a key differently, each description has a row that names its metrics. */
function distinctRows(keys: readonly Key[]): Row[] {
  return groups(keys, ({ path }) => path.slice(1).join(), factsOf).flatMap(([, variants]) =>
    variants.map(([, same]) => {
      const [name, ...cells] = rowOf(same[0] as Key, 1);
      const metrics = same.map(({ path }) => code(path[0] ?? "")).join(", ");
      return [variants.length === 1 ? `${name}` : `${name} for ${metrics}`, ...cells];
    }),
  );
}
