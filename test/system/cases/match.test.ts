import { expect, test } from "vitest";
import { matches } from "./match.ts";

const FIXES = [
  { set: { "web.servers": "4" }, meets: ["up"] },
  { set: { "db.timeout": "800ms" }, meets: [] },
];

test.each([
  [
    "a map needs all its members in one item",
    { set: { "web.servers": 4 }, meets: "up" },
    { set: { "db.timeout": "*" }, meets: "up" },
  ],
  ["a list needs all its items", [{ meets: [] }, { meets: "up" }], [{ meets: "up" }, { meets: "fast" }]],
  ["an empty list allows no item", { meets: [] }, []],
  ["`first` begins at the first item", { first: { meets: "up" } }, { first: { meets: [] } }],
  ["`only` allows no further item", { only: [{ meets: [] }, { meets: "up" }] }, { only: { meets: "up" } }],
  [
    "`none` excludes each of its items",
    { none: { meets: "fast" } },
    { none: [{ meets: "fast" }, { meets: "up" }] },
  ],
  ["a misspelt operator never fits", { has: {}, first: {} }, { has: {}, frist: {} }],
  ["a range includes its ends", { set: { "db.timeout": "0.5..800" } }, { set: { "db.timeout": "801.." } }],
  ["only a star stands for other text", { set: { "*.servers": 4 } }, { set: { "web.server.": 4 } }],
  ["a star needs a value", { meets: "*" }, { misses: "*" }],
])("In a pattern, %s.", (_, fitting, other) => {
  expect([matches(FIXES, fitting), matches(FIXES, other)]).toEqual([true, false]);
});
