import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { csvLines } from "../../src/result/csv/table.ts";
import { run } from "../../src/run/run.ts";
import { loadScenario } from "../../src/scenario/load.ts";
import { formatProblem } from "../../src/scenario/problem.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";

const FOLDER = "scenarios/outages";
const NAMES = readdirSync(FOLDER).flatMap((name) => name.match(/^(.*)\.yaml$/)?.[1] ?? []);

type Published = NonNullable<Scenario["published"]>;
type Statement = Published["statements"][number];

function outage(name: string, set: readonly string[] = []): Scenario {
  const loaded = loadScenario({ file: `${FOLDER}/${name}.yaml` }, { set });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return loaded.scenario;
}

const statementsOf = (name: string): readonly Statement[] => outage(name).published?.statements ?? [];

test.each(NAMES)("%s: the simulation matches the record", async (name) => {
  const shown = statementsOf(name).filter(({ budget }) => budget !== undefined);
  // One run for all that needs the same changes.
  for (const changes of new Set(shown.map((statement) => (statement.with ?? []).join("\n")))) {
    const budgets = shown
      .filter((statement) => (statement.with ?? []).join("\n") === changes)
      .map(({ budget }) => budget);
    const set = [
      ...changes.split("\n").filter((change) => change !== ""),
      ...budgets.map((id) => `budgets.${id}.severity=error`),
    ];
    const { goals = [] } = await run(outage(name, set));
    const kept = budgets.map((id) => [id, goals.find((goal) => goal.id === id)?.isKept]);
    expect({ set, kept }).toEqual({ set, kept: budgets.map((id) => [id, true]) });
  }
});

test.each(NAMES)("%s: each statement has a budget, or names the missing mechanism", (name) => {
  for (const { says, first, decides, lacks, budget } of statementsOf(name)) {
    expect({ says, is: (budget === undefined) !== (lacks === undefined) || first === "unjudged" }).toEqual({
      says,
      is: true,
    });
    expect({ says, decides: decides !== undefined }).toEqual({ says, decides: first === "undecided" });
  }
});

/** To renew the page and its table of statements: npm run unit -- test/scenario/outages.test.ts -t page --update */
test("the page of the record matches the files", async () => {
  const page = readFileSync(`${FOLDER}/README.md`, "utf8");
  await expect(withTable(page, "## The count\n", count())).toMatchFileSnapshot(`../../${FOLDER}/README.md`);
  await expect(everyStatement()).toMatchFileSnapshot(`../../${FOLDER}/statements.csv`);
});

/** The page with another table below a heading. */
function withTable(page: string, heading: string, table: string): string {
  const at = page.indexOf("\n|", page.indexOf(heading)) + 1;
  if (!page.includes(heading) || at === 0) throw new Error(`the page has no table below ${heading.trim()}`);
  const end = page.indexOf("\n\n", at);
  return `${page.slice(0, at)}${table}${end === -1 ? "" : page.slice(end + 1)}`;
}

const table = (rows: readonly (readonly string[])[]): string =>
  rows.map((cells) => `| ${cells.join(" | ")} |\n`).join("");

const FIRST: Record<Statement["first"], string> = {
  predicted: "predicted",
  undecided: "undecided",
  missed: "missed",
  unjudged: "not judged",
};

function everyStatement(): string {
  return csvLines([
    ["outage", "what was published", "at first", "today"],
    ...NAMES.flatMap((name) =>
      statementsOf(name).map(({ says, first, decides, lacks, budget }) => [
        name,
        says,
        decides === undefined ? FIRST[first] : `${FIRST[first]}: ${decides}`,
        budget === undefined ? (lacks === undefined ? "" : `missing: ${lacks}`) : `shown by ${budget}`,
      ]),
    ),
  ]);
}

function count(): string {
  const rowOf = (statements: readonly Statement[]): string[] => [
    ...Object.keys(FIRST).map((first) =>
      String(statements.filter((statement) => statement.first === first).length),
    ),
    String(statements.filter(({ budget }) => budget !== undefined).length),
  ];
  const all = NAMES.map((name) => ({ name, scenario: outage(name), statements: statementsOf(name) }));
  return table([
    ["outage", "what went wrong", "source", ...Object.values(FIRST), "shown today"],
    ["---", "---", "---", "---", "---", "---", "---", "---"],
    ...all.map(({ name, scenario: { name: trouble, published }, statements }) => [
      `[${name}](${name}.yaml)`,
      trouble,
      `[${published?.title}](${published?.address})`,
      ...rowOf(statements),
    ]),
    ["**all**", "", "", ...rowOf(all.flatMap(({ statements }) => statements))],
  ]);
}
