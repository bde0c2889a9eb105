import { expect, test } from "vitest";
import { loadScenario } from "../../src/scenario/load.ts";
import { formatProblem } from "../../src/scenario/problem.ts";
import { textOf } from "../manual/pages.ts";

// test/manual/examples.test.ts loads the page's YAML blocks.

test("every distribution in the table of scenario-files.md is valid", () => {
  const page = textOf("docs/reference/scenario-files.md");
  const distributions = Array.from(page.matchAll(/^\| `(\{.*?\})` \|/gm), ([, text]) => text);
  expect(distributions).toHaveLength(9);
  for (const distribution of distributions) {
    const set = [`access.serviceTime=${distribution}`];
    const loaded = loadScenario({ file: "scenarios/spring-festival-2015.yaml" }, { set });
    expect(loaded.ok ? [] : loaded.problems.map(formatProblem)).toEqual([]);
  }
});
