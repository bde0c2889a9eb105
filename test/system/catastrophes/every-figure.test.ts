import { expect, test } from "vitest";
import { BUDGET_FIGURES } from "../../../src/result/figures/budget-figures.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { verdictsOf } from "../gallery/judged.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { ALLOWED } from "./allowed.ts";
import { type Keys, merged, namesOf } from "./systems.ts";
import { type Budget, FAULT, ROWS, type Row, TIMINGS, WITH_ALL_TIMINGS } from "./table.ts";

/** What a check would say if twenty seeds all gave this run. */
function verdictsWith({ file }: Row, budgets: readonly Budget[], fault: Keys, timing: keyof typeof TIMINGS) {
  const { at, to } = TIMINGS[timing];
  const faults = [...((file.faults as Keys[] | undefined) ?? []), { ...fault, name: FAULT, at }];
  const textWith = (budgets: readonly Budget[]) =>
    JSON.stringify(merged(file, { run: { to }, faults, budgets }));
  const loaded = loadScenario({ text: textWith(budgets), name: "case.yaml" });
  if (loaded.ok) return verdictsOf(loaded.scenario, [20]);
  // To refuse a budget whose limit or period does not fit into the run is a right answer, too.
  const isRefused = ({ id }: Budget) =>
    loaded.problems.some(({ path }) => [`budgets.${id}.max`, `budgets.${id}.when`].includes(path));
  return verdictsOf(scenarioOf(textWith(budgets.filter((budget) => !isRefused(budget)))), [20]);
}

const figuresOf = (budgets: readonly Budget[]) => new Set(budgets.map(({ figure }) => figure));

test("Every figure has a catastrophe.", () => {
  expect(figuresOf(ROWS.flatMap(({ lists }) => lists.flat()))).toEqual(new Set(Object.keys(BUDGET_FIGURES)));
  expect(ROWS.map(({ name }) => name)).toEqual(expect.arrayContaining(WITH_ALL_TIMINGS));
});

for (const row of ROWS) {
  const timings = WITH_ALL_TIMINGS.includes(row.name) ? namesOf(TIMINGS) : (["early"] as const);

  test(`${row.name} passes no budget in a catastrophe.`, async () => {
    const passes: string[] = [];
    for (const [name, fault] of Object.entries(row.faults))
      for (const timing of timings)
        for (const budgets of row.lists)
          for (const [id, verdict] of Object.entries(await verdictsWith(row, budgets, fault, timing)))
            if (verdict === "pass") passes.push(`${row.name} ${name} ${timing} ${id}`);
    expect(passes.filter((pass) => !ALLOWED.some(({ passes }) => passes.test(pass)))).toEqual([]);
  });

  test(`${row.name} passes every budget while it is healthy.`, async () => {
    const off = { ...Object.values(row.faults)[0], off: true };
    for (const budgets of row.lists) {
      const verdicts = await verdictsWith(row, budgets, off, "early");
      expect(Object.entries(verdicts).filter(([, verdict]) => verdict !== "pass")).toEqual([]);
      const judged = budgets.filter(({ id }) => id in verdicts);
      expect(figuresOf(judged)).toEqual(figuresOf(budgets));
    }
  });
}
