import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parseDocument } from "yaml";
import { ownTemplate, scenarioTemplate } from "../../src/scenario/write/template.ts";
import { ROOT } from "./sources.ts";

test("Tools of YAML 1.1, for which a bare 22:34 is a number and a bare off is false, read what we write and document as we do.", () => {
  const differing = [["init", scenarioTemplate()], ["init --own", ownTemplate()], ...documents()].filter(
    ([, text = ""]) => read(text, "1.1") !== read(text, "1.2"),
  );
  expect(differing.map(([place]) => place)).toEqual([]);
});

function read(text: string, version: "1.1" | "1.2"): string {
  return JSON.stringify(parseDocument(text, { version, merge: true }).toJS());
}

/** The scenario files, and the examples in pages. */
function documents(): [place: string, text: string][] {
  const paths = execFileSync("git", ["ls-files", "*.yaml", "*.md"], { cwd: ROOT, encoding: "utf8" });
  return paths
    .trim()
    .split("\n")
    .flatMap((path) => {
      const text = readFileSync(join(ROOT, path), "utf8");
      if (path.endsWith(".yaml")) return [[path, text]];
      return [...text.matchAll(/```ya?ml\n([\s\S]*?)```/g)].map(([, example = ""]) => [path, example]);
    }) as [string, string][];
}
