import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";
import { EXPECTED, textOf } from "./expected.ts";

test.each(EXPECTED)(
  "$system $set has the figure that was worked out for it",
  async ({ system, set = [], verdict, within: [low, high], noteOn }) => {
    const loaded = loadScenario({ text: textOf(system), name: `${system}.yaml` }, { set });
    if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
    const { goals: [goal] = [], untested = [] } = await run(loaded.scenario);
    expect(goal?.value).toBeGreaterThanOrEqual(low);
    expect(goal?.value).toBeLessThanOrEqual(high);
    expect(untested.flatMap(({ goals }) => goals)).toEqual(verdict === "no data" ? [goal?.id] : []);
    if (noteOn !== undefined)
      expect(notesOn(loaded.scenario, loaded.source).map((note) => note.split(/[: ]/)[0])).toContain(noteOn);
  },
);
