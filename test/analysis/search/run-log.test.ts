import { expect, test } from "vitest";
import { RunLog } from "../../../src/analysis/search/run-log.ts";
import { BARELY_MISSED, MISSED, scriptedRun, TWO_GOALS } from "../ask/scripted.ts";

const CHANGE = { overrides: ["x=1", "y=1"], k: 1 };

test("Evidence counts each seed of a change once, by its verdict, and has the figures of the first seed.", () => {
  const log = new RunLog();
  log.add(CHANGE, [scriptedRun({ a: MISSED }, "3"), scriptedRun({ lost: 7 })]);
  log.add({ overrides: ["y=1", "x=1"], k: 1 }, [
    scriptedRun({ lost: 7 }),
    scriptedRun({ a: BARELY_MISSED }, "2"),
  ]);
  for (const other of [{ k: 2 }, { toMs: 5 }, { overrides: ["x=1"] }])
    log.add({ ...CHANGE, ...other }, [scriptedRun({}, "4")]);
  expect(log.evidence(CHANGE, TWO_GOALS, "1")).toMatchObject({
    seeds: 3,
    people: { unanswered: { shake: 7 } },
    goals: {
      a: { value: 1, state: "met", met: 1, missed: 1, undecided: 1, narrowlyMissed: 1, missedWith: "3" },
      b: { met: 3, missed: 0, undecided: 0 },
    },
  });
});

test("A run that ended early meets no goal, and never replaces the whole run of its seed.", () => {
  const log = new RunLog();
  const cutShort = (seed: string) => ({ ...scriptedRun({}, seed), complete: false, lost: "a" });
  log.add(CHANGE, [scriptedRun({ a: MISSED }), cutShort("1"), cutShort("2")]);
  expect(log.evidence(CHANGE, TWO_GOALS, "1")?.goals).toMatchObject({
    a: { value: MISSED, missed: 2 },
    b: { met: 1, undecided: 1 },
  });
});
