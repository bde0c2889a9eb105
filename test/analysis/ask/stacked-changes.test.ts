import { expect, test } from "vitest";
import { type Change, sizesOf, stacked } from "../../../src/analysis/changes/change.ts";

const cores = (from: number, to: number): Change => ({
  what: {
    kind: "size",
    key: "cores",
    size: { what: "cores", isCounted: true, from, to, tooFew: from },
    isMinimum: false,
  },
  overrides: [`cores=${to}`],
});
const failover = (time: string): Change => ({ what: time, overrides: [`failover=${time}`] });

test.each([
  [cores(1, 2), cores(2, 4)],
  [cores(1, 4), cores(1, 2)],
  [cores(1, 4), cores(1, 4)],
])("of two changes of a size, the larger counts, from the file's value on", (first, second) => {
  const change = stacked([first, second]);
  expect(change.overrides).toEqual(["cores=4"]);
  expect(sizesOf(change)).toMatchObject([{ size: { from: 1, to: 4 } }]);
});

test("of two changes of a setting, the later counts", () => {
  expect(stacked([failover("30s"), failover("3s")])).toEqual({ what: ["3s"], overrides: ["failover=3s"] });
});
