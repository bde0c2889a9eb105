import { expect, test } from "vitest";
import { messages } from "../small.ts";

const SHOP = `version: 1
name: Shop
services:
  shop:
    servers: 4
    threads: 25
    does: {browse: [logic: 10ms, read: 2]}
`;

test.each([
  ["threads: 25", "threads:25", "6:13: a space is missing after threads:"],
  ["servers: 4", "servers:4", "5:13: a space is missing after servers:"],
  ["name: Shop", "name:Shop", "2:6: a space is missing after name:"],
  ["threads: 25", "threads 25", "6:12: a colon is missing after threads"],
  ["threads: 25", "threads = 25", "6:12: a colon is missing after threads"],
  ["Shop", "Shop: the sale", '2:7: put "Shop: the sale" in quotes: it has a colon'],
  ["Shop", "Shop: the sale  # ours", '2:7: put "Shop: the sale" in quotes: it has a colon'],
  [
    "    threads",
    "      threads",
    "6:7: this line is indented further than the line above, which already has a value",
  ],
  ["    threads", "\n    # of each\n     threads", "8:6: this line is not indented like"],
  ["    threads", "   threads", "6:4: this line is not indented like the other lines of its block"],
  ["10ms, read", "10ms read", "7:33: a comma is missing before read:"],
  ["{browse: [logic: 10ms, read: 2]}", "{browse: [logic: 10ms] buy: [read: 2]}", "7:34: a comma is missing"],
  ["2]}", "2}", "7:41: a ] is missing before this"],
  ["2]}", "2]}}", "7:43: this } closes nothing"],
  ["Shop", '"Shop', '2:7: this " is never closed'],
  ["Shop", '"Our" shop', '2:13: the text ends at the " before this'],
  ["Shop", "@home", '2:7: put "@home" in quotes: it begins with @'],
  ["Shop", '"C:\\shop"', "2:10: put this text in single quotes: in double ones \\s has no meaning"],
])("a mistake in YAML is explained with its place: %j typed as %j", (right, typed, message) => {
  expect(messages(SHOP.replace(right, typed))[0]).toContain(`f.yaml:${message}`);
  expect(messages(SHOP.replace(right, typed))).toHaveLength(1);
});
