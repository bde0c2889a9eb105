import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";
import { inNewFolder } from "../../manual/pages.ts";

/** Whether each budget is met by the file that `init --festival` writes, with these overrides. */
const budgetsWith = (...set: string[]) =>
  inNewFolder(async () => {
    expect(await main(["init", "mine.yaml", "--festival"], fakeTerminal())).toBe(0);
    const loaded = loadScenario({ file: "mine.yaml" }, { set });
    if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
    const { goals = [] } = await run(loaded.scenario);
    return Object.fromEntries(goals.map(({ id, isKept }) => [id, isKept]));
  });

test("the festival meets all its budgets", async () => {
  expect(await budgetsWith()).toEqual({
    giving: true,
    "claim-fast": true,
    credited: true,
    "nothing-lost": true,
  });
});

test.each([
  ["the backup line", "giving", ["lines.backup=null", "routes.north-south.lines=[main]"]],
  ["masking", "giving", ["sets.health.maskedMax=0%"]],
  ["degradation", "claim-fast", ["ladder.rungs=[]"]],
  ["the second consumer", "credited", ["queues.credits.consumers=1"]],
  ["the second copy of a write", "nothing-lost", ["sets.storage.write=1"]],
  ["enough carrier bandwidth", "claim-fast", ["carriers.downlink.bandwidth=3Mbps"]],
])("without %s, the festival misses the budget %s", async (_, budget, set) => {
  expect(await budgetsWith(...set)).toMatchObject({ [budget]: false });
});

test("init writes nothing if it is asked for two kinds of file", () =>
  inNewFolder(async () => {
    expect(await main(["init", "mine.yaml", "--festival", "--own"], fakeTerminal())).toBe(2);
    expect(existsSync("mine.yaml")).toBe(false);
  }));
