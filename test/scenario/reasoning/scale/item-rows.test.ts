import { expect, test } from "vitest";
import { simulatedRows } from "../../../../src/scenario/reasoning/scale/item-rows.ts";

test.each([
  ["many rows are thinned", 4000, undefined, { all: 200, hot: 0 }],
  ["each set keeps a row", 8, undefined, { all: 4, hot: 0 }],
  ["unequal sets keep all rows", 6, undefined, { all: 6, hot: 0 }],
  ["hot rows keep their share of all rows", 4000, 8, { all: 2000, hot: 4 }],
  ["sets with unequal hot rows keep all rows", 4000, 3, { all: 4000, hot: 3 }],
])("in four sets at 1/20, %s", (_, count, hotCount, rows) => {
  const item = hotCount === undefined ? { count } : { count, hot: { count: hotCount, share: 0.5 } };
  expect(simulatedRows(item, 4, 20)).toEqual(rows);
});
