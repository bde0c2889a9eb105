import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { withGoals } from "../../../src/analysis/experiment/budgets.ts";
import { fixesOfRun } from "../../../src/analysis/fixes/fixes-of-run.ts";
import { formOf } from "../../../src/findings/form/form.ts";
import { unansweredRequests } from "../../../src/result/derived/unanswered.ts";
import type { Result, Step } from "../../../src/result/result.ts";
import { stepsOf } from "../../../src/result/steps.ts";
import { run } from "../../../src/run/run.ts";
import { InputError } from "../../../src/scenario/input-error.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";

/** An outage without changes, and with the first cure that a run finds by itself. */
async function cured(file: string, own: readonly string[]) {
  const read = (overrides: readonly string[]) => {
    const path = fileURLToPath(new URL(`../../../scenarios/outages/${file}.yaml`, import.meta.url));
    const loaded = loadScenario({ file: path }, { set: [...own, ...overrides] });
    if (!loaded.ok) throw new InputError(loaded.problems.map(formatProblem).join("\n"));
    return withGoals(loaded.scenario);
  };
  const before = await run(read([]));
  const { cures } = await fixesOfRun(before, { read, window: {}, executor: inProcess() });
  const { rows } = formOf({ ...before, cures });
  return { before, after: await run(read(cures[0]?.set ?? [])), rows };
}

const lostIn = (result: Result, step?: Step) => unansweredRequests(result, step).value;

test.each([
  ["coinbase-2020", ["run.to=16:12"]],
  ["facebook-2010", []],
  ["square-2023", []],
])(
  "The first cure for %s answers most requests, and its column has the losses of each kind.",
  async (file, own) => {
    const { before, after, rows } = await cured(file, own);
    expect(lostIn(before)).toBeGreaterThan(0);
    expect(lostIn(after)).toBeLessThan(0.25 * lostIn(before));
    for (const step of stepsOf(before)) {
      const row = rows.find(
        ({ kind, about }) => kind === "unanswered" && (about === step || stepsOf(before).length === 1),
      );
      expect(row?.cells[1]?.value ?? 0).toBeCloseTo(lostIn(after, step), 0);
    }
  },
);
