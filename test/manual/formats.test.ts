import { expect, test } from "vitest";
import { EXIT } from "../../src/cli/exit-code.ts";
import { textOf } from "./pages.ts";

const PAGE = textOf("docs/reference/formats.md");

test("the page of formats has a row for each exit code", () => {
  const codes = Array.from(PAGE.matchAll(/^\| (\d+) \|/gm), ([, code]) => Number(code));
  expect(new Set(codes)).toEqual(new Set(Object.values(EXIT)));
});

test("the page of formats names each value that the package exports", () => {
  const values = [...textOf("src/index.ts").matchAll(/^export \{(.*?)\}/gms)]
    .flatMap(([, names = ""]) => names.split(",").map((name) => name.trim()))
    .filter((name) => /^\w+$/.test(name));
  expect(values.length).toBeGreaterThan(10);
  expect(values.filter((name) => !new RegExp(`\`${name}[\`(]`).test(PAGE))).toEqual([]);
});
