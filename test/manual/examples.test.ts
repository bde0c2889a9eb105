import { copyFileSync, writeFileSync } from "node:fs";
import { groups } from "d3-array";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { loadAny } from "../../src/scenario/load.ts";
import { formatProblem } from "../../src/scenario/problem.ts";
import { type Block, blocksOf, filesOf, inNewFolder, PAGES, saveFiles } from "./pages.ts";

const yamlBlocksOf = (page: string): Block[] => blocksOf(page).filter(({ language }) => language === "yaml");

const PAGES_WITH_YAML = PAGES.filter((page) => yamlBlocksOf(page).length > 0);

/** The problems of a block's scenario, with the files that a reader has at that point. */
function problemsOf(page: string, { mark, name, text, index }: Block): string[] {
  if (mark === undefined) return [`this block has no mark: ${text}`];
  const isOtherFile = mark === "file" && !/^version: /m.test(text);
  if (mark === "not a scenario" || isOtherFile) return [];
  // A reader gets this file from `init --festival`.
  copyFileSync("scenarios/start/festival.yaml", "festival.yaml");
  saveFiles(page, index);
  if (mark === "extends") writeFileSync("snippet.yaml", `version: 1\nextends: ${name}\n${text}`);
  const loaded = loadAny({ file: mark === "extends" ? "snippet.yaml" : name });
  return loaded.ok ? [] : loaded.problems.map(formatProblem);
}

test.each(PAGES_WITH_YAML)("every scenario and snippet of %s is valid", async (page) => {
  const problems = await inNewFolder(() => yamlBlocksOf(page).flatMap((block) => problemsOf(page, block)));
  expect(problems).toEqual([]);
});

test("pages that save a file under the same name give it the same content", () => {
  const files = PAGES.flatMap((page) =>
    Object.entries(filesOf(page)).map(([name, text]) => ({ page, name, text })),
  );
  const contentOf = (name: string, text = "") => (name.endsWith(".yaml") ? parse(text) : text);
  for (const [name, [first, ...others]] of groups(files, (file) => file.name))
    for (const { page, text } of others)
      expect(contentOf(name, text), `${name} in ${page}`).toEqual(contentOf(name, first?.text));
});
