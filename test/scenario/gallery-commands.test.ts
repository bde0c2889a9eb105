import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { loadAny, loadScenario } from "../../src/scenario/load.ts";
import { formatProblem } from "../../src/scenario/problem.ts";

const FILES = readdirSync("scenarios").flatMap((name) => name.match(/^(.*)\.yaml$/)?.[1] ?? []);
const PAGE = readFileSync("scenarios/README.md", "utf8");

test("the gallery's page names every scenario, and no other", () => {
  const guide = PAGE.slice(0, PAGE.indexOf("## Writing one"));
  const rows = [...guide.matchAll(/^\| `([a-z0-9-]+)` \|/gm)].map(([, name = ""]) => name);
  expect(rows.sort()).toEqual(FILES.sort());
});

test("the example on the gallery's page loads", () => {
  const [, text = ""] = /```yaml\n([\s\S]*?)```/.exec(PAGE) ?? [];
  const loaded = loadScenario({ text, name: "scenarios/page.yaml" });
  expect(loaded.ok ? [] : loaded.problems.map(formatProblem)).toEqual([]);
  expect(loaded.ok && loaded.scenario.faults.map(({ kind }) => kind)).toEqual(["cutLine"]);
});

test("the remedies in the manual can be set in the avalanche", () => {
  const page = readFileSync("docs/explanation/degradation-and-masking.md", "utf8");
  const table = page.slice(page.indexOf("| remedy |"));
  const remedies = [...table.matchAll(/`'?([a-zA-Z.]+=[^`]*?)'?`/g)].map(([, set = ""]) => set);
  expect(remedies.length).toBeGreaterThan(5);
  expect(problemsOf("avalanche", remedies)).toEqual([]);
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
