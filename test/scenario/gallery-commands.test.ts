import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { loadAny } from "../../src/scenario/load.ts";
import { formatProblem } from "../../src/scenario/problem.ts";

const examplesIn = (folder: string): string[] =>
  readdirSync(folder).flatMap((name) => name.match(/^(.*)\.yaml$/)?.[1] ?? []);

const FILES = examplesIn("scenarios");
const PAGE = readFileSync("scenarios/README.md", "utf8");

/** The examples that the rows of the page link to, such as "night" or "start/chat". */
const LISTED = Array.from(PAGE.matchAll(/^\| \[`([a-z0-9/-]+)`\]\(\1\.yaml\) \|/gm), ([, name = ""]) => name);

test("the page of examples links to every example, and no other", () => {
  const inFolders = ["start", "classics", "rehearsals"].flatMap((folder) =>
    examplesIn(`scenarios/${folder}`).map((name) => `${folder}/${name}`),
  );
  expect([...LISTED].sort()).toEqual([...FILES, ...inFolders].sort());
});

test("the fixes in the manual can be set in the avalanche", () => {
  const page = readFileSync("docs/explanation/protections.md", "utf8");
  const table = page.slice(page.indexOf("| fix |"));
  const fixes = [...table.matchAll(/`'?([a-zA-Z.]+=[^`]*?)'?`/g)].map(([, set = ""]) => set);
  expect(fixes.length).toBeGreaterThan(5);
  expect(problemsOf("avalanche", fixes)).toEqual([]);
});

test.each(FILES)("the --set options in the comments of %s are valid", (name) => {
  const [head = ""] = readFileSync(`scenarios/${name}.yaml`, "utf8").split("\nversion:");
  const suggested = [...head.matchAll(/--set (?:'([^']*)'|(\S+))/g)].map(
    ([, quoted, plain = ""]) => quoted ?? plain,
  );
  expect(problemsOf(name, suggested)).toEqual([]);
});

/** What is wrong with the changes, each made alone. */
function problemsOf(name: string, changes: readonly string[]): string[] {
  return changes.flatMap((set) => {
    const loaded = loadAny({ file: `scenarios/${name}.yaml` }, { set: [set] });
    return loaded.ok ? [] : [set, ...loaded.problems.map(formatProblem)];
  });
}
