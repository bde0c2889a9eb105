import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { loadScenario } from "../../src/scenario/load.ts";
import { untestedIn, untestedText } from "../../src/scenario/reasoning/tested/untested.ts";
import { LAB } from "../../src/scenario/reference/key-list.ts";
import { ROOT } from "../house/sources.ts";
import { budgetsPage } from "./budgets-page.ts";
import { commandsPage } from "./commands-page.ts";
import { faultsPage } from "./faults-page.ts";
import { keysPage, sectionNames } from "./keys-page.ts";
import { kindsOf } from "./kinds.ts";
import { sectionsOf } from "./markdown.ts";
import { blocksOf, inNewFolder, saveFiles, textOf } from "./pages.ts";

const pageOf = (name: string): string => `docs/reference/${name}.md`;

test.each([
  ["commands", commandsPage],
  ["keys", keysPage],
  ["faults", faultsPage],
  ["budgets", budgetsPage],
])("the reference of %s is up to date (`npm run docs` regenerates it)", async (name, regenerated) => {
  await expect(regenerated(textOf(pageOf(name)))).toMatchFileSnapshot(join(ROOT, pageOf(name)));
});

test.each([
  ["keys", keysPage, "costs"],
  ["faults", faultsPage, "loseIdc"],
  ["budgets", budgetsPage, "rto"],
])("the reference of %s cannot be regenerated if a section is missing", (name, regenerated, heading) => {
  const page = textOf(pageOf(name));
  const section = sectionsOf(page).find((one) => one.heading === heading);
  expect(() => regenerated(page.replace(section?.text ?? "", ""))).toThrow(heading);
});

/** The first example below a heading, as a value. examples.test.ts checks that it is valid. */
function exampleUnder(name: string, heading: string) {
  const section = sectionsOf(textOf(pageOf(name))).find((one) => one.heading === heading);
  return parse(/^<!-- extends: \S+ -->\n```yaml\n(.*?)^```$/ms.exec(section?.text ?? "")?.[1] ?? "{}");
}

test("each section of keys has a heading, and an example that uses the section", () => {
  const isShown = (name: string) => (name === LAB ? "stations" : name) in exampleUnder("keys", name);
  expect(sectionNames().filter((name) => !isShown(name))).toEqual([]);
});

test.each([
  ["faults", "kind"],
  ["budgets", "figure"],
] as const)("in the reference of %s, each %s has a heading, and an example that uses it", (list, key) => {
  const isShown = (name: string) =>
    exampleUnder(list, name)[list]?.some((element: Record<string, unknown>) => element[key] === name);
  expect(kindsOf(list).flatMap(({ name }) => (isShown(name) ? [] : name))).toEqual([]);
});

test.each(["faults", "budgets"])(
  "no example of %s has a fault without effect, or a budget that tests nothing",
  async (name) => {
    const examples = blocksOf(pageOf(name)).filter(({ mark }) => mark === "extends");
    const idle = await inNewFolder(() =>
      examples.flatMap(({ name: base, text, index }) => {
        saveFiles(pageOf(name), index);
        const loaded = loadScenario({ text: `version: 1\nextends: ${base}\n${text}`, name: "snippet.yaml" });
        return loaded.ok ? untestedIn(loaded.scenario).map((gap) => `${text}${untestedText(gap)}`) : text;
      }),
    );
    expect(idle).toEqual([]);
  },
  30_000,
);
