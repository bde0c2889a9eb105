import { expect, test } from "vitest";
import { verdictsOf } from "../laws/verdicts-of.ts";
import { textOf } from "./systems.ts";

test.each([
  ["pods-with-own-servers", "pass"],
  ["drain-a-cell", "pass"],
  ["mask-by-hand", "pass"],
  ["ladder-in-a-service", "pass"],
  ["ladder-drops-a-call", "pass"],
  ["rung-for-the-database", "pass"],
  ["rare-call", "fail"],
  ["least-busy", "fail"],
])("the check of %s says %s", async (name, verdict) => {
  expect(Object.values(await verdictsOf(textOf(name)))).toEqual([verdict]);
});
