import { expect, test } from "vitest";
import { sources } from "./sources.ts";

test.each([
  ["a terminal", "textTable(", "src/result/text/terminal-table.ts"],
  ["a page", "<table", "src/report/table-markup.ts"],
  ["Markdown", "| --- |", "src/analysis/check/output/markdown-document.ts"],
])("only one file draws tables for %s", (_, sign, writer) => {
  const files = sources("src").filter(({ code }) => code.includes(sign));
  expect(files.map(({ path }) => path)).toEqual([writer]);
});
