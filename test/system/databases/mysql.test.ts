// The files in mysql/ describe experiments with real servers. Most limits lie 25 % on either side of the measured value.
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { runLab } from "../../../src/run/lab/lab-run.ts";
import { run } from "../../../src/run/run.ts";
import { overloadMessage } from "../../../src/run/settling/overload.ts";
import { loadAny } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { scenarioOf } from "../laws/small-night.ts";

const FOLDER = fileURLToPath(new URL("mysql", import.meta.url));

/** The simulated value of each budget of an experiment, and whether the budget is met. */
async function budgetsOf(file: string, ...set: string[]) {
  const loaded = loadAny({ file: `${FOLDER}/${file}` }, { set });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  const { scenario } = loaded;
  if (scenario.kind !== "lab") {
    const { goals = [] } = await run(scenario);
    return goals.map(({ id, value, isKept }) => ({ id, value: value ?? Number.NaN, isMet: isKept }));
  }
  const { sources, packets = [] } = await runLab(scenario);
  return scenario.budgets.map(({ id, of, figure, min, max }) => {
    const value =
      [...sources, ...packets].find((part) => part.id === of)?.figures[figure]?.estimate ?? Number.NaN;
    return {
      id,
      value,
      isMet: value >= (min?.value ?? 0) && value <= (max?.value ?? Number.POSITIVE_INFINITY),
    };
  });
}

test.each(readdirSync(FOLDER).filter((file) => file.endsWith(".yaml")))(
  "%s has the verdicts of the real servers",
  async (file) => {
    const budgets = await budgetsOf(file);
    expect(budgets).not.toEqual([]);
    expect(budgets.map(({ isMet }) => isMet)).toEqual(budgets.map(({ id }) => id.startsWith("must-pass")));
  },
);

const CURRENT_SERVER = "sets.set.database.deadlockCheck=2us";
const MORE_CLIENTS = "sources.users.arrivals.closed.clients=1024";

test.each([
  ["13-short-512.yaml", [], 497],
  ["01-hot-row-512.yaml", [], 86],
  ["01-hot-row-512.yaml", [MORE_CLIENTS], 86],
  ["misses/07-neighbour.yaml", [], 4600],
])("%s %j with a deadlock check of 2us is within a quarter of MySQL 9.6", async (file, set, measured) => {
  const [budget] = await budgetsOf(file, CURRENT_SERVER, ...set);
  expect(Math.abs((budget?.value ?? 0) / measured - 1)).toBeLessThan(0.25);
});

test.each([
  ["01-hot-row-512.yaml", [MORE_CLIENTS], 0, 76],
  ["misses/05-crowd-50.yaml", [], 0, 331],
  ["misses/17-stale-near-sets.yaml", [], 0, 0.22],
  ["misses/07-neighbour.yaml", [], 0, 6200],
  ["misses/07-neighbour.yaml", [], 1, 910],
  ["misses/07-neighbour.yaml", [CURRENT_SERVER], 1, 160],
])(
  "%s %j misses the real servers with budget %d by as much as the manual says",
  async (file, set, i, documented) => {
    const budgets = await budgetsOf(file, ...set);
    expect((budgets[i]?.value ?? 0) / documented).toBeCloseTo(1, 1);
  },
);

test("a set whose replicas apply too few writes for its steady load has an overload, however short the run", () => {
  const overloadAt = (rate: string) => {
    const set = [`traffic.save.background=[{rate: ${rate}}]`, "sets.count=2"];
    return overloadMessage(scenarioOf(readFileSync(`${FOLDER}/18-burst-sets.yaml`, "utf8"), set), {
      fromMs: 0,
      toMs: 1000,
    });
  };
  expect(overloadAt("50/s")).toMatch(/25\/s.* 24\/s/);
  expect(overloadAt("40/s")).toBeUndefined();
});
