import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { packageFolder } from "../../src/build/licences.ts";

test.each([
  ["/my work ü/node_modules/yaml/dist/a.js", "/my work ü/node_modules/yaml"],
  ["/a/node_modules/b/node_modules/@c/d/e.js", "/a/node_modules/b/node_modules/@c/d"],
  ["C:\\my work\\node_modules\\@lezer\\lr\\a.js", "C:\\my work\\node_modules\\@lezer\\lr"],
  ["C:/work/node_modules/zod/a.js", "C:/work/node_modules/zod"],
  ["C:\\work\\dist\\index.js", undefined],
  ["\0virtual:/a/node_modules/b/c.js", undefined],
])("the build looks for the licence of %j in %j", (module, folder) => {
  expect(packageFolder(module)).toBe(folder);
});

test("the page has the licences of the packages in it", () => {
  const page = readFileSync(new URL("../../dist/browser/open.html", import.meta.url), "utf8");
  const [, licences = ""] = /id="licences">([^<]*)/.exec(page) ?? [];
  for (const name of ["@codemirror/view", "vega-lite", "seedrandom", "zod"]) expect(licences).toContain(name);
});
